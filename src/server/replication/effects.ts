/**
 * The effects that the replication state machines return. The caller must perform them in the order of their fields. A
 * transaction is first queued for the disk, then sent to other servers, and then applied.
 */

import type { Transaction } from '../txn/transaction.ts';
import type { ForwardedRequest, LeaderMessage, LearnerMessage, LearnerLinkId } from './messages.ts';

/**
 * An asynchronous disk operation. Work that depends on it waits until the state machine receives a `done` input with
 * the same task object.
 */
export type ReplicationDiskTask =
  | { readonly kind: 'saveAcceptedEpoch'; readonly epoch: number }
  /** Writes the current epoch, after all earlier transactions have become durable. */
  | { readonly kind: 'saveCurrentEpoch'; readonly epoch: number }
  /**
   * On the leader, reads the log from the newest transaction at or before `from`. The result is empty if the log does
   * not go back that far.
   */
  | { readonly kind: 'readLog'; readonly link: LearnerLinkId; readonly from: bigint }
  /** On a learner, removes all transactions after `zxid` from the log, the snapshots and the tree. */
  | { readonly kind: 'truncate'; readonly zxid: bigint }
  /** On a learner, replaces the whole state with the received snapshot, in memory and on disk. */
  | { readonly kind: 'install'; readonly zxid: bigint };

/** An event that the leader state machine reports to the server that runs it (its host). */
export type LeaderEvent =
  /** The epoch is established and the tree is at `zxid`, so the server can start serving clients. */
  | { readonly kind: 'serve'; readonly epoch: number; readonly zxid: bigint }
  /** A learner has forwarded a request. The host must prepare a transaction and submit it as `propose`. */
  | { readonly kind: 'forwarded'; readonly link: LearnerLinkId; readonly request: ForwardedRequest }
  /** A learner has reported activity on these sessions. */
  | { readonly kind: 'touched'; readonly sessions: readonly { readonly id: bigint; readonly timeoutMs: number }[] }
  /** A learner asks whether a session is alive. The host must respond with a `revalidated` input. */
  | {
      readonly kind: 'revalidate';
      readonly link: LearnerLinkId;
      readonly sessionId: bigint;
      readonly timeoutMs: number;
    }
  /** A reconfiguration has been committed. */
  | { readonly kind: 'activate'; readonly txn: Transaction; readonly designatedLeader: bigint }
  /** The server can now reply to the oldest `count` sync requests from its own clients. */
  | { readonly kind: 'synced'; readonly count: number };

/**
 * A transaction to apply or an event to handle on the leader. Steps must run in order, so that a sync reply comes after
 * earlier commits and before later ones.
 */
export type LeaderStep =
  { readonly kind: 'apply'; readonly txn: Transaction } | { readonly kind: 'event'; readonly event: LeaderEvent };

export interface LeaderEffects {
  readonly persist: readonly Transaction[];
  readonly tasks: readonly ReplicationDiskTask[];
  readonly send: readonly { readonly link: LearnerLinkId; readonly message: LeaderMessage }[];
  readonly steps: readonly LeaderStep[];
  /** The links that the host must close. A link that closes for another reason is reported with `linkClosed`. */
  readonly close: readonly LearnerLinkId[];
  /** The reason why this server has stopped leading and must start a new election, or null if it still leads. */
  readonly ended: string | null;
}

/** An event that the learner state machine reports to the server that runs it (its host). */
export type LearnerEvent =
  /** The learner is synchronized, so the server can start serving clients. */
  | { readonly kind: 'serve'; readonly epoch: number }
  /**
   * The server can now reply to the oldest forwarded sync request, because all earlier transactions have been applied.
   */
  | { readonly kind: 'synced' }
  | { readonly kind: 'revalidated'; readonly sessionId: bigint; readonly valid: boolean }
  /** The leader has sent its configuration, which becomes the last seen configuration. */
  | { readonly kind: 'configSeen'; readonly config: string }
  /** A reconfiguration has been proposed, and becomes the last seen configuration. */
  | { readonly kind: 'configProposed'; readonly txn: Transaction }
  /** A reconfiguration has been committed. */
  | { readonly kind: 'activate'; readonly txn: Transaction; readonly designatedLeader: bigint };

/**
 * A transaction to apply or an event to handle on a learner. Steps must run in the order of the leader's messages,
 * because they may depend on each other.
 */
export type LearnerStep =
  { readonly kind: 'apply'; readonly txn: Transaction } | { readonly kind: 'event'; readonly event: LearnerEvent };

export interface LearnerEffects {
  readonly persist: readonly Transaction[];
  readonly tasks: readonly ReplicationDiskTask[];
  readonly send: readonly LearnerMessage[];
  readonly steps: readonly LearnerStep[];
  /** The reason why this server has stopped following and must start a new election, or null if it still follows. */
  readonly ended: string | null;
}
