/** A log record that the analysis has understood. */

import type { EventKind } from '../patterns.ts';

/** Records without timestamps are placed long before all others, one millisecond apart, so that their order is kept. */
export const UNTIMED_ORIGIN = -1e15;

export const toTime = (at: number): number | null => (at < UNTIMED_ORIGIN / 2 ? null : at);

export interface EventFields {
  readonly kind: EventKind;
  /** The ID of the other server that the message is about. */
  readonly peer: string | null;
  /** A duration in milliseconds, a length in bytes or a limit. */
  readonly value: number | null;
  /** In hexadecimal, without `0x`. */
  readonly session: string | null;
  readonly detail: string | null;
}

export interface LogEvent extends EventFields {
  readonly input: string;
  readonly line: number;
  readonly level: string | null;
  readonly message: string;
  /** The time of the first occurrence. See `UNTIMED_ORIGIN`. */
  at: number;
  /** The time of the last repeat. */
  until: number;
  count: number;
  /** For the end of an election: the winning vote, if the server took part in the election from its beginning. */
  readonly vote: string | null;
  /** See `LogRecord.silenceMs`. */
  readonly silenceMs?: number | undefined;
}
