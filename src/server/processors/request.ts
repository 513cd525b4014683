/** What a client, or the server itself, asks for: the input of every stage after admission. */

import type { Id } from '../../core/model/acl.ts';
import type { ErrorCode } from '../../core/model/error-code.ts';
import { Op, OPERATIONS } from '../../core/wire/operations.ts';
import type { ConnectionKey } from '../watches/watch-managers.ts';

export { Op };

export interface Request {
  /** Where the answer goes; null for what the server asks of itself (expiry, container cleanup). */
  readonly connection: ConnectionKey | null;
  /** 0 for the server itself. */
  readonly sessionId: bigint;
  readonly cxid: number;
  readonly type: number;
  /** The request's record as it came, not decoded: a bad one is answered by the stage that needs it. */
  readonly body: Uint8Array;
  /** Who the connection had proved to be when the request came. */
  readonly identities: readonly Id[];
  /** On the monotonic clock, ms. */
  readonly receivedMs: number;
  /** Which server of the ensemble the client is connected to: the leader's number of its link; 0 or none for this one. */
  readonly owner?: number;
  /** Set when it is turned away, and only waits for its turn to be told so. */
  readonly refusal?: ErrorCode;
  /** It opens or closes a session of which only this server knows: no transaction comes of it. */
  readonly local?: boolean;
  /** What the creation of an ephemeral node comes to: its session is a local one, and must stay one. */
  readonly ephemeralRefusal?: ErrorCode;
}

/** What makes a transaction: what the table of operations says, and the server's own. */
const WRITES: ReadonlySet<number> = new Set([
  ...[...OPERATIONS.values()].filter(({ writes }) => writes).map(({ code }) => code),
  Op.deleteContainer,
]);

/** True for what makes a transaction. */
export function isWrite(type: number): boolean {
  return WRITES.has(type);
}

/** Whether a transaction will come of it (CommitProcessor.needCommit): not of what is turned away before, nor of local sessions. */
export function needsCommit({ type, refusal, local }: Request): boolean {
  return WRITES.has(type) && refusal === undefined && local !== true;
}
