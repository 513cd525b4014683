/**
 * Turns rounds of answers into samples and events. Servers count since their start, so rates and means come from the
 * difference of two readings. Must hold: a counter that began anew, and a gap in the readings, give no figure.
 */

import type { ClusterStatus, ServerStatus } from '../../../app/contract/cluster.ts';
import type { HealthEvent } from '../contract.ts';
import type { EnsembleHealth } from '../../../core/model/ensemble-health.ts';
import { isGone, isLeaderless, type EnsembleStatus } from '../../../app/core/cluster/ensemble-status.ts';
import { METRIC_NAMES, rounded, type MetricName, type Sample } from './metrics.ts';
import { SECOND } from './units.ts';
import { ERRORS, LATENCIES, SIZES } from '../../../app/core/cluster/figures.ts';

/** Readings that are further apart have a gap between them: the slowest pace is one a minute. */
export const GAP_MS = 150 * SECOND;

/** NaN where the server did not tell it. */
export const figureOf = (status: ServerStatus | undefined, name: string): number => status?.figures?.[name] ?? NaN;

export type Values = Partial<Record<MetricName, number>>;

/** One round with what was found out beside it. */
export interface Reading extends Pick<EnsembleStatus, 'health' | 'states'> {
  readonly status: ClusterStatus;
  /** The servers' jute.maxbuffer. */
  readonly packetBytesMax: number;
  /** By server: memory, disk, probe. */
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
  // The largest stands until the server ends, and the last while it is idle: each is news only when it has changed.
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

/** What a server has counted since its start, for those who have not read it for long. */
export function lifetimeValues(status: ServerStatus, packetBytesMax: number): Values {
  return {
    latency: status.latencyMs?.avg ?? NaN,
    fsync: meanOf(['fsynctime'], (name) => figureOf(status, name)),
    packet: (100 * highest(known(SIZES.map((name) => figureOf(status, `max_${name}`))))) / packetBytesMax,
  };
}

/** Remembers of one ensemble what the next reading is compared with. */
export class Sampler {
  #before: ClusterStatus | null = null;
  /** Each server as it was when it served last. */
  #served = new Map<string, ServerStatus | undefined>();
  #states: Reading['states'] = new Map();
  #epoch: number | null = null;
  #keeperLeader: string | null = null;
  #lacksMajority = false;
  #leaderlessSinceMs: number | null = null;

  /** The sample of a reading, and what has happened since the one before. */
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

  /** A new leader knows how long there was none; else the readings tell it, as exactly as they are frequent. */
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
    // A follower shows the epoch before until the first change of the new one.
    this.#epoch = witness.role === 'leader' ? witness.epoch : Math.max(epoch ?? 0, witness.epoch);
    this.#leaderlessSinceMs = null;
    if (epoch === null || witness.epoch <= epoch) return null;
    const toldMs = rise(
      figureOf(witness, 'sum_leader_unavailable_time'),
      figureOf(this.#served.get(witness.server), 'sum_leader_unavailable_time'),
    );
    // One that has just started has seen only the end of it.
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

  /** Once, until there is a leader again. */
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
    // Apache's server counts its uptime anew with each role, so after an election that says nothing.
    return !elected && figureOf(now, 'uptime') < figureOf(before, 'uptime') ? [{ kind: 'rejoined', atMs, server }] : [];
  }
}
