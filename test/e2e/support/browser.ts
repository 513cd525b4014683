/** Chromium without a window, and pages of the app in it. */

import { mkdirSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { chromium, type Browser, type Page } from 'playwright-core';
import { afterEach } from 'vitest';
import type { Api } from '../../../src/app/view/api/api-client.ts';
import { temporaryDirectory } from '../../support/process-guard.ts';
import { requireParts } from '../../support/requirements.ts';

const FEATURES_OFF = [
  // For each window Chromium prepares the popup of its address bar, which takes a second of processor time.
  'WebUIOmniboxPopup',
  'WebUIOmniboxAimPopup',
  'WebUIOmniboxFullPopup',
  // Playwright's own, since only the last such list counts.
  'AvoidUnnecessaryBeforeUnloadCheckSync',
  'DestroyProfileOnBrowserClose',
  'HttpsUpgrades',
  'HttpsFirstBalancedModeAutoEnable',
  'LensOverlay',
  'MediaRouter',
  'PaintHolding',
  'ThirdPartyStoragePartitioning',
  'AvoidCorsURLLoaderRestartOnRedirect',
  'TcpPortRandomizationWin',
  'OptimizationHints',
  'NetworkTimeServiceQuerying',
  'AimEnabled',
  'PreconnectToSearch',
];
/** A test page lives for seconds, so the top optimizing compiler and frequent garbage collections cost more than they save. */
const V8_FLAGS = [
  '--no-opt',
  '--no-flush-bytecode',
  '--single-threaded-gc',
  '--min-semi-space-size=64',
  '--max-semi-space-size=64',
  '--initial-old-space-size=256',
];
const ARGS = [
  '--no-sandbox',
  '--disable-gpu',
  '--disable-software-rasterizer',
  `--js-flags=${V8_FLAGS.join(' ')}`,
  '--disable-quic',
  '--no-first-run',
  '--disable-background-networking',
  '--disable-component-update',
  '--disable-sync',
  `--disable-features=${FEATURES_OFF.join()}`,
];
/** The page events that tests listen to. Their listeners are removed before a page is reused. */
const TEST_EVENTS = ['console', 'pageerror', 'request', 'websocket'];
/** The environment before any test has changed it, because the browser may outlive that test. */
const ENV = { ...process.env };
const SHOTS = fileURLToPath(new URL('../../../out/screenshots', import.meta.url));

export interface PageOptions {
  readonly theme?: 'light' | 'dark';
  readonly width?: number;
  readonly height?: number;
}

export interface OpenPage {
  readonly page: Page;
  /** What the browser complained about: script errors, refused resources. */
  readonly complaints: readonly string[];
  close(): Promise<void>;
}

/** Starts a separate browser for a test that manages contexts itself. The caller closes it. */
export function launchBrowser(): Promise<Browser> {
  return chromium.launch({ executablePath: requireParts('chromium').chromium.executable, args: ARGS, env: ENV });
}

let sharedBrowser: Browser | undefined;
/**
 * The most recently closed page. Its renderer process still holds the compiled view and editor, which makes the next
 * load from the same origin three times cheaper. `startApp` reuses its port for this reason.
 */
let idlePage: Page | undefined;
const openPages = new Set<OpenPage>();

/** The browser behind `openPage`. It exits with the test process, when its pipe closes. */
async function getSharedBrowser(): Promise<Browser> {
  if (sharedBrowser?.isConnected() === true) return sharedBrowser;
  // Vitest kills its workers before Playwright can remove the profile, so the profile goes into a guarded directory.
  const systemDirectory = tmpdir();
  process.env['TMPDIR'] = temporaryDirectory();
  try {
    sharedBrowser = await launchBrowser();
  } finally {
    process.env['TMPDIR'] = systemDirectory;
  }
  return sharedBrowser;
}

async function acquirePage(origin: string): Promise<Page> {
  const idle = idlePage;
  if (idle !== undefined && !idle.isClosed() && new URL(idle.url()).origin === origin) {
    idlePage = undefined;
    return idle;
  }
  const browser = await getSharedBrowser();
  const context = await browser.newContext({ locale: 'en-US', reducedMotion: 'reduce' });
  await context.grantPermissions(['clipboard-read', 'clipboard-write'], { origin });
  return context.newPage();
}

/** Unloads the app and clears its state, so that the next test starts as in a new browser profile. */
async function releasePage(page: Page, origin: string): Promise<void> {
  let pageToClose: Page | undefined = page;
  try {
    // The app answers with its static 404 page. Going to `about:blank` would end the renderer process.
    await page.goto(`${origin}/idle`, { timeout: 5_000 });
    await page.evaluate(() => {
      localStorage.clear();
      sessionStorage.clear();
      return navigator.clipboard.writeText('');
    });
    await page.context().clearCookies();
    await page.mouse.move(-1, -1);
    pageToClose = idlePage;
    idlePage = page;
  } catch {
    // The test has stopped the app or closed the page, so the page cannot be reused.
  }
  await pageToClose?.context().close();
}

/**
 * Opens the app with empty storage and clipboard access, in English unless its settings say otherwise.
 * Close the page before stopping the app, so that it can be reused.
 */
export async function openPage(url: string, options: PageOptions = {}): Promise<OpenPage> {
  const { origin } = new URL(url);
  const page = await acquirePage(origin);
  await page.setViewportSize({ width: options.width ?? 1280, height: options.height ?? 800 });
  await page.emulateMedia({ colorScheme: options.theme ?? 'light' });
  page.setDefaultTimeout(15_000);
  const complaints: string[] = [];
  page.on('console', (message) => {
    if (message.type() === 'error' || message.type() === 'warning') complaints.push(message.text());
  });
  page.on('pageerror', (error) => complaints.push(error.stack ?? error.message));
  const opened: OpenPage = {
    page,
    complaints,
    async close() {
      if (!openPages.delete(opened)) return;
      for (const event of TEST_EVENTS) page.removeAllListeners(event);
      await releasePage(page, origin);
    },
  };
  openPages.add(opened);
  await page.goto(url);
  return opened;
}

/** Closes every page that `openPage` has returned. */
export async function closePages(): Promise<void> {
  for (const opened of openPages) await opened.close();
}

/** Keeps a picture of the page below out/screenshots, when ZOOSCOPE_SHOTS asks for it. */
export async function shot(page: Page, name: string): Promise<void> {
  if (!process.env['ZOOSCOPE_SHOTS']) return;
  mkdirSync(SHOTS, { recursive: true });
  await page.screenshot({ path: join(SHOTS, `${name}.png`), animations: 'disabled', caret: 'initial' });
}

/** The same page in both themes and both languages, each kept as a picture when ZOOSCOPE_SHOTS asks for it. */
export async function gallery(app: { api(): Promise<Api> }, page: Page, name: string): Promise<void> {
  if (!process.env['ZOOSCOPE_SHOTS']) return;
  const api = await app.api();
  for (const language of ['zh-CN', 'en'] as const) {
    for (const theme of ['dark', 'light'] as const) {
      await api.call('settings.set', { theme, language });
      await page.waitForFunction(
        ([wanted, lang]) =>
          document.documentElement.dataset['theme'] === wanted && document.documentElement.lang === lang,
        [theme, language] as const,
      );
      await shot(page, `${name}.${theme}.${language}`);
    }
  }
}

/** Call in a suite: keeps a picture of the page on which a test failed. */
export function shotWhenFailed(page: () => Page | undefined): void {
  afterEach(async ({ task }) => {
    if (task.result?.state !== 'fail') return;
    await shot(page() as Page, `failed ${task.name}`.replaceAll(/[^a-z0-9]+/gi, '-').slice(0, 80)).catch(
      () => undefined,
    );
  });
}
