import { expect, test } from 'vitest';
import { MAX_WINDOW_REQUESTS } from '#core/client/send-window.ts';
import { estimateScanMs } from '#features/search/core/scan-time.ts';

test('a scan takes as long as its rate limit on loopback, and longer if the link is slower than that', () => {
  expect(estimateScanMs(100_000, 2_000, 0)).toBe(50_000);
  expect(estimateScanMs(100_000, 2_000, 100)).toBe(51_500);
  expect(estimateScanMs(100 * MAX_WINDOW_REQUESTS, 2_000, 2_000)).toBe(230_000);
});
