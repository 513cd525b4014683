/** Withdraws transactions that were truncated, and labels those that nothing can prove committed any more. */

import { getZxidCounter, getZxidEpoch } from '#core/model/zxid.ts';
import { LOG_HEADER_BYTES } from '#server/log/log-format.ts';
import type { GapReason, LogPosition, Manifest } from '../manifest.ts';
import { listWindows } from '../recovery-windows.ts';
import { findKnownPosition, findZxidProvenBySnapshot, markCommitted } from './commit-proof.ts';
import { getNewestZxid, type CopyContext, type ListedFile, type SourceState } from './context.ts';
import { locateArchivedRecord } from './log-scanner.ts';
import { rewriteLogs } from './rewrite-logs.ts';
import { inspectSourceSnapshot } from './source-snapshots.ts';

/** Removes the transactions after `end`, or all of them, and the snapshots that depend on them. */
export function cutManifest(manifest: Manifest, end: LogPosition | null): Manifest {
  const endZxid = end?.zxid ?? -1n;
  const isCut = (zxid: bigint): boolean =>
    zxid > endZxid && manifest.logs.some(({ first, last }) => first.zxid <= zxid && zxid <= last.zxid);
  const logs = manifest.logs
    .filter(({ first }) => first.zxid <= endZxid)
    .map((log) =>
      end === null || log.last.zxid <= endZxid
        ? log
        : { ...log, last: end, contentBytes: LOG_HEADER_BYTES + end.end - log.first.start },
    );
  const cut = { ...manifest, logs, snapshots: manifest.snapshots.filter(({ exactZxid }) => !isCut(exactZxid)) };
  const usable = new Set(listWindows(cut).flatMap(({ snapshots }) => snapshots));
  return {
    ...cut,
    snapshots: cut.snapshots.filter((snapshot) => usable.has(snapshot)),
    commitMarks: manifest.commitMarks.filter(({ zxid }) => zxid <= endZxid),
  };
}

/**
 * Commits a manifest from `cutManifest`. The withdrawn records are ignored from then on. They are also removed from
 * their file if the source still has the records before them.
 */
export async function commitCut(context: CopyContext, cut: Manifest): Promise<void> {
  const tail = cut.logs.at(-1);
  const before = context.store.manifest.logs.find(({ path }) => path === tail?.path);
  await context.store.commit(cut);
  if (tail !== undefined && tail.contentBytes !== before?.contentBytes) await rewriteLogs(context, [tail]);
}

/**
 * Whether a snapshot that is newer than the last logged transaction shows that the server skipped transactions.
 *
 * @param isFinal Whether the server has logged a later transaction. An unfinished snapshot was then abandoned.
 */
export async function showsSkippedTransactions(
  context: CopyContext,
  file: ListedFile,
  lastZxid: bigint,
  isFinal: boolean,
): Promise<boolean> {
  const scan = await inspectSourceSnapshot(context, file);
  if (scan === 'incomplete') return false;
  if (scan === null || scan === 'damaged') return isFinal;
  // A former leader names its snapshot after the start of its epoch, even if nothing happened since `lastZxid`.
  return getZxidCounter(file.zxid) !== 0 || scan.digestZxid !== lastZxid;
}

/** Returns the newest zxid up to `last` that the source's snapshots prove committed. */
export async function findProvenZxid(context: CopyContext, source: SourceState, last: bigint): Promise<bigint> {
  const epoch = getZxidEpoch(last);
  let proven = findZxidProvenBySnapshot(source, last);
  for (const file of source.snapshots.filter(({ zxid }) => zxid > last)) {
    const scan = await inspectSourceSnapshot(context, file);
    if (scan === null || typeof scan === 'string') continue;
    const newest = getZxidEpoch(file.zxid) === epoch ? last : (scan.newestZxidByEpoch.get(epoch) ?? -1n);
    if (newest > proven) proven = newest;
    break;
  }
  return proven < last ? proven : last;
}

/** Keeps the provisional transactions at the end of the logs. Clients may have been told that they succeeded. */
async function labelUnproven(context: CopyContext, source: SourceState): Promise<Manifest> {
  let { manifest } = context.store;
  const { unproven = [] } = manifest;
  const end = manifest.logs.at(-1)?.last;
  const labelledZxid = unproven.at(-1)?.lastZxid ?? 0n;
  if (end === undefined || end.zxid <= (manifest.committed?.zxid ?? -1n) || end.zxid <= labelledZxid) return manifest;
  const proven = await findProvenZxid(context, source, end.zxid);
  const position = (await locateArchivedRecord(context, proven)) ?? findKnownPosition(manifest, proven);
  if (position !== null) manifest = { ...manifest, ...markCommitted(manifest, position) };
  const afterZxid = [proven, manifest.committed?.zxid ?? 0n].reduce((a, b) => (a > b ? a : b), 0n);
  return {
    ...cutManifest(manifest, end),
    commitMarks: [],
    ...(afterZxid < end.zxid && { unproven: [...unproven, { afterZxid, lastZxid: end.zxid }] }),
  };
}

/** Ends the current recovery window, and records the gap after it. */
export async function closeWindow(context: CopyContext, source: SourceState, cause: GapReason): Promise<void> {
  // A standalone server has no leader to catch up from.
  const reason = cause === 'snapshotSync' && source.acceptedEpoch === null ? 'purged' : cause;
  const { store, clock, emit } = context;
  let { manifest } = store;
  const last = manifest.logs.at(-1)?.last.zxid ?? -1n;

  // A new server starts with an empty snapshot and then gets the leader's. That is not a gap in any data.
  if (
    last < 0n &&
    manifest.snapshots.length === 1 &&
    manifest.snapshots[0]?.zxid === 0n &&
    manifest.snapshots[0].oldestZnode === null
  )
    return store.commit({ ...manifest, snapshots: [] });

  manifest = await labelUnproven(context, source);
  const afterZxid = getNewestZxid(manifest);
  const isNew = afterZxid >= 0n && !manifest.gaps.some((gap) => gap.afterZxid === afterZxid);
  if (isNew) manifest = { ...manifest, gaps: [...manifest.gaps, { afterZxid, reason, recordedMs: clock.wallMs() }] };
  if (manifest === store.manifest) return;

  const hadWindow = [...manifest.snapshots, ...source.snapshots].some(({ zxid }) => zxid <= afterZxid);
  await store.commit(manifest);
  if (isNew && hadWindow) emit({ event: 'gap', afterZxid, reason });
}
