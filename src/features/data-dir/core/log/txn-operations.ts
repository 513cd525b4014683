/** Splits a transaction into its operations on individual znodes. */

import type { TxnChangeKind } from '../../contract.ts';
import type { TxnBody } from '#server/txn/transaction.ts';
import { OpCode } from '#core/wire/op-code.ts';

export interface TxnOperation {
  readonly kind: TxnChangeKind;
  readonly path: string | null;
  readonly body: TxnBody;
}

export const CHANGE_KIND_BY_TXN_TYPE: Readonly<
  Record<Exclude<TxnBody['type'], OpCode<'check' | 'multi'>>, TxnChangeKind>
> = {
  [OpCode.create]: 'create',
  [OpCode.create2]: 'create',
  [OpCode.createContainer]: 'create',
  [OpCode.createTtl]: 'create',
  [OpCode.delete]: 'delete',
  [OpCode.deleteContainer]: 'delete',
  [OpCode.setData]: 'setData',
  [OpCode.reconfig]: 'reconfig',
  [OpCode.setAcl]: 'setACL',
  [OpCode.createSession]: 'createSession',
  [OpCode.closeSession]: 'closeSession',
  [OpCode.error]: 'error',
};

/**
 * Returns the operations of a transaction. A failed multi yields a single error operation. A closeSession yields one
 * operation for each ephemeral znode that it lists.
 */
export function listTxnOperations(body: TxnBody): readonly TxnOperation[] {
  if (body.type === OpCode.check) return [];
  if (body.type === OpCode.multi) {
    const failed = body.parts.find(({ type }) => type === OpCode.error);
    return failed === undefined ? body.parts.flatMap(listTxnOperations) : listTxnOperations(failed);
  }
  const kind = CHANGE_KIND_BY_TXN_TYPE[body.type];
  if (body.type === OpCode.closeSession && body.paths?.length) return body.paths.map((path) => ({ kind, path, body }));
  return [{ kind, path: 'path' in body ? body.path : null, body }];
}

/** Whether the transaction creates an ephemeral znode. */
export const isEphemeralCreateTxn = (body: TxnBody): boolean => 'ephemeral' in body && body.ephemeral;
