/** Which events are kept when there are too many. */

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

/** Whether it tells what became of the ensemble, and not of one request. */
export const isTurn = ({ kind }: LabEvent): boolean => TURNS.has(kind);

/** The newest, and before them the newest turns: a busy client does not push the last election out. The same array while it is short enough. */
export function keptEvents(events: LabEvent[]): LabEvent[] {
  if (events.length <= EVENTS_KEPT + 2 * TURNS_KEPT) return events;
  return [...events.slice(0, -EVENTS_KEPT).filter(isTurn).slice(-TURNS_KEPT), ...events.slice(-EVENTS_KEPT)];
}

/** In the order in which they happened: streams of several servers arrive in any. */
export const inOrder = (events: readonly LabEvent[]): LabEvent[] =>
  [...events].sort((a, b) => a.at - b.at || a.seq - b.seq);
