/**
 * Chooses the next server to try and the delay before the attempt (StaticHostProvider). Servers are tried in
 * round-robin order, with a backoff after each round in which all attempts failed.
 */

import { randomIntBelow, createShuffledCopy, type Random } from '../base/random.ts';
import { isSameServer } from '../model/server-address.ts';
import type { ServerAddress } from './transport.ts';

/** The delay after the first failed round of connection attempts. Apache's client uses the same value. */
export const INITIAL_RECONNECT_DELAY_MS = 1_000;
/** The maximum delay between rounds of connection attempts, before jitter is applied. */
export const MAX_RECONNECT_DELAY_MS = 5_000;
const BACKOFF_FACTOR = 1.25;
/** The delay varies randomly by up to this fraction, so that many clients do not reconnect at the same time. */
const JITTER = 0.2;

export interface NextConnectAttempt {
  readonly address: ServerAddress;
  readonly delayMs: number;
}

export class HostProvider {
  /** The servers in the order in which they are tried. */
  #servers: readonly ServerAddress[];
  readonly #random: Random;
  readonly #keepOrder: boolean;
  #index = -1;
  /** The number of attempts since the last stable connection or the last backoff. */
  #tried = 0;
  #failedRounds = 0;
  #attemptsSinceConnected = 0;
  #postponed: ServerAddress | null = null;

  /** @param keepOrder Whether to keep the order of the connect string instead of shuffling the servers. */
  constructor(servers: readonly ServerAddress[], random: Random, keepOrder: boolean) {
    this.#random = random;
    this.#keepOrder = keepOrder;
    this.#servers = this.#ordered(servers);
  }

  get servers(): readonly ServerAddress[] {
    return this.#servers;
  }

  /** Returns the next server in the rotation and the delay before connecting to it. */
  next(): NextConnectAttempt {
    if (++this.#attemptsSinceConnected > this.#servers.length && this.#postponed !== null) {
      const address = this.#postponed;
      this.#postponed = null;
      this.skipTo(address);
      return { address, delayMs: 0 };
    }
    this.#index = (this.#index + 1) % this.#servers.length;
    let delayMs = 0;
    if (this.#tried === this.#servers.length) {
      delayMs = this.#nextBackoffMs();
      this.#tried = 0;
    }
    this.#tried++;
    return { address: this.#servers[this.#index] as ServerAddress, delayMs };
  }

  /** Makes `next` come back to the current server after all others. Returns false if they have already been tried. */
  postponeCurrent(): boolean {
    if (this.#attemptsSinceConnected >= this.#servers.length) return false;
    this.#postponed ??= this.#servers[this.#index] ?? null;
    return true;
  }

  markConnected(): void {
    this.#attemptsSinceConnected = 0;
    this.#postponed = null;
  }

  /**
   * Resets the backoff after a connection has stayed open long enough. The next connection attempt goes to the server
   * that follows the current one in the list.
   */
  resetBackoff(): void {
    this.#tried = 0;
    this.#failedRounds = 0;
  }

  /** Makes the given server the current one, so that `next` returns the server that follows it in the list. */
  skipTo(address: ServerAddress): void {
    const index = this.#servers.findIndex((server) => isSameServer(server, address));
    if (index >= 0) this.#index = index;
  }

  /**
   * Replaces the server list. Apache's client may then move to a random new server to balance the load. This client
   * stays on its server, because moving has no benefit here and would end a local session.
   *
   * @param current The server that the client is connected to or would try next.
   * @returns Whether `current` is missing from the new list.
   */
  update(servers: readonly ServerAddress[], current: ServerAddress): boolean {
    this.#servers = this.#ordered(servers);
    this.#tried = 0;
    this.#postponed = null;
    this.#index = this.#servers.findIndex((server) => isSameServer(server, current));
    return this.#index < 0;
  }

  #ordered(servers: readonly ServerAddress[]): readonly ServerAddress[] {
    return this.#keepOrder ? [...servers] : createShuffledCopy(this.#random, servers);
  }

  #nextBackoffMs(): number {
    const base = Math.min(MAX_RECONNECT_DELAY_MS, INITIAL_RECONNECT_DELAY_MS * BACKOFF_FACTOR ** this.#failedRounds);
    this.#failedRounds = Math.min(this.#failedRounds + 1, 100);
    const jitter = randomIntBelow(this.#random, 2_001) / 1_000 - 1;
    return Math.round(base * (1 + JITTER * jitter));
  }
}
