/**
 * Prepares delete requests, and the deleteContainer requests that only the server itself issues
 * (PrepRequestProcessor.pRequest2Txn).
 */

import { ErrorCode } from '../../../core/model/error-code.ts';
import { ownerKind } from '../../../core/model/create-mode.ts';
import { permsOf } from '../../../core/wire/operation.ts';
import { deleteNode, type DeleteRequest } from '../../../core/wire/operations/delete.ts';
import type { NodeSummary } from '../../tree/tree-reader.ts';
import type { TxnBody } from '../../txn/transaction.ts';
import {
  checkAccess,
  checkSession,
  isSpecialPath,
  nextVersion,
  rawParent,
  type PrepareContext,
} from './prepare-context.ts';
import { draftOf } from './outstanding-changes.ts';
import { refuse } from '../refusal.ts';

/** @throws KeeperError with the error code for the client if the request is rejected. */
export function prepareDelete(context: PrepareContext, wanted: DeleteRequest): TxnBody {
  checkSession(context);
  const { path } = wanted;
  const parent = parentOf(context, path);
  checkAccess(context, parent.acl, permsOf(deleteNode));
  const node = context.outstanding.get(path);
  nextVersion(node.version, wanted.version);
  if (node.childCount > 0) refuse(ErrorCode.NotEmpty);
  removeNode(context, parent, node);
  return { type: 2, path };
}

/**
 * Prepares the deletion of an expired container or TTL znode. The znode may have gained a child or been deleted since
 * it was selected.
 */
export function prepareDeleteContainer(context: PrepareContext, path: string): TxnBody {
  const parent = parentOf(context, path);
  const node = context.outstanding.get(path);
  if (node.childCount > 0) refuse(ErrorCode.NotEmpty);
  if (ownerKind(node.ephemeralOwner, context.options.extendedTypes) === 'session') refuse(ErrorCode.BadVersion);
  removeNode(context, parent, node);
  return { type: 20, path };
}

function parentOf(context: PrepareContext, path: string): NodeSummary {
  if (!path.includes('/') || path.includes('\0') || isSpecialPath(path)) refuse(ErrorCode.BadArguments);
  return context.outstanding.get(rawParent(path));
}

/** Records the two changes of a deletion: the update of the parent, then the removal of the znode. */
export function removeNode(context: PrepareContext, parent: NodeSummary, node: NodeSummary): void {
  const { outstanding, zxid } = context;
  const after = draftOf(parent);
  after.childCount--;
  after.pzxid = zxid;
  outstanding.update(zxid, parent, after);
  outstanding.remove(zxid, node);
}
