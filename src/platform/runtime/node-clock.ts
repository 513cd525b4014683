/** Implements `Clock` with Node's clocks and timers. */

import type { Clock } from '../../core/base/clock.ts';

/** The longest delay that `setTimeout` supports. Node fires a timer with a longer delay immediately. */
const MAX_TIMER_DELAY_MS = 0x7fff_ffff;

export const nodeJsClock: Clock = {
  monotonicMs: () => performance.now(),
  wallMs: () => Date.now(),
  after(delayMs, fn) {
    const timer = setTimeout(fn, Math.min(delayMs, MAX_TIMER_DELAY_MS));
    return () => clearTimeout(timer);
  },
};
