/** Tests a continuous backup in real Electron, whose child processes are Electron running as Node. */

import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { readRunStatus } from '../../src/features/backup/node/archive-documents.ts';
import { queryProcessInfo } from '../../src/platform/processes/process-info.ts';
import { describeWithPrerequisites } from '../support/requirements.ts';
import { launchApp } from './support/app.ts';
import { DesktopSession } from './support/session.ts';
import { clickDialogButton, closeWindow } from './support/window.ts';

describeWithPrerequisites(['electron', 'desktop'], 'a continuous backup of a local ensemble', () => {
  test('is verified, is listed before quitting, and stops with the app', async () => {
    const session = await DesktopSession.start();
    onTestFinished(() => session.stop());
    const archive = join(session.createDirectory('backups'), 'archive');
    const app = await launchApp(session, { dataDirectory: session.createDirectory('data') });
    const { page } = app;
    page.setDefaultTimeout(120_000);
    const click = (name: string): Promise<void> => page.getByRole('button', { name, exact: true }).click();

    await page.getByRole('treeitem').nth(2).waitFor();
    await click('Backups');
    await click('Set up backups…');
    await page.getByLabel('Archive folder', { exact: true }).fill(archive);
    await click('Save');
    await click('Start continuous backup');
    await page.getByText('Restored, digests match').waitFor();

    await closeWindow(session);
    await page.getByRole('alertdialog').getByText(`Backup: ${archive}`).waitFor();
    await session.screenshot('backup-quit');
    await clickDialogButton(session, page, 'Close');
    expect(await app.exited).toBe(0);
    const status = await readRunStatus(archive);
    expect([status?.state, await queryProcessInfo(status!.pid)]).toEqual(['stopped', null]);
  }, 600_000);
});
