/** Tests the window's undo of a release that was one transaction, in the browser and on Apache's server. */

import { expect, test } from 'vitest';
import { createFolder } from '../sim/review/command-line.ts';
import { toDigestId } from '../sim/review/model.ts';
import { describeWithPrerequisites } from '../support/requirements.ts';
import { spawnCli } from './cli-process.ts';
import { getActivityRows, openActivity } from './support/activity.ts';
import { captureScreenshotVariants } from './support/browser.ts';
import { setUpBrowserSuite } from './support/suite.ts';
import { waitUntilConnected } from './support/workbench.ts';

describeWithPrerequisites(['chromium', 'java', 'zookeeper', 'kazoo'], 'the undo of a release', () => {
  const suite = setUpBrowserSuite();
  const readValue = async (path: string): Promise<string> => (await suite.other.get(path)).data.toString('utf8');

  test('shows the substitute ACL and who loses access, and undoes what its preview shows', async () => {
    const { page, app } = await suite.open();
    await waitUntilConnected(page);
    const address = suite.server.connectString;
    const run = async (...args: string[]) => expect(await spawnCli(app.home, args).ended).toBe(0);

    for (const path of ['/shop', '/shop/changed', '/shop/kept']) await suite.other.create(path, 'old');
    await run('create', address, '/shop/removed', 'old', '--acl', `world:anyone:r,${toDigestId('app:one')}:rw`);
    const folder = createFolder(app.home, { added: 'new', changed: 'new', kept: 'old' });
    await run('import', folder, address, '/shop', '--policy', 'overwrite', '--remove-extra', '--accept-acl');

    await openActivity(page);
    await getActivityRows(page, 'Import /shop').getByRole('button', { name: 'Undo…' }).click();
    const dialog = page.getByRole('dialog');
    await dialog.getByText('only a part of it can be undone now').waitFor();
    await dialog.getByText('the substitute world:anyone:r would lock out digest:app').waitFor();
    await page.setViewportSize({ width: 760, height: 720 });
    await captureScreenshotVariants(app, page, 'undo-release.substitute');

    await dialog.getByRole('checkbox', { name: /^Recreate the znodes/ }).click();
    await dialog.getByRole('button', { name: 'Undo 3 changes' }).click();
    await expect.poll(() => readValue('/shop/changed')).toBe('old');

    const { mzxid } = (await suite.other.get('/shop/changed')).stat;
    expect((await suite.other.get('/shop/removed')).stat.czxid).toEqual(mzxid);
  });
});
