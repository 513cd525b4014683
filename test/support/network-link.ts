/**
 * Models the network between a user and a data centre: a delay, and a bandwidth that all connections share, as in one
 * SSH tunnel. Fault proxies apply it to real connections.
 *
 * The link also counts sequential round trips. Data from a client belongs to the round trip after the latest one whose
 * reply has reached any client. So requests that are sent together count once, and a request that waited for a reply
 * counts again. The count needs a delay that is longer than the time to send a burst of requests.
 */

import type { ProxyTrafficDirection } from './fault-proxy.ts';

export interface LinkConditions {
  readonly roundTripMs: number;
  /** The bandwidth of each direction. Infinity means no limit. */
  readonly bitsPerSecond: number;
}

/** One connection across the link. */
export interface LinkFlow {
  /** Puts bytes on the link. Call `onDelivered` when the other side has received them. */
  send(direction: ProxyTrafficDirection, bytes: number): { readonly arrivesAt: number; onDelivered(): void };
}

export class NetworkLink {
  #conditions: LinkConditions = { roundTripMs: 0, bitsPerSecond: Infinity };
  /** The time until which each direction is busy with earlier bytes. */
  readonly #busyUntil = { toServer: 0, toClient: 0 };
  readonly #now: () => number;
  #completedRoundTrips = 0;

  constructor(conditions: Partial<LinkConditions> = {}, now = () => performance.now()) {
    this.#now = now;
    this.configure(conditions);
  }

  /** Changes the conditions for all bytes that are sent from now on. */
  configure(conditions: Partial<LinkConditions>): void {
    this.#conditions = { ...this.#conditions, ...conditions };
  }

  /**
   * Returns the number of sequential round trips that complete during the action. A TCP handshake is one. Other traffic
   * on the link, such as a poll, counts too if it does not overlap with the action's requests.
   */
  async countRoundTrips(action: () => Promise<unknown>): Promise<number> {
    const before = this.#completedRoundTrips;
    await action();
    return this.#completedRoundTrips - before;
  }

  /** Registers a new connection. A proxy accepts it immediately, so its first bytes wait for the TCP handshake. */
  openFlow(): LinkFlow {
    const establishedAt = this.#now() + this.#conditions.roundTripMs;
    const handshake = this.#completedRoundTrips + 1;
    /** The latest round trip whose request has reached the server. */
    let received = handshake;
    return {
      send: (direction, bytes) => {
        const { roundTripMs, bitsPerSecond } = this.#conditions;
        const now = this.#now();
        const sentAt = Math.max(now, this.#busyUntil[direction]) + (8_000 * bytes) / bitsPerSecond;
        this.#busyUntil[direction] = sentAt;
        const isRequest = direction === 'toServer';
        const roundTrip = isRequest ? Math.max(this.#completedRoundTrips, handshake) + 1 : received;
        return {
          arrivesAt: Math.max(sentAt, establishedAt) + roundTripMs / 2,
          onDelivered: () => {
            if (isRequest) received = roundTrip;
            else this.#completedRoundTrips = Math.max(this.#completedRoundTrips, roundTrip);
          },
        };
      },
    };
  }
}
