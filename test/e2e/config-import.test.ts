/** Imports a configuration file in the browser. */

import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { connect } from '#hosts/library/client.ts';
import { startEmbeddedStandalone } from '../support/embedded.ts';
import { describeWithPrerequisites } from '../support/requirements.ts';
import { createTempWorkspace } from '../tooling/workspace.ts';
import { startWebApp } from './support/app.ts';
import { captureScreenshotVariants, openAppPage } from './support/browser.ts';
import { clickTreeRowMenuItem, retryUntilPasses } from './support/workbench.ts';

describeWithPrerequisites(['chromium'], 'the import of application.yml', () => {
  test('merges its sections, follows a flat target, and deletes only the leftover items of a list', async () => {
    const servers = await startEmbeddedStandalone();
    onTestFinished(() => servers.stopAll());
    const other = await connect(servers.connectString);
    onTestFinished(() => other.close());
    await other.create('/shop', Buffer.alloc(0));
    const existing = { 'admins[0]': 'ann', 'admins[1]': 'bob', 'admins[2]': 'eve', 'jdbc.url': 'db' };
    for (const [name, value] of Object.entries(existing)) await other.create(`/shop/${name}`, Buffer.from(value));
    const folder = createTempWorkspace({ 'application.yml': 'jdbc:\n  user: shop\n---\nadmins: [ann, bob]\n' });
    const app = await startWebApp(servers.connectString);
    onTestFinished(() => app.stop());
    const opened = await openAppPage(app.url);
    onTestFinished(() => opened.close());
    const { page } = opened;

    await clickTreeRowMenuItem(page, '/shop', 'Import here…');
    const dialog = page.getByRole('dialog');
    await dialog.getByLabel('File on this machine').fill(join(folder, 'application.yml'));
    await dialog.getByText('otherwise jdbc/user').waitFor();
    await captureScreenshotVariants(app, page, 'config-import');
    await dialog.getByRole('button', { name: 'Preview' }).click();
    await page.getByText('no longer in the list').waitFor();
    expect(await page.getByText('Undo may be incomplete').count()).toBe(0);
    await captureScreenshotVariants(app, page, 'config-review');
    await page.getByRole('button', { name: /^Import \d/ }).click();
    await retryUntilPasses(async () =>
      expect([...(await other.getChildren('/shop')).children].toSorted()).toEqual([
        'admins[0]',
        'admins[1]',
        'jdbc.url',
        'jdbc.user',
      ]),
    );
  });
});
