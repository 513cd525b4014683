/**
 * Turns poll results into samples and events. Server counters are cumulative, so rates and means are computed from the
 * difference between two polls. No value is produced across a counter reset or a sampling gap.
 */

import type { ClusterStatus, ServerStatus } from '../../../app/contract/cluster.ts';
import type { HealthEvent } from '../contract.ts';
import type { EnsembleHealth } from '../../../core/model/ensemble-health.ts';
import { isGone, isLeaderless, type EnsembleStatus } from '../../../app/core/cluster/ensemble-status.ts';
import { METRIC_NAMES, rounded, type MetricName, type Sample } from './metrics.ts';
import { SECOND } from './units.ts';
import { ERRORS, LATENCIES, SIZES } from '../../../app/core/cluster/figures.ts';

/**
 * Two polls that are further apart than this have a gap between them. The slowest regular polling interval is one
 * minute.
 */
export const GAP_MS = 150 * SECOND;

/** Returns a metric by its `mntr` name, or NaN if the server did not report it. */
export const figureOf = (status: ServerStatus | undefined, name: string): number => status?.figures?.[name] ?? NaN;

export type Values = Partial<Record<MetricName, number>>;

/** The result of one poll, together with the values that were measured separately. */
export interface Reading extends Pick<EnsembleStatus, 'health' | 'states'> {
  readonly status: ClusterStatus;
  /** The servers' jute.maxbuffer, in bytes. */
  readonly packetBytesMax: number;
  /** The memory, disk and write probe values, keyed by server. */
  readonly beside: ReadonlyMap<string, Values>;
}

const rise = (now: number, before: number): number => (now >= before ? now - before : NaN);
const known = (values: readonly number[]): number[] => values.filter((value) => !Number.isNaN(value));
const total = (values: readonly number[]): number =>
  values.length === 0 ? NaN : values.reduce((sum, value) => sum + value);
const highest = (values: readonly number[]): number => (values.length === 0 ? NaN : Math.max(...values));

function meanOf(names: readonly string[], read: (name: string) => number): number {
  const count = total(names.map((name) => read(`cnt_${name}`)));
  return count > 0 ? total(names.map((name) => read(`sum_${name}`))) / count : NaN;
}

function valuesOf(now: ServerStatus, before: ServerStatus | undefined, packetBytesMax: number): Values {
  const figure = (name: string): number => figureOf(now, name);
  const risen = (name: string): number => rise(figure(name), figureOf(before, name));
  // The maximum size persists until a server restarts, and the last size persists while it is idle. A size therefore
  // counts only if it has changed.
  const packets = SIZES.flatMap((name) => [`max_${name}`, `last_${name}`])
    .filter((name) => before !== undefined && figure(name) !== figureOf(before, name))
    .map(figure);
  const latency = meanOf(LATENCIES, risen);
  const seconds = (now.atMs - (before?.atMs ?? NaN)) / SECOND;
  return {
    latency: Number.isNaN(latency) && before !== undefined ? (now.recentLatencyMs ?? NaN) : latency,
    requests: rise(now.received ?? NaN, before?.received ?? NaN) / seconds,
    outstanding: now.outstanding ?? NaN,
    lag: before === undefined || now.role === 'standalone' ? NaN : (now.lag ?? NaN),
    fsync: meanOf(['fsynctime'], risen),
    connections: now.connections ?? NaN,
    watches: figure('watch_count'),
    nodes: now.nodeCount ?? NaN,
    data: figure('approximate_data_size'),
    descriptors: (100 * figure('open_file_descriptor_count')) / figure('max_file_descriptor_count'),
    packet: (100 * highest(known(packets))) / packetBytesMax,
    expired: risen('stale_sessions_expired'),
    errors: total(known(ERRORS.map(figure))),
    processor: (100 * risen('process_cpu_seconds_total')) / seconds,
  };
}

/**
 * Computes metrics over a server's whole uptime, for callers that have not polled it long enough to use differences.
 */
export function lifetimeValues(status: ServerStatus, packetBytesMax: number): Values {
  return {
    latency: status.latencyMs?.avg ?? NaN,
    fsync: meanOf(['fsynctime'], (name) => figureOf(status, name)),
    packet: (100 * highest(known(SIZES.map((name) => figureOf(status, `max_${name}`))))) / packetBytesMax,
  };
}

/** Produces the samples of one ensemble, and keeps the previous poll for comparison. */
export class Sampler {
  #before: ClusterStatus | null = null;
  /** The status of each server when it was last serving. */
  #served = new Map<string, ServerStatus | undefined>();
  #states: Reading['states'] = new Map();
  #epoch: number | null = null;
  #keeperLeader: string | null = null;
  #lacksMajority = false;
  #leaderlessSinceMs: number | null = null;

  /** Returns the sample for a poll, and the events that have occurred since the previous poll. */
  take({ status, health, states, packetBytesMax, beside }: Reading): {
    readonly sample: Sample;
    readonly events: HealthEvent[];
  } {
    const { atMs, servers } = status;
    const joined = this.#before !== null && atMs > this.#before.atMs && atMs - this.#before.atMs <= GAP_MS;
    if (!joined) {
      this.#before = null;
      this.#epoch = null;
      this.#keeperLeader = null;
      this.#leaderlessSinceMs = null;
    }
    const newestFirst = servers.filter(({ zxid }) => zxid !== null).sort((a, b) => (b.epoch ?? 0) - (a.epoch ?? 0));
    const leader = newestFirst.find(({ role }) => role === 'leader' || role === 'standalone');
    const witness = leader ?? newestFirst[0];
    const election = this.#election(atMs, witness, isLeaderless(health));
    const values = servers.flatMap((now) => {
      const before = this.#before?.servers.find(({ server, reach }) => server === now.server && reach === 'up');
      const elected = election !== null && now === witness;
      const own: Values =
        now.reach !== 'up'
          ? {}
          : {
              ...valuesOf(now, before, packetBytesMax),
              ...beside.get(now.server),
              elections: elected ? 1 : 0,
              leaderless: elected ? (election.leaderlessMs ?? NaN) : 0,
            };
      return METRIC_NAMES.map((name) => (Number.isFinite(own[name]) ? rounded(own[name] ?? NaN) : NaN));
    });
    const events = [
      ...servers.flatMap((now) => this.#change(atMs, now, states, election !== null)),
      ...this.#majority(atMs, health),
      ...(election === null ? [] : [election]),
    ];
    this.#before = status;
    this.#states = states;
    this.#served = new Map(servers.map((now) => [now.server, now.reach === 'up' ? now : this.#served.get(now.server)]));
    const names = servers.map(({ server }) => server);
    return {
      sample: {
        atMs,
        joined,
        leader: isLeaderless(health) ? null : (leader?.server ?? ''),
        epoch: this.#epoch,
        servers: names,
        values,
      },
      events,
    };
  }

  /**
   * Detects an election. The time without a leader comes from the new leader's metrics if possible. Otherwise it is
   * estimated from the polls, and is only as precise as their interval.
   */
  #election(
    atMs: number,
    witness: ServerStatus | undefined,
    leaderless: boolean,
  ): (HealthEvent & { kind: 'election' }) | null {
    if (leaderless) this.#leaderlessSinceMs ??= atMs;
    if (!leaderless && witness?.product === 'keeper') return this.#keeperElection(atMs, witness);
    if (leaderless || witness?.epoch == null || witness.role === 'standalone') return null;
    const epoch = this.#epoch;
    const sinceMs = this.#leaderlessSinceMs;
    // A follower reports the previous epoch until the first transaction of the new epoch.
    this.#epoch = witness.role === 'leader' ? witness.epoch : Math.max(epoch ?? 0, witness.epoch);
    this.#leaderlessSinceMs = null;
    if (epoch === null || witness.epoch <= epoch) return null;
    const toldMs = rise(
      figureOf(witness, 'sum_leader_unavailable_time'),
      figureOf(this.#served.get(witness.server), 'sum_leader_unavailable_time'),
    );
    // A leader that has just started has seen only the end of the leaderless period, so its value can be too low.
    const atLeastMs = sinceMs === null ? 0 : (this.#before?.atMs ?? atMs) - sinceMs;
    const leaderlessMs = toldMs > atLeastMs ? toldMs : sinceMs !== null && atLeastMs > 0 ? atMs - sinceMs : null;
    return { kind: 'election', atMs, server: witness.role === 'leader' ? witness.server : '', leaderlessMs };
  }

  /** Keeper's zxid has no epoch, so only a change of the leader reveals an election. */
  #keeperElection(atMs: number, { server, role }: ServerStatus): (HealthEvent & { kind: 'election' }) | null {
    const previous = this.#keeperLeader;
    this.#leaderlessSinceMs = null;
    if (role !== 'leader') return null;
    this.#keeperLeader = server;
    return previous === null || previous === server ? null : { kind: 'election', atMs, server, leaderlessMs: null };
  }

  /** Reports the loss of the majority once, and not again until a leader has been elected. */
  #majority(atMs: number, health: EnsembleHealth): HealthEvent[] {
    const before = this.#lacksMajority;
    this.#lacksMajority = health.verdict === 'stopped' || (before && isLeaderless(health));
    return this.#lacksMajority && !before && this.#before !== null
      ? [{ kind: 'majorityLost', atMs, confidence: health.confidence }]
      : [];
  }

  #change(atMs: number, now: ServerStatus, states: Reading['states'], elected: boolean): HealthEvent[] {
    const { server } = now;
    const before = this.#before?.servers.find((each) => each.server === server);
    if (before === undefined) return [];
    const gone = isGone(states.get(server));
    if (isGone(this.#states.get(server)) !== gone) return [{ kind: gone ? 'down' : 'back', atMs, server }];
    // Apache's server resets its uptime whenever its role changes, so after an election a lower uptime does not
    // indicate a rejoin.
    return !elected && figureOf(now, 'uptime') < figureOf(before, 'uptime') ? [{ kind: 'rejoined', atMs, server }] : [];
  }
}
