import { describe, expect, test } from 'vitest';
import type { NumberedSessionEvent, SessionEventPage } from '#core/model/session-socket.ts';
import { mergeTimelines, START_OF_TIMELINE, type MergedTimeline } from '#features/sessions/core/merge-timelines.ts';

const SESSION = 7n;
const fired = (seq: number, atMs: number): NumberedSessionEvent => ({
  ...{ seq, atMs, session: SESSION },
  ...{ kind: 'watchFired', type: 'NodeCreated', path: '/a', zxid: null },
});
const ended = (seq: number, atMs: number): NumberedSessionEvent => ({
  ...{ seq, atMs, session: SESSION },
  ...{ kind: 'ended', reason: 'expired', zxid: 9n, ephemerals: [], omitted: 0 },
});
const page = (events: NumberedSessionEvent[], fields: Partial<SessionEventPage> = {}): SessionEventPage => ({
  events,
  hasMore: false,
  latest: { run: 1, seq: events.at(-1)?.seq ?? 0 },
  nowMs: 100,
  createdAtMs: 5,
  isWholeHistory: false,
  ...fields,
});

const merge = (pages: (SessionEventPage | null)[], previous?: MergedTimeline): MergedTimeline =>
  mergeTimelines(
    pages.map((each, at) => ({ server: at + 1, page: each })),
    SESSION,
    previous?.cursor ?? START_OF_TIMELINE,
    100,
  );
const summarize = ({ events }: MergedTimeline): string[] =>
  events.map((event) => `${event.server} ${event.kind === 'gap' ? event.reason : event.atMs}`);

describe('mergeTimelines', () => {
  test('holds back the events that are later than the end of a page that has more', () => {
    const merged = merge([page([fired(1, 10), fired(2, 30)], { hasMore: true }), page([fired(1, 20), fired(2, 40)])]);
    expect(summarize(merged)).toEqual(['1 10', '2 20', '1 30']);
    expect(merged).toMatchObject({ hasMore: true, cursor: { positions: { 1: { seq: 2 }, 2: { seq: 1 } } } });
  });

  test("keeps a server's order and holds nothing back after its clock was set back", () => {
    expect(summarize(merge([page([fired(1, 5_000), fired(2, 50)])]))).toEqual(['1 5000', '1 50']);
  });

  test('reports the end of a session once, even if a server reports it in a later read', () => {
    const first = merge([page([ended(1, 10)]), page([ended(1, 11)]), page([])]);
    expect(summarize(first)).toEqual(['1 10']);
    expect(summarize(merge([page([]), page([]), page([ended(1, 90)])], first))).toEqual([]);
  });

  test('marks a silent server once, and its restart when it returns', () => {
    const down = merge([page([]), null], merge([page([]), page([])]));
    expect(summarize(down)).toEqual(['2 serverDown']);
    const stillDown = merge([page([]), null], down);
    expect(summarize(stillDown)).toEqual([]);
    expect(summarize(merge([page([]), page([])], stillDown))).toEqual([]);
    const restarted = page([fired(1, 60)], { latest: { run: 50, seq: 1 } });
    expect(summarize(merge([page([]), restarted], stillDown))).toEqual(['2 serverRestarted', '2 60']);
  });

  test('shows a new reader a restart only if the session is older', () => {
    const restarted = page([], { latest: { run: 50, seq: 0 }, createdAtMs: null });
    expect(summarize(merge([page([]), restarted]))).toEqual(['2 serverRestarted']);
    expect(summarize(merge([page([], { createdAtMs: 60 }), restarted]))).toEqual([]);
  });

  test('marks a silent server only once the session may have been connected to it', () => {
    const first = merge([page([], { isWholeHistory: true }), null]);
    expect(summarize(first)).toEqual([]);
    expect(summarize(merge([page([]), null], first))).toEqual(['2 serverDown']);
  });
});
