import { expect, test } from 'vitest';
import type { ConnectionSpan, ServerOutage } from '#core/model/connection-history.ts';
import { buildFailovers } from '#features/sessions/core/build-failovers.ts';
import type { NumberedHistory } from '#features/sessions/core/ensemble-history.ts';

const KILLED: ServerOutage = { cause: 'killed', fromMs: 10_000, timing: 'exact', untilMs: null, electedEpoch: null };
const WATCH = { kind: 'data', path: '/a' } as const;

const span = (fields: Partial<ConnectionSpan>): ConnectionSpan => ({
  ...{ address: '127.0.0.1:5000', timeoutMs: 4_000, isReconnect: false, sinceMs: 1, untilMs: null },
  ...{ watches: [], spentPaths: [], lostWrites: [], isInterrupted: false },
  ...fields,
});

const history = (server: number, outages: ServerOutage[], spans: ConnectionSpan[] = []): NumberedHistory => ({
  server,
  isServing: true,
  outages,
  sessions: [{ session: 7n, isZooscope: false, end: null, spans }],
  forgottenUntilMs: 0,
});

function reportMove(lost: Partial<ConnectionSpan>, next: Partial<ConnectionSpan>, outage = KILLED) {
  const histories = [
    history(1, [outage], [span({ isInterrupted: true, untilMs: 10_000, watches: [WATCH], ...lost })]),
    history(2, [], [span({ isReconnect: true, sinceMs: 11_200, ...next })]),
  ];
  return buildFailovers(histories, 2, 20_000)[0]?.clients[0];
}

test.each([
  ['was not set again', {}, [WATCH]],
  ['was restored', { watches: [WATCH] }, []],
  ['was set again on the deleted znode', { watches: [{ kind: 'exists', path: '/a' } as const] }, []],
  ['has fired since', { spentPaths: ['/a'] }, []],
  ['may be among too many fired ones', { spentPaths: null }, null],
  ['may be among too many current ones', { watches: null }, null],
])('a watch that %s is judged by the new connection', (_name, next, dropped) => {
  expect(reportMove({}, next)).toMatchObject({ toServer: 2, disconnectedMs: 1_200, droppedWatches: dropped });
});

test('a lost reply is listed once, and only for the failover that has lost it', () => {
  const create = (zxid: bigint) => ({ op: 'create', path: '/order', zxid });
  const lost = { missedWrites: [create(7n)], lostWrites: [create(9n)] };
  const next = { missedWrites: [7n, 8n, 9n].map(create) };
  expect(reportMove(lost, next)?.lostReplies).toEqual([8n, 9n].map(create));
});

test('the time without a connection is unknown if the time of the kill is', () => {
  expect(reportMove({}, {}, { ...KILLED, timing: 'unknown' })).toMatchObject({
    lostAtMs: 11_200,
    disconnectedMs: null,
  });
});

test('an election joins the kill that has caused it, and a later kill is another failover', () => {
  const election: ServerOutage = { ...KILLED, cause: 'notServing', fromMs: 10_005, untilMs: 10_300, electedEpoch: 2 };
  const histories = [history(1, [KILLED]), history(2, [election, { ...KILLED, fromMs: 13_000 }])];
  expect(buildFailovers(histories, 3, 20_000)).toMatchObject([
    { lostServers: [{ server: 2 }], election: null, isComplete: false },
    { lostServers: [{ server: 1 }], election: { epoch: 2, leader: 2, leaderlessMs: 300 } },
  ]);
});

test('a short stall that harms no client is no failover, but a pause by the user is', () => {
  const stall: ServerOutage = { ...KILLED, cause: 'paused', timing: 'approximate', untilMs: 12_000 };
  const report = (outage: ServerOutage) =>
    buildFailovers([history(1, [outage], [span({ isInterrupted: true })])], 1, 20_000);
  expect(report(stall)).toEqual([]);
  expect(report({ ...stall, timing: 'exact' })).toMatchObject([{ clients: [{ outcome: 'connected' }] }]);
});
