/**
 * Tests on the production rig that Zooscope's own limits never look like facts about the ensemble: 22,000 znodes, of
 * which three are ephemeral, on servers that allow only `srvr`. The same rig then tests Health, the status bar,
 * `check` and `monitor` when a follower or the link fails.
 */

import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Page } from 'playwright-core';
import { afterAll, beforeAll, describe, expect, test, onTestFinished } from 'vitest';
import { formatHexId } from '#core/model/zxid.ts';
import { connect, CreateMode, type ZooKeeper } from '#hosts/library/client.ts';
import { runCliCommand } from '../interop/transfer/support.ts';
import { createTemporaryDirectory } from '../support/process-guard.ts';
import { RIG_USERS, startProductionRig, type ProductionRig } from '../support/production-rig.ts';
import { describeWithPrerequisites } from '../support/requirements.ts';
import { spawnCli } from './cli-process.ts';
import { startWebApp, type WebAppProcess } from './support/app.ts';
import {
  captureScreenshotOnFailure,
  captureScreenshotVariants,
  closeAppPages,
  openAppPage,
} from './support/browser.ts';
import {
  navigateToNode,
  runPaletteCommand,
  selectNodeTab,
  waitUntilConnected,
  pasteIntoEditor,
  saveNodeValue,
} from './support/workbench.ts';

/** None of these is below a well-known path, and the last is at the very end of the scan. */
const EPHEMERAL_PATHS = ['/apps/shop/owner', '/data/region-19/shard-24/owner', '/wide/owner'];
const SCAN_TIMEOUT_MS = 120_000;
const WAIT = { timeout: 60_000 };
const RULES = 'unreachable for 1 s\n';

describeWithPrerequisites(['chromium', 'java', 'zookeeper'], 'on the production rig', () => {
  let rig: ProductionRig;
  beforeAll(async () => void (rig = await startProductionRig({ products: false, writer: false })), 180_000);
  afterAll(() => rig?.stop());

  describe('incomplete results', () => {
    let app: WebAppProcess;
    let page: Page;
    const owners: ZooKeeper[] = [];

    beforeAll(async () => {
      rig.link.configure({ roundTripMs: 10 });
      for (const [index, path] of EPHEMERAL_PATHS.entries()) {
        const client = await connect(rig.ensemble.connectString);
        owners.push(client);
        await client.addAuth('digest', Buffer.from(RIG_USERS.app));
        await client.create(path, Buffer.from(`worker-${index}`), { mode: CreateMode.EPHEMERAL });
      }
      app = await startWebApp(rig.address);
      ({ page } = await openAppPage(app.url, { width: 1366, height: 768 }));
      await waitUntilConnected(page);
    });
    captureScreenshotOnFailure(() => page);
    afterAll(async () => {
      await closeAppPages();
      await app?.stop();
      await Promise.all(owners.map((client) => client.close()));
    });

    test('the sessions command lists the three owners, with many requests in each round trip', async () => {
      let result = { out: '', err: '' };
      const roundTrips = await rig.link.countRoundTrips(async () => {
        result = await runCliCommand({ home: app.home, auth: null }, 'sessions', rig.address, ...rig.userArguments);
      });
      for (const [index, { sessionId }] of owners.entries())
        expect(result.out).toMatch(new RegExp(`${formatHexId(sessionId)} +worker-${index} `));
      expect(result.err).toContain('Incomplete result: no permission to read 2 znodes, such as /apps/vault (NoAuth).');
      expect(result.err).not.toContain('too many');
      // One request at a time would need more than 22,000.
      expect(roundTrips).toBeLessThan(2_000);
    });

    test('Sessions scans on request, says that it was cancelled, and then finds the three owners', async () => {
      rig.link.configure({ roundTripMs: 100 });
      await runPaletteCommand(page, 'Show sessions');
      const view = page.getByRole('region', { name: 'Sessions', exact: true });
      await view.getByRole('button', { name: 'Find all owners' }).click();
      await view.getByText(/Scanning for ephemeral znodes: [1-9][\d,]* of about 22,\d+ znodes read/).waitFor();
      await view.getByRole('button', { name: 'Cancel' }).click();
      await view.getByText('Incomplete result: the operation was cancelled.').waitFor();
      await captureScreenshotVariants(app, page, 'rig-sessions-cancelled');
      await view.getByRole('button', { name: 'Find all owners' }).click();
      rig.link.configure({ roundTripMs: 10 });
      await view
        .getByText('no permission to read 2 znodes, such as /apps/vault (NoAuth)')
        .waitFor({ timeout: SCAN_TIMEOUT_MS });
      expect(await view.getByText(/^worker-\d$/).allTextContents()).toHaveLength(3);
    });

    test('"List all watches" names the refused command, also after a refresh', async () => {
      await page.getByText('worker-2', { exact: true }).click();
      await page.getByRole('button', { name: 'List all watches' }).click();
      const refusal = page.getByText(/the command wchc is not allowed on 127\.0\.0\.11/);
      await refusal.waitFor();
      await captureScreenshotVariants(app, page, 'rig-sessions');
      const refresh = page
        .getByRole('region', { name: 'Sessions', exact: true })
        .getByRole('button', { name: 'Refresh' });
      await refresh.click();
      await expect.poll(() => refresh.isEnabled(), WAIT).toBe(true);
      expect(await refusal.isVisible()).toBe(true);
    });

    test('Key/value shows the first of 5,000 children, and says that there are more', async () => {
      await navigateToNode(page, '/wide');
      await selectNodeTab(page, 'Children');
      await page.getByRole('radio', { name: 'Key/value' }).click();
      const table = page.getByRole('region', { name: 'Key/value table', exact: true });
      await table.getByText('999 values shown below /wide').waitFor({ timeout: SCAN_TIMEOUT_MS });
      await table.getByText('value 0', { exact: true }).waitFor();
      await table.getByText('Incomplete result: Zooscope stopped at its limit of 1,000 znodes.').waitFor();
      await captureScreenshotVariants(app, page, 'rig-key-value');
      await table.getByRole('button', { name: 'Load up to 20,000 znodes' }).click();
      await table.getByText('5,001 values below /wide').waitFor({ timeout: SCAN_TIMEOUT_MS });
      expect(await table.getByText('Incomplete result').count()).toBe(0);
    });

    test('Locks does not say that there are no locks in a tree that it has not read', async () => {
      await runPaletteCommand(page, 'Show locks');
      await page.getByText('The tree is too large to be scanned automatically.').waitFor({ timeout: SCAN_TIMEOUT_MS });
      await captureScreenshotVariants(app, page, 'rig-locks');
      expect(await page.getByText('No locks, elections or queues found').count()).toBe(0);
    });
  });

  describe('health', () => {
    beforeAll(() => rig.link.configure({ roundTripMs: 100 }));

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
      const zxid = page.locator('.servers .zxid');
      await zxid.waitFor();
      await navigateToNode(page, '/flag');
      await pasteIntoEditor(page, '/flag', 'on');
      // Without polls, only the session's replies can update the status bar.
      await api.call('settings.set', { clusterPollMs: 0 });
      await saveNodeValue(page, '/flag');
      await other.sync('/flag');
      const { stat } = await other.getData('/flag');
      expect(stat.version).toBe(1);
      await expect.poll(async () => BigInt(await zxid.innerText()), WAIT).toBeGreaterThanOrEqual(stat.mzxid);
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
      await page.getByRole('table', { name: 'Events' }).getByText('reachable again').waitFor(WAIT);
      expect(await page.locator('.chart .gap').count()).toBe(1);
      await captureScreenshotVariants(app, page, 'health-link-back');
      const { events } = await api.call('health.span', { connectionId, fromMs: 0, toMs: Date.now(), pointsMax: 1 });
      // The link can fail between the replies to one poll, and a single server then seems to fail first.
      const kinds = events.map(({ kind }) => kind);
      expect(kinds).toEqual(expect.arrayContaining(['unreachable', 'firing', 'reachable']));
      expect(kinds.filter((kind) => kind === 'down').length).toBeLessThan(3);
      expect(monitor.out()).not.toContain('0 of 3');
    }, 240_000);

    test('check with one address warns about a silent or dead follower at a guessed address', async () => {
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
      expect(silent).toContain(`${rig.getAddress(follower.id)} accepts connections but does not respond [inferred]`);
      expect(silentCode, silent).toBe(1);

      await follower.kill();
      const [deadCode, dead] = await check();
      expect(dead).toContain(`Member ${follower.id} refuses connections at ${rig.getAddress(follower.id)}`);
      expect(deadCode, dead).toBe(1);
    }, 240_000);
  });
});
