/**
 * Runs Apache Helix and causes each failure that the app's Helix report can detect. Then runs each command that the
 * report suggests.
 */

import { readFileSync, writeFileSync } from 'node:fs';
import { afterAll, beforeAll, expect, it } from 'vitest';
import { startApacheStandalone } from '../support/apache.ts';
import { resolveClasspath } from '../support/maven.ts';
import { PRODUCT_RECORDINGS_FOLDER } from '../support/products/tree-fixture.ts';
import { compileJavaLauncher, startCommandDrivenJvm, type CommandDrivenJvm } from './support/command-jvm.ts';
import { waitFor } from './support/processes.ts';
import { ProductZnodeRecorder } from './support/recorder.ts';

const VERSION = '1.4.3';
const CLUSTER = 'helix-shop';
const NODES = ['node1_7000', 'node2_7000', 'node3_7000'] as const;
const [NODE1, NODE2, NODE3] = NODES;

let zookeeper: Awaited<ReturnType<typeof startApacheStandalone>>;
let helix: CommandDrivenJvm;
let recorder: ProductZnodeRecorder;

const run = (line: string) => helix.run(...line.split(' '));
const admin = (args: string) => run(`helix-admin.sh --zkSvr ${zookeeper.connectString} ${args}`);
const readViews = async () => JSON.parse(await run('view')) as Record<string, Record<string, string>>;

/** Waits until the Helix report has exactly the findings with these codes. Informational findings count too. */
async function waitForFindings(...codes: string[]): Promise<void> {
  const read = async () => (await recorder.readLive())?.findings.map(({ code }) => code).sort();
  await expect.poll(read, { timeout: 120_000, interval: 500 }).toEqual(codes.sort());
}

async function waitUntilHealthy(): Promise<void> {
  await run('settle orders events');
  await waitForFindings();
}

async function runSuggestedCommand(code: string): Promise<void> {
  const finding = (await recorder.readLive())?.findings.find((each) => each.code === code);
  const [command = ''] = finding?.steps.flatMap((step) => step.command ?? []) ?? [];
  await run(command.replace('HOST:2181', zookeeper.connectString));
}

async function record(scenario: string, problems: readonly string[]): Promise<void> {
  await recorder.record(scenario, problems, await readViews());
  // Remove this machine's host name from the recording. Helix writes it into its records.
  const file = `${PRODUCT_RECORDINGS_FOLDER}/helix-${scenario}.jsonl`;
  writeFileSync(file, readFileSync(file, 'utf8').replace(/(?<=\d@|HOST=)[\w.-]+/g, 'localhost'));
}

async function findMaster(partition: string): Promise<string> {
  const [master = ''] = Object.entries((await readViews())[partition] ?? {}).find(([, to]) => to === 'MASTER') ?? [];
  return master;
}

beforeAll(async () => {
  const libraries = await resolveClasspath([`org.apache.helix:helix-core:${VERSION}`]);
  const classpath = await compileJavaLauncher(libraries, 'test/products/helix/HelixLauncher.java');
  zookeeper = await startApacheStandalone({ config: { maxSessionTimeout: '60000' } });
  const { connectString } = zookeeper;
  helix = startCommandDrivenJvm('helix', classpath, ['HelixLauncher', connectString, CLUSTER]);
  const lens = { id: 'helix', root: `/${CLUSTER}` };
  recorder = await ProductZnodeRecorder.open({ connectString, product: `Helix ${VERSION}`, name: 'helix', lens });
  await admin(`--addCluster ${CLUSTER}`);
  for (const node of NODES) await admin(`--addNode ${CLUSTER} ${node}`);
  await admin(`--addResource ${CLUSTER} orders 3 MasterSlave`);
  await admin(`--addResource ${CLUSTER} carts 3 MasterSlave --mode FULL_AUTO`);
  await admin(`--addResource ${CLUSTER} events 0 OnlineOffline --mode CUSTOMIZED`);
  for (const resource of ['orders', 'carts']) await admin(`--rebalance ${CLUSTER} ${resource} 2`);
  await run(`assign events segment0 ${NODE1}=ONLINE ${NODE2}=ONLINE`);
  for (const node of NODES) await run(`participant ${node}`);
  await run('controller controller1');
});

afterAll(async () => {
  await helix?.process.stop('SIGKILL');
  await recorder?.close();
  await zookeeper?.stopAll();
});

it('reports nothing for a healthy cluster', async () => {
  await waitUntilHealthy();
  await record('healthy', []);
});

it('reports no problem while segments are added and every process restarts', async () => {
  const { problems, readings } = await recorder.collectProblems(async () => {
    await run('controller controller2');
    await run('stop controller1');
    for (const [index, node] of NODES.entries()) {
      await run(`stop ${node}`);
      await run(`assign events segment${index + 1} ${NODE2}=ONLINE ${NODE3}=ONLINE`);
      await waitForFindings('instanceOffline', 'converging');
      if (index === 0) await record('restarting', []);
      await run(`participant ${node}`);
      await waitUntilHealthy();
    }
  });
  expect(problems).toEqual([]);
  expect(readings).toBeGreaterThan(5);
});

it('reports a missing controller, and the master that nothing replaces', async () => {
  const master = await findMaster('orders_0');
  await run('stop controller2');
  await waitForFindings('noController');
  await run(`stop ${master}`);
  await recorder.waitForProblems(['noController', 'noTopState']);
  expect(await findMaster('orders_0')).toBe(master);
  await record('no-controller', ['noController', 'noTopState']);
  await run('controller controller1');
  await recorder.waitForProblems([]);
  await run(`participant ${master}`);
  await waitUntilHealthy();
});

it('reports a paused cluster, which the suggested command resumes', async () => {
  const master = await findMaster('orders_0');
  await admin(`--enableCluster ${CLUSTER} false`);
  await waitForFindings('paused');
  await run(`stop ${master}`);
  await recorder.waitForProblems(['noTopState', 'paused']);
  await record('paused', ['noTopState', 'paused']);
  expect(await findMaster('orders_0')).toBe(master);
  await runSuggestedCommand('paused');
  await waitFor('a new master', async () => ![master, ''].includes(await findMaster('orders_0')));
  await run(`participant ${master}`);
  await waitUntilHealthy();
});

it('reports maintenance mode, in which masters fail over but replicas are not replaced', async () => {
  const master = await findMaster('carts_0');
  const countReplicas = async () => Object.keys((await readViews())['carts_0'] ?? {}).length;
  await run('maintenance true');
  await run(`stop ${master}`);
  await waitFor('a new master', async () => ![master, ''].includes(await findMaster('carts_0')));
  await record('maintenance', ['maintenance']);
  expect(await countReplicas()).toBe(1);
  await run('maintenance false');
  await waitFor('a new replica', async () => (await countReplicas()) === 2);
  await run(`participant ${master}`);
  await waitUntilHealthy();
});

it('reports a disabled instance and resource, which the suggested commands enable', async () => {
  await admin(`--enableInstance ${CLUSTER} ${NODE1} false`);
  await admin(`--enableResource ${CLUSTER} carts false`);
  await waitForFindings('instanceDisabled', 'resourceDisabled', 'converging');
  await waitFor('carts to go offline', async () => (await findMaster('carts_0')) === '');
  await record('disabled', []);
  await runSuggestedCommand('instanceDisabled');
  await runSuggestedCommand('resourceDisabled');
  await waitUntilHealthy();
});

it('reports failures that have lasted, and the suggested reset repairs a replica in ERROR', async () => {
  await run('fail stock_0');
  await run('block segment5');
  await admin(`--addResource ${CLUSTER} stock 1 MasterSlave`);
  await admin(`--rebalance ${CLUSTER} stock 3`);
  await recorder.waitForProblems(['errorState', 'noTopState']);
  await run(`assign events segment5 ${NODE2}=ONLINE`);
  await run(`stop ${NODE3}`);
  const problems = ['errorState', 'instanceDown', 'noTopState', 'stuckMessage', 'underReplicated'];
  await new Promise((resolve) => setTimeout(resolve, 300_000));
  await recorder.waitForProblems(problems);
  await record('broken', problems);
  await run('heal');
  await run(`participant ${NODE3}`);
  await waitForFindings('errorState', 'converging');
  await waitFor('a master on the restarted node', async () => (await findMaster('stock_0')) === NODE3);
  for (const node of [NODE1, NODE2]) {
    expect((await readViews())['stock_0']?.[node]).toBe('ERROR');
    await runSuggestedCommand('errorState');
    await waitFor(`${node} to recover`, async () => (await readViews())['stock_0']?.[node] !== 'ERROR');
  }
  await waitUntilHealthy();
});
