/** Tests what Activity and the undo dialog say about a redo, and about a login that an undo needs. */

import { expect, test } from 'vitest';
import { describeWithPrerequisites } from '../support/requirements.ts';
import { getActivityRows, openActivity } from './support/activity.ts';
import { captureScreenshotVariants } from './support/browser.ts';
import { setUpBrowserSuite } from './support/suite.ts';
import { retryUntilPasses, waitUntilConnected } from './support/workbench.ts';

describeWithPrerequisites(['java', 'zookeeper', 'kazoo', 'chromium'], 'the labels of an undo', () => {
  const suite = setUpBrowserSuite();

  async function openAndDelete(path: string, prepare: string) {
    const { page, app } = await suite.open();
    await waitUntilConnected(page);
    const api = await app.api();
    const { connectionId } = (await api.call('connections.list', {}))[0]!;
    await api.call('connections.addAuth', { connectionId, scheme: 'digest', user: 'app', secret: 'pw' });

    for (const each of [path, `${path}/child`]) await suite.other.create(each, 'value');
    await suite.other.run(`from kazoo.security import *\nzk.set_acls(args, [${prepare}])`, path);
    const subtree = { connectionId, path, jobId: 'delete' };
    const { token } = await api.call('node.deletePreview', { ...subtree, limit: 100 });
    await api.call('node.delete', { ...subtree, token });
    return { page, app, api, connectionId };
  }

  test('say whether a click undoes or redoes, and a parent without CREATE gets its child back', async () => {
    const acl = 'make_acl("world", "anyone", read=True, delete=True, admin=True)';
    const { page, app } = await openAndDelete('/sealed', acl);
    await openActivity(page);

    const steps = [
      ['Delete', 'Undo', 1],
      ['Undo: Delete', 'Redo', undefined],
      ['Redo: Delete', 'Undo', 1],
    ] as const;
    for (const [row, verb, children] of steps) {
      await getActivityRows(page, row)
        .getByRole('button', { name: `${verb}…` })
        .click();
      const dialog = page.getByRole('dialog', { name: `${verb}: Delete /sealed` });
      await dialog.getByRole('listbox', { name: 'Differences' }).waitFor();
      if (verb === 'Redo') await captureScreenshotVariants(app, page, 'redo-dialog');
      await dialog.getByRole('button', { name: `${verb} 2 changes` }).click();
      await retryUntilPasses(async () => expect((await suite.other.exists('/sealed'))?.numChildren).toBe(children));
    }
    await captureScreenshotVariants(app, page, 'redo-rows');
  });

  test('name the login that the connection has lost', async () => {
    const { page, app, api, connectionId } = await openAndDelete('/private', 'make_digest_acl("app", "pw", all=True)');
    const { profileId } = (await api.call('connections.list', {}))[0]!;
    await api.call('connections.close', { connectionId });
    await api.call('connections.open', { profileId });
    await page.reload();
    await waitUntilConnected(page);

    await openActivity(page);
    await getActivityRows(page, 'Delete /private').getByRole('button', { name: 'Undo…' }).click();
    await page.getByRole('dialog').getByText('The ACL of /private grants CREATE only to digest:app.').waitFor();
    await captureScreenshotVariants(app, page, 'undo-login');
  });
});
