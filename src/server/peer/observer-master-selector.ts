/**
 * Selects the server that an observer connects to (QuorumPeer.findLearnerMaster). It cycles through all voters in
 * random order. They all use the same observerMasterPort.
 */

import { createShuffledCopy, type Random } from '../../core/base/random.ts';
import type { EnsembleMembership } from '../replication/quorum/membership.ts';
import type { HostPort } from '../replication/quorum/server-spec.ts';

export interface ObserverMasterAddress {
  readonly sid: bigint;
  readonly at: HostPort;
}

export class ObserverMasterSelector {
  readonly #port: number;
  readonly #random: Random;
  #membership: EnsembleMembership | null = null;
  #order: readonly ObserverMasterAddress[] = [];
  #next = 0;

  /** @param port The value of observerMasterPort. */
  constructor(port: number, random: Random) {
    this.#port = port;
    this.#random = random;
  }

  /**
   * Returns the next server to try, or null if there is none. The leader is skipped because it does not listen on
   * observerMasterPort. (Apache's server tries the leader too.)
   */
  next(membership: EnsembleMembership, leader: bigint): ObserverMasterAddress | null {
    if (membership !== this.#membership) this.#shuffle(membership);
    for (let tries = 0; tries < this.#order.length; tries++) {
      const candidate = this.#order[this.#next++ % this.#order.length];
      if (candidate !== undefined && candidate.sid !== leader) return candidate;
    }
    return null;
  }

  #shuffle(membership: EnsembleMembership): void {
    this.#membership = membership;
    this.#next = 0;
    this.#order = createShuffledCopy(
      this.#random,
      [...membership.members.values()].flatMap(({ sid, role, addresses }) => {
        const host = addresses[0]?.host;
        return role !== 'participant' || host === undefined ? [] : [{ sid, at: { host, port: this.#port } }];
      }),
    );
  }
}
