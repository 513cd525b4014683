/**
 * Prepares delete requests, and the deleteContainer requests that only the server itself issues
 * (PrepRequestProcessor.pRequest2Txn).
 */

import { ErrorCode } from '#core/model/error-code.ts';
import { classifyEphemeralOwner } from '#core/model/create-mode.ts';
import { OpCode } from '#core/wire/op-code.ts';
import { getRequiredPerms } from '#core/wire/operation.ts';
import { DELETE_OPERATION, type DeleteRequest } from '#core/wire/operations/delete.ts';
import type { NodeSummary } from '../../tree/tree-reader.ts';
import type { TxnBody } from '../../txn/transaction.ts';
import {
  assertAccessAllowed,
  assertSessionValid,
  isSpecialPath,
  checkAndIncrementVersion,
  getParentPathWithoutValidation,
  type PrepRequestContext,
} from './prepare-context.ts';
import { copyNodeSummary } from './outstanding-changes.ts';
import { rejectRequest } from '../reject-request.ts';

/**
 * Validates a delete request and returns its transaction body.
 *
 * @throws KeeperError with the error code for the client if the request is rejected.
 */
export function prepareDeleteTxn(context: PrepRequestContext, request: DeleteRequest): TxnBody {
  assertSessionValid(context);
  const { path } = request;
  const parent = getValidatedParent(context, path);
  assertAccessAllowed(context, parent.acl, getRequiredPerms(DELETE_OPERATION));
  const node = context.outstanding.get(path);
  checkAndIncrementVersion(node.version, request.version);
  if (node.childCount > 0) rejectRequest(ErrorCode.NotEmpty);
  recordOutstandingZnodeDeletion(context, parent, node);
  return { type: OpCode.delete, path };
}

/**
 * Prepares the deletion of an expired container or TTL znode. The znode is checked again here, because a client may
 * have added a child or deleted the znode after it was found to be expired.
 */
export function prepareDeleteContainerTxn(context: PrepRequestContext, path: string): TxnBody {
  const parent = getValidatedParent(context, path);
  const node = context.outstanding.get(path);
  if (node.childCount > 0) rejectRequest(ErrorCode.NotEmpty);
  if (classifyEphemeralOwner(node.ephemeralOwner, context.options.extendedTypes) === 'session')
    rejectRequest(ErrorCode.BadVersion);
  recordOutstandingZnodeDeletion(context, parent, node);
  return { type: OpCode.deleteContainer, path };
}

function getValidatedParent(context: PrepRequestContext, path: string): NodeSummary {
  if (!path.includes('/') || path.includes('\0') || isSpecialPath(path)) rejectRequest(ErrorCode.BadArguments);
  return context.outstanding.get(getParentPathWithoutValidation(path));
}

/** Records the two changes of a deletion: the update of the parent, then the removal of the znode. */
export function recordOutstandingZnodeDeletion(
  context: PrepRequestContext,
  parent: NodeSummary,
  node: NodeSummary,
): void {
  const { outstanding, zxid } = context;
  const after = copyNodeSummary(parent);
  after.childCount--;
  after.pzxid = zxid;
  outstanding.update(zxid, parent, after);
  outstanding.remove(zxid, node);
}
