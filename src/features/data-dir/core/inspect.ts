/**
 * Checks a server's files, and predicts whether Apache ZooKeeper can start from them without losing data. The rules
 * follow FileTxnSnapLog.restore and QuorumPeer.loadDataBase. An interop test compares the predictions with a real
 * server.
 */

import type { DataDirInspection, ContiguousTxnRange } from '../contract.ts';
import { UsageError } from '#core/model/errors.ts';
import { formatHexId } from '#core/model/zxid.ts';
import type { DataDir } from './data-dir.ts';
import { checkTxnLogs } from './inspect/logs.ts';
import { checkRecordSizes } from './inspect/max-buffer.ts';
import { checkMyidAndEpochFiles } from './inspect/member-files.ts';
import { createDataDirProblem, type DataDirCheckContext, type DataDirCheckProblem } from './inspect/problem.ts';
import { checkSnapshotFilesForDamage } from './inspect/snapshots.ts';
import { predictServerStartup, mayBeMissingDataDirFiles } from './inspect/verdict.ts';
import { rebuildLatestTree } from './point-in-time.ts';
import type { DataDirReadOptions } from './ports.ts';
import { countTransactionsAfter, listContiguousTxnRanges } from './summary.ts';

/**
 * Checks every snapshot and log, and predicts whether a server would start from these files.
 *
 * @param dir The data directory. Pass the result of `withoutIndexes`, so that every byte is read and checked.
 * @param juteMaxBuffer The server's jute.maxbuffer, if it is known.
 * @throws UsageError FileFailed if a file cannot be read.
 * @throws CancelledError if the signal is cancelled.
 */
export async function inspectDataDir(
  dir: DataDir,
  readOptions: DataDirReadOptions,
  juteMaxBuffer: number | null = null,
): Promise<DataDirInspection> {
  const spans = await listContiguousTxnRanges(dir, readOptions);
  const past = await rebuildLatestTree(dir, { signal: readOptions.signal }).catch((error: unknown) => {
    if (error instanceof UsageError && error.code === 'BadDataDirectory') return null;
    throw error;
  });
  const context: DataDirCheckContext = { dir, past, baseZxid: past?.snapshot?.zxid ?? 0n, readOptions };
  const snapshots = await checkSnapshotFilesForDamage(context);
  const logs = await checkTxnLogs(context);
  const problems = [
    ...snapshots.problems,
    ...logs.problems,
    ...checkSuspectLogs(context),
    ...checkGaps(context, spans),
    ...checkTree(context),
    ...checkRecordSizes([...snapshots.records, ...logs.records], juteMaxBuffer, past?.hasDigests === true),
    ...(await checkMyidAndEpochFiles(context)),
    ...dir.files.misplaced.slice(0, 1).map((file) => createDataDirProblem('misplaced', { fatal: true, file })),
  ].sort((a, b) => Number(b.fatal) - Number(a.fatal));
  const whole =
    past === null || past.precision === 'partial'
      ? null
      : {
          zxid: past.zxid,
          atMs: past.atMs,
          nodes: past.nodes,
          lost: await countTransactionsAfter(dir, past.zxid, readOptions),
        };
  return {
    files: [...snapshots.files, ...logs.files],
    problems: problems.map(({ castsDoubt: _internal, ...problem }) => problem),
    ...predictServerStartup(context, problems, whole),
    whole,
    skipped: [...dir.skipped],
  };
}

/**
 * Reports the transaction logs that may be from another ensemble. Such a log makes the startup prediction less certain,
 * but only if a server would replay that log at startup.
 */
function checkSuspectLogs({ dir, baseZxid }: DataDirCheckContext): DataDirCheckProblem[] {
  return dir.suspectLogs.map(({ name, other, lastZxid, confidence }) =>
    createDataDirProblem('otherHistory', { file: name, detail: other, confidence, castsDoubt: lastZxid > baseZxid }),
  );
}

function checkGaps(
  { dir, past, baseZxid }: DataDirCheckContext,
  spans: readonly ContiguousTxnRange[],
): DataDirCheckProblem[] {
  return spans.flatMap(({ firstZxid }, at) => {
    const before = spans[at - 1]?.lastZxid ?? past?.snapshot?.zxid;
    if (before === undefined || dir.hasNoGapBetween(before, firstZxid)) return [];
    const fatal = !dir.hasNoGapBetween(baseZxid, firstZxid);
    const detail = `${formatHexId(before)} < zxid < ${formatHexId(firstZxid)}`;
    return [createDataDirProblem(fatal ? 'gap' : 'gapBeforeSnapshot', { fatal, detail })];
  });
}

/** Checks that a snapshot and the logs lead to a consistent tree. */
function checkTree(context: DataDirCheckContext): DataDirCheckProblem[] {
  const { dir, past } = context;
  const isIncomplete = mayBeMissingDataDirFiles(context);
  const problems: DataDirCheckProblem[] = [];
  if (past?.snapshot == null) {
    const hasFullLog = past !== null && past.precision !== 'partial';
    // If the logs are complete, ZooKeeper 3.4 can start without a snapshot. Later releases also need the setting
    // snapshot.trust.empty. The files do not show the release or this setting, so the confidence is only "inferred".
    const confidence = hasFullLog ? 'inferred' : 'confirmed';
    if (dir.snapshots.length > 0 || !(isIncomplete || hasFullLog))
      problems.push(createDataDirProblem('noSnapshot', { fatal: true, confidence }));
    else if (hasFullLog && dir.files.scope !== 'file')
      problems.push(createDataDirProblem('noSnapshotFullLog', { fatal: true, confidence }));
    else problems.push(createDataDirProblem('snapshotsElsewhere', { fatal: true, confidence: 'unknown' }));
  } else if (isIncomplete && dir.logs.length === 0)
    problems.push(createDataDirProblem('noLogs', { confidence: 'unknown' }));
  if (past?.precision !== 'about') return problems;
  const file = past.snapshot?.file.name ?? dir.logs[0]?.file.name ?? '';
  if (past.zxid < past.horizon) return [...problems, createDataDirProblem('logsEndEarly', { fatal: true, file })];
  return [
    ...problems,
    past.hasDigestMismatch
      ? createDataDirProblem('digestMismatch', { file, castsDoubt: true })
      : createDataDirProblem('unverified', { file, confidence: 'unknown', castsDoubt: true }),
  ];
}
