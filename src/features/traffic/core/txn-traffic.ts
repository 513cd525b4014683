/** Reports the writes in a server's transaction logs by session and path. */

import type { KeyedMessage } from '#core/base/keyed-message.ts';
import { UsageError } from '#core/model/errors.ts';
import { OpCode } from '#core/wire/op-code.ts';
import type { TxnBody } from '#server/txn/transaction.ts';
import { MAX_ZXID, type DataDir } from '../../data-dir/core/data-dir.ts';
import { countTransactionsAfter } from '../../data-dir/core/summary.ts';
import { searchTxnLogs, type MatchedTransaction, type TxnLogSearchOptions } from '../../data-dir/core/log-search.ts';
import type { DataDirReadOptions } from '../../data-dir/core/ports.ts';
import type { TrafficReport } from '../contract/report.ts';
import { TrafficAggregator } from './aggregator.ts';
import { reportMessages } from './report-messages.ts';
import type { ConnectionSink } from './sink.ts';

/** Forgetting an open session loses only its start time. */
const MAX_OPEN_SESSIONS = 50_000;

export type TxnRange = Pick<TxnLogSearchOptions, 'firstZxid' | 'lastZxid' | 'sinceMs' | 'untilMs'>;

interface TxnReportOptions {
  readonly limit?: number | undefined;
  /** With this function, the report of an empty range names the period that the logs cover. */
  readonly formatTime?: (timeMs: number) => string;
}

const countDataBytes = (body: TxnBody): number => ('data' in body ? (body.data?.length ?? 0) : 0);

function addTransaction(session: ConnectionSink, { header, multi, parts }: MatchedTransaction): void {
  const timeMs = Number(header.timeMs);
  const { body, path } = parts[0] as MatchedTransaction['parts'][number];
  if (body.type === OpCode.createSession) {
    session.connect(timeMs, true);
    session.request(timeMs, body.type, null, false, 0);
  } else if (body.type === OpCode.error) {
    // The log of a failed write has neither its operation nor its path.
    session.reply(session.request(timeMs, multi ? OpCode.multi : body.type, null, false, 0), timeMs, body.err, 0, -1);
  } else if (multi || body.type === OpCode.closeSession) {
    const bytes = parts.reduce((sum, part) => sum + countDataBytes(part.body), 0);
    const request = session.request(timeMs, multi ? OpCode.multi : body.type, null, false, bytes);
    for (const part of parts)
      if (part.path !== null)
        session.multiPart(request, multi ? part.body.type : OpCode.delete, part.path, countDataBytes(part.body));
  } else session.request(timeMs, body.type, path, false, countDataBytes(body));
}

/** Counts the gaps and the corrupt end that may have held transactions of the range. */
async function countGaps(dir: DataDir, range: TxnRange, readOptions: DataDirReadOptions): Promise<number> {
  const { firstZxid = 0n, lastZxid = MAX_ZXID, sinceMs = -Infinity, untilMs = Infinity } = range;
  let gaps = 0;
  let previous: { lastZxid: bigint; lastMs: number } | null = null;
  for await (const [block] of dir.blocks(firstZxid, lastZxid, false, { signal: readOptions.signal })) {
    const isInRange = previous !== null && block.firstMs >= sinceMs && previous.lastMs <= untilMs;
    if (isInRange && !dir.hasNoGapBetween(previous?.lastZxid ?? 0n, block.firstZxid)) gaps++;
    previous = block;
  }
  if (lastZxid !== MAX_ZXID || (previous?.lastMs ?? -Infinity) > untilMs) return gaps;
  return gaps + Math.sign(await countTransactionsAfter(dir, previous?.lastZxid ?? firstZxid, readOptions));
}

/** Explains an empty report by naming the period that the logs cover. */
async function describeCoveredPeriod(
  dir: DataDir,
  { signal }: DataDirReadOptions,
  format: (timeMs: number) => string,
): Promise<KeyedMessage[]> {
  const oldest = await dir.blocks(0n, MAX_ZXID, false, { signal }).next();
  const newest = await dir.blocks(0n, MAX_ZXID, true, { signal }).next();
  if (oldest.done === true || newest.done === true) return [];
  return [
    reportMessages.txnOutOfRange({ first: format(oldest.value[0].firstMs), last: format(newest.value[0].lastMs) }),
  ];
}

/**
 * @throws UsageError BadDataDirectory if there is no transaction log, or FileFailed if a log cannot be read.
 * @throws CancelledError if the signal is cancelled.
 */
export async function readTxnTraffic(
  dir: DataDir,
  range: TxnRange,
  readOptions: DataDirReadOptions,
  { limit, formatTime }: TxnReportOptions = {},
): Promise<TrafficReport> {
  const { path } = dir.files;
  if (dir.logs.length + dir.unusedLogs.length === 0)
    throw new UsageError('BadDataDirectory', reportMessages.noTxnLogs({ path }));
  const aggregator = new TrafficAggregator({ writesOnly: true });
  const sessions = new Map<bigint, ConnectionSink>();
  let isEmpty = true;
  for await (const transaction of searchTxnLogs(dir, range, readOptions)) {
    isEmpty = false;
    const { sessionId, type } = transaction.header;
    let session = sessions.get(sessionId);
    if (session === undefined) {
      if (sessions.size >= MAX_OPEN_SESSIONS) sessions.clear();
      sessions.set(sessionId, (session = aggregator.openSession(sessionId)));
    }
    addTransaction(session, transaction);
    if (type === OpCode.closeSession) sessions.delete(sessionId);
  }
  const gaps = await countGaps(dir, range, readOptions);
  const notVisible = [
    ...(isEmpty && formatTime ? await describeCoveredPeriod(dir, readOptions, formatTime) : []),
    reportMessages.txnNotVisible(),
    ...(gaps > 0 ? [reportMessages.txnGaps({ count: gaps })] : []),
    ...dir.suspectLogs.map(({ name }) => reportMessages.txnSuspectLog({ name })),
  ];
  const description = reportMessages.txnSource({ path });
  return aggregator.report({ kind: 'transactionLog', description, notVisible }, { limit });
}
