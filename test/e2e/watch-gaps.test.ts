/** Tests that the Watch events list shows what changed while the server or the backend was unreachable. */

import { expect, test } from 'vitest';
import { startFaultProxy } from '../support/fault-proxy.ts';
import { describeWithPrerequisites } from '../support/requirements.ts';
import { captureScreenshotVariants } from './support/browser.ts';
import { setUpBrowserSuite } from './support/suite.ts';
import {
  navigateToNode,
  openBottomPanel,
  readDisplayedSessionId,
  retryUntilPasses,
  waitUntilConnected,
} from './support/workbench.ts';

describeWithPrerequisites(['chromium', 'java', 'zookeeper', 'kazoo'], 'watch events after a gap', () => {
  const suite = setUpBrowserSuite();

  async function openWatched(path: string, connectString?: string) {
    const { page, app } = await suite.open(connectString, { sessionTimeoutMs: 6_000 }, { height: 1_100 });
    await waitUntilConnected(page);
    const api = await app.api();
    const connectionId = (await api.call('connections.list', {}))[0]?.connectionId ?? '';
    await api.call('watches.add', { connectionId, path, kind: 'recursive' });
    await retryUntilPasses(async () =>
      expect(await api.call('watches.list', { connectionId })).toMatchObject([{ baseline: { state: 'complete' } }]),
    );
    await openBottomPanel(page, 'Watch events');
    const listEvents = async () =>
      (await api.call('feed.history', { connectionId, afterSeq: 0 }))
        .filter(({ watchId }) => watchId !== null)
        .map((entry) => `${entry.type} ${entry.path}`);
    return { page, app, api, connectionId, listEvents };
  }

  test('lists the net changes once, after a reconnect and after a session expiry', async () => {
    const { other, server } = suite;
    await using proxy = await startFaultProxy({ port: server.clientPort });
    for (const path of ['/app', '/app/config', '/app/leader', '/app/worker']) await other.create(path, 'old');
    const { page, app, api, connectionId, listEvents } = await openWatched('/app', proxy.connectString);
    // The server replays the events of the window's own one-time watches.
    await navigateToNode(page, '/app/leader');
    const session = await readDisplayedSessionId(page);
    await proxy.refuse();
    proxy.cut();
    await other.set('/app/config', 'new');
    for (const path of ['/app/leader', '/app/worker']) await other.delete(path);
    await other.create('/app/leader', 'new');
    await proxy.heal();
    await page.getByText('4 net changes while disconnected.').waitFor();
    expect(await readDisplayedSessionId(page)).toBe(session);
    expect((await listEvents()).sort()).toEqual([
      'NodeCreated /app/leader',
      'NodeDataChanged /app/config',
      'NodeDeleted /app/leader',
      'NodeDeleted /app/worker',
    ]);
    expect(await page.getByText('while disconnected', { exact: true }).count()).toBe(4);

    await proxy.refuse();
    proxy.cut();
    await other.create('/app/worker', 'new');
    await other.create('/app/private', '', { acl: [{ perms: 31, scheme: 'digest', id: 'bob:x' }] });
    await retryUntilPasses(async () => expect(await server.fourLetterWord('dump')).not.toContain(session));
    await proxy.heal();
    await page.getByText(/^At least 1 net change .* 1 path are unknown: \/app\/private$/).waitFor();
    expect((await listEvents()).slice(4)).toEqual(['NodeCreated /app/worker']);
    await captureScreenshotVariants(app, page, 'watch-gap');

    await other.delete('/app/private');
    await api.call('connections.reopen', { connectionId });
    await page.getByText(/^(No net changes|Changes at or below 1 path)/).waitFor();
  });

  test('catches up after the link to the backend was lost', async () => {
    await suite.other.create('/link', '');
    const { page, listEvents } = await openWatched('/link');
    // Until the link is healed, each socket closes at its first call.
    await page.evaluate(() => {
      const send = Object.getOwnPropertyDescriptor(WebSocket.prototype, 'send')!;
      WebSocket.prototype.send = function () {
        this.close();
      };
      addEventListener('heal', () => Object.defineProperty(WebSocket.prototype, 'send', send));
    });
    await page.getByRole('treeitem', { name: /^link/ }).click();
    await suite.other.create('/link/missed', '');
    await retryUntilPasses(async () => expect(await listEvents()).toEqual(['NodeCreated /link/missed']));
    await page.waitForTimeout(500);
    const row = page.locator('.event', { hasText: '/link/missed' });
    expect(await row.count()).toBe(0);
    await page.evaluate(() => dispatchEvent(new Event('heal')));
    await row.waitFor();
  });
});
