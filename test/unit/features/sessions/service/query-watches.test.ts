import { expect, test } from 'vitest';
import { encodeUtf8 } from '#core/base/utf8.ts';
import type { Transport } from '#core/client/transport.ts';
import { createServerQueryContext } from '#app/ensemble/cli/ensemble-connection.ts';
import { queryWatchersOfPath, queryWatchesBySession } from '#features/sessions/service/query-watches.ts';
import { WatchTally } from '#features/sessions/service/watch-tally.ts';

const CHUNK_BYTES = 10_007;
const leakedPath = (index: number): string => `/app/任务/${String(index).padStart(48, '0')}/status`;
const repeat = (count: number, format: (index: number) => string): string =>
  Array.from({ length: count }, (_, index) => format(index)).join('');
const listLeak = (count: number): string => `0x1\n\t/other\n0x2\n${repeat(count, (at) => `\t${leakedPath(at)}\n`)}`;

/** A server whose chunks end within lines and characters. */
function serve(reply: string, closeReason: string | null = null) {
  const ports: number[] = [];
  const transport: Transport = {
    connect({ port }, events) {
      ports.push(port);
      queueMicrotask(() => {
        const bytes = encodeUtf8(reply);
        events.onOpen();
        for (let at = 0; at < bytes.length; at += CHUNK_BYTES) events.onData(bytes.subarray(at, at + CHUNK_BYTES));
        events.onClose(closeReason);
      });
      return { write: () => undefined, close: () => undefined };
    },
  };
  return { ...createServerQueryContext(transport, 'zk1:2181', null), ports };
}

test('a list of 10 MB is counted exactly, and names the subtree of the leak within the chroot', async () => {
  const { found, incomplete } = await queryWatchesBySession(serve(`${listLeak(150_000)}\t/app/config\n\n`), '/app');
  expect(incomplete).toEqual([]);
  expect(found.get(1n)).toMatchObject({ count: 1, paths: [] });
  expect(found.get(2n)).toMatchObject({ count: 150_001, subtrees: [{ path: '/任务', watches: 150_000 }] });
  expect(found.get(2n)?.paths).toHaveLength(1_000);
});

test('the watchers of a path are found in a list of 10 MB', async () => {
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

test('the retained paths of all sessions are limited, and later sessions are still counted', () => {
  const tally = new WatchTally('');
  const path = '/a/'.padEnd(10_000, 'x');
  for (let index = 0; index < 1_000; index++) tally.add(BigInt(index) / 100n, path);
  tally.end(true);
  expect(tally.sessions.get(9n)).toMatchObject({ count: 100, paths: [], subtrees: [{ path: '/a', watches: 100 }] });
});
