/** Prepares the check operation of a multi (PrepRequestProcessor.pRequest2Txn). */

import { permsOf } from '../../../core/wire/operation.ts';
import { check, type CheckVersionRequest } from '../../../core/wire/operations/check.ts';
import type { TxnBody } from '../../txn/transaction.ts';
import { checkAccess, checkPath, checkSession, nextVersion, type PrepareContext } from './prepare-context.ts';

/** @throws KeeperError with the error code for the client if the check fails. */
export function prepareCheck(context: PrepareContext, wanted: CheckVersionRequest): TxnBody {
  checkSession(context);
  const { path } = wanted;
  checkPath(path);
  const node = context.outstanding.get(path);
  checkAccess(context, node.acl, permsOf(check));
  return { type: 13, path, version: nextVersion(node.version, wanted.version) };
}
