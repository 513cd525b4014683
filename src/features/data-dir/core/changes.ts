/** Searches the logs. Must hold: one block is in memory at a time, and none is read that its index rules out. */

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
  /** Those that fit; never none. */
  readonly parts: readonly TxnPart[];
}

export interface LogQuery extends ChangeQuery {
  /** The newest first. */
  readonly back?: boolean;
  /** Of the session, only its beginning, its end and the ephemerals that it created. */
  readonly introductions?: boolean;
}

/** The transactions that fit, each once. @throws UsageError FileFailed; CancelledError */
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
      // A learner may have logged a transaction twice.
      if (back) lastZxid = zxid - 1n;
      else firstZxid = zxid + 1n;
      yield { header, parts, multi: body.type === Op.multi };
    }
  }
}

/** The first that `findChanges` finds; null for none. */
export async function firstChange(dir: DataDir, query: LogQuery, watch: ReadWatch): Promise<FoundTxn | null> {
  return (await findChanges(dir, query, watch).next()).value ?? null;
}

/** Whether a part is of the query's kinds and path. */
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
  // Of each list, one key must be there.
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

/** A transaction's header as views and scripts get it. */
export const headerFields = ({
  zxid,
  timeMs,
  sessionId,
}: TxnHeader): Pick<LoggedChange, 'zxid' | 'atMs' | 'session'> => ({ zxid, atMs: Number(timeMs), session: sessionId });
