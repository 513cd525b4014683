/**
 * Truncates a learner's history to discard transactions that the leader never committed (FileTxnSnapLog.truncateLog). A
 * crash at any point must leave either the old history or the new one. So snapshots that are too new are removed first,
 * and then the logs, newest first.
 */

import { counterOf } from '../../core/model/zxid.ts';
import { follows, LOG_HEADER_BYTES } from './log-format.ts';
import type { SnapshotCodecs } from './compression.ts';
import { logsCovering, logsOf, snapshotsOf, type NamedFile } from './file-names.ts';
import { readLogFile } from './log-reader.ts';
import { readSnapshot } from './snapshot-reader.ts';
import { chunksOf } from './storage-access.ts';
import { StorageError } from './storage-error.ts';
import type { Storage } from './storage.ts';
import type { SnapshotTarget } from '../txn/snapshot-content.ts';

/**
 * Removes all transactions after `zxid`, provided that a complete history remains. Otherwise nothing is changed,
 * because the ensemble may depend on this copy. That happens if no snapshot is old enough, or if an earlier SNAP sync
 * left a gap in the log.
 *
 * @returns Whether the history was truncated.
 */
export async function truncateAfter(
  snapshots: Storage,
  logs: Storage,
  zxid: bigint,
  codecs: SnapshotCodecs,
): Promise<boolean> {
  const early = snapshotsOf(await snapshots.list()).filter((file) => file.zxid <= zxid);
  const newest = early.at(-1);
  // A fuzzy snapshot may contain transactions after the zxid in its name. Older snapshots were complete before it was
  // started, so they contain nothing beyond that zxid.
  const tooMuch = newest !== undefined && ((await reachOf(snapshots, newest, codecs)) ?? zxid) > zxid ? newest : null;
  const base = tooMuch === null ? newest : early.at(-2);
  if (base === undefined || (await reachOf(snapshots, base, codecs)) === null) return false;
  if (!(await leadsTo(logs, base.zxid, zxid))) return false;
  if (tooMuch !== null) await snapshots.remove(tooMuch.name);
  await removeAfter(snapshots, logs, zxid);
  return true;
}

/** Returns whether the logs contain every transaction after `from`, up to and including `zxid`. */
async function leadsTo(logs: Storage, from: bigint, zxid: bigint): Promise<boolean> {
  let at = from;
  let next: bigint | null = null;
  let whole = true;
  for (const { name } of logsCovering(logsOf(await logs.list()), from)) {
    await readLogFile(logs, name, ({ txn }) => {
      const here = txn.header.zxid;
      if (here <= at || next !== null) return;
      if (here > zxid) {
        next = here;
        return;
      }
      if (!follows(at, here)) whole = false;
      at = here;
    });
  }
  // No transaction has the zxid that starts an epoch, so in that case check for the epoch's first transaction.
  return whole && (at === zxid || (counterOf(zxid) === 0 && next === zxid + 1n));
}

/** Returns the highest zxid that the snapshot may contain, or null if the snapshot is corrupt. */
async function reachOf(snapshots: Storage, { name, zxid }: NamedFile, codecs: SnapshotCodecs): Promise<bigint | null> {
  let reach = zxid;
  const nothing = (): void => undefined;
  const target: SnapshotTarget = {
    addSession: nothing,
    addAcl: nothing,
    addNode: nothing,
    replay: nothing,
    awaitedDigest: null,
    finish: (_zxid, digest) => {
      if (digest !== null && digest.zxid > reach) reach = digest.zxid;
    },
  };
  try {
    await readSnapshot(name, zxid, codecs.unpack(name, chunksOf(snapshots, name)), target);
  } catch (error) {
    if (!(error instanceof StorageError) || error.code === 'ReadFailed') throw error;
    return null;
  }
  return reach;
}

/**
 * Removes all transactions after `zxid` without checking what remains. Use it when a new snapshot replaces the history.
 */
export async function removeAfter(snapshots: Storage, logs: Storage, zxid: bigint): Promise<void> {
  for (const { name } of snapshotsOf(await snapshots.list())
    .filter((file) => file.zxid > zxid)
    .reverse())
    await snapshots.remove(name);
  const files = logsOf(await logs.list());
  for (const { name } of files.filter((file) => file.zxid > zxid).reverse()) await logs.remove(name);
  // After a leader change, Apache's followers may log the same transactions again in a new file, so earlier files may
  // need truncating too.
  for (const { name } of files.filter((file) => file.zxid <= zxid).reverse())
    if (!(await cut(logs, name, zxid))) return;
}

/** Truncates one log before its first transaction after `zxid`, and returns whether it had such a transaction. */
async function cut(logs: Storage, name: string, zxid: bigint): Promise<boolean> {
  let end = LOG_HEADER_BYTES;
  let more = false;
  await readLogFile(logs, name, (entry) => {
    if (entry.txn.header.zxid > zxid) more = true;
    else if (!more) end = entry.end;
  });
  if (more) await logs.truncate(name, end);
  return more;
}
