/**
 * One open connection: the session, its state as the view sees it, its feed, its command log and its watches.
 * Must hold: after an ended session it stays, with its last state, until it has a new one or is closed; what one session
 * left (watches, notes) is never taken for the next one's.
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

/** States are told at most four times a second. */
const STATE_INTERVAL_MS = 250;

export interface ConnectionParts {
  readonly id: string;
  readonly ports: Pick<Ports, 'clock' | 'logger' | 'resolver'>;
  readonly tell: Tell;
  /** @param told of each attempt that ended on the way */
  readonly openWay: (settings: WaySettings, told: (failure: WayFailure) => void) => Way;
  readonly openSession: (transport: Transport, settings: SessionSettings) => ZooKeeper;
  /** Reopens the connection, whose session expired. @throws Error what stands in the way */
  readonly renew: (id: string) => Promise<unknown>;
}

/** What a session is opened with. */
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
  /** Keeps the screen fresh: the watcher of reads. */
  readonly stale: StaleTeller;
  readonly notes = new ConnectionNotes();
  readonly writePermit: WritePermit;
  readonly #parts: ConnectionParts;
  readonly #stateThrottle: Throttle;
  readonly #sessionFeed: SessionFeed;
  readonly #feedSender: EntrySender<FeedEntry>;
  readonly #requestSender: EntrySender<RequestEntry>;
  /** As the session was opened with it, and what may change meanwhile. */
  #profile: Profile;
  /** As it is saved now. */
  #saved: Profile;
  #credentials: readonly Credentials[];
  /** Those that the profile does not have: they are not lost with a session. */
  #added: readonly Credentials[] = [];
  #waySettings: WaySettings;
  #way: Way;
  #client: ZooKeeper;
  #ensemble: EnsembleWatch;
  #unsubscribes: Unsubscribe[] = [];
  #reason: string | null = null;
  #sinceMs: number;
  #closed = false;
  /** The saved settings are others than those of this session. */
  #outdated = false;
  /** No patience mends what ended the last attempt. */
  #needsPerson = false;
  #chrootMissing = false;
  readonly #renewal: Renewal;
  readonly productionAlias = new ProductionAlias(() => this.#stateThrottle.request());
  /** The ephemeral nodes that went with the session when it expired. */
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

  /** Notes a request that ended, of this session or beside it (a four-letter word), in the command log. */
  logRequest(record: RequestRecord): void {
    this.requests.add(record);
    this.#requestSender.wake();
    this.#stateThrottle.request();
  }

  get client(): ZooKeeper {
    return this.#client;
  }

  /** Every byte to its servers goes through this. */
  get transport(): Transport {
    return this.#way.transport;
  }

  /** For those that need a way of their own, which outlives this connection. */
  get waySettings(): WaySettings {
    return this.#waySettings;
  }

  /** In the order of the connect string, as the ensemble is now; the client has them shuffled. */
  get servers(): readonly ServerAddress[] {
    return this.#ensemble.servers;
  }

  /** The ensemble's configuration as it is now; empty where there is none, or it cannot be read. */
  config(): Promise<string> {
    return this.#ensemble.config();
  }

  /** The environment is production if another saved connection marks the same servers as production. */
  get profile(): Profile {
    return this.productionAlias.apply(this.#profile);
  }

  /** The profile's, and those added while a session ran. */
  get credentials(): readonly Credentials[] {
    return [...this.#credentials, ...this.#added];
  }

  /** Those that came while a session ran. */
  get added(): readonly Credentials[] {
    return this.#added;
  }

  get readOnly(): boolean {
    return this.#profile.readOnly && this.writePermit.untilMs === undefined;
  }

  /** Whether its session is over. */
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
      // To those who look on it is one outage.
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

  /** What the session was opened with, but for its looks, which are as they are saved. */
  get settings(): SessionSettings {
    return { profile: this.#profile, credentials: this.#credentials, way: this.#waySettings };
  }

  setOutdated(outdated: boolean): void {
    if (this.#outdated === outdated || this.#closed) return;
    this.#outdated = outdated;
    this.#stateThrottle.request();
  }

  /** The lab has added a server or taken one away: the session goes on, among these. */
  takeServers(connectString: string): void {
    if (!this.ended) this.#ensemble.take(parseConnectString(connectString).servers);
  }

  /** Takes over what may change while it is open: name, colour, environment, read-only. */
  adopt(profile: Profile): void {
    this.#saved = profile;
    const { name, colour, environment, readOnly } = profile;
    if (readOnly !== this.#profile.readOnly) this.writePermit.set(false);
    // A connect string that only caught up with the ensemble is no reason for a new session.
    const connectString = this.#ensemble.goesBy(profile.connectString)
      ? profile.connectString
      : this.#profile.connectString;
    this.#profile = { ...this.#profile, name, colour, environment, readOnly, connectString };
    this.#stateThrottle.request();
  }

  /** Remembers credentials that were added to the running session, so that the next one has them too. */
  addCredentials(credentials: Credentials): void {
    this.#added = [...this.#added.filter((entry) => !sameUser(entry, credentials)), credentials];
    this.notes.forgetRights();
    void this.watches.readAgain(this.#client);
  }

  /**
   * A new session in the place of the present one.
   *
   * @param settings the profile's, as they are now; credentials added meanwhile stay, unless the profile has that user
   * @throws UsageError UnknownConnection when it was closed meanwhile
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

  /** The client has told the watchers just before (client/api.ts), so that it is known whose watch it was. */
  #onWatchEvent(event: WatchedEvent): void {
    const { path } = event;
    if (event.type === EventType.None || path === null) return;
    // Outside of the chroot the path is that of another node.
    if (this.#ensemble.isOwn(event) && this.#client.chroot !== '') return;
    this.stale.onEvent(event);
    recordWatchEvent(this, event, path);
  }
}
