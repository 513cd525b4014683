/** Searches the installed manual from Ctrl+K, and reads a result. */

import { afterAll, beforeAll, expect, test } from 'vitest';
import { describeWithPrerequisites } from '../support/requirements.ts';
import { startWebApp, type WebAppProcess } from './support/app.ts';
import {
  captureScreenshotOnFailure,
  captureScreenshotVariants,
  closeAppPages,
  openAppPage,
  type AppPage,
} from './support/browser.ts';
import { getPathField, retryUntilPasses, waitUntilConnected } from './support/workbench.ts';

describeWithPrerequisites(['chromium'], 'the manual', () => {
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

  test('Ctrl+K searches it, Enter opens the first section, and Back returns to the results', async () => {
    const { page } = opened;
    await getPathField(page).fill('ssh tunnel');
    const row = page.getByRole('option').last();
    await retryUntilPasses(async () => expect(await row.innerText()).toBe('Search the manual for “ssh tunnel”'));
    expect(await row.getAttribute('aria-selected')).not.toBe('true');
    await row.click();

    const dialog = page.getByRole('dialog', { name: 'Manual' });
    const results = dialog.getByRole('list', { name: 'Search results' });
    await results.getByRole('button', { name: /Connect through an SSH tunnel/ }).waitFor();
    await captureScreenshotVariants(app, page, 'manual-search');

    const field = dialog.getByRole('textbox');
    await field.fill('connect through an ssh tunnel');
    await field.press('Enter');
    const heading = dialog.getByRole('heading', { name: 'Connect through an SSH tunnel' });
    const article = dialog.getByRole('article');
    await heading.waitFor();
    await retryUntilPasses(async () =>
      expect((await heading.boundingBox())?.y).toBeCloseTo((await article.boundingBox())?.y ?? NaN, -1),
    );

    await dialog.getByRole('button', { name: 'Back', exact: true }).click();
    await results.waitFor();
    await page.keyboard.press('ArrowDown');
    await page.keyboard.press('ArrowDown');
    expect(await results.getByRole('button').nth(1).and(page.locator(':focus')).count()).toBe(1);
    await page.keyboard.press('ArrowUp');
    await page.keyboard.press('ArrowUp');
    expect(await field.and(page.locator(':focus')).count()).toBe(1);

    await field.fill('qqqq');
    await dialog.getByText('No section found').waitFor();
    await captureScreenshotVariants(app, page, 'manual-search-empty');
    await field.fill('');
    await dialog.getByRole('heading', { name: 'Zooscope manual' }).waitFor();
  });
});
