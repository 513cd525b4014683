/** Tests the History tab of a znode in the browser: gaps, comparison, restore, a backup and a deleted znode. */

import { cpSync } from 'node:fs';
import { join } from 'node:path';
import type { Locator, Page } from 'playwright-core';
import { expect, test } from 'vitest';
import { describeWithPrerequisites } from '../support/requirements.ts';
import { findAxeViolations } from './support/accessibility.ts';
import { interceptCalls } from './support/backend-calls.ts';
import { captureScreenshotVariants } from './support/browser.ts';
import { setUpBrowserSuite } from './support/suite.ts';
import { navigateToNode, retryUntilPasses, selectNodeTab, waitForEditorText } from './support/workbench.ts';

const getRows = (page: Page): Locator =>
  page.getByRole('list', { name: 'Versions of this znode' }).getByRole('listitem');
const getRow = (page: Page, text: string): Locator => getRows(page).filter({ hasText: text });
const toConfig = (size: number): string => JSON.stringify({ pool: size, password: `hunter${size}` });

describeWithPrerequisites(['chromium', 'java', 'zookeeper', 'kazoo'], 'the History tab', () => {
  const suite = setUpBrowserSuite();
  const read = async (path: string): Promise<string> => (await suite.other.get(path)).data.toString();

  test('marks unseen versions until a backup has them, restores one, and recreates the deleted znode', async () => {
    const { other } = suite;
    await other.create('/config', toConfig(10));
    for (const size of [11, 12, 13]) await other.set('/config', toConfig(size));
    const { page, app } = await suite.open();
    await navigateToNode(page, '/config');
    await waitForEditorText(page, '/config', '13');
    await selectNodeTab(page, 'History');
    await getRow(page, 'Versions 1 to 2 were not seen').waitFor();
    await page.getByText('Forgotten when you close the connection or quit').waitFor();
    expect(await page.locator('.timeline').innerText()).not.toMatch(/unknown|Changed by|Known from|Watch znode/i);
    await getRow(page, 'Versions 1 to 2 were not seen').click();
    await page.getByRole('button', { name: 'Watch znode' }).waitFor();
    await page.getByRole('button', { name: 'Back up ensemble' }).waitFor();
    await other.set('/config', toConfig(14));
    await getRow(page, 'Version 4').getByText('current').waitFor();
    await captureScreenshotVariants(app, page, 'timeline-gaps');

    const api = await app.api();
    const { profileId } = (await api.call('connections.list', {}))[0]!;
    const { suggested } = await api.call('backup.getSetup', { profileId });
    const setup = {
      ...suggested,
      kind: 'local',
      path: suite.server.dataDir,
      archive: join(app.home, 'archive'),
    } as const;
    await api.call('backup.setSetup', { profileId, setup });
    await api.call('backup.start', { profileId, follow: true });
    await other.setAcl('/config', [{ perms: 23, scheme: 'world', id: 'anyone' }]);
    await retryUntilPasses(async () => {
      await selectNodeTab(page, 'Data');
      await selectNodeTab(page, 'History');
      await getRow(page, 'ACL 1').getByText('Backup').waitFor({ timeout: 3_000 });
    }, 90_000);
    await getRow(page, 'Version 1')
      .getByText(`0x${other.sessionId.toString(16)}`)
      .click();
    expect(await getRow(page, 'not seen').count()).toBe(0);
    await getRow(page, 'ACL 1')
      .filter({ hasText: /world:anyone\s*cdrwa\s*crwa/ })
      .waitFor();
    await page.getByRole('button', { name: 'Select for comparison' }).click();
    await getRow(page, 'Version 4').click();
    const changedLines = page.getByRole('region', { name: 'Version 4' }).locator('.changed .text');
    await changedLines.getByText('"pool": 11').waitFor();
    expect((await changedLines.allInnerTexts()).join()).toMatch(/11.*14.*password.*password/);
    expect(
      await page
        .getByText(/hunter/)
        .filter({ visible: true })
        .count(),
    ).toBe(0);
    expect(await findAxeViolations(page)).toEqual([]);
    await captureScreenshotVariants(app, page, 'timeline-backup');

    await getRow(page, 'Version 1').getByRole('button', { name: 'Restore…' }).click();
    await page.getByRole('dialog').getByRole('button', { name: 'Restore', exact: true }).click();
    await getRow(page, 'Version 5').getByText('You', { exact: true }).waitFor();
    expect(await read('/config')).toBe(toConfig(11));

    await other.delete('/config');
    await getRow(page, 'Deleted').waitFor();
    await captureScreenshotVariants(app, page, 'timeline-deleted');
    await getRow(page, 'Version 2').getByRole('button', { name: 'Restore…' }).click();
    await page.getByRole('dialog').getByText('will be created again').waitFor();
    await page.getByRole('dialog').getByRole('button', { name: 'Restore', exact: true }).click();
    await getRow(page, 'Created').getByText('current').waitFor();
    expect(await read('/config')).toBe(toConfig(12));
    expect((await other.getAcl('/config')).acl).toMatchObject([{ perms: 23 }]);
  });

  test('compares a version after a gap with the last one that was seen', async () => {
    await suite.other.create('/gap', 'max=1');
    const { page, app } = await suite.open();
    await navigateToNode(page, '/gap');
    await waitForEditorText(page, '/gap', 'max=1');
    await selectNodeTab(page, 'History');
    await suite.other.run("t = zk.transaction()\nfor i in (2, 3, 4): t.set_data('/gap', b'max=%d' % i)\nt.commit()");
    await getRow(page, 'Version 3')
      .filter({ hasText: /1.*4.*since version 0/ })
      .waitFor();
    await page.getByText('Last seen before: Created').waitFor();
    await captureScreenshotVariants(app, page, 'timeline-last-seen');
  });

  test('searches an open data directory and an unlocked backup, and keeps a long history usable', async () => {
    const { other } = suite;
    await other.run("zk.create('/long', b'0')\nfor i in range(1, 250): zk.set('/long', b'%d' % i)");
    const { page, app } = await suite.open();
    await navigateToNode(page, '/long');
    await waitForEditorText(page, '/long', '249');
    const searches = await interceptCalls(page, 'logs', { holds: true });
    await selectNodeTab(page, 'History');
    await page.getByRole('status').filter({ hasText: 'Searching' }).getByRole('button', { name: 'Cancel' }).click();
    const cancelled = page.getByText('was cancelled, so versions may be missing');
    await cancelled.waitFor();
    await searches.release();
    await page.getByRole('button', { name: 'Try again' }).click();
    await cancelled.waitFor({ state: 'detached' });
    const gap = getRow(page, 'Versions 1 to 248 were not seen');
    await gap.waitFor();

    const api = await app.api();
    const { profileId } = (await api.call('connections.list', {}))[0]!;
    const file = join(app.home, 'copy');
    cpSync(suite.server.dataDir, file, { recursive: true });
    const { connectionId } = await api.call('connections.openFile', { file });
    await getRow(page, 'Version 248').getByText('Data directory').waitFor();
    await api.call('connections.close', { connectionId });
    await gap.waitFor();

    const archive = join(app.home, 'archive');
    const identityFile = join(app.home, 'key.txt');
    const { recipient } = await api.call('backup.generateKey', { archive, identityFile });
    const { suggested } = await api.call('backup.getSetup', { profileId });
    const setup = { ...suggested, kind: 'local', path: suite.server.dataDir, archive, recipient } as const;
    await api.call('backup.setSetup', { profileId, setup });
    await api.call('backup.start', { profileId, follow: false });
    await retryUntilPasses(async () => {
      expect((await api.call('backup.describe', { archive }))?.isBeingWritten).toBe(false);
      expect((await api.call('backup.tasks', {})).filter(({ isRunning }) => isRunning)).toEqual([]);
    }, 90_000);
    await selectNodeTab(page, 'Data');
    await selectNodeTab(page, 'History');
    await page.getByRole('button', { name: 'Unlock…' }).click();
    expect(await page.getByText('Back up ensemble').count()).toBe(0);
    const dialog = page.getByRole('dialog', { name: 'Unlock backup' });
    await dialog.getByLabel('Private key file').fill(`${identityFile}.typo`);
    await dialog.getByRole('button', { name: 'Unlock' }).click();
    await dialog.getByRole('alert').getByText('key.txt.typo').first().waitFor();
    await api.call('backup.generateKey', { archive, identityFile: `${identityFile}.other` });
    await dialog.getByLabel('Private key file').fill(`${identityFile}.other`);
    await dialog.getByRole('button', { name: 'Unlock' }).click();
    await dialog.getByRole('alert').getByText('private key cannot decrypt').first().waitFor();
    await dialog.getByLabel('Private key file').fill(identityFile);
    await dialog.getByRole('button', { name: 'Unlock' }).click();
    await getRow(page, 'Version 248').getByText('Backup').waitFor();

    await page.getByRole('button', { name: 'Load older versions' }).click();
    await page.getByRole('button', { name: 'Load older versions' }).waitFor({ state: 'detached' });
    const list = page.getByRole('list', { name: 'Versions of this znode' });
    await list.press('End');
    await getRow(page, 'Created').waitFor();
    const readPosition = async () => (await getRow(page, 'Created').boundingBox())?.y;
    const position = await readPosition();
    const size = Number(await getRows(page).first().getAttribute('aria-setsize'));
    await other.set('/long', 'new');
    await list
      .locator(`[aria-setsize="${size + 1}"]`)
      .first()
      .waitFor();
    await retryUntilPasses(async () => expect(await readPosition()).toBe(position));
  });
});
