/**
 * Runs the Traffic tab's live capture through the real ssh, sshd, sudo and tcpdump. It captures only the port of its own
 * server, on the loopback interface. It needs root, because it captures and also drops that permission.
 */

import { mkdirSync, readdirSync, readFileSync, symlinkSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, afterEach, beforeAll, describe, expect, onTestFinished, test, vi } from 'vitest';
import { createPlainTcpAccessSettings } from '../../src/app/connections/contract/access.ts';
import { PROFILE_DEFAULTS } from '../../src/app/connections/contract/connections.ts';
import type { LiveCaptureRequest } from '../../src/features/traffic/contract.ts';
import { startApacheStandalone } from '../support/apache.ts';
import { startBastion, type BastionServer } from '../support/bastion.ts';
import { startFaultProxy, type FaultProxy } from '../support/fault-proxy.ts';
import { createTemporaryDirectory, removeTemporaryDirectory } from '../support/process-guard.ts';
import { describeWithPrerequisites, requirePrerequisites } from '../support/requirements.ts';
import type { ServerGroupHandle } from '../support/server-group.ts';
import { findAxeViolations } from './support/accessibility.ts';
import { startWebApp } from './support/app.ts';
import { captureScreenshot, captureScreenshotVariants, closeAppPages, openAppPage } from './support/browser.ts';
import { clickButton, getTrafficRows, openTrafficTab, POLLED_PATH, startTrafficLoad } from './support/traffic.ts';
import { retryUntilPasses, selectDropdownOption } from './support/workbench.ts';

const AS_NOBODY = 'setpriv --reuid 65534 --regid 65534 --clear-groups';

let group: ServerGroupHandle;
let sshd: BastionServer;
let link: FaultProxy;
let folder: string;
let port: number;
let stopLoad: () => Promise<void>;

/** Sets what the remote login runs, after it has printed a greeting like a login script. */
const setRemoteLogin = (line = 'exec $SSH_ORIGINAL_COMMAND'): void =>
  writeFileSync(join(folder, 'login'), `printf 'Welcome'\n${line}\n`);

/** Counts the tcpdump processes that capture this test's port. */
function countCaptures(): number {
  return readdirSync('/proc').filter((pid) => {
    try {
      return new RegExp(`^tcpdump\0.*tcp port ${port}\0`).test(readFileSync(`/proc/${pid}/cmdline`, 'latin1'));
    } catch {
      return false;
    }
  }).length;
}
const waitForCaptures = (count: number, timeoutMs = 15_000): Promise<void> =>
  retryUntilPasses(() => expect(countCaptures()).toBe(count), timeoutMs);

/** Starts an app with a production connection through the SSH host. */
async function startApp() {
  const app = await startWebApp(group.connectString);
  onTestFinished(() => closeAppPages().then(app.stop));
  const api = await app.api();
  const access = { ...createPlainTcpAccessSettings(), ssh: { destination: 'zk1', port: null } };
  const profileId = (await api.call('profiles.list', {}))[0]!.id;
  const { connectString } = group;
  const draft = { ...PROFILE_DEFAULTS, auth: [], id: profileId, name: 'prod', connectString, access };
  await api.call('profiles.save', { ...draft, environment: 'production' });
  const { connectionId } = await api.call('connections.open', { profileId });
  const request = { runId: 'run', connectionId, sshHost: 'zk1', ports: [port], networkInterface: 'lo', seconds: 600 };
  /** Resolves with the report, or with the message of the error. */
  const capture = (changes: Partial<LiveCaptureRequest> = {}, caller = api) =>
    caller.call('traffic.capture', { ...request, sudo: false, ...changes }).catch((error: Error) => error.message);
  const waitForReport = () => new Promise((resolve) => api.on('traffic.progress', resolve));
  return { app, api, connectionId, capture, waitForReport };
}

describe.skipIf(process.getuid?.() !== 0)('as root', () => {
  describeWithPrerequisites(
    ['java', 'zookeeper', 'chromium', 'sshd', 'busybox', 'tcpdump', 'sudo'],
    'a live capture over SSH',
    () => {
      beforeAll(async () => {
        folder = createTemporaryDirectory();
        setRemoteLogin();
        group = await startApacheStandalone();
        port = group.servers[0]!.clientPort;
        sshd = await startBastion(`ForceCommand . ${folder}/login`);
        link = await startFaultProxy({ host: '127.0.0.1', port: sshd.port });
        sshd.addHost('zk1', { port: link.port });
        vi.stubEnv('ZOOSCOPE_SSH_CONFIG', sshd.configFile);
        stopLoad = await startTrafficLoad(group.connectString);
      });
      afterEach(async () => {
        setRemoteLogin();
        await link.heal();
      });
      afterAll(async () => {
        vi.unstubAllEnvs();
        await stopLoad?.();
        await link?.close();
        await sshd?.stop();
        await group?.stopAll();
        removeTemporaryDirectory(folder);
      });

      test('runs only after the confirmation, names the polling client, and ends on Stop', async () => {
        const { app } = await startApp();
        const { page, complaints } = await openAppPage(app.url, { width: 1440, height: 900 });
        await openTrafficTab(page);
        await getTrafficRows(page, 'Top clients').first().waitFor();
        await selectDropdownOption(page, 'Source', 'Live packet capture');
        await captureScreenshotVariants(app, page, 'traffic-live-form');
        await clickButton(page, 'Start capture…');
        const dialog = page.getByRole('dialog', { name: 'Capture traffic on zk1' });
        const run = dialog.getByRole('button', { name: 'Run tcpdump' });
        await dialog.getByLabel('Network interface').fill('lo');
        await dialog.getByRole('checkbox', { name: 'Run with sudo' }).click();
        await selectDropdownOption(dialog, 'Stop after', '15 min');
        await dialog.getByText('“sudo -n sh” on zk1').waitFor();
        expect([await run.isDisabled(), countCaptures(), await findAxeViolations(page)]).toEqual([true, 0, []]);
        await dialog.getByLabel('Type “prod”').fill('prod');
        await captureScreenshotVariants(app, page, 'traffic-live-dialog');
        // The pointer then rests on the tables, which must not hide the finding.
        await run.click();

        const finding = page.getByRole('list', { name: 'Findings' }).getByRole('listitem').first();
        await finding.getByText('Polling without a watch: pricing-worker').waitFor({ timeout: 60_000 });
        await getTrafficRows(page, 'Top path patterns').first().getByText(POLLED_PATH).waitFor();
        expect([countCaptures(), await findAxeViolations(page)]).toEqual([1, []]);
        await captureScreenshotVariants(app, page, 'traffic-live');
        await clickButton(finding, 'Open session');
        await page.getByRole('complementary', { name: 'pricing-worker' }).waitFor();
        await clickButton(page, 'Capturing on zk1');
        await clickButton(page, 'Stop capture');
        await page
          .getByText(/^Average of .* until /)
          .first()
          .waitFor();
        expect(countCaptures()).toBe(0);
        await page.setViewportSize({ width: 820, height: 900 });
        await getTrafficRows(page, 'Top clients').first().click();
        await captureScreenshot(page, 'traffic-narrow');
        expect(complaints).toEqual([]);
      }, 240_000);

      test('is not needed for the writes in the backup of the connection', async () => {
        const { app, api } = await startApp();
        const profileId = (await api.call('profiles.list', {}))[0]!.id;
        const { suggested } = await api.call('backup.getSetup', { profileId });
        const paths = { path: group.servers[0]!.dataDir, archive: join(folder, 'archive') };
        await api.call('backup.setSetup', { profileId, setup: { ...suggested, kind: 'local', ...paths } });
        await api.call('backup.start', { profileId, follow: false });
        const isRunning = async () => (await api.call('backup.tasks', {})).some((task) => task.isRunning);
        await retryUntilPasses(async () => expect(await isRunning()).toBe(false), 60_000);
        const { page } = await openAppPage(app.url);
        await openTrafficTab(page);
        await selectDropdownOption(page, 'Source', 'Transaction logs');
        await clickButton(page, 'Analyse backup of this connection');
        await getTrafficRows(page, 'Top path patterns').first().getByText('/jobs/job-').waitFor();
        await page.getByText(`transaction logs in ${paths.archive}`).waitFor();
      }, 240_000);

      test('is not needed for the counters, which are sampled only while visible, or for a dropped file', async () => {
        const { app } = await startApp();
        const { page } = await openAppPage(app.url);
        let samples = 0;
        const devtools = await page.context().newCDPSession(page);
        devtools.on('Network.webSocketFrameSent', ({ response }) => {
          if (Buffer.from(response.payloadData, 'base64').includes('traffic.sampleCounters')) samples++;
        });
        await devtools.send('Network.enable');
        await openTrafficTab(page);
        await getTrafficRows(page, 'Top clients').first().waitFor();
        await clickButton(page, 'Activity');
        await page.locator('.traffic').waitFor({ state: 'hidden' });
        const before = samples;
        // Only a wait of several sampling intervals can show that nothing happens.
        await page.waitForTimeout(8_000);
        expect([before > 1, samples]).toEqual([true, before]);
        await openTrafficTab(page);
        await retryUntilPasses(() => expect(samples).toBeGreaterThan(before));
        const dataTransfer = await page.evaluateHandle(() => {
          const transfer = new DataTransfer();
          transfer.items.add(new File([], 'dropped.pcap'));
          return transfer;
        });
        await page.locator('.traffic').dispatchEvent('drop', { dataTransfer });
        await page.getByRole('alert').getByText('dropped.pcap is empty').waitFor();
      }, 240_000);

      test('ends at its time limit in dash, bash and BusyBox, and explains why it cannot start', async () => {
        const { capture } = await startApp();
        const { busybox } = requirePrerequisites('busybox');
        for (const shell of ['dash', 'bash --posix', `${busybox.command} sh`]) {
          setRemoteLogin(`exec ${shell}`);
          const report = await capture({ seconds: 4 });
          expect(typeof report === 'string' ? report : report.paths[0]?.path, shell).toBe(POLLED_PATH);
          expect(countCaptures()).toBe(0);
        }
        setRemoteLogin();
        expect(await capture({ networkInterface: 'missing0' })).toContain(
          'zk1 has no network interface named missing0',
        );
        expect(await capture({ sshHost: 'other' })).toContain('differ from those that you confirmed');
        setRemoteLogin(`exec ${AS_NOBODY} sh`);
        expect(await capture()).toContain('tcpdump has no permission to capture on zk1');
        setRemoteLogin(`echo 'sudo: a password is required' >&2; exit 1`);
        expect(await capture({ sudo: true })).toContain('cannot run sudo -n sh on zk1: sudo: a password is required');
        mkdirSync(join(folder, 'bin'));
        for (const tool of ['sh', 'sleep']) symlinkSync(`/bin/${tool}`, join(folder, 'bin', tool));
        setRemoteLogin(`PATH=${folder}/bin; exec sh`);
        expect(await capture()).toContain('tcpdump was not found on zk1');
      }, 240_000);

      test('ends under sudo when the window, the link, the connection or the app goes away', async () => {
        const { app, api, connectionId, capture, waitForReport } = await startApp();
        const start = async (caller = api) => {
          const result = retryUntilPasses(async () => {
            const outcome = await capture({ sudo: true }, caller);
            // The previous call may still be ending.
            if (typeof outcome === 'string') expect(outcome).not.toContain('already running');
            return outcome;
          }, 120_000);
          await waitForReport();
          expect(countCaptures()).toBe(1);
          return { result };
        };
        const window = await app.api();
        await start(window);
        expect(await capture()).toContain('already running');
        window.close();
        await waitForCaptures(0);

        const cut = await start();
        link.cut();
        expect(await cut.result).toContain('the SSH connection to zk1 was lost');
        await waitForCaptures(0);

        // The remote side gets no end of file here, so only the missing heartbeat can end tcpdump.
        const silent = await start();
        link.blackhole();
        await waitForCaptures(0, 60_000);
        expect(await silent.result).toContain('the SSH connection to zk1 was lost');
        await link.heal();

        await start();
        await api.call('connections.close', { connectionId });
        await waitForCaptures(0);

        for (const end of ['end', 'kill'] as const) {
          const other = await startApp();
          void other.capture({ sudo: true });
          await other.waitForReport();
          await other.app[end]();
          await waitForCaptures(0);
        }
      }, 300_000);
    },
  );
});
