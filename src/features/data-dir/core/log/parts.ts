/** Splits a transaction into its operations on individual znodes. */

import type { ChangeKind } from '../../contract.ts';
import type { TxnBody } from '../../../../server/txn/transaction.ts';
import { Op } from '../../../../core/wire/operations.ts';

export interface TxnPart {
  readonly kind: ChangeKind;
  readonly path: string | null;
  readonly body: TxnBody;
}

const KINDS: Readonly<Record<Exclude<TxnBody['type'], 13 | 14>, ChangeKind>> = {
  [Op.create]: 'create',
  [Op.create2]: 'create',
  [Op.createContainer]: 'create',
  [Op.createTtl]: 'create',
  [Op.delete]: 'delete',
  [Op.deleteContainer]: 'delete',
  [Op.setData]: 'setData',
  [Op.reconfig]: 'reconfig',
  [Op.setAcl]: 'setACL',
  [Op.createSession]: 'createSession',
  [Op.closeSession]: 'closeSession',
  [Op.error]: 'error',
};

/**
 * A failed multi has no effect and becomes a single error. A closeSession becomes one operation for each ephemeral
 * znode that it lists.
 */
export function partsOf(body: TxnBody): readonly TxnPart[] {
  if (body.type === Op.check) return [];
  if (body.type === Op.multi) {
    const failed = body.parts.find(({ type }) => type === Op.error);
    return failed === undefined ? body.parts.flatMap(partsOf) : partsOf(failed);
  }
  const kind = KINDS[body.type];
  if (body.type === Op.closeSession && body.paths?.length) return body.paths.map((path) => ({ kind, path, body }));
  return [{ kind, path: 'path' in body ? body.path : null, body }];
}

/** Whether the transaction creates an ephemeral znode. */
export const createsEphemeral = (body: TxnBody): boolean => 'ephemeral' in body && body.ephemeral;
