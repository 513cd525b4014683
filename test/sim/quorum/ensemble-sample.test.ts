/** Runs the ensemble simulator with a few random seeds as part of `npm test`. ensemble.test.ts runs many more seeds. */

import { expect, test, vi } from 'vitest';
import { runSimulator } from './run-simulator.ts';

// The run time depends on the number of seeds, so this timeout is only meant to stop a simulation that hangs.
vi.setConfig({ testTimeout: 3_600_000 });

test('a sample of simulated ensembles keeps every guarantee under faults', async () => {
  // Seed 1005 grows an ensemble from one server and uses read-only mode. Seed 1007 uses local sessions.
  const { code, output } = await runSimulator(['--from', '1005', '--seeds', '3', '--jobs', '1'], [], {
    SIM_SEED: undefined,
    SIM_FAULTS: undefined,
  });
  expect(code, output).toBe(0);
  expect(output).toMatch(/^3 of 3 seeds .* 0 not clean/m);
});
