/** On a healthy mid-size ensemble, the read policy must not get in the way of ordinary work and ordinary faults. */

import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as delay } from 'node:timers/promises';
import type { Page } from 'playwright-core';
import { afterAll, beforeAll, expect, onTestFinished, test } from 'vitest';
import { connect, type ZooKeeper } from '#hosts/library/client.ts';
import { CreateMode } from '#core/model/create-mode.ts';
import { startFaultProxy } from '../support/fault-proxy.ts';
import { createTemporaryDirectory, removeTemporaryDirectory } from '../support/process-guard.ts';
import { logInAsRigOperator } from '../support/production-rig-login.ts';
import { RIG_USERS, startProductionRig, type ProductionRig } from '../support/production-rig.ts';
import { describeWithPrerequisites } from '../support/requirements.ts';
import { spawnCli } from './cli-process.ts';
import { startWebApp, type WebAppProcess } from './support/app.ts';
import { captureScreenshotOnFailure, captureScreenshotVariants, openAppPage, type AppPage } from './support/browser.ts';
import { expandTreeRow, getTreeRow, navigateToNode, openApplication, waitUntilConnected } from './support/workbench.ts';

const LONG = { timeout: 120_000 };
const LARGE_VALUES = 120;
const home = createTemporaryDirectory();
let rig: ProductionRig;
let other: ZooKeeper;
let app: WebAppProcess;
let opened: AppPage;
let page: Page;

const listAddresses = (): string => [1, 2, 3].map((id) => rig.getAddress(id)).join();

function start(...args: string[]) {
  const cli = spawnCli(home, args, { ZOOSCOPE_AUTH: `digest:${RIG_USERS.operator}` });
  onTestFinished(() => void cli.child.kill());
  const getOutput = (): string => cli.out() + cli.err();
  return {
    ...cli,
    getOutput,
    finish: () => cli.ended.then(getOutput),
    count: (text: string) => getOutput().split(text).length - 1,
  };
}

function writeRules(...lines: string[]): string {
  writeFileSync(join(home, 'day.rules'), lines.join('\n'));
  return join(home, 'day.rules');
}

async function createChildren(parent: string, count: number, bytes: number): Promise<void> {
  await other.create(parent, null);
  await Promise.all(
    Array.from({ length: count }, (_, n) => other.create(`${parent}/n${n}`, Buffer.alloc(bytes, 'ab\n'))),
  );
}

async function waitForLargeReplies(count: number): Promise<void> {
  using traffic = rig.traffic.record();
  await expect
    .poll(
      () =>
        traffic.exchanges.filter(({ paths, replyBytes }) => replyBytes > 200_000 && paths[0]?.startsWith('/models'))
          .length,
      LONG,
    )
    .toBeGreaterThanOrEqual(count);
}

describeWithPrerequisites(['java', 'zookeeper', 'chromium'], 'an ordinary day on the mid-size rig', () => {
  captureScreenshotOnFailure(() => page);
  beforeAll(async () => {
    rig = await startProductionRig({ midSize: true, dataZnodes: 0, bitsPerSecond: 30e6 });
    other = await connect(rig.ensemble.connectString);
    await createChildren('/models', LARGE_VALUES, 200_000);
    await createChildren('/routes', 4, 200_000);
    await createChildren('/hosts', 600, 0);
    app = await startWebApp(listAddresses());
    await logInAsRigOperator(app.url);
    ({ page } = opened = await openAppPage(app.url));
    await waitUntilConnected(page);
  }, 400_000);
  afterAll(async () => {
    await opened?.close();
    await app?.stop();
    await other?.close();
    await rig?.stop();
    removeTemporaryDirectory(home);
  });

  test('the Overview shows the loss of two Kafka brokers, and Refresh reads all Dubbo services', async () => {
    await page.getByText('report is being read slowly').first().waitFor(LONG);
    for (const id of [1, 2]) await rig.endSessionOf(`/kafka/brokers/ids/${id}`);
    await page
      .getByText(/^Brokers 1.*2 are not registered/)
      .first()
      .waitFor();
    expect(await page.getByRole('button', { name: /^Read report/ }).count()).toBe(0);
    await captureScreenshotVariants(app, page, 'day-outage');
    await openApplication(page, 'Kafka');
    await captureScreenshotVariants(app, page, 'day-sample');
    await openApplication(page, 'Dubbo');
    using traffic = rig.traffic.record();
    await page.getByRole('button', { name: 'Refresh', exact: true }).last().click();
    await page.getByText('Large report: read again').filter({ visible: true }).waitFor(LONG);
    await page.getByRole('heading', { name: /500/ }).first().waitFor(LONG);
    expect(traffic.bytesToClient).toBeLessThan(10e6);
    await captureScreenshotVariants(app, page, 'day-refreshed');
  }, 300_000);

  test('commands and rules list a queue of 21,000 entries', async () => {
    await other.create('/lock', null);
    await createChildren('/lock/queue', 21_000, 100);
    await other.create('/lock/queue/stray', null, { mode: CreateMode.EPHEMERAL });
    const usage = await start('du', rig.address, '/lock', '--sample').finish();
    expect(usage).toMatch(/2\.1 MB +21,002 .*\/lock\/queue/);
    expect(usage).not.toContain('jute.maxbuffer');
    expect(await start('sessions', rig.address).finish()).not.toContain('listed only on request');
    const check = (rule: string) => start('check', rig.address, '--rules', writeRules(rule)).finish();
    expect(await check('in /lock/queue only name like n*')).toContain('/lock/queue/stray');
    using traffic = rig.traffic.record();
    expect(await check('below /lock at most 1000')).toContain('21,002');
    expect(
      traffic.exchanges.filter(({ paths, replyBytes }) => paths.includes('/lock/queue') && replyBytes > 1_000),
    ).toEqual([]);
  }, 300_000);

  test('the window, an export, monitor and a backup come through two VPN drops and a rolling restart', async () => {
    await navigateToNode(page, '/routes');
    await expandTreeRow(page, '/routes');
    const rules = writeRules('in /routes never value contains broken for 1 s', 'in /hosts only name like n* for 1 s');
    const monitor = start('monitor', listAddresses(), '--rules', rules);
    const backup = start(
      'backup',
      'run',
      `${listAddresses()}/routes`,
      '--to',
      join(home, 'a'),
      '--follow',
      '--interval',
      '3s',
    );
    const exported = start('export', listAddresses(), '/models', '-o', join(home, 'models.jsonl'));
    for (const name of ['n0', 'n1']) {
      await waitForLargeReplies(3);
      await rig.startOutage();
      await getTreeRow(page, `/routes/${name}`).click();
      await delay(30_000);
      await rig.endOutage();
    }
    await waitForLargeReplies(1);
    for (const server of rig.ensemble.servers) {
      await server.restart();
      await Promise.all(rig.ensemble.servers.map((each) => each.waitServing()));
    }
    expect(await exported.ended, exported.err()).toBe(0);
    expect(exported.err()).toContain('slower for now');
    expect(readFileSync(join(home, 'models.jsonl'), 'utf8').match(/n\d+"/g)).toHaveLength(LARGE_VALUES);

    // A replacement has the old server's address, and none of its data.
    const replaced = rig.ensemble.server(3);
    await replaced.kill();
    removeTemporaryDirectory(join(replaced.dataDir, 'version-2'));
    await replaced.start();
    const stored = backup.count('Stored');
    await other.ready();
    await other.setData('/routes/n1', Buffer.alloc(200_000, 'broken\n'), -1);
    await other.create('/hosts/stray', null);
    await page.getByText('version 1').first().waitFor(LONG);
    expect(await page.getByText('large reads are paused').count()).toBe(0);
    for (const path of ['/routes/n1', '/hosts/stray']) await expect.poll(monitor.getOutput, LONG).toContain(path);
    await expect.poll(() => backup.count('Stored'), LONG).toBeGreaterThan(stored);
    expect(monitor.getOutput() + backup.getOutput()).not.toContain('paused');
  }, 600_000);

  test('a continuous backup goes on after its server is retired during large reads', async () => {
    await Promise.all(Array.from({ length: LARGE_VALUES - 20 }, (_, n) => other.delete(`/models/n${n}`, -1)));
    await using second = await startFaultProxy({ host: '127.0.0.12', port: rig.ensemble.server(2).clientPort });
    await second.refuse();
    const source = `${rig.address},${second.connectString}/models`;
    const backup = start('backup', 'run', source, '--to', join(home, 'b'), '--follow', '--interval', '1s');
    await waitForLargeReplies(1);
    await Promise.all([rig.ensemble.server(1).kill(), second.heal()]);
    await expect.poll(() => backup.count('Stored'), LONG).toBeGreaterThanOrEqual(2);
  }, 300_000);
});
