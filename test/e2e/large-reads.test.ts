/** Tests what the window shows when the read policy withholds a read. */

import { expect, onTestFinished, test, vi } from 'vitest';
import { startFaultProxy } from '../support/fault-proxy.ts';
import { pickFreePort } from '../support/ports.ts';
import { createTemporaryDirectory } from '../support/process-guard.ts';
import { describeWithPrerequisites } from '../support/requirements.ts';
import { connectToWebHost } from '../support/web-host-client.ts';
import { spawnCli } from './cli-process.ts';
import { captureScreenshotVariants, launchBrowser } from './support/browser.ts';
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

/** Shares one connection. The owner stays on the start page, without a session of their own. */
async function serveToViewer(connectString: string) {
  const port = await pickFreePort();
  const tokens = { ZOOSCOPE_TOKEN: 'owner-8f2c61d09ab34e75', ZOOSCOPE_VIEWER_TOKEN: 'viewer-31b7e9a4c6d2058f' };
  const env = { ...tokens, CONNECTION_PROD_CONN: connectString, CONNECTION_PROD_NAME: 'prod' };
  const args = ['serve', '--port', String(port), '--connections-from-env', '--share', 'prod'];
  const cli = spawnCli(createTemporaryDirectory(), args, env);
  const browser = await launchBrowser();
  onTestFinished(async () => {
    await browser.close();
    cli.child.kill();
    await cli.ended;
  });
  await vi.waitFor(() => expect(cli.out(), cli.err()).toContain('Zooscope: '), 60_000);

  const toUrl = (token: string): string => `http://127.0.0.1:${port}/?token=${token}`;
  const signIn = async (token: string) => {
    const page = await browser.newPage({ locale: 'en' });
    await page.goto(toUrl(token));
    return page;
  };
  return {
    owner: await signIn(tokens.ZOOSCOPE_TOKEN),
    viewer: await signIn(tokens.ZOOSCOPE_VIEWER_TOKEN),
    api: () => connectToWebHost(toUrl(tokens.ZOOSCOPE_TOKEN)),
  };
}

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

  test('that are held for a viewer are shown to the owner, who resumes them', async () => {
    await suite.other.run(
      `zk.create("/topics")\nfor n in range(3001): zk.create_async("/topics/t%d" % n)\nzk.sync("/")`,
      {},
    );
    // With a second address, the wait after a loss lasts seconds instead of a minute.
    await using first = await startFaultProxy({ port: suite.server.clientPort });
    await using second = await startFaultProxy({ port: suite.server.clientPort });
    const { owner, viewer, api } = await serveToViewer(`${first.connectString},${second.connectString}`);

    for (const proxy of [first, second]) proxy.blackholeRepliesAfter('\0\0\0\x08\0\0\0\x07/topics');
    await getTreeRow(viewer, '/topics').click();
    await viewer.keyboard.press('ArrowRight');
    await viewer.getByText('To list it sooner').first().waitFor({ timeout: 90_000 });
    await Promise.all([first.heal(), second.heal()]);

    const banner = owner.getByText('paused for the viewers of “prod”');
    await owner.getByText('/topics was not listed again').waitFor();
    await owner.reload();
    await banner.waitFor();
    await captureScreenshotVariants({ api }, owner, 'large-reads-of-viewers');

    await owner.getByRole('button', { name: 'Resume large reads' }).click();
    await banner.waitFor({ state: 'detached' });
    await getTreeRow(viewer, '/topics/t0').waitFor();
  }, 180_000);

  test('for the undo of a deletion need a choice in its dialog', async () => {
    await suite.other.run('for n in range(5): zk.create("/blobs/n%d" % n, b"x" * 900000, makepath=True)', {});
    const { page, app } = await suite.open();
    const dialog = page.getByRole('dialog');
    const submit = dialog.getByRole('button', { name: 'Delete 6 znodes' });
    const openDialog = async () => {
      await getTreeRow(page, '/blobs').click();
      await page.keyboard.press('Delete');
      await dialog.getByText('heap is almost full').waitFor();
    };

    await openDialog();
    expect(await submit.isDisabled()).toBe(true);
    await captureScreenshotVariants(app, page, 'large-reads-deletion');

    await dialog.getByRole('radio', { name: 'Save large values' }).click();
    await submit.click();
    await getTreeRow(page, '/blobs').waitFor({ state: 'detached' });
    await page.getByRole('list', { name: 'Notifications' }).getByRole('button', { name: 'Undo…' }).waitFor();

    await suite.other.run('for n in range(5): zk.create("/blobs/n%d" % n, b"x" * 900000, makepath=True)', {});
    await openDialog();
    await dialog.getByRole('radio', { name: 'Delete without undo' }).click();
    await dialog.getByText('This cannot be undone.').waitFor();
    await submit.click();
    await getTreeRow(page, '/blobs').waitFor({ state: 'detached' });
  });
});
