/**
 * SSH logins of connection tests, kept a little: who has just logged in wants to open the connection, and not to log in
 * again. Must hold: nothing of them is left when the app closes.
 */

import type { CancelTimer, Clock } from '../../../core/base/clock.ts';
import type { Way } from '../ports.ts';

const STAYS_MS = 30_000;

export class RecentLogins {
  readonly #clock: Clock;
  readonly #ways = new Map<Way, CancelTimer>();

  constructor(clock: Clock) {
    this.#clock = clock;
  }

  /** Takes a way over from whoever opened it. */
  keep(way: Way): void {
    this.#ways.set(
      way,
      this.#clock.after(STAYS_MS, () => this.#close(way)),
    );
  }

  closeAll(): void {
    for (const way of [...this.#ways.keys()]) this.#close(way);
  }

  #close(way: Way): void {
    this.#ways.get(way)?.();
    this.#ways.delete(way);
    way.close();
  }
}
