/**
 * Counts how often learners are synchronized by snapshot or by diff, and how many synchronizations run concurrently
 * (LearnerHandler.run, LearnerSyncThrottler). A leader or an observer master creates one such counter object per epoch.
 */

import type { ServerStats } from '../processors/server-stats.ts';

/** `snap` sends a full snapshot. `diff` sends the missing transactions, with or without a preceding TRUNC. */
export type LearnerSyncMode = 'snap' | 'diff';

export class LearnerSyncStats {
  readonly #stats: ServerStats;
  readonly #inFlight: Record<LearnerSyncMode, number> = { snap: 0, diff: 0 };

  constructor(stats: ServerStats) {
    this.#stats = stats;
  }

  /** Records the start of a sync in `diff_count`, `inflight_diff_count` and `inflight_snap_count`. */
  recordSyncStart(mode: LearnerSyncMode): void {
    this.#inFlight[mode]++;
    this.#sampleInFlight(mode);
    if (mode === 'diff') this.#stats.count('diff_count');
  }

  /** Increments `snap_count` when a snapshot has been written completely or abandoned. */
  recordSnapshotSent(): void {
    this.#stats.count('snap_count');
  }

  /** Records that the learner has acknowledged the sync. */
  recordSyncAcked(mode: LearnerSyncMode): void {
    this.#inFlight[mode]--;
    this.#sampleInFlight(mode);
  }

  /** Records that the learner disconnected before it acknowledged the sync. */
  recordSyncAborted(mode: LearnerSyncMode): void {
    this.#inFlight[mode]--;
  }

  /** Increments `revalidate_count` when a learner asks whether a session is still alive. */
  recordRevalidation(): void {
    this.#stats.count('revalidate_count');
  }

  #sampleInFlight(mode: LearnerSyncMode): void {
    this.#stats.add(mode === 'snap' ? 'inflight_snap_count' : 'inflight_diff_count', this.#inFlight[mode]);
  }
}
