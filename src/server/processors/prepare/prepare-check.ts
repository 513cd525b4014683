/** Prepares the check operation of a multi (PrepRequestProcessor.pRequest2Txn). */

import { OpCode } from '#core/wire/op-code.ts';
import { getRequiredPerms } from '#core/wire/operation.ts';
import { CHECK_OPERATION, type CheckVersionRequest } from '#core/wire/operations/check.ts';
import type { TxnBody } from '../../txn/transaction.ts';
import {
  assertAccessAllowed,
  assertPathValid,
  assertSessionValid,
  checkAndIncrementVersion,
  type PrepRequestContext,
} from './prepare-context.ts';

/**
 * Validates a check operation and returns its transaction body.
 *
 * @throws KeeperError with the error code for the client if the check fails.
 */
export function prepareCheckTxn(context: PrepRequestContext, request: CheckVersionRequest): TxnBody {
  assertSessionValid(context);
  const { path } = request;
  assertPathValid(path);
  const node = context.outstanding.get(path);
  assertAccessAllowed(context, node.acl, getRequiredPerms(CHECK_OPERATION));
  return { type: OpCode.check, path, version: checkAndIncrementVersion(node.version, request.version) };
}
