/**
 * Prepares a setACL request. The expected version is compared with the znode's aversion
 * (PrepRequestProcessor.pRequest2Txn).
 */

import { permsOf } from '../../../core/wire/operation.ts';
import { setAcl, type SetAclRequest } from '../../../core/wire/operations/set-acl.ts';
import type { TxnBody } from '../../txn/transaction.ts';
import { checkAccess, checkPath, checkSession, fixedAcl, nextVersion, type PrepareContext } from './prepare-context.ts';
import { draftOf } from './outstanding-changes.ts';

/** @throws KeeperError with the error code for the client if the request is rejected. */
export function prepareSetAcl(context: PrepareContext, wanted: SetAclRequest): TxnBody {
  checkSession(context);
  const { path } = wanted;
  checkPath(path);
  const acl = fixedAcl(context, wanted.acl);
  const node = context.outstanding.get(path);
  checkAccess(context, node.acl, permsOf(setAcl));
  const version = nextVersion(node.aversion, wanted.version);
  const after = draftOf(node);
  after.acl = acl;
  after.aversion = version;
  context.outstanding.update(context.zxid, node, after);
  return { type: 7, path, acl, version };
}
