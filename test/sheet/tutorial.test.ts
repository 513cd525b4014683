/** Follows docs/getting-started.md on a first launch, and adds the screens that the page shows to the sheet. */

import { afterAll, beforeAll, test } from 'vitest';
import { toggleReviewRow } from '../e2e/support/activity.ts';
import { startWebApp, type WebAppProcess } from '../e2e/support/app.ts';
import { closeAppPages } from '../e2e/support/browser.ts';
import { choosePoint, openHistory } from '../e2e/support/history.ts';
import {
  clickTreeRowMenuItem,
  doubleClickEditorText,
  getToast,
  getTreeRow,
  getZnodeDetailPane,
  waitForEditorText,
} from '../e2e/support/workbench.ts';
import { captureScreen, openSheetWindow, writeIndexPage, type SheetWindow } from './capture.ts';
import { clickButton, clickRole, fill, openTab, pressKey, waitForVisibleText, type Step } from './steps.ts';

const FEATURES = '/config/app/features.json';
const GREETING = '/config/app/greeting';
/** The sample clients pass their lock on every 15 to 30 seconds. */
const TWO_HANDOVERS_MS = 90_000;

const clickZnode =
  (path: string): Step =>
  ({ page }) =>
    getTreeRow(page, path).click();
const clickMenuItem =
  (path: string, name: string): Step =>
  ({ page }) =>
    clickTreeRowMenuItem(page, path, name);
const waitForNotification =
  (text: string): Step =>
  ({ page }) =>
    getToast(page, text).waitFor();
const waitForFeatures =
  (text: string): Step =>
  ({ page }) =>
    waitForEditorText(page, FEATURES, text);
const waitForGreeting =
  (state: 'attached' | 'detached'): Step =>
  ({ page }) =>
    getTreeRow(page, GREETING).waitFor({ state });
const capture =
  (screen: string): Step =>
  () =>
    captureScreen(open, `tutorial-${screen}`);

/** The tutorial's sections. Section 5 is left out, because test/e2e/local-ensemble.test.ts kills a server. */
const SECTIONS: Readonly<Record<string, readonly Step[]>> = {
  '1. Start Zooscope': [waitForVisibleText('held by'), capture('overview')],
  '2. Edit a znode, and undo the edit': [
    ...['/config', '/config/app', FEATURES].map(clickZnode),
    waitForFeatures('"enabled": true'),
    capture('znode'),
    ({ page }) => doubleClickEditorText(getZnodeDetailPane(page, FEATURES), 'true'),
    ({ page }) => page.keyboard.type('false'),
    clickButton('Save'),
    waitForNotification(`Saved ${FEATURES}, version 1`),
    clickButton('Undo'),
    waitForFeatures('"enabled": true'),
  ],
  '3. Change an ACL': [
    openTab('ACL'),
    clickRole('checkbox', 'Write permission'),
    clickButton('Save'),
    waitForNotification(`Saved the ACL of ${FEATURES}`),
    clickButton('Activity'),
    clickButton('Undo…'),
    clickButton('Undo 1 change'),
    ({ page }) => page.getByRole('dialog').waitFor({ state: 'detached' }),
    waitForVisibleText('Undo: Set ACL'),
  ],
  '4. Watch changes': [
    pressKey('ControlOrMeta+k'),
    ({ page }) => page.keyboard.type('/locks'),
    pressKey('Enter'),
    ({ page }) => getZnodeDetailPane(page, '/locks').waitFor(),
    clickButton('Watch'),
    ({ page }) =>
      page.getByRole('region', { name: 'Panel' }).getByText('Created').nth(1).waitFor({ timeout: TWO_HANDOVERS_MS }),
    capture('watches'),
  ],
  '6. Restore a deleted znode': [
    clickMenuItem('/config', 'Take snapshot'),
    waitForNotification('Saved a snapshot of /config'),
    clickMenuItem(GREETING, 'Delete…'),
    clickButton('Delete 1 znode'),
    waitForGreeting('detached'),
    ({ page }) => openHistory(page, '/config'),
    ({ page }) => choosePoint(page, 'Snapshot'),
    ({ page }) => toggleReviewRow(page, 'app/greeting'),
    clickButton('Restore 1 znode'),
    waitForGreeting('attached'),
  ],
  '7. Connect to your own ensemble': [
    clickRole('button', 'New connection'),
    fill('Name', 'orders'),
    capture('connection'),
  ],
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

test.each(Object.entries(SECTIONS))('%s', async (_section, steps) => {
  for (const step of steps) await step(open);
});
