/**
 * Represents one open connection: its session, UI state, feed, request log and watches. After the session ends, the
 * connection keeps its last state until it is reopened or closed. Watches and cached data never carry over to the next
 * session.
 */

import type { Unsubscribe } from '../../../core/base/emitter.ts';
import type { RequestRecord, StateChange, WatchedEvent, ZooKeeper } from '../../../core/client/api.ts';
import type { ConnectionState, Profile } from '../../contract/connections.ts';
import type { FeedEntry, RequestEntry } from '../../contract/watches.ts';
import { UsageError } from '../../../core/model/errors.ts';
import { EventType } from '../../../core/model/watch.ts';
import type { Tell } from '../context.ts';
import type { Ports, Way, WaySettings } from '../ports.ts';
import { sameUser, type Credentials } from '../profiles/credentials.ts';
import { createThrottle, type Throttle } from '../../../core/tasks/throttle.ts';
import { PersonsWatches } from '../watches/persons-watches.ts';
import { showsMissing } from './chroot.ts';
import { newsOf } from './ensemble-servers.ts';
import { EnsembleWatch } from './ensemble-watch.ts';
import { EntrySender } from './entry-sender.ts';
import { Feed } from './feed.ts';
import { ConnectionNotes, briefOf } from './notes.ts';
import { ProductionAlias } from './production-alias.ts';
import { Renewal } from './renewal.ts';
import { needsPerson } from './way.ts';
import { RequestLog } from './request-log.ts';
import { SessionFeed } from './session-feed.ts';
import { StaleTeller } from './stale.ts';
import { formatServer, parseConnectString } from '../../../core/client/connect-string.ts';
import type { ServerAddress, Transport, WayFailure } from '../../../core/client/transport.ts';
import { recordWatchEvent } from './watch-feed.ts';
import { WritePermit } from './write-permit.ts';

/** State changes are emitted at most four times per second. */
const STATE_INTERVAL_MS = 250;

export interface ConnectionParts {
  readonly id: string;
  readonly ports: Pick<Ports, 'clock' | 'logger' | 'resolver'>;
  readonly tell: Tell;
  /** @param onFailure Called for each connection attempt that fails along the route. */
  readonly openWay: (settings: WaySettings, told: (failure: WayFailure) => void) => Way;
  readonly openSession: (transport: Transport, settings: SessionSettings) => ZooKeeper;
  /** Reopens the connection after its session has expired. Rejects with the reason if that is not possible. */
  readonly renew: (id: string) => Promise<unknown>;
}

/** The profile, credentials and route settings with which a session is opened. */
export interface SessionSettings {
  readonly profile: Profile;
  readonly credentials: readonly Credentials[];
  readonly way: WaySettings;
}

export class OpenConnection {
  readonly id: string;
  readonly feed: Feed;
  readonly requests: RequestLog;
  readonly watches: PersonsWatches;
  /** The watcher for reads. It notifies the UI when data on screen has become stale. */
  readonly stale: StaleTeller;
  readonly notes = new ConnectionNotes();
  readonly writePermit: WritePermit;
  readonly #parts: ConnectionParts;
  readonly #stateThrottle: Throttle;
  readonly #sessionFeed: SessionFeed;
  readonly #feedSender: EntrySender<FeedEntry>;
  readonly #requestSender: EntrySender<RequestEntry>;
  /** The profile with which the session was opened, plus later changes that need no new session. */
  #profile: Profile;
  /** The profile as it is currently saved. */
  #saved: Profile;
  #credentials: readonly Credentials[];
  /** Credentials that were added at runtime and are not in the profile. They carry over to a new session. */
  #added: readonly Credentials[] = [];
  #waySettings: WaySettings;
  #way: Way;
  #client: ZooKeeper;
  #ensemble: EnsembleWatch;
  #unsubscribes: Unsubscribe[] = [];
  #reason: string | null = null;
  #sinceMs: number;
  #closed = false;
  /** Whether the saved settings differ from those of the current session. */
  #outdated = false;
  /** Whether the last connection attempt failed for a reason that retrying cannot fix. */
  #needsPerson = false;
  #chrootMissing = false;
  readonly #renewal: Renewal;
  readonly productionAlias = new ProductionAlias(() => this.#stateThrottle.request());
  /** The ephemeral znodes that were lost when the session expired. */
  #lost: readonly string[] = [];

  constructor(parts: ConnectionParts, { profile, credentials, way }: SessionSettings) {
    const { id, ports, tell } = parts;
    const { clock } = ports;
    this.id = id;
    this.#parts = parts;
    this.#profile = profile;
    this.#saved = profile;
    this.#credentials = credentials;
    this.#waySettings = way;
    this.#way = parts.openWay(way, this.#onWayFailure);
    this.#sinceMs = clock.wallMs();
    this.feed = new Feed(id, clock, () => this.#feedSender.wake());
    this.#sessionFeed = new SessionFeed(this.feed);
    this.requests = new RequestLog(id);
    this.watches = new PersonsWatches(
      id,
      clock,
      (watches) => tell('watches.changed', { connectionId: id, watches }),
      (path) => this.stale.uncovered(path),
    );
    this.stale = new StaleTeller(id, this.watches, clock, tell);
    this.#feedSender = new EntrySender(clock, this.feed, (entries) => tell('feed.entries', entries));
    this.#requestSender = new EntrySender(clock, this.requests, (entries) => tell('requests.entries', entries));
    this.#stateThrottle = createThrottle(clock, STATE_INTERVAL_MS, () => tell('connections.changed', this.state()));
    this.writePermit = new WritePermit(clock, () => this.#stateThrottle.request());
    this.#renewal = new Renewal({ ...ports, renew: () => parts.renew(id), ended: () => this.#stateThrottle.request() });
    this.#client = this.#openSession();
    this.#ensemble = this.#followEnsemble();
  }

  /**
   * Adds a finished request to the request log. It may be a request outside the session, such as a four-letter command.
   */
  logRequest(record: RequestRecord): void {
    this.requests.add(record);
    this.#requestSender.wake();
    this.#stateThrottle.request();
  }

  get client(): ZooKeeper {
    return this.#client;
  }

  /** The transport for all traffic to this connection's servers. */
  get transport(): Transport {
    return this.#way.transport;
  }

  /** The route settings, for callers that open their own route because it must outlive this connection. */
  get waySettings(): WaySettings {
    return this.#waySettings;
  }

  /** The ensemble's current servers, in the order of the connect string. The client's own list is shuffled. */
  get servers(): readonly ServerAddress[] {
    return this.#ensemble.servers;
  }

  /** Returns the ensemble's current configuration, or an empty string if there is none or it is unreadable. */
  config(): Promise<string> {
    return this.#ensemble.config();
  }

  /**
   * The profile in effect. Its environment is production if another saved connection marks the same servers as
   * production.
   */
  get profile(): Profile {
    return this.productionAlias.apply(this.#profile);
  }

  /** The credentials of the profile, plus those that were added at runtime. */
  get credentials(): readonly Credentials[] {
    return [...this.#credentials, ...this.#added];
  }

  /** The credentials that were added at runtime. */
  get added(): readonly Credentials[] {
    return this.#added;
  }

  get readOnly(): boolean {
    return this.#profile.readOnly && this.writePermit.untilMs === undefined;
  }

  /** Whether the session has expired, failed to authenticate or been closed. */
  get ended(): boolean {
    const { state } = this.#client;
    return state === 'expired' || state === 'authFailed' || state === 'closed';
  }

  state(): ConnectionState {
    const client = this.#client;
    const { profile } = this;
    return {
      connectionId: this.id,
      profileId: profile.id,
      name: profile.name,
      colour: profile.colour,
      environment: profile.environment,
      ...this.productionAlias.state,
      readOnly: this.readOnly,
      ...(this.readOnly === profile.readOnly ? {} : { writableUntilMs: this.writePermit.untilMs }),
      ...(client.capabilities.product === 'keeper' ? { product: 'keeper' } : {}),
      chroot: client.chroot,
      ...(this.#chrootMissing ? { chrootMissing: true } : {}),
      servers: this.servers.map(formatServer),
      ensemble: newsOf(this.#ensemble, this.#saved),
      // While an expired session is being replaced, report `connecting`, so that the user sees one continuous outage.
      state: this.#renewal.running && client.state === 'expired' ? 'connecting' : client.state,
      server: client.server === null ? null : formatServer(client.server),
      sessionId: client.sessionId,
      sessionTimeoutMs: client.sessionTimeoutMs,
      lastZxid: client.lastZxid,
      reason: this.#reason,
      sinceMs: this.#sinceMs,
      juteMaxBuffer: profile.juteMaxBuffer,
      outdated: this.#outdated,
      needsPerson: this.#needsPerson && client.state === 'connecting',
      ...(this.#lost.length === 0 ? {} : { lostEphemerals: briefOf(this.#lost) }),
      load: { ...client.load },
      totals: { ...this.requests.totals },
    };
  }

  /**
   * The settings with which the session was opened. Fields that need no new session, such as name and colour, have
   * their saved values.
   */
  get settings(): SessionSettings {
    return { profile: this.#profile, credentials: this.#credentials, way: this.#waySettings };
  }

  setOutdated(outdated: boolean): void {
    if (this.#outdated === outdated || this.#closed) return;
    this.#outdated = outdated;
    this.#stateThrottle.request();
  }

  /** Updates the server list after a local ensemble has added or removed a server. The session continues. */
  takeServers(connectString: string): void {
    if (!this.ended) this.#ensemble.take(parseConnectString(connectString).servers);
  }

  /** Applies the changes to a saved profile that need no new session: name, colour, environment and read-only. */
  adopt(profile: Profile): void {
    this.#saved = profile;
    const { name, colour, environment, readOnly } = profile;
    if (readOnly !== this.#profile.readOnly) this.writePermit.set(false);
    // A connect string that was only updated to match the ensemble does not require a new session.
    const connectString = this.#ensemble.goesBy(profile.connectString)
      ? profile.connectString
      : this.#profile.connectString;
    this.#profile = { ...this.#profile, name, colour, environment, readOnly, connectString };
    this.#stateThrottle.request();
  }

  /** Records credentials that were added to the running session, so that the next session gets them too. */
  addCredentials(credentials: Credentials): void {
    this.#added = [...this.#added.filter((entry) => !sameUser(entry, credentials)), credentials];
    this.notes.forgetRights();
    void this.watches.readAgain(this.#client);
  }

  /**
   * Replaces the current session with a new one.
   *
   * @param settings The profile's current settings. Credentials added at runtime are retained unless the profile now
   *   has the same user.
   * @throws UsageError UnknownConnection if the connection was closed in the meantime.
   */
  async reopen({ profile, credentials, way }: SessionSettings): Promise<void> {
    await this.#endSession();
    if (this.#closed) throw new UsageError('UnknownConnection', `the connection ${this.id} was closed`);
    this.#profile = profile;
    this.#saved = profile;
    this.#credentials = credentials;
    this.#way.close();
    this.#waySettings = way;
    this.#way = this.#parts.openWay(way, this.#onWayFailure);
    this.#added = this.#added.filter((entry) => !credentials.some((other) => sameUser(other, entry)));
    this.#outdated = false;
    this.#needsPerson = false;
    this.#chrootMissing = false;
    this.#lost = [];
    this.#reason = null;
    this.#sinceMs = this.#parts.ports.clock.wallMs();
    this.#client = this.#openSession();
    this.#ensemble = this.#followEnsemble();
    this.feed.add({ kind: 'gap', type: 'newSession', detail: 'a new session: the watches of the last one are gone' });
    this.#stateThrottle.request();
  }

  /** Closes the session on the server. Safe to call twice. */
  async close(): Promise<void> {
    if (this.#closed) return;
    this.#closed = true;
    this.writePermit.set(false);
    await this.#endSession();
    this.#way.close();
    this.#feedSender.stop();
    this.#requestSender.stop();
    this.#stateThrottle.stop();
    this.feed.stop();
    this.watches.stop();
    this.stale.stop();
  }

  async #endSession(): Promise<void> {
    const client = this.#client;
    this.#renewal.stop();
    this.#ensemble.stop();
    await client.close();
    for (const unsubscribe of this.#unsubscribes) unsubscribe();
    this.#unsubscribes = [];
    this.watches.endAll();
    this.stale.forgetAll();
    this.notes.forgetAll();
    this.#sessionFeed.reset();
  }

  #openSession(): ZooKeeper {
    const client = this.#parts.openSession(this.#way.transport, {
      profile: this.#profile,
      credentials: this.credentials,
      way: this.#waySettings,
    });
    this.#unsubscribes = [
      client.stateChanges.on((change) => this.#onStateChange(change)),
      client.watchEvents.on((event) => this.#onWatchEvent(event)),
      client.requests.on((record) => {
        if (client.chroot !== '') this.#chrootMissing = showsMissing(record) ?? this.#chrootMissing;
        this.logRequest(record);
      }),
    ];
    return client;
  }

  readonly #onWayFailure = (failure: WayFailure): void => {
    this.#needsPerson = needsPerson(failure);
    this.#stateThrottle.request();
  };

  #followEnsemble(): EnsembleWatch {
    const { access, connectString } = this.#profile;
    const { servers } = parseConnectString(connectString);
    return new EnsembleWatch({
      client: this.#client,
      servers,
      access,
      resolver: this.#parts.ports.resolver,
      changed: () => this.#stateThrottle.request(),
    });
  }

  #onStateChange(change: StateChange): void {
    this.#reason = change.reason;
    this.#sinceMs = change.atMs;
    const stands = change.state === 'connected' || change.state === 'connectedReadOnly';
    if (stands) {
      this.#needsPerson = false;
      this.notes.forgetServers();
      this.#ensemble.stands();
    }
    this.#sessionFeed.record(change);
    if (change.state === 'expired') this.#onExpired();
    this.#stateThrottle.request();
  }

  #onExpired(): void {
    this.watches.endAll();
    this.#lost = this.notes.ephemerals.keys();
    if (this.#lost.length === 0) this.#renewal.begin();
  }

  /**
   * Handles a watch event. The client calls the watchers just before this, so it is already known which watch the event
   * belongs to.
   */
  #onWatchEvent(event: WatchedEvent): void {
    const { path } = event;
    if (event.type === EventType.None || path === null) return;
    // The configuration znode is outside the chroot. Inside the chroot, the same path refers to a different znode.
    if (this.#ensemble.isOwn(event) && this.#client.chroot !== '') return;
    this.stale.onEvent(event);
    recordWatchEvent(this, event, path);
  }
}
