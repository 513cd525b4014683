/**
 * Defines the interface of a server role (standalone, leader or learner). A role returns effects, which the caller must
 * perform in this order: `persist`, `send`, `apply`, `answer`.
 */

import type { ServerRequest } from '../processors/server-request.ts';
import type { Transaction } from '../txn/transaction.ts';

/** A committed transaction that is ready to be applied. */
export interface CommittedWrite {
  readonly txn: Transaction;
  /**
   * The client request on this server that is waiting for the transaction. Null if the request was sent to another
   * server.
   */
  readonly request: ServerRequest | null;
  /**
   * The read requests of the same session that were waiting for this write. They run immediately after this write,
   * before the next transaction is applied.
   */
  readonly released: readonly ServerRequest[];
}

/** A message from this server's role to other ensemble members. The class LeaderEpochRunner or LearnerRoleForEpoch sends it. */
export type ServerRoleOutboundMessage =
  /** On the leader, proposes a transaction. */
  | { readonly kind: 'propose'; readonly txn: Transaction }
  /**
   * Sent on the leader for a client's sync request. It asks for `onSyncReady` to be called after all earlier proposals
   * have been applied.
   */
  | { readonly kind: 'sync' }
  /** On a learner, forwards a write or a sync to the leader. */
  | { readonly kind: 'forward'; readonly request: ServerRequest };

export interface ServerRoleEffects {
  readonly persist: readonly Transaction[];
  readonly send: readonly ServerRoleOutboundMessage[];
  readonly apply: readonly CommittedWrite[];
  /** The requests that can get their reply immediately. */
  readonly answer: readonly ServerRequest[];
}

/** An event that a server role (standalone, leader or learner) processes. */
export type ServerRoleInputEvent =
  | { readonly kind: 'request'; readonly request: ServerRequest; readonly wallMs: number; readonly monotonicMs: number }
  /** All transactions up to this zxid are on disk. */
  | { readonly kind: 'durable'; readonly zxid: bigint }
  /** The transaction with this zxid has been applied to the tree. */
  | { readonly kind: 'applied'; readonly zxid: bigint };

/**
 * Determines how a server processes requests, either standalone or as part of a quorum. A role performs no I/O itself.
 * It only returns effects, which describe the I/O that the caller must perform.
 */
export interface ServerRole {
  step(input: ServerRoleInputEvent): ServerRoleEffects;
  /** The number of accepted requests that have no reply yet. */
  readonly pending: number;
  /** The mode that `srvr` reports. */
  readonly mode: string;
}

const NONE: readonly never[] = [];

export const NO_ROLE_EFFECTS: ServerRoleEffects = { persist: NONE, send: NONE, apply: NONE, answer: NONE };
