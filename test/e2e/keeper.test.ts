/** Tests the UI against the fake ClickHouse Keeper server. */

import { expect, onTestFinished, test } from 'vitest';
import { startFakeKeeper } from '../support/keeper.ts';
import { describeWithPrerequisites } from '../support/requirements.ts';
import { startWebApp } from './support/app.ts';
import { captureScreenshotVariants, openAppPage } from './support/browser.ts';
import {
  selectDropdownOption,
  navigateToNode,
  getZnodeDetailPane,
  getTreeRow,
  clickTreeRowMenuItem,
  getToast,
} from './support/workbench.ts';

describeWithPrerequisites(['chromium'], 'the UI on ClickHouse Keeper', () => {
  test('explains an unsupported feature, and shows no predicted sequence number or epoch', async () => {
    const keeper = await startFakeKeeper('old');
    const app = await startWebApp(keeper.connectString);
    const opened = await openAppPage(app.url);
    onTestFinished(async () => {
      await opened.close();
      await app.stop();
      await keeper.stopAll();
    });
    const { page } = opened;
    await getTreeRow(page, '/').waitFor();
    await clickTreeRowMenuItem(page, '/', 'New child');
    const dialog = page.getByRole('dialog', { name: 'New znode' });
    const submit = dialog.getByRole('button', { name: 'Create', exact: true });
    await dialog.getByRole('textbox', { name: 'Path' }).fill('/job-');
    await selectDropdownOption(dialog, 'Create mode', 'Container');
    await submit.click();
    await dialog.getByText('does not support container znodes').first().waitFor();
    await captureScreenshotVariants(app, page, 'keeper-unsupported');

    await selectDropdownOption(dialog, 'Create mode', 'Persistent, sequential');
    await dialog.getByText('/job-…').waitFor();
    await submit.click();
    const path = '/job-0000000001';
    await getToast(page, `Created ${path}`).waitFor();
    await navigateToNode(page, path);
    await getZnodeDetailPane(page, path).getByText('czxid').first().waitFor();
    expect(
      await getZnodeDetailPane(page, path)
        .getByText(/^\d+:\d+$/)
        .count(),
    ).toBe(0);
    await captureScreenshotVariants(app, page, 'keeper-stat');
    expect([keeper.unknownOperations, opened.complaints]).toEqual([[], []]);
  });
});
