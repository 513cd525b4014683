/**
 * Simulates whole ensembles and their clients under faults, with many seeds. A failure names its seed.
 * `SIM_SEED=n npm run sim` runs only that seed and prints its trace. `SIM_SEEDS=n` sets the number of seeds.
 */
// @module-tag slow

import { expect, test } from 'vitest';
import { pickValueForRegularOrSoakRun } from '../../support/soak.ts';
import { OLD_RELEASE_SOURCE_PATCHES } from './planted.ts';
import { runSimulator } from './run-simulator.ts';

const REGULAR_SEEDS = 30;
const defaultSeeds = pickValueForRegularOrSoakRun({ regular: REGULAR_SEEDS, soak: 700 });
const seeds = process.env['SIM_SEED'] === undefined ? Number(process.env['SIM_SEEDS'] ?? defaultSeeds) : 1;

test(`an ensemble keeps every guarantee under faults and converges after they stop, with ${seeds} seeds`, async () => {
  const { code, output } = await runSimulator(['--seeds', String(seeds)]);
  expect(code, output).toBe(0);
  if (process.env['SIM_SEED'] !== undefined) console.log(output);
  const [last = ''] = output.trim().split('\n').slice(-1);
  console.log(last);
  if (seeds < REGULAR_SEEDS) return;
  // Check that the runs had enough activity to be meaningful.
  const count = (label: string): number => Number(new RegExp(`(\\d+) ${label}`).exec(last)?.[1]);
  expect(count('epochs')).toBeGreaterThan(seeds * 2);
  expect(count('transactions')).toBeGreaterThan(seeds * 100);
  expect(count('read-only answers')).toBeGreaterThan(seeds);
  expect(count('TRUNC')).toBeGreaterThan(seeds / 50);
  expect(count('SNAP')).toBeGreaterThan(seeds);
});

test('a member that cannot parse the committed configuration does not block the others, and the ensemble converges', async () => {
  const count = pickValueForRegularOrSoakRun({ regular: 6, soak: 60 });
  const { code, output } = await runSimulator(['--seeds', String(count)], OLD_RELEASE_SOURCE_PATCHES, {
    SIM_OLD: '1',
    SIM_SEED: undefined,
    SIM_FAULTS: undefined,
  });
  expect(code, output).toBe(0);
  expect(Number(/(\d+) reconfigurations/.exec(output.trim().split('\n').at(-1) ?? '')?.[1])).toBeGreaterThan(count);
});

test('the simulator produces the same output for the same seed', async () => {
  const runs = await Promise.all(
    [1, 2].map(() => runSimulator([], [], { SIM_SEED: '7', SIM_LOGS: '1', SIM_FAULTS: undefined })),
  );
  const lines = (output: string): string[] => output.split('\n').filter((line) => !line.includes(' seeds in '));
  expect(lines(runs[0]?.output ?? '').length).toBeGreaterThan(500);
  expect(lines(runs[1]?.output ?? '')).toEqual(lines(runs[0]?.output ?? ''));
});
