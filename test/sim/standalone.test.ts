/**
 * Simulates a standalone server that is killed at random times. Its simulated disk can fail, fill up, and lose all or
 * part of an unsynced write.
 *
 * After each restart, every acknowledged write must still exist, and no other data may appear. Live sessions must
 * survive, and expired sessions must be gone.
 *
 * ZOOSCOPE_SEEDS sets the number of runs, and ZOOSCOPE_SEED runs a single seed.
 */
// @module-tag slow

import { expect, test, vi } from 'vitest';
import { pickValueForRegularOrSoakRun } from '../support/soak.ts';
import { runStandaloneSimulation } from './world.ts';

// The run time depends on the number of seeds, so this timeout is only meant to stop a simulation that hangs.
vi.setConfig({ testTimeout: 3_600_000 });

const onlySeed = process.env['ZOOSCOPE_SEED'];
const count = Number(process.env['ZOOSCOPE_SEEDS'] ?? pickValueForRegularOrSoakRun({ regular: 12, soak: 1_500 }));
const PARTS = 4;
const STEPS = 400;

test.each(Array.from({ length: PARTS }, (_, part) => part))(
  'a standalone server keeps its durability guarantees under crashes and disk faults (part %i)',
  async (part) => {
    let crashes = 0;
    let answers = 0;
    let steps = 0;
    const seeds =
      onlySeed === undefined
        ? Array.from({ length: Math.ceil(count / PARTS) }, (_, i) => part + 1 + i * PARTS)
        : part === 0
          ? [Number(onlySeed)]
          : [];
    for (const seed of seeds) {
      const report = await runStandaloneSimulation({ seed, steps: STEPS });
      crashes += report.crashes;
      answers += report.answers;
      steps += report.steps;
    }
    if (onlySeed !== undefined) return;
    // Check that the runs had enough activity to be meaningful.
    expect(crashes).toBeGreaterThan(seeds.length * 2);
    expect(answers).toBeGreaterThan(seeds.length * 30);
    expect(steps).toBe(seeds.length * STEPS);
    console.log(`${seeds.length} seeds, ${steps} steps, ${crashes} crashes, ${answers} answers`);
  },
);
