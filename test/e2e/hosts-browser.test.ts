/** Tests the access rules of the web host in a real browser, for its own page and for pages of other origins. */

import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import type { Browser, BrowserContext, Page } from 'playwright-core';
import { afterAll, afterEach, beforeAll, beforeEach, expect, test, vi } from 'vitest';
// Import the class from `ws` under another name. Functions that run in the page need `WebSocket` to mean the browser's
// class.
import { WebSocket as NodeSocket } from 'ws';
import { decodeMessagePackFrame, encodeMessagePackFrame } from '../../src/app/shared/node/message-pack.ts';
import { removeTemporaryDirectory, createTemporaryDirectory } from '../support/process-guard.ts';
import { describeWithPrerequisites } from '../support/requirements.ts';
import { parsePrintedUrl, spawnCli, type CliProcess } from './cli-process.ts';
import { launchBrowser } from './support/browser.ts';

describeWithPrerequisites(['chromium'], 'the web host in Chromium', () => {
  let home: string;
  let run: CliProcess;
  let address: string;
  let browser: Browser;
  let context: BrowserContext;
  let page: Page;

  beforeAll(async () => {
    home = createTemporaryDirectory();
    // Nothing listens on port 1, so the connection that is opened at startup never connects.
    run = spawnCli(home, ['serve', '--port', '0', '--connect', '127.0.0.1:1']);
    address = await vi.waitFor(
      () => {
        const found = parsePrintedUrl(run.out());
        expect(found, run.err()).toBeDefined();
        return found as string;
      },
      { timeout: 60_000, interval: 50 },
    );
    browser = await launchBrowser();
  });
  afterAll(async () => {
    await browser?.close();
    run?.child.kill('SIGTERM');
    await run?.ended;
    removeTemporaryDirectory(home);
  });
  beforeEach(async () => {
    context = await browser.newContext();
    page = await context.newPage();
  });
  afterEach(() => context.close());

  const origin = (): string => new URL(address).origin;
  /** Removes the connection and view that the app adds to the URL once it has started, and nothing else. */
  const withoutLocation = (url: string): string => url.replace(/#connection=[\w-]+&view=overview$/, '');
  /**
   * Opens the login URL that the app printed. Then waits until the page has fetched and stored its access key, which
   * happens after the load event.
   */
  const logIn = async (): Promise<void> => {
    await page.goto(address);
    await page.waitForFunction(() => localStorage.getItem('zooscope.key') !== null);
  };

  test.each(['delete Uint8Array.fromBase64; delete Uint8Array.fromHex', 'delete Map.prototype.getOrInsertComputed'])(
    'says that the browser is too old after `%s`',
    async (script) => {
      await page.addInitScript(script);
      await page.goto(address);
      expect(await page.locator('body').innerText()).toMatch(/^This browser is too old.*\n+此浏览器版本过旧.*$/);
    },
  );

  test('removes the token from the URL, and hides the cookie from scripts', async () => {
    const response = await page.goto(address);
    expect(response?.status()).toBe(200);
    expect(withoutLocation(page.url())).toBe(`${origin()}/`);
    expect(await page.title()).toContain('Zooscope');
    expect(await page.evaluate(() => document.cookie)).toBe('');
    const [cookie] = await context.cookies();
    expect(cookie).toMatchObject({ httpOnly: true, sameSite: 'Strict', path: '/' });
    await page.goBack();
    expect(page.url()).not.toContain('token');
    await page.goto(`${origin()}/`);
    expect(await page.title()).toContain('Zooscope');
  });

  test('accepts a reload, a second tab and a second visit to the printed URL', async () => {
    const waitForApp = (tab: Page): Promise<unknown> =>
      tab.waitForFunction(() => (document.querySelector('#app')?.childElementCount ?? 0) > 0);
    await page.goto(address);
    await waitForApp(page);
    await page.reload();
    await waitForApp(page);
    const second = await context.newPage();
    await second.goto(`${origin()}/`);
    await waitForApp(second);
    await second.goto(address);
    await waitForApp(second);
    expect([page.url(), second.url()].map(withoutLocation)).toStrictEqual([`${origin()}/`, `${origin()}/`]);
  });

  test('explains how to log in when a page has the cookie but not the key', async () => {
    await logIn();
    await page.evaluate(() => localStorage.clear());
    await page.goto(`${origin()}/`);
    await page.waitForURL(`${origin()}/session`);
    expect(await page.textContent('body')).toContain('Open the URL that Zooscope printed');
  });

  test('explains how to log in when a request has no credentials', async () => {
    const response = await page.goto(`${origin()}/`);
    expect(response?.status()).toBe(401);
    expect(await page.textContent('body')).toContain('Open the URL that Zooscope printed');
  });

  test('delivers a call and its reply over the WebSocket', async () => {
    await logIn();
    const frame = encodeMessagePackFrame({ t: 'q', m: 'call', a: ['c1', 'app.info', {}], i: 'r1' });
    const response = await page.evaluate(
      (bytes) =>
        new Promise<number[]>((resolve, reject) => {
          const key = localStorage.getItem('zooscope.key') ?? '';
          const socket = new WebSocket(`ws://${location.host}/socket`, ['zooscope', `zooscope.key.${key}`]);
          socket.binaryType = 'arraybuffer';
          socket.onopen = () => socket.send(Uint8Array.from(bytes));
          socket.onmessage = ({ data }) => {
            const received = [...new Uint8Array(data as ArrayBuffer)];
            // An event may arrive first. The reply is the frame that contains `i: 'r1'` in MessagePack encoding.
            if (!String.fromCharCode(...received).includes('\xa1i\xa2r1')) return;
            socket.close();
            resolve(received);
          };
          socket.onclose = () => reject(new TypeError('closed'));
        }),
      [...frame],
    );
    expect(decodeMessagePackFrame(Uint8Array.from(response))).toMatchObject({
      t: 's',
      i: 'r1',
      r: { ok: true, value: { host: 'web' } },
    });
  });

  test('loads the app without console errors', async () => {
    const errors: string[] = [];
    page.on('console', (message) => {
      if (message.type() === 'error') errors.push(message.text());
    });
    page.on('pageerror', (error) => errors.push(error.message));
    await page.goto(address);
    await page.waitForFunction(() => (document.querySelector('#app')?.childElementCount ?? 0) > 0);
    expect(errors).toStrictEqual([]);
  });

  test('blocks inline scripts and requests to other origins', async () => {
    await page.goto(address);
    const violations = await page.evaluate(
      () =>
        new Promise<string[]>((resolve) => {
          const seen: string[] = [];
          document.addEventListener('securitypolicyviolation', ({ effectiveDirective }) => {
            seen.push(effectiveDirective);
            if (seen.length === 3) resolve(seen);
          });
          const script = document.createElement('script');
          script.textContent = 'window.ran = true';
          document.head.append(script);
          const image = new Image();
          image.src = 'http://127.0.0.1:9/x.png';
          void fetch('http://127.0.0.1:9/').catch(() => undefined);
        }),
    );
    expect(violations.toSorted()).toStrictEqual(['connect-src', 'img-src', 'script-src-elem']);
    expect(await page.evaluate(() => 'ran' in window)).toBe(false);
  });

  test('rejects a server on another port that replays the cookie', async () => {
    await page.goto(address);
    const other = await startForeignSite();
    try {
      await page.goto(other.address);
      const [cookie] = other.cookies;
      expect(cookie).toContain(`zooscope-${new URL(address).port}=`);
      const socket = new NodeSocket(`${origin().replace('http', 'ws')}/socket`, {
        origin: origin(),
        headers: { cookie },
      });
      const outcome = await new Promise((resolve) =>
        socket.once('open', () => resolve('open')).once('error', (error) => resolve(error.message)),
      );
      expect(outcome).toContain('401');
    } finally {
      other.close();
    }
  });

  test('rejects a page from another port, although the browser sends the cookie with its requests', async () => {
    await page.goto(address);
    const other = await startForeignSite();
    try {
      await page.goto(other.address);
      const outcome = await page.evaluate(async (target) => {
        const socket = new Promise<string>((resolve) => {
          const opened = new WebSocket(`${target.replace('http', 'ws')}/socket`);
          opened.onopen = () => resolve('open');
          opened.onclose = () => resolve('refused');
        });
        const read = fetch(`${target}/`, { credentials: 'include' }).then(
          () => 'read',
          () => 'refused',
        );
        const frame = new Promise<string>((resolve) => {
          const embedded = document.createElement('iframe');
          embedded.onload = () => resolve(embedded.contentDocument === null ? 'refused' : 'shown');
          embedded.src = target;
          document.body.append(embedded);
        });
        return Promise.all([socket, read, frame]);
      }, origin());
      expect(outcome).toStrictEqual(['refused', 'refused', 'refused']);
    } finally {
      other.close();
    }
  });
});

interface ForeignSite {
  readonly address: string;
  /** The Cookie header of each request received. */
  readonly cookies: readonly string[];
  close(): void;
}

/** Serves an unrelated page on another local port. */
async function startForeignSite(): Promise<ForeignSite> {
  const cookies: string[] = [];
  const server = createServer(({ headers }, response) => {
    cookies.push(headers.cookie ?? '');
    response.setHeader('Content-Type', 'text/html').end('<body>elsewhere');
  });
  await new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve));
  return {
    address: `http://127.0.0.1:${(server.address() as AddressInfo).port}/`,
    cookies,
    close: () => void server.close(),
  };
}
