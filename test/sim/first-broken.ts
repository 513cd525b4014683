/** Runs the simulation of a standalone server with a planted fault, to show that the simulation detects it. */

import { BrokenPromise } from './oracle.ts';
import { simulate, type WorldOptions } from './world.ts';

/**
 * Returns the violation message of each seed that fails.
 *
 * @param stopAt The search stops at the first violation that matches this pattern.
 */
export async function brokenPromises(
  seeds: number,
  options: Omit<WorldOptions, 'seed' | 'steps'>,
  stopAt?: RegExp,
): Promise<Map<number, string>> {
  const broken = new Map<number, string>();
  for (let seed = 1; seed <= seeds; seed++) {
    try {
      await simulate({ ...options, seed, steps: 400 });
    } catch (error) {
      if (!(error instanceof BrokenPromise)) throw error;
      broken.set(seed, error.message);
      if (stopAt?.test(error.message)) break;
    }
  }
  return broken;
}

export const ANY_VIOLATION = /./;
