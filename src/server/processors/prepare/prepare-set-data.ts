/** Prepares a setData request (PrepRequestProcessor.pRequest2Txn). */

import { permsOf } from '../../../core/wire/operation.ts';
import { setData, type SetDataRequest } from '../../../core/wire/operations/set-data.ts';
import type { TxnBody } from '../../txn/transaction.ts';
import { checkAccess, checkPath, checkSession, nextVersion, type PrepareContext } from './prepare-context.ts';
import { draftOf } from './outstanding-changes.ts';
import { checkQuota } from './quota-check.ts';
import { validateQuotaNode } from './quota-validation.ts';

/** @throws KeeperError with the error code for the client if the request is rejected. */
export function prepareSetData(context: PrepareContext, wanted: SetDataRequest): TxnBody {
  checkSession(context);
  const { path, data } = wanted;
  checkPath(path);
  const node = context.outstanding.get(path);
  checkAccess(context, node.acl, permsOf(setData));
  validateQuotaNode(path, data);
  checkQuota(context, path, (data?.length ?? 0) - node.dataBytes, 0);
  const version = nextVersion(node.version, wanted.version);
  const { outstanding, zxid, timeMs } = context;
  const after = draftOf(node);
  after.dataBytes = data?.length ?? 0;
  after.content = outstanding.contentOf(path, data);
  after.version = version;
  after.mtime = timeMs;
  after.mzxid = zxid;
  outstanding.update(zxid, node, after);
  return { type: 5, path, data, version };
}
