import { expect, test } from 'vitest';
import {
  matchesSessionFilter,
  getSessionHost,
  countDistinctSessionHosts,
  computeLoadShareByHost,
} from '#features/sessions/view/session-text.ts';
import { createFakeClientSessions } from '#test/support/fake-sessions.ts';

const [disconnected, broker, other] = createFakeClientSessions();
if (disconnected === undefined || broker === undefined || other === undefined)
  throw new TypeError('three clients are expected');

test("a client's host comes from its connection, or else from its znode or its last known address", () => {
  expect([disconnected, broker].map(getSessionHost)).toEqual(['10.0.5.21', '10.0.4.11']);
  expect(getSessionHost({ ...other, address: '[::1]:4711' })).toBe('[::1]');
  expect(
    getSessionHost({
      ...disconnected,
      hostFromData: null,
      last: { address: '10.0.3.7:1', server: 'zk1:2181', who: null, atMs: 0 },
    }),
  ).toBe('10.0.3.7');
  expect(countDistinctSessionHosts([disconnected, broker, { ...broker, address: '10.0.4.11:9' }])).toBe(2);
});

test.each(['KAFKA', '10.0.4', '0x1000a1f3c5e0003', '/brokers/ids', ' zk1 '])('finds a client by %s', (typed) =>
  expect(matchesSessionFilter(broker, typed)).toBe(true),
);

test("a host's share of requests sums its clients, and is zero if there are no requests", () => {
  const shares = computeLoadShareByHost([
    { ...broker, perSecond: 30 },
    { ...broker, perSecond: 45 },
    { ...other, perSecond: 25 },
  ]);
  expect([...shares.values()]).toEqual([0.75, 0.25]);
  expect([...computeLoadShareByHost([{ ...other, perSecond: 0 }]).values()]).toEqual([0]);
});
