/**
 * Checks a server's files, and predicts whether Apache ZooKeeper can start from them without losing data. The rules
 * follow FileTxnSnapLog.restore and QuorumPeer.loadDataBase. An interop test compares the predictions with a real
 * server.
 */

import type { Inspection, LogSpan } from '../contract.ts';
import { UsageError } from '../../../core/model/errors.ts';
import { formatId } from '../../../core/model/zxid.ts';
import type { DataDir } from './data-dir.ts';
import { checkLogs } from './inspect/logs.ts';
import { checkRecordSizes } from './inspect/max-buffer.ts';
import { checkMemberFiles } from './inspect/member-files.ts';
import { createProblem, type CheckContext, type CheckedProblem } from './inspect/problem.ts';
import { checkSnapshots } from './inspect/snapshots.ts';
import { decideVerdict, mayBeIncomplete } from './inspect/verdict.ts';
import { newestTree } from './moments.ts';
import type { ReadWatch } from './ports.ts';
import { spansOf } from './summary.ts';

/**
 * @param dir The result of `withoutIndexes`, so that every byte is checked.
 * @param maxBuffer The server's jute.maxbuffer, if it is known.
 * @throws UsageError FileFailed if a file cannot be read.
 * @throws CancelledError if the signal is cancelled.
 */
export async function inspectFiles(
  dir: DataDir,
  watch: ReadWatch,
  maxBuffer: number | null = null,
): Promise<Inspection> {
  const spans = await spansOf(dir, watch);
  const past = await newestTree(dir, { signal: watch.signal }).catch((error: unknown) => {
    if (error instanceof UsageError && error.code === 'BadDataDirectory') return null;
    throw error;
  });
  const context: CheckContext = { dir, past, baseZxid: past?.snapshot?.zxid ?? 0n, watch };
  const snapshots = await checkSnapshots(context);
  const logs = await checkLogs(context);
  const problems = [
    ...snapshots.problems,
    ...logs.problems,
    ...checkSuspectLogs(context),
    ...checkGaps(context, spans),
    ...checkTree(context),
    ...checkRecordSizes([...snapshots.records, ...logs.records], maxBuffer, past?.hasDigests === true),
    ...(await checkMemberFiles(context)),
    ...dir.files.misplaced.slice(0, 1).map((file) => createProblem('misplaced', { fatal: true, file })),
  ].sort((a, b) => Number(b.fatal) - Number(a.fatal));
  const whole =
    past === null || past.precision === 'partial'
      ? null
      : { zxid: past.zxid, atMs: past.atMs, nodes: past.nodes, lost: await countAfter(dir, past.zxid, watch) };
  return {
    files: [...snapshots.files, ...logs.files],
    problems: problems.map(({ castsDoubt: _internal, ...problem }) => problem),
    ...decideVerdict(context, problems, whole),
    whole,
    skipped: [...dir.skipped],
  };
}

/** A log that may be from another ensemble affects the verdict only if a server would replay it. */
function checkSuspectLogs({ dir, baseZxid }: CheckContext): CheckedProblem[] {
  return dir.suspectLogs.map(({ name, other, lastZxid, confidence }) =>
    createProblem('otherHistory', { file: name, detail: other, confidence, castsDoubt: lastZxid > baseZxid }),
  );
}

function checkGaps({ dir, past, baseZxid }: CheckContext, spans: readonly LogSpan[]): CheckedProblem[] {
  return spans.flatMap(({ firstZxid }, at) => {
    const before = spans[at - 1]?.lastZxid ?? past?.snapshot?.zxid;
    if (before === undefined || dir.adjoins(before, firstZxid)) return [];
    const fatal = !dir.adjoins(baseZxid, firstZxid);
    const detail = `${formatId(before)} … ${formatId(firstZxid)}`;
    return [createProblem(fatal ? 'gap' : 'gapBeforeSnapshot', { fatal, detail })];
  });
}

/** Checks that a snapshot and the logs lead to a consistent tree. */
function checkTree(context: CheckContext): CheckedProblem[] {
  const { dir, past } = context;
  const isIncomplete = mayBeIncomplete(context);
  const problems: CheckedProblem[] = [];
  if (past?.snapshot == null) {
    const hasFullLog = past !== null && past.precision !== 'partial';
    // With complete logs, 3.4 starts without a snapshot, and so do later releases with snapshot.trust.empty. The files
    // show neither the release nor the setting.
    const confidence = hasFullLog ? 'inferred' : 'confirmed';
    if (dir.snapshots.length > 0 || !(isIncomplete || hasFullLog))
      problems.push(createProblem('noSnapshot', { fatal: true, confidence }));
    else if (hasFullLog && dir.files.scope !== 'file')
      problems.push(createProblem('noSnapshotFullLog', { fatal: true, confidence }));
    else problems.push(createProblem('snapshotsElsewhere', { fatal: true, confidence: 'unknown' }));
  } else if (isIncomplete && dir.logs.length === 0) problems.push(createProblem('noLogs', { confidence: 'unknown' }));
  if (past?.precision !== 'about') return problems;
  const file = past.snapshot?.file.name ?? dir.logs[0]?.file.name ?? '';
  if (past.zxid < past.horizon) return [...problems, createProblem('logsEndEarly', { fatal: true, file })];
  return [
    ...problems,
    past.hasDigestMismatch
      ? createProblem('digestMismatch', { file, castsDoubt: true })
      : createProblem('unverified', { file, confidence: 'unknown', castsDoubt: true }),
  ];
}

/** Counts the logged transactions after a zxid, including damaged ones. */
export async function countAfter(dir: DataDir, zxid: bigint, { signal }: ReadWatch): Promise<number> {
  let lost = 0;
  for (const log of dir.logsFrom(zxid)) {
    const {
      blocks,
      damages: [damage],
    } = await log.index(signal);
    for (const { firstZxid, count } of blocks) if (firstZxid > zxid) lost += count;
    if (damage !== undefined && (blocks.at(-1)?.lastZxid ?? log.zxid) >= zxid)
      lost += damage.entriesAfter + (damage.torn ? 0 : 1);
  }
  // A log with a corrupt header contained at least one transaction.
  for (const log of dir.unusedLogs)
    if (log.zxid > zxid && log.file.content.kind === 'other') lost += (await log.index(signal)).damages.length;
  return lost;
}
