/** Secrets that are good for one use, and not for long; each stands for something. Only the newest few are kept. */

import { newSecret, sameSecret } from './secret.ts';

const GOOD_FOR_MS = 120_000;
const KEPT_MAX = 16;

export class Tickets<Value> {
  /** Those that were not used yet, what each is for, and when it ends. */
  readonly #open = new Map<string, { readonly value: Value; readonly endsAtMs: number }>();

  issue(value: Value): string {
    const ticket = newSecret();
    this.#open.set(ticket, { value, endsAtMs: Date.now() + GOOD_FOR_MS });
    const [oldest] = this.#open.keys();
    if (this.#open.size > KEPT_MAX && oldest !== undefined) this.#open.delete(oldest);
    return ticket;
  }

  /** Uses a ticket up. @returns what it is for; null when it was not good */
  use(given: string): Value | null {
    for (const [ticket, { value, endsAtMs }] of this.#open) {
      if (!sameSecret(given, ticket)) continue;
      this.#open.delete(ticket);
      return Date.now() <= endsAtMs ? value : null;
    }
    return null;
  }
}
