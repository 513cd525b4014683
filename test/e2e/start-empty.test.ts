/**
 * Tests the start page when there is no saved connection and no local ensemble. The page must still let the user create
 * a local ensemble with custom options.
 */

import { afterAll, beforeAll, expect, test } from 'vitest';
import { describeWithPrerequisites } from '../support/requirements.ts';
import { findLowContrastTexts, findAxeViolations } from './support/accessibility.ts';
import { startWebApp, type WebAppProcess } from './support/app.ts';
import {
  closeAppPages,
  captureScreenshotVariants,
  openAppPage,
  captureScreenshotOnFailure,
  type AppPage,
} from './support/browser.ts';
import { waitUntilConnected } from './support/workbench.ts';

describeWithPrerequisites(['chromium'], 'the empty start page', () => {
  let app: WebAppProcess;
  let opened: AppPage;

  captureScreenshotOnFailure(() => opened?.page);
  beforeAll(async () => {
    app = await startWebApp(null);
    opened = await openAppPage(app.url);
    await waitUntilConnected(opened.page);
  });
  afterAll(async () => {
    await closeAppPages();
    await app?.stop();
  });

  test('appears when the local ensemble of the first run is deleted', async () => {
    const { page } = opened;
    await page.getByRole('button', { name: 'Start page' }).click();
    await page.getByRole('button', { name: 'Actions for Local ensemble', exact: true }).click();
    await page.getByRole('menuitem', { name: 'Delete…' }).click();
    const dialog = page.getByRole('dialog', { name: 'Delete “Local ensemble”?' });
    await dialog.getByLabel('Type Local ensemble to confirm').fill('Local ensemble');
    await dialog.getByRole('button', { name: 'Delete', exact: true }).click();
    await page.getByText('No connections yet').waitFor();
    await page.getByRole('button', { name: 'Start with options…' }).waitFor();
    await captureScreenshotVariants(app, page, 'start-nothing');
    expect(await findLowContrastTexts(page)).toEqual([]);
    expect(await findAxeViolations(page)).toEqual([]);
  });

  test('starts a local ensemble with the selected options', async () => {
    const { page } = opened;
    await page.getByRole('button', { name: 'Start with options…' }).click();
    const dialog = page.getByRole('dialog', { name: 'New local ensemble' });
    await dialog.getByLabel('Name').fill('mine');
    await dialog.getByRole('radiogroup', { name: 'Voting members' }).getByRole('radio', { name: '1' }).click();
    // Check on every animation frame, because the message may be visible for less than a second.
    const startingMessage = page.waitForFunction(() => document.body.textContent.includes('Starting 1 server'));
    await dialog.getByRole('button', { name: 'Start', exact: true }).click();
    await startingMessage;
    await page.getByRole('tab', { name: 'mine', selected: true }).waitFor();
    await waitUntilConnected(page);
    expect(opened.complaints).toEqual([]);
  });
});
