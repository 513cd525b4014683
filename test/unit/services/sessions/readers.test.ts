import { queryObjects } from 'node:v8';
import { describe, expect, test } from 'vitest';
import {
  clientPortOf,
  connectionsOf,
  ephemeralsOf,
  parseAdmin,
  watchesByPathOf,
  watchesBySessionOf,
} from '../../../../src/app/service/server-queries/parse-admin.ts';
import { parseCons } from '../../../../src/app/service/server-queries/parse-cons.ts';
import { parseDump } from '../../../../src/features/sessions/service/parse-dump.ts';
import {
  parseWatchesByPath,
  parseWatchesBySession,
  parseWatchSummary,
} from '../../../../src/features/sessions/service/parse-watches.ts';
import { answerOf, ENGINES } from './answers.ts';

const PATHS = [['/locks/stock/lock-0000000000', '/services/a bü:x'], ['/brokers/ids/2']];
const WATCHED = [['/brokers/ids/2'], ['/brokers/ids/2', '/nothing', '/services']];
/** The sessions in the order of their ids. */
const inOrder = <V>(map: ReadonlyMap<bigint, V>): V[] =>
  [...map].sort(([a], [b]) => (a < b ? -1 : 1)).map(([, value]) => value);
const admin = (...of: Parameters<typeof answerOf>) => parseAdmin(answerOf(...of)) ?? {};

describe.each(ENGINES)('what %s answers', (engine) => {
  test('cons and connections name the same clients', () => {
    const told = parseCons(answerOf(engine, 'alone', 'cons'))!
      .filter(({ session }) => session !== null)
      .sort((a, b) => a.address.localeCompare(b.address));
    expect(told.map(({ lastOperation, timeoutMs, received }) => [lastOperation, timeoutMs, received])).toEqual([
      ['GETD', 10_000, 14],
      ['EXIS', 20_000, 11],
    ]);
    expect(
      told.every(
        ({ address, sinceMs, session }) =>
          address.startsWith('127.0.0.1:') && (sinceMs ?? 0) > 1.79e12 && (session ?? 0n) > 2n ** 53n,
      ),
    ).toBe(true);
    expect(
      connectionsOf(admin(engine, 'alone', 'connections.http')).sort((a, b) => a.address.localeCompare(b.address)),
    ).toEqual(told);
  });

  test('dump: owners everywhere, deadlines where they are decided, timeouts where they are not', () => {
    const clients = parseCons(answerOf(engine, 'alone', 'cons'))!;
    const nowMs = Math.max(...clients.map(({ sinceMs }) => sinceMs ?? 0));
    const alone = parseDump(answerOf(engine, 'alone', 'dump'), nowMs);
    expect(inOrder(alone?.ephemerals ?? new Map())).toEqual(PATHS);
    const [first = 0, second = 0] = inOrder(alone?.expiresAtMs ?? new Map<bigint, number>()).map(
      (atMs) => atMs - nowMs,
    );
    expect(first).toBeGreaterThan(8_000);
    expect(first).toBeLessThan(14_000);
    expect(second - first).toBe(10_000);
    const follower = parseDump(answerOf(engine, 'member-1', 'dump'), nowMs);
    expect(follower?.expiresAtMs.size).toBe(0);
    expect(inOrder(follower?.timeoutMs ?? new Map())).toEqual([10_000, 20_000]);
    expect(inOrder(follower?.ephemerals ?? new Map())).toEqual(PATHS);
    expect(parseDump(answerOf(engine, 'member-3', 'dump'), nowMs)?.expiresAtMs.size).toBe(2);
    expect(inOrder(ephemeralsOf(admin(engine, 'alone', 'dump.http')))).toEqual(PATHS);
  });

  test('watches by session and by path, and how many there are', () => {
    const bySession = parseWatchesBySession(answerOf(engine, 'alone', 'wchc'));
    expect(inOrder(bySession).map((paths) => paths.toSorted())).toEqual(WATCHED);
    expect(
      inOrder(watchesBySessionOf(admin(engine, 'alone', 'watches.http'))).map((paths) => paths.toSorted()),
    ).toEqual(WATCHED);
    const byPath = parseWatchesByPath(answerOf(engine, 'alone', 'wchp'));
    expect(byPath.get('/brokers/ids/2')?.toSorted()).toEqual([...bySession.keys()].toSorted());
    expect(watchesByPathOf(admin(engine, 'alone', 'watches_by_path.http')).get('/nothing')).toEqual(
      byPath.get('/nothing'),
    );
    expect(parseWatchSummary(answerOf(engine, 'alone', 'wchs'))).toEqual({ connections: 2, paths: 3, watches: 4 });
    expect(clientPortOf(admin(engine, 'alone', 'configuration.http'))).toBeGreaterThan(0);
  });
});

test('3.4: no sets of connections, whole averages; addresses of IPv6 with and without brackets', () => {
  const dump =
    'SessionTracker dump:\nSession Sets (1):\n1 expire at Fri Mar 01 23:59:58 CET 2019:\n\t0x16939d0b0a40001\nephemeral nodes dump:\nSessions with Ephemerals (1):\n0x16939d0b0a40001:\n\t/a\n';
  const nowMs = Date.UTC(2019, 2, 1, 22, 59, 50);
  expect(parseDump(dump, nowMs)).toEqual({
    sessions: new Set([0x16939d0b0a40001n]),
    expiresAtMs: new Map([[0x16939d0b0a40001n, nowMs + 8_000]]),
    timeoutMs: new Map(),
    ephemerals: new Map([[0x16939d0b0a40001n, ['/a']]]),
  });
  const addresses = parseCons(
    ' /0:0:0:0:0:0:0:1:4711[1](queued=0,recved=1,sent=0)\n /[fe80:0:0:0:0:0:0:2]:9[0](queued=0,recved=1,sent=0)\n',
  )?.map(({ address }) => address);
  expect(addresses).toEqual(['[::1]:4711', '[fe80:0:0:0:0:0:0:2]:9']);
});

test('what is no answer is none', () => {
  const refusal = 'dump is not executed because it is not in the whitelist.\n';
  expect(parseDump(refusal, 0)).toBeNull();
  expect(parseCons(refusal)).toBeNull();
  expect(parseWatchSummary(refusal)).toBeNull();
  expect(parseAdmin('<html>404</html>')).toBeNull();
  expect(
    parseAdmin('{"command":"dump","error":"This ZooKeeper instance is not currently serving requests"}'),
  ).toBeNull();
  expect(
    parseAdmin('{"command":"x","error":null,"path":"/id 72060230527549440","n":1.2345678901234567}'),
  ).toMatchObject({ path: '/id 72060230527549440' });
});

test.each<[string, (rest: string) => string | undefined]>([
  [
    'dump',
    (rest) =>
      parseDump(
        `SessionTracker dump:\nephemeral nodes dump:\nSessions with Ephemerals (1):\n0x1:\n\t/locks/stock/lock-1\n${rest}\n`,
        0,
      )?.ephemerals.get(1n)?.[0],
  ],
  ['cons', (rest) => parseCons(` /192.168.100.200:40112[1](sid=0x1)\n${rest}`)?.[0]?.address],
])('what is kept of %s does not keep the whole answer in memory', (_word, read) => {
  const liveBytes = (): number => {
    // It collects the garbage first.
    queryObjects(WeakRef);
    return process.memoryUsage().heapUsed;
  };
  const before = liveBytes();
  const kept = Array.from({ length: 40 }, () => read('x'.repeat(1_000_000)));
  expect(liveBytes() - before).toBeLessThan(10_000_000);
  expect(kept).not.toContain(undefined);
});
