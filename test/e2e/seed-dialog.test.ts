/** Tests the seed and the name in the dialog for a new local ensemble. */

import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { startKazoo } from '../support/kazoo.ts';
import { createTemporaryDirectory } from '../support/process-guard.ts';
import { describeWithPrerequisites } from '../support/requirements.ts';
import { startWebApp } from './support/app.ts';
import { captureScreenshotVariants, closeAppPages, openAppPage } from './support/browser.ts';
import { waitUntilConnected } from './support/workbench.ts';

describeWithPrerequisites(['chromium', 'kazoo'], 'the dialog for a new local ensemble', () => {
  test('refuses a name that is in use, and loads the chosen document of a seed', async () => {
    const seed = join(createTemporaryDirectory(), 'app.yml');
    writeFileSync(seed, 'mode: plain\n---\nspring.config.activate.on-profile: dev\nmode: dev\n');
    const app = await startWebApp(null);
    onTestFinished(async () => {
      await closeAppPages();
      await app.stop();
    });
    const api = await app.api();
    const { page } = await openAppPage(app.url);
    await waitUntilConnected(page);
    await page.getByRole('button', { name: 'Start page' }).click();
    await page.getByRole('button', { name: 'New local ensemble…' }).click();

    const dialog = page.getByRole('dialog', { name: 'New local ensemble' });
    const start = dialog.getByRole('button', { name: 'Start', exact: true });
    await dialog.getByLabel('Name').fill('Local ensemble');
    await dialog.getByText('Another local ensemble has this name').waitFor();
    expect(await start.isDisabled()).toBe(true);

    await dialog.getByLabel('Name').fill('seeded');
    await dialog.getByRole('radiogroup', { name: 'Voting members' }).getByRole('radio', { name: '1' }).click();
    await dialog.getByLabel('Seed', { exact: true }).fill(seed);
    await start.click();
    await dialog
      .getByText(/the file has 2 documents/i)
      .first()
      .waitFor();
    await captureScreenshotVariants(app, page, 'seed-dialog');

    await dialog.getByLabel('Document', { exact: true }).fill('2');
    await start.click();
    await page.getByRole('treeitem', { name: /^mode/ }).waitFor();
    const created = (await api.call('localEnsemble.list', {})).find(({ name }) => name === 'seeded');
    await using client = await startKazoo(created?.connectString ?? '');
    expect((await client.get('/mode')).data.toString()).toBe('dev');
  });
});
