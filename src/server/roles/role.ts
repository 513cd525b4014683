/**
 * The interface of a server role. Its effects must be performed in the order of their fields: persist, send, apply,
 * answer.
 */

import type { Request } from '../processors/request.ts';
import type { Transaction } from '../txn/transaction.ts';

/** A committed transaction that is ready to be applied. */
export interface Commit {
  readonly txn: Transaction;
  /** The local request that is waiting for the transaction, or null if it came from another server. */
  readonly request: Request | null;
  /** The session's reads that were waiting for this write. They are answered right after it, before the next commit. */
  readonly released: readonly Request[];
}

/** A message from a role to the rest of the ensemble. The current epoch delivers it. */
export type ToEnsemble =
  /** On the leader, proposes a transaction. */
  | { readonly kind: 'propose'; readonly txn: Transaction }
  /** On the leader, requests a call to `onSyncReady` once all earlier proposals have been applied. */
  | { readonly kind: 'sync' }
  /** On a learner, forwards a write or a sync to the leader. */
  | { readonly kind: 'forward'; readonly request: Request };

export interface Effects {
  readonly persist: readonly Transaction[];
  readonly send: readonly ToEnsemble[];
  readonly apply: readonly Commit[];
  /** The reads that can be answered immediately. */
  readonly answer: readonly Request[];
}

/** An event that a role processes. */
export type RoleInput =
  | { readonly kind: 'request'; readonly request: Request; readonly wallMs: number; readonly monotonicMs: number }
  /** All transactions up to this zxid are on disk. */
  | { readonly kind: 'durable'; readonly zxid: bigint }
  /** This transaction has been applied to the tree. */
  | { readonly kind: 'applied'; readonly zxid: bigint };

/**
 * Determines how a server processes requests, standalone or as part of a quorum. A role performs no I/O and only
 * returns effects.
 */
export interface ServerRole {
  step(input: RoleInput): Effects;
  /** The number of accepted requests that have not been answered yet. */
  readonly pending: number;
  /** The mode that `srvr` reports. */
  readonly mode: string;
}

const NONE: readonly never[] = [];

export const NO_EFFECTS: Effects = { persist: NONE, send: NONE, apply: NONE, answer: NONE };
