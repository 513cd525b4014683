/**
 * The log from which a job resumes after a crash. The log records the job's identity, checkpoints of its progress, the
 * writes that the job is about to make, and the skipped znodes. A checkpoint includes only completed work. The size of
 * the log does not depend on the size of the subtree.
 */

import type { KeyedMessage } from '../base/keyed-message.ts';
import { jobMessages } from '../messages/jobs.ts';
import { storedFileMessages } from '../messages/stored-files.ts';
import { describeNewerFile } from '../model/stored-version.ts';
import { UsageError } from '../model/errors.ts';
import type { CounterSummary } from '../model/sequence-counters.ts';
import { formatHexId, parseHexId } from '../model/zxid.ts';
import type { JobNodeResult, JobPhase } from './api.ts';
import type { DeletionCheckpoint } from './cleanup/checkpoint.ts';
import { compareInTraversalOrder } from '../model/relative-path.ts';
import type { AppendOnlyLog } from './ports.ts';
import { isSameNodeData, type NodeRecord } from './record.ts';
import { MAX_ZNODE_RESULTS_IN_JOB_LOG, type SavedJobResultTotals } from './job-report.ts';
import { WriteLedger, type LedgerEntry, type LedgerWrite, type WriteAction, type WriteCounts } from './write-ledger.ts';
import { findTemporaryPerms, matchesWrittenAcl } from './write/acl-rules.ts';

const LOG_VERSION = 1;
/** After growing by this much, the log is rewritten without its obsolete lines. */
const COMPACTION_THRESHOLD_BYTES = 4 * 1024 * 1024;
/** Up to 1.0.0-rc.9, the fingerprint of a copy of single settings could have `,"removedSettings":2` for a znode. */
const REMOVED_SETTINGS_FIELD = /,"removedSettings":\d+/g;

/**
 * An action on a znode that is postponed until all descendants of the znode have been processed. `depth` is the znode's
 * depth below the job's root.
 */
export interface DeferredNodeAction {
  readonly depth: number;
  readonly act: 'remove' | 'setAcl';
  /** The version that the action requires: the data version for a removal, and the ACL version otherwise. */
  readonly version: number;
  readonly aversion: number;
  /** The znode's czxid in hex. Empty if the job created the znode. */
  readonly czxid: string;
  /** The ACL to set, for `setAcl`. */
  readonly acl: NodeRecord['acl'];
  /** Whether the job's report already counts this znode. If so, this action must not count the znode again. */
  readonly second: boolean;
  /** Whether a descendant was skipped. If so, the znode still has children and cannot be removed. */
  readonly blocked: boolean;
  readonly hasExcluded?: true | undefined;
  /** The sequence counter that the znode must reach before it gets the ACL. */
  readonly counter?: number | undefined;
}

export interface JobCheckpoint extends SavedJobResultTotals {
  readonly phase: JobPhase;
  /**
   * The path of the last completed znode in traversal order, or null if none is complete. All earlier znodes are
   * complete too.
   */
  readonly at: string | null;
  readonly nodes: number;
  readonly bytes: number;
  readonly zxidBefore: string | null;
  readonly postponed: readonly DeferredNodeAction[];
  /** For an export, the number of bytes of the output file that were completely written at this checkpoint. */
  readonly fileBytes: number | null;
  readonly counters?: CounterSummary | undefined;
  readonly deletion?: DeletionCheckpoint;
}

/** Records that the job is about to change a znode, together with the znode's versions at that time. */
export interface JobWriteIntent {
  readonly path: string;
  /** The znode's czxid in hex, or null if the job creates the znode. */
  readonly czxid: string | null;
  readonly version: number;
  readonly aversion: number;
  /** Set if the job gives the znode a temporary ACL before its final one. */
  readonly interim?: true;
}

/** The state that an interrupted job left in its log. */
export interface JobResumeState {
  /** Whether the log belongs to an interrupted job. False for a new log. */
  readonly begun: boolean;
  readonly checkpoint: JobCheckpoint | null;
  readonly items: readonly JobNodeResult[];
}

/** How much of the job's change archive is durable, before compression, and whether the job has made all writes. */
export interface ArchiveProgress {
  readonly bytes: number;
  readonly isComplete: boolean;
}

type LogLine =
  | { readonly archive: ArchiveProgress }
  | { readonly job: number; readonly work: string; readonly startZxid?: string | null }
  | { readonly item: JobNodeResult }
  | { readonly touch: readonly JobWriteIntent[] }
  | { readonly writes: LedgerEntry }
  | { readonly checkpoint: JobCheckpoint };

const toArchiveLine = (archive: ArchiveProgress): string => JSON.stringify({ archive } satisfies LogLine);
const toLedgerLine = (writes: LedgerEntry): string => JSON.stringify({ writes } satisfies LogLine);

export class JobResumeLog {
  readonly #log: AppendOnlyLog | null;
  readonly #fingerprint: string;
  #items: JobNodeResult[] = [];
  #intents = new Map<string, JobWriteIntent>();
  readonly #ledger = new WriteLedger();
  /** The writes that earlier runs have planned after their last checkpoint, by path. */
  #earlierWrites: ReadonlyMap<string, WriteAction> = new Map();
  #hasPartialWrites = false;
  /** The planned writes that wait for the log's queue. */
  #unsavedWrites: LedgerWrite[] = [];
  #checkpoint: JobCheckpoint | null = null;
  #archive: ArchiveProgress = { bytes: 0, isComplete: false };
  #startZxid: bigint | null | undefined = null;
  #bytesSinceCompaction = 0;
  #writeQueue: Promise<void> = Promise.resolve();
  #next: { readonly items: readonly JobNodeResult[]; readonly checkpoint: JobCheckpoint } | null = null;
  #failure: { readonly error: unknown } | null = null;

  /**
   * @param log The log file, or null to disable logging.
   * @param fingerprint A string that identifies the job. Identical jobs have the same fingerprint.
   */
  constructor(log: AppendOnlyLog | null, fingerprint: string) {
    this.#log = log;
    this.#fingerprint = fingerprint;
  }

  get archive(): ArchiveProgress {
    return this.#archive;
  }

  /**
   * The target's zxid before the job's first write, by which a resumed job recognizes the znodes that it has created. It
   * is null until it is recorded, and undefined if the log's first line lacks the field.
   */
  get startZxid(): bigint | null | undefined {
    return this.#startZxid;
  }

  /** @throws UsageError FileFailed if the log cannot be written. */
  recordStartZxid(zxid: bigint): Promise<void> {
    this.#startZxid = zxid;
    return this.#enqueue(() => this.#compact());
  }

  get isEnabled(): boolean {
    return this.#log !== null;
  }

  /** Whether earlier runs may have left a part of the job's writes. One transaction leaves all of them or none. */
  get hasPartialWrites(): boolean {
    return this.#hasPartialWrites;
  }

  /** See `LedgerEntry.carried`. */
  get carriedWrites(): WriteCounts {
    return this.#ledger.carried;
  }

  /**
   * Reads an existing log, or starts a new one. Release b38d5c57 can leave one that has only an archive line.
   *
   * @throws UsageError LogMismatch if the log belongs to another job, or FileFailed if it cannot be read.
   */
  async open(): Promise<JobResumeState> {
    const log = this.#log;
    if (log === null) return { begun: false, checkpoint: null, items: [] };
    let lines = 0;
    let itemsSinceCheckpoint: JobNodeResult[] = [];
    for await (const text of log.read()) {
      const line = parseLine(text);
      if ('archive' in line) this.#archive = line.archive;
      else if (++lines === 1) this.#checkHeader(line);
      else if ('item' in line) itemsSinceCheckpoint.push(line.item);
      else if ('touch' in line) for (const intent of line.touch) this.#intents.set(intent.path, intent);
      else if ('writes' in line) this.#ledger.add(line.writes);
      else if ('checkpoint' in line) {
        this.#applyCheckpoint(line.checkpoint, itemsSinceCheckpoint);
        itemsSinceCheckpoint = [];
      }
    }
    this.#noteEarlierRuns();

    if (lines === 0 && this.#archive.bytes > 0) await log.replace([this.#headerLine, toArchiveLine(this.#archive)]);
    else if (lines === 0) await log.append([this.#headerLine]);
    return { begun: lines > 0, checkpoint: this.#checkpoint, items: this.#items };
  }

  /**
   * Returns whether this job's own logged write explains all changes to a znode. That write increases the data version
   * and the ACL version by at most one each, and leaves the znode in the desired state. Any other change must come from
   * another client.
   */
  isOwnChange(path: string, current: NodeRecord, desired: NodeRecord): boolean {
    const intent = this.#intents.get(path);
    if (intent === undefined || current.stat === null) return false;

    const { czxid, version, aversion } = current.stat;
    if (intent.czxid === null) {
      // Another client may have created the znode first. The job's own znode still has its temporary ACL.
      const isDesired = isSameNodeData(current.data, desired.data) && matchesWrittenAcl(current, desired.acl ?? []);
      return version === 0 && aversion === 0 && (isDesired || findTemporaryPerms(current) !== null);
    }
    if (intent.czxid !== formatHexId(czxid)) return false;

    const dataWrites = version - intent.version;
    const aclWrites = aversion - intent.aversion;
    if (dataWrites > 1 || aclWrites > 1) return false;
    if (dataWrites === 1 && !isSameNodeData(current.data, desired.data)) return false;

    if (aclWrites !== 1) return true;
    if (current.acl === null || desired.acl === null) return false;
    // The znode may still have a temporary ACL, which consists of the desired entries followed by extra ones (see
    // buildTemporaryAclForOverwrite). In that case, compare only the first entries with the desired ACL.
    const start = { ...current, acl: current.acl.slice(0, desired.acl.length) };
    return (
      matchesWrittenAcl(current, desired.acl) || (intent.interim === true && matchesWrittenAcl(start, desired.acl))
    );
  }

  /**
   * Records the writes that the job is about to make. They are durable when the promise resolves.
   *
   * @throws UsageError FileFailed if the log cannot be written.
   */
  async recordIntents(intents: readonly JobWriteIntent[]): Promise<void> {
    if (this.#log === null || intents.length === 0) return;
    for (const intent of intents) this.#intents.set(intent.path, intent);
    await this.#append([JSON.stringify({ touch: intents } satisfies LogLine)]);
  }

  /**
   * Records in the background the writes that the job is about to make. Only its counts depend on them, so a failure
   * does not stop the job.
   */
  recordPlannedWrites(planned: readonly LedgerWrite[]): void {
    if (this.#log === null || planned.length === 0) return;

    const isQueued = this.#unsavedWrites.length > 0;
    this.#unsavedWrites = this.#unsavedWrites.concat(planned);
    if (isQueued) return;

    void this.#enqueue(() => this.#writeEntry({ planned: this.#unsavedWrites.splice(0) }).catch(() => undefined));
  }

  /** @throws UsageError FileFailed if the log cannot be written. */
  async recordTransaction(isTransaction: boolean): Promise<void> {
    if (isTransaction !== this.#ledger.isTransaction) await this.#enqueue(() => this.#writeEntry({ isTransaction }));
  }

  /** Returns the write that an earlier run may have made to a znode, if no checkpoint has counted it. */
  findEarlierWrite(path: string): WriteAction | undefined {
    return this.#earlierWrites.get(path);
  }

  listEarlierDeletions(): string[] {
    return [...this.#earlierWrites].filter(([, action]) => action === 'remove').map(([path]) => path);
  }

  /**
   * Records how many of `listEarlierDeletions` were made.
   *
   * @throws UsageError FileFailed if the log cannot be written.
   */
  settleEarlierDeletions(made: number): Promise<void> {
    this.#ledger.settleDeletions(made);
    return this.#enqueue(() => this.#compact());
  }

  /** @throws UsageError FileFailed if the log cannot be written. */
  recordArchive(archive: ArchiveProgress): Promise<void> {
    this.#archive = archive;
    return this.#append([toArchiveLine(archive)]);
  }

  /**
   * Schedules a checkpoint to be written to the log. If several checkpoints are scheduled while the log is busy, only
   * the newest is written.
   *
   * @param items The results of the znodes that were processed since the previous checkpoint.
   */
  checkpoint(checkpoint: JobCheckpoint, items: readonly JobNodeResult[]): void {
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
    await this.#writeQueue;
    this.throwFailure();
  }

  /** Rethrows the error of a failed background write, if there was one. */
  throwFailure(): void {
    if (this.#failure !== null) throw this.#failure.error;
  }

  get #headerLine(): string {
    const startZxid = typeof this.#startZxid === 'bigint' ? formatHexId(this.#startZxid) : this.#startZxid;
    const header = { job: LOG_VERSION, work: this.#fingerprint };
    return JSON.stringify((startZxid === undefined ? header : { ...header, startZxid }) satisfies LogLine);
  }

  #checkHeader(line: LogLine): void {
    const newerFile = describeNewerFile(storedFileMessages.progressFile(), 'job' in line && line.job, LOG_VERSION);
    // LogMismatch would end the job for good, and its log would be deleted.
    if (newerFile !== null) throw new UsageError('StoreFailed', newerFile);
    if (!('job' in line) || line.job !== LOG_VERSION) throw new UsageError('LogMismatch', jobMessages.invalidLog());

    const fingerprint = line.work.replaceAll(REMOVED_SETTINGS_FIELD, '');
    if (fingerprint !== this.#fingerprint) throw new UsageError('LogMismatch', jobMessages.otherJobLog());
    this.#startZxid = line.startZxid === undefined ? undefined : parseCheckpointZxid(line.startZxid);
  }

  #noteEarlierRuns(): void {
    const ledger = this.#ledger;
    const checkpoint = this.#checkpoint;
    if (checkpoint !== null) ledger.applyCheckpoint(checkpoint);
    this.#earlierWrites = new Map(ledger.planned.map(([action, path]) => [path, action]));

    const hasRecords = checkpoint !== null || this.#archive.bytes + this.#intents.size + ledger.entries.length > 0;
    this.#hasPartialWrites = hasRecords && !ledger.isTransaction;
  }

  /**
   * Makes the given checkpoint the current one. The planned writes (intents) up to that checkpoint are discarded,
   * because a resumed job needs only the later ones.
   */
  #applyCheckpoint(checkpoint: JobCheckpoint, items: readonly JobNodeResult[]): void {
    this.#checkpoint = checkpoint;
    this.#ledger.applyCheckpoint(checkpoint);
    for (const item of items) if (this.#items.length < MAX_ZNODE_RESULTS_IN_JOB_LOG) this.#items.push(item);
    for (const path of this.#intents.keys()) {
      if (checkpoint.at !== null && compareInTraversalOrder(path, checkpoint.at) <= 0) this.#intents.delete(path);
    }
  }

  async #writeNext(): Promise<void> {
    if (this.#next === null) return;
    const { items, checkpoint } = this.#next;
    this.#next = null;
    this.#applyCheckpoint(checkpoint, items);
    const lines = [
      ...items.map((item) => JSON.stringify({ item } satisfies LogLine)),
      JSON.stringify({ checkpoint } satisfies LogLine),
    ];
    if (this.#bytesSinceCompaction > COMPACTION_THRESHOLD_BYTES) await this.#compact();
    else await this.#write(lines);
  }

  #writeEntry(entry: LedgerEntry): Promise<void> {
    this.#ledger.add(entry);
    return this.#write([toLedgerLine(entry)]);
  }

  #append(lines: readonly string[]): Promise<void> {
    return this.#enqueue(() => this.#write(lines));
  }

  /** Runs writes one at a time, because resuming depends on the order of the lines. */
  #enqueue(write: () => Promise<void>): Promise<void> {
    const done = this.#writeQueue.then(write);
    this.#writeQueue = done.catch((error: unknown) => {
      this.#failure ??= { error };
    });
    return done;
  }

  async #write(lines: readonly string[]): Promise<void> {
    for (const line of lines) this.#bytesSinceCompaction += line.length + 1;
    await this.#log?.append(lines);
  }

  async #compact(): Promise<void> {
    const intents = [...this.#intents.values()];
    const lines = [this.#headerLine, ...this.#items.map((item) => JSON.stringify({ item } satisfies LogLine))];
    if (this.#archive.bytes > 0) lines.push(toArchiveLine(this.#archive));
    if (intents.length > 0) lines.push(JSON.stringify({ touch: intents } satisfies LogLine));
    lines.push(...this.#ledger.entries.map(toLedgerLine));
    if (this.#checkpoint !== null) lines.push(JSON.stringify({ checkpoint: this.#checkpoint } satisfies LogLine));
    this.#bytesSinceCompaction = 0;
    await this.#log?.replace(lines);
  }
}

export interface RestartedLog {
  /** The log with which the job starts from the beginning, but appends to its archive and counts its earlier writes. */
  readonly lines: readonly string[];
  readonly archiveBytes: number;
  /** Whether the log has recorded any other progress. */
  readonly dropsProgress: boolean;
}

/** Returns null if the job has no unfinished archive. */
export async function planLogRestart(log: AppendOnlyLog): Promise<RestartedLog | null> {
  let header: string[] = [];
  let archive: ArchiveProgress | null = null;
  let checkpoint: JobCheckpoint | null = null;
  let dropsProgress = false;
  const ledger = new WriteLedger();
  for await (const text of log.read()) {
    const line = parseLine(text);
    if ('job' in line) header = [text];
    else if ('archive' in line) archive = line.archive;
    else if ('writes' in line) ledger.add(line.writes);
    else dropsProgress = true;

    if ('checkpoint' in line) {
      checkpoint = line.checkpoint;
      ledger.applyCheckpoint(checkpoint);
    }
  }
  if (archive === null || archive.isComplete) return null;

  if (checkpoint !== null) {
    ledger.applyCheckpoint(checkpoint);
    ledger.add({ carried: checkpoint.counts });
  }
  const lines = [...header, toArchiveLine(archive), ...ledger.entries.map(toLedgerLine)];
  return { lines, archiveBytes: archive.bytes, dropsProgress };
}

/** Whether a log has anything to resume from. Its first line only describes the job, and its ledger only counts. */
export async function hasLoggedProgress(log: AppendOnlyLog): Promise<boolean> {
  let lines = 0;
  for await (const text of log.read()) if (!text.startsWith('{"writes":') && ++lines > 1) return true;
  return false;
}

/** Makes the next run of a job append to its archive after this many bytes. With 0, it starts a new archive. */
export const setLoggedArchiveSize = (log: AppendOnlyLog, bytes: number): Promise<void> =>
  log.append([toArchiveLine({ bytes, isComplete: false })]);

/** Returns the message for the text of a log that a newer release wrote, and otherwise null. */
export const describeNewerJobLog = (file: string, text: string): KeyedMessage | null =>
  describeNewerFile(file, Number(/^\{"job":(\d+)/m.exec(text)?.[1]), LOG_VERSION);

function parseLine(text: string): LogLine {
  try {
    const value: unknown = JSON.parse(text);
    if (typeof value === 'object' && value !== null) return value as LogLine;
  } catch {
    // The line is not valid JSON. Fall through to the UsageError below.
  }
  throw new UsageError('LogMismatch', jobMessages.invalidLog());
}

/** Captures the versions of a znode just before the job changes it. */
export function createWriteIntent(path: string, current: NodeRecord | null): JobWriteIntent {
  const stat = current?.stat ?? null;
  return stat === null
    ? { path, czxid: null, version: 0, aversion: 0 }
    : { path, czxid: formatHexId(stat.czxid), version: stat.version, aversion: stat.aversion };
}

export function parseCheckpointZxid(text: string | null): bigint | null {
  return text === null ? null : parseHexId(text);
}
