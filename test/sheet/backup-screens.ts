/** The screens of the Backups view. The first ones back up a server of the local ensemble. */

import { join } from 'node:path';
import type { Page } from 'playwright-core';
import { writeSampleArchive } from '../support/backup-sample.ts';
import { englishMessages } from '../support/messages.ts';
import { clickButton, waitForVisibleText } from './steps.ts';

type Step = (context: { readonly page: Page; readonly dataDir: string }) => Promise<unknown>;

const { backup, common } = englishMessages;
const fillFolder =
  (label: string, name: string): Step =>
  ({ page, dataDir }) =>
    page.getByLabel(label, { exact: true }).fill(join(dataDir, '..', name));
const selectSource =
  (name: string): Step =>
  ({ page }) =>
    page.getByRole('radio', { name }).check();

export const BACKUP_SCREENS: Readonly<Record<string, readonly Step[]>> = {
  none: [
    ({ page }) => page.getByRole('navigation').getByRole('button', { name: 'Backups' }).click(),
    waitForVisibleText(backup.none),
  ],
  setup: [clickButton(backup.setUp), selectSource(backup.kinds.ssh.name)],
  empty: [
    clickButton(backup.setUp),
    fillFolder(backup.setup.archive, 'archive'),
    clickButton(common.save),
    waitForVisibleText(backup.empty),
  ],
  following: [clickButton(backup.startFollowing), waitForVisibleText(backup.figures.digest)],
  unattended: [clickButton(backup.stopFollowing), clickButton(backup.unattended.open), waitForVisibleText('ExecStart')],
  restore: [
    // The subtree snapshots further down have buttons with the same name.
    ({ page }) => page.getByRole('button', { name: backup.restore.open, exact: true }).first().click(),
    waitForVisibleText(backup.restore.dropSessions),
  ],
  failing: [
    clickButton(backup.settings),
    fillFolder(backup.setup.path, 'missing'),
    clickButton(common.save),
    clickButton(backup.backUpNow),
    waitForVisibleText(backup.taskFailed.once),
  ],
  exports: [
    // The warning about the missing source would otherwise stay on the later screens.
    ({ page }) =>
      page
        .getByRole('list', { name: 'Notifications' })
        .getByRole('listitem')
        .filter({ hasText: 'could not confirm' })
        .getByRole('button', { name: common.dismiss })
        .click(),
    clickButton(backup.settings),
    selectSource(backup.kinds.export.name),
    fillFolder(backup.setup.archive, 'exports'),
    clickButton(common.save),
    clickButton(backup.backUpNow),
    waitForVisibleText(backup.figures.latest),
  ],
  week: [
    ({ dataDir }) => writeSampleArchive(join(dataDir, '../week')),
    clickButton(backup.settings),
    selectSource(backup.kinds.external.name),
    fillFolder(backup.setup.archive, 'week'),
    clickButton(common.save),
    waitForVisibleText(backup.gapReasons.purged),
    ({ page }) => page.getByRole('slider').click({ position: { x: 700, y: 80 } }),
  ],
  removed: [
    clickButton(backup.settings),
    clickButton(backup.setup.remove),
    clickButton(common.remove),
    waitForVisibleText(backup.none),
  ],
  open: [clickButton(backup.command.openBackupArchive)],
};
