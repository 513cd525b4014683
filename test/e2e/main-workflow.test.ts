/**
 * Tests the main workflow on a real ensemble: connect, browse, edit, see other clients' changes, and lose the leader.
 */

import { afterAll, beforeAll, expect, test } from 'vitest';
import { startApacheEnsemble } from '../support/apache.ts';
import { startKazoo, type KazooClient } from '../support/kazoo.ts';
import { describeWithPrerequisites } from '../support/requirements.ts';
import type { ServerHandle } from '../support/server-process.ts';
import type { ServerGroupHandle } from '../support/server-group.ts';
import { startWebApp, type WebAppProcess } from './support/app.ts';
import {
  closeAppPages,
  openAppPage,
  captureScreenshot,
  captureScreenshotOnFailure,
  type AppPage,
} from './support/browser.ts';
import { getClusterServerRow, openClusterView } from './support/cluster.ts';
import {
  getEditedBadge,
  getValueEditor,
  retryUntilPasses,
  expandTreeRow,
  fillConnectionDialog,
  navigateToNode,
  waitUntilConnected,
  getZnodeDetailPane,
  pasteIntoEditor,
  getTreeRow,
  saveNodeValue,
  getSaveButton,
  readDisplayedSessionId,
  getStatusLine,
  waitForEditorText,
} from './support/workbench.ts';

describeWithPrerequisites(
  ['chromium', 'java', 'zookeeper', 'kazoo'],
  'the main workflow on three Apache servers',
  () => {
    let ensemble: ServerGroupHandle;
    let otherClient: KazooClient;
    let app: WebAppProcess;
    let opened: AppPage;

    captureScreenshotOnFailure(() => opened?.page);
    beforeAll(async () => {
      [ensemble, app] = await Promise.all([startApacheEnsemble({ servers: 3 }), startWebApp(null)]);
      otherClient = await startKazoo(ensemble.connectString);
      await otherClient.create('/a', '');
      await otherClient.create('/a/b', '{"limit": 10, "on": true}');
      await otherClient.create('/a/c', 'plain');
      opened = await openAppPage(app.url);
    });
    afterAll(async () => {
      await closeAppPages();
      await otherClient?.close();
      await app?.stop();
      await ensemble?.stopAll();
    });

    test('tests a connect string step by step, then saves and opens it', async () => {
      const { page } = opened;
      const dialog = await fillConnectionDialog(page, { name: 'orders', connectString: ensemble.connectString });
      await dialog.getByRole('button', { name: 'Test' }).click();
      await dialog.getByText('Connection successful.').waitFor();
      const steps = await dialog.getByRole('region', { name: 'Test' }).getByRole('listitem').allTextContents();
      // The connection test shows one line for each reachable server, and then runs its remaining steps on one of them.
      expect(steps.filter((step) => /^127\.0\.0\.1:\d+reachable/.test(step))).toHaveLength(3);
      expect(
        steps
          .slice(3)
          .map((step) => /^(Create session|Authenticate|Read root znode).*(?:passed|skipped)/.exec(step)?.[1]),
      ).toEqual(['Create session', 'Authenticate', 'Read root znode']);
      await captureScreenshot(page, 'connection-dialog-tested');
      await dialog.getByRole('button', { name: 'Save and connect' }).click();
      await page.getByRole('tab', { name: 'orders', selected: true }).waitFor();
      await waitUntilConnected(page);
    });

    test('opens a znode from the tree and from the path bar', async () => {
      const { page } = opened;
      await expandTreeRow(page, '/a');
      await getTreeRow(page, '/a/b').click();
      await waitForEditorText(page, '/a/b', '"limit"');
      await navigateToNode(page, '/a/c');
      await waitForEditorText(page, '/a/c', 'plain');
      await navigateToNode(page, '/a/b');
      await waitForEditorText(page, '/a/b', '"limit"');
      expect(await getTreeRow(page, '/a/b').getAttribute('aria-selected')).toBe('true');
    });

    test('edits and saves JSON', async () => {
      const { page } = opened;
      // Switching to the formatted view must not mark the value as edited.
      await getZnodeDetailPane(page, '/a/b').getByRole('radio', { name: 'Formatted' }).click();
      await waitForEditorText(page, '/a/b', /\n {2}"limit": 10/);
      expect(await getEditedBadge(page, '/a/b').count()).toBe(0);
      // The value is stored on one line. It must stay on one line after an edit in the formatted view.
      await page.getByRole('textbox', { name: 'Data of /a/b, formatted' }).focus();
      for (const key of ['Control+Home', 'ArrowDown', 'End', 'Enter']) await page.keyboard.press(key);
      await page.keyboard.type('"new": 1,');
      await getZnodeDetailPane(page, '/a/b').getByRole('radio', { name: 'Raw' }).click();
      await waitForEditorText(page, '/a/b', '{"limit": 10, "new": 1, "on": true}');
      await getZnodeDetailPane(page, '/a/b').getByRole('button', { name: 'More data actions' }).click();
      await page.getByRole('menuitem', { name: 'Format data' }).click();
      await waitForEditorText(page, '/a/b', /\n {2}"limit": 10/);
      await getValueEditor(page, '/a/b').focus();
      await page.keyboard.press('Control+Home');
      await page.keyboard.press('ArrowDown');
      await page.keyboard.press('End');
      await page.keyboard.press('ArrowLeft');
      await page.keyboard.type('0');
      await waitForEditorText(page, '/a/b', '"limit": 100,');
      await captureScreenshot(page, 'node-json-edited');
      await saveNodeValue(page, '/a/b');
      const { data, stat } = await otherClient.get('/a/b');
      expect(JSON.parse(data.toString('utf8'))).toEqual({ limit: 100, new: 1, on: true });
      expect(stat.version).toBe(1);
    });

    test("shows another client's changes without a refresh", async () => {
      const { page } = opened;
      await otherClient.set('/a/b', '{"limit": 777}');
      await waitForEditorText(page, '/a/b', '777');
      expect(await getZnodeDetailPane(page, '/a/b').textContent()).toContain('Version 2');
      await otherClient.create('/a/newcomer', 'x');
      await getTreeRow(page, '/a/newcomer').waitFor();
      await otherClient.delete('/a/newcomer');
      await getTreeRow(page, '/a/newcomer').waitFor({ state: 'detached' });
    });

    test('shows the new roles, keeps the session and accepts writes after the leader is killed', async () => {
      const { page } = opened;
      const cluster = await openClusterView(page);
      const table = cluster.getByRole('table', { name: /^Servers in/ });
      await retryUntilPasses(async () =>
        expect(await table.locator('..').evaluate((frame) => frame.scrollWidth - frame.clientWidth)).toBe(0),
      );
      const leader = await ensemble.leader();
      const readRowText = async (server: ServerHandle): Promise<string> =>
        (await getClusterServerRow(page, server.connectString).textContent()) ?? '';
      await retryUntilPasses(async () => {
        expect(await readRowText(leader)).toMatch(/Leader/);
        const followers = ensemble.servers.filter(({ id }) => id !== leader.id);
        for (const server of followers) expect(await readRowText(server)).toMatch(/Follower/);
      });
      await captureScreenshot(page, 'cluster-three');
      const session = await readDisplayedSessionId(page);
      expect(session).toMatch(/^0x[0-9a-f]+$/);

      await leader.kill();
      const newLeader = await ensemble.leader();
      await retryUntilPasses(async () => {
        expect(await readRowText(newLeader)).toMatch(/Leader/);
        expect(await readRowText(leader)).toMatch(/Down.*Last known values/s);
        expect(await cluster.textContent()).toContain('2 of 3 servers online');
        const elections = cluster.getByRole('table', { name: 'Leader elections' });
        expect(await elections.getByRole('row').nth(1).textContent()).toContain(newLeader.connectString);
      }, 30_000);
      await waitUntilConnected(page);
      expect(await readDisplayedSessionId(page)).toBe(session);
      // The status bar names the killed server only as being down, and not as the session's server.
      const statusText = await getStatusLine(page).getByRole('status').textContent();
      expect(statusText).not.toContain(leader.connectString);
      await captureScreenshot(page, 'cluster-leader-killed');

      await getTreeRow(page, '/a/b').click();
      await pasteIntoEditor(page, '/a/b', '{"after": "the election"}');
      // A write during the election fails and the edit stays unsaved, so retry the save.
      await retryUntilPasses(async () => {
        if (await getSaveButton(page, '/a/b').isEnabled()) await getSaveButton(page, '/a/b').click();
        await getEditedBadge(page, '/a/b').waitFor({ state: 'detached', timeout: 3_000 });
      }, 30_000);
      // The kazoo client may still be reconnecting.
      const written = await retryUntilPasses(async () => otherClient.get('/a/b'), 30_000);
      expect(written.data.toString('utf8')).toBe('{"after": "the election"}');
      expect(opened.complaints).toEqual([]);
    });

    test('with the Cluster view hidden, shows server failures in the tab, status line and start page, and announces each once', async () => {
      const { page } = opened;
      const liveRegion = page.locator('[data-health-announcement]');
      await liveRegion
        .getByText('orders: 2 of 3 servers online. No fault tolerance left')
        .waitFor({ state: 'attached' });
      const announcements: string[] = [];
      await page.exposeFunction('hear', (text: string) => announcements.push(text));
      await liveRegion.evaluate((element) => {
        new MutationObserver(() =>
          (window as unknown as { hear(text: string | null): void }).hear(element.textContent),
        ).observe(element, { childList: true, characterData: true, subtree: true });
      });
      const tab = page.getByRole('tab', { name: 'orders' });
      await tab.getByText('2/3').waitFor();
      await getStatusLine(page).getByText('Down').waitFor();
      const dead = ensemble.servers.find(({ running }) => !running) as ServerHandle;
      await dead.start();
      await tab.getByText('3/3').waitFor({ timeout: 30_000 });
      await getStatusLine(page).getByText('Down').waitFor({ state: 'detached' });
      await retryUntilPasses(() => expect(announcements).toEqual(['orders: 3 of 3 servers online']));
      await Promise.all(ensemble.servers.slice(1).map((server) => server.kill()));
      await tab.getByText('No quorum').waitFor({ timeout: 30_000 });
      await page.getByRole('alert').getByText('1 of 3 servers running. No quorum, so writes fail').waitFor();
      // The app may poll the surviving server before that server notices that the other two are down. One extra
      // announcement is therefore allowed.
      const transientAnnouncement = 'orders: The ensemble is serving requests, but only 1 of 3 servers are reachable';
      await retryUntilPasses(() =>
        expect(announcements.filter((text, index) => index !== 1 || text !== transientAnnouncement)).toEqual([
          'orders: 3 of 3 servers online',
          'orders: 1 of 3 servers running. No quorum, so writes fail',
        ]),
      );
      expect(await page.title()).toMatch(/^⚠ No quorum · /);
      await captureScreenshot(page, 'no-majority');
      await page.getByRole('button', { name: 'Start page' }).click();
      await page
        .getByRole('row', { name: 'orders' })
        .getByText('1 of 3 servers running. No quorum, so writes fail')
        .waitFor();
      await captureScreenshot(page, 'no-majority-start');
      expect(opened.complaints).toEqual([]);
    });
  },
);
