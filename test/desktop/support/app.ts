/** Starts the built app in real Electron, with the sandbox on, and attaches Playwright to its window. */

import type { ChildProcess } from 'node:child_process';
import { chmodSync, writeFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { join } from 'node:path';
import { chromium, type Locator, type Page } from 'playwright-core';
import { PROFILE_DEFAULTS } from '#app/connections/contract/connections.ts';
import { retryUntilPasses } from '../../e2e/support/workbench.ts';
import { pickFreePort } from '../../support/ports.ts';
import { createTemporaryDirectory } from '../../support/process-guard.ts';
import { requirePrerequisites } from '../../support/requirements.ts';
import { openDevToolsTransport } from './devtools-transport.ts';
import type { DesktopSession } from './session.ts';

export const { APP_FILES, linkOrCopy, stageDesktopApp } = createRequire(import.meta.url)(
  '../../../scripts/lib/stage-desktop-app.mjs',
) as {
  APP_FILES: readonly string[];
  linkOrCopy: (source: string, target: string) => void;
  stageDesktopApp: (directory: string, electronDirectory: string) => readonly string[];
};
/** Flags that disable Chromium's background networking and its use of a GPU, which the test machine does not have. */
export const CHROMIUM_FLAGS = ['--disable-background-networking', '--disable-gpu'];

let cachedCommand: readonly string[] | undefined;

/**
 * Returns the command that runs the built app in Electron. The app's files are linked into a temporary directory,
 * because the account that runs the app may not be able to read the checkout.
 */
export function prepareElectronCommand(): readonly string[] {
  if (cachedCommand !== undefined) return cachedCommand;
  const directory = createTemporaryDirectory('zooscope-staged-');
  chmodSync(directory, 0o755);
  cachedCommand = stageDesktopApp(directory, requirePrerequisites('electron').electron.directory);
  return cachedCommand;
}

/**
 * Creates a data directory with one saved connection, "orders". Without a saved connection, the app would create a
 * local ensemble on its first start.
 */
export function createDataDirectoryWithProfile(session: DesktopSession, connectString: string): string {
  const directory = session.createDirectory('data');
  const profile = { ...PROFILE_DEFAULTS, id: 'orders', name: 'orders', connectString };
  const profiles = [{ ...profile, keptSecrets: [], labId: null, lastOpenedMs: null }];
  writeFileSync(join(directory, 'profiles.json'), JSON.stringify({ schema: 2, profiles }));
  session.giveToUser(join(directory, 'profiles.json'));
  return directory;
}

export interface DesktopLaunchOptions {
  /** The value of ZOOSCOPE_HOME. */
  readonly dataDirectory: string;
  /** The command to run instead of the built app, such as that of an installed package. */
  readonly command?: readonly string[];
  readonly args?: readonly string[];
  readonly env?: Readonly<Record<string, string>>;
}

export interface DesktopApp {
  readonly process: ChildProcess;
  readonly page: Page;
  /** The remote debugging port, for `attachToWindow`. */
  readonly port: number;
  /** Resolves with the exit code, or with the signal that ended the main process. */
  readonly exited: Promise<number | string>;
  readonly stderr: () => string;
  /** Kills the app, whatever state it is in. */
  stop(): Promise<void>;
}

/** Starts the app without waiting for a window. Use this for a second instance, which opens none. */
export function spawnApp(session: DesktopSession, options: DesktopLaunchOptions): ChildProcess {
  const [program = '', ...args] = options.command ?? prepareElectronCommand();
  return session.spawn(program, [...args, ...CHROMIUM_FLAGS, ...(options.args ?? [])], {
    env: { ZOOSCOPE_HOME: options.dataDirectory, ...options.env },
    stdio: ['ignore', 'ignore', 'pipe'],
  });
}

/** Attaches to the page of an app that was started with `--remote-debugging-port`. */
export function attachToWindow(port: number): Promise<Page> {
  return retryUntilPasses(async () => {
    // Without noDefaults, Playwright would emulate a light theme, and would intercept downloads.
    const browser = await chromium.connectOverCDP(await openDevToolsTransport(port), { noDefaults: true });
    const page = await retryUntilPasses(() => {
      const match = browser.contexts()[0]?.pages()[0];
      if (match?.url().startsWith('app:') !== true) throw new Error('The app has not loaded its page.');
      return match;
    }, 60_000);
    // Playwright dismisses dialogs automatically unless a listener is registered. The app's main process must handle
    // beforeunload dialogs instead.
    page.on('dialog', () => undefined);
    return page;
  }, 90_000);
}

/** Starts the app and waits until its window is on the screen. */
export async function launchApp(session: DesktopSession, options: DesktopLaunchOptions): Promise<DesktopApp> {
  const port = await pickFreePort();
  const child = spawnApp(session, { ...options, args: [`--remote-debugging-port=${port}`, ...(options.args ?? [])] });
  let stderr = '';
  child.stderr?.setEncoding('utf8').on('data', (text: string) => (stderr += text));
  const exited = new Promise<number | string>((resolve) => {
    child.once('exit', (code, signal) => resolve(code ?? signal ?? 'unknown'));
  });
  const page = await attachToWindow(port).catch((cause: unknown) => {
    throw new Error(`The app did not open its window.\n${stderr}`, { cause });
  });
  await session.waitForWindow(/Zooscope/);
  const stop = async (): Promise<void> => {
    child.kill('SIGKILL');
    await exited;
  };
  return { process: child, page, port, exited, stderr: () => stderr, stop };
}

/**
 * Clicks an element with a real mouse event. Button 1 is the left button, and 3 is the right button. The page must not
 * be zoomed.
 */
export async function clickWithMouse(session: DesktopSession, target: Locator, button = 1): Promise<void> {
  const { x, y } = await target.evaluate((element) => {
    const box = element.getBoundingClientRect();
    const menuBarHeight = window.outerHeight - window.innerHeight;
    return { x: window.screenX + box.x + box.width / 2, y: window.screenY + menuBarHeight + box.y + box.height / 2 };
  });
  await session.clickAt(x, y, button);
}
