/** Tests what needs a real browser in the start page's list: dragging, the focus and a reload. */

import { expect, onTestFinished, test } from 'vitest';
import { PROFILE_DEFAULTS } from '#app/connections/contract/connections.ts';
import { describeWithPrerequisites } from '../support/requirements.ts';
import { startWebApp } from './support/app.ts';
import { captureScreenshotVariants, openAppPage } from './support/browser.ts';
import { findTableProblems } from './support/table-check.ts';
import { retryUntilPasses, waitUntilConnected } from './support/workbench.ts';

describeWithPrerequisites(['chromium'], 'the list of saved connections', () => {
  test('is reordered, collapsed and renamed, and stays so after a reload', async () => {
    const app = await startWebApp(null);
    onTestFinished(() => app.stop());
    const api = await app.api();
    const draft = { ...PROFILE_DEFAULTS, id: null, auth: [], connectString: '127.0.0.1:2181' };
    for (const group of ['dev', 'prod'])
      for (const name of ['kafka', 'orders', 'solr'])
        await api.call('profiles.save', { ...draft, group, name: `${name}-${group}` });

    const opened = await openAppPage(app.url, { width: 1366, height: 768 });
    onTestFinished(() => opened.close());
    const { page } = opened;
    const getButton = (name: string) => page.getByRole('button', { name, exact: true });
    const expectList = (names: string) =>
      retryUntilPasses(async () =>
        expect((await page.locator('.profiles :is(.toggle, .open) .truncate').allTextContents()).join(' ')).toBe(names),
      );
    await waitUntilConnected(page);
    await getButton('Start page').click();

    await getButton('solr-prod').dragTo(getButton('kafka-prod'));
    await getButton('kafka-dev').press('Shift+Alt+ArrowDown');
    await page.keyboard.press('Shift+Alt+ArrowDown');
    await getButton('Actions for group prod').click();
    await page.getByRole('menuitem', { name: 'Move up' }).click();
    await expectList('prod solr-prod kafka-prod orders-prod dev orders-dev solr-dev kafka-dev');

    expect(await findTableProblems(page)).toEqual([]);

    await getButton('dev').press('F2');
    await page.getByRole('dialog').getByLabel('Name', { exact: true }).fill('ci');
    await captureScreenshotVariants(app, page, 'connection-list-rename');
    await page.keyboard.press('Enter');
    await page.locator('.toggle:focus', { hasText: 'ci' }).waitFor();
    await page.keyboard.press('ArrowLeft');
    await captureScreenshotVariants(app, page, 'connection-list');

    await page.reload();
    await waitUntilConnected(page);
    await getButton('Start page').click();
    await expectList('prod solr-prod kafka-prod orders-prod ci');

    // The browser turns a click that slips into a drag.
    const { x, y } = (await getButton('ci 3').boundingBox()) ?? expect.unreachable();
    await page.mouse.move(x + 20, y + 8);
    await page.mouse.down();
    await page.mouse.move(x + 28, y + 8, { steps: 4 });
    await page.mouse.up();
    await expectList('prod solr-prod kafka-prod orders-prod ci orders-dev solr-dev kafka-dev');
    expect(opened.complaints).toEqual([]);
  });
});
