/**
 * Tests connecting to a production ensemble behind an SSH bastion. The servers require TLS and SASL, and the host names
 * in their certificates are verified. The test starts by pasting client settings, and ends by checking that no password
 * has leaked.
 */

import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Page } from 'playwright-core';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { NETTY_FACTORY_CONFIG, createPemStoreConfig, waitForOpenPort } from '../interop/connections/tls-support.ts';
import { startApacheStandalone } from '../support/apache.ts';
import { BASTION_KEY_PASSPHRASE, startBastion, type BastionServer } from '../support/bastion.ts';
import { TestCertificateAuthority, type TestCertificate } from '../support/certificates.ts';
import {
  readFilesRecursively,
  findPasswordLeaks,
  pollProcessArgsAndEnvironments,
  type CapturedOutput,
} from '../support/leaks.ts';
import { pickFreePort } from '../support/ports.ts';
import { createTemporaryDirectory } from '../support/process-guard.ts';
import { describeWithPrerequisites } from '../support/requirements.ts';
import type { ServerGroupHandle } from '../support/server-group.ts';
import { startWebApp, type WebAppProcess } from './support/app.ts';
import { captureScreenshotVariants, openAppPage, captureScreenshotOnFailure, type AppPage } from './support/browser.ts';
import { waitUntilConnected } from './support/workbench.ts';

const SERVER_HOST = 'zk-1.orders.internal';
const SASL_PASSWORD = 'of the orders';
const CLIENT_KEY_PASSWORD = 'of the key of alice';
const DIGEST_PASSWORD = 'of eve, typed later';
const VAULT_PASSPHRASE = 'of all the others';

describeWithPrerequisites(
  ['chromium', 'java', 'zookeeper', 'openssl', 'sshd'],
  'a production ensemble behind a bastion',
  () => {
    let bastion: BastionServer;
    let servers: ServerGroupHandle;
    let app: WebAppProcess;
    let opened: AppPage;
    let rootCa: TestCertificateAuthority;
    let alice: TestCertificate;
    let processes: ReturnType<typeof pollProcessArgsAndEnvironments>;
    /** The URLs that the page requested and the WebSocket frames that it received. */
    const pageTraffic: CapturedOutput[] = [];
    let securePort = 0;

    beforeAll(async () => {
      rootCa = new TestCertificateAuthority('/O=Orders/CN=Orders Root CA');
      alice = rootCa.issue({ subject: '/CN=alice', password: CLIENT_KEY_PASSWORD });
      const issuingCa = new TestCertificateAuthority('/O=Orders/CN=Orders Issuing CA', rootCa);
      const server = issuingCa.issue({ subject: `/CN=${SERVER_HOST}`, names: `DNS:${SERVER_HOST}`, days: 16 });
      writeFileSync(server.pemFile, `\n${issuingCa.own.certificate}`, { flag: 'a' });
      const jaas = join(createTemporaryDirectory('zooscope-jaas-'), 'jaas.conf');
      writeFileSync(
        jaas,
        `Server { org.apache.zookeeper.server.auth.DigestLoginModule required user_ann="${SASL_PASSWORD}"; };`,
      );
      securePort = await pickFreePort();
      const config = {
        ...NETTY_FACTORY_CONFIG,
        ...createPemStoreConfig(rootCa, server),
        secureClientPort: String(securePort),
        'ssl.clientAuth': 'none',
        'authProvider.1': 'org.apache.zookeeper.server.auth.SASLAuthenticationProvider',
      };
      [bastion, servers] = await Promise.all([
        startBastion(),
        startApacheStandalone({
          config,
          jvm: [`-Djava.security.auth.login.config=${jaas}`, '-Dzookeeper.sessionRequireClientSASLAuth=true'],
        }),
      ]);
      await waitForOpenPort('127.0.0.1', securePort);
      bastion.addHost('bastion', { key: 'locked', known: 'nothing' });
      process.env['ZOOSCOPE_SSH_CONFIG'] = bastion.configFile;
      process.env['ZOOSCOPE_PASSPHRASE'] = VAULT_PASSPHRASE;
      processes = pollProcessArgsAndEnvironments(/zooscope\.js serve/);
      app = await startWebApp(null);
      opened = await openAppPage(app.url, { height: 900 });
      const recordTraffic = (where: string, text: string | Buffer): void =>
        void pageTraffic.push({ where, bytes: Buffer.from(text) });
      opened.page.on('request', (request) => recordTraffic('an address', request.url()));
      opened.page.on('websocket', (socket) =>
        socket.on('framereceived', ({ payload }) => recordTraffic('what the page was sent', payload)),
      );
      // The WebSocket opened before the listeners above were added, so reload the page to record its traffic. First
      // wait until the page has rendered, because only then has it stored its login key.
      await opened.page.getByRole('button', { name: 'Start page' }).waitFor({ timeout: 60_000 });
      await opened.page.reload();
      await waitUntilConnected(opened.page);
    }, 120_000);
    afterAll(async () => {
      delete process.env['ZOOSCOPE_SSH_CONFIG'];
      delete process.env['ZOOSCOPE_PASSPHRASE'];
      await opened?.close();
      await app?.stop();
      await servers?.stopAll();
      await bastion?.stop();
    });
    captureScreenshotOnFailure(() => opened.page);

    /** Returns client properties and a JAAS section, as a colleague might send them. */
    const formatClientSettings = (): string =>
      [
        `zookeeper.connect=${SERVER_HOST}:${securePort}`,
        'zookeeper.ssl.client.enable=true',
        `zookeeper.ssl.truststore.location=${rootCa.own.certificateFile}`,
        `zookeeper.ssl.keystore.location=${alice.pemFile}`,
        `zookeeper.ssl.keystore.password=${CLIENT_KEY_PASSWORD}`,
        'group.id=orders',
        '',
        'Client {',
        '  org.apache.zookeeper.server.auth.DigestLoginModule required',
        '  username="ann"',
        `  password="${SASL_PASSWORD}";`,
        '};',
      ].join('\n');

    async function paste(page: Page, text: string): Promise<void> {
      await page.evaluate((copied) => navigator.clipboard.writeText(copied), text);
      await page.keyboard.press('ControlOrMeta+v');
    }

    test('connects and shows the tree from pasted client settings', async () => {
      const { page } = opened;
      await page.getByRole('button', { name: 'Start page' }).click();
      await page.getByRole('button', { name: 'New connection' }).first().click();
      const dialog = page.getByRole('dialog', { name: 'New connection' });
      await dialog.getByText('or paste or drop an application').waitFor();
      await dialog.getByLabel('Connection string', { exact: true }).fill('');
      await paste(page, formatClientSettings());
      await dialog
        .getByText(
          /Applied from the pasted text: 1 server, TLS, CA certificate, client certificate, SASL user ann, 2 passwords/,
        )
        .waitFor();
      expect(await dialog.getByLabel('Connection string', { exact: true }).inputValue()).toBe(
        `${SERVER_HOST}:${securePort}`,
      );
      await dialog.getByRole('radio', { name: 'Production' }).click();
      expect((await dialog.getByLabel('Name', { exact: true }).boundingBox())?.width).toBeGreaterThan(150);
      expect(await dialog.getByRole('checkbox', { name: 'Read-only' }).isChecked()).toBe(true);
      await dialog.getByRole('radio', { name: 'SSH' }).click();
      await dialog.getByLabel('SSH host').fill('bastion');
      await dialog.getByRole('button', { name: 'Advanced' }).click();
      await dialog.getByLabel('Host overrides').fill(`${SERVER_HOST} = 127.0.0.1`);
      await dialog.getByRole('button', { name: 'Test', exact: true }).click();

      await page.getByText(bastion.fingerprint).waitFor();
      await captureScreenshotVariants(app, page, 'production-host-key');
      await page.getByRole('button', { name: 'Trust and connect' }).click();
      await page.getByRole('textbox', { name: /^Passphrase for/ }).fill(BASTION_KEY_PASSPHRASE);
      await page.keyboard.press('Enter');
      await dialog.getByText('Connection successful.').waitFor({ timeout: 30_000 });
      await dialog.getByText('issued by Orders Issuing CA').waitFor();
      await captureScreenshotVariants(app, page, 'production-tested');
      await dialog.getByRole('button', { name: 'Save and connect' }).click();
      await waitUntilConnected(page);
      await page.getByRole('treeitem', { name: 'zookeeper' }).waitFor();
    });

    test('names each misconfiguration at the step where it occurs, and offers a fix', async () => {
      const { page } = opened;
      await page.getByRole('button', { name: 'Start page' }).click();
      await page.getByRole('row', { name: /orders/ }).click({ button: 'right' });
      await page.getByRole('menuitem', { name: 'Edit…' }).click();
      const dialog = page.getByRole('dialog', { name: 'Edit' });
      const steps = dialog.getByRole('region', { name: 'Test' });
      /**
       * Tests the connection with an invalid value in one field. Returns a function that restores the field's previous
       * value.
       */
      const testWithBadValue = async (
        field: string,
        text: string,
        expectedMessage: RegExp,
        name: string,
      ): Promise<() => Promise<void>> => {
        const input = dialog.getByLabel(field, { exact: true }).last();
        const before = await input.inputValue();
        await input.fill(text);
        await dialog.getByRole('button', { name: /^Test/ }).click();
        await steps.getByText(expectedMessage).first().waitFor();
        await captureScreenshotVariants(app, page, `mistake-${name}`);
        return () => input.fill(before);
      };
      const changed = bastion.addHost('changed', { known: 'other' });
      await (
        await testWithBadValue('SSH host', changed, /The SSH host key has changed/, 'host-key')
      )();
      await (
        await testWithBadValue('Password', 'of somebody else', /password/, 'login')
      )();
      await testWithBadValue(
        'CA certificate',
        new TestCertificateAuthority().own.certificateFile,
        /is not signed by a trusted CA/,
        'authority',
      );
      await dialog.getByRole('button', { name: `Accept for ${SERVER_HOST}:${securePort}` }).click();
      await dialog.getByRole('button', { name: /^Test/ }).click();
      await steps.getByText('using a certificate exception').waitFor();
      await steps.getByText('Connected with a warning.').waitFor();
      await captureScreenshotVariants(app, page, 'mistake-accepted');
      // Remove the exception that was just granted for the server's certificate. Then save the connection while it
      // still trusts the wrong CA.
      await dialog
        .getByRole('button', { name: `Remove certificate exception for ${SERVER_HOST}:${securePort}` })
        .click();
      await dialog.getByRole('button', { name: 'Save and connect' }).click();
      const banner = page
        .getByRole('alert')
        .filter({ hasText: 'is not signed by a trusted CA' })
        .or(page.getByRole('alert').filter({ hasText: 'which is not a trusted CA' }));
      await banner.getByRole('button', { name: 'Reconnect' }).waitFor();
      expect(await banner.textContent()).not.toMatch(/cannot be reached|unreachable/);
      await captureScreenshotVariants(app, page, 'mistake-opened');
      await banner.getByRole('button', { name: 'Edit connection…' }).click();
      await dialog.getByLabel('CA certificate').fill(rootCa.own.certificateFile);
      await dialog.getByRole('button', { name: 'Save and connect' }).click();
      await waitUntilConnected(page);
      await page.getByRole('treeitem', { name: 'zookeeper' }).waitFor();
    });

    test('leaks no password to a file, a log, a URL, the process list or the page', async () => {
      const { page } = opened;
      const api = await app.api();
      const [profile] = (await api.call('profiles.list', {})).filter(({ connectString }) =>
        connectString.startsWith(SERVER_HOST),
      );
      const [connection] = (await api.call('connections.list', {})).filter(
        ({ profileId }) => profileId === profile?.id,
      );
      const { connectionId } = connection as { connectionId: string };
      await api.call('profiles.save', {
        ...(profile as NonNullable<typeof profile>),
        readOnly: false,
        auth: [{ id: null, scheme: 'digest', user: 'eve', secret: DIGEST_PASSWORD }],
      });
      await api.call('connections.addAuth', { connectionId, scheme: 'digest', user: 'eve', secret: DIGEST_PASSWORD });
      const data = new TextEncoder().encode('x');
      await api.call('node.create', {
        connectionId,
        path: '/kept',
        kind: 'persistent',
        data,
        acl: null,
        ttlMs: null,
        parents: false,
      });
      await api.call('node.write', { connectionId, path: '/kept', data, version: 0 });
      const { file } = await api.call('files.suggestName', { connectionId, path: '/kept' });
      const { jobId } = await api.call('jobs.read', {
        work: {
          kind: 'export',
          connectionId,
          path: '/kept',
          file,
          compression: 'gzip',
          overwriteFile: false,
          ephemerals: false,
          acl: true,
        },
        dryRun: false,
      });
      await expect
        .poll(async () => (await api.call('jobs.list', {})).find((job) => job.jobId === jobId)?.state, {
          timeout: 15_000,
        })
        .toBe('done');
      const requests = await api.call('requests.history', { connectionId, afterSeq: 0 });
      expect(requests.length).toBeGreaterThan(3);
      const pageState = await page.evaluate(() =>
        JSON.stringify([document.documentElement.outerHTML, { ...localStorage }, { ...sessionStorage }, location.href]),
      );
      // Stop the app first, because its files are complete only after it has exited.
      await app.end();

      const files = readFilesRecursively(app.home);
      expect(files.map(({ where }) => where.replace(app.home, ''))).toEqual(
        expect.arrayContaining([
          expect.stringMatching(/^.secrets/),
          expect.stringMatching(/^.profiles/),
          expect.stringMatching(/^.history/),
        ]),
      );
      const processTraces = processes.stop();
      expect(processTraces.map(({ where }) => where)).toContainEqual(
        expect.stringMatching(/^the environment of \S*ssh /),
      );
      const allTraces = [
        ...files,
        ...pageTraffic,
        ...processTraces,
        { where: 'the page', bytes: Buffer.from(pageState) },
        { where: 'what was printed', bytes: Buffer.from(app.getOutput()) },
      ];
      // First prove that the leak search works. The host name is not secret, so the search must find it in each source
      // listed below.
      const hostNameMatches = findPasswordLeaks([SERVER_HOST], allTraces).join('\n');
      for (const where of ['profiles.json', 'exports', 'what the page was sent', 'the page'])
        expect(hostNameMatches).toContain(where);
      expect(
        findPasswordLeaks(
          [SASL_PASSWORD, CLIENT_KEY_PASSWORD, DIGEST_PASSWORD, VAULT_PASSPHRASE, BASTION_KEY_PASSPHRASE],
          allTraces,
        ),
      ).toStrictEqual([]);
    });
  },
);
