/**
 * The log from which a job resumes after a crash. It records the job's identity, its progress, the writes that it is
 * about to make, and the skipped znodes. A checkpoint covers only completed work, and the log does not grow with the
 * size of the subtree.
 */

import { UsageError } from '../model/errors.ts';
import { formatId, parseId } from '../model/zxid.ts';
import type { JobItem, JobPhase } from './api.ts';
import { compareRelative } from './order.ts';
import type { AppendLog } from './ports.ts';
import { equalData, type NodeRecord } from './record.ts';
import { LOGGED_ITEMS_MAX, type ReportState } from './job-report.ts';
import { matchesWrittenAcl } from './write/acl-rules.ts';

const LOG_VERSION = 1;
/** After growing by this much, the log is rewritten without its obsolete lines. */
const COMPACT_BYTES = 4 * 1024 * 1024;

/**
 * An action on a znode that must wait until all its descendants are processed. `depth` is the znode's depth below the
 * job's root.
 */
export interface Postponed {
  readonly depth: number;
  readonly act: 'remove' | 'setAcl';
  /** The version that the action requires: the data version for a removal, and the ACL version otherwise. */
  readonly version: number;
  readonly aversion: number;
  /** The znode's czxid in hex. Empty if the job created the znode. */
  readonly czxid: string;
  /** The ACL to set, for `setAcl`. */
  readonly acl: NodeRecord['acl'];
  /** Whether the znode has already been counted in the report. */
  readonly second: boolean;
  /** Whether a descendant was skipped, so that the znode cannot be removed. */
  readonly blocked: boolean;
}

export interface Checkpoint extends ReportState {
  readonly phase: JobPhase;
  /** Every znode up to this one in traversal order is complete. Null if none is. */
  readonly at: string | null;
  readonly nodes: number;
  readonly bytes: number;
  readonly zxidBefore: string | null;
  readonly postponed: readonly Postponed[];
  /** For an export, the length of the file content that is complete up to `at`. */
  readonly fileBytes: number | null;
}

/** Records that the job is about to change a znode, together with the znode's versions at that time. */
export interface Touch {
  readonly path: string;
  /** Null if the job creates the znode. */
  readonly czxid: string | null;
  readonly version: number;
  readonly aversion: number;
  /** The job gives the znode an interim ACL before its final one. */
  readonly interim?: true;
}

/** The state that an interrupted job left in its log. */
export interface Resumption {
  /** Whether the log belongs to an interrupted job. False for a new log. */
  readonly begun: boolean;
  readonly checkpoint: Checkpoint | null;
  readonly items: readonly JobItem[];
}

type Line =
  | { readonly job: number; readonly work: string }
  | { readonly item: JobItem }
  | { readonly touch: readonly Touch[] }
  | { readonly checkpoint: Checkpoint };

export class JobLog {
  readonly #log: AppendLog | null;
  readonly #work: string;
  #items: JobItem[] = [];
  #touches = new Map<string, Touch>();
  #checkpoint: Checkpoint | null = null;
  #grown = 0;
  #busy: Promise<void> = Promise.resolve();
  #next: { readonly items: readonly JobItem[]; readonly checkpoint: Checkpoint } | null = null;
  #failure: { readonly error: unknown } | null = null;

  /**
   * @param log Null disables logging.
   * @param work The job's fingerprint, which is equal for identical jobs.
   */
  constructor(log: AppendLog | null, work: string) {
    this.#log = log;
    this.#work = work;
  }

  get keeps(): boolean {
    return this.#log !== null;
  }

  /**
   * Reads an existing log, or starts a new one.
   *
   * @throws UsageError LogMismatch if the log belongs to another job, or FileFailed if it cannot be read.
   */
  async open(): Promise<Resumption> {
    const log = this.#log;
    if (log === null) return { begun: false, checkpoint: null, items: [] };
    let lines = 0;
    let unsettled: JobItem[] = [];
    for await (const text of log.read()) {
      const line = parseLine(text);
      lines++;
      if (lines === 1) this.#check(line);
      else if ('item' in line) unsettled.push(line.item);
      else if ('touch' in line) for (const touch of line.touch) this.#touches.set(touch.path, touch);
      else if ('checkpoint' in line) {
        this.#settle(line.checkpoint, unsettled);
        unsettled = [];
      }
    }
    if (lines === 0) await log.append([this.#opening]);
    return { begun: lines > 0, checkpoint: this.#checkpoint, items: this.#items };
  }

  /**
   * Whether the job itself had begun to change a znode, and no other client has changed it since. A change by the job
   * leads to the desired state, so any other change must come from another client.
   */
  isOurs(path: string, now: NodeRecord, want: NodeRecord): boolean {
    const touch = this.#touches.get(path);
    if (touch === undefined || now.stat === null) return false;
    const { czxid, version, aversion } = now.stat;
    if (touch.czxid === null) return version === 0 && aversion === 0;
    if (touch.czxid !== formatId(czxid)) return false;
    const data = version - touch.version;
    const acl = aversion - touch.aversion;
    if (data > 1 || acl > 1 || (data === 1 && !equalData(now.data, want.data))) return false;
    if (acl !== 1) return true;
    if (now.acl === null || want.acl === null) return false;
    // An interim ACL starts with the wanted entries (buildInterimAcl).
    const start = { ...now, acl: now.acl.slice(0, want.acl.length) };
    return matchesWrittenAcl(now, want.acl) || (touch.interim === true && matchesWrittenAcl(start, want.acl));
  }

  /**
   * Records the writes that the job is about to make. They are durable when the promise resolves.
   *
   * @throws UsageError FileFailed if the log cannot be written.
   */
  async touch(touches: readonly Touch[]): Promise<void> {
    if (this.#log === null || touches.length === 0) return;
    for (const touch of touches) this.#touches.set(touch.path, touch);
    await this.#append([JSON.stringify({ touch: touches } satisfies Line)]);
  }

  /**
   * Schedules a checkpoint. If several are scheduled during one write, only the last is written.
   *
   * @param items The results to log for the znodes since the previous checkpoint.
   */
  checkpoint(checkpoint: Checkpoint, items: readonly JobItem[]): void {
    if (this.#log === null) return;
    const waiting = this.#next;
    this.#next = { items: waiting === null ? items : [...waiting.items, ...items], checkpoint };
    if (waiting === null) this.#enqueue(() => this.#writeNext()).catch(() => undefined);
  }

  /**
   * Waits until all pending lines are written.
   *
   * @throws UsageError FileFailed if a write has failed.
   */
  async flush(): Promise<void> {
    await this.#busy;
    this.throwFailure();
  }

  /** Rethrows the error of a failed background write, if there was one. */
  throwFailure(): void {
    if (this.#failure !== null) throw this.#failure.error;
  }

  get #opening(): string {
    return JSON.stringify({ job: LOG_VERSION, work: this.#work } satisfies Line);
  }

  #check(line: Line): void {
    if (!('job' in line) || line.job !== LOG_VERSION)
      throw new UsageError('LogMismatch', 'this is not the log of a job');
    if (line.work !== this.#work)
      throw new UsageError('LogMismatch', 'the interrupted job was another: it cannot be gone on with by this one');
  }

  /**
   * Makes a checkpoint current and drops the write intents that it covers. Only intents after the checkpoint are needed
   * to resume.
   */
  #settle(checkpoint: Checkpoint, items: readonly JobItem[]): void {
    this.#checkpoint = checkpoint;
    for (const item of items) if (this.#items.length < LOGGED_ITEMS_MAX) this.#items.push(item);
    for (const path of this.#touches.keys()) {
      if (checkpoint.at !== null && compareRelative(path, checkpoint.at) <= 0) this.#touches.delete(path);
    }
  }

  async #writeNext(): Promise<void> {
    if (this.#next === null) return;
    const { items, checkpoint } = this.#next;
    this.#next = null;
    this.#settle(checkpoint, items);
    const lines = [
      ...items.map((item) => JSON.stringify({ item } satisfies Line)),
      JSON.stringify({ checkpoint } satisfies Line),
    ];
    if (this.#grown > COMPACT_BYTES) await this.#compact();
    else await this.#write(lines);
  }

  #append(lines: readonly string[]): Promise<void> {
    return this.#enqueue(() => this.#write(lines));
  }

  /** Runs writes one at a time, because resuming depends on the order of the lines. */
  #enqueue(write: () => Promise<void>): Promise<void> {
    const done = this.#busy.then(write);
    this.#busy = done.catch((error: unknown) => {
      this.#failure ??= { error };
    });
    return done;
  }

  async #write(lines: readonly string[]): Promise<void> {
    for (const line of lines) this.#grown += line.length + 1;
    await this.#log?.append(lines);
  }

  async #compact(): Promise<void> {
    const touches = [...this.#touches.values()];
    const lines = [this.#opening, ...this.#items.map((item) => JSON.stringify({ item } satisfies Line))];
    if (touches.length > 0) lines.push(JSON.stringify({ touch: touches } satisfies Line));
    lines.push(JSON.stringify({ checkpoint: this.#checkpoint as Checkpoint } satisfies Line));
    this.#grown = 0;
    await this.#log?.replace(lines);
  }
}

function parseLine(text: string): Line {
  try {
    const value: unknown = JSON.parse(text);
    if (typeof value === 'object' && value !== null) return value as Line;
  } catch {
    // The error is thrown below.
  }
  throw new UsageError('LogMismatch', 'the log of the interrupted job cannot be read');
}

/** Captures the versions of a znode just before the job changes it. */
export function touchOf(path: string, now: NodeRecord | null): Touch {
  const stat = now?.stat ?? null;
  return stat === null
    ? { path, czxid: null, version: 0, aversion: 0 }
    : { path, czxid: formatId(stat.czxid), version: stat.version, aversion: stat.aversion };
}

export function zxidOf(text: string | null): bigint | null {
  return text === null ? null : parseId(text);
}
