/** A request from a client or from the server itself, as it passes through the request processors. */

import type { Id } from '../../core/model/acl.ts';
import type { ErrorCode } from '../../core/model/error-code.ts';
import { OpCode } from '../../core/wire/op-code.ts';
import { OPERATIONS_BY_CODE } from '../../core/wire/operations.ts';
import type { ClientConnectionId } from '../watches/server-watches.ts';

export interface ServerRequest {
  /**
   * The connection that receives the reply, or null for an internal request such as session expiry or container
   * cleanup.
   */
  readonly connection: ClientConnectionId | null;
  /** The session id, or 0 for a request that the server makes on its own behalf. */
  readonly sessionId: bigint;
  readonly cxid: number;
  readonly type: number;
  /**
   * The request body, not yet decoded. If the body is malformed, the request processor that decodes it reports the
   * error.
   */
  readonly body: Uint8Array;
  /** The identities that the connection had when the request arrived. */
  readonly identities: readonly Id[];
  /** The monotonic time at which the request arrived. */
  readonly receivedMs: number;
  /**
   * Identifies the server that the client is connected to. For a client of a learner, the value is the id of the
   * learner's link to the leader. For a client of this server, it is 0 or absent.
   */
  readonly owner?: number;
  /** The error code of a request that has already been rejected and is queued only to keep replies in order. */
  readonly refusal?: ErrorCode;
  /** Whether the request opens or closes a local session, which needs no transaction. */
  readonly local?: boolean;
  /**
   * The error code to return if this request creates an ephemeral znode. It is set if the session is local and cannot
   * be upgraded to a global session.
   */
  readonly ephemeralRefusal?: ErrorCode;
}

/** The opcodes that create a transaction: the writes in the operation table, plus the internal deleteContainer. */
const WRITE_OPCODES: ReadonlySet<number> = new Set([
  ...[...OPERATIONS_BY_CODE.values()].filter(({ writes }) => writes).map(({ code }) => code),
  OpCode.deleteContainer,
]);

/** Returns whether requests with this opcode create a transaction. */
export function isWriteOpcode(type: number): boolean {
  return WRITE_OPCODES.has(type);
}

/**
 * Returns whether the request results in a transaction (CommitProcessor.needCommit). It is false for reads, for
 * requests that were already rejected, and for opening or closing a local session.
 */
export function needsCommit({ type, refusal, local }: ServerRequest): boolean {
  return WRITE_OPCODES.has(type) && refusal === undefined && local !== true;
}
