/**
 * Turns poll results into samples and events. Server counters are cumulative, so rates and means are computed from the
 * difference between two polls. No value is produced across a counter reset or a sampling gap.
 */

import { MS_PER_SECOND } from '#core/base/units.ts';
import type { ClusterStatus, ServerStatus } from '#app/ensemble/contract/cluster.ts';
import type { HealthEvent } from '../contract.ts';
import type { EnsembleHealth } from '#core/model/ensemble-health.ts';
import {
  isQuorumLost,
  isEnsembleLeaderless,
  isEnsembleUnreachable,
  type EnsembleStatus,
} from '#app/ensemble/core/ensemble-status.ts';
import { isServingInEnsemble } from '#app/ensemble/core/match-members.ts';
import { isServerUnavailable } from '#app/ensemble/core/member-state.ts';
import type { MemberState } from '#core/model/ensemble-poll.ts';
import { HEALTH_METRIC_NAMES, roundMetricValue, type HealthMetricName, type HealthSample } from './metrics.ts';
import {
  MNTR_ERROR_METRIC_NAMES,
  MNTR_LATENCY_METRIC_NAMES,
  MNTR_SIZE_METRIC_NAMES,
} from '#app/ensemble/core/mntr-metrics.ts';

/**
 * If two polls are further apart than this, the samples are considered to have a gap. The slowest regular polling
 * interval is one minute.
 */
export const SAMPLING_GAP_THRESHOLD_MS = 150 * MS_PER_SECOND;

/** Returns a metric by its `mntr` name, or NaN if the server did not report it. */
export const getMntrMetric = (status: ServerStatus | undefined, name: string): number => status?.figures?.[name] ?? NaN;

export type ServerMetricValues = Partial<Record<HealthMetricName, number>>;

/**
 * The status of the servers from one poll, plus the memory, disk and write probe values, which are measured separately.
 */
export interface HealthSamplerInput extends Pick<EnsembleStatus, 'health' | 'states'> {
  readonly status: ClusterStatus;
  /** The servers' jute.maxbuffer, in bytes. */
  readonly juteMaxBuffer: number;
  /** The memory, disk and write probe values, keyed by server. */
  readonly beside: ReadonlyMap<string, ServerMetricValues>;
}

const getCounterIncrease = (now: number, before: number): number => (now >= before ? now - before : NaN);
const withoutNaN = (values: readonly number[]): number[] => values.filter((value) => !Number.isNaN(value));
const sumOrNaN = (values: readonly number[]): number =>
  values.length === 0 ? NaN : values.reduce((sum, value) => sum + value);
const maxOrNaN = (values: readonly number[]): number => (values.length === 0 ? NaN : Math.max(...values));

function computeMean(names: readonly string[], read: (name: string) => number): number {
  const count = sumOrNaN(names.map((name) => read(`cnt_${name}`)));
  return count > 0 ? sumOrNaN(names.map((name) => read(`sum_${name}`))) / count : NaN;
}

function computeMetricValues(
  now: ServerStatus,
  before: ServerStatus | undefined,
  juteMaxBuffer: number,
): ServerMetricValues {
  const getMetric = (name: string): number => getMntrMetric(now, name);
  const getIncrease = (name: string): number => getCounterIncrease(getMetric(name), getMntrMetric(before, name));
  // A server keeps reporting the same maximum packet size until it restarts, and the same last packet size while it is
  // idle. So use a size only if it has changed since the previous poll.
  const packets = MNTR_SIZE_METRIC_NAMES.flatMap((name) => [`max_${name}`, `last_${name}`])
    .filter((name) => before !== undefined && getMetric(name) !== getMntrMetric(before, name))
    .map(getMetric);
  const latency = computeMean(MNTR_LATENCY_METRIC_NAMES, getIncrease);
  const seconds = (now.atMs - (before?.atMs ?? NaN)) / MS_PER_SECOND;
  return {
    latency: Number.isNaN(latency) && before !== undefined ? (now.recentLatencyMs ?? NaN) : latency,
    requests: getCounterIncrease(now.received ?? NaN, before?.received ?? NaN) / seconds,
    outstanding: now.outstanding ?? NaN,
    lag: before === undefined || now.role === 'standalone' ? NaN : (now.lag ?? NaN),
    fsync: computeMean(['fsynctime'], getIncrease),
    connections: now.connections ?? NaN,
    watches: getMetric('watch_count'),
    nodes: now.nodeCount ?? NaN,
    data: getMetric('approximate_data_size'),
    descriptors: (100 * getMetric('open_file_descriptor_count')) / getMetric('max_file_descriptor_count'),
    packet: (100 * maxOrNaN(withoutNaN(packets))) / juteMaxBuffer,
    expired: getIncrease('stale_sessions_expired'),
    errors: sumOrNaN(withoutNaN(MNTR_ERROR_METRIC_NAMES.map(getMetric))),
    cpu: (100 * getIncrease('process_cpu_seconds_total')) / seconds,
  };
}

/**
 * Computes a server's metrics over its whole uptime. Use this when there are too few polls to compute metrics from the
 * difference between them.
 */
export function computeMetricsSinceServerStart(status: ServerStatus, juteMaxBuffer: number): ServerMetricValues {
  return {
    latency: status.latencyMs?.avg ?? NaN,
    fsync: computeMean(['fsynctime'], (name) => getMntrMetric(status, name)),
    packet:
      (100 * maxOrNaN(withoutNaN(MNTR_SIZE_METRIC_NAMES.map((name) => getMntrMetric(status, `max_${name}`))))) /
      juteMaxBuffer,
  };
}

/** The metrics in one reply through a load balancer. It is unknown which member sent it. */
export interface BalancerReading {
  readonly balancer: string;
  readonly values: ServerMetricValues;
}

/**
 * Reads the metrics that need no earlier reply, because two replies through a balancer may come from different servers.
 *
 * @param period `sinceStart` adds totals, means and the last packet's size. They suit a single check, but would keep an
 *   alert firing long after its cause has ended.
 */
export function listBalancerReadings(
  { balancerReplies = [] }: ClusterStatus,
  juteMaxBuffer: number,
  period: 'now' | 'sinceStart',
): BalancerReading[] {
  return balancerReplies.filter(isServingInEnsemble).map((reply) => {
    const values = computeMetricValues(reply, undefined, juteMaxBuffer);
    if (period === 'now') return { balancer: reply.server, values: { ...values, errors: NaN } };
    const lastSizes = MNTR_SIZE_METRIC_NAMES.map((name) => getMntrMetric(reply, `last_${name}`));
    const packet = (100 * maxOrNaN(withoutNaN(lastSizes))) / juteMaxBuffer;
    return {
      balancer: reply.server,
      values: { ...values, ...computeMetricsSinceServerStart(reply, juteMaxBuffer), packet },
    };
  });
}

/** Returns the highest value of a metric, or undefined if no reading has that metric. */
export function findHighestReading(
  readings: readonly BalancerReading[],
  metric: HealthMetricName,
): { readonly balancer: string; readonly value: number } | undefined {
  return readings
    .map(({ balancer, values }) => ({ balancer, value: roundMetricValue(values[metric] ?? NaN) }))
    .filter(({ value }) => Number.isFinite(value))
    .sort((a, b) => b.value - a.value)[0];
}

/** A server's state, as the kind of the event that announces it. */
type ServerCondition = 'down' | 'outside' | 'readOnly' | 'back';

function toCondition(state: MemberState, before: ServerCondition | undefined, health: EnsembleHealth): ServerCondition {
  if (isServerUnavailable(state)) return 'down';
  if (state === 'readOnly') return 'readOnly';
  // Every server leaves the quorum in an election, which has its own event.
  const isInElection = isQuorumLost(health) && (before ?? 'back') === 'back';
  return state === 'noQuorum' && !isInElection ? 'outside' : 'back';
}

/** Produces the samples of one ensemble, and keeps the previous poll for comparison. */
export class HealthSampler {
  #previousStatus: ClusterStatus | null = null;
  /** The status of each server when it was last serving. */
  #lastServingStatus = new Map<string, ServerStatus | undefined>();
  #conditions: ReadonlyMap<string, ServerCondition> = new Map();
  #epoch: number | null = null;
  #keeperLeader: string | null = null;
  #lacksMajority = false;
  #isUnreachable = false;
  #leaderlessSinceMs: number | null = null;

  /** Marks the time before the next sample as not observed, although it may be short. */
  interrupt(): void {
    this.#previousStatus = null;
  }

  /** Returns the sample for a poll, and the events that have occurred since the previous poll. */
  takeSample({ status, health, states, juteMaxBuffer, beside: extraMetrics }: HealthSamplerInput): {
    readonly sample: HealthSample;
    readonly events: HealthEvent[];
  } {
    const { atMs, servers } = status;
    const joined =
      this.#previousStatus !== null &&
      atMs > this.#previousStatus.atMs &&
      atMs - this.#previousStatus.atMs <= SAMPLING_GAP_THRESHOLD_MS;
    if (!joined) {
      this.#previousStatus = null;
      this.#epoch = null;
      this.#keeperLeader = null;
      this.#leaderlessSinceMs = null;
    }

    const isUnreachable = isEnsembleUnreachable(health);
    if (isUnreachable) this.#leaderlessSinceMs = null;

    const newestFirst = servers
      .filter(({ server, zxid }) => zxid !== null && states.get(server) !== 'readOnly')
      .sort((a, b) => (b.epoch ?? 0) - (a.epoch ?? 0));
    const leader = newestFirst.find(({ role }) => role === 'leader' || role === 'standalone');
    const referenceServer = leader ?? newestFirst[0];
    const election = this.#detectElection(atMs, referenceServer, isQuorumLost(health));

    const values = servers.flatMap((now) => {
      const before = this.#previousStatus?.servers.find(({ server, reach }) => server === now.server && reach === 'up');
      const elected = election !== null && now === referenceServer;
      const serverValues: ServerMetricValues =
        now.reach !== 'up'
          ? {}
          : {
              ...computeMetricValues(now, before, juteMaxBuffer),
              ...extraMetrics.get(now.server),
              elections: elected ? 1 : 0,
              leaderless: elected ? (election.leaderlessMs ?? NaN) : 0,
            };
      return HEALTH_METRIC_NAMES.map((name) =>
        Number.isFinite(serverValues[name]) ? roundMetricValue(serverValues[name] ?? NaN) : NaN,
      );
    });

    const conditions = new Map(
      [...states].map(([server, state]) => [server, toCondition(state, this.#conditions.get(server), health)]),
    );
    // While no server is reachable, nothing is known about any of them, so their states stay as they were.
    const events = [
      ...this.#detectReachabilityChange(atMs, isUnreachable),
      ...(isUnreachable
        ? []
        : servers.flatMap((now) => this.#detectServerChange(atMs, now, conditions, election !== null))),
      ...(isUnreachable ? [] : this.#detectMajorityLoss(atMs, health)),
      ...(election === null ? [] : [election]),
    ];

    if (!joined) this.#conditions = new Map();
    if (!isUnreachable) this.#conditions = conditions;
    this.#previousStatus = status;
    this.#lastServingStatus = new Map(
      servers.map((now) => [now.server, now.reach === 'up' ? now : this.#lastServingStatus.get(now.server)]),
    );

    const names = servers.map(({ server }) => server);
    return {
      sample: {
        atMs,
        joined,
        leader: isQuorumLost(health) ? null : (leader?.server ?? ''),
        epoch: this.#epoch,
        servers: names,
        values,
      },
      events,
    };
  }

  /**
   * Detects an election. The event includes how long the ensemble had no leader. If possible, that duration is taken
   * from the new leader's metrics. Otherwise it is estimated from the polls, and is only as precise as the polling
   * interval.
   */
  #detectElection(
    atMs: number,
    referenceServer: ServerStatus | undefined,
    leaderless: boolean,
  ): (HealthEvent & { kind: 'election' }) | null {
    if (leaderless) this.#leaderlessSinceMs ??= atMs;
    if (!leaderless && referenceServer?.product === 'keeper') return this.#detectKeeperElection(atMs, referenceServer);
    if (leaderless || referenceServer?.epoch == null || referenceServer.role === 'standalone') return null;

    const epoch = this.#epoch;
    const sinceMs = this.#leaderlessSinceMs;
    // A follower reports the previous epoch until the new epoch has its first transaction. So never lower the known
    // epoch because of a follower's report.
    this.#epoch =
      referenceServer.role === 'leader' ? referenceServer.epoch : Math.max(epoch ?? 0, referenceServer.epoch);
    this.#leaderlessSinceMs = null;
    if (epoch === null || referenceServer.epoch <= epoch) return null;

    const reportedMs = getCounterIncrease(
      getMntrMetric(referenceServer, 'sum_leader_unavailable_time'),
      getMntrMetric(this.#lastServingStatus.get(referenceServer.server), 'sum_leader_unavailable_time'),
    );
    // The time without a leader that the server reports can be too low, because a server that has just started saw only
    // the end of that period. So compute a lower bound from the sampler's own polls.
    const atLeastMs = sinceMs === null ? 0 : (this.#previousStatus?.atMs ?? atMs) - sinceMs;
    const observedMs = sinceMs !== null && atLeastMs > 0 ? atMs - sinceMs : null;
    const leaderlessMs = reportedMs > atLeastMs ? reportedMs : observedMs;

    return {
      kind: 'election',
      atMs,
      server: referenceServer.role === 'leader' ? referenceServer.server : '',
      leaderlessMs,
      epoch: referenceServer.epoch,
    };
  }

  /**
   * Detects an election on ClickHouse Keeper. Keeper's zxid has no epoch, so only a change of leader reveals an
   * election.
   */
  #detectKeeperElection(atMs: number, { server, role }: ServerStatus): (HealthEvent & { kind: 'election' }) | null {
    const previous = this.#keeperLeader;
    this.#leaderlessSinceMs = null;
    if (role !== 'leader') return null;
    this.#keeperLeader = server;
    return previous === null || previous === server ? null : { kind: 'election', atMs, server, leaderlessMs: null };
  }

  #detectReachabilityChange(atMs: number, isUnreachable: boolean): HealthEvent[] {
    if (isUnreachable === this.#isUnreachable) return [];
    this.#isUnreachable = isUnreachable;
    return [{ kind: isUnreachable ? 'unreachable' : 'reachable', atMs }];
  }

  /**
   * Returns an event when the ensemble loses its quorum. No further event is returned until a leader has been elected
   * again.
   */
  #detectMajorityLoss(atMs: number, health: EnsembleHealth): HealthEvent[] {
    const before = this.#lacksMajority;
    this.#lacksMajority = health.verdict === 'stopped' || (before && isEnsembleLeaderless(health));
    return this.#lacksMajority && !before && this.#previousStatus !== null
      ? [{ kind: 'majorityLost', atMs, confidence: health.confidence }]
      : [];
  }

  #detectServerChange(
    atMs: number,
    now: ServerStatus,
    conditions: ReadonlyMap<string, ServerCondition>,
    elected: boolean,
  ): HealthEvent[] {
    const { server } = now;
    const before = this.#previousStatus?.servers.find((each) => each.server === server);
    if (before === undefined || !this.#conditions.has(server)) return [];
    const kind = conditions.get(server) ?? 'down';
    if (kind !== this.#conditions.get(server)) return [{ kind, atMs, server }];
    // A lower uptime normally means that the server has rejoined. But Apache's server also resets its uptime whenever
    // its role changes, so ignore a lower uptime after an election.
    return !elected && getMntrMetric(now, 'uptime') < getMntrMetric(before, 'uptime')
      ? [{ kind: 'rejoined', atMs, server }]
      : [];
  }
}
