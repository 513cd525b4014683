/**
 * Tests that the UI and the CLI report the same status for an Apache ensemble with diverged data and a paused follower.
 */

import { cpSync } from 'node:fs';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { connect } from '../../src/hosts/library/client.ts';
import { startApacheEnsemble } from '../support/apache.ts';
import { startEmbeddedStandalone } from '../support/embedded.ts';
import { removeTemporaryDirectory, createTemporaryDirectory } from '../support/process-guard.ts';
import { describeWithPrerequisites } from '../support/requirements.ts';
import { spawnCli } from './cli-process.ts';
import { startWebApp } from './support/app.ts';
import { closeAppPages, captureScreenshotVariants, openAppPage } from './support/browser.ts';
import { getClusterServerRow, getServerCard, openClusterView } from './support/cluster.ts';
import { retryUntilPasses, waitUntilConnected, getStatusLine } from './support/workbench.ts';

/** With digests disabled, Apache 3.9 cannot load a snapshot that has one. So the writer needs this option too. */
const WITHOUT_DIGESTS = ['-Dzookeeper.digest.enabled=false'];

/**
 * Creates a data directory by running two writes on a server. The first write creates `/a`. The second creates `/b` if
 * `createsSecond` is true, and otherwise sets the data of `/a`.
 */
async function writeHistory(dataDir: string, createsSecond: boolean): Promise<void> {
  await using server = await startEmbeddedStandalone({ dataDir, jvm: WITHOUT_DIGESTS });
  const client = await connect(server.connectString);
  await client.create('/a', new Uint8Array());
  await (createsSecond ? client.create('/b', new Uint8Array()) : client.setData('/a', new Uint8Array(), -1));
  await client.close();
}

/** Writes three data directories that end at the same zxid. The first one lacks a znode. */
async function writeDivergedData(folder: string): Promise<string[]> {
  const [first, second, third] = ['1', '2', '3'].map((name) => join(folder, name)) as [string, string, string];
  await Promise.all([writeHistory(first, false), writeHistory(second, true)]);
  cpSync(join(second, 'version-2'), join(third, 'version-2'), { recursive: true });
  return [first, second, third];
}

describeWithPrerequisites(['java', 'zookeeper', 'chromium'], 'the status of an ensemble', () => {
  test('is the same in every view and command, with diverged data and with a paused follower', async () => {
    const folder = createTemporaryDirectory();
    onTestFinished(() => removeTemporaryDirectory(folder));
    const ensemble = await startApacheEnsemble({
      servers: 3,
      dataDirs: await writeDivergedData(folder),
      jvm: WITHOUT_DIGESTS,
      // The test pauses a follower. With this long syncLimit, the leader keeps reporting that follower as synced until
      // the test ends.
      config: { syncLimit: '1200' },
    });
    onTestFinished(() => ensemble.stopAll());
    const app = await startWebApp(ensemble.connectString, { name: 'orders' });
    onTestFinished(() => closeAppPages().then(async () => void (await app.stop())));
    const { page, complaints } = await openAppPage(app.url, { width: 1440, height: 900 });
    await waitUntilConnected(page);

    const diverged = spawnCli(folder, ['check', ensemble.connectString, '--fail-on', 'error']);
    expect(await diverged.ended, diverged.out()).toBe(3);
    expect(diverged.out()).toMatch(/^Errors\n +consistency +Servers have different data at the same zxid\n/);
    await page.getByRole('region', { name: 'Findings' }).getByText('Servers have different data').waitFor();
    await page
      .getByRole('region', { name: 'Overview', exact: true })
      .getByText('3 of 3 servers online. 1 alert.')
      .waitFor();
    expect(await page.locator('.health.ok, .tab-health.ok').count()).toBe(0);

    const session = (await getStatusLine(page).getByRole('status').textContent()) ?? '';
    const paused = (await ensemble.followers()).find(({ connectString }) => !session.includes(connectString))!;
    const card = getServerCard(page, paused.connectString);
    await card.getByText(/^0x[0-9a-f]+$/).waitFor();
    // These data directories have no member list, so not every server can provide the myid for the name.
    const name = await card.getByTitle(paused.connectString, { exact: true }).innerText();
    await card.click();
    await page
      .getByRole('region', { name: `conf output from ${name}` })
      .getByText('syncLimit')
      .waitFor();
    await page.getByRole('navigation').getByRole('button', { name: 'Overview' }).click();
    await paused.pause();
    const watch = spawnCli(folder, ['monitor', ensemble.connectString, '--count', '1']);
    const check = spawnCli(folder, ['check', ensemble.connectString]);
    const sentence = `2 of 3 servers online. ${name} is not responding.`;
    await page.getByRole('region', { name: 'Overview', exact: true }).getByText(sentence).waitFor();
    expect(await card.innerText()).toMatch(
      /Not responding.*Follower \(last known\).*0x[0-9a-f]+\s+Lag\s+–.*Last known values, from \d/s,
    );
    // The announcement for screen readers follows after a short delay. The screenshots change the language, which
    // would cancel it.
    await page.locator('[data-health-announcement]').getByText('2 of 3 servers online').waitFor({ state: 'attached' });
    await captureScreenshotVariants(app, page, 'status-paused-overview');
    const cluster = await openClusterView(page);
    await getClusterServerRow(page, paused.connectString)
      .getByText('The server accepts connections but does not reply.')
      .waitFor();
    await getStatusLine(page).getByText('Not responding').waitFor();
    expect(await getStatusLine(page).innerText()).not.toContain('servers online');
    await cluster.getByText(sentence).waitFor();
    await cluster.getByText('Inferred').waitFor();
    expect(await page.locator('body').innerText()).not.toMatch(/3 of 3|firewall|silent|Healthy/);
    await captureScreenshotVariants(app, page, 'status-paused-cluster');
    await page.getByRole('button', { name: 'Health', exact: true }).first().click();
    await retryUntilPasses(async () => {
      const text = await page.getByRole('region', { name: 'Health', exact: true }).innerText();
      expect(text).toContain(sentence);
      expect(text).not.toMatch(/3 of 3|firewall/);
    });
    await captureScreenshotVariants(app, page, 'status-paused-health');

    expect(await Promise.all([watch.ended, check.ended])).toEqual([0, 3]);
    expect(watch.out()).toContain('2 of 3 online [inferred]');
    expect(watch.out()).toContain(`${paused.connectString} not responding`);
    expect(check.out()).toMatch(
      new RegExp(`${paused.connectString} accepts connections but does not respond\\n.* Voting members online: 2 of 3`),
    );
    expect(await (await ensemble.leader()).fourLetterWord('mntr')).toContain('zk_synced_followers\t2');
    expect(complaints).toEqual([]);
  }, 240_000);
});
