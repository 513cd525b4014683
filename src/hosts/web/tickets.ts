/** Issues short-lived, single-use secrets that each refer to a value. Only the newest tickets are retained. */

import { newSecret, sameSecret } from './secret.ts';

const GOOD_FOR_MS = 120_000;
const KEPT_MAX = 16;

export class Tickets<Value> {
  /** The unused tickets, each with its value and expiry time. */
  readonly #open = new Map<string, { readonly value: Value; readonly endsAtMs: number }>();

  issue(value: Value): string {
    const ticket = newSecret();
    this.#open.set(ticket, { value, endsAtMs: Date.now() + GOOD_FOR_MS });
    const [oldest] = this.#open.keys();
    if (this.#open.size > KEPT_MAX && oldest !== undefined) this.#open.delete(oldest);
    return ticket;
  }

  /**
   * Consumes a ticket.
   *
   * @returns Its value, or null if the ticket is unknown or has expired.
   */
  use(given: string): Value | null {
    for (const [ticket, { value, endsAtMs }] of this.#open) {
      if (!sameSecret(given, ticket)) continue;
      this.#open.delete(ticket);
      return Date.now() <= endsAtMs ? value : null;
    }
    return null;
  }
}
