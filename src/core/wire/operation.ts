/**
 * Describes a protocol operation as data. The client uses its name, opcode and records. The server also uses its
 * required permission, whether it writes, and its label in `cons`.
 */

import type { PermissionBit } from '../model/acl.ts';
import type { JuteCodec } from './jute/codec.ts';

/** Whether the permission is checked against the ACL of the znode itself or of its parent. */
export type ZnodeOrParent = 'node' | 'parent';

export interface RequiredPermission {
  /** Any one of these permissions is sufficient. */
  readonly anyOf: readonly PermissionBit[];
  readonly on: ZnodeOrParent;
}

export interface WireOperation<Req = unknown, Res = unknown, Code extends number = number> {
  /** The name in Apache's ZooDefs.OpCode. */
  readonly name: string;
  readonly code: Code;
  /** The codec of the request body, or null if the request has none. */
  readonly request: JuteCodec<Req> | null;
  /** The codec of the reply body, or null if the reply has none. */
  readonly response: JuteCodec<Res> | null;
  /** Whether the operation creates a transaction. */
  readonly writes: boolean;
  /** The required permission, or null if the operation needs none. */
  readonly permission: RequiredPermission | null;
  /** The ZooKeeper release that introduced the operation. */
  readonly since: string;
  /** The short name that `cons` shows (lastOp in FinalRequestProcessor), or `NA` if there is none. */
  readonly label: string;
}

/**
 * Returns a bit mask of the permissions that allow the operation. The session needs only one of them. Returns 0 if the
 * operation requires no permission.
 */
export function getRequiredPerms({ permission }: Pick<WireOperation, 'permission'>): number {
  return permission?.anyOf.reduce((bits, perm) => bits | perm, 0) ?? 0;
}

/** An identity function that preserves the exact request, response and opcode types of an operation. */
export function defineOperation<Req, Res, const Code extends number>(
  op: WireOperation<Req, Res, Code>,
): WireOperation<Req, Res, Code> {
  return op;
}
