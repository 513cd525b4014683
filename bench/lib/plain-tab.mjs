/** Runs Chromium with one tab and without Playwright. */
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { getBrowserCommand } from './app.mjs';
import { attachToPage, createDevToolsClient } from './devtools.mjs';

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
  const page = await attachToPage(send, targetId);
  return {
    ...page,
    goto: (/** @type {string} */ url) => page.call('Page.navigate', { url }),
    async minimize() {
      const { windowId } = await send('Browser.getWindowForTarget', { targetId });
      await send('Browser.setWindowBounds', { windowId, bounds: { windowState: 'minimized' } });
    },
    /** Returns the CPU time in ms that the processes which run and draw the page have used so far. */
    async readCpuMs() {
      /** @type {{ processInfo: { type: string, cpuTime: number }[] }} */
      const { processInfo } = await send('SystemInfo.getProcessInfo');
      const drawing = processInfo.filter(({ type }) => type === 'renderer' || type === 'GPU');
      return drawing.reduce((sum, { cpuTime }) => sum + cpuTime * 1_000, 0);
    },
    async close() {
      const exited = once(browser, 'exit');
      void send('Browser.close', {});
      await exited;
      rmSync(profile, { recursive: true, force: true, maxRetries: 5 });
    },
  };
}
