/**
 * Searches the transaction logs block by block. Only one block is in memory at a time. A block is not read if the log's
 * index shows that the block contains no match.
 */

import { TXN_CHANGE_KINDS, type TxnSearchFilter, type LoggedTransaction } from '../contract.ts';
import type { TxnHeader } from '#server/txn/transaction.ts';
import { isInSubtree } from '#core/model/znode-path.ts';
import { OpCode } from '#core/wire/op-code.ts';
import { MAX_ZXID, type DataDir } from './data-dir.ts';
import { BloomFilterKeyKind, bloomMayContain, toPathBloomKey, toSessionBloomKey } from './log/bloom.ts';
import { getChangeKindBit } from './log/index-builder.ts';
import type { TxnLogBlock } from './log/index-format.ts';
import { isEphemeralCreateTxn, listTxnOperations, type TxnOperation } from './log/txn-operations.ts';
import type { DataDirReadOptions } from './ports.ts';

export interface MatchedTransaction {
  readonly header: TxnHeader;
  readonly multi: boolean;
  /** The operations of the transaction that match the query. There is always at least one. */
  readonly parts: readonly TxnOperation[];
}

export interface TxnLogSearchOptions extends TxnSearchFilter {
  /** Whether to search backwards, newest first. */
  readonly back?: boolean;
  /**
   * If true, matches only the transactions that help to identify a session: its creation, its closing, and the
   * ephemeral znodes that it created.
   */
  readonly introductions?: boolean;
}

/**
 * Yields each matching transaction once.
 *
 * @throws UsageError FileFailed if a log cannot be read.
 * @throws CancelledError if the signal is cancelled.
 */
export async function* searchTxnLogs(
  dir: DataDir,
  query: TxnLogSearchOptions,
  readOptions: DataDirReadOptions,
): AsyncGenerator<MatchedTransaction, void> {
  const { session, sinceMs = -Infinity, untilMs = Infinity, back = false } = query;
  let { firstZxid = 0n, lastZxid = MAX_ZXID } = query;
  const mayMatch = createBlockFilter(query);
  for await (const [block, log] of dir.blocks(firstZxid, lastZxid, back, readOptions)) {
    if (block.lastMs < sinceMs || block.firstMs > untilMs || !mayMatch(block)) continue;
    const txns = await log.read(block);
    for (const { header, body } of back ? txns.reverse() : txns) {
      const { zxid, timeMs, sessionId } = header;
      if (
        zxid < firstZxid ||
        zxid > lastZxid ||
        timeMs < sinceMs ||
        timeMs > untilMs ||
        (session ?? sessionId) !== sessionId
      )
        continue;
      const parts = listTxnOperations(body).filter((part) => operationMatchesQuery(part, query));
      if (parts.length === 0) continue;
      // A learner may have logged a transaction twice, so exclude this zxid from the rest of the search.
      if (back) lastZxid = zxid - 1n;
      else firstZxid = zxid + 1n;
      yield { header, parts, multi: body.type === OpCode.multi };
    }
  }
}

/** Returns the first result of `searchTxnLogs`, or null if there is none. */
export async function findFirstTransaction(
  dir: DataDir,
  query: TxnLogSearchOptions,
  readOptions: DataDirReadOptions,
): Promise<MatchedTransaction | null> {
  return (await searchTxnLogs(dir, query, readOptions).next()).value ?? null;
}

/** Whether an operation matches the kinds and the path of the query. */
export function operationMatchesQuery({ kind, path, body }: TxnOperation, query: TxnLogSearchOptions): boolean {
  if (query.kinds?.includes(kind) === false) return false;
  if (
    query.introductions === true &&
    kind !== 'createSession' &&
    kind !== 'closeSession' &&
    !isEphemeralCreateTxn(body)
  )
    return false;
  if (query.path === undefined) return true;
  return path !== null && (query.exact === true ? path === query.path : isInSubtree(path, query.path));
}

function createBlockFilter({
  path,
  exact = false,
  session,
  kinds = [...TXN_CHANGE_KINDS],
  introductions,
}: TxnLogSearchOptions): (block: TxnLogBlock) => boolean {
  const bits = kinds.reduce((all, kind) => all | getChangeKindBit(kind), 0);
  // Each list in `needed` holds alternative Bloom filter keys. A log block can match the query only if its Bloom filter
  // contains at least one key from every list.
  const needed: number[][] = [];
  if (session !== undefined)
    needed.push([
      toSessionBloomKey(session, introductions === true ? BloomFilterKeyKind.introduced : BloomFilterKeyKind.acted),
    ]);
  if (path !== undefined && (exact || path !== '/')) {
    const roles = [
      BloomFilterKeyKind.node,
      ...(kinds.includes('setData') ? [BloomFilterKeyKind.value] : []),
      ...(exact ? [] : [BloomFilterKeyKind.below]),
    ];
    needed.push(roles.map((role) => toPathBloomKey(path, role)));
  }
  return ({ kinds: has, bloom }) =>
    (has & bits) !== 0 && needed.every((keys) => keys.some((key) => bloom === null || bloomMayContain(bloom, key)));
}

/** Converts a transaction header to the fields that the UI and the JSON output use. */
export const toLoggedTransactionHeader = ({
  zxid,
  timeMs,
  sessionId,
}: TxnHeader): Pick<LoggedTransaction, 'zxid' | 'atMs' | 'session'> => ({
  zxid,
  atMs: Number(timeMs),
  session: sessionId,
});
