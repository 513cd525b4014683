import { expect, test } from 'vitest';
import type { JobNodeResult } from '#core/transfer/api.ts';
import { WriteHeapEstimate } from '#core/model/write-heap.ts';

const plan = (
  count: number,
  action: JobNodeResult['action'],
  dataLength: number,
  difference: 'data' | 'acl' = 'data',
) => Array.from({ length: count }, () => ({ action, dataLength, differences: [difference] }));

test.each([
  [100, 'create', 400_000, 80],
  [100, 'change', 400_000, 40],
  [40, 'create', 550_000, 84],
  [1_000, 'create', 40_000, 61],
] as const)(
  '%i × %s of %i bytes is estimated at the %i MB that an Apache leader needed',
  (count, action, bytes, mb) => {
    expect(Math.abs(new WriteHeapEstimate(plan(count, action, bytes)).peakBytes / 1e6 - mb)).toBeLessThan(1);
  },
);

test('later small writes do not hide the peak', () => {
  expect(new WriteHeapEstimate([...plan(100, 'change', 400_000), ...plan(600, 'change', 0)]).peakBytes).toBe(40e6);
});

test('znodes whose data is not written need no heap', () => {
  const unwritten = (['same', 'leave', 'fail', 'remove'] as const).flatMap((action) => plan(1, action, 9));
  expect(new WriteHeapEstimate([...unwritten, ...plan(1, 'change', 9, 'acl')]).peakBytes).toBe(0);
});
