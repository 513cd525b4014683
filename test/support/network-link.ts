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
  /** The most bytes to pass to one `send`. A narrow link would otherwise deliver a large write in one burst. */
  getSegmentBytes(): number;
  /** The most bytes in transit in one direction, like TCP's window. A narrow link then stops reading the sender. */
  getWindowBytes(): number;
  /** Puts bytes on the link. Call `onDelivered` when the other side has received them. */
  send(direction: ProxyTrafficDirection, bytes: number): { readonly arrivesAt: number; onDelivered(): void };
}

const PACKET_BYTES = 1_460;
/** The time that a limited link needs for one segment. Timers cannot deliver much finer steps. */
const SEGMENT_MS = 2;
/** A limited link queues this much beyond its round trip, so that a late timer does not leave it idle. */
const QUEUE_MS = 50;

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

  /** Blocks one direction, as a lost packet does. The bytes that are sent in the meantime then arrive together. */
  stall(direction: ProxyTrafficDirection, ms: number): void {
    this.#busyUntil[direction] = Math.max(this.#busyUntil[direction], this.#now()) + ms;
  }

  /** The number of sequential round trips that have completed so far. */
  get completedRoundTrips(): number {
    return this.#completedRoundTrips;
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
      getSegmentBytes: () => Math.max(PACKET_BYTES, Math.floor((this.#conditions.bitsPerSecond * SEGMENT_MS) / 8_000)),
      getWindowBytes: () => (this.#conditions.bitsPerSecond * (this.#conditions.roundTripMs + QUEUE_MS)) / 8_000,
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
