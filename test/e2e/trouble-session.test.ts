/** Tests network failures and session expiry: the UI shows the state, keeps unsaved edits and offers to reconnect. */

import type { Page } from 'playwright-core';
import { afterEach, expect, onTestFinished, test } from 'vitest';
import { startFaultProxy, type FaultProxy } from '../support/fault-proxy.ts';
import { describeWithPrerequisites } from '../support/requirements.ts';
import type { WebAppProcess } from './support/app.ts';
import { captureScreenshotVariants, captureScreenshot } from './support/browser.ts';
import { setUpBrowserSuite } from './support/suite.ts';
import {
  getEditedBadge,
  retryUntilPasses,
  expandTreeRow,
  navigateToNode,
  waitUntilConnected,
  getZnodeDetailPane,
  openBottomPanel,
  pasteIntoEditor,
  getTreeRow,
  saveNodeValue,
  getSaveButton,
  readDisplayedSessionId,
  getStatusLine,
  getTreeWidget,
  waitForEditorText,
} from './support/workbench.ts';
import { startApacheStandalone } from '../support/apache.ts';
import { startForward } from '../support/port-forward.ts';

describeWithPrerequisites(['chromium', 'java', 'zookeeper', 'kazoo'], 'network failures and session expiry', () => {
  const suite = setUpBrowserSuite();
  let proxy: FaultProxy | undefined;

  afterEach(async () => {
    await proxy?.close();
    proxy = undefined;
  });

  /** Connects the app through a fault proxy, and opens a znode with an unsaved edit. */
  async function openWithUnsavedEdit(
    path: string,
    sessionTimeoutMs = 30_000,
  ): Promise<{ page: Page; app: WebAppProcess; network: FaultProxy }> {
    const network = await startFaultProxy({ port: suite.server.clientPort });
    proxy = network;
    await suite.other.create(path, 'as it was');
    const { page, app } = await suite.openShared(network.connectString, { sessionTimeoutMs });
    await navigateToNode(page, path);
    await waitForEditorText(page, path, 'as it was');
    await pasteIntoEditor(page, path, 'hours of typing');
    await getEditedBadge(page, path).waitFor();
    return { page, app, network };
  }

  test('a lost connection is shown, keeps the edit, and resumes with the same session', async () => {
    const path = '/network';
    const { page, network } = await openWithUnsavedEdit(path);
    const session = await readDisplayedSessionId(page);
    await network.refuse();
    network.cut();
    await getStatusLine(page)
      .getByText(/^Disconnected$/)
      .waitFor();
    await getZnodeDetailPane(page, path)
      .getByText(/^Stale/)
      .waitFor();
    const banner = page.getByRole('alert').filter({ hasText: /Not connected .*edits are kept/ });
    await banner.getByText('connection refused').waitFor();
    await waitForEditorText(page, path, 'hours of typing');
    expect(await getSaveButton(page, path).isDisabled()).toBe(true);
    // A request made while disconnected waits, and its row is shown as busy.
    await getTreeRow(page, '/zookeeper').click();
    await getTreeWidget(page).press('ArrowRight');
    await retryUntilPasses(async () =>
      expect(await getTreeRow(page, '/zookeeper').getAttribute('aria-busy')).toBe('true'),
    );
    await getTreeRow(page, path).click();
    await captureScreenshot(page, 'trouble-disconnected');
    await suite.other.create('/meanwhile', '');
    await network.heal();
    await waitUntilConnected(page);
    await banner.waitFor({ state: 'detached' });
    expect(await readDisplayedSessionId(page)).toBe(session);
    await getTreeRow(page, '/zookeeper/config').waitFor();
    await getTreeRow(page, '/meanwhile').waitFor();
    await waitForEditorText(page, path, 'hours of typing');
    await saveNodeValue(page, path);
    expect((await suite.other.get(path)).data.toString('utf8')).toBe('hours of typing');
    await openBottomPanel(page, 'Watch events');
    await page.getByText(/^Disconnected for .* Events may have been missed/).waitFor();
    await captureScreenshot(page, 'feed-gap');
  });

  test('a port forward that begins to lead to another ensemble blocks writes until Reconnect', async () => {
    const second = await startApacheStandalone();
    onTestFinished(() => second.stopAll());
    await suite.other.create('/forwarded', 'first');
    const forward = await startForward(suite.server);
    const { page, app } = await suite.openShared(forward.connectString, { sessionTimeoutMs: 2_000, readOnly: true });
    await navigateToNode(page, '/forwarded');
    await waitForEditorText(page, '/forwarded', 'first');
    forward.switchTo(second);
    const banner = page.getByRole('alert').filter({ hasText: 'This address may lead to another ensemble' });
    await banner.waitFor();
    await captureScreenshotVariants(app, page, 'trouble-replaced');
    const api = await app.api();
    const { connectionId } = (await api.call('connections.list', {}))[0]!;
    const create = () =>
      api.call('node.create', {
        connectionId,
        path: '/new',
        kind: 'persistent',
        data: null,
        acl: null,
        ttlMs: null,
        parents: false,
      });
    const allowWrites = () => api.call('connections.allowWrites', { connectionId, allowed: true });
    await allowWrites();
    await expect(create()).rejects.toThrow('lead to other data');
    await banner.getByRole('button', { name: 'Reconnect' }).click();
    await banner.waitFor({ state: 'detached' });
    await waitUntilConnected(page);
    await expect(create()).rejects.toThrow('read-only');
    await allowWrites();
    expect(await create()).toMatchObject({ path: '/new' });
  });

  test('an expired session lists its lost ephemeral znodes, or is replaced automatically if it had none, and keeps the edit', async () => {
    const path = '/expiring';
    const { page, app, network } = await openWithUnsavedEdit(path, 2_000);
    const expireSession = async (): Promise<string> => {
      const session = await readDisplayedSessionId(page);
      expect(await suite.server.fourLetterWord('dump')).toContain(session);
      await network.refuse();
      network.cut();
      await retryUntilPasses(async () => expect(await suite.server.fourLetterWord('dump')).not.toContain(session));
      await network.heal();
      return session;
    };
    const api = await app.api();
    const connectionId = (await api.call('connections.list', {}))[0]?.connectionId ?? '';
    await api.call('node.create', {
      connectionId,
      path: '/lock',
      kind: 'ephemeral',
      data: null,
      acl: null,
      ttlMs: null,
      parents: false,
    });
    const session = await expireSession();
    const banner = page.getByRole('alert').filter({ hasText: 'The session expired' });
    await banner.getByText('The session’s ephemeral znode was deleted: /lock').waitFor();
    expect(await banner.innerText()).toMatch(/^The session expired at \d/);
    await waitForEditorText(page, path, 'hours of typing');
    await captureScreenshot(page, 'trouble-expired');
    await banner.getByRole('button', { name: 'Reconnect' }).click();
    await waitUntilConnected(page);
    await banner.waitFor({ state: 'detached' });
    expect(await readDisplayedSessionId(page)).not.toBe(session);
    await waitForEditorText(page, path, 'hours of typing');
    // Expire the session again. This time it owns no ephemeral znodes, so the app opens a new session without asking
    // the user.
    const second = await expireSession();
    await retryUntilPasses(async () => expect(await readDisplayedSessionId(page)).not.toBe(second));
    await waitUntilConnected(page);
    await waitForEditorText(page, path, 'hours of typing');
    await saveNodeValue(page, path);
    expect((await suite.other.get(path)).data.toString('utf8')).toBe('hours of typing');
    // The new session has working watches, like the old one.
    await suite.other.set(path, 'seen again');
    await waitForEditorText(page, path, 'seen again');
    await suite.other.create(`${path}/child`, '');
    await expandTreeRow(page, path);
    await getTreeRow(page, `${path}/child`).waitFor();
  });

  test('an unresponsive server is detected, and the edit is kept', async () => {
    const path = '/hanging';
    const { page, network } = await openWithUnsavedEdit(path, 3_000);
    network.blackhole();
    await network.halfOpen();
    await getStatusLine(page)
      .getByText(/^Disconnected$/)
      .waitFor();
    await waitForEditorText(page, path, 'hours of typing');
    await network.heal();
    await getStatusLine(page)
      .getByText(/^(Connected$|Session expired)/)
      .first()
      .waitFor();
    await waitForEditorText(page, path, 'hours of typing');
  });

  test('an unreachable server is reported, and the app connects when it becomes reachable', async () => {
    const network = await startFaultProxy({ port: suite.server.clientPort });
    proxy = network;
    await network.refuse();
    const { page } = await suite.openShared(network.connectString);
    await getStatusLine(page)
      .getByText(/^Connecting since/)
      .waitFor();
    const notConnectedView = page.getByRole('region', { name: 'Not connected yet' });
    await notConnectedView.getByText(/connection refused.*\. Zooscope has been retrying since/).waitFor();
    // The connection test runs automatically and shows the failing step.
    await notConnectedView.getByText('Connection failed at step “Connect”.').waitFor();
    await notConnectedView.getByRole('button', { name: 'Test again' }).waitFor();
    await captureScreenshot(page, 'trouble-connecting');
    await notConnectedView.getByRole('button', { name: 'Edit connection…' }).click();
    await page.getByRole('dialog', { name: 'Edit connection' }).getByRole('button', { name: 'Cancel' }).click();
    const tryNow = notConnectedView.getByRole('button', { name: 'Retry now' });
    await tryNow.click({ trial: true });
    await network.heal();
    // An automatic retry may connect first and remove the button. So click the button only if it is still there,
    // without waiting for it.
    await tryNow.evaluateAll((buttons) => buttons.forEach((button) => (button as HTMLElement).click()));
    await waitUntilConnected(page);
    await getTreeRow(page, '/zookeeper').waitFor();
  });

  test('a page that loses its backend reports that, and keeps its content', async () => {
    const path = '/host';
    await suite.other.create(path, 'as it was');
    const { page, app } = await suite.open();
    await navigateToNode(page, path);
    await waitForEditorText(page, path, 'as it was');
    await pasteIntoEditor(page, path, 'hours of typing');
    await getEditedBadge(page, path).waitFor();
    await app.end();
    await page.getByRole('alert').filter({ hasText: 'Lost the connection to the Zooscope backend' }).waitFor();
    await waitForEditorText(page, path, 'hours of typing');
    expect(await getSaveButton(page, path).isDisabled()).toBe(true);
    await captureScreenshot(page, 'trouble-app-ended');
    await page.getByRole('navigation', { name: 'Views' }).getByRole('button', { name: 'Overview' }).click();
    await page.getByText('Zooscope cannot check for problems, because the servers could not be queried.').waitFor();
    await page.getByText('Status unknown: not connected to the Zooscope backend').waitFor();
  });
});
