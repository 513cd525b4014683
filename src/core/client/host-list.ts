/**
 * Which server is tried next, and after how long a wait (StaticHostProvider). In go how attempts went and
 * what the servers are, out come addresses. Must hold: servers come in turn; a wait stands after each round in which
 * none would do.
 */

import { below, shuffled, type Random } from '../base/random.ts';
import { isSameServer } from '../model/server-names.ts';
import type { ServerAddress } from './transport.ts';

/** The wait after a first failed round, in ms; Apache's client waits as long. */
export const ROUND_WAIT_MS = 1_000;
/** The longest wait, before chance is added. */
export const ROUND_WAIT_MS_MAX = 5_000;
const GROWTH = 1.25;
/** The wait is changed by up to this share either way, so that many clients do not come back as one. */
const JITTER = 0.2;

export interface Attempt {
  readonly address: ServerAddress;
  readonly delayMs: number;
}

export class HostList {
  /** In the order in which they are tried. */
  #servers: readonly ServerAddress[];
  readonly #random: Random;
  readonly #keepOrder: boolean;
  #index = -1;
  /** Attempts since a connection last held, or since the last wait. */
  #tried = 0;
  #failedRounds = 0;

  /** @param keepOrder try them as they stand in the connect string */
  constructor(servers: readonly ServerAddress[], random: Random, keepOrder: boolean) {
    this.#random = random;
    this.#keepOrder = keepOrder;
    this.#servers = this.#ordered(servers);
  }

  get servers(): readonly ServerAddress[] {
    return this.#servers;
  }

  /** The next server in turn. */
  next(): Attempt {
    this.#index = (this.#index + 1) % this.#servers.length;
    let delayMs = 0;
    if (this.#tried === this.#servers.length) {
      delayMs = this.#roundWaitMs();
      this.#tried = 0;
    }
    this.#tried++;
    return { address: this.#servers[this.#index] as ServerAddress, delayMs };
  }

  /** A connection held: the next round begins afresh, with the server behind this one. */
  held(): void {
    this.#tried = 0;
    this.#failedRounds = 0;
  }

  /** This server is tried out of turn; the next one in turn is the one behind it. */
  choose(address: ServerAddress): void {
    const index = this.#servers.findIndex((server) => isSameServer(server, address));
    if (index >= 0) this.#index = index;
  }

  /**
   * Takes other servers in the place of these. Apache's client also moves to a new one by chance, so that each server has
   * its share of clients; here that would end sessions that are a server's own, for nobody's good.
   *
   * @param current the server that the client is on, or would try next
   * @returns whether it is none of them
   */
  update(servers: readonly ServerAddress[], current: ServerAddress): boolean {
    this.#servers = this.#ordered(servers);
    this.#tried = 0;
    this.#index = this.#servers.findIndex((server) => isSameServer(server, current));
    return this.#index < 0;
  }

  #ordered(servers: readonly ServerAddress[]): readonly ServerAddress[] {
    return this.#keepOrder ? [...servers] : shuffled(this.#random, servers);
  }

  #roundWaitMs(): number {
    const base = Math.min(ROUND_WAIT_MS_MAX, ROUND_WAIT_MS * GROWTH ** this.#failedRounds);
    this.#failedRounds = Math.min(this.#failedRounds + 1, 100);
    const chance = below(this.#random, 2_001) / 1_000 - 1;
    return Math.round(base * (1 + JITTER * chance));
  }
}
