import { expect, test } from 'vitest';
import { encodeUtf8 } from '#core/base/utf8.ts';
import { sendFourLetterCommand } from '#core/client/four-letter.ts';
import type { Transport } from '#core/client/transport.ts';
import { createServerQueryContext } from '#app/ensemble/cli/ensemble-connection.ts';
import { queryWatchersOfPath, queryWatchesBySession } from '#features/sessions/service/query-watches.ts';
import { WatchTally } from '#features/sessions/service/watch-tally.ts';
import { createFakeClock } from '#test/unit/app/shared/service/fake-clock.ts';

const CHUNK_BYTES = 10_007;
const REFUSAL = 'wchc is not executed because it is not in the whitelist.\n';
const leakedPath = (index: number): string => `/app/任务/${String(index).padStart(48, '0')}/status`;
const repeat = (count: number, format: (index: number) => string): string =>
  Array.from({ length: count }, (_, index) => format(index)).join('');
const listLeak = (count: number): string => `0x1\n\t/other\n0x2\n${repeat(count, (at) => `\t${leakedPath(at)}\n`)}`;

/** A server whose chunks end within lines and characters. */
function serve(reply: string, closeReason: string | null = null, replyingPort = 2181) {
  const ports: number[] = [];
  const transport: Transport = {
    connect({ port }, events) {
      ports.push(port);
      queueMicrotask(() => {
        const bytes = encodeUtf8(port === replyingPort ? reply : REFUSAL);
        events.onOpen();
        for (let at = 0; at < bytes.length; at += CHUNK_BYTES) events.onData(bytes.subarray(at, at + CHUNK_BYTES));
        events.onClose(port === replyingPort ? closeReason : null);
      });
      return { write: () => undefined, close: () => undefined };
    },
  };
  return { ...createServerQueryContext(transport, 'zk1:2181', null), ports };
}

test(
  'a list of 10 MB is counted exactly, and names the subtree of the leak within the chroot',
  { tags: 'slow' },
  async () => {
    const { found, incomplete } = await queryWatchesBySession(serve(`${listLeak(150_000)}\t/app/config\n\n`), '/app');
    expect(incomplete).toEqual([]);
    expect(found.get(1n)).toMatchObject({ count: 1, paths: [] });
    expect(found.get(2n)).toMatchObject({ count: 150_001, subtrees: [{ path: '/任务', watches: 150_000 }] });
    expect(found.get(2n)?.paths).toHaveLength(1_000);
  },
);

test('the watchers of a path are found in a list of 10 MB', { tags: 'slow' }, async () => {
  const reply = repeat(150_000, (at) => `${leakedPath(at)}\n\t0x${(at + 1).toString(16)}\n`);
  expect(await queryWatchersOfPath(serve(reply), leakedPath(70_000))).toMatchObject({
    found: [70_001n],
    incomplete: [],
  });
});

test.each(['connection reset', null])('a list that ends early (%s) is partial, and is not repeated', async (reason) => {
  const server = serve(`${listLeak(5_000)}\t/ap`, reason);
  const { found, servers, incomplete } = await queryWatchesBySession(server, '');
  expect([...found.values()].map(({ isPartial }) => isPartial)).toEqual([false, true]);
  expect([servers.size, incomplete.length, server.ports]).toEqual([0, 1, [2181]]);
});

test('a list that blocks its server is cut off after 10 seconds', async () => {
  const clock = createFakeClock();
  let isClosed = false;
  const transport: Transport = {
    connect(_address, events) {
      queueMicrotask(() => {
        events.onOpen();
        events.onData(encodeUtf8(listLeak(5_000)));
      });
      return { write: () => undefined, close: () => void (isClosed = true) };
    },
  };
  const server = serve('');
  const ask: typeof server.ask = (...args) => sendFourLetterCommand(transport, clock, ...args);
  const result = queryWatchesBySession({ ...server, ask }, '');
  await clock.advance(9_999);
  expect(isClosed).toBe(false);
  await clock.advance(1);
  expect([isClosed, (await result).found.get(2n)]).toMatchObject([true, { count: 5_000, isPartial: true }]);
});

test('the retained paths of all sessions are limited, and later sessions are still counted', () => {
  const tally = new WatchTally('');
  const path = '/a/'.padEnd(10_000, 'x');
  for (let index = 0; index < 1_000; index++) tally.add(BigInt(index) / 100n, path);
  tally.end(true);
  expect(tally.sessions.get(9n)).toMatchObject({ count: 100, paths: [], subtrees: [{ path: '/a', watches: 100 }] });
});

const formatAdminReply = (lists: object): string =>
  `HTTP/1.1 200 OK\r\nDate: Thu, 1 Jan 2026\r\n\r\n${JSON.stringify({ ...lists, command: 'watches', error: null }, null, 2)}`;
const QUOTED_PATH = '/app/"a, b"]\\';
const listAdminLeak = (length: number): string =>
  formatAdminReply({
    session_id_to_watched_paths: {
      '-1': Array.from({ length: 10_000 }, () => QUOTED_PATH),
      '72057594037927937': Array.from({ length }, (_, at) => leakedPath(at)),
    },
  });

test("the AdminServer's list of 10 MB is counted exactly", { tags: 'slow' }, async () => {
  const { found, incomplete } = await queryWatchesBySession(serve(listAdminLeak(150_000), null, 8080), '');
  expect(incomplete).toEqual([]);
  expect([found.get(-1n)?.count, new Set(found.get(-1n)?.paths)]).toEqual([10_000, new Set([QUOTED_PATH])]);
  expect(found.get(72057594037927937n)).toMatchObject({ count: 150_000, subtrees: [{ path: '/app/任务' }] });
});

test.each(['connection reset', null])(
  "the AdminServer's list is partial if it ends early (%s), and that server stays in use",
  async (reason) => {
    const server = serve(listAdminLeak(5_000).slice(0, -100), reason, 8080);
    const { found, incomplete } = await queryWatchesBySession(server, '');
    expect([...found.values()].map(({ isPartial }) => isPartial)).toEqual([false, true]);
    expect(incomplete).toMatchObject([{ kind: reason === null ? 'unreachable' : 'failed' }]);
    expect(server.refused.get('zk1:2181')).toEqual(new Set(['wchc']));
  },
);

test.each([
  ['an error page', `HTTP/1.1 404 Not Found\r\n\r\n${'{"a":{"1":["/a"]}},'.repeat(10_000)}`],
  ['an invalid string', 'HTTP/1.1 200 OK\r\n\r\n{"a":{"1":["\\x"]},"command":"watches"}'],
])('%s on the port of the AdminServer is no list of watches', async (_title, reply) => {
  const { found, incomplete } = await queryWatchesBySession(serve(reply, null, 8080), '');
  expect([found.size, incomplete]).toMatchObject([0, [{ kind: 'refused' }]]);
});
