/** Tests that views follow another client's changes, also after the session has expired. */

import { setTimeout as sleep } from 'node:timers/promises';
import type { Page } from 'playwright-core';
import { expect, onTestFinished, test } from 'vitest';
import { startFaultProxy } from '../support/fault-proxy.ts';
import { startKazoo } from '../support/kazoo.ts';
import { describeWithPrerequisites } from '../support/requirements.ts';
import { captureScreenshotVariants } from './support/browser.ts';
import { setUpBrowserSuite } from './support/suite.ts';
import {
  clickTreeRowMenuItem,
  navigateToNode,
  selectNodeTab,
  waitForEditorText,
  readDisplayedSessionId,
  retryUntilPasses,
  waitUntilConnected,
} from './support/workbench.ts';

const CONTENDER = { ephemeral: true, sequence: true, makepath: true };

async function showView(page: Page, name: string) {
  await page.keyboard.press('Control+Shift+P');
  await page.keyboard.insertText(`Show ${name}`);
  await page.keyboard.press('Enter');
  return page.getByRole('region', { name, exact: true });
}

describeWithPrerequisites(['chromium', 'java', 'zookeeper', 'kazoo'], 'live feature views', () => {
  const suite = setUpBrowserSuite();

  async function openThroughProxy() {
    const network = await startFaultProxy({ port: suite.server.clientPort });
    onTestFinished(() => network.close());
    const { page, app } = await suite.openShared(network.connectString, { sessionTimeoutMs: 4_000 });
    await waitUntilConnected(page);
    async function expireSession(whileDisconnected: () => Promise<void>): Promise<void> {
      const session = await readDisplayedSessionId(page);
      await network.refuse();
      network.cut();
      await whileDisconnected();
      await retryUntilPasses(async () => expect(await suite.server.fourLetterWord('dump')).not.toContain(session));
      await network.heal();
    }
    return { page, app, expireSession };
  }

  test("another client's ACL change withdraws the confirmation for an ACL", async () => {
    await suite.other.create('/reviewed', '');
    const { page, app } = await suite.openShared();
    await navigateToNode(page, '/reviewed');
    await selectNodeTab(page, 'ACL');
    await page.getByRole('checkbox', { name: /admin/i }).click();
    await page.keyboard.press('ControlOrMeta+s');
    const confirm = page.getByRole('button', { name: 'Save anyway' });
    await confirm.waitFor();
    await suite.other.setAcl('/reviewed', [{ perms: 17, scheme: 'world', id: 'anyone' }]);
    await confirm.waitFor({ state: 'detached' });
    await page.getByText('Another client changed the ACL.').waitFor();
    await captureScreenshotVariants(app, page, 'live-acl-conflict');
  });

  test('Children keeps its rows in place, and says when it has too many children to poll in time', async () => {
    for (let n = 100; n < 160; n++) await suite.other.create(`/topics/t-${n}`, 'x'.repeat(2_000), { makepath: true });
    const { page, app } = await suite.openShared();
    await navigateToNode(page, '/topics');
    await selectNodeTab(page, 'Children');
    for (const key of ['ArrowDown', 'End']) await page.getByRole('listbox').press(key);
    const row = page.getByRole('option').filter({ hasText: 't-155' });
    const before = await row.boundingBox();
    await suite.other.create('/topics/audit', '');
    await page.locator('[role=option][aria-setsize="61"]').first().waitFor();
    await retryUntilPasses(async () => expect(await row.boundingBox()).toEqual(before));
    await page.getByRole('button', { name: 'Size', exact: true }).click();
    await page.locator('.children').getByText('Delayed').waitFor({ timeout: 60_000 });
    await captureScreenshotVariants(app, page, 'live-delayed');
  });

  test('Key/value follows both sides, and keeps a draft through a change, a deletion and an expiry', async () => {
    const { other } = suite;
    for (const path of ['/shop/pool', '/staging/pool']) await other.create(path, 'first', { makepath: true });
    const { page, app, expireSession } = await openThroughProxy();
    await clickTreeRowMenuItem(page, '/shop', 'Show as key/value table');
    const table = page.getByRole('region', { name: 'Key/value table', exact: true });
    await table.getByRole('button', { name: 'Compare…' }).click();
    await table.getByLabel('Path to compare').fill('/staging');
    await page.keyboard.press('Enter');
    await table.getByRole('row', { name: 'pool first first' }).getByRole('button').click();
    const editor = page.getByRole('textbox', { name: 'Value of /shop/pool' });
    await editor.focus();
    await other.set('/shop/pool', 'second');
    await other.set('/staging/pool', 'staged');
    await table.getByRole('row', { name: 'pool second staged' }).waitFor();
    // Undo must not bring back the value that the other client has replaced.
    await page.keyboard.press('ControlOrMeta+z');
    await page.keyboard.press('End');
    await page.keyboard.type('-1');
    await other.set('/shop/pool', 'second-1');
    await other.create('/shop/added', 'new');
    await table.getByRole('row', { name: 'added new' }).waitFor();
    await other.delete('/shop/pool');
    await page.getByText('Another client deleted this znode.').waitFor();
    await page.keyboard.type('2');
    await expireSession(async () => {
      await retryUntilPasses(async () => expect(await table.locator('[data-stale]').count()).toBe(2));
      await captureScreenshotVariants(app, page, 'live-key-value');
      await other.create('/shop/pool', 'third');
    });
    await page.getByText('Another client changed this znode.').waitFor();
    await table.getByRole('button', { name: 'Review 1 change…' }).click();
    const dialog = page.getByRole('dialog');
    await dialog.getByRole('button', { name: 'Keep mine' }).click();
    await other.set('/shop/pool', 'fourth');
    await dialog.getByText('fourth').waitFor();
    expect(await dialog.getByRole('button', { name: 'Change 1 value' }).isDisabled()).toBe(true);
    await dialog.getByRole('button', { name: 'Keep mine' }).click();
    await dialog.getByRole('button', { name: 'Change 1 value' }).click();
    await table.getByRole('row', { name: 'pool second-12 staged' }).waitFor();
    expect((await other.get('/shop/pool')).data.toString()).toBe('second-12');
  });

  test('Locks and Services recover from an expiry, and Force release keeps its target', async () => {
    const { other } = suite;
    const join = (name: string) => other.create('/locks/report/lock-', name, CONTENDER);
    const first = await join('worker-1');
    const second = await join('worker-2');
    const third = await join('worker-3');
    const { page, app, expireSession } = await openThroughProxy();
    const locks = await showView(page, 'Locks');
    await locks.getByRole('button', { name: '/locks/report' }).click();
    const detail = page.getByRole('complementary', { name: 'report' });
    await detail.getByText('worker-1 holds the lock').waitFor();
    await expireSession(async () => {
      for (const part of [locks, detail]) await part.locator('[data-stale]').waitFor();
      await captureScreenshotVariants(app, page, 'live-locks');
      await other.delete(first);
    });
    await locks.getByRole('row', { name: 'worker-2' }).waitFor();
    await detail.getByText('worker-2 holds the lock').waitFor();
    await detail.getByRole('button', { name: 'Force release…' }).click();
    const dialog = page.getByRole('dialog');
    await dialog.getByRole('button', { name: /^Delete/ }).click({ trial: true });
    await other.delete(second);
    await page.getByText('worker-3 holds the lock').waitFor();
    expect(await dialog.innerText()).toContain(second.slice(-15));
    expect(await dialog.innerText()).not.toContain(third.slice(-15));
    await dialog.getByRole('button', { name: /^Delete/ }).click();
    await page.getByText('worker-2 had already released report. Nothing was deleted.').first().waitFor();
    expect((await other.get(third)).data.toString('utf8')).toBe('worker-3');
    await other.run(
      "from kazoo.security import make_digest_acl\nzk.set_acls('/locks/report', [make_digest_acl('keeper', 'of-keys', all=True)])",
    );
    await detail.getByText('NoAuth').first().waitFor();
    await other.delete('/locks/report', { recursive: true });
    await detail.getByText('The znode no longer exists.').waitFor();

    const services = await showView(page, 'Services');
    await other.create('/services/cart/a', '{"host":"10.0.3.17","port":80}', { ephemeral: true, makepath: true });
    await services.getByRole('row', { name: '10.0.3.17:80' }).waitFor();
    await other.set('/services/cart/a', '{"host":"10.0.3.17","port":81}');
    await services.getByRole('row', { name: '10.0.3.17:81' }).waitFor();
  });

  test('a busy lock is never marked stale, sends few four-letter commands, and is not watched when hidden', async () => {
    const { other, server } = suite;
    let holder = await other.create('/locks/busy/lock-', 'worker-0', CONTENDER);
    const { page, app } = await suite.openShared(undefined, { environment: 'production' });
    await waitUntilConnected(page);
    const locks = await showView(page, 'Locks');
    await locks.getByRole('button', { name: '/locks/busy' }).click();
    await page.getByText('worker-0 holds the lock').waitFor();
    const api = await app.api();
    const connectionId = (await api.call('connections.list', {}))[0]?.connectionId ?? '';
    const listRequests = () => api.call('requests.history', { connectionId, afterSeq: 0 });
    const countDumps = async () => (await listRequests()).filter(({ operation }) => operation === 'dump').length;
    const before = await countDumps();
    const startMs = Date.now();
    await using newcomer = await startKazoo(`127.0.0.1:${server.clientPort}`);
    for (let turn = 1; turn <= 60; turn++) {
      const next = await newcomer.create('/locks/busy/lock-', `worker-${turn}`, CONTENDER);
      await other.delete(holder);
      holder = next;
      await sleep(100);
      expect(await page.locator('.view [data-stale]').or(page.getByText('Not connected to any server')).count()).toBe(
        0,
      );
    }
    await page.getByText('worker-60 holds the lock').waitFor();
    await locks.getByRole('row', { name: 'worker-60' }).waitFor();
    expect(before).toBeGreaterThan(0);
    expect((await countDumps()) - before).toBeLessThanOrEqual(2 + (Date.now() - startMs) / 15_000);
    expect(await server.fourLetterWord('wchp')).toContain(holder);
    await clickTreeRowMenuItem(page, '/zookeeper', 'Show as key/value table');
    await retryUntilPasses(async () => expect(await server.fourLetterWord('wchp')).not.toContain(holder));
  });

  test('a hidden window removes its watches, and catches up when it is shown', async () => {
    await suite.other.create('/hidden', 'first');
    const { page } = await suite.open();
    const setVisibility = (value: string) =>
      page.evaluate((state) => {
        Object.defineProperty(document, 'visibilityState', { value: state, configurable: true });
        document.dispatchEvent(new Event('visibilitychange'));
      }, value);
    await navigateToNode(page, '/hidden');
    await waitForEditorText(page, '/hidden', 'first');
    expect(await suite.server.fourLetterWord('wchp')).toContain('/hidden');
    await setVisibility('hidden');
    await retryUntilPasses(async () => expect(await suite.server.fourLetterWord('wchp')).not.toContain('/hidden'));
    await suite.other.set('/hidden', 'second');
    await setVisibility('visible');
    await waitForEditorText(page, '/hidden', 'second');
  });
});
