import { expect, test } from 'vitest';
import type { TransferZnodeResult } from '#app/jobs/contract/jobs.ts';
import { TransferJobItemList } from '#app/jobs/service/job-items.ts';
import { comparePathsNaturally } from '#core/model/natural-order.ts';
import { sortSearchHits } from '#features/search/view/hit-rows.ts';

const ORDERED = ['', 'a', 'a/2', 'a/10', 'a-b', 'job-20', 'job-20/z', 'job-100', 'z-0000000001', 'b-0000000002'];

test('paths sort as in the tree: numbers by value, sequential znodes last, and descendants after their parent', () => {
  for (const [at, path] of ORDERED.entries())
    for (const [otherAt, other] of ORDERED.entries())
      expect(Math.sign(comparePathsNaturally(path, other)), `${path}, ${other}`).toBe(Math.sign(at - otherAt));
});

test('numbers that differ in their leading zeros or beyond 15 digits have a stable order', () => {
  const ordered = ['a/007', 'a/007/z', 'a/7', 'a/1000000000000009', 'a/2000000000000001'];
  expect(ordered.toReversed().sort(comparePathsNaturally)).toEqual(ordered);
});

test('search hits have the order of the tree', () => {
  const paths = ORDERED.map((path) => `/${path}`);
  const hits = paths.toSorted().map((path) => ({ path, stat: null, excerpt: null }));
  expect(sortSearchHits(hits, { key: 'path', reversed: false }).map(({ path }) => path)).toEqual(paths);
});

test("a job's znodes are in traversal order, unless the natural one is requested", () => {
  const list = new TransferJobItemList();
  list.add(['job-20', 'job-100'].map((path) => ({ path, action: 'fail' }) as TransferZnodeResult));
  expect(list.page(['fail'], 0, 1, 'natural').items[0]?.path).toBe('job-20');
  expect(list.page(['fail'], 0, 1).items[0]?.path).toBe('job-100');
  expect(list.listSkippedAndFailed(1)[0]?.path).toBe('job-100');
});
