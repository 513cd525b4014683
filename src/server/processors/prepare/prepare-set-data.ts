/** Prepares a setData request (PrepRequestProcessor.pRequest2Txn). */

import { OpCode } from '#core/wire/op-code.ts';
import { getRequiredPerms } from '#core/wire/operation.ts';
import { SET_DATA_OPERATION, type SetDataRequest } from '#core/wire/operations/set-data.ts';
import type { TxnBody } from '../../txn/transaction.ts';
import {
  assertAccessAllowed,
  assertPathValid,
  assertSessionValid,
  checkAndIncrementVersion,
  type PrepRequestContext,
} from './prepare-context.ts';
import { copyNodeSummary } from './outstanding-changes.ts';
import { checkQuota } from './quota-check.ts';
import { validateQuotaNode } from './quota-validation.ts';

/**
 * Validates a setData request and returns its transaction body.
 *
 * @throws KeeperError with the error code for the client if the request is rejected.
 */
export function prepareSetDataTxn(context: PrepRequestContext, request: SetDataRequest): TxnBody {
  assertSessionValid(context);
  const { path, data } = request;
  assertPathValid(path);

  const node = context.outstanding.get(path);
  assertAccessAllowed(context, node.acl, getRequiredPerms(SET_DATA_OPERATION));
  validateQuotaNode(path, data);
  checkQuota(context, path, (data?.length ?? 0) - node.dataBytes, 0);
  const version = checkAndIncrementVersion(node.version, request.version);

  const { outstanding, zxid, timeMs } = context;
  const after = copyNodeSummary(node);
  after.dataBytes = data?.length ?? 0;
  after.content = outstanding.computeContentChecksum(path, data);
  after.version = version;
  after.mtime = timeMs;
  after.mzxid = zxid;
  outstanding.update(zxid, node, after);
  return { type: OpCode.setData, path, data, version };
}
