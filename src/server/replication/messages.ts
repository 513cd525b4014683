/**
 * The decoded messages that a leader and its learners exchange (QuorumPacket). The replication state machines use only
 * these types and never see the wire encoding.
 */

import type { Id } from '../../core/model/acl.ts';
import type { Transaction } from '../txn/transaction.ts';

/** Identifies a learner connection on the leader. A learner that reconnects gets a new id. */
export type LearnerConnectionId = number;

/** A recently active session and its timeout, as reported in a learner's ping. */
export interface RecentlyActiveSession {
  readonly id: bigint;
  readonly timeoutMs: number;
}

/** A client request that a learner forwards to the leader. The body holds the client's original bytes. */
export interface ForwardedRequest {
  readonly sessionId: bigint;
  readonly cxid: number;
  readonly type: number;
  readonly body: Uint8Array;
  readonly identities: readonly Id[];
}

/** A message from a learner to the leader. */
export type LearnerMessage =
  /** FOLLOWERINFO or OBSERVERINFO, the first message. The leader rejects a configuration version newer than its own. */
  | {
      readonly kind: 'info';
      readonly sid: bigint;
      readonly observer: boolean;
      readonly acceptedEpoch: number;
      readonly configVersion: bigint;
    }
  /** ACKEPOCH. `currentEpoch` is the learner's current epoch, or -1 if it had already accepted the offered epoch. */
  | { readonly kind: 'ackEpoch'; readonly lastZxid: bigint; readonly currentEpoch: number }
  | { readonly kind: 'ack'; readonly zxid: bigint }
  | { readonly kind: 'ping'; readonly zxid: bigint; readonly sessions: readonly RecentlyActiveSession[] }
  | { readonly kind: 'revalidate'; readonly sessionId: bigint; readonly timeoutMs: number }
  | { readonly kind: 'request'; readonly request: ForwardedRequest };

/** A message from the leader to a learner. */
export type LeaderMessage =
  | { readonly kind: 'leaderInfo'; readonly epoch: number }
  | { readonly kind: 'diff'; readonly zxid: bigint }
  | { readonly kind: 'trunc'; readonly zxid: bigint }
  /** SNAP. A full snapshot is taken when this message is sent, and its data follows on the same connection. */
  | { readonly kind: 'snap'; readonly zxid: bigint }
  | { readonly kind: 'proposal'; readonly txn: Transaction }
  | { readonly kind: 'commit'; readonly zxid: bigint }
  | { readonly kind: 'inform'; readonly txn: Transaction }
  | { readonly kind: 'commitAndActivate'; readonly zxid: bigint; readonly designatedLeader: bigint }
  | { readonly kind: 'informAndActivate'; readonly txn: Transaction; readonly designatedLeader: bigint }
  | { readonly kind: 'newLeader'; readonly epoch: number; readonly config: string | null }
  | { readonly kind: 'upToDate' }
  | { readonly kind: 'ping'; readonly zxid: bigint }
  | { readonly kind: 'sync' }
  | { readonly kind: 'revalidated'; readonly sessionId: bigint; readonly valid: boolean };

/** Decides which sets of servers form a quorum (QuorumVerifier). */
export interface QuorumRule {
  isVoter(sid: bigint): boolean;
  hasQuorum(sids: ReadonlySet<bigint>): boolean;
}
