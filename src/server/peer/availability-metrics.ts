/**
 * Records for `mntr` how often and for how long a member has no leader (QuorumPeer.run, setZabState; Leader.lead,
 * Follower.followLeader).
 */

import type { Clock } from '../../core/base/clock.ts';
import type { ServerStats } from '../processors/server-stats.ts';

export class AvailabilityMetrics {
  readonly #stats: ServerStats;
  readonly #clock: Clock;
  /** The monotonic time at which this server stopped serving clients, or null while it is serving. */
  #unavailableSinceMs: number | null = null;
  /** The start time of the current election, or null if there is none. */
  #lookingSinceMs: number | null = null;

  constructor(stats: ServerStats, clock: Clock) {
    this.#stats = stats;
    this.#clock = clock;
  }

  /** Records the start of an election in `looking_count`. */
  recordElectionStart(): void {
    this.#stats.count('looking_count');
    this.#lookingSinceMs = this.#clock.monotonicMs();
    this.recordUnavailable();
  }

  /** Records that the server has stopped serving, whether an election follows or a new leader was designated. */
  recordUnavailable(): void {
    this.#unavailableSinceMs ??= this.#clock.monotonicMs();
  }

  /**
   * Records `election_time`, except on observers, which do not vote. Nothing is recorded if no election took place.
   * (Apache's server records the machine's uptime in that case.)
   */
  recordElectionEnd(isObserver: boolean): void {
    if (this.#lookingSinceMs !== null && !isObserver)
      this.#stats.add('election_time', this.#clock.monotonicMs() - this.#lookingSinceMs);
    this.#lookingSinceMs = null;
  }

  /** Records `unavailable_time` when serving resumes, and also `leader_unavailable_time` on the leader. */
  recordServing(isLeader: boolean): void {
    if (this.#unavailableSinceMs === null) return;
    const unavailableMs = this.#clock.monotonicMs() - this.#unavailableSinceMs;
    this.#unavailableSinceMs = null;
    this.#stats.add('unavailable_time', unavailableMs);
    if (isLeader) this.#stats.add('leader_unavailable_time', unavailableMs);
  }
}
