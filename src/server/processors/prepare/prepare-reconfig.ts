/**
 * Prepares a reconfig request, which writes a new ensemble configuration to /zookeeper/config
 * (PrepRequestProcessor.pRequest2Txn).
 */

import { ErrorCode } from '../../../core/model/error-code.ts';
import { CONFIG_PATH } from '../../../core/model/zpath.ts';
import { permsOf } from '../../../core/wire/operation.ts';
import { reconfig, type ReconfigRequest } from '../../../core/wire/operations/reconfig.ts';
import type { TxnBody } from '../../txn/transaction.ts';
import { checkAccess, checkSession, type PrepareContext } from './prepare-context.ts';
import { draftOf } from './outstanding-changes.ts';
import { refuse } from '../refusal.ts';

/** The config znode always has this version. The configuration's own version is stored in the znode's data. */
const NODE_VERSION = -1;

/** @throws KeeperError with the error code for the client if the request is rejected. */
export function prepareReconfig(context: PrepareContext, wanted: ReconfigRequest): TxnBody {
  if (!context.options.reconfigEnabled) return refuse(ErrorCode.ReconfigDisabled);
  checkSession(context);
  const { reconfigure, outstanding, zxid, timeMs } = context;
  if (reconfigure === undefined) return refuse(ErrorCode.Unimplemented);
  const data = reconfigure(wanted, zxid);
  const node = outstanding.get(CONFIG_PATH);
  checkAccess(context, node.acl, permsOf(reconfig));
  const after = draftOf(node);
  after.dataBytes = data.length;
  after.content = outstanding.contentOf(CONFIG_PATH, data);
  after.version = NODE_VERSION;
  after.mzxid = zxid;
  after.mtime = timeMs;
  outstanding.update(zxid, node, after);
  return { type: 16, path: CONFIG_PATH, data, version: NODE_VERSION };
}
