/**
 * Represents one open connection: its session, UI state, event feed, request log and watches. It keeps its last state
 * after the session ends. A new session starts without watches or cached data.
 */

import type { Unsubscribe } from '#core/base/emitter.ts';
import { toTextFields, type MessageText } from '#core/base/keyed-message.ts';
import type { CompletedRequestRecord, StateChange, WatchedEvent, ZooKeeper } from '#core/client/api.ts';
import { RequestScheduler } from '#core/client/request-scheduler.ts';
import { serviceMessages } from '#core/messages/service.ts';
import type { ConnectionState, ConnectionProfile } from '../contract/connections.ts';
import type { EventFeedEntry, RequestLogEntry } from '../../watches/contract/watches.ts';
import { UsageError } from '#core/model/errors.ts';
import { EventType } from '#core/model/watch.ts';
import type { EnsembleModel } from '../../ensemble/service/ensemble-model.ts';
import { forgetRefusedCommands, type RefusedCommands } from '../../ensemble/service/refused-commands.ts';
import type { ServiceEventEmitFn } from '../../shared/service/context.ts';
import type { PlatformAdapters, ConnectionRoute, RouteSettings } from '../../shared/service/ports.ts';
import type { AuthCredentials } from './profiles/credentials.ts';
import { createThrottle, type Throttle } from '#core/tasks/throttle.ts';
import { WatchEventValues } from './watches/event-values.ts';
import { GapComparison } from './watches/gap-comparison.ts';
import { UserWatchRegistry } from './watches/user-watches.ts';
import { indicatesMissingChroot } from './chroot.ts';
import { diffEnsembleAgainstProfile } from './ensemble-servers.ts';
import { EnsembleConfigWatcher } from './ensemble-config-watcher.ts';
import { LogEntryBatchSender } from '../../shared/service/util/entry-batch-sender.ts';
import { ConnectionEventFeed } from './watches/activity-feed.ts';
import { ConnectionCache, summarizeEphemeralPaths } from './connection-cache.ts';
import { OwnWrites } from './own-writes.ts';
import { ProductionServerMatchTracker } from './production-alias.ts';
import { SessionRenewer } from './session-renewer.ts';
import { requiresUserAction } from './route.ts';
import { RequestLog } from './request-log.ts';
import { observeReadPolicy } from './observe-read-policy.ts';
import { SessionStateFeedRecorder } from './watches/session-feed.ts';
import { ZnodeSubscriptions } from '../../subscriptions/service/znode-subscriptions.ts';
import { formatServer, parseConnectString } from '#core/client/connect-string.ts';
import type { ServerAddress, Transport, ConnectAttemptFailure } from '#core/client/transport.ts';
import { recordWatchEvent } from './watches/watch-feed.ts';
import { TemporaryWritePermit } from './write-permit.ts';
import type { EnsembleTarget } from '../contract/target.ts';
import type { OperationOrigin } from '../../history/contract/history.ts';
import { SessionLogins } from './session-logins.ts';
import { haveSameIdentity, type SessionSettings } from './session-settings.ts';
import { TargetBinding } from './target-binding.ts';
import { haveCommonServer } from '#core/model/server-address.ts';

/** State changes are emitted at most four times per second. */
const STATE_INTERVAL_MS = 250;

export interface OpenConnectionDeps {
  readonly id: string;
  readonly ports: Pick<PlatformAdapters, 'clock' | 'logger' | 'resolver' | 'getScheduler' | 'watchLimits'>;
  readonly emit: ServiceEventEmitFn;
  /** Opens the route to the servers. `onFailure` is called for each failed connection attempt. */
  readonly openRoute: (settings: RouteSettings, onFailure: (failure: ConnectAttemptFailure) => void) => ConnectionRoute;
  readonly openSession: (connection: ActiveEnsembleConnection) => ZooKeeper;
  readonly createEnsembleModel: (connection: ActiveEnsembleConnection) => EnsembleModel;
  readonly checkWrite: (connection: ActiveEnsembleConnection) => UsageError | null;
  /** Reopens the connection after its session has expired. Rejects with the reason if that is not possible. */
  readonly renew: (id: string) => Promise<unknown>;
}

export class ActiveEnsembleConnection {
  readonly id: string;
  readonly feed: ConnectionEventFeed;
  readonly requests: RequestLog;
  readonly gapComparison: GapComparison = new GapComparison(this);
  readonly watches: UserWatchRegistry;
  readonly watchValues: WatchEventValues;
  readonly subscriptions: ZnodeSubscriptions;
  readonly notes = new ConnectionCache();
  readonly ownWrites = new OwnWrites();
  readonly writePermit: TemporaryWritePermit;
  readonly binding: TargetBinding;
  readonly scheduler: RequestScheduler;
  ensembleModel: EnsembleModel;
  readonly logins = new SessionLogins(() => this.binding.settings);
  readonly refusedCommands: RefusedCommands = new Map();
  /** Whether a write permit is needed although the profile is writable, as for production after a restart. */
  isHeldReadOnly = false;
  /** Returns why the connection's sessions must not send a write now, or null if they may. */
  readonly checkWrite = (): UsageError | null => this.#deps.checkWrite(this);
  readonly #deps: OpenConnectionDeps;
  readonly #stateThrottle: Throttle;
  readonly #sessionFeed: SessionStateFeedRecorder;
  readonly #feedSender: LogEntryBatchSender<EventFeedEntry>;
  readonly #requestSender: LogEntryBatchSender<RequestLogEntry>;
  #route: ConnectionRoute;
  #client: ZooKeeper;
  #ensemble: EnsembleConfigWatcher;
  #unsubscribes: Unsubscribe[] = [];
  #reason: MessageText | null = null;
  #sinceMs: number;
  #closed = false;
  /** Whether the saved settings differ from those of the current session. */
  #outdated = false;
  /** Whether the last connection attempt failed for a reason that retrying cannot fix. */
  #needsUserAction = false;
  #chrootMissing = false;
  readonly #renewal: SessionRenewer;
  readonly productionAlias = new ProductionServerMatchTracker(() => this.#stateThrottle.request());
  /** The ephemeral znodes that were lost when the session expired. */
  #lostEphemerals: readonly string[] = [];

  constructor(deps: OpenConnectionDeps, settings: SessionSettings) {
    const { id, ports, emit } = deps;
    const { clock } = ports;

    this.id = id;
    this.#deps = deps;

    this.scheduler = ports.getScheduler?.(settings.profile.id) ?? new RequestScheduler(clock);
    this.binding = new TargetBinding(settings, {
      connectionId: id,
      clock,
      listMembers: () => [...this.servers, ...(this.#ensemble.wanted ?? [])],
      onUnproven: () => this.#onEnsembleUnproven(),
    });
    this.#route = deps.openRoute(settings.route, this.#onRouteFailure);
    this.#sinceMs = clock.wallMs();

    this.feed = new ConnectionEventFeed(id, clock, () => this.#feedSender.scheduleSend());
    this.#sessionFeed = new SessionStateFeedRecorder(this.feed);
    this.watchValues = new WatchEventValues(clock, this);
    this.requests = new RequestLog(id, this.scheduler.readPolicy);

    this.watches = new UserWatchRegistry(
      id,
      clock,
      (watches) => emit('watches.changed', { connectionId: id, watches }),
      (path) => this.subscriptions.onWatchRemoved(path),
    );
    this.subscriptions = new ZnodeSubscriptions(this, clock, emit, ports.watchLimits);

    this.#feedSender = new LogEntryBatchSender(clock, this.feed, (entries) => emit('feed.entries', entries));
    this.#requestSender = new LogEntryBatchSender(clock, this.requests, (entries) => emit('requests.entries', entries));
    this.#stateThrottle = createThrottle(clock, STATE_INTERVAL_MS, () => emit('connections.changed', this.state()));

    this.writePermit = new TemporaryWritePermit(clock, () => this.#stateThrottle.request());
    const ended = (): void => this.#stateThrottle.request();
    this.#renewal = new SessionRenewer({ ...ports, renew: () => deps.renew(id), ended });

    this.ensembleModel = deps.createEnsembleModel(this);
    this.#client = this.#openSession();
    this.#ensemble = this.#createConfigWatcher();
  }

  /** Logs a finished request. It may be outside the session, as a four-letter command is. */
  logRequest(record: CompletedRequestRecord): void {
    this.requests.add(record);
    if (record.err === 0 && record.path !== null) this.binding.onPathUsed(record.path);
    if (this.requests.isFollowed) this.#requestSender.scheduleSendLater();
    this.#stateThrottle.requestLater();
  }

  get client(): ZooKeeper {
    return this.#client;
  }

  /** The transport for all traffic to this connection's servers. */
  get transport(): Transport {
    return this.#route.transport;
  }

  /** How to reach the servers. A job uses these settings for its own connection, which can outlive this one. */
  get routeSettings(): RouteSettings {
    return this.binding.settings.route;
  }

  /** The ensemble's current servers, in the order of the connect string. The client's own list is shuffled. */
  get servers(): readonly ServerAddress[] {
    return this.#ensemble.servers;
  }

  /** Returns the ensemble's current configuration, or an empty string if there is none or it is unreadable. */
  config(): Promise<string> {
    return this.#ensemble.config();
  }

  /** The profile in use. It is marked as production if another saved connection to the same servers is. */
  get profile(): ConnectionProfile {
    return this.productionAlias.apply(this.binding.profile);
  }

  /** The credentials of the profile, plus those that were added at runtime. */
  get credentials(): readonly AuthCredentials[] {
    return [...this.binding.settings.credentials, ...this.logins.added];
  }

  get readOnly(): boolean {
    return this.needsWritePermit && this.writePermit.untilMs === undefined;
  }

  get needsWritePermit(): boolean {
    return this.profile.readOnly || this.isHeldReadOnly;
  }

  /** Whether the session has expired, failed to authenticate or been closed. */
  get ended(): boolean {
    const { state } = this.#client;
    return state === 'expired' || state === 'authFailed' || state === 'closed';
  }

  state(): ConnectionState {
    const { client, profile } = this;
    return {
      connectionId: this.id,
      profileId: profile.id,
      name: profile.name,
      colour: profile.colour,
      environment: profile.environment,
      ...this.productionAlias.state,
      readOnly: this.readOnly,
      ...(this.readOnly === this.needsWritePermit ? {} : { writableUntilMs: this.writePermit.untilMs }),
      ...(client.capabilities.product === 'keeper' ? { product: 'keeper' } : {}),
      chroot: client.chroot,
      ...(this.#chrootMissing ? { chrootMissing: true } : {}),
      servers: this.servers.map(formatServer),
      ensemble: diffEnsembleAgainstProfile(this.#ensemble, this.binding.saved),
      // While an expired session is being replaced, report `connecting`, so that the user sees one continuous outage.
      state: this.#renewal.running && client.state === 'expired' ? 'connecting' : client.state,
      server: client.server === null ? null : formatServer(client.server),
      sessionId: client.sessionId,
      identities: this.logins.list(),
      sessionTimeoutMs: client.sessionTimeoutMs,
      lastZxid: client.lastZxid,
      ...toTextFields('reason', this.#reason),
      sinceMs: this.#sinceMs,
      juteMaxBuffer: profile.juteMaxBuffer,
      outdated: this.#outdated || this.binding.isRetargeted,
      ...this.binding.state,
      needsUserAction: this.#needsUserAction && client.state === 'connecting',
      ...(this.#lostEphemerals.length === 0 ? {} : { lostEphemerals: summarizeEphemeralPaths(this.#lostEphemerals) }),
      load: { ...client.load },
      ...this.requests.state,
    };
  }

  get target(): EnsembleTarget {
    return this.binding.target;
  }

  /** The fields with which the undo journal records where a write was made. */
  get origin(): OperationOrigin {
    return { ensemble: this.profile.name, profileId: this.profile.id, target: this.target };
  }

  setOutdated(outdated: boolean): void {
    if (this.#outdated === outdated || this.#closed) return;
    this.#outdated = outdated;
    this.#stateThrottle.request();
  }

  /** Updates the server list after a local ensemble has added or removed a server. The session continues. */
  updateServers(connectString: string): void {
    const { servers } = parseConnectString(connectString);
    // The user may have pointed the local ensemble's saved connection at other servers.
    if (!this.ended && haveCommonServer(this.servers, servers)) this.#ensemble.setServers(servers);
  }

  /** Starts or ends temporary write access. Ending it also locks a writable production connection until it is closed. */
  allowWrites(allowed: boolean): void {
    if (!allowed && !this.needsWritePermit && this.profile.environment === 'production') {
      this.isHeldReadOnly = true;
      this.#stateThrottle.request();
    }
    this.writePermit.set(allowed);
  }

  applyProfileChange(saved: ConnectionProfile): void {
    const { readOnly } = this.profile;
    this.binding.applyProfileChange(saved, this.#ensemble.matchesConnectString(saved.connectString));
    if (!this.binding.isRetargeted) this.logins.onProfileSaved(saved);
    if (readOnly !== this.profile.readOnly) {
      this.isHeldReadOnly = false;
      this.writePermit.set(false);
    }
    this.#stateThrottle.request();
  }

  /** Records credentials that were added to the running session, so that the next session gets them too. */
  addCredentials(credentials: AuthCredentials): void {
    this.logins.add(credentials);
    this.notes.invalidatePermissions();
    this.subscriptions.onCredentialsAdded();
    this.#stateThrottle.request();
  }

  /**
   * Replaces the current session with a new one.
   *
   * @param settings New settings for the same target, or undefined to keep the current ones. Credentials added at
   *   runtime are retained unless the login has changed.
   * @param acceptsOther Whether the user accepts whichever ensemble the new session reaches.
   * @throws UsageError UnknownConnection if the connection was closed in the meantime.
   */
  async reopen(settings: SessionSettings | undefined, acceptsOther: boolean): Promise<void> {
    await this.#endSession();
    if (this.#closed) throw new UsageError('UnknownConnection', serviceMessages.connectionClosed({ id: this.id }));

    const next = settings ?? this.binding.settings;
    const hasOtherLogin = this.logins.prepareNextSession(settings);
    if (hasOtherLogin || !haveSameIdentity(this.binding.settings, next)) this.subscriptions.onIdentityChanged();
    if (settings !== undefined) this.binding.renew(settings);

    this.#route.close();
    this.#route = this.#deps.openRoute(this.routeSettings, this.#onRouteFailure);

    this.#outdated = false;
    this.#needsUserAction = false;
    this.#chrootMissing = false;
    this.#lostEphemerals = [];
    this.#reason = null;
    this.#sinceMs = this.#deps.ports.clock.wallMs();

    this.binding.expectSession(acceptsOther);
    this.#client = this.#openSession();
    this.#ensemble = this.#createConfigWatcher();

    this.#sessionFeed.recordNewSession();
    this.#stateThrottle.request();
  }

  /** Closes the session on the server. Safe to call twice. */
  async close(): Promise<void> {
    if (this.#closed) return;
    this.#closed = true;
    this.writePermit.set(false);
    await this.#endSession();
    this.#route.close();
    for (const sender of [this.#feedSender, this.#requestSender, this.#stateThrottle]) sender.stop();
    for (const part of [this.feed, this.watches, this.watchValues.reads, this.subscriptions]) part.stop();
  }

  async #endSession(): Promise<void> {
    this.#renewal.stop();
    this.#ensemble.stop();
    await this.#client.close();
    this.binding.onSessionEnded();
    for (const unsubscribe of this.#unsubscribes) unsubscribe();
    this.#unsubscribes = [];
    this.watches.expireAll();
    this.notes.clear();
    this.refusedCommands.clear();
    this.#sessionFeed.reset();
  }

  #openSession(): ZooKeeper {
    const client = this.#deps.openSession(this);
    this.#unsubscribes = [
      client.stateChanges.on((change) => this.#onStateChange(change)),
      ...observeReadPolicy(this, this.#deps.emit),
      client.watchEvents.on((event) => this.#onWatchEvent(event)),
      client.requests.on((record) => {
        if (client.chroot !== '') this.#chrootMissing = indicatesMissingChroot(record) ?? this.#chrootMissing;
        this.logRequest(record);
      }),
    ];
    return client;
  }

  readonly #onRouteFailure = (failure: ConnectAttemptFailure): void => {
    this.#needsUserAction = requiresUserAction(failure);
    this.#stateThrottle.request();
  };

  #createConfigWatcher(): EnsembleConfigWatcher {
    return new EnsembleConfigWatcher({
      client: this.#client,
      servers: parseConnectString(this.profile.connectString).servers,
      access: this.profile.access,
      resolver: this.#deps.ports.resolver,
      changed: () => this.#stateThrottle.request(),
    });
  }

  #onStateChange(change: StateChange): void {
    this.#reason = change.reasonKeyed ?? change.reason;
    // A new reason for the same outage does not restart it.
    if (change.state !== change.previous) this.#sinceMs = change.atMs;
    const isConnected = change.state === 'connected' || change.state === 'connectedReadOnly';
    if (isConnected) {
      this.#needsUserAction = false;
      this.notes.invalidateServerInfo();
      this.#ensemble.onConnected();
      this.binding.onConnected(this.#client);
      void this.logins.readDerivedNames(this.#client, () => this.#stateThrottle.request());
    } else {
      this.gapComparison.onDisconnected();
      // No other server knows a read-only server's session, so the client silently starts a new one.
      if (change.previous === 'connectedReadOnly') this.binding.expectSession(false);
      if (change.previous === 'connected') forgetRefusedCommands(this.refusedCommands);
    }
    this.#sessionFeed.record(change);
    if (isConnected) void this.gapComparison.onConnected();
    if (this.ended) this.binding.onSessionEnded();
    if (change.state === 'expired') this.#onExpired();
    this.#stateThrottle.request();
    if (change.state !== change.previous) this.subscriptions.onSessionChanged(isConnected);
  }

  /** The write period was granted, and the members were located, for the previous session's ensemble. */
  #onEnsembleUnproven(): void {
    this.writePermit.set(false);
    this.ensembleModel = this.#deps.createEnsembleModel(this);
    this.subscriptions.observed.clear(true);
    this.ownWrites.clear();
    this.#sessionFeed.recordUnprovenEnsemble();
    this.#stateThrottle.request();
  }

  #onExpired(): void {
    this.watches.expireAll();
    this.#lostEphemerals = this.notes.ephemerals.keys();
    if (this.#lostEphemerals.length === 0) this.#renewal.start();
  }

  /** Handles a watch event. The client has already called the event's watchers, so the watch that fired is known. */
  #onWatchEvent(event: WatchedEvent): void {
    if (event.type === EventType.None || event.path === null) return;
    // With a chroot, ignore events for the config znode: inside the chroot, its path means a different znode.
    if (this.#ensemble.isOwnEvent(event) && this.#client.chroot !== '') return;
    this.subscriptions.onEvent(event);
    recordWatchEvent(this, event, event.path);
  }
}
