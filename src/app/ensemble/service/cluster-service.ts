/**
 * Polls the status of every member of a connection's ensemble. Only one poll runs at a time. Polling repeats only
 * while the UI or the health monitor is subscribed. A poll needs no ZooKeeper session, so polling continues after a
 * session loss.
 */

import type { CancelTimerFn } from '#core/base/clock.ts';
import type { CancelSignal } from '#core/base/signal.ts';
import { formatServer } from '#core/client/connect-string.ts';
import { createReadAccount, type ReadAccount } from '#core/client/read-policy.ts';
import { serviceMessages } from '#core/messages/service.ts';
import { UsageError } from '#core/model/errors.ts';
import type { ClusterStatus, ServerReports } from '../contract/cluster.ts';
import type { ConnectionState } from '../../connections/contract/connections.ts';
import type { ConnectionsService } from '../../connections/service/connections-service.ts';
import type { ActiveEnsembleConnection } from '../../connections/service/open-connection.ts';
import type { CallingRenderer, CommandHandlersFor, ServiceEventEmitFn } from '../../shared/service/context.ts';
import type { MonitoringCommandSender, PlatformAdapters } from '../../shared/service/ports.ts';
import type { SettingsService } from '../../shared/service/shell/app-service.ts';
import { createCancelSource } from '#core/tasks/cancel.ts';
import type { HostAddressOverride } from '#core/model/server-address.ts';
import {
  pollAllServers,
  updateAvailabilitySummary,
  createClusterPollState,
  type ClusterPollState,
} from './cluster-poll.ts';
import { dateOutage } from '../core/ensemble-status.ts';
import { forgetRefusedCommands } from './refused-commands.ts';
import { createServerQueryDeps } from './queries/server-queries.ts';
import { findMemberAddresses } from './member-addresses.ts';
import { trackServers, type TrackedServer } from './server-history.ts';
import { readServerReports } from './server-reports.ts';

/** The delay before the next poll if one was requested while the previous poll was running. */
const REPOLL_DELAY_MS = 50;
/** The poll interval for subscribers that only need to know which servers are up. */
const SLOW_POLL_INTERVAL_MS = 12_000;
/** The poll interval for subscribers that show all metrics in a window that receives no input. */
const IDLE_POLL_INTERVAL_MS = 6_000;
/**
 * After a poll has found a change, the next poll follows after this short delay. More changes are likely, because a
 * leader needs a moment to notice that it has lost its quorum.
 */
const FOLLOW_UP_POLL_MS = 2_000;
/** Every status carries the dynamic configuration, so its length is limited. This is enough for hundreds of members. */
const MAX_CONFIG_LENGTH = 32_000;

/** The fastest rate comes first. `slow` reads no metrics, and only checks which servers are up. */
const POLL_RATES = ['fast', 'idle', 'slow'] as const;
type PollRate = (typeof POLL_RATES)[number];

interface Subscription {
  rate: PollRate;
  stopListening: () => void;
}

/**
 * Receives the server metrics of a connection. The metrics come from the polls that the UI already requests. The
 * service polls more often only if this consumer needs a shorter interval.
 */
export interface ClusterMetricsConsumer {
  /** Returns the longest acceptable interval between two sets of metrics, in milliseconds. */
  getMaxIntervalMs(): number;
  /** Receives the result of a poll. The promise must never reject. */
  onStatus(status: ClusterStatus): Promise<void>;
}

interface PolledConnection extends ClusterPollState {
  readonly account: ReadAccount;
  reader: ClusterMetricsConsumer | null;
  tracked: readonly TrackedServer[];
  lastStatus: ClusterStatus | null;
  /** The monotonic time at which the last poll with metrics ended. */
  lastMetricsAtMs: number;
  readonly callers: Map<CallingRenderer, Subscription>;
  runningPoll: { readonly answer: Promise<ClusterStatus>; readonly figures: boolean } | null;
  timer: CancelTimerFn | null;
  /** Whether another poll was requested while the current one was running. */
  needsRepoll: boolean;
  /** Whether the last poll found a change in reachability or roles. */
  hasChanged: boolean;
  /**
   * The session's last reported state and the server it was connected to, combined in one string. A different string
   * means that the session has changed.
   */
  session: string | null;
}

export interface ClusterService {
  /** @param isRefresh Whether the user has asked for the poll. It then retries refused four-letter commands. */
  status(connectionId: string, isRefresh?: boolean): Promise<ClusterStatus>;
  /** Subscribes a caller to status updates, or unsubscribes it. */
  watch(connectionId: string, on: boolean, rate: PollRate, caller: CallingRenderer): void;
  /** Sends the connection's metrics to a consumer until the connection is closed. */
  monitor(connectionId: string, consumer: ClusterMetricsConsumer): void;
  /**
   * Immediately polls the servers of every open connection that uses this saved profile and has subscribers. Call this
   * method after a server has changed, for example after it was stopped.
   */
  pollNow(profileId: string): void;
  /**
   * Polls immediately if the session was lost or has moved to another server, unless automatic polling is turned off.
   */
  onConnectionStateChanged(state: ConnectionState): void;
  /** Asks the servers for the addresses of members whose host names cannot be resolved on this machine. */
  findMemberAddresses(connectionId: string): Promise<HostAddressOverride[]>;
  /** @throws UsageError if `server` is not one of the connection's servers. */
  readReports(connectionId: string, server: string, signal: CancelSignal | undefined): Promise<ServerReports>;
  stop(): void;
}

export interface ClusterDeps {
  readonly ports: Pick<PlatformAdapters, 'clock' | 'logger'>;
  readonly askServer: MonitoringCommandSender;
  readonly askAdmin: MonitoringCommandSender;
  readonly connections: ConnectionsService;
  readonly settings: SettingsService;
  readonly emit: ServiceEventEmitFn;
}

/** Creates the service that supplies the Cluster view and all health information about an ensemble. */
export function createClusterService(deps: ClusterDeps): ClusterService {
  return new ClusterPoller(deps);
}

class ClusterPoller implements ClusterService {
  readonly #deps: ClusterDeps;
  readonly #watched = new Map<string, PolledConnection>();

  constructor(deps: ClusterDeps) {
    this.#deps = deps;
    deps.connections.onClosed((connectionId) => this.#drop(connectionId));
    deps.settings.changed.on(() => {
      for (const connectionId of this.#watched.keys()) void this.#schedule(connectionId);
    });
  }

  async status(connectionId: string, isRefresh = false): Promise<ClusterStatus> {
    const connection = this.#deps.connections.get(connectionId);
    const entry = this.#getOrCreateEntry(connectionId);
    if (isRefresh) forgetRefusedCommands(connection.refusedCommands);
    entry.retry = true;
    const status = await this.#joinOrStartPoll(connection, true);
    this.#deps.emit('cluster.changed', status);
    return status;
  }

  watch(connectionId: string, on: boolean, rate: PollRate, caller: CallingRenderer): void {
    this.#deps.connections.get(connectionId);
    if (!on) {
      this.#unwatch(connectionId, caller);
      return;
    }
    const entry = this.#getOrCreateEntry(connectionId);
    const before = getPollRate(entry);
    const existing = entry.callers.get(caller);
    const subscription: Subscription = existing ?? { rate: 'slow', stopListening: () => undefined };
    subscription.rate = rate;
    if (existing === undefined) {
      entry.callers.set(caller, subscription);
      subscription.stopListening = caller.onGone(() => this.#unwatch(connectionId, caller));
      // If the renderer has already disconnected, `onGone` has run its callback and removed the subscription.
      if (!entry.callers.has(caller)) return;
    }
    const now = getPollRate(entry);
    if (before === null || (before === 'slow' && now !== 'slow')) void this.#poll(connectionId);
    else if (before !== now) void this.#schedule(connectionId);
  }

  monitor(connectionId: string, consumer: ClusterMetricsConsumer): void {
    this.#getOrCreateEntry(connectionId).reader = consumer;
    void this.#schedule(connectionId);
  }

  pollNow(profileId: string): void {
    for (const connectionId of this.#watched.keys()) {
      if (this.#deps.connections.find(connectionId)?.profile.id === profileId) this.#requestPoll(connectionId);
    }
  }

  onConnectionStateChanged({ connectionId, state, server }: ConnectionState): void {
    const entry = this.#watched.get(connectionId);
    if (entry === undefined) return;
    const session = `${state} ${server}`;
    const before = entry.session;
    entry.session = session;
    if (before === null || before === session) return;
    void this.#deps.settings.get().then(({ clusterPollMs }) => {
      if (clusterPollMs !== 0) this.#requestPoll(connectionId);
    });
  }

  findMemberAddresses(connectionId: string): Promise<HostAddressOverride[]> {
    const { connections, askServer, ports } = this.#deps;
    return findMemberAddresses(connections.get(connectionId), askServer, ports.clock);
  }

  async readReports(connectionId: string, server: string, signal: CancelSignal | undefined): Promise<ServerReports> {
    const { connections, askServer, ports } = this.#deps;
    const connection = connections.get(connectionId);
    const address = [...connection.servers, ...this.#getOrCreateEntry(connectionId).addresses].find(
      (each) => formatServer(each) === server,
    );
    if (address === undefined) throw new UsageError('InvalidParams', serviceMessages.notOwnServer({ server }));
    const reports = await readServerReports(
      createServerQueryDeps(connection, askServer, ports.clock),
      address,
      this.#getOrCreateEntry(connectionId).isKeeper,
      signal,
    );
    return { ...reports, atMs: ports.clock.wallMs() };
  }

  stop(): void {
    for (const connectionId of [...this.#watched.keys()]) this.#drop(connectionId);
  }

  #requestPoll(connectionId: string): void {
    const entry = this.#watched.get(connectionId);
    if (entry === undefined || !hasSubscribers(entry)) return;
    entry.needsRepoll = true;
    if (entry.runningPoll !== null) return;
    entry.timer?.();
    void this.#poll(connectionId);
  }

  #getOrCreateEntry(connectionId: string): PolledConnection {
    const existing = this.#watched.get(connectionId);
    if (existing !== undefined) return existing;
    const created: PolledConnection = {
      ...createClusterPollState(createCancelSource()),
      waitsForAdminServer: false,
      callers: new Map(),
      account: createReadAccount('status'),
      reader: null,
      tracked: [],
      lastStatus: null,
      lastMetricsAtMs: -Infinity,
      runningPoll: null,
      timer: null,
      needsRepoll: false,
      hasChanged: false,
      session: null,
    };
    this.#watched.set(connectionId, created);
    return created;
  }

  /**
   * Returns the result of the running poll, or starts a new poll. If the caller needs metrics and the running poll does
   * not read them, a new poll starts when the running one has ended.
   */
  #joinOrStartPoll(
    connection: ActiveEnsembleConnection,
    withMetrics: boolean,
    account?: ReadAccount,
  ): Promise<ClusterStatus> {
    const entry = this.#getOrCreateEntry(connection.id);
    const running = entry.runningPoll;
    if (running !== null && (running.figures || !withMetrics)) return running.answer;
    const runPoll = async (): Promise<ClusterStatus> => {
      const { ports, askServer, askAdmin } = this.#deps;
      const { clock } = ports;
      const queries = createServerQueryDeps(connection, askServer, clock, askAdmin, account);
      const status = await pollAllServers(queries, connection, entry, withMetrics);
      entry.hasChanged = updateAvailabilitySummary(entry, status);
      if (withMetrics) entry.lastMetricsAtMs = clock.monotonicMs();
      // Schedule the next poll again after the consumer has processed this result, because the consumer may then want a
      // shorter interval.
      if (withMetrics)
        void entry.reader
          ?.onStatus(status)
          .then(() => (entry.runningPoll === null ? this.#schedule(connection.id) : undefined));
      entry.tracked = trackServers(entry.tracked, status.servers);
      const history = entry.tracked.map((server) => server.history);
      entry.lastStatus = { ...status, ...dateOutage(status, entry.lastStatus) };
      return { ...entry.lastStatus, config: entry.config.slice(0, MAX_CONFIG_LENGTH), history };
    };
    const result = (running === null ? runPoll() : running.answer.then(runPoll, runPoll)).finally(() => {
      if (entry.runningPoll?.answer === result) entry.runningPoll = null;
    });
    entry.runningPoll = { answer: result, figures: withMetrics };
    return result;
  }

  async #poll(connectionId: string): Promise<void> {
    const { connections, emit, ports } = this.#deps;
    const connection = connections.find(connectionId);
    if (connection === undefined) return;
    const entry = this.#getOrCreateEntry(connectionId);
    entry.timer?.();
    const needsMetrics =
      entry.reader !== null &&
      (entry.needsRepoll || getConsumerDelayMs(entry, ports.clock.monotonicMs()) <= FOLLOW_UP_POLL_MS);
    entry.needsRepoll = false;
    const isShown = (getPollRate(entry) ?? 'slow') !== 'slow';
    // Alert rules keep their intervals, so a poll that they need beyond the budget counts as requested.
    const account =
      needsMetrics && this.#getBudgetWaitMs(connectionId, entry) > 0 ? createReadAccount('watch') : entry.account;
    try {
      emit('cluster.changed', await this.#joinOrStartPoll(connection, needsMetrics || isShown, account));
    } catch (error) {
      ports.logger.log('debug', 'polling the server status was interrupted', {
        connectionId,
        reason: String(error),
      });
    }
    await this.#schedule(connectionId);
  }

  async #schedule(connectionId: string): Promise<void> {
    const { settings, ports } = this.#deps;
    const { clusterPollMs } = await settings.get();
    const entry = this.#watched.get(connectionId);
    if (entry === undefined || !hasSubscribers(entry)) return;
    entry.timer?.();
    const delayMs = getPollDelayMs(entry, clusterPollMs);
    const pacedMs = delayMs === 0 ? 0 : Math.max(delayMs, this.#getBudgetWaitMs(connectionId, entry));
    // The delay starts at the end of a poll, so slow servers are polled less often and polls never overlap.
    const waitMs = entry.needsRepoll
      ? REPOLL_DELAY_MS
      : Math.min(pacedMs, getConsumerDelayMs(entry, ports.clock.monotonicMs()));
    entry.timer = waitMs === 0 ? null : ports.clock.after(waitMs, () => void this.#poll(connectionId));
  }

  #getBudgetWaitMs(connectionId: string, { account }: PolledConnection): number {
    return this.#deps.connections.find(connectionId)?.client.readPolicy.getWaitMs(account) ?? 0;
  }

  #unwatch(connectionId: string, caller: CallingRenderer): void {
    const entry = this.#watched.get(connectionId);
    entry?.callers.get(caller)?.stopListening();
    entry?.callers.delete(caller);
    if (entry?.callers.size !== 0) return;
    entry.timer?.();
    entry.timer = null;
    if (entry.reader !== null) void this.#schedule(connectionId);
  }

  #drop(connectionId: string): void {
    const entry = this.#watched.get(connectionId);
    this.#watched.delete(connectionId);
    entry?.timer?.();
    entry?.cancel.cancel();
    for (const { stopListening } of entry?.callers.values() ?? []) stopListening();
  }
}

/** Returns the fastest rate that any subscriber requested, or null if there are no subscribers. */
function getPollRate({ callers }: PolledConnection): PollRate | null {
  return POLL_RATES.find((each) => [...callers.values()].some(({ rate }) => rate === each)) ?? null;
}

/**
 * Returns the delay before the next poll for the UI.
 *
 * @param pollMs The poll interval from the settings. 0 means manual refresh only.
 */
function getPollDelayMs(entry: PolledConnection, pollMs: number): number {
  const rate = getPollRate(entry);
  if (pollMs === 0 || rate === 'fast') return pollMs;
  if (rate === null) return Infinity;
  if (entry.hasChanged) return Math.max(pollMs, FOLLOW_UP_POLL_MS);
  return Math.max(pollMs, rate === 'idle' ? IDLE_POLL_INTERVAL_MS : SLOW_POLL_INTERVAL_MS);
}

const hasSubscribers = ({ callers, reader: consumer }: PolledConnection): boolean =>
  callers.size > 0 || consumer !== null;

/** Returns the time in milliseconds until the connection's `ClusterMetricsConsumer` needs new metrics. */
function getConsumerDelayMs(
  { reader: consumer, hasChanged, lastMetricsAtMs }: PolledConnection,
  nowMs: number,
): number {
  if (consumer === null) return Infinity;
  return hasChanged
    ? FOLLOW_UP_POLL_MS
    : Math.max(FOLLOW_UP_POLL_MS, lastMetricsAtMs + consumer.getMaxIntervalMs() - nowMs);
}

/** Creates the handlers for the `cluster.*` calls. */
export function createClusterHandlers(
  cluster: ClusterService,
): CommandHandlersFor<'cluster.status' | 'cluster.watch' | 'cluster.memberAddresses' | 'cluster.serverReports'> {
  return {
    'cluster.status': ({ connectionId, refresh }) => cluster.status(connectionId, refresh),
    'cluster.memberAddresses': ({ connectionId }) => cluster.findMemberAddresses(connectionId),
    'cluster.serverReports': ({ connectionId, server }, { signal }) =>
      cluster.readReports(connectionId, server, signal),
    'cluster.watch': ({ connectionId, on, slow, idle }, { caller }) => {
      cluster.watch(connectionId, on, slow === true ? 'slow' : idle === true ? 'idle' : 'fast', caller);
      return null;
    },
  };
}
