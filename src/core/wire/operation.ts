/**
 * Describes a protocol operation as data. The client uses its name, opcode and records. The server also uses its
 * required permission, whether it writes, and its label in `cons`.
 */

import type { Perm } from '../model/acl.ts';
import type { Codec } from './jute/codec.ts';

/** Whether the permission is checked against the ACL of the znode itself or of its parent. */
export type PermissionNode = 'node' | 'parent';

export interface Permission {
  /** Any one of these permissions is sufficient. */
  readonly anyOf: readonly Perm[];
  readonly on: PermissionNode;
}

export interface Operation<Req = unknown, Res = unknown, Code extends number = number> {
  /** The name in Apache's ZooDefs.OpCode. */
  readonly name: string;
  readonly code: Code;
  /** The codec of the request body, or null if the request has none. */
  readonly request: Codec<Req> | null;
  /** The codec of the reply body, or null if the reply has none. */
  readonly response: Codec<Res> | null;
  /** Whether the operation creates a transaction. */
  readonly writes: boolean;
  /** The required permission, or null if the operation needs none. */
  readonly permission: Permission | null;
  /** The ZooKeeper release that introduced the operation. */
  readonly since: string;
  /** The short name that `cons` shows (lastOp in FinalRequestProcessor), or `NA` if there is none. */
  readonly label: string;
}

/** Returns the permissions as a bit mask, of which any one is sufficient. It is 0 if no permission is required. */
export function permsOf({ permission }: Pick<Operation, 'permission'>): number {
  return permission?.anyOf.reduce((bits, perm) => bits | perm, 0) ?? 0;
}

/** An identity function that preserves the exact request, response and opcode types of an operation. */
export function operation<Req, Res, const Code extends number>(
  op: Operation<Req, Res, Code>,
): Operation<Req, Res, Code> {
  return op;
}
