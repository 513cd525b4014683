/**
 * Records for `mntr` how often and for how long a member has no leader (QuorumPeer.run, setZabState; Leader.lead,
 * Follower.followLeader).
 */

import type { Clock } from '../../core/base/clock.ts';
import type { ServerStats } from '../processors/stats.ts';

export class Availability {
  readonly #stats: ServerStats;
  readonly #clock: Clock;
  /** The monotonic time at which this server stopped serving clients, or null while it is serving. */
  #lostMs: number | null = null;
  /** The start time of the current election, or null if there is none. */
  #lookingMs: number | null = null;

  constructor(stats: ServerStats, clock: Clock) {
    this.#stats = stats;
    this.#clock = clock;
  }

  /** Records the start of an election in `looking_count`. */
  looks(): void {
    this.#stats.count('looking_count');
    this.#lookingMs = this.#clock.monotonicMs();
    this.lost();
  }

  /** Records that the server has stopped serving, whether an election follows or a new leader was designated. */
  lost(): void {
    this.#lostMs ??= this.#clock.monotonicMs();
  }

  /**
   * Records `election_time`, except on observers, which do not vote. Nothing is recorded if no election took place.
   * (Apache's server records the machine's uptime in that case.)
   */
  elected(observes: boolean): void {
    if (this.#lookingMs !== null && !observes)
      this.#stats.add('election_time', this.#clock.monotonicMs() - this.#lookingMs);
    this.#lookingMs = null;
  }

  /** Records `unavailable_time` when serving resumes, and also `leader_unavailable_time` on the leader. */
  serves(leads: boolean): void {
    if (this.#lostMs === null) return;
    const lostForMs = this.#clock.monotonicMs() - this.#lostMs;
    this.#lostMs = null;
    this.#stats.add('unavailable_time', lostForMs);
    if (leads) this.#stats.add('leader_unavailable_time', lostForMs);
  }
}
