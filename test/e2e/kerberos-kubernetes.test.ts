/** Kerberos and Kubernetes in the connection dialog, and connections that come from a file and go to a colleague. */

import { cpSync, readFileSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import type { Locator, Page } from 'playwright-core';
import { afterAll, beforeAll, expect, test, vi } from 'vitest';
import { startKubeApi, type KubeApi } from '../support/kube-api.ts';
import { REALM, shiftedClock, startKerberosServer, startRealm, type Realm } from '../support/realm.ts';
import { describeWith } from '../support/requirements.ts';
import type { ServersHandle } from '../support/server-group.ts';
import { zooscope } from './hosts-support.ts';
import { axeFindings } from './support/accessible.ts';
import { startApp, type WebApp } from './support/app.ts';
import { closePages, gallery, openPage, shotWhenFailed } from './support/browser.ts';
import { isConnected } from './support/workbench.ts';

const SAMPLES = join(import.meta.dirname, '../vectors/connection-files');

describeWith(
  ['chromium', 'java', 'zookeeper', 'kerberos', 'kubectl'],
  'Kerberos, Kubernetes and shared connections',
  () => {
    let realm: Realm;
    let server: ServersHandle;
    let ahead: ServersHandle;
    let kube: KubeApi;
    let app: WebApp;
    let page: Page;
    const portOf = ({ connectString }: ServersHandle): number => Number(connectString.split(':')[1]);

    beforeAll(async () => {
      realm = await startRealm();
      realm.kinit('tickets', '2s');
      [server, ahead] = await Promise.all([
        startKerberosServer(realm),
        startKerberosServer(realm, {}, shiftedClock('+20m')),
      ]);
      kube = await startKubeApi([portOf(server), portOf(server)]);
      cpSync(join(SAMPLES, 'prettyZoo.cfg'), realm.file('user/.prettyZoo/prettyZoo.cfg'));
      for (const [name, value] of Object.entries({
        ...realm.env,
        ...kube.env,
        HOME: realm.file('user'),
        ZOOSCOPE_PASSPHRASE: 'of them all',
      }))
        vi.stubEnv(name, value);
      const kerberos = { principal: null, keytab: null, serverPrincipal: null, configFile: null };
      app = await startApp(`localhost:${portOf(server)}`, {
        name: 'hadoop',
        access: { tls: null, sasl: null, ssh: null, addresses: [], kerberos },
      });
      const api = await app.api();
      const { untilMs } = await api.call('access.kerberosIdentity', kerberos);
      await vi.waitFor(() => expect(untilMs).toBeLessThan(Date.now() - 1_000), { timeout: 10_000 });
      ({ page } = await openPage(app.url, { height: 900 }));
    }, 120_000);
    afterAll(async () => {
      await closePages();
      await app?.stop();
      kube?.stop();
      await Promise.all([server?.stopAll(), ahead?.stopAll(), realm?.stop()]);
      vi.unstubAllEnvs();
    });
    shotWhenFailed(() => page);

    const dialog = (): Locator => page.getByRole('dialog');
    const field = (label: string): Locator => dialog().getByLabel(label, { exact: true });
    const press = (name: string | RegExp): Promise<void> =>
      page.getByRole('button', { name, exact: true }).last().click();

    async function testSays(text: string): Promise<void> {
      await press(/^Test/);
      await expect
        .poll(() => dialog().getByRole('region', { name: 'Test' }).innerText(), { timeout: 30_000 })
        .toContain(text);
    }

    test('a ticket that has expired is named; after kinit the connection opens', async () => {
      await page
        .getByText(/the Kerberos ticket has expired: run kinit/)
        .first()
        .waitFor();
      await gallery(app, page, 'kerberos-expired');
      realm.kinit();
      await press(/^Reopen/);
      await isConnected(page);
      await expect.poll(() => page.getByRole('treeitem', { name: 'zookeeper' }).count(), { timeout: 20_000 }).toBe(1);
    });

    test('the dialog says whose ticket there is, and its test names each mistake', async () => {
      await press('Start page');
      await press('New connection');
      await dialog().getByRole('radio', { name: 'Kerberos' }).click();
      await dialog().getByText(`As anna@${REALM}, ticket valid until`).waitFor();
      await field('Servers').fill(`localhost:${portOf(ahead)}`);
      await testSays('is 20 minutes ahead of this computer');
      await gallery(app, page, 'kerberos-clock');
      await field('Servers').fill(`localhost:${portOf(server)}`);
      await testSays(`anna@${REALM}, by Kerberos`);
      await press('Change');
      await field('Server principal').fill('zookeeper/_HOST@WRONG.TEST');
      await testSays('the realm WRONG.TEST is not known');
      await press('Use a keytab…');
      await field('Keytab').fill('~/gone.keytab');
      await testSays('the keytab ~/gone.keytab cannot be read: there is no such file');
    });

    test('pods are found, and reached with a keytab', async () => {
      rmSync(realm.file('tickets'));
      await field('Keytab').fill(realm.file('anna.keytab'));
      await field('Server principal').fill('zookeeper/localhost');
      await dialog().getByRole('radio', { name: 'Kubernetes' }).click();
      await dialog().getByRole('combobox', { name: 'Context' }).getByText('shop').waitFor();
      await field('Namespace').fill('vault');
      await press('Find servers');
      await dialog().getByText('The cluster refused').waitFor();
      await gallery(app, page, 'kubernetes-refused');
      await field('Namespace').fill('orders');
      await press('Find servers');
      await press('2 pods of zk:2181');
      expect(await field('Servers').inputValue()).toBe(
        'zk-0.zk-hs.orders.svc.cluster.local:2181,zk-1.zk-hs.orders.svc.cluster.local:2181',
      );
      kube.pods.set('zk-1', 'refuses');
      await testSays('nothing in the pod listens on port 2181');
      kube.pods.set('zk-1', portOf(server));
      await testSays('Everything works.');
      expect(await axeFindings(page)).toEqual([]);
      await gallery(app, page, 'kubernetes-tested');
      await press('Save and open');
      await isConnected(page);
      await page.getByRole('treeitem', { name: 'zookeeper' }).waitFor();
    });

    test('the connections of PrettyZoo are shown, chosen, and saved with their passwords', async () => {
      await press('Start page');
      await press('Import connections…');
      await field('Or paste its text').fill('tickTime=2000');
      await dialog()
        .getByText(/no connections were found/)
        .waitFor();
      await gallery(app, page, 'connections-import-failed');
      await press('PrettyZoo on this computer');
      await dialog().getByRole('checkbox', { name: '本地开发' }).click();
      expect(await axeFindings(page)).toEqual([]);
      await gallery(app, page, 'connections-import');
      const api = await app.api();
      expect(
        JSON.stringify(
          await api.call('connectionFiles.preview', { source: { installed: '~/.prettyZoo/prettyZoo.cfg' } }),
        ),
      ).not.toContain('secret');
      await press('Import 2 connections');
      await page.getByRole('row', { name: /billing/ }).waitFor();
      await gallery(app, page, 'connections-imported');
      expect((await api.call('profiles.list', {})).slice(2)).toMatchObject([
        { name: 'orders', keptSecrets: ['ssh'], auth: [{ hasSecret: true }] },
        { name: 'zk.billing.test:2181' },
      ]);
    });

    test('an export has no passwords, and a colleague connects by it on the command line', async () => {
      await press('Export connections…');
      await dialog().waitFor();
      await gallery(app, page, 'connections-export');
      const [download] = await Promise.all([page.waitForEvent('download'), press('Export 4 connections')]);
      const file = await download.path();
      expect(readFileSync(file, 'utf8')).not.toMatch(/secret/i);
      const colleague = async (...args: readonly string[]): Promise<string> => {
        const run = zooscope(realm.file('colleague'), args);
        expect(await run.ended, run.err()).toBe(0);
        return run.out();
      };
      expect((await colleague('connections', 'import', file, '--dry-run')).match(/^would add/gm)).toHaveLength(4);
      expect((await colleague('connections', 'import', file)).match(/^added/gm)).toHaveLength(4);
      expect((await colleague('connections', 'import', file)).match(/^skipped/gm)).toHaveLength(4);
      expect(await colleague('connections', 'export')).toBe(readFileSync(file, 'utf8'));
      realm.kinit();
      expect(await colleague('find', '/zookeeper', '--name', 'quota', '--connection', 'hadoop')).toContain(
        '/zookeeper/quota',
      );
      const beside = zooscope(app.home, ['connections', 'import', file]);
      expect([await beside.ended, beside.err()]).toEqual([1, expect.stringContaining('Zooscope is running')]);
    });
  },
);
