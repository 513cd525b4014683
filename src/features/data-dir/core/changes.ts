/**
 * Searches the transaction logs. Only one block is in memory at a time, and blocks that the index rules out are not
 * read.
 */

import { CHANGE_KINDS, type ChangeQuery, type LoggedChange } from '../contract.ts';
import type { TxnHeader } from '../../../server/txn/transaction.ts';
import { isWithin } from '../../../core/model/zpath.ts';
import { Op } from '../../../core/wire/operations.ts';
import { ZXID_MAX, type DataDir } from './data-dir.ts';
import { KeyRole, mayHave, pathKey, sessionKey } from './log/bloom.ts';
import { kindBit } from './log/index-builder.ts';
import type { LogBlock } from './log/index-format.ts';
import { createsEphemeral, partsOf, type TxnPart } from './log/parts.ts';
import type { ReadWatch } from './ports.ts';

export interface FoundTxn {
  readonly header: TxnHeader;
  readonly multi: boolean;
  /** The operations of the transaction that match the query. There is always at least one. */
  readonly parts: readonly TxnPart[];
}

export interface LogQuery extends ChangeQuery {
  /** Whether to search backwards, newest first. */
  readonly back?: boolean;
  /** Matches only the creation and closing of the session, and the ephemeral znodes that it created. */
  readonly introductions?: boolean;
}

/**
 * Yields each matching transaction once.
 *
 * @throws UsageError FileFailed if a log cannot be read.
 * @throws CancelledError if the signal is cancelled.
 */
export async function* findChanges(dir: DataDir, query: LogQuery, watch: ReadWatch): AsyncGenerator<FoundTxn, void> {
  const { session, sinceMs = -Infinity, untilMs = Infinity, back = false } = query;
  let { firstZxid = 0n, lastZxid = ZXID_MAX } = query;
  const mayFit = blockTest(query);
  for await (const [block, log] of dir.blocks(firstZxid, lastZxid, back, watch)) {
    if (block.lastMs < sinceMs || block.firstMs > untilMs || !mayFit(block)) continue;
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
      const parts = partsOf(body).filter((part) => partFits(part, query));
      if (parts.length === 0) continue;
      // A learner may have logged a transaction twice, so exclude this zxid from the rest of the search.
      if (back) lastZxid = zxid - 1n;
      else firstZxid = zxid + 1n;
      yield { header, parts, multi: body.type === Op.multi };
    }
  }
}

/** Returns the first result of `searchTxnLogs`, or null if there is none. */
export async function firstChange(dir: DataDir, query: LogQuery, watch: ReadWatch): Promise<FoundTxn | null> {
  return (await findChanges(dir, query, watch).next()).value ?? null;
}

/** Whether an operation matches the kinds and the path of the query. */
export function partFits({ kind, path, body }: TxnPart, query: LogQuery): boolean {
  if (query.kinds?.includes(kind) === false) return false;
  if (query.introductions === true && kind !== 'createSession' && kind !== 'closeSession' && !createsEphemeral(body))
    return false;
  if (query.path === undefined) return true;
  return path !== null && (query.exact === true ? path === query.path : isWithin(path, query.path));
}

function blockTest({
  path,
  exact = false,
  session,
  kinds = [...CHANGE_KINDS],
  introductions,
}: LogQuery): (block: LogBlock) => boolean {
  const bits = kinds.reduce((all, kind) => all | kindBit(kind), 0);
  // A block can match only if its Bloom filter contains at least one key from each list.
  const needed: number[][] = [];
  if (session !== undefined)
    needed.push([sessionKey(session, introductions === true ? KeyRole.introduced : KeyRole.acted)]);
  if (path !== undefined && (exact || path !== '/')) {
    const roles = [
      KeyRole.node,
      ...(kinds.includes('setData') ? [KeyRole.value] : []),
      ...(exact ? [] : [KeyRole.below]),
    ];
    needed.push(roles.map((role) => pathKey(path, role)));
  }
  return ({ kinds: has, bloom }) =>
    (has & bits) !== 0 && needed.every((keys) => keys.some((key) => bloom === null || mayHave(bloom, key)));
}

/** Converts a transaction header to the fields that the UI and the JSON output use. */
export const headerFields = ({
  zxid,
  timeMs,
  sessionId,
}: TxnHeader): Pick<LoggedChange, 'zxid' | 'atMs' | 'session'> => ({ zxid, atMs: Number(timeMs), session: sessionId });
