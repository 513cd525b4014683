/**
 * Runs every kind of write that the app offers, and then undoes it. Meanwhile the simulation loses replies and lets a
 * second client write too. UndoInvariantChecker defines the rules that the results must satisfy. ZOOSCOPE_SEEDS sets the number of
 * runs, and ZOOSCOPE_SEED repeats the run with the given seed.
 */
// @module-tag slow

import { expect, test } from 'vitest';
import { pickValueForRegularOrSoakRun } from '../support/soak.ts';
import { WRITE_OPERATION_FACTORIES } from './undo/operations.ts';
import { BATCHED_OPERATIONS, runUndoScenario } from './undo/scenario.ts';

const only = process.env['ZOOSCOPE_SEED'];
const count = Number(process.env['ZOOSCOPE_SEEDS'] ?? pickValueForRegularOrSoakRun({ regular: 40, soak: 600 }));
const seeds = only === undefined ? Array.from({ length: count }, (_, index) => index + 1) : [Number(only)];

test(
  'undo restores or reports every write, and never destroys the work of another client',
  async () => {
    const counts = new Map<string, number>();
    for (const seed of seeds) await runUndoScenario(seed, counts);
    if (seeds.length < 40) return;
    const expected = [
      ...Object.keys(WRITE_OPERATION_FACTORIES),
      ...BATCHED_OPERATIONS.flatMap((name) => [`${name} batch`, `${name} batch lost`]),
      'loseReply',
      'loseRequest',
      'changed',
      'exists',
      'hasChildren',
    ];
    expect(expected.filter((name) => !counts.has(name))).toEqual([]);
  },
  Math.max(120_000, seeds.length * 2_000),
);
