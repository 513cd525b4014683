/**
 * Measures how often and for how long this server has no leader, for the `mntr` metrics (QuorumPeer.run, setZabState;
 * Leader.lead, Follower.followLeader).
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

  /** Records that an election has started, and increments the `looking_count` metric. */
  recordElectionStart(): void {
    this.#stats.count('looking_count');
    this.#lookingSinceMs = this.#clock.monotonicMs();
    this.recordUnavailable();
  }

  /**
   * Records that the server has stopped serving clients. This happens before an election, and also when a
   * reconfiguration names a new leader without an election.
   */
  recordUnavailable(): void {
    this.#unavailableSinceMs ??= this.#clock.monotonicMs();
  }

  /**
   * Records the `election_time` metric. Observers do not record it, because they do not vote. If there was no election,
   * nothing is recorded, while Apache's server records the machine's uptime.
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
