import { queryObjects } from 'node:v8';
import { describe, expect, test } from 'vitest';
import {
  parseAdminClientPort,
  createAdminWatchListParser,
  parseAdminConnectionsReply,
  parseAdminDumpEphemerals,
  parseAdminServerReply,
} from '#app/ensemble/service/queries/parse-admin.ts';
import { parseCons } from '#app/ensemble/service/queries/parse-cons.ts';
import { parseSessionDump } from '#features/sessions/service/parse-dump.ts';
import { createWatchListParser, parseWatchSummary } from '#features/sessions/service/parse-watches.ts';
import { readRecordedReply, RECORDED_SERVER_RELEASES } from './recorded-replies.ts';

const PATHS = [['/locks/stock/lock-0000000000', '/services/a bü:x'], ['/brokers/ids/2']];
const WATCHED = [['/brokers/ids/2'], ['/brokers/ids/2', '/nothing', '/services']];
/** Returns the map's values in the order of their session ids. */
const valuesBySessionId = <V>(map: ReadonlyMap<bigint, V>): V[] =>
  [...map].sort(([a], [b]) => (a < b ? -1 : 1)).map(([, value]) => value);
const readAdminReply = (...args: Parameters<typeof readRecordedReply>) =>
  parseAdminServerReply(readRecordedReply(...args)) ?? {};

describe.each(RECORDED_SERVER_RELEASES)('parsing the replies of %s', (engine) => {
  test("cons and the AdminServer's connections list the same clients", () => {
    const clients = parseCons(readRecordedReply(engine, 'alone', 'cons'))!
      .filter(({ session }) => session !== null)
      .sort((a, b) => a.address.localeCompare(b.address));
    expect(clients.map(({ lastOperation, timeoutMs, received }) => [lastOperation, timeoutMs, received])).toEqual([
      ['GETD', 10_000, 14],
      ['EXIS', 20_000, 11],
    ]);
    expect(
      clients.every(
        ({ address, sinceMs, session }) =>
          address.startsWith('127.0.0.1:') && (sinceMs ?? 0) > 1.79e12 && (session ?? 0n) > 2n ** 53n,
      ),
    ).toBe(true);
    expect(
      parseAdminConnectionsReply(readAdminReply(engine, 'alone', 'connections.http')).sort((a, b) =>
        a.address.localeCompare(b.address),
      ),
    ).toEqual(clients);
  });

  test('dump gives ephemeral owners on every server, deadlines on a leader or standalone server, and timeouts on a follower', () => {
    const clients = parseCons(readRecordedReply(engine, 'alone', 'cons'))!;
    const nowMs = Math.max(...clients.map(({ sinceMs }) => sinceMs ?? 0));
    const standalone = parseSessionDump(readRecordedReply(engine, 'alone', 'dump'), nowMs);
    expect(valuesBySessionId(standalone?.ephemerals ?? new Map())).toEqual(PATHS);
    const [first = 0, second = 0] = valuesBySessionId(standalone?.expiresAtMs ?? new Map<bigint, number>()).map(
      (atMs) => atMs - nowMs,
    );
    expect(first).toBeGreaterThan(8_000);
    expect(first).toBeLessThan(14_000);
    expect(second - first).toBe(10_000);
    const follower = parseSessionDump(readRecordedReply(engine, 'member-1', 'dump'), nowMs);
    expect(follower?.expiresAtMs.size).toBe(0);
    expect(valuesBySessionId(follower?.timeoutMs ?? new Map())).toEqual([10_000, 20_000]);
    expect(valuesBySessionId(follower?.ephemerals ?? new Map())).toEqual(PATHS);
    expect(parseSessionDump(readRecordedReply(engine, 'member-3', 'dump'), nowMs)?.expiresAtMs.size).toBe(2);
    expect(valuesBySessionId(parseAdminDumpEphemerals(readAdminReply(engine, 'alone', 'dump.http')))).toEqual(PATHS);
  });

  test('watches are listed by session and by path, and counted', () => {
    const bySession = new Map<bigint, string[]>();
    const parseWchc = createWatchListParser((id, path) => bySession.set(id, [...(bySession.get(id) ?? []), path]));
    expect(parseWchc(readRecordedReply(engine, 'alone', 'wchc'))).toBe(true);
    expect(valuesBySessionId(bySession).map((paths) => paths.toSorted())).toEqual(WATCHED);
    const watches = [...bySession].flatMap(([id, paths]) => paths.map((path) => `${id} ${path}`));
    for (const file of ['watches.http', 'watches_by_path.http']) {
      const listed: string[] = [];
      const parse = createAdminWatchListParser((id, path) => listed.push(`${id} ${path}`));
      expect(parseAdminServerReply(parse(readRecordedReply(engine, 'alone', file)))).not.toBeNull();
      expect(listed.toSorted()).toEqual(watches.toSorted());
    }
    const byPath = new Map<string, bigint[]>();
    const parseWchp = createWatchListParser((id, path) => byPath.set(path, [...(byPath.get(path) ?? []), id]));
    expect(parseWchp(readRecordedReply(engine, 'alone', 'wchp'))).toBe(true);
    expect(byPath.get('/brokers/ids/2')?.toSorted()).toEqual([...bySession.keys()].toSorted());
    expect(parseWatchSummary(readRecordedReply(engine, 'alone', 'wchs'))).toEqual({
      connections: 2,
      paths: 3,
      watches: 4,
    });
    expect(parseAdminClientPort(readAdminReply(engine, 'alone', 'configuration.http'))).toBeGreaterThan(0);
  });
});

test('the dump format of 3.4 is parsed, and so are IPv6 addresses with and without brackets', () => {
  const dump =
    'SessionTracker dump:\nSession Sets (1):\n1 expire at Fri Mar 01 23:59:58 CET 2019:\n\t0x16939d0b0a40001\nephemeral nodes dump:\nSessions with Ephemerals (1):\n0x16939d0b0a40001:\n\t/a\n';
  const nowMs = Date.UTC(2019, 2, 1, 22, 59, 50);
  expect(parseSessionDump(dump, nowMs)).toEqual({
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

test('a session with a timeout of 30 minutes expires in 30 minutes, also beyond midnight', () => {
  const dump =
    'SessionTracker dump:\nSession Sets (2):\n1 expire at Fri Mar 01 23:59:58 CET 2019:\n\t0x1\n' +
    '1 expire at Sat Mar 02 00:29:50 CET 2019:\n\t0x2\nephemeral nodes dump:\nSessions with Ephemerals (0):\n';
  const nowMs = Date.UTC(2019, 2, 1, 22, 59, 50);
  expect([...(parseSessionDump(dump, nowMs)?.expiresAtMs.values() ?? [])]).toEqual([nowMs + 8_000, nowMs + 1_800_000]);
});

test('refusals and error replies parse as null, and long numbers in strings stay intact', () => {
  const refusal = 'dump is not executed because it is not in the whitelist.\n';
  expect(parseSessionDump(refusal, 0)).toBeNull();
  expect(parseCons(refusal)).toBeNull();
  expect(parseWatchSummary(refusal)).toBeNull();
  expect(parseAdminServerReply('<html>404</html>')).toBeNull();
  expect(
    parseAdminServerReply('{"command":"dump","error":"This ZooKeeper instance is not currently serving requests"}'),
  ).toBeNull();
  expect(
    parseAdminServerReply('{"command":"x","error":null,"path":"/id 72060230527549440","n":1.2345678901234567}'),
  ).toMatchObject({ path: '/id 72060230527549440' });
});

test.each<[string, (padding: string) => string | undefined]>([
  [
    'dump',
    (padding) =>
      parseSessionDump(
        `SessionTracker dump:\nephemeral nodes dump:\nSessions with Ephemerals (1):\n0x1:\n\t/locks/stock/lock-1\n${padding}\n`,
        0,
      )?.ephemerals.get(1n)?.[0],
  ],
  ['cons', (padding) => parseCons(` /192.168.100.200:40112[1](sid=0x1)\n${padding}`)?.[0]?.address],
])('a value parsed from %s does not retain the whole reply in memory', (_command, read) => {
  const liveBytes = (): number => {
    // queryObjects forces a garbage collection.
    queryObjects(WeakRef);
    return process.memoryUsage().heapUsed;
  };
  const before = liveBytes();
  const retained = Array.from({ length: 40 }, () => read('x'.repeat(1_000_000)));
  expect(liveBytes() - before).toBeLessThan(10_000_000);
  expect(retained).not.toContain(undefined);
});
