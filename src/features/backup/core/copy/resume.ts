/** Finds the place in the source at which copying continues, and checks that the source has the archive's history. */

import { UsageError } from '#core/model/errors.ts';
import { formatHexId, getZxidEpoch, makeZxid, MIN_RESTORE_EPOCH_JUMP } from '#core/model/zxid.ts';
import { LOG_HEADER_BYTES } from '#server/log/log-format.ts';
import { backupRunErrors as errors } from '../../contract/run-errors.ts';
import type { LogPosition } from '../manifest.ts';
import { groupIntoChains } from '../recovery-windows.ts';
import { contradictsArchive } from '../same-history.ts';
import { findKnownPosition } from './commit-proof.ts';
import { getNewestZxid, type CopyContext, type SourceState } from './context.ts';
import { findLastRecordUpTo, isRecordInSource, locateArchivedRecord } from './log-scanner.ts';
import { inspectSourceSnapshot, isSameSnapshot } from './source-snapshots.ts';
import { closeWindow, commitCut, cutManifest, findProvenZxid } from './withdraw.ts';

const MAX_CLOCK_SKEW_MS = 2_000;

/** Copying continues at `offset` in the log with the zxid `logZxid`, and skips the transactions up to `afterZxid`. */
export interface ResumePoint {
  readonly logZxid: bigint;
  readonly offset: number;
  readonly afterZxid: bigint;
}

function createHistoryError({ source, store }: CopyContext, problem: 'otherHistory' | 'sourceBehind'): UsageError {
  const text = errors[problem]({ source: source.label, zxid: formatHexId(getNewestZxid(store.manifest)) });
  return new UsageError(problem === 'otherHistory' ? 'OtherEnsemble' : 'BadDataDirectory', text);
}

/** A forgotten or unmounted log directory must be recorded neither as a gap nor as a truncation. */
function throwIfLogsMissing({ source, store }: CopyContext, { logs }: SourceState): void {
  if (logs.length === 0 && store.manifest.cursor !== null)
    throw new UsageError('BadDataDirectory', errors.logsMissing({ source: source.label }));
}

async function findInSource(context: CopyContext, { logs }: SourceState, zxid: bigint): Promise<LogPosition | null> {
  for (const log of logs.filter((each) => each.zxid <= zxid).reverse()) {
    const found = await findLastRecordUpTo(context, log.name, zxid);
    if (found !== null) return found;
  }
  return null;
}

/** Checks a source that has no transaction in common with the archive, by means of its next snapshot. */
async function checkSameEnsemble(context: CopyContext, source: SourceState): Promise<void> {
  const { manifest } = context.store;
  const newest = getNewestZxid(manifest);
  for (const file of source.snapshots.filter(({ zxid }) => zxid >= newest)) {
    const scan = await inspectSourceSnapshot(context, file);
    if (scan === null || typeof scan === 'string') continue;
    if (contradictsArchive(manifest, file.zxid, scan.oldestZnode)) throw createHistoryError(context, 'otherHistory');
    return;
  }
  throw createHistoryError(context, 'sourceBehind');
}

/**
 * Handles a source that lacks the transaction at the cursor, but has earlier ones.
 *
 * @param found The source's last transaction before the cursor.
 * @returns Whether the missing transactions were truncated, and have been withdrawn.
 */
async function withdrawTruncated(
  context: CopyContext,
  source: SourceState,
  cursor: LogPosition,
  found: LogPosition | null,
) {
  const { manifest } = context.store;
  const known = found && findKnownPosition(manifest, found.zxid);
  const counterpart = known?.zxid === found?.zxid ? found : known && (await findInSource(context, source, known.zxid));
  const hasCommonRecord = known !== null && counterpart?.zxid === known.zxid;
  if (hasCommonRecord && counterpart.timeMs !== known.timeMs) throw createHistoryError(context, 'otherHistory');
  // A snapshot that was written later proves nothing: a wiped server also has a snapshot.0, and no log.
  const earlier = source.snapshots.filter(
    ({ zxid, modifiedMs }) => zxid < cursor.zxid && modifiedMs <= cursor.timeMs + MAX_CLOCK_SKEW_MS,
  );
  const hasCommonSnapshot = earlier.some((file) => manifest.snapshots.some((each) => isSameSnapshot(each, file)));
  // A server that began with a snapshot has no log record for the state that it is truncated to.
  const baseZxid =
    groupIntoChains(manifest.logs).findLast(({ fromZxid }) => earlier.some(({ zxid }) => zxid === fromZxid))
      ?.fromZxid ?? -1n;
  const foundZxid = found !== null && (hasCommonRecord || hasCommonSnapshot) ? found.zxid : -1n;
  const keptZxid = foundZxid > baseZxid ? foundZxid : baseZxid;
  // A server accepts the new epoch before it truncates its log, and a committed transaction is never truncated.
  const elections = (source.acceptedEpoch ?? 0) - getZxidEpoch(cursor.zxid);
  const hasNewLeader = elections > 0 && elections < MIN_RESTORE_EPOCH_JUMP;
  if (!hasNewLeader || keptZxid < (manifest.committed?.zxid ?? 0n)) return false;
  throwIfLogsMissing(context, source);
  // A server can also lack the transactions because it received them in a snapshot.
  const isOtherServer = context.source.label !== manifest.source.label;
  if (isOtherServer && source.snapshots.some(({ zxid }) => zxid >= cursor.zxid)) return false;
  // Another server may only lag, and still receive them from the new leader, unless it has logged a later transaction.
  const endOfEpoch = makeZxid((source.acceptedEpoch ?? 0) + 1, 0);
  if (isOtherServer && ((await findInSource(context, source, endOfEpoch))?.zxid ?? -1n) < cursor.zxid) return false;
  if ((await findProvenZxid(context, source, cursor.zxid)) > keptZxid) return false;
  // Autopurge may have removed the log by now, and cutting at an earlier position would lose transactions.
  const isLocated =
    !isOtherServer &&
    found?.zxid === keptZxid &&
    manifest.logs.some(
      ({ first, last }) => first.file === found.file && first.zxid <= keptZxid && keptZxid <= last.zxid,
    );
  const end =
    (await locateArchivedRecord(context, keptZxid)) ?? (isLocated ? found : findKnownPosition(manifest, keptZxid));
  const firstZxid = manifest.logs.find(({ last }) => last.zxid > keptZxid)?.first.zxid;
  const truncated = {
    firstZxid: firstZxid !== undefined && firstZxid > keptZxid ? firstZxid : keptZxid + 1n,
    lastZxid: cursor.zxid,
  };
  const isAtBase = keptZxid === baseZxid || end === null;
  const next = isAtBase ? null : await findInSource(context, source, end.zxid);
  await commitCut(context, { ...cutManifest(manifest, end), cursor: next, truncated });
  if (firstZxid !== undefined) context.emit({ event: 'truncated', ...truncated });
  return true;
}

/** Continues from a snapshot, for a new archive or for a source that has no record in common with the archive. */
async function resumeAtSnapshot(context: CopyContext, source: SourceState): Promise<ResumePoint> {
  const { store } = context;
  const newest = getNewestZxid(store.manifest);
  if (newest < 0n) return { logZxid: 0n, offset: LOG_HEADER_BYTES, afterZxid: 0n };

  const known = store.manifest.snapshots.at(-1);
  const base = source.snapshots.find(({ zxid }) => zxid >= newest);
  const isKnown = known !== undefined && base !== undefined && isSameSnapshot(known, base);
  if (!isKnown) await checkSameEnsemble(context, source);

  const continues = source.logs.some(({ zxid }) => zxid === newest + 1n);
  if (!continues && base?.zxid !== newest) {
    throwIfLogsMissing(context, source);
    await closeWindow(context, source, 'purged');
  }
  if (store.manifest.cursor !== null) await store.commit({ ...store.manifest, cursor: null });

  const afterZxid = continues ? newest : (base?.zxid ?? newest);
  const logZxid = source.logs.findLast(({ zxid }) => zxid <= afterZxid + 1n)?.zxid ?? 0n;
  return { logZxid, offset: LOG_HEADER_BYTES, afterZxid };
}

/** @throws UsageError OtherEnsemble if the source has another history, or BadDataDirectory if it is behind. */
export async function findResumePoint(context: CopyContext, source: SourceState): Promise<ResumePoint> {
  const { store } = context;
  const { cursor } = store.manifest;
  if (cursor !== null && !(await isRecordInSource(context, cursor))) {
    // Another server of the same ensemble has the same transactions in other files.
    const found = await findInSource(context, source, cursor.zxid);
    if (found?.zxid === cursor.zxid) {
      if (found.timeMs !== cursor.timeMs) throw createHistoryError(context, 'otherHistory');
      await store.commit({ ...store.manifest, cursor: found });
    } else if (!(await withdrawTruncated(context, source, cursor, found))) return resumeAtSnapshot(context, source);
  }
  const position = store.manifest.cursor;
  if (position === null) return resumeAtSnapshot(context, source);
  return { logZxid: BigInt(`0x${position.file.slice('log.'.length)}`), offset: position.end, afterZxid: position.zxid };
}
