/**
 * Runs Chromium with one tab and without Playwright. Playwright makes the page send it a Base64 copy of every WebSocket
 * message, which would distort the measurements.
 */
import { spawn } from 'node:child_process';
import { EventEmitter, once } from 'node:events';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { getBrowserCommand } from './app.mjs';

/**
 * Returns a function that sends DevTools protocol calls over the pipes of a browser process.
 * @param {import('node:child_process').ChildProcess} browser
 */
function createDevToolsClient(browser) {
  const [toBrowser, fromBrowser] = /** @type {import('node:stream').Duplex[]} */ (browser.stdio.slice(3));
  const replies = new EventEmitter();
  let lastId = 0;
  let buffered = '';
  fromBrowser?.setEncoding('utf8').on('data', (text) => {
    const messages = (buffered + text).split('\0');
    buffered = messages.pop() ?? '';
    for (const message of messages.map((each) => JSON.parse(each))) replies.emit(String(message.id), message);
  });
  /** @param {string} method @param {object} params @param {string} [sessionId] */
  return async (method, params, sessionId) => {
    toBrowser?.write(`${JSON.stringify({ id: ++lastId, method, params, sessionId })}\0`);
    const [{ result, error }] = await once(replies, String(lastId));
    if (error !== undefined) throw new Error(`${method}: ${error.message}`);
    return result;
  };
}

/** Launches headless Chromium with a new profile. The browser can reach only the local machine. */
export async function launchUninstrumentedTab() {
  const { executablePath, args } = getBrowserCommand();
  const profile = mkdtempSync(join(tmpdir(), 'zooscope-bench-'));
  const extraArgs = [
    '--headless',
    '--remote-debugging-pipe',
    `--user-data-dir=${profile}`,
    '--window-size=1280,860',
    '--no-startup-window',
    '--disable-extensions',
    '--disable-field-trial-config',
    '--no-proxy-server',
    '--host-resolver-rules=MAP * ~NOTFOUND, EXCLUDE 127.0.0.1',
  ];
  const browser = spawn(executablePath, [...args, ...extraArgs], {
    stdio: ['ignore', 'ignore', 'ignore', 'pipe', 'pipe'],
  });
  const send = createDevToolsClient(browser);
  const { targetId } = await send('Target.createTarget', { url: 'about:blank' });
  const { sessionId } = await send('Target.attachToTarget', { targetId, flatten: true });
  /** @param {string} method @param {object} params */
  const call = (method, params) => send(method, params, sessionId);
  return {
    call,
    goto: (/** @type {string} */ url) => call('Page.navigate', { url }),
    /**
     * Runs a function in the page.
     * @template Given, Made
     * @param {(given: Given) => Made} work @param {Given} given @returns {Promise<Awaited<Made>>}
     */
    async evaluate(work, given) {
      const { result, exceptionDetails } = await call('Runtime.evaluate', {
        expression: `(${work.toString()})(${JSON.stringify(given)})`,
        awaitPromise: true,
        returnByValue: true,
      });
      if (exceptionDetails !== undefined) throw new Error(result.description);
      return result.value;
    },
    async close() {
      const exited = once(browser, 'exit');
      void send('Browser.close', {});
      await exited;
      rmSync(profile, { recursive: true, force: true, maxRetries: 5 });
    },
  };
}
