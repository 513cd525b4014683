/**
 * Stores a health timeline as JSON lines, with one file per day and kind. Files are only appended to or deleted whole.
 * A corrupt line is skipped, and files of a newer format version are left untouched.
 */

import * as v from 'valibot';
import { findSeverityOfTone } from '#core/model/severity.ts';
import { MS_PER_DAY, MS_PER_SECOND } from '#core/base/units.ts';
import { FORECAST_KINDS, HealthEvent } from '../contract.ts';
import { GrowthHistory, type GrowthRecord } from '../core/forecasts/growth-history.ts';
import {
  MAX_HEALTH_EVENTS,
  RAW_SAMPLE_RETENTION_MS,
  DOWNSAMPLED_RETENTION_MS,
  HealthTimeline,
} from '../core/history/timeline.ts';
import { HEALTH_METRIC_NAMES, type HealthSample } from '../core/metrics.ts';
import type { LogFolder } from '#app/shared/service/ports.ts';

/**
 * How often samples are written to disk, which limits what a crash can lose. Syncing after each sample would disturb
 * servers that share this disk.
 */
const FLUSH_INTERVAL_MS = 30 * MS_PER_SECOND;
/** How long each kind of file is retained. The files are loaded in the order of these keys. */
const RETENTION_MS = {
  thin: DOWNSAMPLED_RETENTION_MS,
  raw: RAW_SAMPLE_RETENTION_MS,
  events: DOWNSAMPLED_RETENTION_MS,
  growth: DOWNSAMPLED_RETENTION_MS,
};
type FileKind = keyof typeof RETENTION_MS;
const FORMAT_VERSIONS: Readonly<Record<FileKind, number>> = { thin: 1, raw: 1, events: 2, growth: 1 };
/** For example, `c1.events.20002.v2.jsonl`, whose number counts the days since 1970. */
const FILE_NAME_PATTERN = /^(.+)\.(thin|raw|events|growth)\.(\d+)\.v(\d+)\.jsonl$/;

interface TimelineFile {
  readonly name: string;
  readonly key: string;
  readonly kind: FileKind;
  readonly day: number;
  readonly version: number;
}

/** Returns null for any other file, and for one of a newer version. */
function parseFileName(name: string): TimelineFile | null {
  const [, key, kind, day, version] = FILE_NAME_PATTERN.exec(name) ?? [];
  if (key === undefined) return null;

  const file = { name, key, kind: kind as FileKind, day: Number(day), version: Number(version) };
  return file.version > FORMAT_VERSIONS[file.kind] ? null : file;
}

const StoredSampleSchema = v.tuple([
  v.number(),
  v.boolean(),
  v.nullable(v.string()),
  v.nullable(v.number()),
  v.record(v.string(), v.custom<unknown[]>(Array.isArray)),
]);

const StoredGrowthRecordSchema = v.object({
  atMs: v.number(),
  measurements: v.array(
    v.object({ kind: v.picklist(FORECAST_KINDS), path: v.string(), generation: v.string(), value: v.number() }),
  ),
});

/** In version 1, a finding has `tone` instead of `severity`. */
const Version1EventSchema = v.pipe(
  v.looseObject({ finding: v.optional(v.looseObject({ tone: v.string() })) }),
  v.transform(({ finding, ...event }): unknown => ({
    ...event,
    finding: { ...finding, severity: findSeverityOfTone(finding?.tone) },
  })),
  HealthEvent,
);

function serializeSample({ atMs, joined, leader, epoch, servers, values }: HealthSample): string {
  const rows = servers.map((server, index) => [
    server,
    values.slice(index * HEALTH_METRIC_NAMES.length, (index + 1) * HEALTH_METRIC_NAMES.length),
  ]);
  return JSON.stringify([atMs, joined, leader, epoch, Object.fromEntries(rows)]);
}

function toSample([atMs, joined, leader, epoch, rows]: v.InferOutput<typeof StoredSampleSchema>): HealthSample {
  const values: number[] = [];
  for (const row of Object.values(rows))
    HEALTH_METRIC_NAMES.forEach((_name, index) => values.push(typeof row[index] === 'number' ? row[index] : NaN));
  return { atMs, joined, leader, epoch, servers: Object.keys(rows), values };
}

function parseLine<T>(schema: v.GenericSchema<unknown, T>, line: string): T | null {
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
export class StoredHealthTimeline {
  readonly timeline = new HealthTimeline();
  readonly growth = new GrowthHistory();
  readonly #folder: LogFolder;
  readonly #key: string;
  /** The lines that have not been written yet, keyed by file name. */
  #pendingLines = new Map<string, string[]>();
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
    const files = await this.#listFiles();
    for (const kind of Object.keys(RETENTION_MS)) {
      for (const file of files.filter((each) => each.key === this.#key && each.kind === kind)) {
        for await (const line of this.#folder.log(file.name).read()) this.#loadLine(file, line);
      }
    }
  }

  /**
   * Adds a sample and its events.
   *
   * @returns True if the data was written to disk, or false if it was only buffered.
   */
  async add(sample: HealthSample, events: readonly HealthEvent[]): Promise<boolean> {
    this.#addToTimeline(sample);
    this.#queue('raw', sample.atMs, serializeSample(sample));
    for (const event of events) this.addEvent(event);
    if (events.length === 0 && Math.abs(sample.atMs - this.#flushedMs) < FLUSH_INTERVAL_MS) return false;
    this.#flushedMs = sample.atMs;
    // Delete old files even if the flush fails. The cause of the failure may be a full disk.
    await this.flush().finally(() => this.#prune(sample.atMs));
    return true;
  }

  addEvent(event: HealthEvent): void {
    this.timeline.addEvent(event);
    if (this.#eventsToday++ < MAX_HEALTH_EVENTS) this.#queue('events', event.atMs, JSON.stringify(event));
  }

  addGrowthRecord(record: GrowthRecord): void {
    this.growth.add(record);
    this.#queue('growth', record.atMs, JSON.stringify(record));
  }

  flush(): Promise<void> {
    const pendingLines = this.#pendingLines;
    this.#pendingLines = new Map();
    const write = this.#writing.then(async () => {
      for (const [name, lines] of pendingLines) {
        const log = this.#folder.log(name);
        await log.append(lines).finally(() => log.close());
      }
    });
    this.#writing = write.catch(() => undefined);
    return write;
  }

  async #listFiles(): Promise<TimelineFile[]> {
    return (await this.#folder.names()).toSorted().flatMap((name) => parseFileName(name) ?? []);
  }

  #loadLine({ kind, version }: TimelineFile, line: string): void {
    const event = kind === 'events' ? parseLine(version === 1 ? Version1EventSchema : HealthEvent, line) : null;
    const record = kind === 'growth' ? parseLine(StoredGrowthRecordSchema, line) : null;
    const stored = kind === 'thin' || kind === 'raw' ? parseLine(StoredSampleSchema, line) : null;
    if (event !== null) this.timeline.addEvent(event);
    else if (record !== null) this.growth.add(record);
    else if (stored !== null && kind === 'thin') this.timeline.addDownsampled(toSample(stored));
    else if (stored !== null) this.#addToTimeline(toSample(stored));
  }

  #addToTimeline(sample: HealthSample): void {
    const downsampled = this.timeline.add(sample);
    if (downsampled !== null) this.#queue('thin', downsampled.atMs, serializeSample(downsampled));
  }

  #queue(kind: FileKind, atMs: number, line: string): void {
    const name = `${this.#key}.${kind}.${Math.floor(atMs / MS_PER_DAY)}.v${FORMAT_VERSIONS[kind]}.jsonl`;
    if (this.#pendingLines.get(name)?.push(line) === undefined) this.#pendingLines.set(name, [line]);
  }

  /**
   * Deletes expired timeline files, at most once a day. The files of all connections are checked, so that those of
   * unused connections are deleted too.
   */
  async #prune(nowMs: number): Promise<void> {
    if (this.#day === Math.floor(nowMs / MS_PER_DAY)) return;
    this.#day = Math.floor(nowMs / MS_PER_DAY);
    this.#eventsToday = 0;
    for (const { name, kind, day } of await this.#listFiles()) {
      if ((day + 1) * MS_PER_DAY <= nowMs - RETENTION_MS[kind]) await this.#folder.remove(name);
    }
  }
}
