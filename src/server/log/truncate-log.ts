/**
 * Truncates a learner's history to discard transactions that the leader never committed (FileTxnSnapLog.truncateLog). A
 * crash at any point must leave either the old history or the new one. So snapshots that are too new are removed first,
 * and then the logs, newest first.
 */

import { getZxidCounter } from '../../core/model/zxid.ts';
import { isConsecutiveZxid, LOG_HEADER_BYTES } from './log-format.ts';
import type { SnapshotCodecs } from './compression.ts';
import {
  selectLogsWithTxnsAfterZxid,
  selectTxnLogFiles,
  selectSnapshotFiles,
  type LogOrSnapshotFile,
} from './file-names.ts';
import { readLogFile } from './log-reader.ts';
import { readSnapshot } from './snapshot-reader.ts';
import { readFileChunks } from './storage-access.ts';
import { StorageError } from './storage-error.ts';
import type { DataDirStorage } from './storage.ts';
import type { SnapshotLoadTarget } from '../txn/snapshot-content.ts';

/**
 * Removes all transactions after `zxid`, but only if the state at `zxid` can still be recovered afterwards. Recovery
 * requires an older snapshot and a log without gaps. If either is missing, no file is changed, because the ensemble may
 * depend on this server's data.
 *
 * @returns Whether the history was truncated.
 */
export async function truncateTxnHistoryIfRecoverable(
  snapshots: DataDirStorage,
  logs: DataDirStorage,
  zxid: bigint,
  codecs: SnapshotCodecs,
): Promise<boolean> {
  const candidates = selectSnapshotFiles(await snapshots.list()).filter((file) => file.zxid <= zxid);
  const newest = candidates.at(-1);
  // A fuzzy snapshot may contain transactions after the zxid in its file name, so it may also contain transactions
  // after the truncation point. Only the newest candidate needs this check, because all older snapshots were finished
  // before the newest one was started.
  const tooNewSnapshot =
    newest !== undefined && ((await readMaxSnapshotZxid(snapshots, newest, codecs)) ?? zxid) > zxid ? newest : null;
  const base = tooNewSnapshot === null ? newest : candidates.at(-2);
  if (base === undefined || (await readMaxSnapshotZxid(snapshots, base, codecs)) === null) return false;
  if (!(await isLogCompleteUpTo(logs, base.zxid, zxid))) return false;
  if (tooNewSnapshot !== null) await snapshots.remove(tooNewSnapshot.name);
  await removeTxnHistoryAfter(snapshots, logs, zxid);
  return true;
}

/** Returns whether the logs contain every transaction after `from`, up to and including `zxid`. */
async function isLogCompleteUpTo(logs: DataDirStorage, from: bigint, zxid: bigint): Promise<boolean> {
  let at = from;
  let next: bigint | null = null;
  let isContiguous = true;
  for (const { name } of selectLogsWithTxnsAfterZxid(selectTxnLogFiles(await logs.list()), from)) {
    await readLogFile(logs, name, ({ txn }) => {
      const current = txn.header.zxid;
      if (current <= at || next !== null) return;
      if (current > zxid) {
        next = current;
        return;
      }
      if (!isConsecutiveZxid(at, current)) isContiguous = false;
      at = current;
    });
  }
  // Normally the last transaction found must be `zxid`. But a zxid with counter 0 only marks the start of an epoch, and
  // has no transaction. For such a zxid, require that the next logged transaction is the first one of that epoch.
  return isContiguous && (at === zxid || (getZxidCounter(zxid) === 0 && next === zxid + 1n));
}

/** Returns the highest zxid that the snapshot may contain, or null if the snapshot is corrupt. */
async function readMaxSnapshotZxid(
  snapshots: DataDirStorage,
  { name, zxid }: LogOrSnapshotFile,
  codecs: SnapshotCodecs,
): Promise<bigint | null> {
  let maxZxid = zxid;
  const noop = (): void => undefined;
  const target: SnapshotLoadTarget = {
    addSession: noop,
    addAcl: noop,
    addNode: noop,
    replay: noop,
    awaitedDigest: null,
    finish: (_zxid, digest) => {
      if (digest !== null && digest.zxid > maxZxid) maxZxid = digest.zxid;
    },
  };
  try {
    await readSnapshot(name, zxid, codecs.decompress(name, readFileChunks(snapshots, name)), target);
  } catch (error) {
    if (!(error instanceof StorageError) || error.code === 'ReadFailed') throw error;
    return null;
  }
  return maxZxid;
}

/**
 * Removes all transactions after `zxid` without checking what remains. Use it when a new snapshot replaces the history.
 */
export async function removeTxnHistoryAfter(
  snapshots: DataDirStorage,
  logs: DataDirStorage,
  zxid: bigint,
): Promise<void> {
  for (const { name } of selectSnapshotFiles(await snapshots.list())
    .filter((file) => file.zxid > zxid)
    .reverse())
    await snapshots.remove(name);
  const files = selectTxnLogFiles(await logs.list());
  for (const { name } of files.filter((file) => file.zxid > zxid).reverse()) await logs.remove(name);
  // After a leader change, Apache's followers may log the same transactions again in a new file, so earlier files may
  // need truncating too.
  for (const { name } of files.filter((file) => file.zxid <= zxid).reverse())
    if (!(await truncateLogFile(logs, name, zxid))) return;
}

/** Removes all transactions after `zxid` from one log file. Returns whether the file contained any such transaction. */
async function truncateLogFile(logs: DataDirStorage, name: string, zxid: bigint): Promise<boolean> {
  let end = LOG_HEADER_BYTES;
  let hasLaterTxns = false;
  await readLogFile(logs, name, (entry) => {
    if (entry.txn.header.zxid > zxid) hasLaterTxns = true;
    else if (!hasLaterTxns) end = entry.end;
  });
  if (hasLaterTxns) await logs.truncate(name, end);
  return hasLaterTxns;
}
