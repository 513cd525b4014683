/** A set of promises that wait for the same event. Each promise is settled exactly once. */

import { onCancel, type CancelSignal } from '../base/signal.ts';
import { CancelledError, type ZooError } from '../model/errors.ts';

interface Waiter {
  resolve(): void;
  reject(error: ZooError): void;
}

export class WaiterSet {
  readonly #waiting = new Set<Waiter>();

  /** Waits for `resolveAll` or `rejectAll`. Rejects with CancelledError if the signal is aborted first. */
  wait(signal: CancelSignal | undefined): Promise<void> {
    return new Promise((resolve, reject) => {
      let removeAbortListener = (): void => undefined;
      const waiter: Waiter = {
        resolve: () => {
          removeAbortListener();
          resolve();
        },
        reject: (error) => {
          removeAbortListener();
          reject(error);
        },
      };
      this.#waiting.add(waiter);
      removeAbortListener = onCancel(signal, () => {
        this.#waiting.delete(waiter);
        waiter.reject(new CancelledError());
      });
    });
  }

  resolveAll(): void {
    for (const waiter of this.#take()) waiter.resolve();
  }

  rejectAll(error: () => ZooError): void {
    for (const waiter of this.#take()) waiter.reject(error());
  }

  #take(): Waiter[] {
    const waiting = [...this.#waiting];
    this.#waiting.clear();
    return waiting;
  }
}
