/** Opens every session of a connection: its own, and those of jobs, consoles and probes. */

import type { ClientOptions, ZooKeeper } from '../../../core/client/api.ts';
import type { ConnectionProfile } from '../../contract/connections.ts';
import type { PlatformAdapters } from '../ports.ts';
import { toAuthInfo, type AuthCredentials } from '../profiles/credentials.ts';
import type { ActiveEnsembleConnection } from './open-connection.ts';
import { createSaslLogin } from './route.ts';

/** The platform interfaces that a ZooKeeper client needs. */
export type ZooKeeperClientPlatformDeps = Pick<PlatformAdapters, 'transport' | 'clock' | 'random' | 'logger'>;

/** Builds the client options for a profile. The connection test uses the same options. */
export function toClientOptions(
  ports: ZooKeeperClientPlatformDeps,
  profile: Pick<
    ConnectionProfile,
    'connectString' | 'sessionTimeoutMs' | 'connectTimeoutMs' | 'canBeReadOnly' | 'juteMaxBuffer'
  >,
  credentials: readonly AuthCredentials[],
): ClientOptions {
  return {
    connectString: profile.connectString,
    sessionTimeoutMs: profile.sessionTimeoutMs,
    connectTimeoutMs: profile.connectTimeoutMs,
    canBeReadOnly: profile.canBeReadOnly,
    requestBytesMax: profile.juteMaxBuffer,
    auth: credentials.map(toAuthInfo),
    transport: ports.transport,
    clock: ports.clock,
    random: ports.random,
    logger: ports.logger,
  };
}

export interface ConnectionSessionDeps {
  readonly ports: ZooKeeperClientPlatformDeps & Pick<PlatformAdapters, 'digests' | 'kerberos'>;
  readonly openClient: (options: ClientOptions) => ZooKeeper;
}

/** Opens a session that sends a write only while the connection permits it. The caller must close the session. */
export function openConnectionSession(
  { ports, openClient }: ConnectionSessionDeps,
  connection: Pick<ActiveEnsembleConnection, 'transport' | 'profile' | 'credentials' | 'routeSettings' | 'checkWrite'>,
  overrides: Partial<Omit<ClientOptions, 'checkWrite'>> = {},
): ZooKeeper {
  const { transport, profile, credentials, routeSettings, checkWrite } = connection;
  return openClient({
    ...toClientOptions({ ...ports, transport }, profile, credentials),
    sasl: createSaslLogin(ports, routeSettings),
    ...overrides,
    checkWrite,
  });
}
