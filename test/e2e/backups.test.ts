/** Tests the Backups view in the browser, against the data files of a running Apache server. */

import { readdir, readFile, stat, rm, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import type { Page } from 'playwright-core';
import { expect, it, onTestFinished } from 'vitest';
import { formatHexId } from '../../src/core/model/zxid.ts';
import { formatManifest, readRunStatus } from '../../src/features/backup/node/archive-documents.ts';
import { queryProcessInfo } from '../../src/platform/processes/process-info.ts';
import { connectTestClient, fromUtf8Bytes, toUtf8Bytes } from '../interop/client/support.ts';
import { writeSampleArchive } from '../support/backup-sample.ts';
import { pickFreePort } from '../support/ports.ts';
import { describeWithPrerequisites } from '../support/requirements.ts';
import { spawnCli } from './cli-process.ts';
import { findAxeViolations } from './support/accessibility.ts';
import { captureScreenshotVariants } from './support/browser.ts';
import { setUpBrowserSuite } from './support/suite.ts';
import { getTreeRow, retryUntilPasses, selectNodeTab } from './support/workbench.ts';

const PATIENCE_MS = 90_000;
const clickButton = (page: Page, name: string | RegExp): Promise<void> =>
  page.getByRole('button', { name, exact: true }).click();
const fill = (page: Page, label: string, text: string): Promise<void> =>
  page.getByLabel(label, { exact: true }).fill(text);

async function openSetup(page: Page): Promise<void> {
  page.setDefaultTimeout(PATIENCE_MS);
  await page.getByRole('navigation').getByRole('button', { name: 'Backups' }).click();
  await clickButton(page, 'Set up backups…');
}

describeWithPrerequisites(['chromium', 'java', 'zookeeper', 'kazoo'], 'the Backups view', () => {
  const suite = setUpBrowserSuite();

  it('follows a server into an encrypted archive, restores from it, and stops following when the app is killed', async () => {
    const client = await connectTestClient(suite.server.connectString);
    onTestFinished(() => client.close());
    await client.create('/prices', toUtf8Bytes('12'));
    const { page, app } = await suite.open(undefined, {}, { width: 1440, height: 900 });
    const [archive, key, restored] = ['archive', 'key.txt', 'restored'].map((name) => join(app.home, name)) as [
      string,
      string,
      string,
    ];

    await openSetup(page);
    await fill(page, 'Data directory', suite.server.dataDir);
    await fill(page, 'Archive folder', archive);
    await page.getByRole('checkbox', { name: 'Encrypt the archive' }).click();
    await fill(page, 'Or save a new private key to this file', join(archive, 'key.txt'));
    await clickButton(page, 'Generate key');
    await page.getByText('must not be stored in the archive').waitFor();
    await fill(page, 'Or save a new private key to this file', key);
    await clickButton(page, 'Generate key');
    await page.getByText('The private key was saved').waitFor();
    expect((await stat(key)).mode & 0o777).toBe(0o600);
    expect(await findAxeViolations(page)).toEqual([]);
    await captureScreenshotVariants(app, page, 'backups-setup');
    await clickButton(page, 'Save');

    await clickButton(page, 'Start continuous backup');
    await page.getByText('Continuous backup is running until you quit Zooscope.').waitFor();
    const { mzxid } = (await client.setData('/prices', toUtf8Bytes('11'), -1)).stat;
    await client.delete('/prices', -1);
    await page.getByText(`ago, zxid ${formatHexId(mzxid + 1n)}`).waitFor();
    await page.getByText('Restored, digests match').waitFor();
    await fill(page, 'Selected time', formatHexId(mzxid));
    await fill(page, 'Private key file', key);
    await captureScreenshotVariants(app, page, 'backups-following');

    await clickButton(page, 'Restore ensemble…');
    await fill(page, 'New data directory', restored);
    await page.getByLabel('Epoch').waitFor();
    await page.getByText('This is not the latest recovery point').waitFor();
    await captureScreenshotVariants(app, page, 'backups-restore');
    await clickButton(page, 'Write data directory');
    await page.getByText('Stop every server').waitFor();
    expect(await readdir(join(restored, 'version-2'))).toContain('currentEpoch');
    await captureScreenshotVariants(app, page, 'backups-steps');
    await page.keyboard.press('Escape');

    await clickButton(page, 'Browse at this time');
    await page.getByRole('region', { name: 'Point in time' }).waitFor();
    await getTreeRow(page, '/prices').getByText('deleted since then').click();
    await selectNodeTab(page, 'Znode history');
    await page.getByText('Data updated').click();
    await captureScreenshotVariants(app, page, 'backups-browse');
    await page.setViewportSize({ width: 960, height: 640 });
    await captureScreenshotVariants(app, page, 'backups-browse-narrow');
    const restoreZnode = page.getByRole('button', { name: 'Restore this znode only…' });
    await retryUntilPasses(async () => expect((await restoreZnode.boundingBox())?.y).toBeLessThan(560));
    await restoreZnode.click();
    await clickButton(page, 'Restore 1 znode');
    await retryUntilPasses(async () => expect(fromUtf8Bytes((await client.getData('/prices')).data)).toBe('11'));

    const { pid } = (await readRunStatus(archive))!;
    expect(await queryProcessInfo(pid)).not.toBeNull();
    await app.kill();
    await retryUntilPasses(async () => expect(await queryProcessInfo(pid)).toBeNull(), PATIENCE_MS);
    expect(await readFile(join(app.home, 'backups.json'), 'utf8')).not.toContain('AGE-SECRET-KEY');
  }, 240_000);

  it('restores the export of a chroot only after the user has accepted what it lacks', async () => {
    const client = await connectTestClient(suite.server.connectString);
    onTestFinished(() => client.close());
    await client.create('/chroot', toUtf8Bytes(''));
    const { page, app } = await suite.open(`127.0.0.1:${await pickFreePort()}`, {}, { width: 1440, height: 900 });
    const archive = join(app.home, 'archive');
    await spawnCli(app.home, ['backup', 'run', `${suite.server.connectString}/chroot`, '--to', archive]).ended;

    await openSetup(page);
    await page.getByRole('radio', { name: 'Another process' }).check();
    await fill(page, 'Archive folder', archive);
    await clickButton(page, 'Save');
    await clickButton(page, 'Restore ensemble…');
    await page.getByText('has only the subtree /chroot').waitFor();
    await fill(page, 'New data directory', join(app.home, 'restored'));
    expect(await page.getByRole('button', { name: 'Write data directory' }).isDisabled()).toBe(true);
    await captureScreenshotVariants(app, page, 'backups-incomplete');

    await page.getByRole('checkbox', { name: 'Restore this incomplete backup' }).click();
    await clickButton(page, 'Write data directory');
    await page.getByText('Stop every server').waitFor();
  }, 240_000);

  it('shows the archive of another process while the ensemble is down, and reports its damage', async () => {
    const { page, app } = await suite.open(`127.0.0.1:${await pickFreePort()}`, {}, { width: 1440, height: 900 });
    const archive = join(app.home, 'archive');
    const manifest = await writeSampleArchive(archive);

    await openSetup(page);
    await page.getByRole('radio', { name: 'Another process' }).check();
    await fill(page, 'Archive folder', archive);
    await clickButton(page, 'Save');
    await page.getByText('1 gap in the recovery window').waitFor();
    await page.getByText('Provisional: not yet proven').waitFor();
    expect(await page.getByRole('button', { name: 'Back up now' }).count()).toBe(0);

    const slider = page.getByRole('slider', { name: 'Recovery point' });
    for (const key of ['Home', 'PageUp', 'PageUp']) await slider.press(key);
    await page.getByText(`zxid ${formatHexId(manifest.snapshots[2]!.zxid)} · Snapshot of`).waitFor();
    await slider.press('ArrowRight');
    await page.getByText(/^Snapshot of .* plus transaction logs$/).waitFor();
    expect(await findAxeViolations(page)).toEqual([]);
    await captureScreenshotVariants(app, page, 'backups-week');
    await fill(page, 'Selected time', formatHexId(manifest.gaps[0]!.afterZxid + 1n));
    await page.getByText('The archive has no recovery point here.').waitFor();
    expect(await page.getByRole('button', { name: 'Restore ensemble…' }).isDisabled()).toBe(true);
    await clickButton(page, 'Select latest');
    await page.getByText('Provisional: not yet proven').waitFor();
    expect(await page.getByRole('button', { name: 'Select latest' }).count()).toBe(0);

    await page.getByText('Freshness is unknown.').waitFor();
    const run = { version: 1, follow: false, state: 'finished', host: '', pid: 1, error: null, hookError: null };
    const times = { startedMs: 1, heartbeatMs: 1, lastSuccessMs: 1, intervalMs: null, snapshotIntervalMs: 1 };
    await writeFile(join(archive, 'status.json'), JSON.stringify({ ...run, ...times, keepMs: null, hookedSerial: 0 }));
    await page.getByRole('region', { name: 'Backups' }).getByText('No backup has succeeded for').waitFor();
    const lastZxid = manifest.gaps[0]!.afterZxid;
    const unproven = [{ afterZxid: lastZxid - 5n, lastZxid }];
    await writeFile(join(archive, 'manifest.json'), formatManifest({ ...manifest, unproven }));
    const verified = { finishedMs: 1, outcome: 'verified', replayed: null, digestsCompared: 1, problem: null };
    const record = { version: 1, results: [verified], lastVerified: verified };
    await writeFile(join(archive, 'verification.json'), JSON.stringify(record));
    await page.getByText('Restored, digests match').waitFor();
    await rm(join(archive, manifest.snapshots[1]!.path));
    await page.getByText('The archive is now damaged').waitFor();
    await clickButton(page, 'Verify now');
    await page.getByText(/Verification failed on .*snapshot\.\w+ is missing/).waitFor();
    await page.getByText('1 file in the archive is damaged or missing.').waitFor();
    await page.getByText('the ensemble may have discarded them').waitFor();
    await captureScreenshotVariants(app, page, 'backups-damaged');

    await clickButton(page, 'Settings…');
    await page.getByRole('radio', { name: 'Exports' }).check();
    await fill(page, 'Retention in days', '3');
    await page.getByText('The next backup will delete its oldest recovery points.').waitFor();
  }, 240_000);
});
