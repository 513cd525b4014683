/** Turns the events of a session into the rows of its timeline, and keeps their number bounded. */

import type { RecordedOperation, SessionEvent, SessionWatch } from '#core/model/session-timeline.ts';

export const MAX_TIMELINE_ROWS = 30_000;

/** An event has one row of its own, and one for each part. */
export type TimelineRow = { readonly event: SessionEvent } & (
  | { readonly part: 'event'; readonly isMove: boolean }
  | { readonly part: 'operation'; readonly operation: RecordedOperation }
  | { readonly part: 'watch'; readonly watch: SessionWatch }
  | { readonly part: 'ephemeral'; readonly path: string }
  | { readonly part: 'omitted'; readonly count: number }
);

export interface TimelineEntry {
  readonly event: SessionEvent;
  readonly rows: readonly TimelineRow[];
}

export interface Timeline {
  /** The oldest comes first. */
  readonly entries: readonly TimelineEntry[];
  /** The server of the latest connection. */
  readonly server: number | null;
}

export const EMPTY_TIMELINE: Timeline = { entries: [], server: null };

function toEntry(event: SessionEvent, isMove: boolean): TimelineEntry {
  const rows: TimelineRow[] = [{ event, part: 'event', isMove }];
  if (event.kind === 'request') {
    for (const operation of event.operations ?? []) rows.push({ event, part: 'operation', operation });
    for (const watch of event.watches ?? []) rows.push({ event, part: 'watch', watch });
  }
  if (event.kind === 'ended') for (const path of event.ephemerals) rows.push({ event, part: 'ephemeral', path });

  const count = 'omitted' in event ? (event.omitted ?? 0) : 0;
  if (count > 0) rows.push({ event, part: 'omitted', count });
  return { event, rows };
}

/** Replaces the oldest entries with a gap, if there are too many rows. */
function dropOldest(entries: TimelineEntry[]): TimelineEntry[] {
  let rowCount = 0;
  const lastDropped = entries.findLastIndex(({ rows }) => (rowCount += rows.length) > MAX_TIMELINE_ROWS);
  const dropped = entries[lastDropped]?.event;
  if (dropped === undefined) return entries;
  const { atMs, server, session } = dropped;
  return entries.toSpliced(
    0,
    lastDropped + 1,
    toEntry({ kind: 'gap', reason: 'evicted', atMs, server, session }, false),
  );
}

export function appendEvents(timeline: Timeline, events: readonly SessionEvent[]): Timeline {
  if (events.length === 0) return timeline;
  const entries = [...timeline.entries];
  let { server } = timeline;
  for (const event of events) {
    const isConnect = event.kind === 'connected';
    entries.push(toEntry(event, isConnect && server !== null && server !== event.server));
    if (isConnect) server = event.server;
  }
  return { entries: dropOldest(entries), server };
}
