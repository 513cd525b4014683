/**
 * `npm run sheet` takes a screenshot of every screen in both themes, both languages and two widths, and lists them in
 * out/sheet/index.html. The page is for visual review and is not part of `.ci/run`. A test fails if its screen cannot
 * be reached.
 *
 * `-- -t NAME` selects groups of screens, and `ZOOSCOPE_LOOKS=en.light.1280,zh-CN.dark.2560` selects variants.
 */

import { existsSync, mkdirSync, readdirSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { gzipSync } from 'node:zlib';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import type { Api } from '../../src/app/view/api/api-client.ts';
import { startApp, type WebApp } from '../e2e/support/app.ts';
import { closePages, openPage, type OpenPage } from '../e2e/support/browser.ts';
import { isConnected } from '../e2e/support/workbench.ts';
import { startApacheStandalone } from '../support/apache.ts';
import { startKazoo, type KazooClient } from '../support/kazoo.ts';
import { plant } from '../support/products/scene.ts';
import { BROKEN } from '../support/products/trees.ts';
import type { ServersHandle } from '../support/server-group.ts';
import { SCREENS, type Visit } from './screens.ts';

const FOLDER = join(import.meta.dirname, '../../out/sheet');
const SIZES = [
  { width: 2560, height: 1440 },
  { width: 1280, height: 720 },
] as const;
const LOOKS = SIZES.flatMap((size) =>
  (['zh-CN', 'en'] as const).flatMap((language) =>
    (['dark', 'light'] as const).map((theme) => ({
      size,
      language,
      theme,
      name: `${language}.${theme}.${size.width}`,
    })),
  ),
);
/** The variant in which the navigation steps run. */
const USUAL = LOOKS.at(-1)!;
const WANTED = LOOKS.filter(({ name }) => process.env['ZOOSCOPE_LOOKS']?.split(',').includes(name) ?? true);
/** The time for a screen to load its data after it appears. */
const SETTLE_MS = 500;
/** The time for the editor to highlight its text again after a theme change. */
const REDRAW_MS = 100;
/**
 * Headless Chromium stops running idle callbacks after screenshots at other viewport sizes. The editor needs them for
 * syntax highlighting, so this script replaces them with timers.
 */
const IDLE_BY_TIMER = `window.cancelIdleCallback = (id) => clearTimeout(id);
  window.requestIdleCallback = (run) => setTimeout(() => run({ didTimeout: false, timeRemaining: () => 10 }));`;

let app: WebApp;
let api: Api;
let bare: ServersHandle;
let kazoo: KazooClient;
let open: OpenPage;
let visit: Visit;

async function wear({ size, language, theme }: typeof USUAL): Promise<void> {
  await Promise.all([api.call('settings.set', { theme, language }), open.page.setViewportSize(size)]);
  await open.page.locator(`html[data-theme=${theme}][lang=${language}]`).waitFor();
}

/**
 * Returns an HTML page with a row for each screen and a column for each variant. It includes screenshots from earlier
 * runs.
 */
function sheet(): string {
  const rows = Object.entries(SCREENS).flatMap(([group, screens]) =>
    Object.keys(screens).map((screen) => {
      const files = LOOKS.toReversed()
        .map(({ name }) => `${group}-${screen}.${name}.png`)
        .filter((file) => existsSync(join(FOLDER, file)));
      return `<h2>${group}: ${screen}</h2><p>${files.map((file) => `<a href="${file}"><img src="${file}" alt="${file}" loading="lazy"></a>`).join('')}</p>`;
    }),
  );
  const style =
    'body { background: #888; font: 12px sans-serif } p { display: grid; grid-template-columns: repeat(4, 1fr); gap: 8px } img { width: 100%; aspect-ratio: 16 / 9 }';
  return `<!doctype html><title>Zooscope: every screen</title><style>${style}</style>\n${rows.join('\n')}\n`;
}

beforeAll(async () => {
  mkdirSync(FOLDER, { recursive: true });
  bare = await startApacheStandalone({ config: { '4lw.commands.whitelist': 'srvr' } });
  app = await startApp(null);
  [api, open] = await Promise.all([app.api(), openPage(app.url, USUAL.size)]);
  open.page.setDefaultTimeout(45_000);
  await isConnected(open.page);
  kazoo = await startKazoo((await api.call('profiles.list', {}))[0]!.connectString);
  await plant(kazoo, BROKEN.kafka);
  await kazoo.create('/samples/cut-short.gz', gzipSync('a value that was not written to its end').subarray(0, 30));
  await open.page.addInitScript(IDLE_BY_TIMER);
  await open.page.reload();
  const files = readdirSync(app.home, { recursive: true, encoding: 'utf8' }).find((file) =>
    file.endsWith('version-2'),
  )!;
  visit = { page: open.page, dataDir: dirname(join(app.home, files)), bare };
});

afterAll(async () => {
  writeFileSync(join(FOLDER, 'index.html'), sheet());
  await kazoo?.close();
  await closePages();
  await app?.stop();
  await bare?.stopAll();
});

describe.each(Object.entries(SCREENS))('%s', (group, screens) => {
  beforeAll(() => open.page.getByRole('tablist', { name: 'Open connections' }).getByRole('tab').first().click());

  test.each(Object.entries(screens))('%s', async (screen, steps) => {
    const { page } = open;
    try {
      for (const step of steps) await step(visit);
    } finally {
      await page.mouse.move(0, 0);
      await page.waitForTimeout(SETTLE_MS);
      for (const look of WANTED) {
        await wear(look);
        await page.waitForTimeout(REDRAW_MS);
        await page.screenshot({ path: join(FOLDER, `${group}-${screen}.${look.name}.png`), caret: 'initial' });
      }
      await wear(USUAL);
      if ((await page.locator('[role=dialog], [role=menu]').count()) > 0) await page.keyboard.press('Escape');
    }
    expect(
      await page.locator('.page').evaluateAll((all) => all.filter((one) => one.scrollWidth > one.clientWidth).length),
      'views wider than their room',
    ).toBe(0);
  });
});
