import { expect, test } from 'vitest';
import { runSlicedTaskWithoutPausing } from '#app/shared/view/base/time-slicing.ts';
import { containsFragments, fuzzyMatchPaths } from '#app/tree/view/path-field/fuzzy-paths.ts';
import { PathIndex } from '#app/tree/view/path-field/path-index.ts';
import { MAX_PACKED_CHARACTERS, MAX_PACKED_PATHS, PathPacker } from '#core/model/packed-paths.ts';
import { listPathsFromRoot } from '#core/model/znode-path.ts';

const PROVIDER = `/dubbo/${encodeURIComponent('dubbo://10.0.0.7:20880/Orders?cache=lru&host=a&interface=Orders&side=provider')}`;
const LEAVES = [
  '/app/config',
  ...['orders-dlq', 'orders', 'payments'].flatMap((topic) =>
    [12, 1, 2].map((partition) => `/brokers/topics/${topic}/partitions/${partition}/state`),
  ),
  '/config/App',
  '/config/x/app',
  '/config/订单服务',
  PROVIDER,
];
const PATHS = [...new Set(LEAVES.flatMap(listPathsFromRoot))];

function createIndex(paths: readonly string[]): PathIndex {
  const packer = new PathPacker();
  for (const path of paths) packer.add(path);
  return runSlicedTaskWithoutPausing(PathIndex.unpack(packer.result));
}
const listAll = (index: PathIndex): string[] => index.match('/', 100).sort();

test('an index has each packed path once, with its ancestors', () => {
  for (const paths of [PATHS, LEAVES]) expect(listAll(createIndex(paths))).toEqual(PATHS.slice(1).sort());
});

test.each([
  ['orders 1 state', '/brokers/topics/orders/partitions/1/state'],
  ['dlq 12', '/brokers/topics/orders-dlq/partitions/12'],
  ['pay/2/st', '/brokers/topics/payments/partitions/2/state'],
  ['pymnts', '/brokers/topics/payments'],
  ['config/app', '/config/App'],
  ['app config', '/app/config'],
  ['订单', '/config/订单服务'],
  ['cache=lru', PROVIDER],
  ['dub7', PROVIDER],
  ['chinese', undefined],
])('the best match of "%s" is %s, in an index and in a list of paths', (query, best) => {
  const index = createIndex(PATHS);
  expect(index.match(query, 1)[0]).toBe(best);
  expect(fuzzyMatchPaths(PATHS, query, 1)[0]).toBe(best);
  expect(index.match(query, 100).sort()).toEqual(fuzzyMatchPaths(PATHS, query, 100).sort());
});

test('a removed znode loses its descendants, and a child that is listed again keeps them', () => {
  const index = createIndex(['/a/x/1', '/a/y/1', '/b/1']);
  index.remove(['/b', '/missing/1']);
  index.add(['/b', '/c/1']);
  index.setChildren([
    { path: '/a', names: ['x', 'z'] },
    { path: '/a/z', names: ['1'] },
  ]);
  expect(listAll(index)).toEqual(['/a', '/a/x', '/a/x/1', '/a/z', '/a/z/1', '/b', '/c', '/c/1']);
  expect([index.has('/a/x/1'), index.has('/a/y/1')]).toEqual([true, false]);
});

test('a list beyond a limit keeps the first paths, and says so', { tags: 'slow' }, () => {
  const paths = Array.from({ length: MAX_PACKED_PATHS }, (_, n) => `/${n}`);
  expect(createIndex(paths).isTruncated).toBe(false);
  const index = createIndex([...paths, '/last']);
  expect([index.isTruncated, index.has('/0'), index.has('/last')]).toEqual([true, true, false]);
  expect(createIndex(['/a', `/${'n'.repeat(MAX_PACKED_CHARACTERS)}`]).isTruncated).toBe(true);
});

test('a path with each fragment comes before one with scattered letters, and only such paths are counted', () => {
  const paths = ['/ab/cd/ef/gh/x', '/ab/cd/ef/gh/y', '/ab/c-d/ef/gh'];
  const query = 'cd ab ef gh';
  let count = 0;
  expect(
    createIndex(paths)
      .match(query, 9, () => count++)
      .at(-1),
  ).toBe('/ab/c-d/ef/gh');
  expect(count).toBe(3);
  expect(paths.map((path) => containsFragments(path, query))).toEqual([true, true, false]);
});
