/** Compares a walk that needs few stats with the walk that reads all of them, and checks the bound on its lists. */
// @module-tag slow

import { describe, expect, onTestFinished, test, vi } from 'vitest';
import { randomIntBelow } from '#core/base/random.ts';
import type { CallOptions, MultiReadOp, ZooKeeper } from '#core/client/api.ts';
import { Perms } from '#core/model/acl.ts';
import { CreateMode } from '#core/model/create-mode.ts';
import { MAX_UNSIZED_NAMES } from '#core/model/read-cost.ts';
import { createCancelSource } from '#core/tasks/cancel.ts';
import { JobController } from '#core/transfer/control.ts';
import { TransferEnsembleConnection } from '#core/transfer/endpoint.ts';
import { isSkippedEntry } from '#core/transfer/source.ts';
import { ListSizes } from '#core/transfer/walk/list-sizes.ts';
import { LiveSubtreeWalker, type LiveWalkOptions } from '#core/transfer/walk/live-walk.ts';
import { COUNT_TRUST_MS, getReadTime, MAX_BOUNDED_ZNODES } from '#core/transfer/walk/name-bound.ts';
import { sortChildNames } from '#core/transfer/walk/name-list.ts';
import { ParentFinder } from '#core/transfer/walk/parent-finder.ts';
import type { LiveWalkEntry } from '#core/transfer/walk/slot-record.ts';
import { nodeJsClock } from '#platform/runtime/node-clock.ts';
import { listDubboPaths, listMixedTreePaths } from '#test/support/mixed-tree.ts';
import { listTreePaths } from '#test/sim/distant/server.ts';
import { createSeededRandom, FakeTransferEnsemble } from './engine-helpers.ts';

const OPTIONS = { ephemerals: true, acl: false, data: false, within: null, kinds: null, since: null, names: true };
const isHit = (relative: string): boolean => relative.endsWith('77');

function createEnsemble(paths: readonly string[]): FakeTransferEnsemble {
  const ensemble = new FakeTransferEnsemble(createSeededRandom(1));
  for (const path of paths) ensemble.put(path);
  return ensemble;
}

/** Child counts have a Pareto distribution. Some znodes are ephemeral, unreadable, or have only a readable stat. */
function createRandomEnsemble(seed: number, size: number): FakeTransferEnsemble {
  const random = createSeededRandom(seed);
  const ensemble = createEnsemble(['/src']);
  ensemble.existsNeedsRead = seed % 2 === 0;
  for (const parents = ['/src']; ensemble.nodes.size < size;) {
    const parent = parents[randomIntBelow(random, Math.ceil(parents.length / (1 + (seed % 3))))] as string;
    for (let left = Math.min(2_500, 4 / (1 - random.uint32() / 2 ** 32) ** 1.3); left > 0; left--) {
      const path = `${parent}/n${ensemble.nodes.size}`;
      const kind = randomIntBelow(random, 200);
      ensemble.put(path, 'value', undefined, kind === 0 ? CreateMode.EPHEMERAL : CreateMode.PERSISTENT);
      const perms = [Perms.WRITE, Perms.ADMIN][kind - 1];
      if (perms !== undefined) ensemble.setAcl(path, [{ perms, id: { scheme: 'world', id: 'anyone' } }]);
      if (kind !== 0) parents.push(path);
    }
  }
  return ensemble;
}

interface WalkSetup {
  readonly root?: string;
  readonly after?: string;
  /** The znodes that the server pretends to have outside the subtree. */
  readonly otherZnodes?: number;
  /** Whether `srvr` gives no number of znodes. */
  readonly hidesSize?: boolean;
  /** Whether the caller has counted the subtree, as `zooscope find` does. */
  readonly knowsCount?: boolean;
  readonly scope?: Partial<LiveWalkOptions>;
  readonly source?: Parameters<FakeTransferEnsemble['source']>[0];
  readonly onEntry?: (relative: string, job: { control: JobController; skipMs(ms: number): void }) => void;
}

/** Returns what a search or `tree` would see, each batch of lists without stats, and the counts of subtrees. */
async function walk(ensemble: FakeTransferEnsemble, needsAll: boolean, setup: WalkSetup = {}) {
  let nowMs = 0;
  const clock = { ...nodeJsClock, monotonicMs: () => nowMs, wallMs: () => nowMs };
  const source = ensemble.source(setup.source);
  const batches: { names: number; bytes: number }[] = [];
  const { otherZnodes = 0 } = setup;
  let counts = 0;
  const observe = (client: ZooKeeper): ZooKeeper => {
    const multiRead = client.multiRead.bind(client);
    client.multiRead = async (ops: readonly MultiReadOp[], options: CallOptions = {}) => {
      const reply = await multiRead(ops, options);
      const names = reply.results.flatMap((each) => ('children' in each ? each.children : []));
      batches.push({ names: names.length, bytes: names.join('').length });
      return reply;
    };
    const count = client.getAllChildrenNumber.bind(client);
    client.getAllChildrenNumber = async (path, options) => {
      const isServerRoot = path === '/' && client.chroot === '';
      if (!isServerRoot) counts++;
      return (await count(path, options)) + (isServerRoot ? otherZnodes : 0);
    };
    client.readServerZnodeCount = () => Promise.resolve(setup.hidesSize ? null : ensemble.nodes.size + otherZnodes);
    return client;
  };
  const open = async () => observe(await source.open());
  const endpoint = new TransferEnsembleConnection({ ...source, open }, clock, createCancelSource().signal);
  const control = (endpoint.control = new JobController(clock, null, () => undefined));
  await endpoint.prepare();
  ensemble.requests.clear();
  const knownRoot = setup.knowsCount
    ? { time: getReadTime(endpoint), count: endpoint.countSubtree('/src') }
    : undefined;
  const options = { ...OPTIONS, ...setup.scope, knownRoot, needsStat: needsAll ? undefined : isHit };
  const seen: string[] = [];
  for await (const batch of new LiveSubtreeWalker(endpoint, setup.root ?? '/src', options).read(setup.after ?? null))
    for (const entry of batch) {
      seen.push(describeEntry(entry));
      setup.onEntry?.(entry.path, { control, skipMs: (ms) => (nowMs += ms) });
    }
  const requests = [...ensemble.requests.values()].reduce((sum, count) => sum + count);
  return { seen, batches, requests, counts };
}

function describeEntry(entry: LiveWalkEntry): string {
  if (isSkippedEntry(entry)) return `${entry.path} ${entry.left} ${entry.kind} ${entry.head?.stat.czxid}`;
  const details = isHit(entry.path) ? [entry.kind, entry.stat?.czxid, entry.acl?.length, entry.data?.length] : [];
  return [entry.path, entry.children?.count, ...details].join(' ');
}

const SETUPS: Record<string, WalkSetup> = {
  'a subtree': {},
  'the root': { root: '/' },
  'the root with /zookeeper': { root: '/', scope: { system: true } },
  'a chroot': { root: '/', source: { chroot: '/src' } },
  'ACLs and data': { scope: { acl: true, data: true } },
  exclusions: { scope: { isExcluded: (path) => path.endsWith('13'), within: (path) => !path.endsWith('21') } },
  'a depth limit': { scope: { descends: (path) => path.split('/').length < 3 } },
  resuming: { after: 'n5/n40' },
};

describe.each([1, 2, 3, 4])('a random tree (seed %i)', (seed) => {
  const ensemble = createRandomEnsemble(seed, seed * 1_200);

  test.each(Object.keys(SETUPS))('gives the same entries as with all stats, for %s', async (name) => {
    const expected = await walk(ensemble, true, SETUPS[name]);
    const { seen, batches } = await walk(ensemble, false, SETUPS[name]);
    expect(seen).toEqual(expected.seen);
    expect(batches.filter(({ names }) => names > MAX_UNSIZED_NAMES)).toEqual([]);
  });

  test.each(['cut', 'expire'] as const)('gives the same entries if a %s hits any request', async (fault) => {
    const expected = await walk(ensemble, true);
    for (const [operation, number] of Object.entries({
      getAllChildrenNumber: 1 + (seed % 2),
      multiRead: seed * 2,
      exists: 50,
    })) {
      let left = number;
      ensemble.fault = (each) => (each === operation && --left === 0 ? fault : null);
      expect((await walk(ensemble, false)).seen, operation).toEqual(expected.seen);
    }
    ensemble.fault = () => null;
  });

  test('visits every lasting znode once and in order while others come and go', async () => {
    const changing = createRandomEnsemble(seed, 3_000);
    const random = createSeededRandom(seed);
    const paths = [...changing.nodes.keys()].filter((path) => path.startsWith('/src/'));
    const toLastingPaths = ({ seen }: { seen: string[] }) =>
      seen.map((line) => line.split(' ')[0]).filter((path) => !path?.includes('temporary'));
    const expected = toLastingPaths(await walk(changing, true));
    const created: string[] = [];
    changing.after = () => {
      const path = `${paths[randomIntBelow(random, paths.length)]}/temporary-${changing.zxid}`;
      changing.put(path);
      if (created.push(path) > 5) changing.remove(created.shift() as string);
    };
    expect(toLastingPaths(await walk(changing, false))).toEqual(expected);
  });
});

test.each([
  { shape: 'a mixed tree', paths: () => listMixedTreePaths('/src', 20_000), perZnode: 0.15 },
  { shape: 'a uniform tree', paths: () => listTreePaths('/src', [20, 25, 40]), perZnode: 0.07 },
  { shape: 'one wide parent', paths: () => listTreePaths('/src', [21_000]), perZnode: 0.03 },
  // Six in ten of these znodes are parents, and the bound needs the stats of most of them.
  { shape: 'a tree of parents', paths: () => listTreePaths('/src', [1_000, 1, 4, 1]), perZnode: 0.75 },
])('$shape needs one count and at most $perZnode requests per znode', async ({ paths, perZnode }) => {
  const { seen, requests, counts } = await walk(createEnsemble(paths()), false);
  expect(seen).toHaveLength(paths().length);
  expect(counts).toBe(1);
  expect(requests / seen.length).toBeLessThanOrEqual(perZnode);
});

test('a small subtree is not counted, because the server would scan all its paths', async () => {
  expect(await walk(createEnsemble(listTreePaths('/src', [10, 30])), false)).toMatchObject({ counts: 0 });
});

test.each([
  { otherZnodes: 100_000, counts: 1 },
  { otherZnodes: 5_000_000, counts: 0 },
])('a subtree of 3,000 znodes beside $otherZnodes others is counted $counts times', async ({ otherZnodes, counts }) => {
  expect(await walk(createEnsemble(listTreePaths('/src', [3_000])), false, { otherZnodes })).toMatchObject({ counts });
});

test.each([
  { server: 'a small server', otherZnodes: 1_000, counts: 1 },
  { server: 'a server with 475,000 znodes', otherZnodes: 475_000, counts: 0 },
  { server: 'a server of unknown size', hidesSize: true, counts: 0 },
])('a chroot of 1,231 znodes on $server is counted $counts times', async ({ counts, ...setup }) => {
  const ensemble = createEnsemble(listTreePaths('/src', [30, 40]));
  const result = await walk(ensemble, false, { ...setup, root: '/', source: { chroot: '/src' } });
  expect(result.seen).toHaveLength(1_231);
  expect(result.counts).toBe(counts);
});

test.each([
  { shape: '20 services', paths: () => listDubboPaths('/src', { services: 20 }) },
  { shape: 'services after unused ones', paths: () => listDubboPaths('/src', { unusedServices: 150, services: 18 }) },
  {
    shape: 'a server that it shares with short names',
    paths: () => [
      '/src',
      ...listTreePaths('/src/app', [40, 10, 2]),
      ...listDubboPaths('/src/dubbo', { unusedServices: 100, services: 8 }),
    ],
  },
])('no reply exceeds 256 KiB in a Dubbo tree with $shape', async ({ paths }) => {
  const { seen, batches, requests } = await walk(createEnsemble(paths()), false, { knowsCount: true });
  expect(seen).toHaveLength(paths().length);
  expect(Math.max(...batches.map(({ bytes }) => bytes))).toBeLessThan(256 * 1024);
  expect(requests).toBeLessThan(seen.length / 2);
});

test.each([
  { replies: 'none', lists: 0, names: 0, maxLists: 6 },
  { replies: 'empty', lists: 500, names: 0, maxLists: 6 },
  { replies: 'short', lists: 50, names: 1, maxLists: 100 },
  { replies: 'long', lists: 50, names: 100, maxLists: 2 },
])('a batch has $maxLists lists if the replies at that depth were $replies', ({ lists, names, maxLists }) => {
  const sizes = new ListSizes();
  const reply = sortChildNames(Array.from({ length: names }, (_, at) => `${at}`.padEnd(965, 'x')));
  for (let at = 0; at < lists; at++) sizes.record(`dubbo/service-${at}`, reply);
  expect(Math.floor(1 / sizes.getBatchShare('dubbo/next', MAX_UNSIZED_NAMES))).toBe(maxLists);
});

test.each([
  { otherZnodes: MAX_BOUNDED_ZNODES - 5_000, isSurveyed: true },
  { otherZnodes: MAX_BOUNDED_ZNODES, isSurveyed: false },
])('a tree of $otherZnodes more znodes is surveyed: $isSurveyed', async ({ otherZnodes, isSurveyed }) => {
  const recordStat = vi.spyOn(ParentFinder.prototype, 'recordStat');
  onTestFinished(() => recordStat.mockRestore());
  await walk(createEnsemble(listTreePaths('/src', [30, 30])), false, { root: '/', otherZnodes });
  expect(recordStat.mock.calls.length > 30).toBe(isSurveyed);
});

test.each([{ server: { product: 'zookeeper', version: '3.5.9' } }, { singleReads: true }] as const)(
  'a server that lacks a request gets the same requests as with all stats: %j',
  async (source) => {
    const ensemble = createEnsemble(listTreePaths('/src', [30, 30]));
    expect(await walk(ensemble, false, { source })).toEqual(await walk(ensemble, true, { source }));
  },
);

test.each([MAX_UNSIZED_NAMES + 1, 5_000])('an unseen parent of %i children is never listed unsized', async (count) => {
  const hidden = listTreePaths('/src/n500', [count]).slice(1);
  const ensemble = createEnsemble([...listTreePaths('/src', [1_000]), ...hidden]);
  const { seen, batches } = await walk(ensemble, false);
  expect(seen).toHaveLength(1_001 + count);
  expect(Math.max(...batches.map(({ names }) => names))).toBe(0);
});

test('after a lost batch, every further znode is read with its stat', async () => {
  const ensemble = createEnsemble(listTreePaths('/src', [10_000]));
  let hasCut = false;
  ensemble.fault = (operation) => (operation === 'multiRead' && !hasCut && (hasCut = true) ? 'drop' : null);
  await walk(ensemble, false);
  expect(ensemble.requests.get('exists')).toBe(10_001);
});

describe('a parent that grows after the count', () => {
  const grow = (ensemble: FakeTransferEnsemble): void =>
    listTreePaths('/src/n9999', [3_000]).forEach((path, index) => index > 0 && ensemble.put(path));

  test.each(['time', 'pause', 'drained queue'])('is not listed unsized after: %s', async (reason) => {
    const queue = listTreePaths('/src/a', [3_000]);
    const ensemble = createEnsemble([...listTreePaths('/src', [10_000]), ...queue]);
    const { batches, counts } = await walk(ensemble, false, {
      onEntry(relative, { control, skipMs }) {
        if (relative !== 'n1') return;
        grow(ensemble);
        if (reason === 'drained queue') for (const path of queue.slice(1)) ensemble.remove(path);
        if (reason !== 'pause') return skipMs(COUNT_TRUST_MS);
        control.pause();
        control.resume();
      },
    });
    expect(counts).toBe(2);
    expect(batches.filter(({ names }) => names > MAX_UNSIZED_NAMES)).toEqual([]);
  });

  test('ends the batches if one has exceeded the bound', async () => {
    const ensemble = createEnsemble([...listTreePaths('/src', [10_000]), ...listTreePaths('/src/z', [8_000])]);
    const { seen } = await walk(ensemble, false, { onEntry: (relative) => relative === 'n1' && grow(ensemble) });
    expect(seen).toHaveLength(21_002);
    expect(ensemble.requests.get('exists')).toBeGreaterThan(6_000);
  });
});

test('a long walk renews its count and keeps its batches', async () => {
  const { requests, counts } = await walk(createEnsemble(listTreePaths('/src', [20_000])), false, {
    onEntry: (_relative, { skipMs }) => skipMs(1),
  });
  expect(counts).toBeOneOf([5, 6]);
  expect(requests).toBeLessThan(600);
});

test('a long walk in a much larger tree reads stats instead of counting again', async () => {
  const { counts } = await walk(createEnsemble(listTreePaths('/src', [20_000])), false, {
    otherZnodes: 900_000,
    onEntry: (_relative, { skipMs }) => skipMs(1),
  });
  expect(counts).toBeOneOf([1, 2]);
});

test('a slow walk does not count again for a few znodes', async () => {
  const { counts } = await walk(createEnsemble(listTreePaths('/src', [1_900])), false, {
    onEntry: (_relative, { skipMs }) => skipMs(100),
  });
  expect(counts).toBe(1);
});
