/**
 * Checks that the simulation detects a log reader that skips the checksum. Such a reader recovers a torn write as if it
 * were complete.
 */

import { expect, test, vi } from 'vitest';
import { ANY_VIOLATION_PATTERN, findViolationsBySeed } from './find-violations.ts';

vi.mock('../../src/core/base/checksum.ts', async (original) => ({ ...(await original<object>()), adler32: () => 1 }));

test('the simulation detects a log reader that skips the checksum', async () => {
  expect((await findViolationsBySeed(150, {}, ANY_VIOLATION_PATTERN)).size).toBeGreaterThan(0);
});
