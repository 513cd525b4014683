/**
 * Issues tickets. A ticket is a short-lived secret that can be exchanged once for a stored value. If there are too many
 * unused tickets, the oldest one is discarded.
 */

import { generateSecret, secretsEqual } from './secret.ts';

const TICKET_TTL_MS = 120_000;
const MAX_TICKETS = 16;

export class SingleUseTickets<Value> {
  /** The unused tickets, each with its value and expiry time. */
  readonly #unused = new Map<string, { readonly value: Value; readonly endsAtMs: number }>();

  issue(value: Value): string {
    const ticket = generateSecret();
    this.#unused.set(ticket, { value, endsAtMs: Date.now() + TICKET_TTL_MS });
    const [oldest] = this.#unused.keys();
    if (this.#unused.size > MAX_TICKETS && oldest !== undefined) this.#unused.delete(oldest);
    return ticket;
  }

  /**
   * Consumes a ticket.
   *
   * @returns Its value, or null if the ticket is unknown or has expired.
   */
  redeem(candidate: string): Value | null {
    for (const [ticket, { value, endsAtMs }] of this.#unused) {
      if (!secretsEqual(candidate, ticket)) continue;
      this.#unused.delete(ticket);
      return Date.now() <= endsAtMs ? value : null;
    }
    return null;
  }
}
