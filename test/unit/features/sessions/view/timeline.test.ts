import { expect, test } from 'vitest';
import '#test/unit/app/shared/view/load-features.ts';
import type { RecordedOperation, SessionEvent, SessionEventBody } from '#core/model/session-timeline.ts';
import { filterTimeline } from '#features/sessions/view/recording/timeline-filter.ts';
import { appendEvents, EMPTY_TIMELINE, MAX_TIMELINE_ROWS } from '#features/sessions/view/recording/timeline-rows.ts';
import { describeRow } from '#features/sessions/view/recording/timeline-text.ts';

const toEvent = (body: SessionEventBody, server = 1): SessionEvent => ({ ...body, atMs: 0, server, session: 1n });
const toRequest = (operation: RecordedOperation): SessionEvent =>
  toEvent({ kind: 'request', zxid: 1n, durationMs: 1, ...operation });
const toConnect = (server: number, isReconnect: boolean): SessionEvent =>
  toEvent({ kind: 'connected', address: '127.0.0.1:1', timeoutMs: 4_000, isReconnect }, server);

test('a reconnect is a move only if the server differs, also across two replies', () => {
  const first = appendEvents(EMPTY_TIMELINE, [toConnect(1, false), toConnect(1, true)]);
  const { entries } = appendEvents(first, [toConnect(2, true)]);
  expect(entries.map(({ rows }) => describeRow(rows[0]!).name)).toEqual(['Connected', 'Reconnected', 'Moved']);
});

test('a full timeline drops its oldest rows, and starts with one gap', () => {
  const requests = Array.from({ length: MAX_TIMELINE_ROWS }, (_, at) => toRequest({ op: 'getData', path: `/${at}` }));
  const full = appendEvents(EMPTY_TIMELINE, requests);
  expect(full.entries[0]?.event).toBe(requests[0]);

  const { entries } = appendEvents(appendEvents(full, requests.slice(0, 2)), requests.slice(0, 3));
  expect(entries).toHaveLength(MAX_TIMELINE_ROWS + 1);
  expect(entries.slice(0, 2).map(({ event }) => event)).toMatchObject([{ kind: 'gap' }, { path: '/5' }]);
});

test.each([
  ['all', '', ['getData', 'exists', 'Gap', 'setData', 'Watch fired']],
  ['failed', '', ['Gap', 'setData']],
  ['watches', '', ['getData', 'Gap', 'Watch fired']],
  ['all', '/APP -getdata', ['exists', 'Gap', 'Watch fired']],
  ['all', 'nonode set', ['Gap', 'setData']],
] as const)('the scope %s with the filter "%s" keeps its events and every gap', (scope, text, expected) => {
  const { entries } = appendEvents(EMPTY_TIMELINE, [
    toRequest({ op: 'getData', path: '/app', watch: 'data' }),
    toRequest({ op: 'exists', path: '/app/new', error: 'NoNode' }),
    toEvent({ kind: 'gap', reason: 'serverDown' }),
    toRequest({ op: 'setData', path: '/state', error: 'NoNode' }),
    toEvent({ kind: 'watchFired', type: 'NodeDeleted', path: '/app', zxid: 2n }),
  ]);
  expect(filterTimeline(entries, scope, text).map(({ rows }) => describeRow(rows[0]!).name)).toEqual(expected);
});
