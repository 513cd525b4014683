/** Tests continuing an undo that was cancelled. */

import { expect, test } from 'vitest';
import { describeWithPrerequisites } from '../support/requirements.ts';
import { captureScreenshotVariants } from './support/browser.ts';
import { setUpBrowserSuite } from './support/suite.ts';
import { retryUntilPasses, waitUntilConnected } from './support/workbench.ts';
import { getActivityRows, openActivity } from './support/activity.ts';

const CHILDREN = 3_000;

describeWithPrerequisites(['java', 'zookeeper', 'kazoo', 'chromium'], 'a cancelled undo', () => {
  const suite = setUpBrowserSuite();

  test('offers to restore the remaining znodes', async () => {
    await suite.other.create('/weights', '');
    const script = 't = zk.transaction()\nfor i in range(args): t.create("/weights/n%d" % i)\nt.commit()';
    await suite.other.run(script, CHILDREN);
    const { page, app } = await suite.open();
    await waitUntilConnected(page);
    const api = await app.api();
    const { connectionId } = (await api.call('connections.list', {}))[0]!;
    const subtree = { connectionId, path: '/weights', jobId: 'delete' };
    const { token } = await api.call('node.deletePreview', { ...subtree, limit: 10_000 });
    await api.call('node.delete', { ...subtree, token });
    const { operations } = await api.call('history.list', {
      profileId: null,
      path: null,
      below: true,
      from: 0,
      count: 1,
    });
    const { operationId } = operations[0]!;
    const { jobId } = await api.call('history.undo', { connectionId, operationId, indexes: null, conflicts: 'leave' });
    await api.call('jobs.control', { jobId, action: 'cancel' });
    await openActivity(page);
    await getActivityRows(page, 'Undo')
      .getByRole('button', { name: /^\d\d:\d\d/ })
      .click();
    await page.getByRole('button', { name: 'Open job' }).last().click();
    const resume = page.getByRole('button', { name: 'Resume undo…' });
    await resume.waitFor();
    await captureScreenshotVariants(app, page, 'undo-cancelled');
    await resume.click();
    await page.getByRole('dialog').getByRole('button', { name: /^Undo/ }).click();
    await retryUntilPasses(async () => expect((await suite.other.exists('/weights'))?.numChildren).toBe(CHILDREN));
  });
});
