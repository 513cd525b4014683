/**
 * Takes one tour of `zooscope serve` in Firefox and in WebKit, with real keys and the X server's clipboard. The page is
 * served over plain HTTP under a host name, so the APIs of secure contexts are missing too.
 */

import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { gunzipSync } from 'node:zlib';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { parsePrintedUrl, spawnCli, type CliProcess } from '../e2e/cli-process.ts';
import { retryUntilPasses } from '../e2e/support/workbench.ts';
import { startEmbeddedStandalone, type ServerGroupHandle } from '../support/embedded.ts';
import { MinimalZooKeeperSession } from '../support/plain-session.ts';
import { pickFreePort } from '../support/ports.ts';
import { startPrivateNetwork, type PrivateNetwork } from '../support/private-network.ts';
import { describeWithPrerequisites } from '../support/requirements.ts';
import { createDataDirectoryWithProfile } from './support/app.ts';
import { readClipboard, setClipboard } from './support/native-ui.ts';
import { DesktopSession } from './support/session.ts';
import { BROWSER_TIMEOUT_MS, WebDriverBrowser } from './support/webdriver.ts';

const HOST = 'zooscope.test';
/** An error event without an error is a harmless report, such as that of a ResizeObserver loop. */
const COLLECT_ERRORS = `window.errors = [];
addEventListener('error', ({ error }) => error && errors.push(String(error)));
addEventListener('unhandledrejection', ({ reason }) => errors.push(String(reason)));`;

const eventually = <T>(check: () => T | Promise<T>): Promise<T> => retryUntilPasses(check, BROWSER_TIMEOUT_MS);

for (const name of ['firefox', 'webkit'] as const)
  describeWithPrerequisites([name, 'desktop'], `the app in ${name}`, () => {
    let servers: ServerGroupHandle;
    let session: DesktopSession;
    let network: PrivateNetwork;
    let serve: CliProcess;
    let browser: WebDriverBrowser;
    let home: string;

    beforeAll(async () => {
      [servers, session, network] = await Promise.all([
        startEmbeddedStandalone(),
        DesktopSession.start(),
        startPrivateNetwork({ [HOST]: '127.0.0.1' }),
      ]);
      await withOtherClient(async (client) => {
        await client.create('/text', 'hello');
        await client.create('/db', 'url=db?password=k3Yp&ssl=true');
        await client.create('/binary', '\u0001\u0002\u0003');
      });
      home = createDataDirectoryWithProfile(session, servers.connectString);
      const port = await pickFreePort();
      serve = spawnCli(home, ['serve', '--port', String(port), '--public-url', `http://${HOST}:${port}`]);
      [browser] = await Promise.all([WebDriverBrowser.start(name, session, network), network.admit(port)]);
      await eventually(() => expect(parsePrintedUrl(serve.out()), serve.err()).toBeDefined());
    });
    afterAll(async () => {
      serve?.child.kill();
      await Promise.all([serve?.ended, network?.stop()]);
      await Promise.all([session?.stop(), servers?.stopAll()]);
    });

    /** Opens a session for one step, because it sends no pings. */
    async function withOtherClient<T>(work: (client: MinimalZooKeeperSession) => Promise<T>): Promise<T> {
      await using client = await MinimalZooKeeperSession.open(servers.server(1));
      return await work(client);
    }

    const expectClipboard = (text: string) => eventually(async () => expect(await readClipboard(session)).toBe(text));

    async function save(path: string, expected: string): Promise<void> {
      await session.pressKeys('ctrl+s');
      await browser.waitFor('[aria-label=Notifications]', `Saved ${path}`);
      expect((await withOtherClient((client) => client.getData(path))).data.toString()).toBe(expected);
    }

    async function connect(): Promise<void> {
      await browser.open(parsePrintedUrl(serve.out())!);
      await browser.run(COLLECT_ERRORS);
      expect(await browser.run('return isSecureContext')).toBe(false);
      await browser.click('[role=table] button', 'orders');
      await browser.waitFor('[aria-label="Connection status"]', 'Connected');
      await browser.waitFor('.view', 'Outstanding requests');
      // Only a real click moves the keyboard from the address bar to the page. This one lands below the tree's rows.
      await browser.waitFor('[data-key="/text"]');
      await session.clickAt(250, 600);
      await eventually(async () => expect(await browser.run('return document.hasFocus()')).toBe(true));
      await session.screenshot(name);
    }

    async function revealSecret(): Promise<void> {
      await browser.click('[data-key="/db"]');
      await browser.waitFor('.secret-mask');
      const readStyle = 'return getComputedStyle(document.querySelector(".secret-mask")).webkitTextFillColor';
      expect(await browser.run(readStyle)).toBe('rgba(0, 0, 0, 0)');
      await session.screenshot(`${name}-mask`);
      await browser.click('.secret-mask');
      await browser.waitFor('.view-lines:not(:has(.secret-mask))');
    }

    async function editAndCopyText(): Promise<void> {
      await browser.click('[data-key="/text"]');
      await browser.click('.view-lines', 'hello');
      await browser.waitFor('.monaco-host:focus-within');
      await session.pressKeys('End', 'exclam');
      await browser.waitFor('.view-lines', 'hello!');
      await save('/text', 'hello!');
      await session.pressKeys('ctrl+a', 'ctrl+c');
      await expectClipboard('hello!');
      await session.pressKeys('ctrl+shift+c');
      await expectClipboard('/text');
    }

    async function editAndCopyBytes(): Promise<void> {
      await browser.click('[data-key="/binary"]');
      await browser.click('.hex');
      await browser.waitFor('.hex:focus');
      await session.pressKeys('ctrl+a', 'ctrl+c');
      await expectClipboard('01 02 03');
      await setClipboard(session, '04 05');
      await session.pressKeys('ctrl+End', 'ctrl+v');
      await browser.waitFor('.hex .bytes', '0102030405');
      await save('/binary', '\u0001\u0002\u0003\u0004\u0005');
      await session.pressKeys('alt+Prior');
      await browser.waitFor('[aria-label="Znode /text"]');
    }

    async function watchAndExport(): Promise<void> {
      await browser.click('[aria-label="Znode /text"] button', 'Watch');
      await browser.waitFor('[aria-label="Znode /text"] button', 'Unwatch');
      await withOtherClient((client) => client.create('/text/child', 'watched'));
      await browser.waitFor('[aria-label=Panel]', '/text/child');

      await session.pressKeys('F1');
      await browser.waitFor('.navigation input:focus');
      await session.typeText('Export');
      await eventually(async () => expect(await browser.run('return document.activeElement.value')).toBe('>Export'));
      await browser.click('[role=option]', 'Export…');
      const readFileName = 'return document.querySelector("[role=dialog] input")?.value';
      await eventually(async () => expect(await browser.run(readFileName)).toMatch(/\.jsonl\.gz$/));
      await browser.click('[role=dialog] [type=submit]');
      await browser.waitFor('button', 'Download');
      const [file = ''] = readdirSync(join(home, 'exports'));
      expect(gunzipSync(readFileSync(join(home, 'exports', file))).toString()).toContain('watched');
    }

    test('connects, edits, copies, watches and exports without an uncaught error', { timeout: 300_000 }, async () => {
      await connect();
      await revealSecret();
      await editAndCopyText();
      await editAndCopyBytes();
      await watchAndExport();
      expect(await browser.run('return errors')).toEqual([]);
    });
  });
