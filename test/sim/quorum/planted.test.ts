/**
 * Tests the simulation itself: it must detect each deliberately injected bug, and report a violation that is typical of
 * that bug.
 */
// @module-tag slow

import { expect, test } from 'vitest';
import { isSoakTestRun } from '../../support/soak.ts';
import { INJECTED_BUGS } from './planted.ts';
import { runSimulator } from './run-simulator.ts';

const REGULAR_BUG_NAMES = ['a transaction is committed without a quorum', 'a learner applies what is only proposed'];
const bugs = INJECTED_BUGS.filter(({ name }) => isSoakTestRun || REGULAR_BUG_NAMES.includes(name));

test.each(bugs.map((planted) => [planted.name, planted] as const))(
  '%s',
  async (_name, { changes, finds, seeds, firstSeed = 1 }) => {
    const { output } = await runSimulator(
      ['--from', String(firstSeed), '--seeds', String(seeds), '--jobs', '1', '--stop'],
      changes,
      {
        SIM_SEED: undefined,
        SIM_FAULTS: undefined,
      },
    );
    const found = output.split('\n').filter((line) => line.startsWith('seed '));
    expect(found.join('\n'), output).toMatch(finds);
  },
);
