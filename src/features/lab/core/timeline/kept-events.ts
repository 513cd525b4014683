/** Limits the number of events that the Lab retains. */

import type { LabEvent } from '../../../../core/model/server-events.ts';

export const EVENTS_KEPT = 20_000;
export const TURNS_KEPT = 2_000;
const TURNS: ReadonlySet<LabEvent['kind']> = new Set([
  'action',
  'role',
  'crashed',
  'vote',
  'elected',
  'serving',
  'ended',
  'catchUp',
  'expired',
  'dropped',
] as const);

/** Whether the event concerns the ensemble as a whole, such as an election, and not a single request. */
export const isTurn = ({ kind }: LabEvent): boolean => TURNS.has(kind);

/**
 * Keeps the most recent events plus some older ensemble-level events, so that a busy client does not evict the last
 * election. Returns the same array if it is within the limit.
 */
export function keptEvents(events: LabEvent[]): LabEvent[] {
  if (events.length <= EVENTS_KEPT + 2 * TURNS_KEPT) return events;
  return [...events.slice(0, -EVENTS_KEPT).filter(isTurn).slice(-TURNS_KEPT), ...events.slice(-EVENTS_KEPT)];
}

/** Sorts events by time, because the event streams of different servers arrive in any order. */
export const inOrder = (events: readonly LabEvent[]): LabEvent[] =>
  [...events].sort((a, b) => a.at - b.at || a.seq - b.seq);
