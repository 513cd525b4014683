/** A log reader that skips the checksum is found: a torn write comes back as if it had been whole. */

import { expect, test, vi } from 'vitest';
import { ANY_VIOLATION, brokenPromises } from './first-broken.ts';

vi.mock('../../src/core/base/checksum.ts', async (original) => ({ ...(await original<object>()), adler32: () => 1 }));

test('skipping the checksum is found', async () => {
  expect((await brokenPromises(150, {}, ANY_VIOLATION)).size).toBeGreaterThan(0);
});
