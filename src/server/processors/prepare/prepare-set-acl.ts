/**
 * Prepares a setACL request. The expected version is compared with the znode's aversion
 * (PrepRequestProcessor.pRequest2Txn).
 */

import { OpCode } from '#core/wire/op-code.ts';
import { getRequiredPerms } from '#core/wire/operation.ts';
import { SET_ACL_OPERATION, type SetAclRequest } from '#core/wire/operations/set-acl.ts';
import type { TxnBody } from '../../txn/transaction.ts';
import {
  assertAccessAllowed,
  assertPathValid,
  assertSessionValid,
  resolveRequestedAcl,
  checkAndIncrementVersion,
  type PrepRequestContext,
} from './prepare-context.ts';
import { copyNodeSummary } from './outstanding-changes.ts';

/**
 * Validates a setACL request and returns its transaction body.
 *
 * @throws KeeperError with the error code for the client if the request is rejected.
 */
export function prepareSetAclTxn(context: PrepRequestContext, request: SetAclRequest): TxnBody {
  assertSessionValid(context);
  const { path } = request;
  assertPathValid(path);

  const acl = resolveRequestedAcl(context, request.acl);
  const node = context.outstanding.get(path);
  assertAccessAllowed(context, node.acl, getRequiredPerms(SET_ACL_OPERATION));
  const version = checkAndIncrementVersion(node.aversion, request.version);

  const after = copyNodeSummary(node);
  after.acl = acl;
  after.aversion = version;
  context.outstanding.update(context.zxid, node, after);
  return { type: OpCode.setAcl, path, acl, version };
}
