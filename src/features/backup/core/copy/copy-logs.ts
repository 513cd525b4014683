/** Copies the transactions that the archive does not have yet. */

import { getZxidCounter, getZxidEpoch } from '#core/model/zxid.ts';
import { formatLogFileName } from '#server/log/file-names.ts';
import { encodeLogHeader, LOG_HEADER_BYTES } from '#server/log/log-format.ts';
import type { LogPosition } from '../manifest.ts';
import { findProvenZxidBefore } from '../recovery-windows.ts';
import type { PendingFile } from '../store.ts';
import {
  findKnownPosition,
  findZxidProvenBySnapshot,
  markCommitted,
  trackCommits,
  type CommitState,
} from './commit-proof.ts';
import { listSource, mayHavePurgedAfter, type CopyContext, type SourceState } from './context.ts';
import { dropRecordsUpTo, isRecordInSource, scanLog, type RecordRun } from './log-scanner.ts';
import { findResumePoint } from './resume.ts';
import { MAX_LOG_BYTES } from './rewrite-logs.ts';
import { closeWindow, showsSkippedTransactions } from './withdraw.ts';

export interface LogCopyResult {
  /** False if the source changed in a way that needs another pass with a new listing. */
  readonly isComplete: boolean;
  /** The damaged record behind the last copied transaction, if there is one. */
  readonly damage: { readonly file: string; readonly offset: number } | null;
}

interface OpenLog {
  readonly file: PendingFile;
  readonly previousZxid: bigint | null;
  readonly first: LogPosition;
  last: LogPosition;
  commits: CommitState;
}

/** Returns the state that a transaction applies to, if no earlier transaction was copied directly before it. */
function findPreviousState({ snapshots }: SourceState, zxid: bigint, minZxid: bigint): bigint | null {
  if (getZxidCounter(zxid) > 1 || getZxidEpoch(zxid) === 0) return zxid - 1n;
  const base = snapshots.findLast((file) => file.zxid < zxid)?.zxid ?? null;
  return base !== null && base >= minZxid ? base : null;
}

class LogCopier {
  readonly #context: CopyContext;
  readonly #source: SourceState;
  #open: OpenLog | null = null;
  #afterZxid = 0n;
  #damage: LogCopyResult['damage'] = null;
  #isComplete = true;

  constructor(context: CopyContext, source: SourceState) {
    this.#context = context;
    this.#source = source;
  }

  async copy(): Promise<LogCopyResult> {
    const { logZxid, offset, afterZxid } = await findResumePoint(this.#context, this.#source);
    this.#afterZxid = afterZxid;
    try {
      // The listing is older than every read, so a log that has a successor in it is read to its final end.
      for (const { name, zxid } of this.#source.logs.filter((log) => log.zxid >= logZxid)) {
        const from = zxid === logZxid ? offset : LOG_HEADER_BYTES;
        const damagedAt = await scanLog(this.#context, name, from, (run) => this.#add(run));
        await this.#commit();
        if (damagedAt !== null) this.#damage = { file: name, offset: damagedAt };
        if (!this.#isComplete) break;
      }
    } finally {
      await this.#open?.file.discard();
    }
    return { isComplete: this.#isComplete, damage: this.#damage };
  }

  async #add(records: RecordRun): Promise<boolean> {
    const run = dropRecordsUpTo(records, this.#afterZxid);
    if (run === null) return true;

    const open = this.#open;
    const continues = open?.last.end === run.first.start && open.last.zxid + 1n === run.first.zxid;
    if (!continues || open.last.end - open.first.start >= MAX_LOG_BYTES) await this.#commit();

    const log = this.#open ?? (await this.#begin(run.first));
    if (log === null) {
      this.#isComplete = false;
      return false;
    }

    await log.file.write(run.bytes);
    log.last = run.last;
    log.commits = trackCommits(log.commits, run, this.#source);

    this.#afterZxid = run.last.zxid;
    this.#damage = null;
    this.#context.onCopied(run.first.file, run.bytes.length);
    return true;
  }

  /** Starts a new log in the archive. Returns null if the source has changed behind the cursor. */
  async #begin(first: LogPosition): Promise<OpenLog | null> {
    const context = this.#context;
    const { cursor } = context.store.manifest;
    let previousZxid: bigint | null = first.zxid - 1n;
    if (cursor?.zxid !== previousZxid) {
      // A server writes the snapshot of a SNAP sync before it logs the next transaction, so only a listing that is
      // newer than this record is sure to show it.
      const source = await listSource(context);
      if (cursor !== null && !(await isRecordInSource(context, cursor))) return null;
      const isLinked = cursor !== null && (await this.#linkOrClose(source, cursor.zxid, first.zxid));
      const minZxid = cursor === null ? this.#afterZxid : cursor.zxid + 1n;
      previousZxid = isLinked ? cursor.zxid : findPreviousState(source, first.zxid, minZxid);
      // The archive can end with a snapshot that this transaction does not continue either.
      const { logs, snapshots } = context.store.manifest;
      const base = snapshots.at(-1)?.zxid ?? -1n;
      if (!isLinked && base > (logs.at(-1)?.last.zxid ?? -1n) && base < (previousZxid ?? first.zxid))
        await closeWindow(context, source, mayHavePurgedAfter(source, base) ? 'purged' : 'snapshotSync');
    }

    const { logs, committed, commitMarks } = context.store.manifest;
    const last = logs.at(-1)?.last;
    // A leader proposes only after a quorum has accepted its whole history.
    const isAccepted = last?.zxid === previousZxid && getZxidEpoch(last.zxid) < getZxidEpoch(first.zxid);
    const commits = isAccepted ? markCommitted({ committed, commitMarks }, last) : { committed, commitMarks };

    const log = { file: await context.store.createFile(), previousZxid, first, last: first, commits };
    this.#open = log;
    await log.file.write(encodeLogHeader());
    return log;
  }

  /** Returns whether `next` directly follows `last`. Otherwise it records a gap. */
  async #linkOrClose(source: SourceState, last: bigint, next: bigint): Promise<boolean> {
    const context = this.#context;
    let hasSkipped = false;
    for (const file of source.snapshots.filter(({ zxid }) => zxid > last && zxid < next))
      hasSkipped ||= await showsSkippedTransactions(context, file, last, true);
    const isPurged = mayHavePurgedAfter(source, last);
    const startsEpoch = getZxidEpoch(next) > getZxidEpoch(last) && getZxidCounter(next) === 1;
    const { manifest } = context.store;
    const isIntact =
      this.#damage === null &&
      manifest.logs.at(-1)?.last.zxid === last &&
      findProvenZxidBefore(manifest, last) === undefined;
    if (startsEpoch && isIntact && !hasSkipped && !isPurged) return true;
    const reason = this.#damage !== null ? 'damaged' : hasSkipped && !isPurged ? 'snapshotSync' : 'purged';
    if ((context.store.manifest.snapshots.at(-1)?.zxid ?? -1n) <= last) await closeWindow(context, source, reason);
    return false;
  }

  async #commit(): Promise<void> {
    if (this.#open === null) return;
    const { file, previousZxid, first, last, commits } = this.#open;
    await file.commit(formatLogFileName(first.zxid), (stored, manifest) => {
      const next = {
        ...manifest,
        ...commits,
        logs: [...manifest.logs, { ...stored, previousZxid, first, last }],
        cursor: last,
        highestEpoch: Math.max(manifest.highestEpoch, getZxidEpoch(last.zxid), this.#source.acceptedEpoch ?? 0),
      };
      const proven = findKnownPosition(next, findZxidProvenBySnapshot(this.#source, last.zxid));
      return proven === null ? next : { ...next, ...markCommitted(next, proven) };
    });
    this.#open = null;
  }
}

/** @param source A listing from just before this call. */
export const copyNewTransactions = (context: CopyContext, source: SourceState): Promise<LogCopyResult> =>
  new LogCopier(context, source).copy();
