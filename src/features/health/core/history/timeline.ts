/** What is remembered of one ensemble: every sample for a day, one for five minutes after that, and events. Bounded. */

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

/** Several samples as one, at the time of the last. @param samples at least one @param servers all that they have */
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

/** The samples and events of one ensemble, in the order of time. */
export class Timeline {
  readonly #raw: Sample[] = [];
  readonly #thin: Sample[] = [];
  readonly #events: HealthEvent[] = [];
  /** The raw samples that no thin one stands for yet. */
  #open: Sample[] = [];

  /** @returns the thin sample of the five minutes that have ended before this one, if they have */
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
    // Samples that are read back from a disk have theirs already.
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

  /** Since when there was neither a gap nor an alarm; null before the first sample. */
  quietSinceMs(): number | null {
    const isFirst = ({ joined }: Sample): boolean => !joined;
    const first = this.#raw.findLast(isFirst) ?? this.#thin.findLast(isFirst) ?? this.#thin[0];
    return first === undefined
      ? null
      : Math.max(first.atMs, this.#events.findLast((event) => 'finding' in event)?.atMs ?? 0);
  }

  /** What lies between two moments, thinned to about `pointsMax` points where there are more. */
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

  /** In its place, also after the clock was set back. Equal lists of servers are kept once. */
  #append(list: Sample[], sample: Sample): Sample {
    const index = list.findLastIndex(({ atMs }) => atMs <= sample.atMs);
    const before = list[index]?.servers;
    const servers = before !== undefined && before.join() === sample.servers.join() ? before : sample.servers;
    // Filled one by one, an array holds plain doubles and not an object for each.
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
