/**
 * The interface of a server role. Its effects must be performed in the order of their fields: persist, send, apply,
 * answer.
 */

import type { ServerRequest } from '../processors/server-request.ts';
import type { Transaction } from '../txn/transaction.ts';

/** A committed transaction that is ready to be applied. */
export interface CommittedWrite {
  readonly txn: Transaction;
  /** The local request that is waiting for the transaction, or null if it came from another server. */
  readonly request: ServerRequest | null;
  /** The session's reads that were waiting for this write. They run right after it, before the next commit. */
  readonly released: readonly ServerRequest[];
}

/** A message from a server role to the rest of the ensemble. LeaderEpoch or LearnerEpoch delivers it. */
export type ServerRoleOutboundMessage =
  /** On the leader, proposes a transaction. */
  | { readonly kind: 'propose'; readonly txn: Transaction }
  /** On the leader, requests a call to `onSyncReady` once all earlier proposals have been applied. */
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

/** An event that a role processes. */
export type ServerRoleInput =
  | { readonly kind: 'request'; readonly request: ServerRequest; readonly wallMs: number; readonly monotonicMs: number }
  /** All transactions up to this zxid are on disk. */
  | { readonly kind: 'durable'; readonly zxid: bigint }
  /** This transaction has been applied to the tree. */
  | { readonly kind: 'applied'; readonly zxid: bigint };

/**
 * Determines how a server processes requests, standalone or as part of a quorum. A role performs no I/O and only
 * returns effects.
 */
export interface ServerRole {
  step(input: ServerRoleInput): ServerRoleEffects;
  /** The number of accepted requests that have no reply yet. */
  readonly pending: number;
  /** The mode that `srvr` reports. */
  readonly mode: string;
}

const NONE: readonly never[] = [];

export const NO_ROLE_EFFECTS: ServerRoleEffects = { persist: NONE, send: NONE, apply: NONE, answer: NONE };
