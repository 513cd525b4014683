/**
 * Tests that many small creates and deletes are batched into multi requests. Each znode must end up the same as with a
 * single request.
 */
// @module-tag slow

import { describe, expect, onTestFinished, test, vi } from 'vitest';
import { OPEN_ACL, Perms, type Acl } from '#core/model/acl.ts';
import { ErrorCode } from '#core/model/error-code.ts';
import { KeeperError } from '#core/model/errors.ts';
import { BATCHING_THRESHOLDS } from '#core/transfer/batching-thresholds.ts';
import { MAX_FAKE_BULK_REQUESTS } from '#test/support/fake-scheduler.ts';
import { listKafkaTopicPaths } from '#test/support/kafka-topics.ts';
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

describe('a tree in which half of the znodes are parents', () => {
  const LOGIN = { scheme: 'digest', id: 'operator:hash' };

  function setUpTopics(seed = 1) {
    const from = new FakeTransferEnsemble(createSeededRandom(seed));
    const to = new FakeTransferEnsemble(createSeededRandom(seed));
    for (const path of listKafkaTopicPaths('/a', 200, 4)) from.put(path, path);
    const copy = () =>
      runTransferJob({
        kind: 'write',
        from: createLiveEnsembleSubtreeRef(from.source(), '/a'),
        to: createLiveEnsembleSubtreeRef(to.source({ ids: [LOGIN] }), '/a'),
        policy: 'skip',
        removeExtra: false,
        only: null,
      });
    /** Lets another client create a topic just before the multi that contains it. */
    const contest = (topic: string, acl = OPEN_ACL): void => {
      const { multi } = FakeZooKeeperClientForTransfers.prototype;
      const spy = vi.spyOn(FakeZooKeeperClientForTransfers.prototype, 'multi');
      spy.mockImplementation(function (this: FakeZooKeeperClientForTransfers, ops) {
        if (ops.some(({ request }) => request.path === topic)) to.put(topic, 'theirs', acl);
        return multi.call(this, ops);
      });
      onTestFinished(() => spy.mockRestore());
    };
    return { from, to, copy, contest };
  }
  const listNotCreated = (items: readonly { path: string; action: string; reason: string | null }[]) =>
    items.filter(({ action }) => action !== 'create').map(({ path, action, reason }) => `${path} ${action} ${reason}`);

  test('is created in full batches, and each znode is recorded for undo with its czxid', async () => {
    const { from, to, copy } = setUpTopics();
    const { images } = await copy();
    expect(to.dump('/a')).toEqual(from.dump('/a'));
    expect(to.requests.get('create')).toBeLessThan(BATCHING_THRESHOLDS.createsBeforeBatching + 10);
    expect(to.requests.get('multi')).toBeLessThan(45);
    expect(images.map(({ path, stat }) => [path, stat.czxid])).toEqual(
      [...from.dump('/a').keys()]
        .map((path) => `/a/${path}`.replace(/\/$/, ''))
        .map((path) => [path, to.node(path).czxid]),
    );
  });

  test('a large znode is sent after the batch that holds its parent', async () => {
    const { from, to, copy } = setUpTopics();
    from.set('/a/topic-0150/partitions/1/state', new Uint8Array(5_000));
    const attempts: string[] = [];
    to.after = (_operation, path) => void (path.includes('0150/partitions/1/state') && attempts.push(path));
    await copy();
    expect(to.dump('/a')).toEqual(from.dump('/a'));
    expect(attempts).toHaveLength(1);
  });

  test.each([1, 2, 3])('a failed batch does not fail the descendants that are in flight (seed %i)', async (seed) => {
    const { from, to, copy, contest } = setUpTopics(seed);
    // These are created alone. The second gets its final ACL last, and that ACL forbids its children.
    from.set('/a/topic-0121/partitions/0', new Uint8Array(5_000));
    from.setAcl('/a/topic-0121/partitions', READ_ONLY);
    contest('/a/topic-0120');
    const { items, images } = await copy();
    expect(listNotCreated(items)).toEqual(['topic-0120 leave exists']);
    from.set('/a/topic-0120', to.node('/a/topic-0120').data);
    expect(to.dump('/a')).toEqual(from.dump('/a'));
    expect(new Set(images.map(({ path }) => path)).size).toBe(from.dump('/a').size - 1);
    expect(images.map(({ path }) => path)).not.toContain('/a/topic-0120');
  });

  test('a forbidden create fails alone, and only its subtree is skipped', async () => {
    const { from, to, copy, contest } = setUpTopics();
    contest('/a/topic-0120', READ_ONLY);
    const { items, end } = await copy();
    expect(listNotCreated(items)).toEqual(['topic-0120 leave exists', 'topic-0120/partitions fail NoAuth']);
    expect(end.progress.counts).toMatchObject({ create: from.dump('/a').size - 10, leave: 9, fail: 1 });
    expect(to.dump('/a').size).toBe(from.dump('/a').size - 9);
  });

  test('the descendants of a throttled batch are retried with it', async () => {
    const { from, to, copy } = setUpTopics();
    const multi = vi.spyOn(FakeZooKeeperClientForTransfers.prototype, 'multi');
    onTestFinished(() => multi.mockRestore());
    multi.mockImplementationOnce(function (this: FakeZooKeeperClientForTransfers) {
      return this.sync('/').then(() => Promise.reject(new KeeperError(ErrorCode.ThrottledOp)));
    });
    const { items } = await copy();
    expect(listNotCreated(items)).toEqual([]);
    expect(to.dump('/a')).toEqual(from.dump('/a'));
  });

  test.each([
    ['cut', 1],
    ['cut', 2],
    ['drop', 3],
    ['expire', 4],
  ] as const)(
    'each znode is created once if "%s" interrupts the repair of a failed batch (seed %i)',
    async (fault, seed) => {
      const { from, to, copy, contest } = setUpTopics(seed);
      contest('/a/topic-0120');
      let faults = 0;
      to.fault = (operation, path) =>
        operation === 'create' && path === '/a/topic-0121' && ++faults === 1 ? fault : null;
      const { items, end } = await copy();
      expect([end.state, faults > 0, listNotCreated(items)]).toEqual(['done', true, ['topic-0120 leave exists']]);
      expect(items).toHaveLength(from.dump('/a').size);
      from.set('/a/topic-0120', to.node('/a/topic-0120').data);
      expect(to.dump('/a')).toEqual(from.dump('/a'));
    },
  );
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
