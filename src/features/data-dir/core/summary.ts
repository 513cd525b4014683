/**
 * Uses the indexes of all transaction logs to summarize the logs: the zxid ranges that they cover, mass deletions, and
 * the activity over time.
 */

import type {
  TxnSearchFilter,
  DeletionBurst,
  ContiguousTxnRange,
  TxnLogSummary,
  SessionChangeCounts,
  TxnHistogramBucket,
} from '../contract.ts';
import { getZnodeName } from '#core/model/znode-path.ts';
import { getZxidCounter, getZxidEpoch } from '#core/model/zxid.ts';
import { parseRecipeNodeName } from '#core/recipes/recipe-node-names.ts';
import { OpCode } from '#core/wire/op-code.ts';
import { searchTxnLogs, toLoggedTransactionHeader } from './log-search.ts';
import { MAX_ZXID, type DataDir } from './data-dir.ts';
import { getCommonAncestorPath, DeletionBurstCollector } from './log/deletion-bursts.ts';
import { listTxnOperations } from './log/txn-operations.ts';
import type { DataDirReadOptions } from './ports.ts';

const HISTOGRAM_BUCKETS = 200;
const MAX_COUNTED_TXNS = 100_000;

/**
 * Returns the gap-free ranges that the logs cover up to a zxid, oldest first.
 *
 * @throws UsageError FileFailed if a log cannot be read.
 * @throws CancelledError if the signal is cancelled.
 */
export async function listContiguousTxnRanges(
  dir: DataDir,
  readOptions: DataDirReadOptions,
  upTo = MAX_ZXID,
): Promise<ContiguousTxnRange[]> {
  const spans: ContiguousTxnRange[] = [];
  for await (const [{ firstZxid, lastZxid, firstMs, lastMs, count }] of dir.blocks(0n, upTo, false, readOptions)) {
    const span = spans.at(-1);
    if (span === undefined || !dir.hasNoGapBetween(span.lastZxid, firstZxid))
      spans.push({ firstZxid, lastZxid, firstMs, lastMs, count });
    else if (lastZxid > span.lastZxid) {
      span.count += Math.min(count, Number(lastZxid - span.lastZxid));
      span.lastZxid = lastZxid;
      span.lastMs = Math.max(lastMs, span.lastMs);
    }
  }
  return spans;
}

/**
 * Returns the zxid ranges, deletion bursts and election times of all logs. Throws the same errors as
 * `listContiguousTxnRanges`.
 */
export async function summarizeTxnLogs(dir: DataDir, readOptions: DataDirReadOptions): Promise<TxnLogSummary> {
  const spans = await listContiguousTxnRanges(dir, readOptions);
  const bursts = new DeletionBurstCollector();
  const electionsMs: number[] = [];
  for (const log of dir.logs) {
    const { blocks, deletions: own } = await log.index(readOptions.signal);
    for (const run of own) bursts.add(run);
    for (const { firstZxid, firstMs } of blocks)
      if (getZxidCounter(firstZxid) === 1 && getZxidEpoch(firstZxid) > 1) electionsMs.push(firstMs);
  }
  // Ignore the deletion of a single znode whose name looks like a lock znode. Such a znode is probably ephemeral, but
  // the index cannot know that if it was created in an earlier log file.
  const deletions = bursts.getLargestBursts(
    ({ nodes, path }) => nodes > 1 || parseRecipeNodeName(getZnodeName(path))?.row == null,
  );
  const hasCorruptEnd = (await countTransactionsAfter(dir, spans.at(-1)?.lastZxid ?? 0n, readOptions)) > 0;
  const count = Math.max(0, spans.length - 1) + (hasCorruptEnd ? 1 : 0);
  return { spans, deletions, electionsMs, incomplete: count === 0 ? [] : [{ kind: 'logGaps', count }] };
}

/**
 * Returns the largest deletion bursts that match a query. A burst is a series of deletes in a short time. This function
 * reads the log files directly, because their indexes omit small bursts.
 */
export async function findLargestDeletionBursts(
  dir: DataDir,
  query: TxnSearchFilter,
  readOptions: DataDirReadOptions,
): Promise<DeletionBurst[]> {
  const bursts = new DeletionBurstCollector();
  for await (const { header, parts } of searchTxnLogs(dir, { ...query, kinds: ['delete'] }, readOptions)) {
    const { zxid, atMs, session } = toLoggedTransactionHeader(header);
    for (const { path } of parts)
      bursts.add({
        session,
        path: path ?? '/',
        nodes: 1,
        firstZxid: zxid,
        lastZxid: zxid,
        firstMs: atMs,
        lastMs: atMs,
      });
  }
  return bursts.getLargestBursts();
}

/**
 * Counts a session's changes separately for each kind of operation. That way, the user notices a single setData even
 * among thousands of deletes.
 */
export async function summarizeSessionChanges(
  dir: DataDir,
  session: bigint,
  readOptions: DataDirReadOptions,
): Promise<SessionChangeCounts> {
  const kinds: SessionChangeCounts['kinds'] = [];
  let txns = 0;
  for await (const { parts } of searchTxnLogs(
    dir,
    { session, kinds: ['create', 'setData', 'setACL', 'delete'], back: true },
    readOptions,
  )) {
    if (txns++ === MAX_COUNTED_TXNS) return { kinds, more: true };
    for (const { kind, path } of parts) {
      const row = kinds.find((each) => each.kind === kind);
      if (row === undefined) kinds.push({ kind, count: 1, path: path ?? '/' });
      else Object.assign(row, { count: row.count + 1, path: getCommonAncestorPath(row.path, path ?? '/') });
    }
  }
  return { kinds, more: false };
}

/**
 * Counts the transactions of a time range in histogram buckets of equal duration. If a block of the log lies within one
 * bucket, its counts come from the index. Only blocks that cross a bucket boundary are read from the log.
 */
export async function buildActivityHistogram(
  dir: DataDir,
  sinceMs: number,
  untilMs: number,
  readOptions: DataDirReadOptions,
): Promise<TxnHistogramBucket[]> {
  const bars = Array.from({ length: HISTOGRAM_BUCKETS }, () => ({ count: 0, deleted: 0, closed: 0 }));
  const barAt = (atMs: number): number => Math.floor(((atMs - sinceMs) * HISTOGRAM_BUCKETS) / (untilMs + 1 - sinceMs));
  const add = (atMs: number, { count, deleted, closed }: TxnHistogramBucket): void => {
    const bar = bars[barAt(atMs)];
    if (bar === undefined) return;
    bar.count += count;
    bar.deleted += deleted;
    bar.closed += closed;
  };
  for await (const [block, log] of dir.blocks(0n, MAX_ZXID, false, readOptions)) {
    if (block.lastMs < sinceMs || block.firstMs > untilMs) continue;
    if (barAt(block.firstMs) === barAt(block.lastMs)) {
      add(block.firstMs, block);
      continue;
    }
    for (const { header, body } of await log.read(block)) {
      add(Number(header.timeMs), {
        count: 1,
        deleted: listTxnOperations(body).filter(({ kind }) => kind === 'delete').length,
        closed: Number(body.type === OpCode.closeSession),
      });
    }
  }
  return bars;
}

/** Counts the logged transactions after a zxid, including damaged ones. */
export async function countTransactionsAfter(
  dir: DataDir,
  zxid: bigint,
  { signal }: DataDirReadOptions,
): Promise<number> {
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
  // Also count the logs that have a corrupt header. Each of these logs must have contained at least one transaction.
  for (const log of dir.unusedLogs)
    if (log.zxid > zxid && log.file.content.kind === 'other') lost += (await log.index(signal)).damages.length;
  return lost;
}
