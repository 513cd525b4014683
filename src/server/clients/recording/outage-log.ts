/** Lists the latest periods in which this server did not serve its clients. */

import type { OutageCause, ServerOutage } from '#core/model/connection-history.ts';

const MAX_OUTAGES = 20;
/** A timer that is this late shows that the process did not run. */
const MAX_TIMER_DELAY_MS = 1_000;

export class OutageLog {
  /** The oldest comes first. */
  outages: readonly ServerOutage[] = [];
  #aliveAtMs = 0;
  /** The monotonic times at which a timer will show that the process runs. */
  #sweepDueMs = Infinity;
  #signalDueMs = Infinity;

  get current(): ServerOutage | null {
    const last = this.outages.at(-1);
    return last?.untilMs === null ? last : null;
  }

  /** Returns false if the current outage covers the new one. A restarted server is out until it serves again. */
  begin(cause: OutageCause, fromMs: number, timing: ServerOutage['timing'] = 'exact'): boolean {
    const { current } = this;
    if (current !== null && (current.cause !== 'notServing' || cause === 'notServing')) return false;

    this.end(fromMs, null);
    this.outages = [...this.outages, { cause, fromMs, timing, untilMs: null, electedEpoch: null }].slice(-MAX_OUTAGES);
    this.#sweepDueMs = Infinity;
    return true;
  }

  end(untilMs: number, electedEpoch: number | null): void {
    const { current } = this;
    if (current !== null) this.outages = this.outages.with(-1, { ...current, untilMs, electedEpoch });
  }

  expectSweep(dueMs: number): void {
    this.#sweepDueMs = dueMs;
  }

  /** @param dueMs Infinity if no signal is expected any more. */
  expectSignal(dueMs: number): void {
    this.#signalDueMs = dueMs;
  }

  /**
   * Notes that the process runs. A pause shows only afterwards, as a timer that is overdue.
   *
   * @returns Whether a pause has just ended.
   */
  noteAlive(monotonicMs: number, wallMs: number): boolean {
    const silentMs = monotonicMs - this.#aliveAtMs;
    this.#aliveAtMs = monotonicMs;
    if (silentMs <= MAX_TIMER_DELAY_MS || this.current !== null) return false;
    if (monotonicMs <= Math.min(this.#sweepDueMs, this.#signalDueMs) + MAX_TIMER_DELAY_MS) return false;

    this.begin('paused', wallMs - silentMs, this.#signalDueMs === Infinity ? 'approximate' : 'exact');
    this.end(wallMs, null);
    return true;
  }
}
