/**
 * Prepares a reconfig request, which writes a new ensemble configuration to /zookeeper/config
 * (PrepRequestProcessor.pRequest2Txn).
 */

import { ErrorCode } from '#core/model/error-code.ts';
import { CONFIG_NODE_PATH } from '#core/model/znode-path.ts';
import { OpCode } from '#core/wire/op-code.ts';
import { getRequiredPerms } from '#core/wire/operation.ts';
import { RECONFIG_OPERATION, type ReconfigRequest } from '#core/wire/operations/reconfig.ts';
import type { TxnBody } from '../../txn/transaction.ts';
import { assertAccessAllowed, assertSessionValid, type PrepRequestContext } from './prepare-context.ts';
import { copyNodeSummary } from './outstanding-changes.ts';
import { rejectRequest } from '../reject-request.ts';

/** The config znode always has this version. The configuration's own version is stored in the znode's data. */
const CONFIG_ZNODE_VERSION = -1;

/**
 * Validates a reconfig request and returns its transaction body.
 *
 * @throws KeeperError with the error code for the client if the request is rejected.
 */
export function prepareReconfigTxn(context: PrepRequestContext, request: ReconfigRequest): TxnBody {
  if (!context.options.reconfigEnabled) return rejectRequest(ErrorCode.ReconfigDisabled);
  assertSessionValid(context);

  const { reconfigure, outstanding, zxid, timeMs } = context;
  if (reconfigure === undefined) return rejectRequest(ErrorCode.Unimplemented);
  const data = reconfigure(request, zxid);
  const node = outstanding.get(CONFIG_NODE_PATH);
  assertAccessAllowed(context, node.acl, getRequiredPerms(RECONFIG_OPERATION));

  const after = copyNodeSummary(node);
  after.dataBytes = data.length;
  after.content = outstanding.computeContentChecksum(CONFIG_NODE_PATH, data);
  after.version = CONFIG_ZNODE_VERSION;
  after.mzxid = zxid;
  after.mtime = timeMs;
  outstanding.update(zxid, node, after);

  return { type: OpCode.reconfig, path: CONFIG_NODE_PATH, data, version: CONFIG_ZNODE_VERSION };
}
