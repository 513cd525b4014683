import { expect, test } from 'vitest';
import type { ServerSessionState } from '#core/model/session-socket.ts';
import { mergeSessions } from '#features/sessions/core/merge-sessions.ts';

const state = (fields: Partial<ServerSessionState>): ServerSessionState => ({
  ...{
    session: 7n,
    isZooscope: false,
    createdAtMs: 5,
    connection: null,
    requests: 2,
    failures: 1,
    end: null,
    canExpire: false,
  },
  ...fields,
});
const connection = (sinceMs: number) => ({ address: '127.0.0.1:5555', sinceMs, timeoutMs: 5_000, isOpen: true });
const merge = (...states: ServerSessionState[]) =>
  mergeSessions(states.map((each, at) => ({ server: at + 1, isServing: true, sessions: [each] })));

test('a session that has moved has its latest connection, and the requests of all servers', () => {
  expect(merge(state({ connection: connection(20) }), state({ connection: connection(10) }))).toMatchObject([
    { connection: { server: 1, isOpen: true }, requests: 4, failures: 2, end: null },
  ]);
});

test('the end that a server saw wins over one that another only presumes', () => {
  const end = { zxid: null, ephemerals: [], omitted: 0 };
  const presumed = state({ end: { ...end, reason: 'unknown', atMs: 10 } });
  const seen = state({ end: { ...end, reason: 'expired', atMs: 20 } });
  expect(merge(presumed, seen, state({ connection: connection(1) }))).toMatchObject([
    { end: { reason: 'expired' }, connection: { isOpen: false } },
  ]);
});

test('a session that only a server outside the quorum lists is shown only if no server is serving', () => {
  const outside = { server: 1, isServing: false, sessions: [state({})] };
  expect(mergeSessions([outside])).toHaveLength(1);
  expect(mergeSessions([outside, { server: 2, isServing: true, sessions: [] }])).toEqual([]);
});
