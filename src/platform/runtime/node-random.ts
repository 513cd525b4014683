/**
 * Provides cryptographically secure random numbers. They are generated in blocks, because one call for each number
 * would be slow.
 */

import { randomFillSync } from 'node:crypto';
import type { Random } from '../../core/base/random.ts';

const RANDOM_POOL = new Uint32Array(256);
let next = RANDOM_POOL.length;

export const cryptoRandomGenerator: Random = {
  uint32() {
    if (next === RANDOM_POOL.length) {
      randomFillSync(RANDOM_POOL);
      next = 0;
    }
    const value = RANDOM_POOL[next] as number;
    // Erase the value, so that numbers that were handed out do not remain in memory.
    RANDOM_POOL[next++] = 0;
    return value;
  },
};
