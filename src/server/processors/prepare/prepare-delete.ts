/** delete, and deleteContainer, which only the server asks of itself (PrepRequestProcessor.pRequest2Txn). */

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

/** @throws KeeperError what the client is told */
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

/** A container or TTL node whose time has come; it may have got a child, or be gone, since it was chosen. */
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

/** Both records of a removal: the parent's, then the node's. */
export function removeNode(context: PrepareContext, parent: NodeSummary, node: NodeSummary): void {
  const { outstanding, zxid } = context;
  const after = draftOf(parent);
  after.childCount--;
  after.pzxid = zxid;
  outstanding.update(zxid, parent, after);
  outstanding.remove(zxid, node);
}
