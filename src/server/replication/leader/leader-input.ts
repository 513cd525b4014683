/** The options and the inputs of the leader state machine. */

import type { Transaction } from '../../txn/transaction.ts';
import type { ReplicationDiskTask } from '../effects.ts';
import type { LearnerMessage, LearnerConnectionId, QuorumRule } from '../messages.ts';
import type { CommittedLog } from './committed-log.ts';
import type { LearnerLivenessOptions } from './learner-liveness.ts';

export interface LeaderOptions extends LearnerLivenessOptions {
  readonly sid: bigint;
  readonly rule: QuorumRule;
  /**
   * Gives the leader access to the ensemble configuration, which a reconfig can change. Absent if the configuration can
   * never change.
   */
  readonly reconfiguration?: LeaderReconfigHooks;
  /** The version of the active configuration at the start of the epoch. A learner with a later version is rejected. */
  readonly configVersion: bigint;
  /** Returns the configuration text to send with NEWLEADER in the given epoch. */
  readonly configText: (epoch: number) => string;
  readonly acceptedEpoch: number;
  readonly currentEpoch: number;
  /** The zxid of the last logged transaction. All logged transactions have been applied to the tree. */
  readonly lastZxid: bigint;
  readonly committedLog: CommittedLog;
  /** Whether learners may be synchronized from the log on disk. It is false if snapshotSizeFactor is negative. */
  readonly diskSyncAllowed: boolean;
  readonly forceSnapshot: boolean;
  /** The limits on concurrent SNAP and DIFF syncs. When a limit is reached, the leader rejects further observers. */
  readonly syncsMax: { readonly snap: number; readonly diff: number };
}

/** Gives the leader access to a configuration that can change during its epoch. */
export interface LeaderReconfigHooks {
  /** Returns the version of the current configuration. */
  version(): bigint;
  /**
   * Returns the quorum rules of the active configuration and, during a reconfig, of the pending configuration. A commit
   * needs a quorum under each rule.
   */
  rules(): readonly QuorumRule[];
  /**
   * Returns the id of the server that leads after this reconfiguration.
   *
   * @param acked The last zxid that each server has logged.
   */
  designate(txn: Transaction, acked: ReadonlyMap<bigint, bigint>): bigint;
}

/**
 * Returns the quorum rules of the active configuration and, during a reconfig, of the pending configuration. A commit
 * needs a quorum under each rule.
 */
export function getRequiredQuorumRules({ reconfiguration, rule }: LeaderOptions): readonly QuorumRule[] {
  return reconfiguration?.rules() ?? [rule];
}

export type LeaderStateMachineInput =
  | { readonly kind: 'start'; readonly nowMs: number }
  | {
      readonly kind: 'message';
      readonly link: LearnerConnectionId;
      readonly message: LearnerMessage;
      readonly nowMs: number;
    }
  | { readonly kind: 'linkClosed'; readonly link: LearnerConnectionId }
  /** A learner has received more of the snapshot that is being sent to it. */
  | { readonly kind: 'progress'; readonly link: LearnerConnectionId; readonly nowMs: number }
  /** A prepared transaction to propose. Transactions must arrive in zxid order. */
  | { readonly kind: 'propose'; readonly txn: Transaction }
  /** A sync request from a learner's client or, if `link` is null, from a local client. */
  | { readonly kind: 'sync'; readonly link: LearnerConnectionId | null; readonly nowMs: number }
  | {
      readonly kind: 'revalidated';
      readonly link: LearnerConnectionId;
      readonly sessionId: bigint;
      readonly valid: boolean;
    }
  | { readonly kind: 'durable'; readonly zxid: bigint }
  /** The configuration from the last `activate` event is now active. */
  | { readonly kind: 'activated' }
  | { readonly kind: 'done'; readonly task: ReplicationDiskTask; readonly txns?: readonly Transaction[] }
  /** The timer has fired, which happens every half tick. */
  | { readonly kind: 'tick'; readonly nowMs: number };
