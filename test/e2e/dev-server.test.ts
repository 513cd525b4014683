/**
 * Tests `npm run dev` in a copy of the sources, because the tests edit source files. The tests share one dev server and
 * run in order.
 */

import { execFileSync, spawn, type ChildProcess } from 'node:child_process';
import { once } from 'node:events';
import {
  appendFileSync,
  cpSync,
  existsSync,
  readdirSync,
  readFileSync,
  realpathSync,
  symlinkSync,
  writeFileSync,
} from 'node:fs';
import { request, type OutgoingHttpHeaders } from 'node:http';
import { createServer, type AddressInfo } from 'node:net';
import { join } from 'node:path';
import type { Browser, Page } from 'playwright-core';
import { afterAll, beforeAll, expect, test } from 'vitest';
import {
  SESSION_CHECK_URL_PATH,
  WEBSOCKET_URL_PATH,
  formatBearerHeader,
  buildWebSocketProtocols,
} from '../../src/app/shared/contract/wire-api.ts';
import { killChildOnExit, createTemporaryDirectory } from '../support/process-guard.ts';
import { describeWithPrerequisites } from '../support/requirements.ts';
import { launchBrowser, captureScreenshot, captureScreenshotOnFailure } from './support/browser.ts';
import {
  retryUntilPasses,
  navigateToNode,
  waitUntilConnected,
  getTreeRow,
  waitForEditorText,
} from './support/workbench.ts';

const REPOSITORY = join(import.meta.dirname, '../..');
const COPIED = ['src', 'scripts', 'resources', 'package.json', 'tsconfig.shared.json', 'electron.vite.config.ts'];
const BACKEND_FILE = 'src/hosts/cli/serve.ts';
/** Vite compiles some 600 modules for the first page load, which is slow on a busy machine. */
const TIMEOUT_MS = 200_000;

function listCommandLines(): string[] {
  if (!existsSync('/proc')) return execFileSync('ps', ['-axww', '-o', 'args'], { encoding: 'utf8' }).split('\n');
  return readdirSync('/proc').flatMap((name) => {
    try {
      return [readFileSync(join('/proc', name, 'cmdline'), 'utf8')];
    } catch {
      // The /proc entry is not a process, or the process has just exited.
      return [];
    }
  });
}

describeWithPrerequisites(['chromium'], 'the dev server', () => {
  const busyPort = createServer();
  let root: string;
  let devServer: ChildProcess;
  let output = '';
  let url: URL;
  let browser: Browser;
  let page: Page;
  let backendSource: string;

  const waitForOutput = (text: string | RegExp): Promise<void> =>
    retryUntilPasses(() => expect(output).toMatch(text), TIMEOUT_MS / 2);
  const listProcesses = (): string[] => listCommandLines().filter((line) => line.includes(root));

  function fetchStatus(path: string, headers: OutgoingHttpHeaders = {}): Promise<number | undefined> {
    return new Promise((resolve, reject) => {
      request({ host: url.hostname, port: url.port, path, headers, agent: false })
        .on('response', (response) => resolve(response.resume().statusCode))
        .on('upgrade', (response, socket) => {
          socket.destroy();
          resolve(response.statusCode);
        })
        .on('error', reject)
        .end();
    });
  }

  captureScreenshotOnFailure(() => page);
  beforeAll(async () => {
    root = realpathSync(createTemporaryDirectory());
    for (const name of COPIED) cpSync(join(REPOSITORY, name), join(root, name), { recursive: true });
    symlinkSync(join(REPOSITORY, 'node_modules'), join(root, 'node_modules'), 'junction');
    backendSource = readFileSync(join(root, BACKEND_FILE), 'utf8');
    await once(busyPort.listen(0, '127.0.0.1'), 'listening');

    const port = String((busyPort.address() as AddressInfo).port);
    devServer = spawn(process.execPath, [join(root, 'scripts/dev.mjs'), '--port', port], {
      env: { ...process.env, ZOOSCOPE_HOME: join(root, 'real-home'), NO_COLOR: '1' },
      stdio: ['ignore', 'pipe', 'pipe'],
    });
    killChildOnExit(devServer);
    for (const stream of [devServer.stdout, devServer.stderr]) {
      stream?.setEncoding('utf8').on('data', (text: string) => (output += text));
    }
    browser = await launchBrowser();
    page = await browser.newPage({ locale: 'en-US', reducedMotion: 'reduce', viewport: { width: 1280, height: 800 } });
    page.setDefaultTimeout(TIMEOUT_MS);
    await waitForOutput(/^Zooscope: \S+\n/m);
    url = new URL(/^Zooscope: (\S+)/m.exec(output)![1]!);
  }, TIMEOUT_MS);
  afterAll(async () => {
    await browser?.close();
    busyPort.close();
    devServer?.kill();
  });

  test('prints one loopback URL, on another port if the requested port is in use', () => {
    expect(output.match(/http:\/\//g)).toHaveLength(1);
    expect(url.hostname).toBe('127.0.0.1');
    expect(Number(url.port)).not.toBe((busyPort.address() as AddressInfo).port);
  });

  test('opens the sample tree on three servers, and shows a value in Monaco', { timeout: TIMEOUT_MS }, async () => {
    await page.goto(url.href);
    await waitUntilConnected(page);
    await getTreeRow(page, '/config').waitFor();
    await navigateToNode(page, '/config/app/features.json');
    await page.locator('.view-lines').getByText('"percentage"').first().waitFor();
    await waitForEditorText(page, '/config/app/features.json', '"percentage"');
    await captureScreenshot(page, 'dev-server');
    expect(listProcesses().filter((line) => line.includes('zoo.cfg'))).toHaveLength(3);
  });

  test('uses its own data folder, and does not serve the files in it', async () => {
    const profiles = join(root, 'out/dev/data/profiles.json');
    expect(existsSync(profiles)).toBe(true);
    expect(existsSync(join(root, 'real-home'))).toBe(false);
    expect(existsSync(join(root, 'out/main'))).toBe(false);
    expect(await fetchStatus(`/@fs${profiles}`)).toBe(403);
  });

  test("keeps the backend's checks of token, cookie, key, host and origin", async () => {
    const cookie = (await page.context().cookies()).map(({ name, value }) => `${name}=${value}`).join('; ');
    const key = (await page.evaluate(() => localStorage.getItem('zooscope.key')))!;
    const authorization = formatBearerHeader(key);
    expect(await fetchStatus('/?token=wrong')).toBe(401);
    expect(await fetchStatus(SESSION_CHECK_URL_PATH, { cookie, authorization })).toBe(204);
    expect(await fetchStatus(SESSION_CHECK_URL_PATH, { cookie })).toBe(401);
    expect(await fetchStatus(SESSION_CHECK_URL_PATH, { authorization })).toBe(401);
    expect(
      await fetchStatus(SESSION_CHECK_URL_PATH, { cookie, authorization, host: `other.localhost:${url.port}` }),
    ).toBe(403);

    const upgrade = {
      cookie,
      connection: 'Upgrade',
      upgrade: 'websocket',
      'sec-websocket-version': '13',
      'sec-websocket-key': Buffer.alloc(16).toString('base64'),
      'sec-websocket-protocol': buildWebSocketProtocols(key).join(', '),
    };
    expect(await fetchStatus(WEBSOCKET_URL_PATH, { ...upgrade, origin: url.origin })).toBe(101);
    expect(await fetchStatus(WEBSOCKET_URL_PATH, { ...upgrade, origin: 'http://other.localhost' })).toBe(403);
    expect(await fetchStatus(WEBSOCKET_URL_PATH, upgrade)).toBe(403);
  });

  test('shows an edit of a component without reloading the page', async () => {
    const loadedAt = await page.evaluate(() => performance.timeOrigin);
    const file = join(root, 'src/app/window/view/App.vue');
    writeFileSync(file, readFileSync(file, 'utf8').replace('<main ', '<p>Edited component</p><main '));
    await page.getByText('Edited component').waitFor();
    expect(await page.evaluate(() => performance.timeOrigin)).toBe(loadedAt);
  });

  test('reports a compile error in the backend, and keeps the previous backend running', async () => {
    // Rewriting the file would empty it for a moment, and an empty file compiles.
    appendFileSync(join(root, BACKEND_FILE), '\nconst = ;\n');
    await waitForOutput(/The backend does not compile[^]*serve\.ts/);
    expect(await fetchStatus(SESSION_CHECK_URL_PATH)).toBe(401);
    expect(output).not.toContain('Restarting');
  });

  test('restarts the backend after an edit, and the page reconnects', { timeout: TIMEOUT_MS }, async () => {
    const reloaded = page.waitForEvent('load');
    writeFileSync(join(root, BACKEND_FILE), `${backendSource}\nprocess.stderr.write('Edited backend');\n`);
    await waitForOutput('Edited backend');
    await reloaded;
    await waitUntilConnected(page);
    await getTreeRow(page, '/config').waitFor();
  });

  test('leaves no process behind after Ctrl-C', async () => {
    const exited = once(devServer, 'exit');
    devServer.kill('SIGINT');
    expect(await exited).toEqual([0, null]);
    await retryUntilPasses(() => expect(listProcesses()).toEqual([]));
  });
});
