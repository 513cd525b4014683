/** A typed emitter for a single event. Listeners are called in the order in which they subscribed. */

/** Ends a subscription. Calling it again has no effect. */
export type Unsubscribe = () => void;

export interface Event<T> {
  /** Calls `listener` for every future event. */
  on(listener: (value: T) => void): Unsubscribe;
}

export class Emitter<T> implements Event<T> {
  #listeners: ((value: T) => void)[] = [];

  on(listener: (value: T) => void): Unsubscribe {
    // Wrap the listener, so that adding the same function twice creates two independent subscriptions.
    const subscription = (value: T): void => listener(value);
    this.#listeners = [...this.#listeners, subscription];
    return () => {
      this.#listeners = this.#listeners.filter((entry) => entry !== subscription);
    };
  }

  /**
   * Calls all listeners that are subscribed at the start of this call. If a listener throws, the exception propagates
   * to the caller of `emit`.
   */
  emit(value: T): void {
    for (const listener of this.#listeners) listener(value);
  }

  get size(): number {
    return this.#listeners.length;
  }

  clear(): void {
    this.#listeners = [];
  }
}
