/**
 * Tests what the app does outside its window: showing notifications and GTK's file dialogs, preventing system sleep,
 * writing the log file and providing details for a bug report.
 */

import { readFileSync, existsSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import type { Locator, Page } from 'playwright-core';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { retryUntilPasses, clickTreeRowMenuItem, getConnectionTab, getToast } from '../e2e/support/workbench.ts';
import { startEmbeddedEnsemble, type ServerGroupHandle } from '../support/embedded.ts';
import { setRateLimit } from '../e2e/support/activity.ts';
import { describeWithPrerequisites, requirePrerequisites } from '../support/requirements.ts';
import { createDataDirectoryWithProfile, launchApp, type DesktopApp } from './support/app.ts';
import { callBackend } from './support/bridge.ts';
import { pressKeysInNativeDialog, enterPathInFileDialog, waitForFocusedWindow } from './support/native-ui.ts';
import {
  startMockDesktopServices,
  startNotificationDaemon,
  type MockDesktopServices,
  type NotificationDaemon,
} from './support/services.ts';
import { DesktopSession } from './support/session.ts';
import {
  clickDialogButton,
  closeWindow,
  expectWindowInFront,
  minimizeWindow,
  openSavedConnection,
} from './support/window.ts';

const SAVE = /^Save File$/;
const REPLACE = /^Replace File$/;
const OLD_CONTENTS = 'old contents';

describeWithPrerequisites(['electron', 'desktop'], 'the app and the desktop around it', () => {
  let servers: ServerGroupHandle;
  let session: DesktopSession;
  let services: MockDesktopServices;
  let notifications: NotificationDaemon;
  let dataDirectory: string;
  let app: DesktopApp;
  let page: Page;
  let connectionId: string;

  beforeAll(async () => {
    [servers, session] = await Promise.all([startEmbeddedEnsemble({ servers: 3 }), DesktopSession.start()]);
    [services, notifications] = await Promise.all([
      startMockDesktopServices(session),
      startNotificationDaemon(session),
    ]);
    dataDirectory = createDataDirectoryWithProfile(session, servers.connectString);
    app = await launchApp(session, { dataDirectory });
    page = app.page;
    await openSavedConnection(page);
    connectionId = (await callBackend(page, 'connections.list', {}))[0]!.connectionId;
  });
  afterAll(() => Promise.all([session?.stop(), servers?.stopAll()]));

  async function runCommand(name: string): Promise<void> {
    await expectWindowInFront(session);
    await session.pressKeys('ctrl+shift+p');
    await page.getByRole('listbox').waitFor();
    await session.typeText(name);
    await page.getByRole('option', { name, selected: true }).waitFor();
    await session.pressKeys('Return');
    await page.getByRole('dialog').waitFor({ state: 'detached' });
  }

  test('"Show log file" shows zooscope.log in the file manager', async () => {
    const log = join(dataDirectory, 'logs/zooscope.log');
    await runCommand('Show log file');
    await retryUntilPasses(() =>
      expect(services.eventsOf('FileManager1.ShowItems')[0]?.[0]).toEqual([pathToFileURL(log).href]),
    );
    expect(readFileSync(log, 'utf8')).toMatch(/starting Zooscope \S+/);
  });

  test('"Copy details for bug report" puts three lines of versions on the system clipboard', async () => {
    await runCommand('Copy details for bug report');
    await getToast(page, 'Copied').waitFor();
    const lines = (await session.run('xclip', ['-out', '-selection', 'clipboard'])).split('\n');
    expect(lines).toEqual([
      expect.stringMatching(/^Zooscope \d/),
      expect.stringContaining(`Electron ${requirePrerequisites('electron').electron.version}, Chromium `),
      expect.stringMatching(/^linux /),
    ]);
  });

  test('a watch event notifies without its value while the window is minimized, and a click shows the feed', async () => {
    const znode = { connectionId, kind: 'persistent', acl: null, ttlMs: null, parents: false, data: null } as const;
    await callBackend(page, 'node.create', { ...znode, path: '/watched' });
    await clickTreeRowMenuItem(page, '/watched', 'Watch');
    await page.getByRole('button', { name: /^Notify me/ }).click();
    await page.getByRole('button', { name: /^Notify me/, pressed: true }).waitFor();
    await page.getByRole('button', { name: 'Hide panel' }).click();
    await minimizeWindow(session);
    await callBackend(page, 'node.create', { ...znode, path: '/watched/new' });
    expect(await notifications.click('orders')).toBe('A change at /watched/new');
    await expectWindowInFront(session);
    await page.getByRole('list', { name: 'Watch events' }).waitFor();
  });

  test('a long job inhibits sleep, and a click on its notification restores the window and shows the job', async () => {
    // The app sends no notification for a job that takes less than 10 seconds. Exporting 12 znodes at one per second
    // takes longer.
    for (let index = 0; index < 12; index++) {
      const znode = { path: `/slow/n${index}`, kind: 'persistent', data: null, acl: null, ttlMs: null } as const;
      await callBackend(page, 'node.create', { connectionId, ...znode, parents: true });
    }
    await clickTreeRowMenuItem(page, '/slow', 'Export…');
    const dialog = page.getByRole('dialog', { name: /^Export / });
    await retryUntilPasses(async () =>
      expect(await dialog.getByLabel('File on this machine').inputValue()).not.toBe(''),
    );
    await setRateLimit(dialog, '1');
    await dialog.getByRole('button', { name: 'Export', exact: true }).click();
    await retryUntilPasses(() => expect(services.eventsOf('PowerManagement.Inhibit')).toHaveLength(1));
    const job = page.getByRole('region', { name: 'Export', exact: true });
    await job.waitFor();
    await page.getByRole('button', { name: 'Start page' }).click();
    await job.waitFor({ state: 'hidden' });
    await minimizeWindow(session);
    expect(services.eventsOf('PowerManagement.UnInhibit')).toEqual([]);

    expect(await notifications.click('Job completed')).toBe('/slow');
    await expectWindowInFront(session);
    await job.getByText('Completed', { exact: true }).waitFor();
    await retryUntilPasses(() => expect(services.eventsOf('PowerManagement.UnInhibit')).toHaveLength(1));
  });

  describe('file dialogs', () => {
    beforeAll(() => getConnectionTab(page, 'orders').click());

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
      expect(readFileSync(file, 'utf8')).toContain(servers.connectString);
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
      await field.press('Escape');
      await page.getByRole('alertdialog').getByRole('button', { name: 'Discard' }).click();
      await dialog.waitFor({ state: 'detached' });
    });
  });

  test('a click on the notification of an alert restores the window and shows Health', async () => {
    await minimizeWindow(session);
    await callBackend(page, 'health.saveRules', { connectionId, rules: 'in /zookeeper at least 3 for 0 s' });
    // Each status request makes the health monitor take a sample. Otherwise, the next sample would be taken only after
    // a minute.
    await retryUntilPasses(async () => {
      await callBackend(page, 'cluster.status', { connectionId });
      expect((await callBackend(page, 'health.state', { connectionId })).alerts).toHaveLength(1);
    }, 90_000);
    expect(await notifications.click('orders')).toContain('/zookeeper');
    await expectWindowInFront(session);
    await page.getByRole('region', { name: 'Health', exact: true }).waitFor();
  });

  test('a rolling restart inhibits sleep, and the app asks before it quits', async () => {
    const inhibited = services.eventsOf('PowerManagement.Inhibit').length;
    const settings = {
      method: 'manual',
      command: '',
      stepTimeoutMs: 300_000,
      settleMs: 0,
      confirmLeader: false,
    } as const;
    await callBackend(page, 'maintenance.startRestart', { connectionId, settings, resume: false });
    await retryUntilPasses(() => expect(services.eventsOf('PowerManagement.Inhibit')).toHaveLength(inhibited + 1));
    await closeWindow(session);
    await page.getByRole('alertdialog').getByText('Rolling restart: orders').waitFor();
    await session.screenshot('restart-quit');
    await clickDialogButton(session, page, 'Close');
    expect(await app.exited).toBe(0);
  });
});
