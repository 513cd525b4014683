/** Lets the heavy reads of one job wait until the ensemble can spare a server. */

import type { Clock } from '../base/clock.ts';
import type { CancelSignal } from '../base/signal.ts';
import { MAX_WAIT_MS } from '../client/loss-backoff.ts';
import type { ServerAtRiskError } from '../client/read-policy.ts';
import { UsageError } from '../model/errors.ts';
import { cancellableSleep } from '../tasks/cancel.ts';

const CHECK_INTERVAL_MS = 200;

export class SpareServerWait {
  readonly #clock: Clock;
  readonly #signal: CancelSignal;
  /** The monotonic time at which all the job's reads give up. */
  #giveUpAtMs: number | null = null;

  constructor(clock: Clock, signal: CancelSignal) {
    this.#clock = clock;
    this.#signal = signal;
  }

  /**
   * Resolves when the withheld read may be submitted again.
   *
   * @param stayConnected Replaces an expired session, because the servers are probed only while one is connected.
   * @throws UsageError Unreachable if the path is held, or the wait takes too long.
   */
  async wait(error: ServerAtRiskError, stayConnected: () => Promise<unknown>): Promise<void> {
    if (!error.mayWait) throw new UsageError('Unreachable', error.text);
    const giveUpAtMs = (this.#giveUpAtMs ??= this.#clock.monotonicMs() + MAX_WAIT_MS);
    for (let reason = error.findReason(); reason !== null; reason = error.findReason()) {
      if (this.#clock.monotonicMs() > giveUpAtMs) throw new UsageError('Unreachable', reason);
      await cancellableSleep(this.#clock, CHECK_INTERVAL_MS, this.#signal);
      await stayConnected();
    }
    this.#giveUpAtMs = null;
  }
}
