/**
 * Reads and validates the `quorum.auth.` keys, which configure SASL between ensemble members (QuorumAuth,
 * QuorumPeerConfig).
 */

import { ConfigError } from './config-error.ts';
import { ConfigKeyReader } from './keys/key-reader.ts';
import type { JavaProperties } from './zoo-cfg.ts';

export interface QuorumSaslSettings {
  /** Whether this server authenticates on its outgoing quorum connections (learnerRequireSasl). */
  readonly callerProves: boolean;
  /** Whether this server rejects incoming quorum connections that do not authenticate (serverRequireSasl). */
  readonly demanded: boolean;
  /**
   * The JAAS section that lists the accepted users. `learnerSection` names the section with this server's own login.
   */
  readonly serverSection: string;
  readonly learnerSection: string;
}

const PREFIX = 'quorum.auth.';

/**
 * Reads the settings for SASL between ensemble members.
 *
 * @returns The settings, or null if `quorum.auth.enableSasl` is off.
 * @throws ConfigError if a value is invalid, or if a key is set without another key that it requires.
 */
export function readQuorumSaslSettings(properties: JavaProperties): QuorumSaslSettings | null {
  const keys = new ConfigKeyReader(properties, { blankIsUnset: true });
  const text = (name: string): string => keys.text(PREFIX + name)?.trim() ?? '';
  const flag = (name: string): boolean => keys.flag(PREFIX + name);

  const enabled = flag('enableSasl');
  const callerProves = flag('learnerRequireSasl');
  const demanded = flag('serverRequireSasl');

  const throwMissingPrerequisite = (key: string, other: string): never => {
    throw new ConfigError(`${PREFIX}${key}=true requires ${PREFIX}${other}=true`);
  };
  if (demanded && !enabled) throwMissingPrerequisite('serverRequireSasl', 'enableSasl');
  if (callerProves && !enabled) throwMissingPrerequisite('learnerRequireSasl', 'enableSasl');
  // Members that require authentication but do not authenticate themselves could never connect to each other.
  if (demanded && !callerProves) throwMissingPrerequisite('serverRequireSasl', 'learnerRequireSasl');

  const principal = text('kerberos.servicePrincipal');
  if (principal !== '')
    throw new ConfigError(
      `${PREFIX}kerberos.servicePrincipal=${principal}: not supported. Quorum authentication supports only DIGEST-MD5`,
    );

  const settings = {
    callerProves,
    demanded,
    serverSection: text('server.saslLoginContext'),
    learnerSection: text('learner.saslLoginContext'),
  };
  return enabled ? settings : null;
}
