/** Runs Dubbo in each registration mode, and compares its lens with the calls that real consumers can make. */

import { writeFileSync } from 'node:fs';
import { hostname } from 'node:os';
import { delimiter, join } from 'node:path';
import { afterAll, afterEach, beforeAll, describe, expect, it } from 'vitest';
import { startApacheStandalone } from '../support/apache.ts';
import { resolveClasspath } from '../support/maven.ts';
import { pickFreePort } from '../support/ports.ts';
import { createTemporaryDirectory } from '../support/process-guard.ts';
import { startCommandDrivenJvm, type CommandDrivenJvm } from './support/command-jvm.ts';
import { compileJava } from './support/processes.ts';
import { ProductZnodeRecorder } from './support/recorder.ts';

const VERSION = '3.3.7';
/**
 * A host name that resolves to 127.0.0.1. The address itself cannot be used, because Dubbo replaces it with 0.0.0.0.
 */
const HOST = 'dubbo.test';
const ORDERS = '/dubbo/com.shop.OrderService';

let zookeeper: Awaited<ReturnType<typeof startApacheStandalone>>;
let classpath: string;
let dubbo: CommandDrivenJvm;
let recorder: ProductZnodeRecorder;
let groupOption = '';
const running = new Set<string>();
const ports = new Map<string, number>();

const run = (line: string, jvm = dubbo) => jvm.run(...line.split(' '));

function startJvm(name: string): CommandDrivenJvm {
  const home = createTemporaryDirectory();
  writeFileSync(join(home, 'hosts'), `127.0.0.1 localhost ${HOST} ${hostname()}\n`);
  const properties = [
    `user.home=${home}`,
    `jdk.net.hosts.file=${join(home, 'hosts')}`,
    'java.net.preferIPv4Stack=true',
    'dubbo.network.interface.ignored=.*',
    `DUBBO_IP_TO_BIND=${HOST}`,
    `DUBBO_IP_TO_REGISTRY=${HOST}`,
    'dubbo.service.shutdown.wait=1000',
  ];
  const args = [...properties.map((each) => `-D${each}`), 'DubboLauncher', zookeeper.connectString];
  return startCommandDrivenJvm(name, classpath, args);
}

async function useRegistry(group: string | null): Promise<void> {
  groupOption = group === null ? '' : `registryGroup=${group}`;
  const root = `/${group ?? 'dubbo'}`;
  recorder = await ProductZnodeRecorder.open({
    connectString: zookeeper.connectString,
    product: `Dubbo ${VERSION}`,
    name: 'dubbo',
    lens: { id: 'dubbo', root },
    paths: [root, '/services'],
  });
}

async function provide(name: string, options = '', jvm = dubbo): Promise<void> {
  ports.set(name, ports.get(name) ?? (await pickFreePort()));
  await run(`provide ${name} port=${ports.get(name)} ${groupOption} ${options}`, jvm);
  if (jvm === dubbo) running.add(name);
}

async function consume(name: string, options = ''): Promise<void> {
  await run(`consume ${name} ${groupOption} ${options}`);
  running.add(name);
}

async function stop(...names: string[]): Promise<void> {
  for (const name of names) {
    await run(`stop ${name}`);
    running.delete(name);
  }
}

const call = async (consumer: string, count = 40) =>
  JSON.parse(await run(`call ${consumer} ${count}`)) as Record<string, number>;

/** Waits until a consumer's calls reach exactly these providers, or fail with `noProvider`. */
async function waitForCalls(consumer: string, ...outcomes: string[]): Promise<void> {
  await expect.poll(async () => Object.keys(await call(consumer)), { timeout: 90_000 }).toEqual(outcomes);
}

/**
 * Records a test scenario. It saves the znode tree and, for each consumer application, the outcomes of that
 * application's calls.
 */
async function record(scenario: string, problems: readonly string[], count = 40): Promise<void> {
  await recorder.waitForProblems(problems);
  const calls: Record<string, Record<string, number>> = {};
  for (const name of running) if (!ports.has(name)) calls[name] = await call(name, count);
  await recorder.record(scenario, problems, { calls, ports: Object.fromEntries(ports) });
}

async function deleteTree(path: string): Promise<void> {
  if ((await recorder.client.exists(path)).stat === null) return;
  for (const child of (await recorder.client.getChildren(path)).children) await deleteTree(`${path}/${child}`);
  // The server may have removed an empty container meanwhile.
  if ((await recorder.client.exists(path)).stat !== null) await recorder.client.delete(path, -1);
}

beforeAll(async () => {
  const libraries = await resolveClasspath([
    `org.apache.dubbo:dubbo:${VERSION}`,
    'org.apache.curator:curator-x-discovery:5.9.0',
  ]);
  const sources = ['DubboLauncher', 'OrderService', 'StockService'].map((name) => `test/products/dubbo/${name}.java`);
  classpath =
    (await compileJava(libraries, ['test/products/support/CommandLoop.java', ...sources])) + delimiter + libraries;
  zookeeper = await startApacheStandalone({ config: { maxSessionTimeout: '60000' } });
  dubbo = startJvm('dubbo');
});

afterEach(async () => {
  await stop(...running);
  ports.clear();
  for (const path of ['/dubbo', '/shop', '/services']) await deleteTree(path);
  await recorder.close();
});

afterAll(async () => {
  await dubbo?.process.stop('SIGKILL');
  await zookeeper?.stopAll();
});

describe.each([null, 'shop'])('with the registry group %s', (group) => {
  it.each(['interface', 'instance', 'all'])('follows the consumers in register mode %s', async (mode) => {
    const scenario = `${group === null ? '' : 'group-'}${mode}`;
    const providers = ['orders-1', 'orders-2'];
    await useRegistry(group);
    for (const name of providers) await provide(name, `mode=${mode}`);
    await consume('web');
    await waitForCalls('web', ...providers);
    const { problems } = await recorder.collectProblems(async () => {
      for (const name of providers) {
        await stop(name);
        await waitForCalls('web', ...providers.filter((each) => each !== name));
        await provide(name, `mode=${mode}`);
        await waitForCalls('web', ...providers);
      }
    });
    expect(problems).toEqual([]);
    await record(`${scenario}-healthy`, []);

    await consume('mobile', 'version=2.0.0');
    await consume('gateway', 'protocol=tri');
    for (const name of ['mobile', 'gateway']) await waitForCalls(name, 'noProvider');
    await record(`${scenario}-mismatch`, ['mismatch']);
    await stop('mobile', 'gateway', ...providers);
    await waitForCalls('web', 'noProvider');
    await record(`${scenario}-stopped`, ['noProvider']);
  });
});

it.each([
  ['local', []],
  ['remote', ['noProvider']],
])('does not trust the mapping of an interface that is no longer exported, with %s metadata', async (type, found) => {
  await useRegistry(null);
  await provide('orders-1', `services=Order,Stock metadata=${type}`);
  await consume('web', 'service=Stock');
  await waitForCalls('web', 'orders-1');
  await stop('orders-1');
  await provide('orders-1', `metadata=${type}`);
  await waitForCalls('web', 'noProvider');
  await record(`unexported-${type}`, found);
});

it('reports an interface-level consumer whose provider URL is missing, until the provider restarts', async () => {
  await useRegistry(null);
  await provide('orders-1', 'mode=instance metadata=remote');
  await consume('web');
  await consume('legacy', 'step=FORCE_INTERFACE');
  await waitForCalls('web', 'orders-1');
  await record('interface-only', ['interfaceOnly']);
  const restart = async (): Promise<void> => {
    await stop('orders-1');
    await provide('orders-1', 'mode=all');
    await waitForCalls('legacy', 'orders-1');
    await recorder.waitForProblems([]);
  };
  await restart();
  const [url] = (await recorder.client.getChildren(`${ORDERS}/providers`)).children;
  await recorder.client.delete(`${ORDERS}/providers/${url}`, -1);
  await waitForCalls('legacy', 'noProvider');
  await waitForCalls('web', 'orders-1');
  await record('url-deleted', ['interfaceOnly']);
  await restart();
});

it.each([
  ['interface', 'disabled', ['orders-1']],
  ['all', 'partlyDisabled', ['orders-1', 'orders-2']],
])('reports an override that disables a provider in register mode %s', async (mode, code, stillCalled) => {
  await useRegistry(null);
  await provide('orders-1', `mode=${mode}`);
  await provide('orders-2', `mode=${mode}`);
  await consume('web');
  await consume('legacy', 'step=FORCE_INTERFACE');
  const query = 'category=configurators&disabled=true&dynamic=false&version=1.0.0';
  const rule = encodeURIComponent(`override://${HOST}:${ports.get('orders-2')}/com.shop.OrderService?${query}`);
  await recorder.client.create(`${ORDERS}/configurators/${rule}`, new Uint8Array());
  await waitForCalls('legacy', 'orders-1');
  await waitForCalls('web', ...stillCalled);
  await record(`${mode}-disabled`, [code]);
  await recorder.client.delete(`${ORDERS}/configurators/${rule}`, -1);
  await waitForCalls('legacy', 'orders-1', 'orders-2');
  await recorder.waitForProblems([]);
});

it('records how weights, warm-up and tags divide the calls', async () => {
  await useRegistry(null);
  await provide('orders-1');
  await provide('orders-2', 'weight=300');
  await provide('orders-3', 'warmup=86400000');
  await provide('orders-4', 'tag=canary');
  await consume('web', 'loadbalance=roundrobin');
  await record('weights', [], 401);
});

it('distinguishes a crashed provider’s expiring znode from a persistent one', async () => {
  await useRegistry(null);
  const doomed = startJvm('dubbo-doomed');
  await provide('orders-1', 'mode=interface', doomed);
  await provide('stock-1', 'mode=interface services=Stock dynamic=false', doomed);
  await doomed.process.stop('SIGKILL');
  await provide('orders-1', 'mode=interface');
  await provide('stock-1', 'mode=interface services=Stock');
  await record('crashed', ['static', 'twice']);
  const listCodes = async () => (await recorder.readLive())?.findings.map(({ code }) => code);
  expect(await listCodes()).toContain('restarted');
  await expect.poll(listCodes, { timeout: 100_000, interval: 2_000 }).toEqual(['static', 'twice']);
});
