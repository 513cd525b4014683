/** Tests that the batch deleter sends each delete once, and that it checks the current stat of each znode. */

import { expect, test } from 'vitest';
import { ErrorCode } from '#core/model/error-code.ts';
import { ConnectionLostError, KeeperError } from '#core/model/errors.ts';
import { TransferEnsembleConnection } from '#core/transfer/endpoint.ts';
import { DeleteQueue } from '#core/transfer/write/delete-queue.ts';
import { deleteZnodes, readStatsBeforeDelete } from '#core/transfer/write/delete-znodes.ts';
import { nodeJsClock } from '#platform/runtime/node-clock.ts';
import { createSeededRandom, FakeTransferEnsemble } from './engine-helpers.ts';

async function setUp(count: number) {
  const ensemble = new FakeTransferEnsemble(createSeededRandom(1));
  const znodes = Array.from({ length: count }, (_, index) => ({ path: `/n${index}`, version: 0, dataLength: 0 }));
  for (const { path } of znodes) ensemble.put(path);
  const endpoint = new TransferEnsembleConnection(ensemble.source(), nodeJsClock, new AbortController().signal);
  await endpoint.prepare();
  return { ensemble, znodes, endpoint, client: await endpoint.client() };
}

const isWithdrawn = () => false;

/** Deletes znodes through a session that fails every request. Returns the requests' options and the failed batches. */
async function deleteWithError(count: number, error: Error) {
  const { client, znodes } = await setUp(count);
  const requests: unknown[] = [];
  const failures: number[] = [];
  client.multi = client.delete = (...args: unknown[]): Promise<never> => {
    requests.push(args.at(-1));
    return Promise.reject(error);
  };
  await deleteZnodes(
    {
      send: (request) => request(client),
      scheduler: client.scheduler,
      isWithdrawn,
      select: (selected) => selected,
      onDeleted: () => expect.unreachable(),
      onFailed: (failed) => void failures.push(failed.length),
    },
    znodes,
  );
  return { requests, failures };
}

test.each([
  ['a lost reply', new ConnectionLostError('the connection was lost', true)],
  ['a timeout on the server', new KeeperError(ErrorCode.OperationTimeout)],
])('a multi is not repeated as single deletes after %s', async (_title, error) => {
  expect((await deleteWithError(2, error)).failures).toEqual([2]);
});

test('a multi and the single deletes that follow its refusal can all be withdrawn', async () => {
  expect(await deleteWithError(2, new KeeperError(ErrorCode.NotEmpty))).toEqual({
    requests: [{ isWithdrawn }, { isWithdrawn }, { isWithdrawn }],
    failures: [1, 1],
  });
});

test.each([
  ['small', 0],
  ['large', 100_000],
])('the stats before a delete show a recreated %s znode', async (_title, dataLength) => {
  const { ensemble, znodes, endpoint } = await setUp(40);
  ensemble.remove('/n0');
  ensemble.put('/n0');
  const stats = await readStatsBeforeDelete(endpoint, [{ path: '/n0', dataLength }, ...znodes.slice(1)], 'read');
  expect(stats).toEqual(znodes.map(({ path }) => ensemble.tryReadStat(path)));
  expect(ensemble.requests.get('multiRead')).toBe(1);
});

test('the stats before a delete report a missing znode as null', async () => {
  const { ensemble, znodes, endpoint } = await setUp(40);
  ensemble.remove('/n0');
  expect((await readStatsBeforeDelete(endpoint, znodes, 'read'))[0]).toBeNull();
});

test.each([
  ['a long chain', Array.from({ length: 600 }, (_, index) => '/n'.repeat(600 - index)), Infinity],
  ['paths that exceed the request size', ['/a', '/b'], 1],
])('the queue runs each znode of %s exactly once', async (_title, paths, requestBytes) => {
  const { client } = await setUp(0);
  const taken: string[] = [];
  await new DeleteQueue({
    session: client,
    getLimits: () => ({ nodes: 100, requestBytes, chroot: '' }),
    run: async (batch) => void taken.push(...batch.map(({ path }) => path)),
  }).runAll(paths.map((path) => ({ path })));
  expect(taken).toEqual(paths);
});
