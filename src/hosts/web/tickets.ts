/**
 * Issues tickets. A ticket is a short-lived secret that can be exchanged once for a stored value. If there are too many
 * unused tickets, the oldest one is discarded.
 */

import { createHash } from 'node:crypto';
import { generateSecret } from './secret.ts';

const TICKET_TTL_MS = 120_000;
const DEFAULT_MAX_TICKETS = 16;

/** The time of a lookup by hash reveals nothing about a ticket. */
const hashTicket = (ticket: string): string => createHash('sha256').update(ticket).digest('base64');

export class SingleUseTickets<Value> {
  /** The unused tickets by their hashes, each with its value and expiry time. */
  readonly #unused = new Map<string, { readonly value: Value; readonly endsAtMs: number }>();

  readonly #maxTickets: number;

  constructor(maxTickets = DEFAULT_MAX_TICKETS) {
    this.#maxTickets = maxTickets;
  }

  issue(value: Value): string {
    const ticket = generateSecret();
    this.#unused.set(hashTicket(ticket), { value, endsAtMs: Date.now() + TICKET_TTL_MS });

    for (const [hash, { endsAtMs }] of this.#unused) {
      if (this.#unused.size <= this.#maxTickets && Date.now() <= endsAtMs) break;
      this.#unused.delete(hash);
    }
    return ticket;
  }

  /**
   * Consumes a ticket.
   *
   * @returns Its value, or null if the ticket is unknown or has expired.
   */
  redeem(candidate: string): Value | null {
    const hash = hashTicket(candidate);
    const found = this.#unused.get(hash);
    this.#unused.delete(hash);
    return found !== undefined && Date.now() <= found.endsAtMs ? found.value : null;
  }
}
