/** Tests the demo clients on an in-memory tree with a manual clock. */

import { readFileSync } from 'node:fs';
import { afterEach, beforeEach, describe, expect, test } from 'vitest';
import { createSeededRandom } from '#core/base/random.ts';
import { parseCliArguments } from '#test/support/command-line.ts';
import {
  DEMO_QUEUE,
  DEMO_RATE_LIMIT_SETTING,
  DEMO_PARTICIPANTS,
} from '#features/local-ensemble/service/demo/fixtures.ts';
import { dequeueDemoJob, enqueueDemoJob, updateDemoSetting } from '#features/local-ensemble/service/demo/tasks.ts';
import type { DemoClientContext } from '#features/local-ensemble/service/demo/context.ts';
import { runDemoClient } from '#features/local-ensemble/service/demo/client-loop.ts';
import {
  runDemoParticipantCycle,
  deleteDemoPlaceholderZnodes,
} from '#features/local-ensemble/service/demo/participant.ts';
import { ConnectionLostError } from '#core/model/errors.ts';
import { sortBySequenceNumber } from '#core/model/znode-path.ts';
import { nodeSha1Hasher } from '#platform/runtime/node-hash.ts';
import { parseSampleTree, writeSampleTree } from '#features/local-ensemble/service/sample-tree.ts';
import { createCancelSource, type CancelSource } from '#core/tasks/cancel.ts';
import { createFakeClock, flushAsyncWork, type FakeClock } from '#test/unit/app/shared/service/fake-clock.ts';
import { FakeEnsemble, FakeZooKeeper } from '#test/unit/app/shared/service/fake-zookeeper.ts';
import { createFakeTransport } from '#test/unit/app/shared/service/service-harness.ts';

const LOCK = '/locks/nightly-report';
const workers = DEMO_PARTICIPANTS.filter(({ folder }) => folder === LOCK);

let ensemble: FakeEnsemble;
let clock: FakeClock;
let cancelSource: CancelSource;
let clients: FakeZooKeeper[];
let clientRuns: Promise<void>[];
let serverVersion: string;

beforeEach(() => {
  ensemble = new FakeEnsemble();
  clock = createFakeClock();
  cancelSource = createCancelSource();
  clients = [];
  clientRuns = [];
  serverVersion = '3.9.5';
});
afterEach(async () => {
  cancelSource.cancel();
  await Promise.all(clientRuns);
  expect([clock.timers, clients.every(({ closed }) => closed)]).toEqual([0, true]);
});

const random = createSeededRandom(7);
function openClient(): FakeZooKeeper {
  const client = new FakeZooKeeper(ensemble, {
    connectString: '127.0.0.1:2181',
    transport: createFakeTransport(new Map()),
    clock,
    random,
  });
  client.querySrvr = () => Promise.resolve(`Zookeeper version: ${serverVersion}\n`);
  client.connect();
  clients.push(client);
  return client;
}
const startClients = (...cycles: ((context: DemoClientContext) => Promise<void>)[]): void =>
  void clientRuns.push(
    ...cycles.map((cycle) => runDemoClient({ openClient, clock, random, signal: cancelSource.signal }, cycle)),
  );
/** Starts these demo clients and waits for the replies to their first requests. */
async function startParticipants(all: typeof DEMO_PARTICIPANTS): Promise<void> {
  startClients(
    ...all.map((participant) => (context: DemoClientContext) => runDemoParticipantCycle(context, participant)),
  );
  do await flushAsyncWork();
  while (clients.some(({ busy }) => busy > 0));
}
const readText = (path: string): string => new TextDecoder().decode(ensemble.node(path).data ?? new Uint8Array());
const listQueue = (folder: string): string[] =>
  sortBySequenceNumber(ensemble.children(folder)).map((name) => readText(`${folder}/${name}`));

/**
 * Advances the clock one second at a time. After each second, it notes which client is first in the queue below
 * `folder`. Returns the names of these clients.
 */
async function sampleQueueHeads(folder: string, seconds: number): Promise<(string | undefined)[]> {
  const seen = [];
  for (let second = 0; second < seconds; second++) {
    await clock.advance(1_000);
    seen.push(listQueue(folder)[0]);
  }
  return seen;
}

test('three workers take turns holding the lock for 15 to 30 seconds, with few requests', async () => {
  await startParticipants(workers);
  const seen = await sampleQueueHeads(LOCK, 180);
  const turns = seen.filter((participant, second) => participant !== seen[second - 1]);
  expect(turns.slice(0, 6)).toEqual(['worker-1', 'worker-2', 'worker-3', 'worker-1', 'worker-2', 'worker-3']);
  expect(turns.length).toBeGreaterThanOrEqual(180 / 31);
  expect(turns.length).toBeLessThanOrEqual(180 / 15 + 1);
  const requests = clients.flatMap(({ counts }) => [...counts.values()]).reduce((sum, count) => sum + count, 0);
  expect(requests / 180).toBeLessThan(1);
});

test('a worker whose znode is deleted rejoins at the back, and a deleted parent is recreated', async () => {
  await startParticipants(workers);
  await clock.advance(1_000);
  ensemble.remove(`${LOCK}/${sortBySequenceNumber(ensemble.children(LOCK))[0]}`);
  await clock.advance(5_000);
  expect(listQueue(LOCK)).toEqual(['worker-2', 'worker-3', 'worker-1']);
  ensemble.remove('/locks');
  await clock.advance(10_000);
  expect(listQueue(LOCK).sort()).toEqual(['worker-1', 'worker-2', 'worker-3']);
});

test.each(['3.9.5', '3.4.14'])('a lost reply to create leaves no second znode on ZooKeeper %s', async (version) => {
  serverVersion = version;
  ensemble.put(LOCK);
  let lost = 0;
  ensemble.before = (operation, path, client) => {
    if (operation !== 'create' || lost++ > 0) return;
    ensemble.add(`${path}0000000000`, new TextEncoder().encode('worker-1'), [], client.sessionId);
    throw new ConnectionLostError('the leader was killed', false);
  };
  await startParticipants(workers.slice(0, 1));
  await clock.advance(5_000);
  expect([lost, listQueue(LOCK)]).toEqual([1, ['worker-1']]);
});

test('a client opens a new session after its session expires', async () => {
  await startParticipants(workers.slice(0, 1));
  await clock.advance(1_000);
  ensemble.remove(`${LOCK}/${ensemble.children(LOCK)[0]}`);
  clients[0]?.expire();
  await clock.advance(2_000);
  expect([clients.length, listQueue(LOCK)]).toEqual([2, ['worker-1']]);
});

test('service instances register without waiting for each other', async () => {
  await startParticipants(DEMO_PARTICIPANTS.filter(({ folder }) => folder.startsWith('/services')));
  await clock.advance(1_000);
  expect(['catalogue', 'payment'].map((name) => ensemble.children(`/services/${name}`).length)).toEqual([2, 1]);
});

test("only the sample tree's placeholders are removed, including those of earlier releases", async () => {
  const client = openClient();
  const sample = readFileSync(new URL('../../../../../resources/sample-tree.json', import.meta.url), 'utf8');
  await writeSampleTree(client, await parseSampleTree(sample, nodeSha1Hasher));
  expect(listQueue(LOCK)).toEqual(['worker-1', 'worker-2', 'worker-3']);
  ensemble.put(`${LOCK}/lock-0000000007`, 'worker-2 (waits for the one before)');
  ensemble.put(`${LOCK}/lock-0000000008`, 'worker-20');
  const others = ensemble.nodes.size - 3 - 2 - 3 - 1;
  await deleteDemoPlaceholderZnodes(client, DEMO_PARTICIPANTS);
  expect([
    listQueue(LOCK),
    ensemble.children('/election'),
    ensemble.children('/services/catalogue'),
    ensemble.nodes.size,
  ]).toEqual([['worker-20'], [], [], others]);
  await client.close();
});

describe("the demo's persistent znodes", () => {
  test("keep the queue length within its bounds, and leave other clients' jobs alone", async () => {
    ensemble.put('/queue/job-0000000000', 'mine');
    startClients(enqueueDemoJob, dequeueDemoJob);
    const lengths = new Set<number>();
    for (let minute = 0; minute < 60; minute++) {
      await clock.advance(60_000);
      lengths.add(ensemble.children(DEMO_QUEUE.folder).length);
    }
    expect(readText('/queue/job-0000000000')).toBe('mine');
    expect([
      Math.min(...lengths) >= DEMO_QUEUE.minJobs,
      Math.max(...lengths) <= DEMO_QUEUE.maxJobs,
      lengths.size > 1,
    ]).toEqual([true, true, true]);
  });

  test('include a setting that is updated until another client overwrites it', async () => {
    startClients(updateDemoSetting);
    await sampleQueueHeads('/', 60);
    expect(readText(DEMO_RATE_LIMIT_SETTING.path)).toMatch(DEMO_RATE_LIMIT_SETTING.valuePattern);
    expect(ensemble.node(DEMO_RATE_LIMIT_SETTING.path).stat.version).toBeGreaterThanOrEqual(4);
    ensemble.put(DEMO_RATE_LIMIT_SETTING.path, 'mine');
    await sampleQueueHeads('/', 60);
    expect(readText(DEMO_RATE_LIMIT_SETTING.path)).toBe('mine');
  });
});

test('the demo command accepts only servers on this machine', () => {
  const read = (...argv: string[]) => parseCliArguments(['demo', ...argv], '1.2.3');
  expect(read('localhost:2181,[::1]:2182/app')).toStrictEqual({
    kind: 'demo',
    connect: 'localhost:2181,[::1]:2182/app',
    exitWithParent: false,
  });
  for (const [hosts, problem] of [
    ['127.0.0.1:2181,zk.example.org', 'zk.example.org is not a loopback address'],
    ['127.0.0.1.example.org', 'this machine'],
    ['', 'at least one server'],
  ] as const) {
    expect(read(hosts)).toMatchObject({ kind: 'end', exitCode: 2, out: '', err: expect.stringContaining(problem) });
  }
});
