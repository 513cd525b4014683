/**
 * Defines the effects that the replication state machines return. The caller must perform the effects in the order in
 * which their fields are declared. So a transaction is first queued for the disk, then sent to other servers, and then
 * applied.
 */

import type { Transaction } from '../txn/transaction.ts';
import type { ForwardedRequest, LeaderMessage, LearnerMessage, LearnerConnectionId } from './messages.ts';

/**
 * An asynchronous disk operation that the state machine requests. When the operation has finished, the state machine
 * receives a `done` input with the same task object, and then continues the work that depends on it.
 */
export type ReplicationDiskTask =
  | { readonly kind: 'saveAcceptedEpoch'; readonly epoch: number }
  /** Writes the current epoch, after all earlier transactions have become durable. */
  | { readonly kind: 'saveCurrentEpoch'; readonly epoch: number }
  /**
   * On the leader, reads the log, starting with the last transaction whose zxid is at most `from`. The result is empty
   * if the log does not go back that far.
   */
  | { readonly kind: 'readLog'; readonly link: LearnerConnectionId; readonly from: bigint }
  /** On a learner, removes all transactions after `zxid` from the log, the snapshots and the tree. */
  | { readonly kind: 'truncate'; readonly zxid: bigint }
  /** On a learner, replaces the whole state with the received snapshot, in memory and on disk. */
  | { readonly kind: 'install'; readonly zxid: bigint };

/** An event that the leader state machine reports to its host, which is the server code that runs the state machine. */
export type LeaderEvent =
  /** The epoch is established and the tree is at `zxid`, so the server can start serving clients. */
  | { readonly kind: 'serve'; readonly epoch: number; readonly zxid: bigint }
  /**
   * A learner has forwarded a request. The caller of the state machine must prepare a transaction for it, and pass that
   * back as a `propose` input.
   */
  | { readonly kind: 'forwarded'; readonly link: LearnerConnectionId; readonly request: ForwardedRequest }
  /** A learner has reported activity on these sessions. */
  | { readonly kind: 'touched'; readonly sessions: readonly { readonly id: bigint; readonly timeoutMs: number }[] }
  /**
   * A learner asks whether a session is alive. The caller of the state machine must respond by passing it a
   * `revalidated` input.
   */
  | {
      readonly kind: 'revalidate';
      readonly link: LearnerConnectionId;
      readonly sessionId: bigint;
      readonly timeoutMs: number;
    }
  /** A reconfiguration has been committed. */
  | { readonly kind: 'activate'; readonly txn: Transaction; readonly designatedLeader: bigint }
  /** The server can now reply to the oldest `count` sync requests from its own clients. */
  | { readonly kind: 'synced'; readonly count: number };

/**
 * A transaction to apply or an event to handle on the leader. The caller must process these in order, so that the reply
 * to a sync request is sent after earlier commits and before later ones.
 */
export type LeaderTxnOrEvent =
  { readonly kind: 'apply'; readonly txn: Transaction } | { readonly kind: 'event'; readonly event: LeaderEvent };

export interface LeaderEffects {
  readonly persist: readonly Transaction[];
  readonly tasks: readonly ReplicationDiskTask[];
  readonly send: readonly { readonly link: LearnerConnectionId; readonly message: LeaderMessage }[];
  readonly steps: readonly LeaderTxnOrEvent[];
  /**
   * The learner connections that the caller must close. If a connection closes for any other reason, the caller reports
   * that with a `linkClosed` input.
   */
  readonly close: readonly LearnerConnectionId[];
  /** The reason why this server has stopped leading and must start a new election, or null if it still leads. */
  readonly ended: string | null;
}

/**
 * An event that the learner state machine reports to its host, which is the server code that runs the state machine.
 */
export type LearnerEvent =
  /** The learner is synchronized, so the server can start serving clients. */
  | { readonly kind: 'serve'; readonly epoch: number }
  /**
   * The server can now reply to the oldest forwarded sync request, because all earlier transactions have been applied.
   */
  | { readonly kind: 'synced' }
  | { readonly kind: 'revalidated'; readonly sessionId: bigint; readonly valid: boolean }
  /** The leader has sent its configuration. The learner stores it as the newest configuration that it has seen. */
  | { readonly kind: 'configSeen'; readonly config: string }
  /**
   * The leader has proposed a new configuration. The learner stores it as the newest configuration that it has seen.
   */
  | { readonly kind: 'configProposed'; readonly txn: Transaction }
  /** A reconfiguration has been committed. */
  | { readonly kind: 'activate'; readonly txn: Transaction; readonly designatedLeader: bigint };

/**
 * A transaction to apply or an event to handle on a learner. The caller must process these in the order of the leader's
 * messages, because later ones may depend on earlier ones.
 */
export type LearnerTxnOrEvent =
  { readonly kind: 'apply'; readonly txn: Transaction } | { readonly kind: 'event'; readonly event: LearnerEvent };

export interface LearnerEffects {
  readonly persist: readonly Transaction[];
  readonly tasks: readonly ReplicationDiskTask[];
  readonly send: readonly LearnerMessage[];
  readonly steps: readonly LearnerTxnOrEvent[];
  /** The reason why this server has stopped following and must start a new election, or null if it still follows. */
  readonly ended: string | null;
}
