/** Tests which differences between two servers prove that they belong to different ensembles. */

import { expect, test } from 'vitest';
import type { ZooKeeper } from '#core/client/api.ts';
import { ErrorCode } from '#core/model/error-code.ts';
import { KeeperError } from '#core/model/errors.ts';
import type { Stat } from '#core/model/stat.ts';
import { TransferEnsembleConnection } from '#core/transfer/endpoint.ts';
import { mayBeSameEnsemble } from '#core/transfer/same-ensemble.ts';
import { createFakeClock } from '../../app/shared/service/fake-clock.ts';
import { createSeededRandom, FakeTransferEnsemble } from './engine-helpers.ts';

async function setUp() {
  const ensemble = Object.assign(new FakeTransferEnsemble(createSeededRandom(1)), { sessionsUseZxids: false });
  ensemble.put('/app');
  const clock = createFakeClock();
  async function openSide() {
    const endpoint = new TransferEnsembleConnection(ensemble.source(), clock, new AbortController().signal);
    return { endpoint, client: await endpoint.client(), path: '/app' };
  }
  return { clock, from: await openSide(), to: await openSide() };
}

type Reply = Partial<Stat> | 'unreadable';

/** Makes a session return the given stats of /app in turns. */
function scriptStats(client: ZooKeeper, replies: readonly Reply[]): void {
  const exists = client.exists.bind(client);
  let reads = 0;
  client.exists = async (path, options) => {
    const result = await exists(path, options);
    if (path !== '/app') return result;
    const reply = replies[reads++ % replies.length]!;
    if (reply === 'unreadable') throw new KeeperError(ErrorCode.NoAuth, path);
    return { ...result, stat: { ...result.stat!, ...reply } };
  };
}

test.each<[string, Reply[], Reply[], boolean]>([
  ['is unreadable on one side', [{}], ['unreadable'], true],
  ['is recreated after the first read of the source', [{}, { czxid: 9n }], [{ czxid: 9n }], true],
  ['is recreated after the first read of the target', [{ czxid: 9n }], [{}, { czxid: 9n }], true],
  [
    'has a child only while the target is read',
    [{}, { pzxid: 8n }],
    [7n, 9n].map((pzxid) => ({ numChildren: 1, pzxid })),
    true,
  ],
  ['always has another czxid', [{}], [{ czxid: 9n }], false],
  ['always has another ctime', [{}], [{ ctime: 9n }], false],
  ['always has another number of children', [{}], [{ numChildren: 1 }], false],
])('if a znode %s, the check tells whether the ensemble may be the same', async (_title, source, target, expected) => {
  const { from, to } = await setUp();
  scriptStats(from.client, source);
  scriptStats(to.client, target);
  expect(await mayBeSameEnsemble(from, to, false)).toBe(expected);
});

test('a server that lags for 200 ms is not taken for another ensemble before a deletion', async () => {
  const { clock, from, to } = await setUp();
  let elapsedMs = 0;
  const sync = to.client.sync.bind(to.client);
  to.client.sync = async (path) => {
    const reply = await sync(path);
    return elapsedMs < 200 ? { ...reply, zxid: reply.zxid - 1n } : reply;
  };
  const result = mayBeSameEnsemble(from, to, true);
  for (; elapsedMs < 1_000; elapsedMs += 10) await clock.advance(10);
  expect(await result).toBe(true);
});
