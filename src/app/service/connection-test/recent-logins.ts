/**
 * Keeps the SSH login of a connection test open for a short time, so that the user can open the connection without
 * logging in again. All of these logins are closed when the app closes.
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

  /** Takes ownership of a route and closes it after `KEEP_OPEN_MS`. */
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
