/** Tests Health, the status bar, `check` and `monitor` on the production rig, when a follower or the link fails. */

import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, onTestFinished, test } from 'vitest';
import { connect } from '../../src/hosts/library/client.ts';
import { createTemporaryDirectory } from '../support/process-guard.ts';
import { startProductionRig, type ProductionRig } from '../support/production-rig.ts';
import { describeWithPrerequisites } from '../support/requirements.ts';
import { spawnCli } from './cli-process.ts';
import { startWebApp } from './support/app.ts';
import { captureScreenshotVariants, closeAppPages, openAppPage } from './support/browser.ts';
import { navigateToNode, pasteIntoEditor, saveNodeValue, waitUntilConnected } from './support/workbench.ts';

const WAIT = { timeout: 60_000 };
const RULES = 'unreachable for 1 s\n';

describeWithPrerequisites(['java', 'zookeeper', 'chromium'], 'health on the production rig', () => {
  let rig: ProductionRig;
  beforeAll(async () => void (rig = await startProductionRig({ products: false, writer: false })), 180_000);
  afterAll(() => rig?.stop());

  test('the status bar follows a save, and a failed link is a gap with an alert, not three dead servers', async () => {
    const other = await connect(rig.ensemble.connectString);
    onTestFinished(() => other.close());
    await other.create('/flag', Buffer.from('off'));
    const app = await startWebApp(rig.address, { name: 'orders' });
    onTestFinished(() => closeAppPages().then(async () => void (await app.stop())));
    const { page } = await openAppPage(app.url, { width: 1366, height: 768 });
    await waitUntilConnected(page);
    const api = await app.api();
    const { connectionId } = (await api.call('connections.list', {}))[0]!;
    const zxids = page.locator('.servers .zxid');
    await expect.poll(() => zxids.count(), WAIT).toBe(3);
    await navigateToNode(page, '/flag');
    await pasteIntoEditor(page, '/flag', 'on');
    // Without polls, only the session's replies can update the status bar.
    await api.call('settings.set', { clusterPollMs: 0 });
    await saveNodeValue(page, '/flag');
    await other.sync('/flag');
    const { stat } = await other.getData('/flag');
    expect(stat.version).toBe(1);
    await expect.poll(async () => BigInt(await zxids.first().innerText()), WAIT).toBeGreaterThanOrEqual(stat.mzxid);
    expect((await zxids.allTextContents()).map((text) => text.startsWith('≥'))).toEqual([false, true, true]);
    await captureScreenshotVariants(app, page, 'status-bar-after-save');

    await api.call('settings.set', { clusterPollMs: 2_000 });
    await api.call('health.saveRules', { connectionId, rules: RULES });
    await page.getByRole('button', { name: 'Health', exact: true }).first().click();
    const home = createTemporaryDirectory();
    writeFileSync(join(home, 'rules'), RULES);
    const monitor = spawnCli(home, ['monitor', rig.address, '--interval', '1s', '--rules', join(home, 'rules')]);
    onTestFinished(() => void monitor.child.kill());
    await expect.poll(monitor.out, WAIT).toContain('3 of 3 online');
    await rig.startOutage('silent');
    await expect.poll(monitor.out, WAIT).toMatch(/ALERT \(error\).*: No server is reachable from here/);
    await page.getByText('Alert: No server is reachable from here').last().waitFor(WAIT);
    await captureScreenshotVariants(app, page, 'health-link-down');
    await page.getByRole('button', { name: 'Sessions', exact: true }).first().click();
    await page.getByText('The number of connected clients is unknown').waitFor(WAIT);
    await page.getByRole('button', { name: 'Health' }).first().click();
    await rig.endOutage();
    await expect.poll(monitor.out, WAIT).toContain('the ensemble is reachable again');
    await page.getByRole('listitem').getByText('reachable again').waitFor(WAIT);
    expect(await page.locator('.chart .gap').count()).toBe(1);
    await captureScreenshotVariants(app, page, 'health-link-back');
    const { events } = await api.call('health.span', { connectionId, fromMs: 0, toMs: Date.now(), pointsMax: 1 });
    // The link can fail between the replies to one poll, and a single server then seems to fail first.
    const kinds = events.map(({ kind }) => kind);
    expect(kinds).toEqual(expect.arrayContaining(['unreachable', 'firing', 'reachable']));
    expect(kinds.filter((kind) => kind === 'down').length).toBeLessThan(3);
    expect(monitor.out()).not.toContain('0 of 3');
  }, 240_000);

  test('check with one address warns about a dead follower, but only doubts a silent one', async () => {
    const check = async (): Promise<[number | string, string]> => {
      const cli = spawnCli(createTemporaryDirectory(), [
        'check',
        rig.address,
        ...rig.userArguments,
        '--skip',
        'acl,version',
      ]);
      return [await cli.ended, cli.out()];
    };
    rig.link.configure({ roundTripMs: 300 });
    const [healthyCode, healthy] = await check();
    expect(healthy).toContain('All servers are online\n');
    expect(healthy).toMatch(/sequence counter.*: .*Zooscope/);
    expect(healthyCode, healthy).toBe(0);

    rig.link.configure({ roundTripMs: 100 });
    const follower = (await rig.ensemble.followers()).find(({ id }) => id !== 1)!;
    await follower.pause();
    const [silentCode, silent] = await check();
    expect(silent).toContain('Fault tolerance is not confirmed.');
    expect(silentCode, silent).toBe(0);

    await follower.kill();
    const [deadCode, dead] = await check();
    expect(dead).toContain(`Member ${follower.id} refuses connections at ${rig.getAddress(follower.id)}`);
    expect(deadCode, dead).toBe(1);
  }, 240_000);
});
