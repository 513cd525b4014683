/** Tests which counters a copy advances so that a queue accepts new entries, on an in-memory ensemble. */

import { expect, test } from 'vitest';
import { getSequenceCounter } from '#core/model/sequence-counters.ts';
import type { JobSpec } from '#core/transfer/api.ts';
import { createLiveEnsembleSubtreeRef, createSeededRandom, FakeTransferEnsemble } from './engine-helpers.ts';
import { runTransferJob } from './engine-helpers.ts';

/** Creates the znodes, each with the number of its children that were deleted. */
function setUp(znodes: Record<string, number>) {
  const ensemble = new FakeTransferEnsemble(createSeededRandom(1));
  for (const [path, deleted] of Object.entries(znodes)) {
    ensemble.put(path);
    ensemble.node(path).cversion += 2 * deleted;
  }
  const copy = {
    kind: 'write',
    from: createLiveEnsembleSubtreeRef(ensemble.source(), '/a'),
    to: createLiveEnsembleSubtreeRef(ensemble.source(), '/b'),
    policy: 'skip',
    removeExtra: false,
    only: null,
  } satisfies JobSpec;
  return { ensemble, copy, read: (path: string) => getSequenceCounter(ensemble.tryReadStat(path)) };
}

test.each([
  ['below its entry', 0, 41],
  ['at its entry', 6, 41],
  ['above its entry', 7, 8],
])('an existing queue whose counter ends %s gets the expected counter', async (_name, before, after) => {
  const { copy, read } = setUp({ '/a': 40, '/a/n-0000000007': 0, '/b': before });
  const predicted = (await runTransferJob(copy, { dryRun: true })).end.counters?.steps;
  await runTransferJob(copy);

  expect([read('/b'), predicted]).toEqual([after, after - before - 1]);
});

test('an existing queue is advanced although the policy skips its own data', async () => {
  const { ensemble, copy, read } = setUp({ '/a': 40, '/a/n-0000000007': 0 });
  ensemble.put('/b', 'other');
  await runTransferJob(copy);

  expect(read('/b')).toBe(41);
});

test('an existing queue takes no step if a review leaves out its entries', async () => {
  const { copy, read } = setUp({ '/a': 40, '/a/n-0000000007': 0, '/b': 0 });
  await runTransferJob({ ...copy, review: { rows: [], createsAfter: null, atomic: false } });

  expect(read('/b')).toBe(0);
});

test.each([
  ['queue-1000000050000000007', 41],
  ['queue-1000000050000000041', 1],
  ['backup-1798000000', 1],
])('a parent with the child %s gets the counter %i in a copy', async (child, counter) => {
  const { copy, read } = setUp({ '/a': 40, [`/a/${child}`]: 0 });
  await runTransferJob(copy);

  expect(read('/b')).toBe(counter);
});

test('a move keeps its source if the counter of a priority queue exceeds the limit', async () => {
  const { ensemble, copy } = setUp({ '/a': 12_000, '/a/queue-1000000050000011999': 0 });
  const { end } = await runTransferJob({ ...copy, kind: 'move' });

  expect([end.failure?.code, ensemble.dump('/a').size]).toEqual(['TooManyCounterSteps', 2]);
});

test('a copy advances only the znode named counter that is beside max_log_ptr', async () => {
  const counters = ['counter', 'db/counter', 'db/log/counter', 'other/counter'];
  const { copy, read } = setUp({
    ...{ '/a': 0, '/a/db': 0, '/a/db/log': 0, '/a/db/max_log_ptr': 0, '/a/other': 0 },
    ...Object.fromEntries(counters.map((path) => [`/a/${path}`, 9])),
  });
  const { end } = await runTransferJob(copy);

  expect(counters.map((path) => read(`/b/${path}`))).toEqual([0, 9, 0, 0]);
  expect(end.counters?.behind.count).toBe(3);
});
