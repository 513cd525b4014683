/**
 * `npm run sheet` takes a screenshot of every screen in both themes, both languages and two widths, and lists them in
 * out/sheet/index.html. The page is for visual review and is not part of `.ci/run`. A test fails if its screen cannot
 * be reached, or has a covered control or unreadable text.
 *
 * `-- -t NAME` selects groups of screens, and `ZOOSCOPE_VARIANTS=en.light.1366,zh-CN.dark.2560` selects variants.
 * `ZOOSCOPE_SHEET_STYLES=1` also saves the computed styles of each screen as JSON, to compare two runs.
 */

import { readdirSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { gzipSync } from 'node:zlib';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { startWebApp, type WebAppProcess } from '../e2e/support/app.ts';
import { closeAppPages } from '../e2e/support/browser.ts';
import { waitUntilConnected } from '../e2e/support/workbench.ts';
import { startApacheStandalone } from '../support/apache.ts';
import { startKazoo, type KazooClient } from '../support/kazoo.ts';
import { createTreeOnServer } from '../support/products/tree-fixture.ts';
import { BROKEN_PRODUCT_TREES } from '../support/products/trees.ts';
import type { ServerGroupHandle } from '../support/server-group.ts';
import { captureScreen, openSheetWindow, writeIndexPage, type SheetWindow } from './capture.ts';
import { SCREEN_NAVIGATION_STEPS, type ScreenNavigationContext } from './screens.ts';

let app: WebAppProcess;
let bare: ServerGroupHandle;
let kazoo: KazooClient;
let open: SheetWindow;
let context: ScreenNavigationContext;

beforeAll(async () => {
  bare = await startApacheStandalone({ config: { '4lw.commands.whitelist': 'srvr' } });
  app = await startWebApp(null);
  open = await openSheetWindow(app);
  await waitUntilConnected(open.page);
  kazoo = await startKazoo((await open.api.call('profiles.list', {}))[0]!.connectString);
  await createTreeOnServer(kazoo, BROKEN_PRODUCT_TREES.kafka);
  await kazoo.create('/samples/cut-short.gz', gzipSync('a value that was not written to its end').subarray(0, 30));
  await kazoo.create('/samples/protected', 'secret', { acl: [{ perms: 31, scheme: 'ip', id: '192.0.2.1' }] });
  await open.page.reload();
  const files = readdirSync(app.home, { recursive: true, encoding: 'utf8' }).find((file) =>
    file.endsWith('version-2'),
  )!;
  context = { page: open.page, dataDir: dirname(join(app.home, files)), bare };
});

afterAll(async () => {
  writeIndexPage();
  await kazoo?.close();
  await closeAppPages();
  await app?.stop();
  await bare?.stopAll();
});

describe.each(Object.entries(SCREEN_NAVIGATION_STEPS))('%s', (group, screens) => {
  beforeAll(() => open.page.getByRole('tablist', { name: 'Open connections' }).getByRole('tab').first().click());

  test.each(Object.entries(screens))('%s', async (screen, steps) => {
    const { page } = open;
    try {
      for (const step of steps) await step(context);
    } finally {
      await captureScreen(open, `${group}-${screen}`);
    }
    expect(
      await page.locator('.page').evaluateAll((all) => all.filter((one) => one.scrollWidth > one.clientWidth).length),
      'views wider than their room',
    ).toBe(0);
  });
});
