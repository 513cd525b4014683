/**
 * Checks a write against the ACLs before it is forwarded to the leader and consumes a transaction (enableEagerACLCheck,
 * ZooKeeperServer.authWriteRequest). The check uses the local tree, which may not reflect the session's pending writes
 * yet. It returns an error code, or null to let the leader decide.
 */

import { ErrorCode } from '../../core/model/error-code.ts';
import type { Acl } from '../../core/model/acl.ts';
import { WireError } from '../../core/model/errors.ts';
import type { JuteCodec } from '../../core/wire/jute/codec.ts';
import { getRequiredPerms } from '../../core/wire/operation.ts';
import { CREATE_OPERATION } from '../../core/wire/operations/create.ts';
import { CREATE2_OPERATION } from '../../core/wire/operations/create2.ts';
import { DELETE_OPERATION } from '../../core/wire/operations/delete.ts';
import { SET_ACL_OPERATION } from '../../core/wire/operations/set-acl.ts';
import { SET_DATA_OPERATION } from '../../core/wire/operations/set-data.ts';
import type { TreeReader } from '../tree/tree-reader.ts';
import type { AccessControl } from './auth/access-control.ts';
import { decodeRequestBody, isSpecialPath, getParentPathWithoutValidation } from './prepare/prepare-context.ts';
import type { ServerRequest } from './server-request.ts';

/**
 * As in Apache's server, only these operations are checked. Their required permissions come from the operation table.
 */
const CHECKED_OPERATIONS = new Map(
  [CREATE_OPERATION, CREATE2_OPERATION, DELETE_OPERATION, SET_DATA_OPERATION, SET_ACL_OPERATION].map((operation) => [
    operation.code as number,
    {
      permission: operation.permission,
      request: operation.request as JuteCodec<{ readonly path: string; readonly acl?: readonly Acl[] | null }>,
    },
  ]),
);

/** The permissions that a request needs on a znode, and the ACL that it wants to store, if any. */
interface RequiredAccess {
  readonly path: string;
  readonly perms: number;
  readonly acl?: readonly Acl[] | null;
}

/** Returns whether the eager ACL check rejected the request. Other early rejections use different error codes. */
export function isRejectedByEagerAclCheck({ refusal }: ServerRequest): boolean {
  return refusal === ErrorCode.NoAuth || refusal === ErrorCode.InvalidAcl;
}

export function checkAclEagerly(request: ServerRequest, tree: TreeReader, access: AccessControl): ErrorCode | null {
  const required = getRequiredAccess(request);
  if (required === null) return null;
  if (required.acl !== undefined && access.fixup(required.acl, request.identities) === null)
    return ErrorCode.InvalidAcl;
  const node = tree.node(required.path);
  if (node === undefined || access.allows(node.acl, required.perms, request.identities)) return null;
  return ErrorCode.NoAuth;
}

function getRequiredAccess(request: ServerRequest): RequiredAccess | null {
  const operation = CHECKED_OPERATIONS.get(request.type);
  if (operation === undefined) return null;
  try {
    const { path, ...rest } = decodeRequestBody(operation.request, request);
    const required = { perms: getRequiredPerms(operation), ...('acl' in rest ? { acl: rest.acl } : {}) };
    if (operation.permission?.on !== 'parent') return { path, ...required };
    return hasNoValidParent(path) ? null : { path: getParentPathWithoutValidation(path), ...required };
  } catch (error) {
    if (error instanceof WireError) return null;
    throw error;
  }
}

/**
 * Returns whether the path has no parent whose ACL could be checked (PrepRequestProcessor.getParentPathAndValidate).
 */
function hasNoValidParent(path: string): boolean {
  return !path.includes('/') || path.includes('\0') || isSpecialPath(path);
}
