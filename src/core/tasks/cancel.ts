/** Helpers for cancellation: cancel sources, timeouts and cancellable waiting. */

import type { Clock } from '../base/clock.ts';
import { onCancel, type CancelSignal } from '../base/signal.ts';
import { CancelledError, ZooError } from '../model/errors.ts';

export interface CancelSource {
  readonly signal: CancelSignal;
  /** Aborts the signal. Further calls have no effect. */
  cancel(reason?: unknown): void;
}

/**
 * Creates a cancel signal and the function that aborts it, like AbortController.
 *
 * @param parent If this signal is aborted, the new signal is aborted too. Call `release` to stop listening to `parent`.
 */
export function createCancelSource(parent?: CancelSignal): CancelSource & { readonly release: () => void } {
  let isAborted = false;
  let reason: unknown;
  let listeners: (() => void)[] = [];
  const signal: CancelSignal = {
    get aborted() {
      return isAborted;
    },
    get reason() {
      return reason;
    },
    addEventListener(_type, listener) {
      listeners.push(listener);
    },
    removeEventListener(_type, listener) {
      listeners = listeners.filter((entry) => entry !== listener);
    },
  };
  const cancel = (cancelReason?: unknown): void => {
    if (isAborted) return;
    isAborted = true;
    reason = cancelReason;
    const pending = listeners;
    listeners = [];
    for (const listener of pending) listener();
  };
  // The parent signal may live much longer than this one. To avoid a listener leak, the caller must call `release` when
  // its work is done.
  const release = onCancel(parent, () => cancel(parent?.reason));
  return { signal, cancel, release };
}

/** @throws CancelledError if the signal is aborted. */
export function throwIfCancelled(signal: CancelSignal | undefined): void {
  if (signal?.aborted === true) throw new CancelledError();
}

/**
 * Returns the result of `work`, or `fallback` if it does not finish in time. On timeout, the work is cancelled.
 *
 * @throws CancelledError if the caller's signal is aborted. Errors from `work` are passed on.
 */
export async function withTimeout<T, L>(
  clock: Clock,
  timeoutMs: number,
  signal: CancelSignal | undefined,
  work: (signal: CancelSignal) => Promise<T>,
  fallback: L,
): Promise<T | L> {
  throwIfCancelled(signal);
  const source = createCancelSource(signal);
  let stopTimer: () => void = () => undefined;
  let stopListening: () => void = () => undefined;
  const timeout = new Promise<L>((resolve, reject) => {
    stopTimer = clock.after(timeoutMs, () => resolve(fallback));
    stopListening = onCancel(signal, () => reject(new CancelledError()));
  });
  try {
    return await Promise.race([work(source.signal), timeout]);
  } finally {
    stopTimer();
    stopListening();
    source.cancel();
    source.release();
  }
}

/**
 * Returns the result of work that cannot be cancelled itself.
 *
 * @throws CancelledError as soon as the signal is aborted.
 */
export function abandonOnCancel<T>(work: Promise<T>, signal: CancelSignal): Promise<T> {
  return new Promise((resolve, reject) => {
    const stopListening = onCancel(signal, () => reject(new CancelledError()));
    void work.then(resolve, reject).finally(stopListening);
  });
}

/**
 * Resolves after the delay.
 *
 * @throws CancelledError if the signal is aborted first.
 */
export function cancellableSleep(clock: Clock, delayMs: number, signal?: CancelSignal): Promise<void> {
  return new Promise((resolve, reject) => {
    let stopTimer: () => void = () => undefined;
    const stopListening = onCancel(signal, () => {
      stopTimer();
      reject(new CancelledError());
    });
    if (signal?.aborted === true) return;
    stopTimer = clock.after(delayMs, () => {
      stopListening();
      resolve();
    });
  });
}

/** Resolves when the signal is aborted. */
export function waitForAbort(signal: CancelSignal): Promise<void> {
  return new Promise((resolve) => {
    if (signal.aborted) resolve();
    else signal.addEventListener('abort', () => resolve());
  });
}

/**
 * A `catch` handler that turns a server or network error into null. It rethrows cancellations and unexpected errors.
 */
export function ignoreZooErrorUnlessCancelled(error: unknown): null {
  if (error instanceof CancelledError || !(error instanceof ZooError)) throw error;
  return null;
}
