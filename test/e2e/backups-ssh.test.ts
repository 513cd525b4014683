/** Tests a backup over SSH in the browser, and the restore of its archive in an app that has lost its connection. */

import { readdir, readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { expect, it, onTestFinished, vi } from 'vitest';
import { BASTION_KEY_PASSPHRASE, startBastion } from '../support/bastion.ts';
import { createTreeOnServer } from '../support/products/tree-fixture.ts';
import { BROKEN_PRODUCT_TREES } from '../support/products/trees.ts';
import { describeWithPrerequisites } from '../support/requirements.ts';
import { findAxeViolations } from './support/accessibility.ts';
import { captureScreenshotVariants } from './support/browser.ts';
import { setUpBrowserSuite } from './support/suite.ts';

describeWithPrerequisites(['chromium', 'java', 'zookeeper', 'kazoo', 'sshd'], 'a backup over SSH', () => {
  const suite = setUpBrowserSuite();

  it('shows the prompts of ssh, runs the hook, and is restored without a saved connection', async () => {
    const bastion = await startBastion();
    vi.stubEnv('ZOOSCOPE_SSH_CONFIG', bastion.configFile);
    onTestFinished(() => (vi.unstubAllEnvs(), bastion.stop()));
    await createTreeOnServer(suite.other, BROKEN_PRODUCT_TREES.kafka);
    const { page, app } = await suite.open();
    page.setDefaultTimeout(90_000);
    const click = (name: string): Promise<void> => page.getByRole('button', { name, exact: true }).click();
    const fill = (label: string, text: string): Promise<void> => page.getByLabel(label, { exact: true }).fill(text);
    const enterPassphrase = async (): Promise<void> => {
      await page.getByRole('textbox', { name: /^Passphrase for/ }).fill(BASTION_KEY_PASSPHRASE);
      await page.keyboard.press('Enter');
    };
    const archive = join(app.home, 'archive');

    await click('Backups');
    await click('Set up backups…');
    await page.getByRole('radio', { name: 'Files over SSH' }).check();
    await fill('SSH host', bastion.addHost('zk', { key: 'locked', known: 'nothing' }));
    await fill('Data directory', suite.server.dataDir);
    await fill('Archive folder', archive);
    await fill('Command after each new file (optional)', `echo "$ZOOSCOPE_BACKUP_FILE" >> '${app.home}/hooked'`);
    // Saving logs in too, because it compares the source with the ensemble.
    await click('Save');
    await click('Trust and connect');
    await enterPassphrase();
    await click('Back up now');
    await enterPassphrase();
    await page.getByText('No restore has been tested').waitFor();
    await page.getByText('No backup is running.').waitFor();
    expect(await readFile(join(app.home, 'hooked'), 'utf8')).toContain('snapshot.');

    const api = await app.api();
    const { connectionId, profileId } = (await api.call('connections.list', {}))[0]!;
    await api.call('connections.close', { connectionId });
    await api.call('profiles.remove', { id: profileId });
    await page.keyboard.press('F1');
    await page.keyboard.insertText('Open backup archive');
    await page.keyboard.press('Enter');
    await fill('Archive folder', archive);
    await page.keyboard.press('Enter');
    await click('Verify now');
    await page.getByText('the test restore succeeded').waitFor();
    await captureScreenshotVariants(app, page, 'backups-file');
    await click('Restore ensemble…');
    await page.getByText('Stop every broker before the restore').waitFor();
    await page.getByRole('checkbox', { name: 'Drop all sessions' }).click();
    await fill('New data directory', suite.server.dataDir);
    await click('Write data directory');
    await page.getByText('already contains data').waitFor();
    expect(await findAxeViolations(page)).toEqual([]);
    await captureScreenshotVariants(app, page, 'backups-warnings');
    await fill('New data directory', join(app.home, 'restored'));
    await page.keyboard.press('Enter');
    await page.getByText('--keep-sessions').waitFor();
    expect(await readdir(join(app.home, 'restored/version-2'))).toHaveLength(3);
  }, 600_000);
});
