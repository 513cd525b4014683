/**
 * The way to a production ensemble, as a person goes it: only port 22 of a bastion is open, the servers behind it demand
 * TLS and a login, and their certificates name the servers. From a colleague's pasted text to the tree; and of all the
 * passwords on that way, none stands where it should not.
 */

import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Page } from 'playwright-core';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { NETTY, pemStores, portOpens } from '../interop/tls-support.ts';
import { startApacheStandalone } from '../support/apache.ts';
import { PASSPHRASE, startBastion, type BastionServer } from '../support/bastion.ts';
import { Authority, type Certificate } from '../support/certificates.ts';
import { filesBelow, leaksIn, watchProcesses, type Trace } from '../support/leaks.ts';
import { freePort } from '../support/ports.ts';
import { temporaryDirectory } from '../support/process-guard.ts';
import { describeWith } from '../support/requirements.ts';
import type { ServersHandle } from '../support/server-group.ts';
import { startApp, type WebApp } from './support/app.ts';
import { gallery, openPage, shotWhenFailed, type OpenPage } from './support/browser.ts';
import { isConnected } from './support/workbench.ts';

const NAME = 'zk-1.orders.internal';
const ANN = 'of the orders';
const KEY = 'of the key of alice';
const EVE = 'of eve, typed later';
const VAULT = 'of all the others';

describeWith(['chromium', 'java', 'zookeeper', 'openssl', 'sshd'], 'a production ensemble behind a bastion', () => {
  let bastion: BastionServer;
  let servers: ServersHandle;
  let app: WebApp;
  let open: OpenPage;
  let authority: Authority;
  let alice: Certificate;
  let processes: ReturnType<typeof watchProcesses>;
  /** What the page was sent, and from where it was loaded. */
  const sent: Trace[] = [];
  let securePort = 0;

  beforeAll(async () => {
    authority = new Authority('/O=Orders/CN=Orders Root CA');
    alice = authority.issue({ subject: '/CN=alice', password: KEY });
    const issuing = new Authority('/O=Orders/CN=Orders Issuing CA', authority);
    const server = issuing.issue({ subject: `/CN=${NAME}`, names: `DNS:${NAME}`, days: 16 });
    writeFileSync(server.pemFile, `\n${issuing.own.certificate}`, { flag: 'a' });
    const jaas = join(temporaryDirectory('zooscope-jaas-'), 'jaas.conf');
    writeFileSync(jaas, `Server { org.apache.zookeeper.server.auth.DigestLoginModule required user_ann="${ANN}"; };`);
    securePort = await freePort();
    const config = {
      ...NETTY,
      ...pemStores(authority, server),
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
    await portOpens('127.0.0.1', securePort);
    bastion.host('bastion', { key: 'locked', known: 'nothing' });
    process.env['ZOOSCOPE_SSH_CONFIG'] = bastion.configFile;
    process.env['ZOOSCOPE_PASSPHRASE'] = VAULT;
    processes = watchProcesses(/zooscope\.js serve/);
    app = await startApp(null);
    open = await openPage(app.url, { height: 900 });
    const note = (where: string, text: string | Buffer): void => void sent.push({ where, bytes: Buffer.from(text) });
    open.page.on('request', (request) => note('an address', request.url()));
    open.page.on('websocket', (socket) =>
      socket.on('framereceived', ({ payload }) => note('what the page was sent', payload)),
    );
    // With its key, which it has when it shows something.
    await open.page.getByRole('button', { name: 'Start page' }).waitFor({ timeout: 60_000 });
    await open.page.reload();
  }, 120_000);
  afterAll(async () => {
    delete process.env['ZOOSCOPE_SSH_CONFIG'];
    delete process.env['ZOOSCOPE_PASSPHRASE'];
    await open?.close();
    await app?.stop();
    await servers?.stopAll();
    await bastion?.stop();
  });
  shotWhenFailed(() => open.page);

  /** What somebody sends who has the settings of a client at hand. */
  const message = (): string =>
    [
      `zookeeper.connect=${NAME}:${securePort}`,
      'zookeeper.ssl.client.enable=true',
      `zookeeper.ssl.truststore.location=${authority.own.certificateFile}`,
      `zookeeper.ssl.keystore.location=${alice.pemFile}`,
      `zookeeper.ssl.keystore.password=${KEY}`,
      'group.id=orders',
      '',
      'Client {',
      '  org.apache.zookeeper.server.auth.DigestLoginModule required',
      '  username="ann"',
      `  password="${ANN}";`,
      '};',
    ].join('\n');

  async function paste(page: Page, text: string): Promise<void> {
    await page.evaluate((copied) => navigator.clipboard.writeText(copied), text);
    await page.keyboard.press('ControlOrMeta+v');
  }

  test('from a pasted text to the tree', async () => {
    const { page } = open;
    await page.getByRole('button', { name: 'Start page' }).click();
    await page.getByRole('button', { name: 'New connection' }).first().click();
    const dialog = page.getByRole('dialog', { name: 'New connection' });
    await dialog.getByText('or paste a client’s settings').waitFor();
    await dialog.getByLabel('Servers', { exact: true }).fill('');
    await paste(page, message());
    await dialog
      .getByText(
        /Taken from what you pasted: 1 server, TLS, trusted authorities, a certificate, the login of ann, 2 passwords/,
      )
      .waitFor();
    expect(await dialog.getByLabel('Servers', { exact: true }).inputValue()).toBe(`${NAME}:${securePort}`);
    await dialog.getByRole('radio', { name: 'Production' }).click();
    expect(await dialog.getByRole('checkbox', { name: 'Read-only' }).isChecked()).toBe(true);
    await dialog.getByRole('radio', { name: 'SSH' }).click();
    await dialog.getByLabel('SSH host').fill('bastion');
    await dialog.getByRole('button', { name: 'Advanced' }).click();
    await dialog.getByLabel('Addresses of servers').fill(`${NAME} = 127.0.0.1`);
    await dialog.getByRole('button', { name: 'Test', exact: true }).click();

    await page.getByText(bastion.fingerprint).waitFor();
    await gallery(app, page, 'production-host-key');
    await page.getByRole('button', { name: 'Trust it and connect' }).click();
    await page.getByRole('textbox', { name: /^Passphrase of/ }).fill(PASSPHRASE);
    await page.keyboard.press('Enter');
    await dialog.getByText('Everything works.').waitFor({ timeout: 30_000 });
    await dialog.getByText('signed by Orders Issuing CA').waitFor();
    await gallery(app, page, 'production-tested');
    await dialog.getByRole('button', { name: 'Save and open' }).click();
    await isConnected(page);
    await page.getByRole('treeitem', { name: 'zookeeper' }).waitFor();
  });

  test('mistakes on the way are named where they are made, with the way on', async () => {
    const { page } = open;
    await page.getByRole('button', { name: 'Start page' }).click();
    await page.getByRole('row', { name: /orders/ }).click({ button: 'right' });
    await page.getByRole('menuitem', { name: 'Edit…' }).click();
    const dialog = page.getByRole('dialog', { name: 'Edit' });
    const steps = dialog.getByRole('region', { name: 'Test' });
    /** @returns puts it right again */
    const tried = async (field: string, text: string, told: RegExp, name: string): Promise<() => Promise<void>> => {
      const input = dialog.getByLabel(field, { exact: true }).last();
      const before = await input.inputValue();
      await input.fill(text);
      await dialog.getByRole('button', { name: /^Test/ }).click();
      await steps.getByText(told).first().waitFor();
      await gallery(app, page, `mistake-${name}`);
      return () => input.fill(before);
    };
    const changed = bastion.host('changed', { known: 'other' });
    await (
      await tried('SSH host', changed, /The key of the SSH host has changed/, 'host-key')
    )();
    await (
      await tried('Password', 'of somebody else', /password/, 'login')
    )();
    await tried(
      'Trusted authorities',
      new Authority().own.certificateFile,
      /Nobody you trust has signed it/,
      'authority',
    );
    await dialog.getByRole('button', { name: `Accept for ${NAME}:${securePort}` }).click();
    await dialog.getByRole('button', { name: /^Test/ }).click();
    await steps.getByText('with a certificate that you accepted').waitFor();
    await steps.getByText('It works, with a warning.').waitFor();
    await gallery(app, page, 'mistake-accepted');
    // Taken back, and saved with a mistake.
    await dialog.getByRole('button', { name: `No longer accept the certificate of ${NAME}:${securePort}` }).click();
    await dialog.getByRole('button', { name: 'Save and open' }).click();
    const banner = page
      .getByRole('alert')
      .filter({ hasText: 'Nobody you trust has signed it' })
      .or(page.getByRole('alert').filter({ hasText: 'is not trusted' }));
    await banner.getByRole('button', { name: 'Reopen' }).waitFor();
    expect(await banner.textContent()).not.toContain('cannot be reached');
    await gallery(app, page, 'mistake-opened');
    await banner.getByRole('button', { name: 'Edit the connection…' }).click();
    await dialog.getByLabel('Trusted authorities').fill(authority.own.certificateFile);
    await dialog.getByRole('button', { name: 'Save and open' }).click();
    await isConnected(page);
    await page.getByRole('treeitem', { name: 'zookeeper' }).waitFor();
  });

  test('no password stands in a file, a log, an address, the list of processes or the page', async () => {
    const { page } = open;
    const api = await app.api();
    const [profile] = (await api.call('profiles.list', {})).filter(({ connectString }) =>
      connectString.startsWith(NAME),
    );
    const [connection] = (await api.call('connections.list', {})).filter(({ profileId }) => profileId === profile?.id);
    const { connectionId } = connection as { connectionId: string };
    await api.call('profiles.save', {
      ...(profile as NonNullable<typeof profile>),
      readOnly: false,
      auth: [{ id: null, scheme: 'digest', user: 'eve', secret: EVE }],
    });
    await api.call('connections.addAuth', { connectionId, scheme: 'digest', user: 'eve', secret: EVE });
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
    const shown = await page.evaluate(() =>
      JSON.stringify([document.documentElement.outerHTML, { ...localStorage }, { ...sessionStorage }, location.href]),
    );
    // Seen from outside, for the files are whole once it has ended.
    await app.end();

    const files = filesBelow(app.home);
    expect(files.map(({ where }) => where.replace(app.home, ''))).toEqual(
      expect.arrayContaining([
        expect.stringMatching(/^.secrets/),
        expect.stringMatching(/^.profiles/),
        expect.stringMatching(/^.history/),
      ]),
    );
    const processTraces = processes.seen();
    expect(processTraces.map(({ where }) => where)).toContainEqual(
      expect.stringMatching(/^the environment of \S*ssh /),
    );
    const everything = [
      ...files,
      ...sent,
      ...processTraces,
      { where: 'the page', bytes: Buffer.from(shown) },
      { where: 'what was printed', bytes: Buffer.from(app.printed()) },
    ];
    // What may be known is found in each of them.
    const known = leaksIn([NAME], everything).join('\n');
    for (const where of ['profiles.json', 'exports', 'what the page was sent', 'the page'])
      expect(known).toContain(where);
    expect(leaksIn([ANN, KEY, EVE, VAULT, PASSPHRASE], everything)).toStrictEqual([]);
  });
});
