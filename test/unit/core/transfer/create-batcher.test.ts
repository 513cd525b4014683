/**
 * Tests that many small creates and deletes are batched into multi requests. Each znode must end up the same as with a
 * single request.
 */

import { describe, expect, onTestFinished, test, vi } from 'vitest';
import { OPEN_ACL, Perms, type Acl } from '#core/model/acl.ts';
import { BATCHING_THRESHOLDS } from '#core/transfer/batching-thresholds.ts';
import { MAX_FAKE_BULK_REQUESTS } from '#test/support/fake-scheduler.ts';
import {
  FakeTransferEnsemble,
  listJobOutcomesForPath,
  createLiveEnsembleSubtreeRef,
  runTransferJob,
  createSeededRandom,
} from './engine-helpers.ts';
import { FakeZooKeeperClientForTransfers } from './fake-transfer-ensemble.ts';

const LEAVES = BATCHING_THRESHOLDS.createsBeforeBatching + 800;
const READ_ONLY: readonly Acl[] = [{ perms: Perms.READ, id: { scheme: 'world', id: 'anyone' } }];

/** Creates a source with parents of 100 leaves each below /a, and an empty target ensemble. */
function setUp({ seed = 1, folderAcl = OPEN_ACL } = {}) {
  const from = new FakeTransferEnsemble(createSeededRandom(seed));
  const to = new FakeTransferEnsemble(createSeededRandom(seed));
  from.put('/a');
  for (let n = 0; n < LEAVES; n++) {
    const folder = `/a/${Math.floor(n / 100)}`;
    if (n % 100 === 0) from.put(folder, null, folderAcl);
    from.put(`${folder}/${n}`, n % 7 === 0 ? null : `value ${n}`, n % 5 === 0 ? READ_ONLY : OPEN_ACL);
  }
  const copy = () =>
    runTransferJob({
      kind: 'write',
      from: createLiveEnsembleSubtreeRef(from.source(), '/a'),
      to: createLiveEnsembleSubtreeRef(to.source(), '/a'),
      policy: 'skip',
      removeExtra: false,
      only: null,
    });
  return { from, to, copy };
}

test('after the first creates, leaves are batched and arrive with their data and ACLs', async () => {
  const { from, to, copy } = setUp();
  await copy();
  expect(to.dump('/a')).toEqual(from.dump('/a'));
  expect(to.requests.get('create')! + to.requests.get('multi')!).toBeLessThan(
    BATCHING_THRESHOLDS.createsBeforeBatching + 250,
  );
});

test('a multi carries at most 8 KiB, because the server keeps its last 500 in memory', async () => {
  const { from, to, copy } = setUp();
  for (let n = 0; n < 120; n++) from.put(`/a/large-${n}`, 'x'.repeat(2_000));
  const multi = vi.spyOn(FakeZooKeeperClientForTransfers.prototype, 'multi');
  onTestFinished(() => multi.mockRestore());
  await copy();
  const counts = multi.mock.calls.map(
    ([operations]) => operations.filter(({ request }) => request.path.includes('large')).length,
  );
  expect(Math.max(...counts)).toBe(3);
  expect(to.dump('/a')).toEqual(from.dump('/a'));
});

test('a znode that another client creates meanwhile is kept, and the rest of its batch is created within the concurrency limit', async () => {
  const { from, to, copy } = setUp();
  let contestedPath = '';
  let maxInFlight = 0;
  to.fault = (operation, path, session) => {
    maxInFlight = Math.max(maxInFlight, session.load.inFlight);
    if (operation === 'multi' && contestedPath === '') to.put((contestedPath = path), 'theirs');
    return null;
  };
  const { items } = await copy();
  expect(listJobOutcomesForPath(items, contestedPath.slice('/a/'.length))).toEqual(['leave exists']);
  from.put(contestedPath, 'theirs');
  expect(to.dump('/a')).toEqual(from.dump('/a'));
  expect(maxInFlight).toBeLessThanOrEqual(MAX_FAKE_BULK_REQUESTS);
});

test.each([
  ['cut', 1],
  ['cut', 2],
  ['drop', 3],
  ['expire', 4],
] as const)('a batch that meets the fault "%s" is created once and counted once (seed %i)', async (fault, seed) => {
  const { from, to, copy } = setUp({ seed });
  let faults = 0;
  to.fault = (operation) => (operation === 'multi' && ++faults > 0 ? fault : null);
  const { end, items } = await copy();
  expect({ state: end.state, faults }).toEqual({ state: 'done', faults: 1 });
  expect(to.dump('/a')).toEqual(from.dump('/a'));
  expect(items.map(({ action }) => action)).toEqual(Array.from(from.dump('/a'), () => 'create'));
});

test('znodes are not batched below a parent whose final ACL denies creates', async () => {
  const { from, to, copy } = setUp({ folderAcl: READ_ONLY });
  await copy();
  expect(to.dump('/a')).toEqual(from.dump('/a'));
  expect(to.requests.has('multi')).toBe(false);
});

describe('a recursive delete', () => {
  const isLeaf = (path: string): boolean => /^\/a\/.+\//.test(path);
  const remove = (ensemble: FakeTransferEnsemble) =>
    runTransferJob({ kind: 'delete', at: createLiveEnsembleSubtreeRef(ensemble.source(), '/a') });

  test('batches its checks and deletes after the first znodes', async () => {
    const { from } = setUp();
    await remove(from);
    expect(from.nodes.has('/a')).toBe(false);
    expect(from.requests.get('delete')).toBeLessThan(BATCHING_THRESHOLDS.deletesBeforeBatching + 250);
    expect(from.requests.get('exists')).toBeLessThan(LEAVES + BATCHING_THRESHOLDS.deletesBeforeBatching + 250);
  });

  test.each([true, false])('does not batch large znodes that follow many small ones (dry run: %s)', async (dryRun) => {
    const { from } = setUp();
    const data = new Uint8Array(1_000_000);
    from.put('/a/z');
    for (let n = 0; n < 1_000; n++) from.put(`/a/z/a${n}`);
    for (let n = 0; n < 64; n++) from.put(`/a/z/large${n}`, data);
    const multiRead = vi.spyOn(FakeZooKeeperClientForTransfers.prototype, 'multiRead');
    onTestFinished(() => multiRead.mockRestore());
    const at = createLiveEnsembleSubtreeRef(from.source(), '/a');
    const { end } = await runTransferJob({ kind: 'delete', at }, { dryRun }, { before: null });
    const paths = multiRead.mock.calls.flatMap(([ops]) => ops.map(({ request }) => request.path));
    expect([end.state, paths.filter((path) => path.includes('large')).length]).toEqual(['done', 0]);
  });

  test('skips a znode that is recreated after the traversal or modified after the check', async () => {
    const { from } = setUp();
    const contested: string[] = [];
    const leaves = [...from.nodes.keys()].filter(isLeaf).sort();
    const findNextLeaf = () => leaves.find((leaf) => from.nodes.has(leaf) && !contested.includes(leaf));
    from.fault = (operation, path) => {
      if (!isLeaf(path)) return null;
      if (operation === 'multi' && contested.length === 0) {
        from.set(path, null);
        contested.push(path);
      } else if (operation === 'multiRead' && contested.length === 1 && path === findNextLeaf()) {
        // The traversal is further ahead, so this read is the check before a batch.
        from.put(path, 'recreated');
        contested.push(path);
      }
      return null;
    };
    const { items } = await remove(from);
    const outcomes = contested.map((path) => listJobOutcomesForPath(items, path.slice('/a/'.length)));
    expect(outcomes).toEqual([['leave changed'], ['leave changed']]);
    expect([...from.nodes.keys()].filter(isLeaf).sort()).toEqual(contested.sort());
  });

  test.each([
    ['cut', 1],
    ['cut', 2],
    ['drop', 3],
    ['expire', 4],
  ] as const)('deletes and counts each znode once if a batch meets the fault "%s" (seed %i)', async (fault, seed) => {
    const { from } = setUp({ seed });
    const expected = Array.from(from.dump('/a'), () => 'remove');
    let faults = 0;
    from.fault = (operation) => (operation === 'multi' && ++faults === 1 ? fault : null);
    const { end, items } = await remove(from);
    expect({ state: end.state, hadFault: faults > 0 }).toEqual({ state: 'done', hadFault: true });
    expect(from.nodes.has('/a')).toBe(false);
    expect(items.map(({ action }) => action)).toEqual(expected);
  });
});
