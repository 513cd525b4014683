/** Tests Kerberos and Kubernetes in the connection dialog, and the import and export of saved connections. */

import { cpSync, readFileSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import type { Locator, Page } from 'playwright-core';
import { afterAll, beforeAll, expect, test, vi } from 'vitest';
import { startFakeKubeApi, type FakeKubeApi } from '../support/kube-api.ts';
import {
  KERBEROS_REALM,
  createClockOffsetEnv,
  startKerberosServer,
  startKerberosRealm,
  type KerberosRealm,
} from '../support/realm.ts';
import { describeWithPrerequisites } from '../support/requirements.ts';
import type { ServerGroupHandle } from '../support/server-group.ts';
import { spawnCli } from './cli-process.ts';
import { findAxeViolations } from './support/accessibility.ts';
import { startWebApp, type WebAppProcess } from './support/app.ts';
import {
  closeAppPages,
  captureScreenshotVariants,
  openAppPage,
  captureScreenshotOnFailure,
} from './support/browser.ts';
import { waitUntilConnected } from './support/workbench.ts';

const SAMPLES = join(import.meta.dirname, '../vectors/connection-files');

describeWithPrerequisites(
  ['chromium', 'java', 'zookeeper', 'kerberos', 'kubectl'],
  'Kerberos, Kubernetes and shared connections',
  () => {
    let realm: KerberosRealm;
    let server: ServerGroupHandle;
    let clockAheadServer: ServerGroupHandle;
    let kube: FakeKubeApi;
    let app: WebAppProcess;
    let page: Page;
    const portOf = ({ connectString }: ServerGroupHandle): number => Number(connectString.split(':')[1]);

    beforeAll(async () => {
      realm = await startKerberosRealm();
      realm.kinit('tickets', '2s');
      [server, clockAheadServer] = await Promise.all([
        startKerberosServer(realm),
        startKerberosServer(realm, {}, createClockOffsetEnv('+20m')),
      ]);
      kube = await startFakeKubeApi([portOf(server), portOf(server)]);
      cpSync(join(SAMPLES, 'prettyZoo.cfg'), realm.file('user/.prettyZoo/prettyZoo.cfg'));
      for (const [name, value] of Object.entries({
        ...realm.env,
        ...kube.env,
        HOME: realm.file('user'),
        ZOOSCOPE_PASSPHRASE: 'of them all',
      }))
        vi.stubEnv(name, value);
      const kerberos = { principal: null, keytab: null, serverPrincipal: null, configFile: null };
      app = await startWebApp(`localhost:${portOf(server)}`, {
        name: 'hadoop',
        access: { tls: null, sasl: null, ssh: null, addresses: [], kerberos },
      });
      const api = await app.api();
      const { untilMs } = await api.call('access.kerberosIdentity', kerberos);
      await vi.waitFor(() => expect(untilMs).toBeLessThan(Date.now() - 1_000), { timeout: 10_000 });
      ({ page } = await openAppPage(app.url, { height: 900 }));
    }, 120_000);
    afterAll(async () => {
      await closeAppPages();
      await app?.stop();
      kube?.stop();
      await Promise.all([server?.stopAll(), clockAheadServer?.stopAll(), realm?.stop()]);
      vi.unstubAllEnvs();
    });
    captureScreenshotOnFailure(() => page);

    const dialog = (): Locator => page.getByRole('dialog');
    const field = (label: string): Locator => dialog().getByLabel(label, { exact: true });
    const clickButton = (name: string | RegExp): Promise<void> =>
      page.getByRole('button', { name, exact: true }).last().click();

    async function expectConnectionTestResult(text: string): Promise<void> {
      await clickButton(/^Test/);
      await expect
        .poll(() => dialog().getByRole('region', { name: 'Test' }).innerText(), { timeout: 30_000 })
        .toContain(text);
    }

    test('reports an expired ticket, and connects after kinit', async () => {
      await page
        .getByText(/the Kerberos ticket has expired\. Run kinit/)
        .first()
        .waitFor();
      await captureScreenshotVariants(app, page, 'kerberos-expired');
      realm.kinit();
      await clickButton(/^Reconnect/);
      await waitUntilConnected(page);
      await expect.poll(() => page.getByRole('treeitem', { name: 'zookeeper' }).count(), { timeout: 20_000 }).toBe(1);
    });

    test('shows the principal of the ticket, and the connection test names each misconfiguration', async () => {
      await clickButton('Start page');
      await clickButton('New connection');
      await dialog().getByRole('radio', { name: 'Kerberos' }).click();
      await dialog().getByText(`Principal: anna@${KERBEROS_REALM} (ticket valid until`).waitFor();
      await field('Connection string').fill(`localhost:${portOf(clockAheadServer)}`);
      await expectConnectionTestResult('is 20 minutes ahead of this computer');
      await captureScreenshotVariants(app, page, 'kerberos-clock');
      await field('Connection string').fill(`localhost:${portOf(server)}`);
      await expectConnectionTestResult(`anna@${KERBEROS_REALM} (Kerberos)`);
      await clickButton('Change');
      await field('Server principal').fill('zookeeper/_HOST@WRONG.TEST');
      await expectConnectionTestResult('the realm WRONG.TEST is unknown');
      await clickButton('Use keytab…');
      await field('Keytab').fill('~/gone.keytab');
      await expectConnectionTestResult('cannot read the keytab ~/gone.keytab: no such file or folder');
    });

    test('discovers pods and connects to them with a keytab', async () => {
      rmSync(realm.file('tickets'));
      await field('Keytab').fill(realm.file('anna.keytab'));
      await field('Server principal').fill('zookeeper/localhost');
      await dialog().getByRole('radio', { name: 'Kubernetes' }).click();
      await dialog().getByRole('combobox', { name: 'Context' }).getByText('shop').waitFor();
      await field('Namespace').fill('vault');
      await clickButton('Find servers');
      await dialog().getByText('The Kubernetes cluster denied access').waitFor();
      await captureScreenshotVariants(app, page, 'kubernetes-refused');
      await field('Namespace').fill('orders');
      await clickButton('Find servers');
      await clickButton('zk:2181 (2 pods)');
      expect(await field('Connection string').inputValue()).toBe(
        'zk-0.zk-hs.orders.svc.cluster.local:2181,zk-1.zk-hs.orders.svc.cluster.local:2181',
      );
      kube.pods.set('zk-1', 'refuses');
      await expectConnectionTestResult('nothing in the pod is listening on localhost:2181');
      kube.pods.set('zk-1', portOf(server));
      await expectConnectionTestResult('Connection successful.');
      expect(await findAxeViolations(page)).toEqual([]);
      await captureScreenshotVariants(app, page, 'kubernetes-tested');
      await clickButton('Save and connect');
      await waitUntilConnected(page);
      await page.getByRole('treeitem', { name: 'zookeeper' }).waitFor();
    });

    test('previews PrettyZoo connections, and imports the selected ones with their passwords', async () => {
      await clickButton('Start page');
      await clickButton('Import connections…');
      await field('Or paste the file’s contents').fill('tickTime=2000');
      await dialog()
        .getByText(/no connections were found/)
        .waitFor();
      await captureScreenshotVariants(app, page, 'connections-import-failed');
      await clickButton('PrettyZoo on this computer');
      await dialog().getByRole('checkbox', { name: '本地开发' }).click();
      expect(await findAxeViolations(page)).toEqual([]);
      await captureScreenshotVariants(app, page, 'connections-import');
      const api = await app.api();
      expect(
        JSON.stringify(
          await api.call('connectionFiles.preview', { source: { installed: '~/.prettyZoo/prettyZoo.cfg' } }),
        ),
      ).not.toContain('secret');
      await clickButton('Import 2 connections');
      await page.getByRole('row', { name: /billing/ }).waitFor();
      await captureScreenshotVariants(app, page, 'connections-imported');
      expect((await api.call('profiles.list', {})).slice(2)).toMatchObject([
        { name: 'orders', keptSecrets: ['ssh'], auth: [{ hasSecret: true }] },
        { name: 'zk.billing.test:2181' },
      ]);
    });

    test('exports connections without passwords, and another user imports and uses them on the command line', async () => {
      await clickButton('Export connections…');
      await dialog().waitFor();
      await captureScreenshotVariants(app, page, 'connections-export');
      const [download] = await Promise.all([page.waitForEvent('download'), clickButton('Export 4 connections')]);
      const file = await download.path();
      expect(readFileSync(file, 'utf8')).not.toMatch(/secret/i);
      const runAsColleague = async (...args: readonly string[]): Promise<string> => {
        const run = spawnCli(realm.file('colleague'), args);
        expect(await run.ended, run.err()).toBe(0);
        return run.out();
      };
      expect((await runAsColleague('connections', 'import', file, '--dry-run')).match(/^would add/gm)).toHaveLength(4);
      expect((await runAsColleague('connections', 'import', file)).match(/^added/gm)).toHaveLength(4);
      expect((await runAsColleague('connections', 'import', file)).match(/^skipped/gm)).toHaveLength(4);
      expect(await runAsColleague('connections', 'export')).toBe(readFileSync(file, 'utf8'));
      realm.kinit();
      expect(await runAsColleague('find', '/zookeeper', '--name', 'quota', '--connection', 'hadoop')).toContain(
        '/zookeeper/quota',
      );
      const concurrentImport = spawnCli(app.home, ['connections', 'import', file]);
      expect([await concurrentImport.ended, concurrentImport.err()]).toEqual([
        1,
        expect.stringContaining('the Zooscope app is running'),
      ]);
    });
  },
);
