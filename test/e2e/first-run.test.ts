/** Tests the first run on a new machine, where one command starts a local ensemble and opens its sample tree. */

import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Locator } from 'playwright-core';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { startKazoo, type KazooClient } from '../support/kazoo.ts';
import { describeWithPrerequisites } from '../support/requirements.ts';
import { startWebApp, type WebAppProcess } from './support/app.ts';
import {
  closeAppPages,
  openAppPage,
  captureScreenshot,
  captureScreenshotOnFailure,
  captureScreenshotVariants,
  type AppPage,
} from './support/browser.ts';
import {
  getViewSummary,
  selectDropdownOption,
  retryUntilPasses,
  navigateToNode,
  waitUntilConnected,
  getZnodeDetailPane,
  selectNodeTab,
  getTreeRow,
  openApplication,
  clickTreeRowMenuItem,
  saveNodeValue,
  getStatusLine,
  getToast,
  waitForEditorText,
} from './support/workbench.ts';

describeWithPrerequisites(['chromium', 'kazoo'], 'the first run on the embedded ensemble', () => {
  let app: WebAppProcess;
  let opened: AppPage;
  let otherClient: KazooClient;

  captureScreenshotOnFailure(() => opened?.page);
  beforeAll(async () => {
    app = await startWebApp(null);
    opened = await openAppPage(app.url);
  });
  afterAll(async () => {
    await otherClient?.close();
    await closeAppPages();
    await app?.stop();
  });

  test('opens the sample tree automatically', async () => {
    const { page } = opened;
    await waitUntilConnected(page);
    for (const name of ['config', 'locks', 'queue', 'samples', 'services'])
      await getTreeRow(page, `/${name}`).waitFor();
    otherClient = await startKazoo(
      (await getStatusLine(page)
        .getByText(/^127\.0\.0\.1:\d+$/)
        .textContent()) ?? '',
    );
    expect(await otherClient.children('/')).toContain('samples');
    // The demo workers are real ZooKeeper clients. Check that three different sessions own the znodes of the lock that
    // the overview page shows.
    await retryUntilPasses(async () => {
      const contenders = (await otherClient.children('/locks/nightly-report')).sort();
      const owners = await Promise.all(contenders.map((name) => otherClient.exists(`/locks/nightly-report/${name}`)));
      expect(new Set(owners.map((stat) => stat?.ephemeralOwner)).size).toBe(3);
    });
    await page.getByRole('button', { name: /^Locks .*held by worker-\d, 2 clients waiting/ }).waitFor();
    await page.getByRole('navigation', { name: 'Views' }).getByRole('button', { name: 'Apps' }).click();
    await page.getByRole('menuitem', { name: 'Locks' }).press('Escape');
    expect(await page.getByRole('tablist', { name: 'Open tabs' }).getByRole('tab').allInnerTexts()).toEqual([
      'Overview',
    ]);
    await openApplication(page, 'Locks');
    await page.getByRole('button', { name: '/locks/nightly-report' }).waitFor();
    expect(await page.getByText('Incomplete result').count()).toBe(0);
    await navigateToNode(page, '/config/app/features.json');
    await waitForEditorText(page, '/config/app/features.json', '"percentage"');
    await captureScreenshot(page, 'first-run');
    await page.getByRole('button', { name: 'Start page' }).click();
    await page.getByRole('region', { name: 'Local servers' }).getByText('Running', { exact: true }).waitFor();
    await captureScreenshot(page, 'start-page-first-run');
    await page.getByRole('tab', { name: /Local ensemble/ }).click();
  });

  test('says in the Overview that this is a sample, and offers to connect to another ensemble', async () => {
    const { page } = opened;
    const note = page.getByRole('note').filter({ hasText: 'a sample ensemble that runs on this computer' });
    expect(await note.count()).toBe(0);
    await page.getByRole('navigation', { name: 'Views' }).getByRole('button', { name: 'Overview' }).click();
    await captureScreenshotVariants(app, page, 'first-run-note');
    await note.getByRole('button', { name: 'Connect to your ensemble…' }).click();
    await page.getByRole('dialog', { name: 'New connection' }).getByRole('button', { name: 'Cancel' }).click();
    await note.getByRole('button', { name: 'Hide this note' }).click();
    await note.waitFor({ state: 'detached' });
  });

  test('creates a znode of each kind', async () => {
    const { page } = opened;
    const kinds = [
      ['Persistent', 'plain'],
      ['Ephemeral', 'passing'],
      ['Persistent, sequential', 'seq-'],
      ['Ephemeral, sequential', 'passing-seq-'],
      ['Container', 'container'],
      ['TTL', 'ttl'],
      ['TTL, sequential', 'ttl-seq-'],
    ] as const;
    await otherClient.create('/made', '');
    await getTreeRow(page, '/made').waitFor();
    for (const [kind, name] of kinds) {
      await clickTreeRowMenuItem(page, '/made', 'New child…');
      const dialog = page.getByRole('dialog', { name: 'New znode' });
      // The path field has the focus, and typed text is appended to the parent path.
      await retryUntilPasses(async () =>
        expect(await page.evaluate(() => document.activeElement?.tagName)).toBe('INPUT'),
      );
      if (kind === 'Persistent') {
        await page.keyboard.type('typed');
        expect(await dialog.getByLabel('Path', { exact: true }).inputValue()).toBe('/made/typed');
      }
      await dialog.getByLabel('Path', { exact: true }).fill(`/made/${name}`);
      await selectDropdownOption(dialog, 'Create mode', kind);
      if (kind === 'TTL') await captureScreenshot(page, 'create-dialog');
      await dialog.getByRole('button', { name: 'Create', exact: true }).click();
      await dialog.waitFor({ state: 'detached' });
    }
    const children = await otherClient.children('/made');
    expect(children.map((name) => name.replace(/\d{10}$/, '#'))).toEqual([
      'container',
      'passing',
      'passing-seq-#',
      'plain',
      'seq-#',
      'ttl',
      'ttl-seq-#',
    ]);
    const owner = async (name: string): Promise<string> =>
      (await otherClient.exists(`/made/${name}`))?.ephemeralOwner ?? '0';
    expect(BigInt(await owner('passing'))).not.toBe(0n);
    expect(await owner('plain')).toBe('0');
    await getTreeRow(page, '/made/passing').waitFor();
    await getTreeRow(page, '/made/passing').getByLabel('Ephemeral').waitFor();
  });

  test('distinguishes null from empty data, and sets either', async () => {
    const { page } = opened;
    await navigateToNode(page, '/samples/null');
    await page.getByText('The data is null, which is different from empty.').waitFor();
    await captureScreenshot(page, 'value-null');
    await navigateToNode(page, '/samples/empty');
    await page.getByText('The data is empty (0 bytes), which is different from null.').waitFor();
    await getZnodeDetailPane(page, '/samples/empty').getByRole('button', { name: 'Set to null' }).click();
    await saveNodeValue(page, '/samples/empty');
    // kazoo returns None for null data, and the test's kazoo wrapper converts None to null.
    expect((await otherClient.get('/samples/empty')).data).toBeNull();
    await getZnodeDetailPane(page, '/samples/empty').getByRole('button', { name: 'Set to empty' }).click();
    await saveNodeValue(page, '/samples/empty');
    expect((await otherClient.get('/samples/empty')).data).toHaveLength(0);
  });

  test('edits an ACL in a table', async () => {
    const { page } = opened;
    await navigateToNode(page, '/made/container');
    await selectNodeTab(page, 'ACL');
    const table = page.getByRole('table', { name: 'ACL of /made/container' });
    await table.getByRole('checkbox', { name: 'Delete permission for entry 1' }).click();
    await getZnodeDetailPane(page, '/made/container').getByRole('button', { name: 'Add user…' }).click();
    const dialog = page.getByRole('group', { name: 'Add user' });
    await dialog.getByLabel('User').fill('bob');
    await dialog.getByLabel('Password').fill('bobsecret');
    await dialog.getByRole('button', { name: 'Add with all permissions' }).click();
    await captureScreenshot(page, 'acl-edited');
    await getZnodeDetailPane(page, '/made/container').getByRole('button', { name: 'Save', exact: true }).click();
    await getToast(page, 'Saved the ACL of /made/container').waitFor();
    const { acl } = await otherClient.getAcl('/made/container');
    expect(acl.map(({ perms, scheme }) => [perms, scheme])).toEqual([
      [31 - 8, 'world'],
      [31, 'digest'],
    ]);
    await selectNodeTab(page, 'Data');
    const inspector = page.getByRole('region', { name: 'Inspector for /made/container' });
    await inspector.getByRole('row', { name: /^aclVersion.* 1$/ }).waitFor();
    await inspector.getByRole('term').getByText('digest:bob').waitFor();
    await captureScreenshot(page, 'stat');
  });

  test('watches a subtree with one click, shows old and new values, restores one, and exports the events', async () => {
    const { page } = opened;
    await otherClient.create('/made/plain/pool', '{"max":40,"password":"hunter2"}');
    await navigateToNode(page, '/made');
    await getZnodeDetailPane(page, '/made').getByRole('button', { name: 'Watch', exact: true }).click();
    await getTreeRow(page, '/made').getByLabel('Watched').waitFor();
    const panel = page.getByRole('region', { name: 'Panel' });
    await panel.getByRole('tab', { name: 'Watch events', selected: true }).waitFor();
    expect(await getZnodeDetailPane(page, '/made').isVisible()).toBe(true);
    await page.keyboard.press('Control+j');
    await page.getByRole('navigation', { name: 'Views' }).getByRole('button', { name: 'Watches' }).click();
    const area = page.getByRole('region', { name: 'Watches', exact: true });
    const feed = area.getByRole('list', { name: 'Watch events' });
    await area.getByRole('cell', { name: /^\d+ znodes$/ }).waitFor();
    await otherClient.set('/made/plain/pool', '{"max":60,"password":"hunter2"}');
    const changed = feedEntry(feed, 'Data changed', '/made/plain/pool').filter({ hasText: '0 to 1' });
    await changed.filter({ hasText: /max\s*40\s*60/ }).waitFor();
    await changed.getByRole('button', { name: 'Show values' }).click();
    await changed.getByRole('button', { name: 'Restore old value…' }).click();
    const dialog = page.getByRole('dialog');
    await dialog.getByText('"max": 60').waitFor();
    await otherClient.set('/made/plain/pool', '{"max":70,"password":"hunter2"}');
    await dialog.getByRole('button', { name: 'Restore', exact: true }).click();
    await dialog.getByText('nothing was written').waitFor();
    await dialog.getByRole('button', { name: 'Restore', exact: true }).click();
    await dialog.waitFor({ state: 'hidden' });
    await changed.getByRole('button', { name: 'Show values' }).click();
    await feed.focus();
    await page.keyboard.press('Home');
    await feedEntry(feed, 'Data changed', '/made/plain/pool')
      .filter({ hasText: /max\s*70\s*40/ })
      .waitFor();
    const [download] = await Promise.all([
      page.waitForEvent('download'),
      area.getByRole('button', { name: 'Export' }).click(),
    ]);
    const csv = readFileSync(await download.path(), 'utf8');
    expect([csv.includes('""max"":60'), csv.includes('hunter2')]).toEqual([true, false]);
    await otherClient.delete('/made/plain/pool');
    await otherClient.create('/made/plain/below', 'one');
    await feedEntry(feed, 'Created', '/made/plain/below')
      .filter({ hasText: /does not exist\s*one/ })
      .waitFor();
    await otherClient.delete('/made/plain/below');
    await feedEntry(feed, 'Deleted', '/made/plain/below')
      .filter({ hasText: /one\s*does not exist/ })
      .waitFor();
    await captureScreenshot(page, 'watches');
    // While an event is expanded, new events must not scroll its values out of view.
    await feed.getByRole('button', { name: 'Show values' }).first().click();
    for (let index = 0; index < 60; index++)
      await otherClient.create(`/made/plain/n${index}`, '').then(() => otherClient.delete(`/made/plain/n${index}`));
    await area.getByRole('button', { name: /^(9\d|1\d\d) new/ }).waitFor();
    const [values, list] = await Promise.all([feed.locator('.values').boundingBox(), feed.boundingBox()]);
    expect(values!.y).toBeGreaterThan(list!.y);
    expect(values!.y).toBeLessThan(list!.y + list!.height);
    await navigateToNode(page, '/made');
    await selectNodeTab(page, 'Data');
  });

  test('previews a recursive delete before deleting', async () => {
    const { page } = opened;
    await clickTreeRowMenuItem(page, '/made', 'Delete…');
    const dialog = page.getByRole('dialog', { name: 'Delete made?' });
    await dialog.getByText(/^Deletes 8 znodes/).waitFor();
    await dialog.getByText('2 of these znodes are ephemeral').waitFor();
    await captureScreenshot(page, 'delete-preview');
    await dialog.getByRole('button', { name: 'Delete 8 znodes' }).click();
    await getTreeRow(page, '/made').waitFor({ state: 'detached' });
    await dialog.waitFor({ state: 'detached' });
    expect(await otherClient.exists('/made')).toBeNull();
    // The deleted znode is no longer open, and its next sibling is selected instead.
    await getZnodeDetailPane(page, '/queue').waitFor();
    expect(await getTreeRow(page, '/queue').getAttribute('aria-selected')).toBe('true');
    await captureScreenshot(page, 'after-deletion');
  });

  test('navigates from an ephemeral znode to its owning client and back', async () => {
    const { page } = opened;
    await otherClient.create('/owned', 'desk-7', { ephemeral: true });
    await navigateToNode(page, '/owned');
    await page.getByRole('button', { name: 'Show client' }).click();
    const client = page.getByRole('region', { name: 'desk-7' });
    await client.getByRole('tab', { name: 'Details' }).click();
    await client.getByText(`0x${otherClient.sessionId.toString(16)}`).waitFor();
    await getViewSummary(page, /^\d+ sessions from 1 host$/).waitFor();
    await captureScreenshot(page, 'sessions');
    await client.getByRole('button', { name: '/owned' }).click();
    await page.getByRole('tab', { name: 'owned', selected: true }).waitFor();
  });

  test('lists a lock at any path, with the server that its holder is connected to', async () => {
    const { page } = opened;
    await otherClient.run('zk.Lock("/mine/scheduler", "copy-a").acquire()');
    await openApplication(page, 'Locks');
    await page.getByRole('button', { name: '/mine/scheduler' }).click();
    await page.getByText(/^Session connected to 127\.0\.0\.1:\d+$/).waitFor();
    await captureScreenshot(page, 'own-lock');
  });

  test('leaves no process running after the app exits', async () => {
    const servers = findServerPids(app.home);
    const port = /:(\d+)$/.exec(
      (await getStatusLine(opened.page)
        .getByText(/^127\.0\.0\.1:\d+$/)
        .textContent()) ?? '',
    )?.[1];
    const clients = findPidsByCommand('--exit-with-parent').filter((pid) => readCommandLine(pid).includes(`:${port}`));
    // The sample clients run inside the app.
    expect([servers.length, clients.length]).toEqual([3, 0]);
    expect(opened.complaints).toEqual([]);
    expect(await app.end()).toBe(0);
    await retryUntilPasses(() => expect(findServerPids(app.home)).toEqual([]));
    for (const pid of servers) expect(existsSync(`/proc/${pid}`)).toBe(false);
  });
});

function feedEntry(feed: Locator, what: string, path: string): Locator {
  return feed.getByRole('listitem').filter({ hasText: what }).filter({ hasText: path });
}

/** Returns the PIDs of the embedded servers whose data is in the given app directory. */
const findServerPids = (home: string): number[] => findPidsByCommand(join(home, 'servers'));

/** Returns the PIDs of the processes whose command line contains the text. */
const findPidsByCommand = (text: string): number[] =>
  readdirSync('/proc')
    .filter((name) => /^\d+$/.test(name))
    .map(Number)
    .filter((pid) => readCommandLine(pid).includes(text));

/** Returns the NUL-separated arguments of a process, or an empty string if it has exited. */
function readCommandLine(pid: number): string {
  try {
    return readFileSync(join('/proc', `${pid}`, 'cmdline'), 'utf8');
  } catch {
    return '';
  }
}
