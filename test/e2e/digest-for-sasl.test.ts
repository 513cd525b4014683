/** Tests what a user of an Apache server with SASL is told when a login or a write is refused. */

import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Page } from 'playwright-core';
import { expect, onTestFinished, test } from 'vitest';
import { startApacheStandalone } from '../support/apache.ts';
import { createTemporaryDirectory } from '../support/process-guard.ts';
import { describeWithPrerequisites } from '../support/requirements.ts';
import { spawnCli } from './cli-process.ts';
import { startWebApp } from './support/app.ts';
import { captureScreenshotOnFailure, captureScreenshotVariants, openAppPage } from './support/browser.ts';
import {
  fillConnectionDialog,
  getSaveButton,
  getTreeRow,
  navigateToNode,
  pasteIntoEditor,
  waitForEditorText,
} from './support/workbench.ts';
import type { ProfileDraft } from '#app/connections/contract/connections.ts';
import type { LogReport } from '#features/log-analysis/contract/report.ts';

const PASSWORD = 'open:sesame:';
const AS_DIGEST = ['--auth', `digest:ann:${PASSWORD}`];

const startSaslServer = async (...jvm: string[]): Promise<string> => (await startSaslServers(jvm)).connectString;

async function startSaslServers(jvm: readonly string[]) {
  const jaas = join(createTemporaryDirectory(), 'jaas.conf');
  writeFileSync(
    jaas,
    `Server { org.apache.zookeeper.server.auth.DigestLoginModule required user_ann="${PASSWORD}"; };`,
  );
  const servers = await startApacheStandalone({
    config: { 'authProvider.1': 'org.apache.zookeeper.server.auth.SASLAuthenticationProvider' },
    jvm: [`-Djava.security.auth.login.config=${jaas}`, ...jvm],
  });
  onTestFinished(() => servers.stopAll());
  return servers;
}

async function runCliIn(home: string, ...args: string[]) {
  const run = spawnCli(home, args, { ZOOSCOPE_SASL_PASSWORD: PASSWORD });
  return { code: await run.ended, err: run.err(), out: run.out() };
}

const runCli = (...args: string[]) => runCliIn(createTemporaryDirectory(), ...args);

async function diagnose(log: string): Promise<string> {
  const file = join(createTemporaryDirectory(), 'zookeeper.log');
  writeFileSync(file, log);
  return (await runCli('diagnose', file, '--json')).out;
}

describeWithPrerequisites(['chromium', 'java', 'zookeeper'], 'a SASL user with digest credentials', () => {
  let page: Page;
  captureScreenshotOnFailure(() => page);

  async function openWindow(connectString: string, profile: Partial<ProfileDraft>) {
    const app = await startWebApp(connectString, profile);
    onTestFinished(() => app.stop());
    const opened = await openAppPage(app.url);
    onTestFinished(() => opened.close());
    ({ page } = opened);
    return app;
  }

  const openAsDigestUser = (connectString: string) =>
    openWindow(connectString, { auth: [{ id: null, scheme: 'digest', user: 'ann', secret: PASSWORD }] });

  async function openAsSaslUser(connectString: string, password: string, screenshot: string, expected: string) {
    const access = { tls: null, sasl: { mechanism: 'DIGEST-MD5' as const, user: 'ann' }, ssh: null, addresses: [] };
    const app = await openWindow(connectString, { access, accessSecrets: { sasl: password } });
    await page.getByText(expected).first().waitFor();
    await captureScreenshotVariants(app, page, screenshot);
  }

  async function acceptSwitch(): Promise<void> {
    await page.getByRole('button', { name: 'Switch to SASL…' }).last().click();
    const dialog = page.getByRole('dialog', { name: 'Edit connection' });
    await dialog.getByRole('radio', { name: 'SASL', checked: true }).waitFor();
    await dialog.getByRole('button', { name: 'Test' }).click();
    await dialog.getByText('ann (SASL DIGEST-MD5)').waitFor();
    await dialog.getByRole('button', { name: 'Save and connect' }).click();
  }

  test('learns that an ACL names a SASL user, and switches without typing the password again', async () => {
    const servers = await startSaslServer();
    const setUp =
      'create /app a world:anyone:r,sasl:ann:cdrwa; create /app/data gold sasl:ann:cdrwa; setAcl / world:anyone:r,sasl:ann:cdrwa';
    expect(await runCli('sh', servers, '--sasl', 'ann', '-c', setUp)).toMatchObject({ code: 0 });
    expect(await runCli('sh', servers, ...AS_DIGEST, '-c', 'get /app/data')).toMatchObject({
      code: 1,
      err: expect.stringMatching(/The ACL of \/app names the SASL user ann\..*--sasl USER/),
    });

    const app = await openAsDigestUser(servers);
    await navigateToNode(page, '/app');
    await waitForEditorText(page, '/app', 'a');
    await pasteIntoEditor(page, '/app', 'b');
    await getSaveButton(page, '/app').click();
    await page.getByRole('alert').getByRole('button', { name: 'Switch to SASL…' }).waitFor();
    await captureScreenshotVariants(app, page, 'sasl-denied-write');
    await navigateToNode(page, '/app/data');
    await page.getByText('The ACL of /app names the SASL user ann').waitFor();
    await captureScreenshotVariants(app, page, 'sasl-denied-read');
    await page.getByRole('button', { name: 'Add credentials…' }).click();
    const addition = page.getByRole('dialog', { name: 'Add credentials' });
    await addition.getByLabel('Password', { exact: true }).fill(PASSWORD);
    await page.keyboard.press('Enter');
    await addition.getByText('names the SASL user ann').waitFor();
    await captureScreenshotVariants(app, page, 'sasl-add-credentials');
    await addition.getByRole('button', { name: 'Cancel' }).click();
    await acceptSwitch();
    await waitForEditorText(page, '/app/data', 'gold');
    const [profile] = await (await app.api()).call('profiles.list', {});
    expect(profile).toMatchObject({ auth: [], keptSecrets: ['sasl'] });

    await page.getByRole('button', { name: 'Start page' }).click();
    const dialog = await fillConnectionDialog(page, {
      name: 'b',
      connectString: servers,
      user: 'ann',
      password: PASSWORD,
    });
    await dialog.getByRole('button', { name: 'Test' }).click();
    await dialog.getByText('names ann as a SASL user').waitFor();
    await captureScreenshotVariants(app, page, 'sasl-connection-test');
    await dialog.getByRole('button', { name: 'Switch to SASL' }).click();
    await dialog.getByText('ann (SASL DIGEST-MD5)').waitFor();
  });

  test('learns from the login and from the log that FIPS mode has refused the right password', async () => {
    const { connectString, servers } = await startSaslServers(['-Dzookeeper.fips-mode=true']);
    await runCli('ls', connectString, '/');
    expect(servers[0]!.log()).toContain('FIPS mode is enabled');
    expect(JSON.parse(await diagnose(servers[0]!.log())), 'no login was refused').toMatchObject({ incidents: [] });

    const { err } = await runCli('ls', connectString, '/', '--sasl', 'ann');
    expect(err).toContain('zookeeper.fips-mode=false');
    expect(err).not.toContain('Check the user name and password');
    const report = JSON.parse(await diagnose(servers[0]!.log())) as LogReport;
    expect(JSON.stringify(report.incidents)).toContain('zookeeper.fips-mode=false');
    expect(report).toMatchObject({ incidents: [{ cause: 'sasl-failure', confidence: 'high' }], unexplainedErrors: [] });

    await openAsSaslUser(connectString, PASSWORD, 'sasl-fips-mode', 'The password was not checked');
    expect(await page.getByText('Correct the credentials').count()).toBe(0);
  });

  test('is told to check a password that really is wrong, and nothing about FIPS mode', async () => {
    const { connectString, servers } = await startSaslServers([]);
    const { err } = await runCli('ls', connectString, '/', '--sasl', 'bob');
    expect(err).toContain('Check the user name and password');
    await openAsSaslUser(connectString, 'wrong', 'sasl-wrong-password', 'Correct the credentials');
    const out = await diagnose(servers[0]!.log());
    expect(JSON.parse(out)).toMatchObject({ incidents: [{ cause: 'sasl-failure' }], unexplainedErrors: [] });
    expect(err + out + (await page.locator('body').innerText())).not.toMatch(/fips.mode/i);
  });

  test('learns who may write, from a command, a job, an undo and the window', async () => {
    const servers = await startSaslServer();
    const home = createTemporaryDirectory();
    const run = async (...args: string[]) => {
      const { err, out } = await runCliIn(home, ...args);
      return err + out;
    };
    await run('sh', servers, '-c', 'create /index a; create /index/x; create /source b');
    const undoId = /"undoId":"(\w+)"/.exec(await run('set', servers, '/index', 'c', '--json'))?.[1] ?? '';
    await run('sh', servers, '-c', 'setAcl /index world:anyone:r,sasl:indexer:cdw,ip:10.0.0.0/8:w');
    const writers = 'The ACL of /index grants WRITE only to sasl:indexer, ip:10.0.0.0/8.';
    const denied = await run('set', servers, '/index', 'd');
    expect(denied).toContain(`${writers} This session is identified as ip:127.0.0.1.`);
    expect(denied).not.toContain('digest');
    expect(await run('undo', undoId)).toContain(writers);
    expect(await run('copy', servers, '/source', servers, '/index/y')).toContain('grants CREATE only to sasl:indexer.');
    expect(await run('copy', servers, '/source', servers, '/index/y', '--json')).toContain(
      '"denials":["The ACL of /index grants CREATE only to sasl:indexer.',
    );
    const deletion = await run('sh', servers, '--yes', '-c', 'deleteall /index/x');
    expect(deletion).toContain('grants DELETE only to sasl:indexer.');

    const app = await openAsDigestUser(servers);
    await navigateToNode(page, '/index');
    await waitForEditorText(page, '/index', 'c');
    await pasteIntoEditor(page, '/index', 'e');
    await getSaveButton(page, '/index').click();
    const alert = page.getByRole('alert').filter({ hasText: writers });
    await alert.getByText(/identified as .*digest:ann[,.]/).waitFor();
    expect(await alert.getByRole('button', { name: 'Add credentials…' }).count()).toBe(0);
    await captureScreenshotVariants(app, page, 'denied-write-explained');
  });

  test('learns that the server requires a login, and switches from the banner', async () => {
    const servers = await startSaslServer('-Dzookeeper.sessionRequireClientSASLAuth=true');
    expect((await runCli('find', servers, ...AS_DIGEST)).err).toContain(
      'If they belong to a SASL user, use --sasl USER',
    );
    const app = await openAsDigestUser(servers);
    const banner = page.getByRole('alert').filter({ hasText: 'Digest credentials are not enough' });
    await banner.waitFor();
    await captureScreenshotVariants(app, page, 'sasl-required');
    await acceptSwitch();
    await getTreeRow(page, '/zookeeper').waitFor();
    await banner.waitFor({ state: 'detached' });
  });
});
