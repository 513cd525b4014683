/**
 * Stores an ensemble's metrics and events in bounded memory. Every sample is kept for a day, and older data is
 * downsampled to five-minute intervals.
 */

import type { HealthEvent, HealthSpan } from '../../contract.ts';
import { METRIC_NAMES, METRICS, rounded, type Sample } from '../metrics.ts';
import { DAY, MINUTE } from '../units.ts';

export const RAW_KEPT_MS = DAY;
export const THIN_KEPT_MS = 35 * DAY;
export const THIN_STEP_MS = 5 * MINUTE;
export const EVENTS_MAX = 2_000;

const WIDTH = METRIC_NAMES.length;
const THINNING = METRIC_NAMES.map((name) => METRICS[name].thin);

const stepOf = ({ atMs }: Sample): number => Math.floor(atMs / THIN_STEP_MS);
const serversOf = (samples: readonly Sample[]): string[] => [
  ...new Set([...new Set(samples.map(({ servers }) => servers))].reverse().flat()),
];

/**
 * Aggregates several samples into one, which has the time of the last.
 *
 * @param samples At least one sample.
 * @param servers Every server that occurs in the samples.
 */
function merge(samples: readonly Sample[], servers: readonly string[]): Sample {
  const merged = new Float64Array(servers.length * WIDTH);
  const counts = new Uint32Array(merged.length);
  for (const { servers: own, values } of samples) {
    for (let index = 0; index < own.length; index++) {
      const start = servers.indexOf(own[index] as string) * WIDTH;
      for (let metric = 0; metric < WIDTH; metric++) {
        const value = values[index * WIDTH + metric] as number;
        if (Number.isNaN(value)) continue;
        const at = start + metric;
        merged[at] =
          THINNING[metric] === 'max' ? Math.max(merged[at] as number, value) : (merged[at] as number) + value;
        counts[at] = (counts[at] as number) + 1;
      }
    }
  }
  const values: number[] = [];
  counts.forEach((count, at) =>
    values.push(count === 0 ? NaN : rounded((merged[at] as number) / (THINNING[at % WIDTH] === 'mean' ? count : 1))),
  );
  return { ...(samples.at(-1) as Sample), joined: samples.every(({ joined }) => joined), servers, values };
}

function dropBefore(list: { readonly atMs: number }[], oldestMs: number): void {
  const first = list.findIndex(({ atMs }) => atMs >= oldestMs);
  list.splice(0, first < 0 ? list.length : first);
}

/** The samples and events of one ensemble, in chronological order. */
export class Timeline {
  readonly #raw: Sample[] = [];
  readonly #thin: Sample[] = [];
  readonly #events: HealthEvent[] = [];
  /** The raw samples that have not been downsampled yet. */
  #open: Sample[] = [];

  /**
   * Adds a raw sample.
   *
   * @returns The aggregate of the previous five-minute interval if this sample starts a new one, and otherwise null.
   */
  add(sample: Sample): Sample | null {
    const own = this.#append(this.#raw, sample);
    const [first] = this.#open;
    const ended = first !== undefined && stepOf(first) !== stepOf(own);
    const thin = ended && first.atMs < own.atMs ? merge(this.#open, serversOf(this.#open)) : null;
    if (ended) {
      this.#open = [];
      dropBefore(this.#raw, stepOf(own) * THIN_STEP_MS - RAW_KEPT_MS);
      dropBefore(this.#events, own.atMs - THIN_KEPT_MS);
    }
    this.#open.push(own);
    // Samples that are loaded from disk have already been downsampled.
    if (thin === null || this.#thin.findLast(({ atMs }) => atMs <= thin.atMs)?.atMs === thin.atMs) return null;
    this.addThin(thin);
    return thin;
  }

  addThin(sample: Sample): void {
    this.#append(this.#thin, sample);
    dropBefore(this.#thin, sample.atMs - THIN_KEPT_MS);
  }

  addEvent(event: HealthEvent): void {
    if (this.#events.push(event) > EVENTS_MAX) this.#events.shift();
  }

  /** Returns the start of the current period without sampling gaps or alerts, or null if there are no samples. */
  quietSinceMs(): number | null {
    const isFirst = ({ joined }: Sample): boolean => !joined;
    const first = this.#raw.findLast(isFirst) ?? this.#thin.findLast(isFirst) ?? this.#thin[0];
    return first === undefined
      ? null
      : Math.max(first.atMs, this.#events.findLast((event) => 'finding' in event)?.atMs ?? 0);
  }

  /** Returns the metrics and events in a time range, downsampled to about `maxPoints` points if there are more. */
  span(fromMs: number, toMs: number, pointsMax: number): HealthSpan {
    const within = ({ atMs }: { readonly atMs: number }): boolean => atMs >= fromMs && atMs <= toMs;
    const rawFromMs = this.#raw[0]?.atMs ?? Infinity;
    const samples = this.#thin.filter((each) => each.atMs < rawFromMs && within(each)).concat(this.#raw.filter(within));
    const servers = serversOf(samples);
    const stepMs =
      samples.length <= pointsMax ? 1 : Math.ceil((toMs - (samples[0]?.atMs ?? fromMs)) / pointsMax / 1000) * 1000;
    const groups = new Map<number, Sample[]>();
    for (const sample of samples) {
      const step = Math.floor(sample.atMs / stepMs);
      if (groups.get(step)?.push(sample) === undefined) groups.set(step, [sample]);
    }
    const merged = [...groups.values()].map((group) => merge(group, servers));
    const lines: HealthSpan['lines'] = {};
    METRIC_NAMES.forEach((name, metric) => {
      const own = servers.map((_server, index) =>
        merged.map(({ values }) => nullIfNaN(values[index * WIDTH + metric] as number)),
      );
      if (own.some((line) => line.some((value) => value !== null))) lines[name] = own;
    });
    const points = merged.map(({ atMs, joined, leader, epoch }) => ({ atMs, joined, leader, epoch }));
    return { fromMs, toMs, servers, points, lines, events: this.#events.filter(within) };
  }

  /**
   * Inserts a sample in time order, even if the clock was set back. Consecutive samples share their server list if it
   * is equal.
   */
  #append(list: Sample[], sample: Sample): Sample {
    const index = list.findLastIndex(({ atMs }) => atMs <= sample.atMs);
    const before = list[index]?.servers;
    const servers = before !== undefined && before.join() === sample.servers.join() ? before : sample.servers;
    // An array that is filled element by element stores unboxed doubles instead of one heap object per value.
    const values = new Array<number>(sample.values.length).fill(NaN);
    sample.values.forEach((value, at) => (values[at] = value));
    const own = {
      atMs: sample.atMs,
      joined: sample.joined,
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
