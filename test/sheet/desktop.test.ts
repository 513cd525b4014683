/** Adds the desktop app with its window frame to the sheet, and the dialogs that only the desktop app has. */

import { mkdirSync } from 'node:fs';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { launchApp } from '../desktop/support/app.ts';
import { DesktopSession } from '../desktop/support/session.ts';
import { closeWindow } from '../desktop/support/window.ts';
import { navigateToNode, readEditorText, waitForEditorText } from '../e2e/support/workbench.ts';
import { describeWithPrerequisites } from '../support/requirements.ts';
import { saveScreenshot } from './capture.ts';
import { clickButton, clickRole, runCommand, waitForVisibleText } from './steps.ts';

const FOLDER = join(import.meta.dirname, '../../out/sheet');
const PATH = '/config/app/features.json';

describeWithPrerequisites(['electron', 'desktop'], 'the desktop app', () => {
  test('shows a znode of the sample tree', async () => {
    const session = await DesktopSession.start();
    onTestFinished(() => session.stop());
    const { page } = await launchApp(session, { dataDirectory: session.createDirectory('data') });
    await page.getByRole('treeitem').nth(2).waitFor({ timeout: 90_000 });
    await page.getByText('held by').first().waitFor({ timeout: 90_000 });
    await navigateToNode(page, PATH);
    await waitForEditorText(page, PATH, '{');
    // Syntax highlighting is asynchronous.
    await page.locator('.view-line [class^=mtk]:not(.mtk1)').first().waitFor();
    expect(await readEditorText(page, PATH)).toContain('"');
    mkdirSync(FOLDER, { recursive: true });
    await session.saveWindowScreenshot(await session.waitForWindow(/Zooscope/), join(FOLDER, 'desktop.png'));

    await runCommand('Manual')({ page });
    await page.getByRole('dialog').getByRole('link').first().waitFor();
    await saveScreenshot(page, 'desktop-manual');
    await page.keyboard.press('Escape');
    const openFormats = [
      clickButton('More data actions'),
      clickRole('menuitem', 'Compression and encoding…'),
      clickButton('Read as…'),
      clickRole('menuitem', 'Custom formats…'),
      waitForVisibleText('Decode command'),
    ];
    for (const step of openFormats) await step({ page });
    await saveScreenshot(page, 'desktop-custom-formats');
    await page.keyboard.press('Escape');
    await runCommand('New child…')({ page });
    await page.getByRole('dialog', { name: 'New znode' }).waitFor();
    await closeWindow(session);
    await page.getByRole('alertdialog', { name: 'Close Zooscope?' }).waitFor();
    await saveScreenshot(page, 'desktop-close');
  });
});
