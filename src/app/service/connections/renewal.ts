/**
 * The new session of a connection whose last one expired, without anybody being asked. Must hold: an ensemble that ends
 * every session at once is asked for the next one in peace.
 */

import type { CancelTimer, Clock } from '../../../core/base/clock.ts';
import type { Logger } from '../../../core/base/logger.ts';

/** Least time between two of them. By the wall clock: the other one may stand still while a computer sleeps. */
const INTERVAL_MS = 10_000;

export interface RenewalParts {
  readonly clock: Clock;
  readonly logger: Logger;
  /** Opens the new session. @throws Error what stands in the way */
  readonly renew: () => Promise<unknown>;
  /** It has the new session, or there is none to be had without somebody's help. */
  readonly ended: () => void;
}

export class Renewal {
  readonly #parts: RenewalParts;
  #lastMs = Number.NEGATIVE_INFINITY;
  #timer: CancelTimer | null = null;
  #running = false;

  constructor(parts: RenewalParts) {
    this.#parts = parts;
  }

  /** A new session is on its way. */
  get running(): boolean {
    return this.#running;
  }

  begin(): void {
    if (this.#running) return;
    this.#running = true;
    const sinceMs = this.#parts.clock.wallMs() - this.#lastMs;
    // A clock that was set back is no reason to wait.
    if (sinceMs < 0 || sinceMs >= INTERVAL_MS) void this.#run();
    else this.#timer = this.#parts.clock.after(INTERVAL_MS - sinceMs, () => void this.#run());
  }

  /** The connection was closed, or somebody was faster. */
  stop(): void {
    if (this.#timer === null) return;
    this.#timer();
    this.#timer = null;
    this.#running = false;
  }

  async #run(): Promise<void> {
    const { clock, logger, renew, ended } = this.#parts;
    this.#timer = null;
    this.#lastMs = clock.wallMs();
    try {
      await renew();
    } catch (error) {
      logger.log('info', 'an expired session was not replaced', { reason: String(error) });
    } finally {
      this.#running = false;
      ended();
    }
  }
}
