/**
 * Checks the transaction logs as Apache's server would read them (FileTxnLog.FileTxnIterator). The server selects logs
 * by their file names, regardless of their content.
 */

import { MS_PER_DAY } from '#core/base/units.ts';
import { toDataView } from '#core/base/bytes.ts';
import type { DataDirInspection } from '../../contract.ts';
import { formatLogFileName } from '#server/log/file-names.ts';
import { hasLogHeader, LOG_ENTRY_OVERHEAD_BYTES, LOG_HEADER_BYTES } from '#server/log/log-format.ts';
import { formatHexId } from '#core/model/zxid.ts';
import type { TxnLogIndex } from '../log/index-format.ts';
import { readDataFileRange, type IndexedTxnLog } from '../log/indexed-log.ts';
import { LOG_ENTRY_LENGTH_OFFSET } from '../log/log-range.ts';
import type { DataDirFile } from '../ports.ts';
import { parseZxidFromFileName } from '../data-file-names.ts';
import { DEFAULT_MAX_RECORD_BYTES, type LargestRecordInFile } from './max-buffer.ts';
import { createDataDirProblem, type DataDirCheckContext, type DataDirCheckProblem } from './problem.ts';

type Damage = TxnLogIndex['damages'][number];

interface LogReport {
  readonly files: DataDirInspection['files'];
  readonly problems: DataDirCheckProblem[];
  /** The largest entry of each log that a server would read. */
  readonly records: LargestRecordInFile[];
}

const END_OF_RECORD_MARK = 0x42;

/**
 * Returns the logs that a server would read after loading the snapshot. Each log's file name contains its first zxid.
 * The server starts with the last log that begins at or before the snapshot's zxid, and reads all later logs.
 */
function selectLogsRead(all: readonly IndexedTxnLog[], baseZxid: bigint): IndexedTxnLog[] {
  const named = all.flatMap((log) => {
    const zxid = parseZxidFromFileName(log.file.name, 'log');
    return zxid === null ? [] : [{ log, zxid }];
  });
  named.sort((a, b) => Number(a.zxid - b.zxid));
  const start = named.findLast(({ zxid }) => zxid <= baseZxid)?.zxid ?? 0n;
  return named.filter(({ zxid }) => zxid >= start).map(({ log }) => log);
}

/**
 * Predicts how a server handles a damaged log entry (Util.readTxnBytes). The server fails on a wrong checksum or an
 * impossible length. It stops reading without an error if the length is 0, the end-of-record byte is missing or the
 * file ends.
 */
async function predictReaction(file: DataDirFile, { offset }: Damage): Promise<'fails' | 'mayFail' | 'stopsReading'> {
  const head = await readDataFileRange(file, offset, Math.min(file.bytes, offset + LOG_ENTRY_OVERHEAD_BYTES - 1));
  const length = head.length < LOG_ENTRY_OVERHEAD_BYTES - 1 ? 0 : toDataView(head).getInt32(LOG_ENTRY_LENGTH_OFFSET);
  if (length <= 0) return length === 0 ? 'stopsReading' : 'fails';
  const end = offset + length + LOG_ENTRY_OVERHEAD_BYTES;
  if (end <= file.bytes && (await readDataFileRange(file, end - 1, end))[0] === END_OF_RECORD_MARK) return 'fails';
  return length > DEFAULT_MAX_RECORD_BYTES ? 'mayFail' : 'stopsReading';
}

async function classifyDamage(
  { dir, baseZxid, readOptions }: DataDirCheckContext,
  log: IndexedTxnLog,
  damage: Damage,
  isRead: boolean,
): Promise<DataDirCheckProblem> {
  const fields = { file: log.file.name, detail: `byte ${damage.offset}: ${damage.what}` };
  // A stored log index can have either wording.
  if (/^(cannot decode an entry|an entry cannot be read)/.test(damage.what))
    return createDataDirProblem('logUnknownEntry', { ...fields, fatal: isRead, confidence: 'inferred' });
  const reaction = damage.offset === 0 ? 'fails' : await predictReaction(log.file, damage);
  const isTorn = damage.torn && damage.entriesAfter === 0;
  if (isRead && reaction !== 'stopsReading') {
    const confidence = reaction === 'mayFail' && isTorn ? 'inferred' : 'confirmed';
    return createDataDirProblem(isTorn ? 'logTornRejected' : 'logDamaged', { ...fields, fatal: true, confidence });
  }
  if (isTorn) return createDataDirProblem('logTorn', { ...fields, confidence: 'inferred' });
  // A server ignores the rest of this log after the damaged entry. That does not matter if the snapshot already
  // contains those transactions.
  const isCovered = dir.logs.some(
    ({ zxid, hasTransactions }) => hasTransactions && zxid > log.zxid && zxid <= baseZxid + 1n,
  );
  const fatal = isRead && !isCovered;
  const reached = (await log.index(readOptions.signal)).blocks.at(-1)?.lastZxid ?? log.zxid - 1n;
  return createDataDirProblem('logDamaged', {
    ...fields,
    fatal,
    confidence: fatal && reached < baseZxid ? 'inferred' : 'confirmed',
  });
}

/**
 * Finds problems that are caused by a log's file name. A server chooses the logs to replay by their names, while
 * Zooscope chooses them by their content, so the two may read different logs.
 */
function checkLogName(
  { dir, baseZxid }: DataDirCheckContext,
  log: IndexedTxnLog,
  lastZxid: bigint,
  isRead: boolean,
): DataDirCheckProblem[] {
  const file = log.file.name;
  const skipped = dir.skipped.find(({ name }) => name === file);
  if (skipped !== undefined) {
    if (!isRead) return [];
    const fields = { file, detail: skipped.other, confidence: 'inferred' } as const;
    return skipped.reason === 'conflict'
      ? [createDataDirProblem('conflictRead', { ...fields, fatal: true })]
      : [createDataDirProblem('duplicateRead', { ...fields, castsDoubt: true })];
  }
  const nameZxid = parseZxidFromFileName(file, 'log');
  const fields = { file, detail: formatLogFileName(log.zxid) };
  if (isRead) return nameZxid === log.zxid ? [] : [createDataDirProblem('misnamed', { ...fields, castsDoubt: true })];
  if (lastZxid <= baseZxid) return [];
  return [createDataDirProblem(nameZxid === log.zxid ? 'shadowed' : 'notRead', { ...fields, fatal: true })];
}

async function checkLog(
  context: DataDirCheckContext,
  log: IndexedTxnLog,
  read: readonly IndexedTxnLog[],
  report: LogReport,
) {
  const { name, bytes } = log.file;
  const { signal } = context.readOptions;
  const isRead = read.includes(log);
  const { blocks, damages } = await log.index(signal);
  const [damage] = damages;
  const lastZxid = blocks.at(-1)?.lastZxid ?? null;
  const isEmpty = damage === undefined && hasLogHeader(await readDataFileRange(log.file, 0, LOG_HEADER_BYTES)) !== true;
  const valid = !isEmpty && (damage === undefined || (damage.torn && damage.entriesAfter === 0));
  const count = blocks.reduce((sum, block) => sum + block.count, 0);
  report.files.push({ name, kind: 'log', bytes, valid, firstZxid: log.zxid, lastZxid, count });

  if (isEmpty && bytes === 0 && log === read.at(-1))
    report.problems.push(createDataDirProblem('lastLogEmpty', { fatal: true, file: name, confidence: 'inferred' }));
  else if (isEmpty) report.problems.push(createDataDirProblem('logEmpty', { fatal: isRead, file: name }));
  else if (log.file.content.kind === 'snapshot' || log.file.content.compression !== null)
    report.problems.push(createDataDirProblem('notALog', { fatal: isRead, file: name }));
  else if (damage !== undefined) report.problems.push(await classifyDamage(context, log, damage, isRead));
  if (lastZxid !== null) report.problems.push(...checkLogName(context, log, lastZxid, isRead));
  if (!isRead) return;
  const { largest, valueBytes, checkZxid } = await log.statistics(signal);
  if (largest !== null) report.records.push({ file: name, valueBytes, ...largest });
  if (checkZxid !== null)
    report.problems.push(
      createDataDirProblem('checkEntry', { fatal: true, file: name, detail: formatHexId(checkZxid) }),
    );
}

/**
 * Reports a log that starts more than a day before the previous log ends. Such a log may come from another ensemble.
 */
async function checkDates({ dir, baseZxid, readOptions }: DataDirCheckContext): Promise<DataDirCheckProblem[]> {
  const problems: DataDirCheckProblem[] = [];
  let previousMs = 0;
  for (const log of dir.logs) {
    const { blocks } = await log.index(readOptions.signal);
    const last = blocks.at(-1);
    if (last === undefined) continue;
    if ((blocks[0]?.firstMs ?? 0) < previousMs - MS_PER_DAY) {
      const castsDoubt = last.lastZxid > baseZxid;
      problems.push(createDataDirProblem('datesGoBack', { file: log.file.name, confidence: 'inferred', castsDoubt }));
    }
    previousMs = last.lastMs;
  }
  return problems;
}

/**
 * Checks every transaction log for damage and naming problems.
 *
 * @throws UsageError FileFailed if a log cannot be read.
 * @throws CancelledError if the signal is cancelled.
 */
export async function checkTxnLogs(context: DataDirCheckContext): Promise<LogReport> {
  const all = [...context.dir.logs, ...context.dir.unusedLogs].sort((a, b) => Number(a.zxid - b.zxid));
  const read = selectLogsRead(all, context.baseZxid);
  const report: LogReport = { files: [], problems: [], records: [] };
  for (const log of all) await checkLog(context, log, read, report);
  report.problems.push(...(await checkDates(context)));
  return report;
}
