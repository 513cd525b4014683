/**
 * Browser test of the page that compares consensus protocols. The page that compares locks is tested in
 * lock-comparison.test.ts.
 */

import { expect, test } from 'vitest';
import { describeWithPrerequisites } from '../support/requirements.ts';
import { findAxeViolations } from './support/accessibility.ts';
import { captureScreenshotVariants } from './support/browser.ts';
import { setUpBrowserSuite } from './support/suite.ts';
import { waitUntilConnected } from './support/workbench.ts';

describeWithPrerequisites(['java', 'zookeeper', 'kazoo', 'chromium'], 'the protocol comparison', () => {
  const suite = setUpBrowserSuite();

  test('shows which protocol blocks and which diverges when the coordinator fails', async () => {
    const { page, app } = await suite.open(undefined, { environment: 'local' });
    await waitUntilConnected(page);
    await page.keyboard.press('ControlOrMeta+Shift+P');
    await page.keyboard.insertText('Paxos');
    await page.keyboard.press('Enter');
    const column = (name: string) => page.getByRole('region', { name, exact: true });
    const choose = (name: string) => page.getByRole('radio', { name, exact: true }).click();
    await column('Two-phase commit').getByText('Blocked.').waitFor();
    await column('ZAB').getByRole('img', { name: 'Machine 2 sends TRUNC to machine 3' }).waitFor();
    await captureScreenshotVariants(app, page, 'comparisons-killed');
    expect(await findAxeViolations(page)).toEqual([]);
    await column('ZAB').getByRole('slider').press('ArrowRight');
    await column('ZAB').getByText('committed on all three machines').waitFor();
    await choose('Leader is isolated');
    await column('Three-phase commit').getByText('committed on machine 3 but aborted on machines 1 and 2').waitFor();
  });
});
