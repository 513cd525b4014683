/** Manages the open connections: opens a session for a profile, and emits its state until it is closed. */

import type { CancelSignal } from '#core/base/signal.ts';
import type { ClientOptions, ZooKeeper } from '#core/client/api.ts';
import { formatConnectString } from '#core/client/connect-string.ts';
import type { ConnectAttemptFailure } from '#core/client/transport.ts';
import { serviceMessages } from '#core/messages/service.ts';
import type { ConnectionState, ConnectionProfile, SessionCloseImpact } from '../contract/connections.ts';
import { UsageError } from '#core/model/errors.ts';
import type { ServiceEventEmitFn } from '../../shared/service/context.ts';
import type { ConnectionRoute, RouteSettings } from '../../shared/service/ports.ts';
import { toAuthInfo, type AuthCredentials } from './profiles/credentials.ts';
import { createRandomId } from '../../shared/service/util/ids.ts';
import { retryUnreadableWatches } from './watches/set-watch.ts';
import { createChrootZnode } from './chroot.ts';
import { ActiveEnsembleConnection } from './open-connection.ts';
import { summarizeSessionEphemerals } from './session-ephemerals.ts';
import { haveSessionSettingsChanged } from './outdated.ts';
import { observeTransport, openProfileRoute } from './route.ts';
import { jobMessages } from '#core/messages/jobs.ts';
import { createEnsembleModel, openConnectionSession, openMainSession } from './sessions.ts';
import { reportSkippedCredentials } from './skipped-credentials.ts';
import { prepareSession, type PreparedSession, type SessionSettingsDeps } from './session-settings.ts';
import { isSaslMechanismRefusal } from '#core/model/sasl-refusal.ts';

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
  open(profileId: string, isIndirect?: boolean): Promise<ConnectionState>;
  /** Makes a saved connection open read-only until the app ends. */
  holdReadOnly(profileId: string): void;
  close(connectionId: string): Promise<void>;
  /** Opens a session with the saved settings. If they lead to another target, a new connection replaces this one. */
  reopen(connectionId: string, checksTarget?: boolean): Promise<ConnectionState>;
  /** Opens a new session, because a server in read-only mode cannot resume one that the quorum has granted. */
  allowReadOnlyServer(connectionId: string): Promise<ConnectionState>;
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

export interface ConnectionsDeps extends SessionSettingsDeps {
  readonly openClient: (options: ClientOptions) => ZooKeeper;
  readonly emit: ServiceEventEmitFn;
  /** Called after a connection's session has been replaced with a new one. */
  readonly afterReopen: (connection: ActiveEnsembleConnection) => Promise<void>;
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
  /** The profiles that were edited since the app started, by id. */
  readonly #edited = new Map<string, ConnectionProfile>();
  readonly #heldReadOnly = new Set<string>();
  readonly #closedListeners: ((connectionId: string) => void)[] = [];

  constructor(deps: ConnectionsDeps) {
    this.#deps = deps;
    deps.profiles.changed.on(({ before, now }) => {
      if (before !== null) deps.needs.onProfileChanged(before, now);
      if (now !== null) this.#edited.set(now.id, now);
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
    this.#findByProfile(profileId)?.updateServers(connectString);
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
    for (const { subscriptions, binding } of this.#open.values()) {
      subscriptions.onOwnWrite(root);
      binding.onOwnWrite(root);
    }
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
      ...(connection.binding.isRetargeted && { retargeted: true }),
    };
  }

  onClosed(fn: (connectionId: string) => void): void {
    this.#closedListeners.push(fn);
  }

  open(profileId: string, isIndirect = false): Promise<ConnectionState> {
    return this.#openOnce(profileId, () => this.#openOrReuse(profileId, isIndirect));
  }

  holdReadOnly(profileId: string): void {
    this.#heldReadOnly.add(profileId);
  }

  async reopen(connectionId: string, checksTarget = false): Promise<ConnectionState> {
    const connection = this.get(connectionId);
    const { id } = connection.profile;
    return this.#openOnce(id, async () => {
      const prepared = await prepareSession(this.#deps, id);
      if (connection.binding.matches(prepared.settings.profile))
        return this.#renew(connection, prepared, !checksTarget);
      await this.#remove(this.get(connectionId));
      return this.#add(prepared, connection.isHeldReadOnly);
    });
  }

  async allowReadOnlyServer(connectionId: string): Promise<ConnectionState> {
    const connection = this.get(connectionId);
    if (connection.client.state === 'connected') return connection.state();
    connection.binding.isReadOnlyServerAllowed = true;
    return this.#openOnce(connection.profile.id, () => this.#renew(connection));
  }

  async createChroot(connectionId: string, signal: CancelSignal): Promise<ConnectionState> {
    const connection = this.get(connectionId);
    const {
      servers,
      client: { chroot },
    } = connection;
    const openSession = (connectString: string): ZooKeeper =>
      openConnectionSession(this.#deps, connection, { connectString, canBeReadOnly: false });
    const { credentials } = connection;
    await createChrootZnode(
      this.#deps.ports,
      { target: { servers, chroot }, credentials, openSession, log: (record) => connection.logRequest(record) },
      signal,
    );
    connection.feed.addWrite('create', '/', null, chroot);
    return this.#openOnce(connection.profile.id, () => this.#renew(connection));
  }

  async addAuth(connectionId: string, credentials: AuthCredentials, signal: CancelSignal): Promise<void> {
    const connection = this.get(connectionId);
    const { scheme, user } = credentials;
    const { auth } = toAuthInfo(credentials);
    if (scheme !== 'digest' && !connection.ended) {
      const trial = openConnectionSession(this.#deps, connection, {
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

  async close(connectionId: string): Promise<void> {
    const connection = this.#open.get(connectionId);
    if (connection === undefined) return;
    this.#deps.needs.onConnectionClosed(connection.profile.id);
    await this.#remove(connection);
  }

  async #remove(connection: ActiveEnsembleConnection): Promise<void> {
    this.#open.delete(connection.id);
    for (const fn of this.#closedListeners) fn(connection.id);
    await connection.close();
    this.#deps.emit('connections.closed', { connectionId: connection.id });
  }

  #findByProfile(profileId: string): ActiveEnsembleConnection | undefined {
    return [...this.#open.values()].find(({ profile }) => profile.id === profileId);
  }

  /**
   * Decides whether a session of a connection may send a write now. A job can outlive its connection. It then follows
   * the saved connection, or the connection that was opened from it later.
   */
  #checkWrite(connection: ActiveEnsembleConnection): UsageError | null {
    const { id, name } = connection.profile;
    if (connection.binding.isReplaced) return new UsageError('OtherEnsemble', jobMessages.connectionReplaced({ name }));
    let { readOnly } = connection;
    if (!this.#open.has(connection.id)) {
      const successor = this.#findByProfile(id);
      const profile = successor?.profile ?? this.#edited.get(id) ?? connection.profile;
      // One profile leads to several clusters if it uses the current Kubernetes context.
      if (!connection.binding.matches(profile) || (successor && successor.target.route !== connection.target.route))
        return new UsageError('TargetUnconfirmed', jobMessages.connectionRetargeted({ name }));
      ({ readOnly } = successor ?? profile);
    }
    return readOnly ? new UsageError('ReadOnlyConnection', jobMessages.readOnly({ name })) : null;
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

  async #openOrReuse(profileId: string, isIndirect: boolean): Promise<ConnectionState> {
    const existing = this.#findByProfile(profileId);
    if (existing !== undefined) return existing.ended ? this.#renew(existing) : existing.state();
    const openCount = new Set([...this.#opening.keys(), ...[...this.#open.values()].map(({ profile }) => profile.id)])
      .size;
    if (openCount >= MAX_OPEN_CONNECTIONS) {
      throw new UsageError('TooManyConnections', serviceMessages.tooManyConnections({ max: MAX_OPEN_CONNECTIONS }), {
        key: 'reason.limit.connections',
        params: { most: MAX_OPEN_CONNECTIONS },
      });
    }
    return this.#add(await prepareSession(this.#deps, profileId), isIndirect);
  }

  async #add({ settings, skippedCredentials }: PreparedSession, isIndirect: boolean): Promise<ConnectionState> {
    const { ports, profiles, needs, emit } = this.#deps;
    const profileId = settings.profile.id;
    const saved = await profiles.list();

    const connection = new ActiveEnsembleConnection(
      {
        id: createRandomId(ports.random),
        ports,
        emit,
        openRoute: (route, onFailure) => this.#openRoute(profileId, route, onFailure),
        createEnsembleModel: (opened) => createEnsembleModel(this.#deps, opened),
        openSession: (opened) => {
          const client = openMainSession(this.#deps, opened);
          client.stateChanges.on(({ state, reasonKeyed }) => {
            if (state === 'authFailed' && !isSaslMechanismRefusal(reasonKeyed))
              needs.onSecretsRejected(profileId, ['sasl']);
          });
          return client;
        },
        checkWrite: (opened) => this.#checkWrite(opened),
        renew: (id) => this.#openOnce(profileId, () => this.#renew(this.get(id))),
      },
      settings,
    );

    this.#applyLatestEdit(connection);
    connection.productionAlias.update(saved, settings.profile);
    connection.isHeldReadOnly =
      this.#heldReadOnly.has(profileId) || (isIndirect && connection.profile.environment === 'production');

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
      if (failure.code === 'ProxyLoginRefused') needs.onSecretsRejected(profileId, ['proxy']);
      onFailure(failure);
    });
    return { transport, close: () => route.close() };
  }

  /** Updates whether each open connection counts as production. Call this after any saved connection has changed. */
  async #matchProduction(): Promise<void> {
    const saved = await this.#deps.profiles.list();
    for (const connection of this.#open.values())
      connection.productionAlias.update(saved, connection.binding.settings.profile);
  }

  /** Marks the connection as outdated if its saved settings differ from those of its session. */
  async #updateOutdated(connection: ActiveEnsembleConnection): Promise<boolean> {
    const { profiles, needs } = this.#deps;
    const saved = (await profiles.list()).find(({ id }) => id === connection.profile.id);
    const outdated =
      saved !== undefined &&
      haveSessionSettingsChanged(
        connection.binding.settings,
        connection.logins,
        saved,
        await needs.secrets(saved).catch(missingAsNull),
      );
    connection.setOutdated(outdated);
    return outdated;
  }

  /** Applies an edit that was saved while the connection's session was being prepared. */
  #applyLatestEdit(connection: ActiveEnsembleConnection): void {
    const edited = this.#edited.get(connection.profile.id);
    if (edited !== undefined) connection.applyProfileChange(edited);
  }

  /** Opens a new session to the same target. It uses the saved settings only if they still lead there. */
  async #renew(
    connection: ActiveEnsembleConnection,
    prepared?: PreparedSession,
    acceptsOther = false,
  ): Promise<ConnectionState> {
    const { binding, profile } = connection;
    const saved = prepared ?? (binding.isRetargeted ? undefined : await prepareSession(this.#deps, profile.id));
    const usable = saved && binding.matches(saved.settings.profile) ? saved : undefined;

    const { access } = usable?.settings.profile ?? profile;
    // The addresses at which the members were found may now lead to other servers.
    const hasOtherMembers = JSON.stringify(access) !== JSON.stringify(profile.access);
    await connection.reopen(usable?.settings, acceptsOther);
    if (hasOtherMembers) connection.ensembleModel = createEnsembleModel(this.#deps, connection);

    this.#applyLatestEdit(connection);
    await this.#matchProduction();
    reportSkippedCredentials(connection, usable?.skippedCredentials ?? []);

    void this.#deps.afterReopen(connection).catch((error: unknown) => {
      this.#deps.ports.logger.log('error', 'failed to restore the watches', { error });
    });
    return connection.state();
  }
}

function missingAsNull(error: unknown): null {
  if (error instanceof UsageError && error.code === 'SecretsMissing') return null;
  throw error;
}
