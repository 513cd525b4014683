/**
 * Tests what the page can and cannot do in real Electron, and which values pass through the preload script's bridge.
 */

import { once } from 'node:events';
import { writeFileSync } from 'node:fs';
import { createServer, type AddressInfo, type Server } from 'node:net';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import type { Page } from 'playwright-core';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { RENDERER_START_URL } from '../../src/hosts/electron/app-scheme.ts';
import { retryUntilPasses, navigateToNode, waitUntilConnected } from '../e2e/support/workbench.ts';
import { startEmbeddedStandalone, type ServerGroupHandle } from '../support/embedded.ts';
import { describeWithPrerequisites } from '../support/requirements.ts';
import { createDataDirectoryWithProfile, launchApp, type DesktopApp } from './support/app.ts';
import { callBackend } from './support/bridge.ts';
import { DesktopSession } from './support/session.ts';
import { openSavedConnection } from './support/window.ts';

describeWithPrerequisites(['electron', 'desktop'], 'the page in Electron', () => {
  let servers: ServerGroupHandle;
  let session: DesktopSession;
  let app: DesktopApp;
  let page: Page;
  /** The test's own listener, which the page must never reach. */
  let listener: Server;
  let listenerUrl: string;
  let fileUrl: string;
  let connectionCount = 0;

  beforeAll(async () => {
    [servers, session] = await Promise.all([startEmbeddedStandalone(), DesktopSession.start()]);
    listener = createServer((socket) => {
      connectionCount++;
      socket.destroy();
    }).listen(0, '127.0.0.1');
    await once(listener, 'listening');
    listenerUrl = `http://127.0.0.1:${(listener.address() as AddressInfo).port}/`;
    writeFileSync(join(session.home, 'other.html'), '<title>other</title>');
    fileUrl = pathToFileURL(join(session.home, 'other.html')).href;
    app = await launchApp(session, { dataDirectory: createDataDirectoryWithProfile(session, servers.connectString) });
    page = app.page;
    await openSavedConnection(page);
  });
  afterAll(async () => {
    listener?.close();
    await Promise.all([session?.stop(), servers?.stopAll()]);
  });

  const waitForLog = (text: string): Promise<void> => retryUntilPasses(() => expect(app.stderr()).toContain(text));

  test('has no Node globals, and a frozen bridge of five functions from its own realm', async () => {
    const globals = ['require', 'process', 'module', 'Buffer', 'global', 'ipcRenderer', 'electron'];
    expect(await page.evaluate((names) => names.filter((name) => name in globalThis), globals)).toEqual([]);
    const bridge = await page.evaluate(() => ({
      keys: Object.keys(zooscope).sort(),
      frozen: Object.isFrozen(zooscope),
      ownRealm: Object.values(zooscope).every((member: object) => member.constructor === Function),
      pathOfCreatedFile: zooscope.pathOf(new File([], 'other.html')),
    }));
    const keys = ['onClose', 'onFrame', 'open', 'pathOf', 'send'];
    expect(bridge).toEqual({ keys, frozen: true, ownRealm: true, pathOfCreatedFile: '' });
  });

  test('receives frames without the IPC event, and none after it unsubscribes', async () => {
    const listening = await page.evaluateHandle(() => {
      const argumentCounts: number[] = [];
      const stop = zooscope.onFrame((...args) => {
        argumentCounts.push(args.length);
        stop();
      });
      return argumentCounts;
    });
    await callBackend(page, 'connections.list', {});
    await callBackend(page, 'connections.list', {});
    expect(await listening.jsonValue()).toEqual([1]);
  });

  test('exchanges bytes, 64-bit integers, null and Unicode with the main process unchanged', async () => {
    const { connectionId } = (await callBackend(page, 'connections.list', {}))[0]!;
    const data = Uint8Array.from({ length: 500_000 }, (_, index) => index * 31);
    const znode = { connectionId, path: '/节点', kind: 'persistent', acl: null, ttlMs: null, parents: false } as const;
    await callBackend(page, 'node.create', { ...znode, data });
    const value = await callBackend(page, 'node.read', { connectionId, path: znode.path });
    expect(Buffer.compare(value.data!, data)).toBe(0);
    expect(value.stat).toMatchObject({ ephemeralOwner: 0n, dataLength: data.length });
    await expect(callBackend(page, 'node.create', { ...znode, data: null })).rejects.toThrow('/节点');
  });

  test('is granted only the clipboard and notifications', async () => {
    const names = ['clipboard-read', 'clipboard-write', 'notifications', 'geolocation', 'camera', 'microphone', 'midi'];
    const states = await page.evaluate(
      (all) => Promise.all(all.map(async (name) => (await navigator.permissions.query({ name } as never)).state)),
      names,
    );
    expect(states).toEqual(['granted', 'granted', 'granted', 'denied', 'denied', 'denied', 'denied']);
    expect(await page.evaluate(() => navigator.requestMIDIAccess().catch(String))).toMatch(
      /^(NotAllowed|Security)Error/,
    );
    expect(await page.evaluate(() => Notification.requestPermission())).toBe('granted');
  });

  test('cannot open a window', async () => {
    expect(await page.evaluate((url) => window.open(url) === null, listenerUrl)).toBe(true);
    await waitForLog(`blocked the link ${listenerUrl}`);
    expect(await page.evaluate((url) => window.open(url) === null, RENDERER_START_URL)).toBe(true);
    expect(await session.listWindows()).toHaveLength(1);
    expect(connectionCount).toBe(0);
  });

  test('cannot fetch from the network or the disk, even without its content security policy', async () => {
    const canFetch = (url: string): Promise<boolean> =>
      page.evaluate(
        (target) =>
          fetch(target, { mode: 'no-cors' }).then(
            () => true,
            () => false,
          ),
        url,
      );
    const devtools = await page.context().newCDPSession(page);
    expect(await canFetch('data:,text')).toBe(false);
    await devtools.send('Page.enable');
    await devtools.send('Page.setBypassCSP', { enabled: true });
    await page.reload();
    expect(await canFetch('data:,text')).toBe(true);
    expect([await canFetch(listenerUrl), await canFetch(fileUrl)]).toEqual([false, false]);
    expect(connectionCount).toBe(0);
    await devtools.detach();
  });

  test('is served again after each reload', async () => {
    for (let count = 0; count < 2; count++) await page.reload();
    await page.getByRole('tab', { name: 'orders' }).click();
    await waitUntilConnected(page);
  });

  test('is disconnected after a malformed frame, until it opens the bridge again', async () => {
    const reason = await page.evaluate(
      () =>
        new Promise((resolve) => {
          zooscope.onClose(resolve);
          zooscope.send('not a frame');
        }),
    );
    expect(reason).toBe('malformed frame');
    await page.getByRole('button', { name: 'Retry now' }).click();
    await navigateToNode(page, '/zookeeper');
  });

  // This test must run last. Electron cancels the navigation, but Playwright keeps waiting for it, which would block
  // later tests.
  test('cannot navigate away, and is still served after the attempt', async () => {
    await page.evaluate((url) => location.assign(url), listenerUrl);
    await waitForLog(`blocked navigation to ${listenerUrl}`);
    expect(await page.evaluate(() => location.href)).toBe(RENDERER_START_URL);
    expect(connectionCount).toBe(0);
    const served = callBackend(page, 'connections.list', {});
    await expect.poll(() => Promise.race([served, Promise.resolve(null)]), { timeout: 15_000 }).toHaveLength(1);
  });
});
