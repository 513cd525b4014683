/** Saves the screenshots of a screen in out/sheet, and the page that lists them. */

import { mkdirSync, readdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Page, PageScreenshotOptions } from 'playwright-core';
import { expect } from 'vitest';
import type { WebAppProcess } from '../e2e/support/app.ts';
import { openAppPage } from '../e2e/support/browser.ts';
import { findScreenProblems, showLongNotification } from '../e2e/support/screen-check.ts';
import { readTextStyles } from './text-styles.ts';

/** The app's page, and an API client that changes its theme and language. */
export interface SheetWindow {
  readonly page: Page;
  readonly api: Awaited<ReturnType<WebAppProcess['api']>>;
}

const FOLDER = join(import.meta.dirname, '../../out/sheet');
const SIZES = [
  { width: 2560, height: 1440 },
  { width: 1366, height: 768 },
] as const;
const VARIANTS = SIZES.flatMap((size) =>
  (['zh-CN', 'en'] as const).flatMap((language) =>
    (['dark', 'light'] as const).map((theme) => ({
      size,
      language,
      theme,
      name: `${language}.${theme}.${size.width}`,
    })),
  ),
);
/** The combination of language, theme and window size that is used while the test navigates to a screen. */
const DEFAULT_VARIANT = VARIANTS.at(-1)!;
const SELECTED_VARIANTS = VARIANTS.filter(
  ({ name }) => process.env['ZOOSCOPE_VARIANTS']?.split(',').includes(name) ?? true,
);
/** The time for a screen to load its data after it appears. */
const SETTLE_MS = 500;
/** The time for the editor to highlight its text again after a theme change. */
const REDRAW_MS = 100;
/**
 * Headless Chromium stops running idle callbacks after screenshots at other viewport sizes. The editor needs them for
 * syntax highlighting, so this script replaces them with timers.
 */
export const IDLE_CALLBACK_POLYFILL = `window.cancelIdleCallback = (id) => clearTimeout(id);
  window.requestIdleCallback = (run) => setTimeout(() => run({ didTimeout: false, timeRemaining: () => 10 }));`;

async function applyVariant({ page, api }: SheetWindow, variant: typeof DEFAULT_VARIANT): Promise<void> {
  const { size, language, theme } = variant;
  await Promise.all([api.call('settings.set', { theme, language }), page.setViewportSize(size)]);
  await page.locator(`html[data-theme=${theme}][lang=${language}]`).waitFor();
}

export async function openSheetWindow(app: WebAppProcess): Promise<SheetWindow> {
  mkdirSync(FOLDER, { recursive: true });
  const [api, { page }] = await Promise.all([app.api(), openAppPage(app.url, DEFAULT_VARIANT.size)]);
  page.setDefaultTimeout(45_000);
  // A reload would lose the one-time entry code while the page is exchanging it for its key.
  await page.waitForFunction(() => Object.keys(localStorage).some((name) => name.startsWith('zooscope.key')));
  await page.addInitScript(IDLE_CALLBACK_POLYFILL);
  return { page, api };
}

export async function saveScreenshot(page: Page, name: string, clip?: PageScreenshotOptions['clip']): Promise<void> {
  await page.screenshot({ path: join(FOLDER, `${name}.png`), animations: 'disabled', ...(clip && { clip }) });
  if (process.env['ZOOSCOPE_SHEET_STYLES'])
    writeFileSync(join(FOLDER, `${name}.json`), JSON.stringify(await readTextStyles(page)));
}

/**
 * Saves the current screen in each selected variant, and then closes its dialogs and menus. The test fails if a control
 * is covered or a text is unreadable at the smaller size, while a notification is shown.
 */
export async function captureScreen(window: SheetWindow, name: string): Promise<void> {
  const { page } = window;
  // A view that a command has opened shows that it has the focus.
  await page.evaluate(() => document.querySelector<HTMLElement>('.page:focus')?.blur());
  await page.mouse.move(0, 0);
  await page.waitForTimeout(SETTLE_MS);
  for (const variant of SELECTED_VARIANTS) {
    await applyVariant(window, variant);
    await page.waitForTimeout(REDRAW_MS);
    await saveScreenshot(page, `${name}.${variant.name}`);
    if (variant.size !== DEFAULT_VARIANT.size) continue;
    await using _notification = await showLongNotification(page);
    const problems = await findScreenProblems(page);
    expect.soft(problems.length, [variant.name, ...problems].join('\n')).toBe(0);
  }
  if (SELECTED_VARIANTS.at(-1) !== DEFAULT_VARIANT) await applyVariant(window, DEFAULT_VARIANT);
  const overlays = page.locator('[role=dialog], [role=alertdialog], [role=menu]');
  if ((await overlays.count()) > 0) await page.keyboard.press('Escape');
}

/** Writes a page with a row for each screen and a column for each variant, including those of earlier runs. */
export function writeIndexPage(): void {
  mkdirSync(FOLDER, { recursive: true });
  const files = readdirSync(FOLDER).filter((file) => /\.\d+\.png$/.test(file));
  const rows = [...new Set(files.map((file) => file.split('.')[0]))].map((screen) => {
    const images = VARIANTS.toReversed()
      .map(({ name }) => `${screen}.${name}.png`)
      .filter((file) => files.includes(file))
      .map((file) => `<a href="${file}"><img src="${file}" alt="${file}" loading="lazy"></a>`);
    return `<h2>${screen}</h2><p>${images.join('')}</p>`;
  });
  const style =
    'body { background: #888; font: 12px sans-serif } p { display: grid; grid-template-columns: repeat(4, 1fr); gap: 8px } img { width: 100%; aspect-ratio: 16 / 9 }';
  const head = `<!doctype html><title>Zooscope: every screen</title><style>${style}</style>`;
  writeFileSync(join(FOLDER, 'index.html'), `${head}\n${rows.join('\n')}\n`);
}
