/**
 * Runs random histories that mix the window, its console, `zooscope sh` and the commands in one data folder, on two
 * ensembles. It uses only the backend's calls and the CLI's entry. The files in undo/mixed state the rules.
 */
// @module-tag slow

import { afterAll, expect, test } from 'vitest';
import { createTemporaryDirectory, removeTemporaryDirectory } from '../support/process-guard.ts';
import { pickValueForRegularOrSoakRun } from '../support/soak.ts';
import { listHistorySeeds } from './undo/histories.ts';
import { ROUTES } from './undo/mixed/actions.ts';
import { runMixedHistory } from './undo/mixed/run.ts';
import { Site } from './undo/mixed/site.ts';

const SEEDS = pickValueForRegularOrSoakRun({ regular: 40, soak: 2_000 });
/**
 * Undos of moves that fail in the target, killed and partial undos that are redone or repeated, jobs that are resumed
 * after another client's write, and a repeated move that only raises a version.
 */
const FORMER_FAILURES = [184, 247, 486, 587, 619, 713, 736, 760, 839, 1298, 1717, 1973];

const EXPECTED_STEPS = [
  ...ROUTES.flatMap((route) => ['set', 'delete', 'undo'].map((verb) => `${verb} in ${route}`)),
  ...['window', 'command'].flatMap((route) =>
    ['import', 'copy', 'move', 'resume', 'redo', 'killed edit'].map((step) => `${step} in ${route}`),
  ),
  ...['window undoes command', 'command undoes window', 'two processes', 'other client during an action'],
  ...['value recovered', 'all undone', 'denied write', 'ACL between two runs', 'version between two runs'],
];

const folder = createTemporaryDirectory();
afterAll(() => removeTemporaryDirectory(folder));

test('a history that mixes all routes loses no value, and can be undone in reverse order', async () => {
  const seeds = [...listHistorySeeds(SEEDS), ...FORMER_FAILURES];
  const seen = new Set<string>();
  const failures: string[] = [];
  for (const seed of seeds) {
    const failure = await runMixedHistory(new Site(folder), seed, seen);
    if (failure !== null) failures.push(failure);
  }
  expect(failures.join('\n\n')).toBe('');

  const expected = seeds.length < SEEDS ? [] : EXPECTED_STEPS;
  expect(expected.filter((step) => !seen.has(step))).toEqual([]);
});
