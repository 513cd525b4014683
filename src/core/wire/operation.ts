/**
 * Operations are data: number, records, whether it writes, the permission it needs. The client takes names, numbers and
 * records from here, and the server what it asks of ACLs, what makes a transaction, and what `cons` calls it.
 */

import type { Perm } from '../model/acl.ts';
import type { Codec } from './jute/codec.ts';

/** Which node's ACL is asked. */
export type PermissionNode = 'node' | 'parent';

export interface Permission {
  /** Any one of these is enough. */
  readonly anyOf: readonly Perm[];
  readonly on: PermissionNode;
}

export interface Operation<Req = unknown, Res = unknown, Code extends number = number> {
  /** As in Apache's ZooDefs.OpCode. */
  readonly name: string;
  readonly code: Code;
  /** null: the request has no body. */
  readonly request: Codec<Req> | null;
  /** null: the reply has no body. */
  readonly response: Codec<Res> | null;
  /** Whether it makes a transaction. */
  readonly writes: boolean;
  /** null: any connection may. */
  readonly permission: Permission | null;
  /** The release it came with. */
  readonly since: string;
  /** What `cons` calls it (the lastOp of FinalRequestProcessor); `NA` where it has no name there. */
  readonly label: string;
}

/** The permissions as bits, any of which is enough; 0 where none is asked for. */
export function permsOf({ permission }: Pick<Operation, 'permission'>): number {
  return permission?.anyOf.reduce((bits, perm) => bits | perm, 0) ?? 0;
}

/** Keeps the exact types of the records of one operation. */
export function operation<Req, Res, const Code extends number>(
  op: Operation<Req, Res, Code>,
): Operation<Req, Res, Code> {
  return op;
}
