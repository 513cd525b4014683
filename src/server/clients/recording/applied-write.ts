/** Describes a transaction as the write that a client has made. */

import type { AppliedWrite } from '#core/model/connection-history.ts';
import { OpCode } from '#core/wire/op-code.ts';
import { getOperationName } from '#core/wire/operations.ts';
import type { Transaction, TxnBody } from '../../txn/transaction.ts';

function findChangedPath(body: TxnBody): string | undefined {
  if (body.type !== OpCode.multi) return 'path' in body && body.type !== OpCode.check ? body.path : undefined;
  if (body.parts.some(({ type }) => type === OpCode.error)) return undefined;

  const first = body.parts.find(({ type }) => type !== OpCode.check);
  return first && findChangedPath(first);
}

/** Returns null if the transaction has failed, or only concerns a session. */
export function toAppliedWrite({ header, body }: Transaction): AppliedWrite | null {
  const path = findChangedPath(body);
  return path === undefined ? null : { op: getOperationName(header.type), path, zxid: header.zxid };
}
