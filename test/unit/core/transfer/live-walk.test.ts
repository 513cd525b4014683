/** Tests the traversal of a live subtree: its order, resuming in the middle, and the limits on read-ahead. */
// @module-tag slow

import { expect, test } from 'vitest';
import { nodeJsClock } from '#platform/runtime/node-clock.ts';
import { TransferEnsembleConnection } from '#core/transfer/endpoint.ts';
import { compareInTraversalOrder } from '#core/model/relative-path.ts';
import { isSkippedEntry, type ZnodeRecordOrSkippedEntry } from '#core/transfer/source.ts';
import { LiveSubtreeWalker, type LiveWalkOptions } from '#core/transfer/walk/live-walk.ts';
import { RawChildNameList } from '#core/transfer/walk/name-list.ts';
import { ustringVectorCodec } from '#core/wire/jute/codec.ts';
import { encodeFrame, toFramePart } from '#core/wire/framing.ts';
import { createCancelSource } from '#core/tasks/cancel.ts';
import { flushAsyncWork } from '../../app/shared/service/fake-clock.ts';
import { FakeTransferEnsemble, createFakeEnsembleWithRandomTree, createSeededRandom } from './engine-helpers.ts';

const ALICE = { scheme: 'digest', id: 'alice:hash' };
const OPTIONS: LiveWalkOptions = { ephemerals: true, acl: true, data: true, within: null, kinds: null, since: null };

async function createWalk(
  ensemble: FakeTransferEnsemble,
  options: Partial<LiveWalkOptions> = {},
  multiRead = true,
): Promise<LiveSubtreeWalker> {
  const endpoint = new TransferEnsembleConnection(
    ensemble.source({ ids: [ALICE], singleReads: !multiRead }),
    nodeJsClock,
    createCancelSource().signal,
  );
  await endpoint.prepare();
  return new LiveSubtreeWalker(endpoint, '/src', { ...OPTIONS, ...options });
}

async function readEntries(walk: LiveSubtreeWalker, after: string | null = null): Promise<ZnodeRecordOrSkippedEntry[]> {
  const out: ZnodeRecordOrSkippedEntry[] = [];
  for await (const batch of walk.read(after)) out.push(...batch);
  return out;
}

const pathsOf = (entries: readonly ZnodeRecordOrSkippedEntry[]): string[] => entries.map(({ path }) => path);

test.each([1, 2, 3, 4])('visits every znode once, in the canonical order (seed %i)', async (seed) => {
  const ensemble = createFakeEnsembleWithRandomTree(seed, 1_500);
  const found = pathsOf(await readEntries(await createWalk(ensemble)));
  expect(found).toEqual([...ensemble.dump('/src').keys()].sort(compareInTraversalOrder));
});

test('resumes after any path, even one that no longer exists', async () => {
  const ensemble = createFakeEnsembleWithRandomTree(5, 120);
  const all = [...ensemble.dump('/src').keys()].sort(compareInTraversalOrder);
  for (const after of [...all, ...all.map((path) => `${path === '' ? '' : `${path}/`}a9`), 'zzz', '!']) {
    const rest = all.filter((path) => compareInTraversalOrder(path, after) > 0);
    expect(pathsOf(await readEntries(await createWalk(ensemble), after)), after).toEqual(rest);
  }
});

/**
 * Creates a tree of `levels` levels with `width` znodes each. The first znode of each level is the parent of the next
 * level.
 */
function createStaircase(levels: number, width: number, dataLength: number): FakeTransferEnsemble {
  const ensemble = new FakeTransferEnsemble(createSeededRandom(8));
  let path = '/src';
  ensemble.put(path);
  for (let level = 0; level < levels; level++) {
    for (let i = 0; i < width; i++) ensemble.put(`${path}/${String(i).padStart(5, '0')}`, new Uint8Array(dataLength));
    path += '/00000';
  }
  return ensemble;
}

test('visits every znode of many wide levels, although distant read-ahead is discarded and read again', async () => {
  const ensemble = createStaircase(40, 200, 10);
  const found = pathsOf(await readEntries(await createWalk(ensemble)));
  expect(found).toEqual([...ensemble.dump('/src').keys()].sort(compareInTraversalOrder));
  expect(ensemble.requests.get('getACL')).toBeGreaterThan(found.length);
  expect(ensemble.requests.get('getACL')).toBeLessThan(found.length * 3);
});

test('loses no selected znode when distant read-ahead is discarded', async () => {
  const ensemble = createStaircase(40, 200, 10);
  const isSelected = (path: string): boolean => path === '' || Number(path.slice(-5)) % 3 === 0;
  const found = pathsOf(await readEntries(await createWalk(ensemble, { within: isSelected })));
  expect(found).toEqual([...ensemble.dump('/src').keys()].filter(isSelected).sort(compareInTraversalOrder));
});

test('marks a znode as changed if a child is deleted between two replies', async () => {
  for (const multiRead of [true, false]) {
    const ensemble = new FakeTransferEnsemble(createSeededRandom(1));
    for (const path of ['/src', '/src/a', '/src/a/gone', '/src/b', '/src/b/stays']) ensemble.put(path, 'v');
    const since = ensemble.zxid;
    let matchingRequests = 0;
    ensemble.after = (operation, path) => {
      // Delete a child of /src/a while the traversal is partway through reading /src/a.
      if (operation === (multiRead ? 'getACL' : 'getData') && path === '/src/a' && matchingRequests++ === 0)
        ensemble.remove('/src/a/gone');
    };
    // In the multiRead case, do not read znode data. The reply to getData includes a newer stat, which would reveal the
    // change.
    const entries = await readEntries(await createWalk(ensemble, { since, data: !multiRead }, multiRead));
    expect(pathsOf(entries)).toEqual(['', 'a', 'b', 'b/stays']);
    expect(entries.filter((entry) => 'changed' in entry && entry.changed).map(({ path }) => path)).toEqual(['a']);
  }
});

test.each([[true], [false]])(
  'limits read-ahead while the consumer takes nothing (multiRead: %s)',
  async (multiRead) => {
    const ensemble = createStaircase(6, 3_000, 20);
    const requestedPaths = new Set<string>();
    ensemble.fault = (operation, path) => {
      if (operation === 'getACL') requestedPaths.add(path);
      return null;
    };
    const stream = (await createWalk(ensemble, {}, multiRead)).read(null);
    await stream.next();
    for (let i = 0; i < 400; i++) await flushAsyncWork();
    expect(requestedPaths.size).toBeLessThan(6_000);
    expect(requestedPaths.size).toBeGreaterThan(500);
    await stream.return(undefined);
  },
);

test('limits the bytes of read-ahead, even across many levels', async () => {
  const length = 100_000;
  const ensemble = createStaircase(4, 400, length);
  const walk = await createWalk(ensemble);
  let bytesRead = 0;
  ensemble.after = (operation) => {
    if (operation === 'getData') bytesRead += length;
  };
  const fetched = new Map<string, number>();
  ensemble.fault = (operation, path, session) => {
    if (operation === 'multiRead') fetched.set(path, session.load.inFlight);
    return null;
  };
  const stream = walk.read(null);
  await stream.next();
  for (let i = 0; i < 200; i++) await flushAsyncWork();
  // Count two znodes for each multiRead, because a batch holds at most 256 KiB, which is two znodes of this size.
  expect(fetched.size * 2 * length + bytesRead).toBeLessThan(40 * 1024 * 1024);
  await stream.return(undefined);
});

test('reads a znode that exceeds every read-ahead limit when its turn comes', async () => {
  const ensemble = new FakeTransferEnsemble(createSeededRandom(1));
  ensemble.put('/src');
  for (let i = 0; i < 5; i++) ensemble.put(`/src/${i}`, new Uint8Array(9 * 1024 * 1024).fill(i));
  const entries = await readEntries(await createWalk(ensemble));
  expect(entries.slice(1).map((entry) => (isSkippedEntry(entry) ? -1 : entry.data?.length))).toEqual(
    Array.from({ length: 5 }, () => 9 * 1024 * 1024),
  );
});

test('resumes directly before a znode that is read only when its turn comes', async () => {
  const ensemble = new FakeTransferEnsemble(createSeededRandom(1));
  ensemble.put('/src');
  ensemble.put('/src/a');
  ensemble.put('/src/b', new Uint8Array(9_000_000));

  expect(pathsOf(await readEntries(await createWalk(ensemble), 'a'))).toEqual(['b']);
});

test('reports znodes that are deleted, recreated or changed while they are read', async () => {
  const ensemble = new FakeTransferEnsemble(createSeededRandom(1));
  ensemble.put('/src');
  for (const name of ['added-again', 'gone', 'guarded', 'plain', 'set']) ensemble.put(`/src/${name}`, 'v');
  const done = new Set<string>();
  ensemble.after = (operation, path) => {
    if (operation !== 'getACL' || done.has(path)) return;
    done.add(path);
    if (path === '/src/gone') ensemble.remove(path);
    if (path === '/src/set') ensemble.set(path, new Uint8Array([1]));
    if (path === '/src/guarded') ensemble.setAcl(path, [{ perms: 31, id: ALICE }]);
    if (path !== '/src/added-again') return;
    ensemble.remove(path);
    ensemble.put(path, 'second', [{ perms: 31, id: ALICE }]);
  };
  const entries = await readEntries(await createWalk(ensemble));
  const formatEntry = (entry: ZnodeRecordOrSkippedEntry): string =>
    isSkippedEntry(entry)
      ? `${entry.path} ${entry.left}`
      : `${entry.path} ${String(entry.changed)} ${entry.data?.length ?? 'null'} ${entry.acl?.[0]?.id.scheme ?? ''}`;
  expect(entries.map(formatEntry)).toEqual([
    ' false null world',
    'added-again true 6 digest',
    'gone vanished',
    'guarded true 1 digest',
    'plain false 1 world',
    'set true 1 world',
  ]);
});

test('fails once when the ensemble becomes unreachable, however many requests are in flight', async () => {
  const ensemble = createFakeEnsembleWithRandomTree(9, 800);
  let opened = 0;
  const source = ensemble.source();
  const open = async () => {
    const session = await source.open();
    return ++opened === 1
      ? session
      : Object.assign(session, { state: 'connecting' as const, ready: () => new Promise<void>(() => undefined) });
  };
  const endpoint = new TransferEnsembleConnection({ ...source, open }, nodeJsClock, createCancelSource().signal, {
    patienceMs: 30,
  });
  await endpoint.prepare();
  ensemble.fault = (operation) => (operation === 'multiRead' ? 'expire' : null);
  await expect(readEntries(new LiveSubtreeWalker(endpoint, '/src', OPTIONS))).rejects.toMatchObject({
    code: 'Unreachable',
  });
});

test('falls back to single reads if batches make the server close the connection', async () => {
  const ensemble = createFakeEnsembleWithRandomTree(10, 60);
  ensemble.fault = (operation) => (operation === 'multiRead' ? 'cut' : null);
  const found = pathsOf(await readEntries(await createWalk(ensemble)));
  expect(found).toEqual([...ensemble.dump('/src').keys()].sort(compareInTraversalOrder));
});

const encodeNames = (names: readonly string[]): Uint8Array =>
  encodeFrame(toFramePart(ustringVectorCodec, [...names])).subarray(4);
const createShuffledNames = (prefix: string, count: number): string[] =>
  Array.from({ length: count }, (_, i) => `${prefix}${(i * 7_919) % count}`);

test.each([
  ['no names', []],
  ['a common prefix that is also a name', [...createShuffledNames('child-', 1_000), 'child-']],
  ['no common prefix', [...createShuffledNames('节点', 300), ...createShuffledNames('', 300)]],
  ['equal names', Array.from({ length: 300 }, () => 'same')],
])('a raw child list with %s is sorted in whichever order it is read', (_title, names) => {
  const sorted = names.toSorted();
  const list = new RawChildNameList(encodeNames(names), names.length);
  expect(list.firstFrom('child-5')).toBe(sorted.filter((name) => name < 'child-5').length);
  const indices = names.map((_, i) => (i * 17) % names.length);
  expect(indices.map((index) => list.at(index))).toEqual(indices.map((index) => sorted[index]));
  expect(names.map((_, index) => list.at(index))).toEqual(sorted);
});

test('a raw child list does less than half of its sorting before it returns the first name', () => {
  const names = createShuffledNames('child-', 2_000);
  let readCount = 0;
  const bytes = new Proxy(encodeNames(names), {
    get(target, key) {
      readCount++;
      const value: unknown = Reflect.get(target, key);
      return typeof value === 'function' ? (value.bind(target) as unknown) : value;
    },
  });
  const list = new RawChildNameList(bytes, names.length);
  expect(list.at(0)).toBe('child-0');
  const firstReadCount = readCount;
  for (let index = 1; index < list.count; index++) list.at(index);
  expect(firstReadCount).toBeLessThan(readCount / 2);
});
