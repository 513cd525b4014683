/**
 * Stores an ensemble's metrics and events in bounded memory. Every sample is kept for a day, and older data is
 * downsampled to five-minute intervals.
 */

import { MS_PER_DAY, MS_PER_MINUTE } from '#core/base/units.ts';
import type { HealthEvent, HealthTimeSeries, LeaderElection } from '../../contract.ts';
import { HEALTH_METRIC_NAMES, HEALTH_METRICS, roundMetricValue, type HealthSample } from '../metrics.ts';

export const RAW_SAMPLE_RETENTION_MS = MS_PER_DAY;
export const DOWNSAMPLED_RETENTION_MS = 35 * MS_PER_DAY;
export const DOWNSAMPLE_INTERVAL_MS = 5 * MS_PER_MINUTE;
export const MAX_HEALTH_EVENTS = 2_000;

const METRIC_COUNT = HEALTH_METRIC_NAMES.length;
const AGGREGATIONS = HEALTH_METRIC_NAMES.map((name) => HEALTH_METRICS[name].thin);

/** Whether any server reported anything. A server that only says that it has no leader gives the leader `null`. */
const isObserved = ({ leader, values }: HealthSample): boolean =>
  leader !== '' || values.some((value) => !Number.isNaN(value));
const getIntervalIndex = ({ atMs }: HealthSample): number => Math.floor(atMs / DOWNSAMPLE_INTERVAL_MS);
const collectServers = (samples: readonly HealthSample[]): string[] => [
  ...new Set([...new Set(samples.map(({ servers }) => servers))].reverse().flat()),
];

/**
 * Aggregates several samples into one. The result has the timestamp of the last sample.
 *
 * @param samples At least one sample.
 * @param servers Every server that occurs in the samples.
 */
function mergeSamples(samples: readonly HealthSample[], servers: readonly string[]): HealthSample {
  const merged = new Float64Array(servers.length * METRIC_COUNT);
  const counts = new Uint32Array(merged.length);
  for (const { servers: own, values } of samples) {
    for (let index = 0; index < own.length; index++) {
      const start = servers.indexOf(own[index] as string) * METRIC_COUNT;
      for (let metric = 0; metric < METRIC_COUNT; metric++) {
        const value = values[index * METRIC_COUNT + metric] as number;
        if (Number.isNaN(value)) continue;
        const at = start + metric;
        merged[at] =
          AGGREGATIONS[metric] === 'max' ? Math.max(merged[at] as number, value) : (merged[at] as number) + value;
        counts[at] = (counts[at] as number) + 1;
      }
    }
  }
  const values: number[] = [];
  counts.forEach((count, at) =>
    values.push(
      count === 0
        ? NaN
        : roundMetricValue((merged[at] as number) / (AGGREGATIONS[at % METRIC_COUNT] === 'mean' ? count : 1)),
    ),
  );
  return { ...(samples.at(-1) as HealthSample), joined: samples.every(({ joined }) => joined), servers, values };
}

function dropBefore(list: { readonly atMs: number }[], oldestMs: number): void {
  const first = list.findIndex(({ atMs }) => atMs >= oldestMs);
  list.splice(0, first < 0 ? list.length : first);
}

/** The samples and events of one ensemble, in chronological order. */
export class HealthTimeline {
  readonly #raw: HealthSample[] = [];
  readonly #downsampled: HealthSample[] = [];
  readonly #events: HealthEvent[] = [];
  /** The raw samples that have not been downsampled yet. */
  #currentInterval: HealthSample[] = [];

  /**
   * Adds a raw sample.
   *
   * @returns The aggregate of the previous five-minute interval if this sample starts a new one, and otherwise null.
   */
  add(sample: HealthSample): HealthSample | null {
    const own = this.#insert(this.#raw, sample);
    const [first] = this.#currentInterval;
    const hasIntervalEnded = first !== undefined && getIntervalIndex(first) !== getIntervalIndex(own);
    const downsampled =
      hasIntervalEnded && first.atMs < own.atMs
        ? mergeSamples(this.#currentInterval, collectServers(this.#currentInterval))
        : null;
    if (hasIntervalEnded) {
      this.#currentInterval = [];
      dropBefore(this.#raw, getIntervalIndex(own) * DOWNSAMPLE_INTERVAL_MS - RAW_SAMPLE_RETENTION_MS);
      dropBefore(this.#events, own.atMs - DOWNSAMPLED_RETENTION_MS);
    }
    this.#currentInterval.push(own);
    // Do not add a downsampled value that already exists. This happens when raw samples are loaded from disk, because
    // their five-minute aggregates have been loaded too.
    if (
      downsampled === null ||
      this.#downsampled.findLast(({ atMs }) => atMs <= downsampled.atMs)?.atMs === downsampled.atMs
    )
      return null;
    this.addDownsampled(downsampled);
    return downsampled;
  }

  addDownsampled(sample: HealthSample): void {
    this.#insert(this.#downsampled, sample);
    dropBefore(this.#downsampled, sample.atMs - DOWNSAMPLED_RETENTION_MS);
  }

  addEvent(event: HealthEvent): void {
    if (this.#events.push(event) > MAX_HEALTH_EVENTS) this.#events.shift();
  }

  /** Returns the leader elections, newest first. */
  listElections(): LeaderElection[] {
    return this.#events.filter((event) => event.kind === 'election').reverse();
  }

  /**
   * Returns the start time of the current quiet period, in which monitoring has had no gap and no alert. Returns null
   * if there are no samples.
   */
  quietSinceMs(): number | null {
    const isFirst = ({ joined }: HealthSample): boolean => !joined;
    const first = this.#raw.findLast(isFirst) ?? this.#downsampled.findLast(isFirst) ?? this.#downsampled[0];
    return first === undefined
      ? null
      : Math.max(first.atMs, this.#events.findLast((event) => 'finding' in event)?.atMs ?? 0);
  }

  /** Returns the metrics and events in a time range, downsampled to about `maxPoints` points if there are more. */
  getTimeSeries(fromMs: number, toMs: number, maxPoints: number): HealthTimeSeries {
    const isInRange = ({ atMs }: { readonly atMs: number }): boolean => atMs >= fromMs && atMs <= toMs;
    const rawFromMs = this.#raw[0]?.atMs ?? Infinity;
    const samples = this.#downsampled
      .filter((each) => each.atMs < rawFromMs && isInRange(each))
      .concat(this.#raw.filter(isInRange));

    const servers = collectServers(samples);
    const stepMs =
      samples.length <= maxPoints ? 1 : Math.ceil((toMs - (samples[0]?.atMs ?? fromMs)) / maxPoints / 1000) * 1000;
    const groups = new Map<number, HealthSample[]>();
    for (const sample of samples) {
      const step = Math.floor(sample.atMs / stepMs);
      if (groups.get(step)?.push(sample) === undefined) groups.set(step, [sample]);
    }

    const merged = [...groups.values()].map((group) => mergeSamples(group, servers));
    const lines: HealthTimeSeries['lines'] = {};
    HEALTH_METRIC_NAMES.forEach((name, metric) => {
      const own = servers.map((_server, index) =>
        merged.map(({ values }) => nullIfNaN(values[index * METRIC_COUNT + metric] as number)),
      );
      if (own.some((line) => line.some((value) => value !== null))) lines[name] = own;
    });

    const points = merged.map(({ atMs, joined, leader, epoch }) => ({ atMs, joined, leader, epoch }));
    return { fromMs, toMs, servers, points, lines, events: this.#events.filter(isInRange) };
  }

  /**
   * Inserts a sample in time order, even if the clock was set back. To save memory, consecutive samples with the same
   * servers share one array of server names.
   */
  #insert(list: HealthSample[], sample: HealthSample): HealthSample {
    const index = list.findLastIndex(({ atMs }) => atMs <= sample.atMs);
    const previous = list[index];
    const before = previous?.servers;
    const servers = before !== undefined && before.join() === sample.servers.join() ? before : sample.servers;
    // Copy the values one by one to save memory. V8 then stores them as unboxed doubles, instead of as one heap object
    // per value.
    const values = new Array<number>(sample.values.length).fill(NaN);
    sample.values.forEach((value, at) => (values[at] = value));
    const own = {
      atMs: sample.atMs,
      joined: sample.joined && isObserved(sample) && (previous === undefined || isObserved(previous)),
      leader: sample.leader,
      epoch: sample.epoch,
      servers,
      values,
    };
    list.splice(index + 1, 0, own);
    return own;
  }
}

const nullIfNaN = (value: number): number | null => (Number.isNaN(value) ? null : value);
