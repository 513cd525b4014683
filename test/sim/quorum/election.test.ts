/**
 * Simulates elections under faults with many seeds. A failure names its seed. `SIM_SEED=n` runs only that seed and
 * prints its trace. `SIM_FAULTS=0,3,5` keeps only those faults of the plan, to minimize the run. `SIM_SEEDS=n` sets the
 * number of seeds.
 */

import { describe, expect, test, vi } from 'vitest';
import { pickValueForRegularOrSoakRun } from '../../support/soak.ts';
import { ElectionSimulation, type ElectionSimulationOptions } from './election-world.ts';

// The run time depends on the number of seeds, so this timeout is only meant to stop a simulation that hangs.
vi.setConfig({ testTimeout: 3_600_000 });

const onlySeed = process.env['SIM_SEED'];
const faults = process.env['SIM_FAULTS'];
const seeds = Number(process.env['SIM_SEEDS'] ?? pickValueForRegularOrSoakRun({ regular: 20, soak: 2_000 }));

function runSeed(options: ElectionSimulationOptions): ElectionSimulation {
  const simulation = new ElectionSimulation(options);
  simulation.run();
  return simulation;
}

/** Runs a single seed and prints its full trace. */
function defineReplayTest(): void {
  test(`violate no invariant with seed ${onlySeed}`, () => {
    const onlyFaults = faults === undefined ? {} : { onlyFaults: new Set(faults.split(',').map(Number)) };
    const simulation = runSeed({ seed: Number(onlySeed), ...onlyFaults });
    process.stdout.write(`${simulation.trace.join('\n')}\n`);
    expect(simulation.violations).toEqual([]);
  });
}

function defineSeedTests(): void {
  test(`are safe under faults and converge after the faults stop, with ${seeds} seeds`, () => {
    let elections = 0;
    for (let seed = 1; seed <= seeds; seed++) {
      const simulation = runSeed({ seed });
      elections += simulation.elections;
      expect(simulation.violations, `SIM_SEED=${seed}\n${simulation.trace.join('\n')}`).toEqual([]);
    }
    // Check that the faults really caused new elections. Without faults, each server would finish only one.
    expect(elections).toBeGreaterThan(seeds * 6);
  });

  test('produce the same trace for the same seed', () => {
    for (const seed of [1, 2, 3]) expect(runSeed({ seed }).trace).toEqual(runSeed({ seed }).trace);
  });

  // Each row has a deliberate bug and the first seed to try. `forgetsEpochs` rarely causes a violation. No seed below
  // 195 reveals it, so those seeds are skipped.
  test.each([
    ['losesTransactions', 1],
    ['forgetsEpochs', 195],
  ] as const)('report a violation when the bug %s is injected', (plant, firstSeed) => {
    const found = Array.from({ length: 400 }, (_, i) => firstSeed + i).some(
      (seed) => runSeed({ seed, plant }).violations.length > 0,
    );
    expect(found).toBe(true);
  });
}

describe('simulated elections', onlySeed === undefined ? defineSeedTests : defineReplayTest);
