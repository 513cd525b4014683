/** Manages the open connections: opens a session for a profile, and emits its state until it is closed. */

import type { CancelSignal } from '../../../core/base/signal.ts';
import type { ClientOptions, ZooKeeper } from '../../../core/client/api.ts';
import { formatConnectString } from '../../../core/client/connect-string.ts';
import type { WayFailure } from '../../../core/client/transport.ts';
import type { ConnectionState, Profile, SessionEnding } from '../../contract/connections.ts';
import { UsageError } from '../../../core/model/errors.ts';
import type { HandlersOf, Tell } from '../context.ts';
import type { Ports, Way, WaySettings } from '../ports.ts';
import { authInfoOf, type Credentials } from '../profiles/credentials.ts';
import type { Needs } from '../profiles/needs.ts';
import type { ProfilesService } from '../profiles/profiles-service.ts';
import type { QuestionsService } from '../questions/questions-service.ts';
import { newId } from '../util/ids.ts';
import { makeChroot } from './chroot.ts';
import { OpenConnection, type SessionSettings } from './open-connection.ts';
import { ephemeralsOf } from './ending.ts';
import { isOutdated } from './outdated.ts';
import { heardTransport, helpOf, openWay, saslLoginOf } from './way.ts';

export const CONNECTIONS_MAX = 64;

export interface ConnectionsService {
  /** @throws UsageError UnknownConnection if no open connection has this id. */
  get(connectionId: string): OpenConnection;
  find(connectionId: string): OpenConnection | undefined;
  /**
   * Opens a profile, or returns its open connection, with a new session if the old one has ended.
   *
   * @throws UsageError SecretsMissing if a required secret is unavailable. `reopen` does the same.
   */
  open(profileId: string): Promise<ConnectionState>;
  close(connectionId: string): Promise<void>;
  reopen(connectionId: string): Promise<ConnectionState>;
  /** Creates the chroot and opens a new session. @throws KeeperError, ConnectionLostError or CancelledError. */
  makeChroot(connectionId: string, signal: CancelSignal): Promise<ConnectionState>;
  /**
   * Adds credentials to the session. A server disconnects a client whose credentials it rejects, so they are tried on a
   * temporary session first. Digest credentials are always accepted and need no trial.
   *
   * @throws AuthFailedError, ConnectionLostError or CancelledError.
   */
  addAuth(connectionId: string, credentials: Credentials, signal: CancelSignal): Promise<void>;
  /** Lists what would be lost if the session ended. @throws UsageError UnknownConnection. */
  ending(connectionId: string, signal: CancelSignal): Promise<SessionEnding>;
  list(): ConnectionState[];
  /** Registers a listener that receives the id of each closed connection. */
  onClosed(fn: (connectionId: string) => void): void;
  /** Closes the connection of a profile, if it is open. */
  closeOf(profileId: string): Promise<void>;
  /** Updates the server list of a profile's open connection without ending its session. */
  takeServers(profileId: string, connectString: string): void;
  closeAll(): Promise<void>;
}

export interface ConnectionsParts {
  readonly ports: Ports;
  readonly openClient: (options: ClientOptions) => ZooKeeper;
  readonly profiles: ProfilesService;
  readonly needs: Needs;
  readonly questions: QuestionsService;
  readonly tell: Tell;
  /** Starts the profile's local server, if it has one, before a session opens. @returns The updated profile. */
  readonly beforeOpen: (profile: Profile) => Promise<Profile>;
  /** Called after a connection's session has been replaced with a new one. */
  readonly afterReopen: (connection: OpenConnection) => Promise<void>;
}

/** The platform interfaces that a ZooKeeper client needs. */
export type ClientPorts = Pick<Ports, 'transport' | 'clock' | 'random' | 'logger'>;

/** Builds the client options for a profile. The connection test uses the same options. */
export function clientOptionsOf(
  ports: ClientPorts,
  profile: Pick<Profile, 'connectString' | 'sessionTimeoutMs' | 'connectTimeoutMs' | 'canBeReadOnly' | 'juteMaxBuffer'>,
  credentials: readonly Credentials[],
): ClientOptions {
  return {
    connectString: profile.connectString,
    sessionTimeoutMs: profile.sessionTimeoutMs,
    connectTimeoutMs: profile.connectTimeoutMs,
    canBeReadOnly: profile.canBeReadOnly,
    requestBytesMax: profile.juteMaxBuffer,
    auth: credentials.map(authInfoOf),
    transport: ports.transport,
    clock: ports.clock,
    random: ports.random,
    logger: ports.logger,
  };
}

/** Creates the connections service, which all renderers share. */
export function createConnections(parts: ConnectionsParts): ConnectionsService {
  return new Connections(parts);
}

class Connections implements ConnectionsService {
  readonly #parts: ConnectionsParts;
  readonly #open = new Map<string, OpenConnection>();
  /** The pending open of each profile. Concurrent requests (two clicks, two windows) share one promise. */
  readonly #opening = new Map<string, Promise<ConnectionState>>();
  readonly #closedListeners: ((connectionId: string) => void)[] = [];

  constructor(parts: ConnectionsParts) {
    this.#parts = parts;
    parts.profiles.changed.on(({ before, now }) => {
      if (before !== null) parts.needs.changed(before, now);
      this.#matchProduction().catch((error: unknown) => {
        parts.ports.logger.log('warn', 'production connections could not be matched', { reason: String(error) });
      });
      for (const connection of this.#open.values()) {
        if (connection.profile.id !== now?.id) continue;
        connection.adopt(now);
        void this.#compare(connection).catch((error: unknown) =>
          parts.ports.logger.log('warn', 'settings could not be compared', { reason: String(error) }),
        );
      }
    });
  }

  takeServers(profileId: string, connectString: string): void {
    for (const connection of this.#open.values())
      if (connection.profile.id === profileId) connection.takeServers(connectString);
  }

  get(connectionId: string): OpenConnection {
    const connection = this.#open.get(connectionId);
    if (connection === undefined)
      throw new UsageError('UnknownConnection', `there is no open connection ${connectionId}`);
    return connection;
  }

  find(connectionId: string): OpenConnection | undefined {
    return this.#open.get(connectionId);
  }

  list(): ConnectionState[] {
    return [...this.#open.values()].map((connection) => connection.state());
  }

  async ending(connectionId: string, signal: CancelSignal): Promise<SessionEnding> {
    const { ports } = this.#parts;
    const connection = this.get(connectionId);
    return {
      ephemerals: await ephemeralsOf(ports.clock, connection, signal),
      outdated: await this.#compare(connection),
    };
  }

  onClosed(fn: (connectionId: string) => void): void {
    this.#closedListeners.push(fn);
  }

  open(profileId: string): Promise<ConnectionState> {
    return this.#once(profileId, () => this.#openNew(profileId));
  }

  async reopen(connectionId: string): Promise<ConnectionState> {
    const connection = this.get(connectionId);
    return this.#once(connection.profile.id, () => this.#reopen(connection));
  }

  async makeChroot(connectionId: string, signal: CancelSignal): Promise<ConnectionState> {
    const connection = this.get(connectionId);
    const {
      servers,
      client: { chroot },
    } = connection;
    const openSession = (connectString: string): ZooKeeper =>
      this.#sessionBeside(connection, { connectString, canBeReadOnly: false });
    const { credentials } = connection;
    await makeChroot(
      this.#parts.ports,
      { target: { servers, chroot }, credentials, openSession, log: (record) => connection.logRequest(record) },
      signal,
    );
    connection.feed.addWrite('create', '/', null, chroot);
    return this.reopen(connectionId);
  }

  async addAuth(connectionId: string, credentials: Credentials, signal: CancelSignal): Promise<void> {
    const connection = this.get(connectionId);
    const { scheme, user } = credentials;
    const { auth } = authInfoOf(credentials);
    if (scheme !== 'digest' && !connection.ended) {
      const trial = this.#sessionBeside(connection, {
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
    connection.feed.add({ kind: 'session', type: 'addAuth', detail: user === '' ? scheme : `${scheme}:${user}` });
  }

  /** Opens another session with a connection's route and credentials. The caller must close it. */
  #sessionBeside({ transport, profile, credentials, waySettings }: OpenConnection, other: Partial<Profile>): ZooKeeper {
    const { ports, openClient } = this.#parts;
    return openClient({
      ...clientOptionsOf({ ...ports, transport }, { ...profile, ...other }, credentials),
      sasl: saslLoginOf(ports, waySettings),
    });
  }

  async close(connectionId: string): Promise<void> {
    const connection = this.#open.get(connectionId);
    if (connection === undefined) return;
    this.#open.delete(connectionId);
    this.#parts.needs.closed(connection.profile.id);
    for (const fn of this.#closedListeners) fn(connectionId);
    await connection.close();
    this.#parts.tell('connections.closed', { connectionId });
  }

  async closeOf(profileId: string): Promise<void> {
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

  #once(profileId: string, work: () => Promise<ConnectionState>): Promise<ConnectionState> {
    const pending = this.#opening.get(profileId);
    if (pending !== undefined) return pending;
    const mine = work().finally(() => this.#opening.delete(profileId));
    this.#opening.set(profileId, mine);
    return mine;
  }

  async #openNew(profileId: string): Promise<ConnectionState> {
    const { ports, profiles, needs, tell, openClient } = this.#parts;
    const present = [...this.#open.values()].find((connection) => connection.profile.id === profileId);
    if (present !== undefined) return present.ended ? this.#reopen(present) : present.state();
    const taken = new Set([...this.#opening.keys(), ...[...this.#open.values()].map(({ profile }) => profile.id)]).size;
    if (taken >= CONNECTIONS_MAX) {
      throw new UsageError('TooManyConnections', `${CONNECTIONS_MAX} connections are open: close one of them`, {
        key: 'reason.limit.connections',
        params: { most: CONNECTIONS_MAX },
      });
    }
    const { settings, leftOut } = await this.#prepare(profileId);
    const saved = await profiles.list();
    const connection = new OpenConnection(
      {
        id: newId(ports.random),
        ports,
        tell,
        openWay: (way, told) => this.#openWay(profileId, way, told),
        openSession: (transport, { profile, credentials, way }) => {
          const client = openClient({
            ...clientOptionsOf({ ...ports, transport }, profile, credentials),
            sasl: saslLoginOf(ports, way),
          });
          client.stateChanges.on(({ state }) => {
            if (state === 'authFailed') needs.refused(profileId, ['sasl']);
          });
          return client;
        },
        renew: (id) => this.reopen(id),
      },
      settings,
    );
    connection.productionAlias.update(saved, settings.profile);
    this.#open.set(connection.id, connection);
    tellLeftOut(connection, leftOut);
    tell('connections.changed', connection.state());
    await profiles.touch(profileId, ports.clock.wallMs()).catch((error: unknown) => {
      ports.logger.log('warn', 'the time of opening could not be saved', { reason: String(error) });
    });
    return connection.state();
  }

  #openWay(profileId: string, settings: WaySettings, told: (failure: WayFailure) => void): Way {
    const { ports, needs } = this.#parts;
    const way = openWay(ports, settings);
    const transport = heardTransport(way.transport, (failure) => {
      if (failure.code === 'TlsFilePassword') needs.refused(profileId, ['trustFile', 'certificateFile', 'keyFile']);
      told(failure);
    });
    return { transport, close: () => way.close() };
  }

  /** Saving or removing any connection can change which open connections count as production. */
  async #matchProduction(): Promise<void> {
    const saved = await this.#parts.profiles.list();
    for (const connection of this.#open.values()) connection.productionAlias.update(saved, connection.settings.profile);
  }

  /** Marks the connection as outdated if its saved settings differ from those of its session. */
  async #compare(connection: OpenConnection): Promise<boolean> {
    const { profiles, needs } = this.#parts;
    const saved = (await profiles.list()).find(({ id }) => id === connection.profile.id);
    const outdated =
      saved !== undefined &&
      isOutdated(connection.settings, connection.added, saved, await needs.secrets(saved).catch(missingAsNull));
    connection.setOutdated(outdated);
    return outdated;
  }

  async #reopen(connection: OpenConnection): Promise<ConnectionState> {
    const { settings, leftOut } = await this.#prepare(connection.profile.id);
    await connection.reopen(settings);
    await this.#matchProduction();
    tellLeftOut(connection, leftOut);
    void this.#parts.afterReopen(connection).catch((error: unknown) => {
      this.#parts.ports.logger.log('error', 'the watches could not be set again', { error });
    });
    return connection.state();
  }

  /** Loads the profile and its secrets, and starts its local server. @throws UsageError SecretsMissing. */
  async #prepare(profileId: string): Promise<{ settings: SessionSettings; leftOut: readonly string[] }> {
    const { profiles, needs, questions, beforeOpen } = this.#parts;
    const saved = await profiles.get(profileId);
    // Check the secrets first, so that no server is started if one is missing.
    const { credentials, accessSecrets, leftOut } = await needs.secrets(saved);
    const profile = await beforeOpen(saved);
    const { id, name, access } = profile;
    const way = { name, access, secrets: accessSecrets, ...helpOf({ profiles, questions }, id, name) };
    return { settings: { profile, credentials, way }, leftOut };
  }
}

function missingAsNull(error: unknown): null {
  if (error instanceof UsageError && error.code === 'SecretsMissing') return null;
  throw error;
}

function tellLeftOut(connection: OpenConnection, leftOut: readonly string[]): void {
  for (const entry of leftOut) {
    connection.feed.add({
      kind: 'session',
      type: 'secretMissing',
      detail: `no secret for ${entry}: opened without it`,
    });
  }
}

/** Creates the `connections.*` handlers for sessions. The sources service handles listing and closing. */
export function connectionHandlers(
  connections: ConnectionsService,
): HandlersOf<
  | 'connections.open'
  | 'connections.reopen'
  | 'connections.makeChroot'
  | 'connections.ending'
  | 'connections.addAuth'
  | 'connections.allowWrites'
> {
  return {
    'connections.allowWrites': ({ connectionId, allowed }) => {
      const connection = connections.get(connectionId);
      connection.writePermit.set(allowed);
      return connection.state();
    },
    'connections.open': ({ profileId }) => connections.open(profileId),
    'connections.reopen': ({ connectionId }) => connections.reopen(connectionId),
    'connections.makeChroot': ({ connectionId }, { signal }) => connections.makeChroot(connectionId, signal),
    'connections.ending': ({ connectionId }, { signal }) => connections.ending(connectionId, signal),
    'connections.addAuth': async ({ connectionId, scheme, user, secret }, { signal }) => {
      await connections.addAuth(connectionId, { scheme, user, secret }, signal);
      return null;
    },
  };
}
