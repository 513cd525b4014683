/**
 * Tracks the calls to a keychain. A keychain may ask the user to unlock it, so a call has no deadline. Instead, a slow
 * call is reported, and the user can cancel it.
 */

import type { CancelSignal } from '../../core/base/signal.ts';
import { secretMessages } from '../../core/messages/secrets.ts';
import { CancelledError, UsageError } from '../../core/model/errors.ts';
import { abandonOnCancel } from '../../core/tasks/cancel.ts';

export const KEYCHAIN_NOTICE_DELAY_MS = 3_000;

export class KeychainWaits {
  readonly #onChanged: () => void;
  readonly #slowCalls = new Set<object>();
  #abort = new AbortController();

  /** @param onChanged Called when `isWaiting` may have changed. */
  constructor(onChanged: () => void) {
    this.#onChanged = onChanged;
  }

  get isWaiting(): boolean {
    return this.#slowCalls.size > 0;
  }

  /** @throws UsageError with code KeychainFailed if the user cancels. Errors from `call` are passed on. */
  async run<T>(call: (signal: CancelSignal) => Promise<T>): Promise<T> {
    const { signal } = this.#abort;
    const timer = setTimeout(() => {
      this.#slowCalls.add(timer);
      this.#onChanged();
    }, KEYCHAIN_NOTICE_DELAY_MS);
    try {
      return await abandonOnCancel(call(signal), signal);
    } catch (error) {
      throw error instanceof CancelledError ? new UsageError('KeychainFailed', secretMessages.waitCancelled()) : error;
    } finally {
      clearTimeout(timer);
      if (this.#slowCalls.delete(timer)) this.#onChanged();
    }
  }

  cancelAll(): void {
    this.#abort.abort();
    this.#abort = new AbortController();
  }
}
