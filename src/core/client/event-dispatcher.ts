/**
 * Delivers events to listeners, and keeps events and replies in their order of arrival. Each event runs in its own
 * microtask, like a promise continuation. As a result, code that awaits an earlier reply resumes before the event.
 * Also, a watch event arrives before any later reply that reflects the change.
 */

import type { Event } from '../base/emitter.ts';
import type { Logger } from '../base/logger.ts';

const RESOLVED = Promise.resolve();

export class EventDispatcher {
  readonly #logger: Logger;

  constructor(logger: Logger) {
    this.#logger = logger;
  }

  /** Runs the callback after all previously settled promises and queued callbacks. Exceptions are caught and logged. */
  enqueue(callback: () => void): void {
    void RESOLVED.then(() => this.runGuarded(callback));
  }

  /** Wraps an event so that an exception in one listener does not prevent the other listeners from running. */
  guardListeners<T>(event: Event<T>): Event<T> {
    return { on: (listener) => event.on((value) => this.runGuarded(() => listener(value))) };
  }

  /** Runs the callback immediately. Exceptions are caught and logged. */
  runGuarded(callback: () => void): void {
    try {
      callback();
    } catch (error) {
      this.#logger.log('error', 'an event listener threw an error', { error });
    }
  }
}
