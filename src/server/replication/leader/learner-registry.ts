/** Tracks a leader's learners by connection, together with the progress of each. */

import type { LearnerConnectionId } from '../messages.ts';

/**
 * The stages that a learner goes through.
 *
 * - `epoch`: The learner has connected. It will receive the new epoch once the leader has chosen one.
 * - `promised`: The learner has accepted the epoch, and waits for a quorum to do the same.
 * - `reading`: The leader is reading transactions for this learner from the leader's log on disk.
 * - `syncing`: The leader is sending the missing data and NEWLEADER. From now on, the learner receives all proposals
 *   and commits.
 * - `acked`: The learner has acknowledged NEWLEADER, and waits for a quorum to do the same.
 * - `serving`: The learner is fully synchronized and may serve clients.
 */
export type LearnerStage = 'epoch' | 'promised' | 'reading' | 'syncing' | 'acked' | 'serving';

export interface LearnerProgress {
  readonly link: LearnerConnectionId;
  readonly sid: bigint;
  readonly observer: boolean;
  stage: LearnerStage;
  /** The last zxid in the learner's log. */
  peerZxid: bigint;
  /** Whether the learner is being synchronized with a snapshot. */
  bySnapshot?: boolean;
}

/** The externally visible status of a learner. */
export interface LearnerStatus extends Pick<LearnerProgress, 'link' | 'sid' | 'observer'> {
  readonly serving: boolean;
}

export class LearnerRegistry {
  readonly #byLink = new Map<LearnerConnectionId, LearnerProgress>();
  /**
   * Whether a quorum has accepted the new epoch. After that, a learner that connects does not have to wait for the
   * others.
   */
  agreed = false;

  add(learner: LearnerProgress): void {
    this.#byLink.set(learner.link, learner);
  }

  get(link: LearnerConnectionId): LearnerProgress | undefined {
    return this.#byLink.get(link);
  }

  findBySid(sid: bigint): LearnerProgress | undefined {
    return this.all().find((learner) => learner.sid === sid);
  }

  remove(link: LearnerConnectionId): LearnerProgress | undefined {
    const learner = this.#byLink.get(link);
    this.#byLink.delete(link);
    return learner;
  }

  all(): LearnerProgress[] {
    return [...this.#byLink.values()];
  }

  view(): readonly LearnerStatus[] {
    return this.all().map(({ link, sid, observer, stage }) => ({ link, sid, observer, serving: stage === 'serving' }));
  }

  /** Returns the ids of the synchronized followers. */
  listSyncedFollowers(): bigint[] {
    return this.listInStage('serving').flatMap(({ sid, observer }) => (observer ? [] : [sid]));
  }

  /** Returns the number of SNAP syncs or, if `bySnapshot` is false, DIFF syncs in progress (LearnerSyncThrottler). */
  countSyncing(bySnapshot: boolean): number {
    return this.listInStage('syncing').filter((learner) => learner.bySnapshot === bySnapshot).length;
  }

  listInStage(stage: LearnerStage): LearnerProgress[] {
    return this.all().filter((learner) => learner.stage === stage);
  }

  /** Returns the learners that receive every new proposal and commit. */
  listForwarding(): LearnerProgress[] {
    return this.all().filter(({ stage }) => FORWARDING_STAGES.has(stage));
  }
}

/**
 * The stages before the leader starts to synchronize a learner. The learner has received nothing yet that it could
 * acknowledge.
 */
export const PRE_SYNC_LEARNER_STAGES: ReadonlySet<LearnerStage> = new Set<LearnerStage>([
  'epoch',
  'promised',
  'reading',
]);
const FORWARDING_STAGES: ReadonlySet<LearnerStage> = new Set<LearnerStage>(['syncing', 'acked', 'serving']);
