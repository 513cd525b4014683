/** Runs the unit tests of the code that uses files, sockets and processes on Node for Windows, under Wine. */

import { expect, onTestFinished, test } from 'vitest';
import { restoreExtraCaCertificates } from '../../support/registry.ts';
import { describeWithPrerequisites } from '../../support/requirements.ts';
import { runVitestUnderWine } from '../../support/wine-vitest.ts';
import { startWine } from '../../support/wine.ts';

const SUITES = ['--project=unit', '--project=isolated'];
const FILES = ['test/unit/platform/', 'test/unit/features/local-ensemble/node/ensemble-directory.isolated.test.ts'];

/** The titles of the tests that only real Windows can pass. */
const BEYOND_WINE = [
  // Wine reports that it has created a symbolic link, but creates none.
  'saving through a symbolic link',
  'keeps a symbolic link and writes its target',
  // It has no junctions.
  'a symbolic link in the path',
  // Its named pipes are not exclusive.
  'has only one holder at a time',
  // It has no PowerShell.
  'end when an alert command times out',
  'is found through its record until',
  'another process with the recorded pid',
];

restoreExtraCaCertificates();

describeWithPrerequisites(['wine', 'registry'], 'the unit tests of the platform', () => {
  test('pass on Node for Windows', async () => {
    const wine = await startWine();
    onTestFinished(() => wine.stop());
    const titles = `--testNamePattern=^(?!.*(${BEYOND_WINE.join('|')}))`;
    const { code, output, report } = await runVitestUnderWine(wine, [...SUITES, titles, ...FILES]);
    expect(code, output).toBe(0);
    expect(report.numPassedTests).toBeGreaterThan(report.numTotalTests / 2);
  }, 1_200_000);
});
