/** Rebuilds the tree at a point in time, by choosing a snapshot and replaying the logs from it. */

import { UsageError } from '../../../core/model/errors.ts';
import { counterOf, formatId } from '../../../core/model/zxid.ts';
import { firstChange } from './changes.ts';
import { ZXID_MAX, type DataDir } from './data-dir.ts';
import { PastTree } from './past-tree.ts';
import type { ReadWatch } from './ports.ts';
import { spansOf } from './summary.ts';

/** Returns the last zxid at or before `zxid` that the files contain, or null if there is none. */
async function zxidAtOrBefore(dir: DataDir, zxid: bigint, watch: ReadWatch): Promise<bigint | null> {
  const named = dir.snapshots.findLast((snapshot) => snapshot.zxid <= zxid)?.zxid ?? null;
  const newest = await dir.blocks(named ?? 0n, zxid, true, watch).next();
  if (newest.done === true) return named;
  const [{ lastZxid }] = newest.value;
  return lastZxid < zxid ? lastZxid : zxid;
}

/**
 * Returns the zxid of the last transaction at or before a time.
 *
 * @throws UsageError NoSuchMoment if the logs have no transaction that early.
 */
export async function zxidAtTime(dir: DataDir, atMs: number, watch: ReadWatch): Promise<bigint> {
  const found = await firstChange(dir, { untilMs: atMs, back: true }, watch);
  if (found === null)
    throw new UsageError(
      'NoSuchMoment',
      'the logs have no transaction that early: the line of time and zooscope inspect tell when they begin',
    );
  return found.header.zxid;
}

/**
 * Loads the newest valid snapshot, and replays the logs up to their end or the first gap.
 *
 * @throws UsageError BadDataDirectory if there is no valid snapshot and no readable transaction, or FileFailed if a
 *   file cannot be read.
 * @throws CancelledError if the signal is cancelled.
 */
export async function newestTree(dir: DataDir, watch: ReadWatch): Promise<PastTree> {
  let past: PastTree | null = null;
  for (const snapshot of dir.snapshots.toReversed()) past ??= await PastTree.ofSnapshot(dir, snapshot, watch);
  if (past === null) {
    const first = await dir.blocks(0n, ZXID_MAX, false, watch).next();
    if (first.done === true)
      throw new UsageError(
        'BadDataDirectory',
        `${dir.files.path}: there is no valid snapshot and no readable transaction; run zooscope inspect to see what is wrong with each file`,
      );
    past = PastTree.before(first.value[0].firstZxid);
  }
  await past.advance(dir, ZXID_MAX, watch);
  return past;
}

/**
 * Rebuilds the tree as it was after a transaction.
 *
 * @throws UsageError NoSuchMoment if the files lack the zxid, or FileFailed if a file cannot be read.
 * @throws CancelledError if the signal is cancelled.
 */
export async function treeAt(dir: DataDir, wanted: bigint, watch: ReadWatch): Promise<PastTree> {
  const zxid = await zxidAtOrBefore(dir, wanted, watch);
  if (zxid === null && counterOf(wanted) === 0 && dir.logs[0]?.zxid === wanted + 1n)
    return PastTree.before(wanted + 1n);
  // A zxid with counter 0 is not a transaction. It represents the state at the start of its epoch.
  const beginsEpoch = counterOf(wanted) === 0 && (await zxidAtOrBefore(dir, wanted + 1n, watch)) === wanted + 1n;
  if (zxid === null || (zxid !== wanted && !beginsEpoch)) throw noSuchMoment(wanted, zxid);
  let inexact: PastTree | null = null;
  for (const snapshot of dir.snapshots.filter((each) => each.zxid <= zxid).reverse()) {
    const past = await PastTree.ofSnapshot(dir, snapshot, watch);
    if (past === null) continue;
    await past.advance(dir, zxid, watch);
    if (past.zxid !== zxid) break;
    if (past.precision === 'exact') return past;
    // This second snapshot was already complete at the target zxid, so older snapshots would give the same result.
    if (inexact !== null) return inexact;
    inexact = past;
  }
  const span = (await spansOf(dir, watch, zxid)).find(({ lastZxid }) => lastZxid >= zxid);
  const bare = span === undefined ? null : PastTree.before(span.firstZxid);
  if (inexact !== null && bare?.precision !== 'exact') return inexact;
  if (bare === null) throw noSuchMoment(wanted, null);
  await bare.advance(dir, zxid, watch);
  return bare;
}

function noSuchMoment(wanted: bigint, nearest: bigint | null): UsageError {
  return new UsageError(
    'NoSuchMoment',
    `the files do not have ${formatId(wanted)}${nearest === null ? '' : `; the last before it is ${formatId(nearest)}`}`,
  );
}

/**
 * Guards operations that write a tree anywhere, which require complete values and ACLs.
 *
 * @throws UsageError NoSuchMoment if the tree was built without a snapshot and is incomplete.
 */
export function refusePartial({ precision, zxid }: PastTree): void {
  if (precision === 'partial')
    throw new UsageError(
      'NoSuchMoment',
      `no snapshot leads to ${formatId(zxid)}, so values and ACLs are missing: add an older snapshot with its logs`,
    );
}
