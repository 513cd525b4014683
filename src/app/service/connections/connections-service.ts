/** Manages the open connections: opens a session for a profile, and emits its state until it is closed. */

import { toTextFields } from '../../../core/base/keyed-message.ts';
import type { CancelSignal } from '../../../core/base/signal.ts';
import type { ClientOptions, ZooKeeper } from '../../../core/client/api.ts';
import { formatConnectString } from '../../../core/client/connect-string.ts';
import type { ConnectAttemptFailure } from '../../../core/client/transport.ts';
import { feedMessages } from '../../../core/messages/feed.ts';
import { serviceMessages } from '../../../core/messages/service.ts';
import type { ConnectionState, ConnectionProfile, SessionCloseImpact } from '../../contract/connections.ts';
import { UsageError } from '../../../core/model/errors.ts';
import type { ServiceEventEmitFn } from '../context.ts';
import type { PlatformAdapters, ConnectionRoute, RouteSettings } from '../ports.ts';
import { toAuthInfo, type AuthCredentials } from '../profiles/credentials.ts';
import type { ConnectionSecretsProvider } from '../profiles/required-secrets.ts';
import type { ProfilesService } from '../profiles/profiles-service.ts';
import type { RoutePromptService } from '../prompts/prompt-service.ts';
import { createRandomId } from '../util/ids.ts';
import { retryUnreadableWatches } from '../watches/set-watch.ts';
import { createChrootZnode } from './chroot.ts';
import { ActiveEnsembleConnection, type SessionSettings } from './open-connection.ts';
import { summarizeSessionEphemerals } from './session-ephemerals.ts';
import { haveSessionSettingsChanged } from './outdated.ts';
import { observeTransport, createRoutePromptCallbacks, openProfileRoute, createSaslLogin } from './route.ts';

export const MAX_OPEN_CONNECTIONS = 64;

export interface ConnectionsService {
  /** @throws UsageError UnknownConnection if no open connection has this id. */
  get(connectionId: string): ActiveEnsembleConnection;
  find(connectionId: string): ActiveEnsembleConnection | undefined;
  /**
   * Opens a saved connection. If it is already open, it is reused, and it gets a new session if its session has ended.
   *
   * @throws UsageError SecretsMissing if a required secret is unavailable. `reopen` throws this too.
   */
  open(profileId: string): Promise<ConnectionState>;
  close(connectionId: string): Promise<void>;
  reopen(connectionId: string): Promise<ConnectionState>;
  /** Creates the chroot and opens a new session. @throws KeeperError, ConnectionLostError or CancelledError. */
  createChroot(connectionId: string, signal: CancelSignal): Promise<ConnectionState>;
  /**
   * Adds credentials to the session. A server disconnects a client whose credentials it rejects, so they are tried on a
   * temporary session first. Digest credentials are always accepted and need no trial.
   *
   * @throws AuthFailedError, ConnectionLostError or CancelledError.
   */
  addAuth(connectionId: string, credentials: AuthCredentials, signal: CancelSignal): Promise<void>;
  /** Lists what would be lost if the session ended. @throws UsageError UnknownConnection. */
  previewSessionEnd(connectionId: string, signal: CancelSignal): Promise<SessionCloseImpact>;
  list(): ConnectionState[];
  /** Reports a write by this app to every connection, because several may lead to the same ensemble. */
  onOwnWrite(root: string): void;
  /** Registers a listener that receives the id of each closed connection. */
  onClosed(fn: (connectionId: string) => void): void;
  /** Closes the connection of a profile, if it is open. */
  closeByProfile(profileId: string): Promise<void>;
  /** Updates the server list of a profile's open connection without ending its session. */
  updateServers(profileId: string, connectString: string): void;
  closeAll(): Promise<void>;
}

export interface ConnectionsDeps {
  readonly ports: PlatformAdapters;
  readonly openClient: (options: ClientOptions) => ZooKeeper;
  readonly profiles: ProfilesService;
  readonly needs: ConnectionSecretsProvider;
  readonly questions: RoutePromptService;
  readonly emit: ServiceEventEmitFn;
  /** Starts the profile's local server, if it has one, before a session opens. @returns The updated profile. */
  readonly beforeOpen: (profile: ConnectionProfile) => Promise<ConnectionProfile>;
  /** Called after a connection's session has been replaced with a new one. */
  readonly afterReopen: (connection: ActiveEnsembleConnection) => Promise<void>;
}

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

/** Creates the connections service, which all renderers share. */
export function createConnectionsService(deps: ConnectionsDeps): ConnectionsService {
  return new Connections(deps);
}

class Connections implements ConnectionsService {
  readonly #deps: ConnectionsDeps;
  readonly #open = new Map<string, ActiveEnsembleConnection>();
  /** The connections being opened, by profile id. Concurrent requests (two clicks, two windows) share one promise. */
  readonly #opening = new Map<string, Promise<ConnectionState>>();
  readonly #closedListeners: ((connectionId: string) => void)[] = [];

  constructor(deps: ConnectionsDeps) {
    this.#deps = deps;
    deps.profiles.changed.on(({ before, now }) => {
      if (before !== null) deps.needs.onProfileChanged(before, now);
      this.#matchProduction().catch((error: unknown) => {
        deps.ports.logger.log('warn', 'failed to check which connections point to a production ensemble', {
          reason: String(error),
        });
      });
      for (const connection of this.#open.values()) {
        if (connection.profile.id !== now?.id) continue;
        connection.applyProfileChange(now);
        void this.#updateOutdated(connection).catch((error: unknown) =>
          deps.ports.logger.log('warn', 'failed to check whether the connection settings have changed', {
            reason: String(error),
          }),
        );
      }
    });
  }

  updateServers(profileId: string, connectString: string): void {
    for (const connection of this.#open.values())
      if (connection.profile.id === profileId) connection.updateServers(connectString);
  }

  get(connectionId: string): ActiveEnsembleConnection {
    const connection = this.#open.get(connectionId);
    if (connection === undefined)
      throw new UsageError('UnknownConnection', serviceMessages.connectionNotOpen({ id: connectionId }));
    return connection;
  }

  find(connectionId: string): ActiveEnsembleConnection | undefined {
    return this.#open.get(connectionId);
  }

  onOwnWrite(root: string): void {
    for (const { subscriptions } of this.#open.values()) subscriptions.onOwnWrite(root);
  }

  list(): ConnectionState[] {
    return [...this.#open.values()].map((connection) => connection.state());
  }

  async previewSessionEnd(connectionId: string, signal: CancelSignal): Promise<SessionCloseImpact> {
    const { ports } = this.#deps;
    const connection = this.get(connectionId);
    return {
      ephemerals: await summarizeSessionEphemerals(ports.clock, connection, signal),
      outdated: await this.#updateOutdated(connection),
    };
  }

  onClosed(fn: (connectionId: string) => void): void {
    this.#closedListeners.push(fn);
  }

  open(profileId: string): Promise<ConnectionState> {
    return this.#openOnce(profileId, () => this.#openNew(profileId));
  }

  async reopen(connectionId: string): Promise<ConnectionState> {
    const connection = this.get(connectionId);
    return this.#openOnce(connection.profile.id, () => this.#reopen(connection));
  }

  async createChroot(connectionId: string, signal: CancelSignal): Promise<ConnectionState> {
    const connection = this.get(connectionId);
    const {
      servers,
      client: { chroot },
    } = connection;
    const openSession = (connectString: string): ZooKeeper =>
      this.#openExtraSession(connection, { connectString, canBeReadOnly: false });
    const { credentials } = connection;
    await createChrootZnode(
      this.#deps.ports,
      { target: { servers, chroot }, credentials, openSession, log: (record) => connection.logRequest(record) },
      signal,
    );
    connection.feed.addWrite('create', '/', null, chroot);
    return this.reopen(connectionId);
  }

  async addAuth(connectionId: string, credentials: AuthCredentials, signal: CancelSignal): Promise<void> {
    const connection = this.get(connectionId);
    const { scheme, user } = credentials;
    const { auth } = toAuthInfo(credentials);
    if (scheme !== 'digest' && !connection.ended) {
      const trial = this.#openExtraSession(connection, {
        connectString: formatConnectString({ servers: connection.servers, chroot: '' }),
      });
      try {
        await trial.addAuth(scheme, auth, { signal });
      } finally {
        await trial.close();
      }
    }
    await connection.client.addAuth(scheme, auth, { signal });
    connection.addCredentials(credentials);
    void retryUnreadableWatches(connection);
    connection.feed.add({ kind: 'session', type: 'addAuth', detail: user === '' ? scheme : `${scheme}:${user}` });
  }

  /** Opens another session with a connection's route and credentials. The caller must close it. */
  #openExtraSession(
    { transport, profile, credentials, routeSettings }: ActiveEnsembleConnection,
    overrides: Partial<ConnectionProfile>,
  ): ZooKeeper {
    const { ports, openClient } = this.#deps;
    return openClient({
      ...toClientOptions({ ...ports, transport }, { ...profile, ...overrides }, credentials),
      sasl: createSaslLogin(ports, routeSettings),
    });
  }

  async close(connectionId: string): Promise<void> {
    const connection = this.#open.get(connectionId);
    if (connection === undefined) return;
    this.#open.delete(connectionId);
    this.#deps.needs.onConnectionClosed(connection.profile.id);
    for (const fn of this.#closedListeners) fn(connectionId);
    await connection.close();
    this.#deps.emit('connections.closed', { connectionId });
  }

  async closeByProfile(profileId: string): Promise<void> {
    await this.#opening.get(profileId)?.catch(() => undefined);
    const open = [...this.#open.values()].filter(({ profile }) => profile.id === profileId);
    await Promise.all(open.map(({ id }) => this.close(id)));
  }

  async closeAll(): Promise<void> {
    const closeOpen = (): Promise<unknown> => Promise.all([...this.#open.keys()].map((id) => this.close(id)));
    await closeOpen();
    await Promise.allSettled(this.#opening.values());
    await closeOpen();
  }

  #openOnce(profileId: string, work: () => Promise<ConnectionState>): Promise<ConnectionState> {
    const pending = this.#opening.get(profileId);
    if (pending !== undefined) return pending;
    const opening = work().finally(() => this.#opening.delete(profileId));
    this.#opening.set(profileId, opening);
    return opening;
  }

  async #openNew(profileId: string): Promise<ConnectionState> {
    const { ports, profiles, needs, emit, openClient } = this.#deps;
    const existing = [...this.#open.values()].find((connection) => connection.profile.id === profileId);
    if (existing !== undefined) return existing.ended ? this.#reopen(existing) : existing.state();
    const openCount = new Set([...this.#opening.keys(), ...[...this.#open.values()].map(({ profile }) => profile.id)])
      .size;
    if (openCount >= MAX_OPEN_CONNECTIONS) {
      throw new UsageError('TooManyConnections', serviceMessages.tooManyConnections({ max: MAX_OPEN_CONNECTIONS }), {
        key: 'reason.limit.connections',
        params: { most: MAX_OPEN_CONNECTIONS },
      });
    }
    const { settings, leftOut: skippedCredentials } = await this.#prepare(profileId);
    const saved = await profiles.list();
    const connection = new ActiveEnsembleConnection(
      {
        id: createRandomId(ports.random),
        ports,
        emit,
        openRoute: (route, onFailure) => this.#openRoute(profileId, route, onFailure),
        openSession: (transport, { profile, credentials, route }) => {
          const client = openClient({
            ...toClientOptions({ ...ports, transport }, profile, credentials),
            sasl: createSaslLogin(ports, route),
          });
          client.stateChanges.on(({ state }) => {
            if (state === 'authFailed') needs.onSecretsRejected(profileId, ['sasl']);
          });
          return client;
        },
        renew: (id) => this.reopen(id),
      },
      settings,
    );
    connection.productionAlias.update(saved, settings.profile);
    this.#open.set(connection.id, connection);
    reportSkippedCredentials(connection, skippedCredentials);
    emit('connections.changed', connection.state());
    await profiles.touch(profileId, ports.clock.wallMs()).catch((error: unknown) => {
      ports.logger.log('warn', 'failed to save the time when the connection was last opened', {
        reason: String(error),
      });
    });
    return connection.state();
  }

  #openRoute(
    profileId: string,
    settings: RouteSettings,
    onFailure: (failure: ConnectAttemptFailure) => void,
  ): ConnectionRoute {
    const { ports, needs } = this.#deps;
    const route = openProfileRoute(ports, settings);
    const transport = observeTransport(route.transport, (failure) => {
      if (failure.code === 'TlsFilePassword')
        needs.onSecretsRejected(profileId, ['trustFile', 'certificateFile', 'keyFile']);
      onFailure(failure);
    });
    return { transport, close: () => route.close() };
  }

  /** Updates whether each open connection counts as production. Call this after any saved connection has changed. */
  async #matchProduction(): Promise<void> {
    const saved = await this.#deps.profiles.list();
    for (const connection of this.#open.values()) connection.productionAlias.update(saved, connection.settings.profile);
  }

  /** Marks the connection as outdated if its saved settings differ from those of its session. */
  async #updateOutdated(connection: ActiveEnsembleConnection): Promise<boolean> {
    const { profiles, needs } = this.#deps;
    const saved = (await profiles.list()).find(({ id }) => id === connection.profile.id);
    const outdated =
      saved !== undefined &&
      haveSessionSettingsChanged(
        connection.settings,
        connection.added,
        saved,
        await needs.secrets(saved).catch(missingAsNull),
      );
    connection.setOutdated(outdated);
    return outdated;
  }

  async #reopen(connection: ActiveEnsembleConnection): Promise<ConnectionState> {
    const { settings, leftOut: skippedCredentials } = await this.#prepare(connection.profile.id);
    await connection.reopen(settings);
    await this.#matchProduction();
    reportSkippedCredentials(connection, skippedCredentials);
    void this.#deps.afterReopen(connection).catch((error: unknown) => {
      this.#deps.ports.logger.log('error', 'failed to restore the watches', { error });
    });
    return connection.state();
  }

  /** Loads the profile and its secrets, and starts its local server. @throws UsageError SecretsMissing. */
  async #prepare(profileId: string): Promise<{ settings: SessionSettings; leftOut: readonly string[] }> {
    const { profiles, needs, questions, beforeOpen } = this.#deps;
    const saved = await profiles.get(profileId);
    // Check the secrets first, so that a missing secret does not leave a local server running.
    const { credentials, accessSecrets, leftOut: skippedCredentials } = await needs.secrets(saved);
    const profile = await beforeOpen(saved);
    const { id, name, access } = profile;
    const route = {
      name,
      access,
      secrets: accessSecrets,
      ...createRoutePromptCallbacks({ profiles, questions }, id, name),
    };
    return { settings: { profile, credentials, route }, leftOut: skippedCredentials };
  }
}

function missingAsNull(error: unknown): null {
  if (error instanceof UsageError && error.code === 'SecretsMissing') return null;
  throw error;
}

function reportSkippedCredentials(connection: ActiveEnsembleConnection, skippedCredentials: readonly string[]): void {
  for (const entry of skippedCredentials) {
    connection.feed.add({
      kind: 'session',
      type: 'secretMissing',
      ...toTextFields('detail', feedMessages.secretMissing({ entry })),
    });
  }
}
