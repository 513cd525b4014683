/** Tests monitoring a healthy, idle Apache ensemble: thresholds behind HAProxy, and the open Cluster view's sessions. */

import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { connect } from '#hosts/library/client.ts';
import { startProductionRig, type ProductionRig } from '../support/production-rig.ts';
import { describeWithPrerequisites } from '../support/requirements.ts';
import { spawnCli } from './cli-process.ts';
import { startWebApp, type WebAppProcess } from './support/app.ts';
import { closeAppPages, openAppPage } from './support/browser.ts';
import { getClusterServerRow, openClusterView } from './support/cluster.ts';
import { waitUntilConnected } from './support/workbench.ts';

describeWithPrerequisites(['java', 'zookeeper', 'chromium', 'haproxy'], 'on the idle production rig', () => {
  let rig: ProductionRig;
  let app: WebAppProcess;
  beforeAll(async () => {
    rig = await startProductionRig({ balancer: true, products: false, dataZnodes: 10, writer: false });
    app = await startWebApp(rig.address);
  }, 180_000);
  afterAll(async () => {
    await closeAppPages();
    await app?.stop();
    await rig?.stop();
  });

  test('check and monitor evaluate thresholds behind the balancer', async () => {
    const rules = join(app.home, 'low.rules');
    writeFileSync(rules, 'nodes > 5 for 0 s\nconnections > 0 for 0 s\n');
    const run = async (...command: string[]) => {
      const cli = spawnCli(app.home, [...command, rig.balancerAddress!]);
      return { exitCode: await cli.ended, text: cli.out() + cli.err() };
    };
    // An idle server reports its mean latency since the start, and the first requests of a JVM can take seconds.
    for (const server of rig.ensemble.servers) {
      const client = await connect(server.connectString);
      for (let count = 0; count < 1_000; count++) await client.exists('/');
      await client.close();
    }
    const check = ['check', '--skip', 'sequences,growth,version,acl'];
    expect(await run(...check)).toMatchObject({ exitCode: 0 });
    expect(await run(...check, '--rules', rules)).toEqual({
      exitCode: 1,
      text: expect.stringMatching(/The ensemble has \S+ znodes/),
    });
    const { text } = await run('monitor', '--count', '1', '--rules', rules);
    expect(text).toMatch(/ALERT.*A server behind \S+ has \d+ connections/);
    expect(text).toMatch(/cannot fire.*latency, lag/);
  }, 120_000);

  test('the open Cluster view opens sessions only for a requested check', async () => {
    const { page, complaints } = await openAppPage(app.url, { width: 1366, height: 768 });
    await waitUntilConnected(page);
    await openClusterView(page);
    const row = getClusterServerRow(page, rig.address);
    await getClusterServerRow(page, rig.getAddress(3)).getByText('Yes', { exact: true }).waitFor();
    using recording = rig.traffic.record();
    const countSessions = () => recording.exchanges.filter(({ operation }) => operation === 'connect').length;
    await row.getByText('Check expired').waitFor({ timeout: 70_000 });
    expect(countSessions()).toBe(0);
    await row.getByRole('button', { name: 'Check expired' }).click();
    await row.getByText('Yes', { exact: true }).waitFor();
    expect(countSessions()).toBeGreaterThanOrEqual(3);
    expect(complaints).toEqual([]);
  }, 240_000);
});
