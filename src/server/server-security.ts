/** Builds a server's access control, SASL authentication and audit logger from its settings. */

import { EMPTY_BYTES } from '../core/base/bytes.ts';
import { AuditLogger, type AuditSink } from './audit-logger.ts';
import type { ClientConnectionRegistry } from './clients/connection-registry.ts';
import { ConfigError } from './config/config-error.ts';
import { readJaasUsers } from './config/jaas-file.ts';
import { checkEnforcedSchemes } from './config/security-settings.ts';
import type { ServerConfig } from './config/server-config.ts';
import type { ServerSettings } from './config/server-settings.ts';
import type { ServerPlatformDeps } from './environment.ts';
import { AccessControl } from './processors/auth/access-control.ts';
import { createSaslAuthProvider } from './processors/auth/sasl/sasl-provider.ts';
import { SaslServer } from './processors/auth/sasl/sasl-server.ts';
import { createX509AuthProvider } from './processors/auth/x509/x509-provider.ts';

/**
 * Creates the access control with the configured authentication providers.
 *
 * @throws ConfigError if the settings enforce an unknown authentication scheme.
 */
export function createAccessControl(
  environment: ServerPlatformDeps,
  settings: ServerSettings,
  config: ServerConfig,
): AccessControl {
  const { security, saslInAcls, saslAnyUser, digestAuthEnabled: digestEnabled } = settings;
  const knowsX509 = security.x509InAcls || config.clientPorts.tls !== null;
  const access = new AccessControl(
    {
      ...settings,
      digestEnabled,
      sasl: saslInAcls ? createSaslAuthProvider(saslAnyUser) : null,
      x509: knowsX509 ? createX509AuthProvider(security.x509SuperUser) : null,
    },
    environment.digests,
  );
  checkEnforcedSchemes(security, (scheme) => access.hasScheme(scheme));
  return access;
}

/**
 * Creates the handler for SASL logins.
 *
 * @param jaas The text of the JAAS file.
 * @returns The SASL server, or null if SASL is not configured.
 * @throws ConfigError if the JAAS file is invalid or MD5 is unavailable.
 */
export function createSaslServer(
  { random, digests }: ServerPlatformDeps,
  settings: ServerSettings,
  jaas: string | null,
): SaslServer | null {
  const { saslSection, saslSuperPassword } = settings;
  const users = jaas === null ? null : readJaasUsers(jaas, saslSection, saslSuperPassword);
  if (users === null) return null;
  if (digests.digest('MD5', EMPTY_BYTES) === null)
    throw new ConfigError('SASL DIGEST-MD5 requires MD5, which is disabled on this host');
  return new SaslServer(settings, { random, digests, users });
}

/** Creates the audit logger. It writes to the server log unless the environment has an audit sink. */
export function createAuditLogger(
  { audit, logger, host }: ServerPlatformDeps,
  access: AccessControl,
  connections: ClientConnectionRegistry,
): AuditLogger {
  const sink: AuditSink = audit ?? {
    write: (line, failed) => logger.log(failed ? 'error' : 'info', `audit: ${line}`),
  };
  const serverUser = new Map(host.environment()).get('user.name') ?? '<NA>';
  return new AuditLogger({ sink, access, serverUser, addressOf: (key) => connections.addressOf(key) });
}
