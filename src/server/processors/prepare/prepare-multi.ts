/**
 * Prepares a multi (PrepRequestProcessor, OpCode.multi). All operations share one zxid and apply atomically, and each
 * sees the effects of the earlier ones.
 *
 * A failed multi is logged too. In its transaction, the failed operation is replaced by its error code, and later
 * operations by RuntimeInconsistency (-2).
 */

import { ErrorCode } from '#core/model/error-code.ts';
import { CreateMode, isCreateMode, isTtlMode } from '#core/model/create-mode.ts';
import { KeeperError } from '#core/model/errors.ts';
import { OpCode } from '#core/wire/op-code.ts';
import type { MultiOp } from '#core/wire/operations/multi.ts';
import type { TxnBody } from '../../txn/transaction.ts';
import { prepareCheckTxn } from './prepare-check.ts';
import type { PrepRequestContext } from './prepare-context.ts';
import { prepareCreateTxn } from './prepare-create.ts';
import { prepareDeleteTxn } from './prepare-delete.ts';
import { rejectRequest } from '../reject-request.ts';
import { prepareSetDataTxn } from './prepare-set-data.ts';

/**
 * Validates a multi and returns its transaction body.
 *
 * @throws KeeperError (MarshallingError) if an operation is malformed. All changes of the multi are then rolled back.
 */
export function prepareMultiTxn(context: PrepRequestContext, ops: readonly MultiOp[]): TxnBody {
  if (ops.some(isMalformedCreate)) rejectRequest(ErrorCode.MarshallingError);
  const parts: TxnBody[] = [];
  let failed = false;
  context.outstanding.begin();
  for (const op of ops) {
    if (failed) {
      parts.push({ type: OpCode.error, err: ErrorCode.RuntimeInconsistency });
      continue;
    }
    try {
      parts.push(prepareOp(context, op));
    } catch (error) {
      context.outstanding.rollBack();
      if (!(error instanceof KeeperError) || error.number === ErrorCode.MarshallingError) throw error;
      failed = true;
      parts.push({ type: OpCode.error, err: error.number });
    }
  }
  if (!failed) context.outstanding.commit();
  return { type: OpCode.multi, parts };
}

function prepareOp(context: PrepRequestContext, op: MultiOp): TxnBody {
  switch (op.type) {
    case OpCode.create:
    case OpCode.create2:
    case OpCode.createContainer:
      return prepareCreateTxn(context, normalizeCreateType(op.type, op.request.flags), op.request);
    case OpCode.createTtl:
      return hasTtl(op.request.flags)
        ? prepareCreateTxn(context, op.type, op.request, op.request.ttl)
        : prepareCreateTxn(context, normalizeCreateType(op.type, op.request.flags), op.request);
    case OpCode.delete:
      return prepareDeleteTxn(context, op.request);
    case OpCode.setData:
      return prepareSetDataTxn(context, op.request);
    case OpCode.check:
      return prepareCheckTxn(context, op.request);
  }
}

/**
 * Returns whether a create operation has invalid flags (MultiOperationRecord.deserialize). The flags are invalid if
 * they are unknown, or if they select a TTL mode although the operation has no TTL field.
 */
function isMalformedCreate(op: MultiOp): boolean {
  if (op.type !== OpCode.create && op.type !== OpCode.create2 && op.type !== OpCode.createContainer) return false;
  return !isCreateMode(op.request.flags) || isTtlMode(op.request.flags);
}

/**
 * Returns the opcode to log for a create operation inside a multi (Op.create). A container is logged as
 * createContainer, and every other znode as create.
 *
 * Newer Apache servers also log the create2 opcode inside a multi. This server does not, because Apache servers before
 * 3.8.2 would not apply such an operation.
 */
function normalizeCreateType(type: number, flags: number): number {
  return type === OpCode.createContainer || flags === CreateMode.CONTAINER ? OpCode.createContainer : OpCode.create;
}

const hasTtl = (flags: number): boolean => isCreateMode(flags) && isTtlMode(flags);
