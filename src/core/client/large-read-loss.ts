/** What a session reports to the rules in `loss-backoff.ts`. */

import type { ServerLiveness } from './probe-server.ts';
import type { RequestSize } from './request-size.ts';
import type { Transport } from './transport.ts';

export interface SizedRead {
  /** Null for a batch. */
  readonly path: string | null;
  readonly size: Pick<RequestSize, 'childCount' | 'isLarge' | 'isHeavy'>;
}

/** A connection that was lost during large reads. */
export interface LargeReadLoss {
  readonly server: string;
  /** The session's other servers. */
  readonly others: readonly string[];
  /** The wall-clock times of the loss and of the last data that arrived before it, in milliseconds. */
  readonly atMs: number;
  readonly lastReplyAtMs: number;
  /** The heavy requests that were in flight. */
  readonly heavyReads: readonly SizedRead[];
  /** Whether large values have entered the server's response cache, because its version is unknown. */
  readonly mayBeCached: boolean;
  /** Never rejects. @param transport Replaces that of the lost session, whose route may have been closed since. */
  probe(server: string, transport?: Transport): Promise<ServerLiveness>;
}

/** Each session notices an outage at its own time, but receives nothing after the first has noticed it. */
export const isSameOutage = (earlier: LargeReadLoss | null | undefined, loss: LargeReadLoss): boolean =>
  earlier != null && loss.lastReplyAtMs < earlier.atMs;

export const FIRST_PAUSE_MS = 600_000;
export const MAX_PAUSE_MS = 86_400_000;
/** Losses are forgotten after this much time without trouble. */
export const FORGET_AFTER_MS = 600_000;
