/** A signal to end while a transfer runs: what is under way is waited for, but only while something comes. */

import { nodeClock } from '../../../platform/runtime/node-clock.ts';
import type { Silence } from './silence.ts';

/** A busy server takes its time for what it has. */
const SILENCE_MS = 5_000;

export interface Signals {
  /** As in RunTransferOptions. */
  readonly onSignal: (fn: (exitCode: number) => void) => () => void;
  readonly exitNow: (exitCode: number) => void;
}

export interface Interruption {
  /** That stands for the signal; null: none has come. */
  readonly exitCode: () => number | null;
  /** Resolves when a signal has come and no answer comes any more. */
  readonly inVain: Promise<null>;
  /** No signal is heard any more. */
  stop(): void;
}

/**
 * Listens. A second signal ends the process at once.
 *
 * @param begin called with the first
 */
export function hearInterruption({ onSignal, exitNow }: Signals, silence: Silence, begin: () => void): Interruption {
  let interrupted: number | null = null;
  let cancelLook = (): void => undefined;
  let giveUp: (nothing: null) => void = () => undefined;
  const inVain = new Promise<null>((resolve) => {
    giveUp = resolve;
  });
  const look = (beganMs: number): void => {
    const leftMs = SILENCE_MS - Math.min(silence.ms(), nodeClock.monotonicMs() - beganMs);
    if (leftMs <= 0) giveUp(null);
    else cancelLook = nodeClock.after(leftMs, () => look(beganMs));
  };
  const stopListening = onSignal((exitCode) => {
    if (interrupted !== null) return exitNow(exitCode);
    interrupted = exitCode;
    begin();
    look(nodeClock.monotonicMs());
  });
  return {
    exitCode: () => interrupted,
    inVain,
    stop() {
      cancelLook();
      stopListening();
    },
  };
}
