/** Runs the simulation of a standalone server with an injected fault, to show that the simulation detects it. */

import { InvariantViolation } from './oracle.ts';
import { runStandaloneSimulation, type StandaloneSimulationOptions } from './world.ts';

/**
 * Returns the violation message of each seed that fails.
 *
 * @param stopAt The search stops at the first violation that matches this pattern.
 */
export async function findViolationsBySeed(
  seeds: number,
  options: Omit<StandaloneSimulationOptions, 'seed' | 'steps'>,
  stopAt?: RegExp,
): Promise<Map<number, string>> {
  const violations = new Map<number, string>();
  for (let seed = 1; seed <= seeds; seed++) {
    try {
      await runStandaloneSimulation({ ...options, seed, steps: 400 });
    } catch (error) {
      if (!(error instanceof InvariantViolation)) throw error;
      violations.set(seed, error.message);
      if (stopAt?.test(error.message)) break;
    }
  }
  return violations;
}

export const ANY_VIOLATION_PATTERN = /./;
