/** Opens every session of a connection: its own, and those of jobs, consoles and probes. */

import type { ClientOptions, ZooKeeper } from '#core/client/api.ts';
import { formatServer } from '#core/client/connect-string.ts';
import type { ServerAddress } from '#core/client/transport.ts';
import { jobMessages } from '#core/messages/jobs.ts';
import { UsageError } from '#core/model/errors.ts';
import { EnsembleModel } from '../../ensemble/service/ensemble-model.ts';
import type { ConnectionProfile } from '../contract/connections.ts';
import type { PlatformAdapters } from '../../shared/service/ports.ts';
import { toAuthInfo, type AuthCredentials } from './profiles/credentials.ts';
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
    prefersWritable: true,
    isZooscope: true,
    juteMaxBuffer: profile.juteMaxBuffer,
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
  connection: Pick<
    ActiveEnsembleConnection,
    'transport' | 'profile' | 'credentials' | 'routeSettings' | 'checkWrite' | 'scheduler' | 'ownWrites'
  >,
  overrides: Partial<Omit<ClientOptions, 'checkWrite'>> = {},
): ZooKeeper {
  const { transport, profile, credentials, routeSettings, checkWrite, scheduler, ownWrites } = connection;
  return openClient({
    ...toClientOptions({ ...ports, transport }, profile, credentials),
    sasl: createSaslLogin(ports, routeSettings),
    scheduler,
    onWritten: ownWrites.add,
    ...overrides,
    checkWrite,
  });
}

/** Opens a connection's own session. If it replaces another, it sends no write before its ensemble has been checked. */
export function openMainSession(deps: ConnectionSessionDeps, connection: ActiveEnsembleConnection): ZooKeeper {
  const { transport, profile, credentials, routeSettings, binding, scheduler, ownWrites } = connection;
  const checkWrite = (): UsageError | null =>
    binding.pendingCheck === null
      ? connection.checkWrite()
      : new UsageError('TargetUnconfirmed', jobMessages.sessionUnchecked({ name: profile.name }));
  const session = { transport, profile, credentials, routeSettings, checkWrite, scheduler, ownWrites };
  return openConnectionSession(deps, session);
}

/**
 * Opens a session that connects only to one server, has no chroot and appears in the request log. The caller must close
 * it.
 *
 * @param isAnonymous Whether to send no credentials, as is required for an address that is only a guess.
 */
export function openServerSession(
  deps: ConnectionSessionDeps,
  connection: ActiveEnsembleConnection,
  server: ServerAddress,
  isAnonymous: boolean,
): ZooKeeper {
  const client = openConnectionSession(deps, connection, {
    connectString: formatServer(server),
    canBeReadOnly: false,
    ...(isAnonymous && { auth: [], sasl: undefined }),
  });
  client.requests.on((record) => connection.logRequest(record));
  return client;
}

export function createEnsembleModel(deps: ConnectionSessionDeps, connection: ActiveEnsembleConnection): EnsembleModel {
  return new EnsembleModel({
    get usesTls() {
      return connection.routeSettings.access.tls !== null;
    },
    openAnonymousSession: (server) => openServerSession(deps, connection, server, true),
  });
}
