/**
 * `npm run sheet`: every screen as a picture, in both themes and languages and at two widths, on the page
 * out/sheet/index.html. It is there to be looked at and is no part of `.ci/run`; it fails where a screen is not reached.
 * `-- -t NAME` takes some groups of screens, `ZOOSCOPE_LOOKS=en.light.1280,zh-CN.dark.2560` some looks.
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
/** In which the ways to the screens are gone. */
const USUAL = LOOKS.at(-1)!;
const WANTED = LOOKS.filter(({ name }) => process.env['ZOOSCOPE_LOOKS']?.split(',').includes(name) ?? true);
/** For what a screen loads once it is shown. */
const SETTLE_MS = 500;
/** The editor colours its text anew after a change of theme. */
const REDRAW_MS = 100;
/** Chromium without a window stops calling idle callbacks after pictures at other sizes, and the editor colours in those. */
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

/** A row for each screen, a column for each look; pictures of earlier runs stay. */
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
