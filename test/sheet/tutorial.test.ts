/** Follows docs/getting-started.md on a first launch, and adds the screens that the page shows to the sheet. */

import { afterAll, beforeAll, test } from 'vitest';
import { startWebApp, type WebAppProcess } from '../e2e/support/app.ts';
import { closeAppPages } from '../e2e/support/browser.ts';
import { getTreeRow, waitForEditorText } from '../e2e/support/workbench.ts';
import { captureScreen, openSheetWindow, writeIndexPage, type SheetWindow } from './capture.ts';
import { clickButton, clickRole, fill, waitForVisibleText, type Step } from './steps.ts';

const FEATURES = '/config/app/features.json';
/** The sample clients pass their lock on every 15 to 30 seconds. */
const TWO_HANDOVERS_MS = 90_000;

const clickZnode =
  (path: string): Step =>
  ({ page }) =>
    getTreeRow(page, path).click();

const SCREENS: Readonly<Record<string, readonly Step[]>> = {
  overview: [waitForVisibleText('held by')],
  znode: [
    ...['/config', '/config/app', FEATURES].map(clickZnode),
    ({ page }) => waitForEditorText(page, FEATURES, '{'),
  ],
  watches: [
    clickZnode('/locks'),
    clickButton('Watch'),
    ({ page }) =>
      page.getByRole('region', { name: 'Panel' }).getByText('Created').nth(1).waitFor({ timeout: TWO_HANDOVERS_MS }),
  ],
  connection: [clickRole('button', 'New connection'), fill('Name', 'orders')],
};

let app: WebAppProcess;
let open: SheetWindow;

beforeAll(async () => {
  app = await startWebApp(null);
  open = await openSheetWindow(app);
  await open.page.reload();
});

afterAll(async () => {
  writeIndexPage();
  await closeAppPages();
  await app?.stop();
});

test.each(Object.entries(SCREENS))('%s', async (screen, steps) => {
  for (const step of steps) await step(open);
  await captureScreen(open, `tutorial-${screen}`);
});
