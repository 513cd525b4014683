/** Finds the place in the source at which copying continues, and checks that the source has the archive's history. */

import { UsageError } from '#core/model/errors.ts';
import { formatHexId, getZxidEpoch, makeZxid, MIN_RESTORE_EPOCH_JUMP } from '#core/model/zxid.ts';
import { LOG_HEADER_BYTES } from '#server/log/log-format.ts';
import { backupRunErrors as errors } from '../../contract/run-errors.ts';
import type { LogPosition, Manifest } from '../manifest.ts';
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

interface TruncationPoint {
  /** The last transaction that the source and the archive share, or -1 if none is known. */
  readonly keptZxid: bigint;
  /** Whether no shared log record follows the snapshot with which the server began. */
  readonly isAtBase: boolean;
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
): Promise<boolean> {
  const { manifest } = context.store;
  const hasCommonRecord = found !== null && (await checkCommonRecord(context, source, found));
  const point = findTruncationPoint(manifest, source, cursor, found, hasCommonRecord);

  // A server accepts the new epoch before it truncates its log, and a committed transaction is never truncated.
  const elections = (source.acceptedEpoch ?? 0) - getZxidEpoch(cursor.zxid);
  const hasNewLeader = elections > 0 && elections < MIN_RESTORE_EPOCH_JUMP;
  if (!hasNewLeader || point.keptZxid < (manifest.committed?.zxid ?? 0n)) return false;

  throwIfLogsMissing(context, source);
  const isOtherServer = context.source.label !== manifest.source.label;
  if (isOtherServer && (await mayLackWithoutTruncation(context, source, cursor))) return false;
  if ((await findProvenZxid(context, source, cursor.zxid)) > point.keptZxid) return false;

  const end = await locateCut(context, manifest, point.keptZxid, isOtherServer ? null : found);
  const next = point.isAtBase || end === null ? null : await findInSource(context, source, end.zxid);

  const truncated = { firstZxid: findFirstZxidAfter(manifest, point.keptZxid), lastZxid: cursor.zxid };
  await commitCut(context, { ...cutManifest(manifest, end), cursor: next, truncated });

  const hasWithdrawnRecords = manifest.logs.some(({ last }) => last.zxid > point.keptZxid);
  if (hasWithdrawnRecords) context.emit({ event: 'truncated', ...truncated });
  return true;
}

/**
 * Returns whether the source has the archive's last known record up to `found`.
 *
 * @throws UsageError OtherEnsemble if the source has a different transaction with that zxid.
 */
async function checkCommonRecord(context: CopyContext, source: SourceState, found: LogPosition): Promise<boolean> {
  const known = findKnownPosition(context.store.manifest, found.zxid);
  if (known === null) return false;

  const counterpart = known.zxid === found.zxid ? found : await findInSource(context, source, known.zxid);
  if (counterpart?.zxid !== known.zxid) return false;
  if (counterpart.timeMs !== known.timeMs) throw createHistoryError(context, 'otherHistory');
  return true;
}

/** Returns the point to which the source was truncated, assuming that it was. */
function findTruncationPoint(
  manifest: Manifest,
  source: SourceState,
  cursor: LogPosition,
  found: LogPosition | null,
  hasCommonRecord: boolean,
): TruncationPoint {
  // A snapshot that was written later proves nothing: a wiped server also has a snapshot.0, and no log.
  const earlier = source.snapshots.filter(
    ({ zxid, modifiedMs }) => zxid < cursor.zxid && modifiedMs <= cursor.timeMs + MAX_CLOCK_SKEW_MS,
  );
  const hasCommonSnapshot = earlier.some((file) => manifest.snapshots.some((each) => isSameSnapshot(each, file)));
  const foundZxid = found !== null && (hasCommonRecord || hasCommonSnapshot) ? found.zxid : -1n;

  // A server that began with a snapshot has no log record for the state that it is truncated to.
  const chain = groupIntoChains(manifest.logs).findLast(({ fromZxid }) =>
    earlier.some(({ zxid }) => zxid === fromZxid),
  );
  const baseZxid = chain?.fromZxid ?? -1n;

  return foundZxid > baseZxid ? { keptZxid: foundZxid, isAtBase: false } : { keptZxid: baseZxid, isAtBase: true };
}

/** Whether a server other than the archive's source may lack the cursor's transaction although it was committed. */
async function mayLackWithoutTruncation(
  context: CopyContext,
  source: SourceState,
  cursor: LogPosition,
): Promise<boolean> {
  // It may have received the transactions in a snapshot.
  if (source.snapshots.some(({ zxid }) => zxid >= cursor.zxid)) return true;

  // It may only lag, and still receive them from the new leader, unless it has logged a later transaction.
  const endOfEpoch = makeZxid((source.acceptedEpoch ?? 0) + 1, 0);
  const lastLogged = await findInSource(context, source, endOfEpoch);
  return (lastLogged?.zxid ?? -1n) < cursor.zxid;
}

/**
 * Returns the position of the last record that stays in the archive.
 *
 * @param found The last remaining record of the server whose files were archived. Null for any other server.
 */
async function locateCut(
  context: CopyContext,
  manifest: Manifest,
  keptZxid: bigint,
  found: LogPosition | null,
): Promise<LogPosition | null> {
  const archived = await locateArchivedRecord(context, keptZxid);
  if (archived !== null) return archived;

  // Autopurge may have removed the log by now, and cutting at an earlier position would lose transactions.
  const isInArchivedFile =
    found?.zxid === keptZxid &&
    manifest.logs.some(
      ({ first, last }) => first.file === found.file && first.zxid <= keptZxid && keptZxid <= last.zxid,
    );
  return isInArchivedFile ? found : findKnownPosition(manifest, keptZxid);
}

/** Returns the next zxid in the archive. It is `zxid + 1`, unless the archive continues with a later log. */
function findFirstZxidAfter({ logs }: Manifest, zxid: bigint): bigint {
  const firstZxid = logs.find(({ last }) => last.zxid > zxid)?.first.zxid;
  return firstZxid !== undefined && firstZxid > zxid ? firstZxid : zxid + 1n;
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
