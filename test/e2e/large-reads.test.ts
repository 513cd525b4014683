/** Tests what the window shows when the read policy withholds a read. */

import { expect, test } from 'vitest';
import { startFaultProxy } from '../support/fault-proxy.ts';
import { describeWithPrerequisites } from '../support/requirements.ts';
import { captureScreenshotVariants } from './support/browser.ts';
import { setUpBrowserSuite } from './support/suite.ts';
import { getChildrenPlaceholderRow, getTreeRow, openBottomPanel, selectNodeTab } from './support/workbench.ts';

const SEED_SCRIPT = `
zk.create("/large", b"line of text\\n" * 30000)
zk.create("/large/child")
zk.create("/queue")
for start in range(0, 21000, 1000):
    batch = zk.transaction()
    for n in range(start, start + 1000):
        batch.create("/queue/item-%08d" % n)
    batch.commit()
`;

describeWithPrerequisites(['chromium', 'java', 'zookeeper', 'kazoo'], 'large reads in the window', () => {
  const suite = setUpBrowserSuite();

  test('continue after a lost click, and pause after a lost wide list, whose size is stated', async () => {
    await suite.other.run(SEED_SCRIPT, {});
    await using proxy = await startFaultProxy({ port: suite.server.clientPort });
    const { page, app } = await suite.open(proxy.connectString, {}, { width: 1366, height: 768 });
    const panel = await openBottomPanel(page, 'Requests');
    await panel.getByRole('group', { name: 'Traffic by purpose' }).getByText('Polling').waitFor();

    // The client gives up this connection after two thirds of the session timeout, which the server limits to 10 s.
    proxy.blackhole('toClient');
    await getTreeRow(page, '/large').click();
    await page.getByText('version 0').first().waitFor();
    const banner = page.getByText('Some large reads are paused');
    expect(await banner.count()).toBe(0);

    await getTreeRow(page, '/queue').click();
    await page.keyboard.press('ArrowRight');
    await selectNodeTab(page, 'Children');
    await getChildrenPlaceholderRow(page, '/queue').getByRole('button', { name: 'List (~1.3' }).waitFor();
    await page.getByRole('button', { name: 'List children (about 1.3' }).waitFor();
    await captureScreenshotVariants(app, page, 'large-reads-wide');

    proxy.blackholeRepliesAfter('\0\0\0\x08\0\0\0\x06/queue');
    await page.getByRole('button', { name: 'List children (about 1.3' }).click();
    await banner.waitFor();
    await proxy.heal();
    await getTreeRow(page, '/large').click();
    await selectNodeTab(page, 'Data');
    await page.getByText('version 0').first().waitFor();
    await suite.other.run('zk.set("/large", b"other text\\n" * 50000)', {});
    const reason = page.getByText('wait for at least a minute');
    await reason.waitFor();
    await captureScreenshotVariants(app, page, 'large-reads-stale');
    await page.reload();
    await reason.waitFor();
    expect(await page.getByRole('button', { name: 'Read now' }).count()).toBe(0);
    await captureScreenshotVariants(app, page, 'large-reads-paused');
    await page.getByRole('button', { name: 'Resume large reads' }).click();
    await reason.waitFor({ state: 'detached' });
    expect(await banner.count()).toBe(0);
  });
});
