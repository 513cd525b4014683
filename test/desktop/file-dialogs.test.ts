/** GTK's file dialogs in real Electron: replacing a file, and the Browse… buttons. */

import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Locator, Page } from 'playwright-core';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { retryUntilPasses, clickTreeRowMenuItem, getToast } from '../e2e/support/workbench.ts';
import { startEmbeddedStandalone, type ServerGroupHandle } from '../support/embedded.ts';
import { describeWithPrerequisites } from '../support/requirements.ts';
import { createDataDirectoryWithProfile, launchApp } from './support/app.ts';
import { pressKeysInNativeDialog, enterPathInFileDialog, waitForFocusedWindow } from './support/native-ui.ts';
import { DesktopSession } from './support/session.ts';
import { openSavedConnection } from './support/window.ts';

const SAVE = /^Save File$/;
const REPLACE = /^Replace File$/;
const OLD_CONTENTS = 'old contents';

describeWithPrerequisites(['electron', 'desktop'], 'file dialogs in Electron', () => {
  let server: ServerGroupHandle;
  let session: DesktopSession;
  let page: Page;

  beforeAll(async () => {
    [server, session] = await Promise.all([startEmbeddedStandalone(), DesktopSession.start()]);
    ({ page } = await launchApp(session, {
      dataDirectory: createDataDirectoryWithProfile(session, server.connectString),
    }));
    await openSavedConnection(page);
  });
  afterAll(async () => {
    await session?.stop();
    await server?.stopAll();
  });

  function createFile(name: string): string {
    const file = join(session.createDirectory('文件 a'), name);
    writeFileSync(file, OLD_CONTENTS);
    session.giveToUser(file);
    return file;
  }

  async function saveTo(file: string): Promise<void> {
    await enterPathInFileDialog(session, SAVE, file);
    await pressKeysInNativeDialog(session, SAVE, 'alt+s');
  }

  async function openDialog(command: string, name: string): Promise<Locator> {
    await page.keyboard.press('F1');
    await page.getByRole('option', { name: command }).click();
    return page.getByRole('dialog', { name });
  }

  const confirmReplace = (): Promise<void> => pressKeysInNativeDialog(session, REPLACE, 'Tab', 'Return');

  test('Export asks once before it replaces a file, and not for a new file', async () => {
    const file = createFile('orders.jsonl');
    await clickTreeRowMenuItem(page, '/', 'Export…');
    const dialog = page.getByRole('dialog');
    const field = dialog.getByLabel('File on this machine');
    const replace = dialog.getByRole('checkbox', { name: 'Overwrite existing file' });

    await dialog.getByRole('button', { name: 'Browse…' }).click();
    await saveTo(`${file}.gz`);
    await retryUntilPasses(async () => expect(await field.inputValue()).toBe(`${file}.gz`));
    expect(await replace.isChecked()).toBe(false);

    await dialog.getByRole('button', { name: 'Browse…' }).click();
    await saveTo(file);
    await waitForFocusedWindow(session, REPLACE);
    await session.screenshot('replace-file');
    await confirmReplace();
    await retryUntilPasses(async () => expect(await replace.isChecked()).toBe(true));
    await dialog.getByRole('button', { name: 'Export', exact: true }).click();
    await retryUntilPasses(() => expect(readFileSync(file, 'utf8')).toContain('zooscope'));
    await dialog.waitFor({ state: 'detached' });
  });

  test('Export connections keeps the file if the user declines, and replaces it if the user agrees', async () => {
    const file = createFile('team.json');
    const dialog = await openDialog('Export connections…', 'Export connections');
    const button = dialog.getByRole('button', { name: 'Export 1 connection' });
    await button.click();
    await saveTo(file);
    // In the dialog that asks whether to replace the file, Return selects Cancel. That leads back to the save dialog.
    await pressKeysInNativeDialog(session, REPLACE, 'Return');
    await pressKeysInNativeDialog(session, SAVE, 'Escape');
    expect(readFileSync(file, 'utf8')).toBe(OLD_CONTENTS);

    await button.click();
    await saveTo(file);
    await confirmReplace();
    await dialog.waitFor({ state: 'detached' });
    expect(readFileSync(file, 'utf8')).toContain(server.connectString);
  });

  test('a file that cannot be written is reported, and a new file is saved without a question', async () => {
    const dialog = await openDialog('Export connections…', 'Export connections');
    const button = dialog.getByRole('button', { name: 'Export 1 connection' });
    const directory = session.createDirectory('read-only');
    await session.run('chmod', ['555', directory]);
    await button.click();
    await saveTo(join(directory, 'team.json'));
    await dialog.getByRole('alert').filter({ hasText: 'team.json' }).waitFor();

    const file = join(session.home, 'team');
    await button.click();
    await saveTo(file);
    await dialog.waitFor({ state: 'detached' });
    await getToast(page, 'Connections exported to “team”').waitFor();
    await session.screenshot('connections-exported');
    expect(existsSync(file)).toBe(true);
  });

  test('every path field of a connection has a Browse… button that fills it', async () => {
    const dialog = await openDialog('New connection…', 'New connection');
    const findButton = (label: string): Locator =>
      dialog
        .locator('.local-path', { has: page.getByLabel(label, { exact: true }) })
        .getByRole('button', { name: 'Browse…' });
    await dialog.getByRole('radio', { name: 'TLS' }).click();

    const file = createFile('.client');
    await findButton('Client certificate').click();
    await enterPathInFileDialog(session, /^Client certificate$/, file);
    await pressKeysInNativeDialog(session, /^Client certificate$/, 'alt+o');
    const field = dialog.getByLabel('Client certificate', { exact: true });
    await retryUntilPasses(async () => expect(await field.inputValue()).toBe(file));

    await dialog.getByRole('radio', { name: 'Kerberos' }).click();
    await dialog.getByRole('button', { name: 'Use keytab…' }).click();
    await dialog.getByRole('button', { name: 'Change', exact: true }).click();
    await dialog.getByRole('radio', { name: 'Kubernetes' }).click();
    const labels = ['CA certificate', 'Private key (if in a separate file)', 'Keytab', 'krb5.conf', 'kubeconfig'];
    for (const label of labels) expect(await findButton(label).count(), label).toBe(1);
    await session.screenshot('path-fields');

    await findButton('Client certificate').click();
    await pressKeysInNativeDialog(session, /^Client certificate$/, 'Escape');
    expect(await field.inputValue()).toBe(file);
  });
});
