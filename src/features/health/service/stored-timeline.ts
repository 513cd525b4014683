/**
 * Stores a health timeline as JSON lines, with one file per day and kind. Files are only appended to or deleted whole.
 * A corrupt line is skipped, and files of another format version are left untouched.
 */

import * as v from 'valibot';
import { HealthEvent } from '../contract.ts';
import { EVENTS_MAX, RAW_KEPT_MS, THIN_KEPT_MS, Timeline } from '../core/history/timeline.ts';
import { METRIC_NAMES, type Sample } from '../core/metrics.ts';
import { DAY, SECOND } from '../core/units.ts';
import type { LogFolder } from '../../../app/service/ports.ts';

/** The most data that a crash can lose. Syncing after each sample would disturb servers that share this disk. */
const FLUSH_MS = 30 * SECOND;
/** How long each kind of file is retained. The files are loaded in the order of these keys. */
const KEPT_MS = { thin: THIN_KEPT_MS, raw: RAW_KEPT_MS, events: THIN_KEPT_MS };
type Kind = keyof typeof KEPT_MS;
const FILE = /^(.+)\.(thin|raw|events)\.(\d+)\.v1\.jsonl$/;

const StoredSample = v.tuple([
  v.number(),
  v.boolean(),
  v.nullable(v.string()),
  v.nullable(v.number()),
  v.record(v.string(), v.custom<unknown[]>(Array.isArray)),
]);

function lineOf({ atMs, joined, leader, epoch, servers, values }: Sample): string {
  const rows = servers.map((server, index) => [
    server,
    values.slice(index * METRIC_NAMES.length, (index + 1) * METRIC_NAMES.length),
  ]);
  return JSON.stringify([atMs, joined, leader, epoch, Object.fromEntries(rows)]);
}

function sampleOf([atMs, joined, leader, epoch, rows]: v.InferOutput<typeof StoredSample>): Sample {
  const values: number[] = [];
  for (const row of Object.values(rows))
    METRIC_NAMES.forEach((_name, index) => values.push(typeof row[index] === 'number' ? row[index] : NaN));
  return { atMs, joined, leader, epoch, servers: Object.keys(rows), values };
}

function parsed<T>(schema: v.GenericSchema<unknown, T>, line: string): T | null {
  try {
    return v.parse(schema, JSON.parse(line));
  } catch {
    return null;
  }
}

/**
 * The health timeline of one saved connection. Methods that use the disk may throw UsageError (FileFailed), but the
 * timeline in memory stays complete.
 */
export class StoredTimeline {
  readonly timeline = new Timeline();
  readonly #folder: LogFolder;
  readonly #key: string;
  /** The lines that have not been written yet, keyed by file name. */
  #waiting = new Map<string, string[]>();
  #writing: Promise<unknown> = Promise.resolve();
  #flushedMs = 0;
  #day = 0;
  #eventsToday = 0;

  /** @param key The prefix of this timeline's file names. */
  constructor(folder: LogFolder, key: string) {
    this.#folder = folder;
    this.#key = key;
  }

  /** Loads the stored files. Call it once, before anything is added. */
  async load(): Promise<void> {
    const names = [...(await this.#folder.names())].sort();
    for (const kind of Object.keys(KEPT_MS) as Kind[]) {
      for (const name of names.filter((each) => FILE.test(each) && each.startsWith(`${this.#key}.${kind}.`))) {
        for await (const line of this.#folder.log(name).read()) this.#loadLine(kind, line);
      }
    }
  }

  /**
   * Adds a sample and its events.
   *
   * @returns True if they were written to disk now, false if they were only buffered.
   */
  async add(sample: Sample, events: readonly HealthEvent[]): Promise<boolean> {
    this.#remember(sample);
    this.#queue('raw', sample.atMs, lineOf(sample));
    for (const event of events) this.addEvent(event);
    if (events.length === 0 && Math.abs(sample.atMs - this.#flushedMs) < FLUSH_MS) return false;
    this.#flushedMs = sample.atMs;
    // Prune even if the flush fails, because the disk may be full.
    await this.flush().finally(() => this.#prune(sample.atMs));
    return true;
  }

  addEvent(event: HealthEvent): void {
    this.timeline.addEvent(event);
    if (this.#eventsToday++ < EVENTS_MAX) this.#queue('events', event.atMs, JSON.stringify(event));
  }

  flush(): Promise<void> {
    const waiting = this.#waiting;
    this.#waiting = new Map();
    const mine = this.#writing.then(async () => {
      for (const [name, lines] of waiting) {
        const log = this.#folder.log(name);
        await log.append(lines).finally(() => log.close());
      }
    });
    this.#writing = mine.catch(() => undefined);
    return mine;
  }

  #loadLine(kind: Kind, line: string): void {
    const event = kind === 'events' ? parsed(HealthEvent, line) : null;
    const stored = kind === 'events' ? null : parsed(StoredSample, line);
    if (event !== null) this.timeline.addEvent(event);
    else if (stored !== null && kind === 'thin') this.timeline.addThin(sampleOf(stored));
    else if (stored !== null) this.#remember(sampleOf(stored));
  }

  #remember(sample: Sample): void {
    const thin = this.timeline.add(sample);
    if (thin !== null) this.#queue('thin', thin.atMs, lineOf(thin));
  }

  #queue(kind: Kind, atMs: number, line: string): void {
    const name = `${this.#key}.${kind}.${Math.floor(atMs / DAY)}.v1.jsonl`;
    if (this.#waiting.get(name)?.push(line) === undefined) this.#waiting.set(name, [line]);
  }

  /** Deletes expired files once a day, including those of connections that are no longer opened. */
  async #prune(nowMs: number): Promise<void> {
    if (this.#day === Math.floor(nowMs / DAY)) return;
    this.#day = Math.floor(nowMs / DAY);
    this.#eventsToday = 0;
    for (const name of await this.#folder.names()) {
      const [, , kind, day] = FILE.exec(name) ?? [];
      if (kind !== undefined && (Number(day) + 1) * DAY <= nowMs - KEPT_MS[kind as Kind])
        await this.#folder.remove(name);
    }
  }
}
