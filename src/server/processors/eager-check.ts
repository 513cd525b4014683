/**
 * Checks a write against the ACLs before it is forwarded to the leader and consumes a transaction (enableEagerACLCheck,
 * ZooKeeperServer.authWriteRequest). The check uses the local tree, which may not reflect the session's pending writes
 * yet. It returns an error code, or null to let the leader decide.
 */

import { ErrorCode } from '../../core/model/error-code.ts';
import type { Acl } from '../../core/model/acl.ts';
import { WireError } from '../../core/model/errors.ts';
import type { Codec } from '../../core/wire/jute/codec.ts';
import { permsOf } from '../../core/wire/operation.ts';
import { create } from '../../core/wire/operations/create.ts';
import { create2 } from '../../core/wire/operations/create2.ts';
import { deleteNode } from '../../core/wire/operations/delete.ts';
import { setAcl } from '../../core/wire/operations/set-acl.ts';
import { setData } from '../../core/wire/operations/set-data.ts';
import type { TreeReader } from '../tree/tree-reader.ts';
import type { AccessControl } from './auth/access-control.ts';
import { decodeBody, isSpecialPath, rawParent } from './prepare/prepare-context.ts';
import type { Request } from './request.ts';

/**
 * As in Apache's server, only these operations are checked. Their required permissions come from the operation table.
 */
const LOOKED_AT = new Map(
  [create, create2, deleteNode, setData, setAcl].map((operation) => [
    operation.code as number,
    {
      permission: operation.permission,
      request: operation.request as Codec<{ readonly path: string; readonly acl?: readonly Acl[] | null }>,
    },
  ]),
);

/** The permissions that a request needs on a znode, and the ACL that it wants to store, if any. */
interface Wanted {
  readonly path: string;
  readonly perms: number;
  readonly acl?: readonly Acl[] | null;
}

/** Returns whether the eager ACL check rejected the request. Other early rejections use different error codes. */
export function isEagerRefusal({ refusal }: Request): boolean {
  return refusal === ErrorCode.NoAuth || refusal === ErrorCode.InvalidAcl;
}

export function eagerRefusal(request: Request, tree: TreeReader, access: AccessControl): ErrorCode | null {
  const wanted = wantedBy(request);
  if (wanted === null) return null;
  if (wanted.acl !== undefined && access.fixup(wanted.acl, request.identities) === null) return ErrorCode.InvalidAcl;
  const node = tree.node(wanted.path);
  if (node === undefined || access.allows(node.acl, wanted.perms, request.identities)) return null;
  return ErrorCode.NoAuth;
}

function wantedBy(request: Request): Wanted | null {
  const operation = LOOKED_AT.get(request.type);
  if (operation === undefined) return null;
  try {
    const { path, ...rest } = decodeBody(operation.request, request);
    const wanted = { perms: permsOf(operation), ...('acl' in rest ? { acl: rest.acl } : {}) };
    if (operation.permission?.on !== 'parent') return { path, ...wanted };
    return isOdd(path) ? null : { path: rawParent(path), ...wanted };
  } catch (error) {
    if (error instanceof WireError) return null;
    throw error;
  }
}

/**
 * Returns whether the path has no parent whose ACL could be checked (PrepRequestProcessor.getParentPathAndValidate).
 */
function isOdd(path: string): boolean {
  return !path.includes('/') || path.includes('\0') || isSpecialPath(path);
}
