/**
 * Searches for a writable server while the client is connected to a read-only one. It sends `isro` to one server at a
 * time, with exponential backoff, until `stop()` is called.
 */

import type { CancelTimerFn, Clock } from '../base/clock.ts';
import { sendFourLetterCommand } from './four-letter.ts';
import type { ServerAddress, Transport } from './transport.ts';

const INITIAL_DELAY_MS = 100;
/**
 * The maximum delay between probes. Apache's clients wait up to a minute, which is too long for an interactive user who
 * wants to write.
 */
const MAX_DELAY_MS = 10_000;
const PROBE_TIMEOUT_MS = 3_000;
const MAX_RESPONSE_BYTES = 16;

export class WritableServerFinder {
  readonly #transport: Transport;
  readonly #clock: Clock;
  readonly #onFound: (server: ServerAddress) => void;
  #servers: readonly ServerAddress[] = [];
  #next = 0;
  #waitMs = INITIAL_DELAY_MS;
  #cancelTimer: CancelTimerFn | null = null;
  /** Incremented on every stop, so that a response from an earlier search is ignored. */
  #generation = 0;

  constructor(transport: Transport, clock: Clock, onFound: (server: ServerAddress) => void) {
    this.#transport = transport;
    this.#clock = clock;
    this.#onFound = onFound;
  }

  /**
   * Starts probing.
   *
   * @param servers All servers of the connect string, including the current one.
   */
  start(servers: readonly ServerAddress[]): void {
    this.stop();
    this.#servers = servers;
    this.#waitMs = INITIAL_DELAY_MS;
    this.#scheduleProbe();
  }

  stop(): void {
    this.#generation++;
    this.#cancelTimer?.();
    this.#cancelTimer = null;
  }

  #scheduleProbe(): void {
    this.#cancelTimer = this.#clock.after(this.#waitMs, () => this.#probeNext());
    this.#waitMs = Math.min(MAX_DELAY_MS, this.#waitMs * 2);
  }

  #probeNext(): void {
    this.#cancelTimer = null;
    const generation = this.#generation;
    const server = this.#servers[this.#next % this.#servers.length] as ServerAddress;
    this.#next++;
    const limits = { timeoutMs: PROBE_TIMEOUT_MS, bytesMax: MAX_RESPONSE_BYTES };
    void sendFourLetterCommand(this.#transport, this.#clock, server, 'isro', limits)
      .catch(() => '')
      .then((response) => {
        if (generation !== this.#generation) return;
        if (response === 'rw') this.#onFound(server);
        else this.#scheduleProbe();
      });
  }
}
