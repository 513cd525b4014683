/** Rebuilds the tree at a point in time, by choosing a snapshot and replaying the logs from it. */

import { dataDirErrors } from '../contract/errors.ts';
import { UsageError } from '#core/model/errors.ts';
import { getZxidCounter, formatHexId } from '#core/model/zxid.ts';
import { findFirstTransaction } from './log-search.ts';
import { MAX_ZXID, type DataDir } from './data-dir.ts';
import { ReplayedTree } from './replayed-tree.ts';
import type { DataDirReadOptions, RecordedPoint } from './ports.ts';
import { listContiguousTxnRanges } from './summary.ts';

/** Returns the last zxid at or before `zxid` that the files contain, or null if there is none. */
async function findZxidAtOrBefore(dir: DataDir, zxid: bigint, readOptions: DataDirReadOptions): Promise<bigint | null> {
  const named = dir.snapshots.findLast((snapshot) => snapshot.zxid <= zxid)?.zxid ?? null;
  const newest = await dir.blocks(named ?? 0n, zxid, true, readOptions).next();
  if (newest.done === true) return named;
  const [{ lastZxid }] = newest.value;
  return lastZxid < zxid ? lastZxid : zxid;
}

/**
 * Returns the zxid of the last transaction at or before a time.
 *
 * @throws UsageError BadPointInTime if the logs have no transaction that early.
 */
export async function findZxidAtTime(dir: DataDir, atMs: number, readOptions: DataDirReadOptions): Promise<bigint> {
  const range = dir.files.history?.findZxidsAtTime(atMs);
  if (range !== undefined && range.firstZxid === range.lastZxid) return range.firstZxid;
  const found = await findFirstTransaction(dir, { ...range, untilMs: atMs, back: true }, readOptions);
  if (found === null && range !== undefined) throw createDamagedPointError(range.firstZxid);
  if (found === null) throw new UsageError('BadPointInTime', dataDirErrors.beforeFirstTxn());
  return found.header.zxid;
}

/**
 * Loads the newest valid snapshot, and replays the logs up to their end or the first gap.
 *
 * @throws UsageError BadDataDirectory if there is no valid snapshot and no readable transaction, or FileFailed if a
 *   file cannot be read.
 * @throws CancelledError if the signal is cancelled.
 */
export async function rebuildLatestTree(dir: DataDir, readOptions: DataDirReadOptions): Promise<ReplayedTree> {
  if (dir.files.history !== undefined) return rebuildRecordedPoint(dir, dir.files.history.findPoint(null), readOptions);
  let replayed: ReplayedTree | null = null;
  for (const snapshot of dir.snapshots.toReversed())
    replayed ??= await ReplayedTree.fromSnapshot(dir, snapshot, readOptions);
  if (replayed === null) {
    const first = await dir.blocks(0n, MAX_ZXID, false, readOptions).next();
    if (first.done === true)
      throw new UsageError('BadDataDirectory', dataDirErrors.nothingReadable({ path: dir.files.path }));
    replayed = ReplayedTree.createEmptyBefore(first.value[0].firstZxid);
  }
  await replayed.advance(dir, MAX_ZXID, readOptions);
  return replayed;
}

/**
 * Rebuilds the tree as it was after a transaction.
 *
 * @throws UsageError BadPointInTime if the files lack the zxid, or FileFailed if a file cannot be read.
 * @throws CancelledError if the signal is cancelled.
 */
export async function rebuildTreeAtZxid(
  dir: DataDir,
  wanted: bigint,
  readOptions: DataDirReadOptions,
): Promise<ReplayedTree> {
  if (dir.files.history !== undefined)
    return rebuildRecordedPoint(dir, dir.files.history.findPoint(wanted), readOptions);

  const zxid = await findZxidAtOrBefore(dir, wanted, readOptions);
  if (zxid === null && getZxidCounter(wanted) === 0 && dir.logs[0]?.zxid === wanted + 1n)
    return ReplayedTree.createEmptyBefore(wanted + 1n);
  // No transaction has a zxid whose counter is 0. Such a zxid stands for the state at the start of its epoch.
  const beginsEpoch =
    getZxidCounter(wanted) === 0 && (await findZxidAtOrBefore(dir, wanted + 1n, readOptions)) === wanted + 1n;
  if (zxid === null || (zxid !== wanted && !beginsEpoch)) throw createZxidNotFoundError(wanted, zxid);

  let inexact: ReplayedTree | null = null;
  for (const snapshot of dir.snapshots.filter((each) => each.zxid <= zxid).reverse()) {
    const replayed = await ReplayedTree.fromSnapshot(dir, snapshot, readOptions);
    if (replayed === null) continue;
    await replayed.advance(dir, zxid, readOptions);
    if (replayed.zxid !== zxid) break;
    if (replayed.precision === 'exact') return replayed;
    // Stop if this is the second snapshot that gives an inexact tree. This snapshot was completely written before the
    // target zxid, so older snapshots would give the same result.
    if (inexact !== null) return inexact;
    inexact = replayed;
  }

  const span = (await listContiguousTxnRanges(dir, readOptions, zxid)).find(({ lastZxid }) => lastZxid >= zxid);
  const fromLogsOnly = span === undefined ? null : ReplayedTree.createEmptyBefore(span.firstZxid);
  if (inexact !== null && fromLogsOnly?.precision !== 'exact') return inexact;
  if (fromLogsOnly === null) throw createZxidNotFoundError(wanted, null);
  await fromLogsOnly.advance(dir, zxid, readOptions);
  return fromLogsOnly;
}

/**
 * Rebuilds a state that a `RecordedHistory` lists. Unlike a server's own files, these are known to contain the state,
 * so the result is never an earlier or a partial tree.
 */
async function rebuildRecordedPoint(
  dir: DataDir,
  point: RecordedPoint,
  readOptions: DataDirReadOptions,
): Promise<ReplayedTree> {
  const { zxid } = point;
  let inexact: ReplayedTree | null = null;
  for (const snapshot of dir.snapshots.filter(({ file }) => point.snapshots.includes(file.name)).reverse()) {
    const replayed = await ReplayedTree.fromSnapshot(dir, snapshot, readOptions);
    if (point.isExact) replayed?.markBounded();
    await replayed?.advance(dir, zxid, readOptions);
    if (replayed?.zxid !== zxid) continue;
    replayed.atMs = point.atMs ?? replayed.atMs;
    replayed.omissions = point.getOmissions?.() ?? null;
    if (replayed.precision === 'exact') return replayed;
    if (inexact !== null) break;
    inexact = replayed;
  }
  if (inexact !== null) return inexact;
  throw createDamagedPointError(zxid);
}

const createDamagedPointError = (zxid: bigint): UsageError =>
  new UsageError('BadDataDirectory', dataDirErrors.recordedPointDamaged({ zxid: formatHexId(zxid) }));

function createZxidNotFoundError(wanted: bigint, nearest: bigint | null): UsageError {
  return new UsageError(
    'BadPointInTime',
    nearest === null
      ? dataDirErrors.zxidNotFound({ zxid: formatHexId(wanted) })
      : dataDirErrors.zxidNotFoundAfter({ zxid: formatHexId(wanted), nearest: formatHexId(nearest) }),
  );
}

/**
 * Throws if the tree lacks znode values and ACLs.
 *
 * @throws UsageError BadPointInTime if the tree was built without a snapshot and is incomplete.
 */
export function throwIfPartialTree({ precision, zxid }: ReplayedTree): void {
  if (precision === 'partial')
    throw new UsageError('BadPointInTime', dataDirErrors.partialTree({ zxid: formatHexId(zxid) }));
}

/**
 * Throws unless the tree may be exported or restored.
 *
 * @throws UsageError BadPointInTime if it is partial, or BadDataDirectory if it lacks logged transactions.
 */
export function throwIfIncompleteTree(tree: ReplayedTree): void {
  throwIfPartialTree(tree);
  if (tree.lastGoodZxid !== null)
    throw new UsageError('BadDataDirectory', dataDirErrors.lostTransactions({ zxid: formatHexId(tree.lastGoodZxid) }));
}
