/** Merges the recordings of an ensemble's servers into one timeline, and marks where events may be missing. */

import type { NumberedSessionEvent, RecordingPosition, SessionEventPage } from '#core/model/session-socket.ts';
import type { GapReason, SessionEvent } from '#core/model/session-timeline.ts';

/** How far a reader has come. */
export interface TimelineCursor {
  readonly positions: Readonly<Record<number, RecordingPosition>>;
  /** The servers whose silence has been reported. */
  readonly down: readonly number[];
  /** The latest end of a session that has been reported. Each server reports every end, in the order of their zxids. */
  readonly lastEnd: { readonly zxid: bigint };
}

export const START_OF_TIMELINE: TimelineCursor = { positions: {}, down: [], lastEnd: { zxid: 0n } };

export interface ServerPage {
  readonly server: number;
  /** It is null if the server neither responded nor has saved its recording. */
  readonly page: SessionEventPage | null;
  /** Set if the page was saved by a server that does not respond, and so may have later events. */
  readonly isSilent?: boolean;
}

export interface MergedTimeline {
  readonly events: SessionEvent[];
  readonly cursor: TimelineCursor;
  readonly hasMore: boolean;
}

interface OrderedEvent {
  /** The event's time, raised where needed to keep the order of one server's events. */
  readonly order: number;
  readonly server: number;
  readonly event: NumberedSessionEvent;
}

/** @param session The session that the pages were read for, or null for all sessions. */
export function mergeTimelines(
  replies: readonly ServerPage[],
  session: bigint | null,
  cursor: TimelineCursor,
  nowMs: number,
): MergedTimeline {
  const pages = replies.flatMap(({ page }) => page ?? []);
  const mayHaveGaps = !replies.some(({ page, isSilent }) => page?.isWholeHistory === true && isSilent !== true);
  const horizonMs = Math.min(...pages.map(getCompleteUntilMs));
  const createdAtMs = getEarliestCreation(pages);

  const positions = { ...cursor.positions };
  const ordered: OrderedEvent[] = [];
  for (const { server, page } of replies) {
    if (page === null) continue;
    const hasRestartGap = mayHaveGaps && hasRestarted(page, positions[server], createdAtMs);
    const gap = createGap('serverRestarted', session, page.latest.run);
    const available = hasRestartGap ? [gap, ...page.events] : page.events;
    const taken = takeUntil(horizonMs, server, available, page.nowMs);
    ordered.push(...taken);

    const last = taken.at(-1);
    if (taken.length === available.length && !page.hasMore) positions[server] = page.latest;
    else if (last !== undefined) positions[server] = { run: page.latest.run, seq: last.event.seq };
  }
  ordered.sort((a, b) => a.order - b.order);

  const silent = replies.filter(({ page, isSilent }) => page === null || isSilent === true).map(({ server }) => server);
  const down = silent.filter((server) => mayHaveGaps || cursor.down.includes(server));
  for (const server of down.filter((each) => !cursor.down.includes(each))) {
    // The gap follows the events that the server has saved.
    const at = ordered.findLastIndex((each) => each.server === server) + 1;
    const atMs = ordered[Math.max(0, at - 1)]?.event.atMs ?? nowMs;
    ordered.splice(at, 0, { order: atMs, server, event: createGap('serverDown', session, atMs) });
  }

  const { events, lastEnd } = dropRepeatedEnds(ordered.map(toSessionEvent), cursor.lastEnd);
  return { events, cursor: { positions, down, lastEnd }, hasMore: pages.some((page) => page.hasMore) };
}

/** Returns the time up to which the page has all events of its server. */
const getCompleteUntilMs = ({ hasMore, events, nowMs }: SessionEventPage): number =>
  hasMore ? Math.max(...events.map(({ atMs }) => atMs)) : nowMs;

function getEarliestCreation(pages: readonly SessionEventPage[]): number | null {
  const times = pages.flatMap(({ createdAtMs }) => createdAtMs ?? []);
  return times.length === 0 ? null : Math.min(...times);
}

/** A new reader has no earlier position, so it checks whether the recording began after the session did. */
function hasRestarted(
  { latest }: SessionEventPage,
  position: RecordingPosition | undefined,
  createdAtMs: number | null,
): boolean {
  if (position !== undefined) return position.run !== latest.run;
  return createdAtMs === null || createdAtMs < latest.run;
}

const createGap = (reason: GapReason, session: bigint | null, atMs: number): NumberedSessionEvent => ({
  seq: 0,
  atMs,
  session,
  kind: 'gap',
  reason,
});

/**
 * Leaves the events after the horizon for the next read, because another server may still report earlier ones. An event
 * that is later than the server's own clock was recorded before the clock was set back, and is not held up.
 */
function takeUntil(
  horizonMs: number,
  server: number,
  events: readonly NumberedSessionEvent[],
  serverNowMs: number,
): OrderedEvent[] {
  const taken: OrderedEvent[] = [];
  let order = -Infinity;
  for (const event of events) {
    order = Math.max(order, event.atMs);
    if (order > horizonMs && order <= serverNowMs) break;
    taken.push({ order, server, event });
  }
  return taken;
}

function toSessionEvent({ server, event }: Pick<OrderedEvent, 'server' | 'event'>): SessionEvent {
  const { seq: _seq, atMs, ...fields } = event;
  return { atMs, server, ...fields };
}

function dropRepeatedEnds(
  all: readonly SessionEvent[],
  reported: TimelineCursor['lastEnd'],
): { events: SessionEvent[]; lastEnd: TimelineCursor['lastEnd'] } {
  const seen = new Set<bigint>();
  const events = all.filter((event) => {
    if (event.kind !== 'ended' || event.zxid === null) return true;
    const isNew = event.zxid > reported.zxid && !seen.has(event.zxid);
    seen.add(event.zxid);
    return isNew;
  });
  return { events, lastEnd: { zxid: [...seen].reduce((a, b) => (a > b ? a : b), reported.zxid) } };
}
