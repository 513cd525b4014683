/**
 * Searches for a writable server while the client is connected to a read-only one. It sends `isro` to one server at a
 * time, with exponential backoff, until `stop()` is called.
 */

import type { CancelTimer, Clock } from '../base/clock.ts';
import { fourLetterWord } from './four-letter.ts';
import type { ServerAddress, Transport } from './transport.ts';

const FIRST_WAIT_MS = 100;
/** Apache's clients wait up to a minute. This limit is shorter because an interactive user is waiting to write. */
const WAIT_MS_MAX = 10_000;
const ANSWER_MS_MAX = 3_000;
const ANSWER_BYTES_MAX = 16;

export class WritableSearch {
  readonly #transport: Transport;
  readonly #clock: Clock;
  readonly #found: (server: ServerAddress) => void;
  #servers: readonly ServerAddress[] = [];
  #next = 0;
  #waitMs = FIRST_WAIT_MS;
  #cancelTimer: CancelTimer | null = null;
  /** Incremented on every stop, so that a response from an earlier search is ignored. */
  #round = 0;

  constructor(transport: Transport, clock: Clock, found: (server: ServerAddress) => void) {
    this.#transport = transport;
    this.#clock = clock;
    this.#found = found;
  }

  /**
   * Starts probing.
   *
   * @param servers All servers of the connect string, including the current one.
   */
  start(servers: readonly ServerAddress[]): void {
    this.stop();
    this.#servers = servers;
    this.#waitMs = FIRST_WAIT_MS;
    this.#wait();
  }

  stop(): void {
    this.#round++;
    this.#cancelTimer?.();
    this.#cancelTimer = null;
  }

  #wait(): void {
    this.#cancelTimer = this.#clock.after(this.#waitMs, () => this.#ask());
    this.#waitMs = Math.min(WAIT_MS_MAX, this.#waitMs * 2);
  }

  #ask(): void {
    this.#cancelTimer = null;
    const round = this.#round;
    const server = this.#servers[this.#next % this.#servers.length] as ServerAddress;
    this.#next++;
    const limits = { timeoutMs: ANSWER_MS_MAX, bytesMax: ANSWER_BYTES_MAX };
    void fourLetterWord(this.#transport, this.#clock, server, 'isro', limits)
      .catch(() => '')
      .then((answer) => {
        if (round !== this.#round) return;
        if (answer === 'rw') this.#found(server);
        else this.#wait();
      });
  }
}
