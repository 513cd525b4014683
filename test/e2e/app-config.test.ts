/** Tests connecting to an Apache server from an application's configuration, in the window and on the command line. */

import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Page } from 'playwright-core';
import { beforeAll, expect, test } from 'vitest';
import { createAppConfigSamples, SAMPLE_PASSWORD } from '../support/app-config-samples.ts';
import { createTemporaryDirectory, removeTemporaryDirectory } from '../support/process-guard.ts';
import { describeWithPrerequisites } from '../support/requirements.ts';
import { spawnCli } from './cli-process.ts';
import { captureScreenshotVariants } from './support/browser.ts';
import { setUpBrowserSuite } from './support/suite.ts';
import { navigateToNode, waitForEditorText, waitUntilConnected } from './support/workbench.ts';

describeWithPrerequisites(['chromium', 'java', 'zookeeper', 'kazoo'], "an application's configuration", () => {
  const suite = setUpBrowserSuite();
  let dubbo = '';
  let helmValues = '';

  async function run(...argv: string[]): Promise<string> {
    const home = createTemporaryDirectory();
    const file = join(home, 'application.yml');
    try {
      writeFileSync(join(home, 'values.yaml'), helmValues);
      writeFileSync(file, dubbo.replaceAll('\n', '\r\n'));
      const command = spawnCli(
        home,
        argv.map((word) => ({ FILE: file, VALUES: join(home, 'values.yaml') })[word] ?? word),
        {},
      );
      return `${await command.ended} ${command.out()}${command.err()}`;
    } finally {
      removeTemporaryDirectory(home);
    }
  }

  const drop = (page: Page, name: string, text: string): Promise<void> =>
    page.evaluate(
      (file) => {
        const dataTransfer = new DataTransfer();
        dataTransfer.items.add(new File([file.text], file.name));
        document.body.dispatchEvent(new DragEvent('drop', { dataTransfer, bubbles: true, cancelable: true }));
      },
      { name, text },
    );

  beforeAll(async () => {
    const [host = '', port] = suite.server.connectString.split(':');
    dubbo = createAppConfigSamples(host, Number(port))[0]!.text;
    helmValues = `externalZookeeper:\n  servers: ${host}:${port}\n  sasl: true\nmonitor:\n  zkCluster: ${host}:${port}/monitor\n`;
    const create = 'create /private for-ann auth::cdrwa';
    expect(
      await run('sh', suite.server.connectString, '--auth', `digest:ann:${SAMPLE_PASSWORD}`, '-c', create),
    ).toMatch(/^0 /);
  }, 60_000);

  test('supplies the servers and credentials of a command', async () => {
    expect(await run('sh', '--app-config', 'FILE', 'get', '/private')).toMatch(
      /^0 for-ann.*using the default for zookeeper\.address/,
    );
    expect(await run('export', '/private', '-o', '-', '--app-config', 'FILE')).toMatch(/^0 [^]*for-ann/);
    expect(await run('export', suite.server.connectString, '/private', '-o', '-', '--app-config', 'FILE')).toMatch(
      /^2 .*--app-config cannot be used with the connection string/,
    );
  }, 60_000);

  test('lists its candidates in the JSON error, and a command uses the one that it names', async () => {
    const candidate = { key: 'externalZookeeper.servers', line: 2, connectString: suite.server.connectString };
    for (const [name = '', ...words] of [
      ['ls', '/'],
      ['sh', 'ls', '/'],
      ['delete', '/private', '--recursive', '--dry-run'],
      ['check'],
    ])
      expect(await run(name, '--app-config', 'VALUES', '--json', ...words), name).toContain(
        `"candidates":[${JSON.stringify(candidate)},`,
      );
    expect(await run('ls', '/', '--app-config', 'VALUES', '--app-config-key', candidate.key)).toMatch(
      /^0 [^]*private[^]*ignoring the security settings externalZookeeper\.sasl/,
    );
  }, 60_000);

  test('fills the dialog when it is dropped or pasted, and its passwords stay hidden', async () => {
    const { page, app } = await suite.open();
    await waitUntilConnected(page);
    const dialog = page.getByRole('dialog', { name: 'New connection' });
    const field = dialog.getByLabel('Connection string', { exact: true });
    await drop(page, 'kafka.properties', 'zookeeper.connect=zk1:2181/caf\ufffd');
    await dialog.getByText('The text of “kafka.properties” is not valid UTF-8').waitFor();
    await captureScreenshotVariants(app, page, 'app-config-encoding');
    await drop(page, 'application.yml', 'spring:\n  datasource:\n    password: hunter2');
    await dialog.getByText('No ZooKeeper address was found in “application.yml”').waitFor();
    await captureScreenshotVariants(app, page, 'app-config-nothing');
    await field.fill(suite.server.connectString);
    await dialog.getByText('No ZooKeeper address was found').waitFor({ state: 'detached' });

    await drop(page, 'values.yaml', helmValues);
    const candidate = dialog.getByRole('listitem').filter({ hasText: 'externalZookeeper.servers, line 2' });
    await candidate.waitFor();
    expect(await field.inputValue()).toBe('');
    await captureScreenshotVariants(app, page, 'app-config-candidates');
    await candidate.getByRole('button', { name: 'Use address' }).click();
    await dialog.getByText('These security settings were not applied: externalZookeeper.sasl.').waitFor();
    expect(await field.inputValue()).toBe(suite.server.connectString);
    await captureScreenshotVariants(app, page, 'app-config-confirmed');

    await drop(page, 'other.txt', `zookeeper.connect=\${ZK}`);
    await dialog.getByText(`These values are undefined, encrypted or stored elsewhere: \${ZK}`).waitFor();

    const profiles = `${dubbo}---\nspring.profiles: prod\nzookeeper.address: prod.invalid\n`;
    await page.evaluate((text) => navigator.clipboard.writeText(text), profiles);
    await field.focus();
    await page.keyboard.press('ControlOrMeta+v');
    await dialog.getByText('The configuration names 2 ensembles').waitFor();
    expect(await field.inputValue()).toBe('');
    await captureScreenshotVariants(app, page, 'app-config-several');
    await dialog.getByRole('combobox', { name: 'Ensemble' }).click();
    await page.getByRole('option', { name: suite.server.connectString }).click();
    await dialog.getByText('Applied from the pasted text: 1 server, digest user ann, 1 password.').waitFor();
    expect(await field.inputValue()).toBe(suite.server.connectString);
    await captureScreenshotVariants(app, page, 'app-config-applied');
    await dialog.getByLabel('Name', { exact: true }).fill('dubbo');
    await dialog.getByRole('button', { name: 'Save and connect' }).click();
    await page.getByRole('tab', { name: 'dubbo', selected: true }).waitFor();
    await navigateToNode(page, '/private');
    await waitForEditorText(page, '/private', 'for-ann');
  }, 120_000);
});
