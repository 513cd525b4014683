/**
 * Counts learner synchronizations by kind, and how many run concurrently (LearnerHandler.run, LearnerSyncThrottler). A
 * leader and an observer master each keep one instance per epoch.
 */

import type { ServerStats } from '../processors/stats.ts';

/** `snap` sends a full snapshot. `diff` sends the missing transactions, with or without a preceding TRUNC. */
export type SyncWay = 'snap' | 'diff';

export class LearnerSyncStats {
  readonly #stats: ServerStats;
  readonly #underWay: Record<SyncWay, number> = { snap: 0, diff: 0 };

  constructor(stats: ServerStats) {
    this.#stats = stats;
  }

  /** Records the start of a sync in `diff_count`, `inflight_diff_count` and `inflight_snap_count`. */
  begun(way: SyncWay): void {
    this.#underWay[way]++;
    this.#note(way);
    if (way === 'diff') this.#stats.count('diff_count');
  }

  /** Increments `snap_count` when a snapshot has been written completely or abandoned. */
  treeSent(): void {
    this.#stats.count('snap_count');
  }

  /** Records that the learner has acknowledged the sync. */
  acknowledged(way: SyncWay): void {
    this.#underWay[way]--;
    this.#note(way);
  }

  /** Records that the learner disconnected before it acknowledged the sync. */
  left(way: SyncWay): void {
    this.#underWay[way]--;
  }

  /** Increments `revalidate_count` when a learner asks whether a session is still alive. */
  revalidates(): void {
    this.#stats.count('revalidate_count');
  }

  #note(way: SyncWay): void {
    this.#stats.add(way === 'snap' ? 'inflight_snap_count' : 'inflight_diff_count', this.#underWay[way]);
  }
}
