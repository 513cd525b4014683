/** Tests the demo clients on an in-memory tree with a manual clock. */

import { readFileSync } from 'node:fs';
import { afterEach, beforeEach, describe, expect, test } from 'vitest';
import { seededRandom } from '../../../../../src/core/base/random.ts';
import { readCommandLine } from '../../../../../src/hosts/cli/command-line.ts';
import { QUEUE, SETTING, STANDING } from '../../../../../src/features/local-ensemble/cli/demo/cast.ts';
import { consumeOnce, produceOnce, tuneOnce } from '../../../../../src/features/local-ensemble/cli/demo/errands.ts';
import type { Hand } from '../../../../../src/features/local-ensemble/cli/demo/hand.ts';
import { live } from '../../../../../src/features/local-ensemble/cli/demo/live.ts';
import { standOnce, takeOver } from '../../../../../src/features/local-ensemble/cli/demo/standing.ts';
import { ConnectionLostError } from '../../../../../src/core/model/errors.ts';
import { inSequence } from '../../../../../src/core/model/zpath.ts';
import { nodeHash } from '../../../../../src/platform/runtime/node-hash.ts';
import { parseSampleTree, writeSampleTree } from '../../../../../src/features/local-ensemble/service/sample-tree.ts';
import { createCancel, type CancelSource } from '../../../../../src/core/tasks/cancel.ts';
import { fakeClock, settle, type FakeClock } from '../../../services/fake-clock.ts';
import { FakeEnsemble, FakeZooKeeper } from '../../../services/fake-zookeeper.ts';
import { fakeTransport } from '../../../services/harness.ts';

const LOCK = '/locks/nightly-report';
const workers = STANDING.filter(({ folder }) => folder === LOCK);

let ensemble: FakeEnsemble;
let clock: FakeClock;
let end: CancelSource;
let clients: FakeZooKeeper[];
let lives: Promise<void>[];
let serverVersion: string;

beforeEach(() => {
  ensemble = new FakeEnsemble();
  clock = fakeClock();
  end = createCancel();
  clients = [];
  lives = [];
  serverVersion = '3.9.5';
});
afterEach(async () => {
  end.cancel();
  await Promise.all(lives);
  expect([clock.timers, clients.every(({ closed }) => closed)]).toEqual([0, true]);
});

const random = seededRandom(7);
function openClient(): FakeZooKeeper {
  const client = new FakeZooKeeper(ensemble, {
    connectString: '127.0.0.1:2181',
    transport: fakeTransport(new Map()),
    clock,
    random,
  });
  client.querySrvr = () => Promise.resolve(`Zookeeper version: ${serverVersion}\n`);
  client.connect();
  clients.push(client);
  return client;
}
const begin = (...doings: ((hand: Hand) => Promise<void>)[]): void =>
  void lives.push(...doings.map((doing) => live({ openClient, clock, random, signal: end.signal }, doing)));
/** Starts these clients and waits until their first requests are answered. */
async function stand(all: typeof STANDING): Promise<void> {
  begin(...all.map((who) => (hand: Hand) => standOnce(hand, who)));
  do await settle();
  while (clients.some(({ busy }) => busy > 0));
}
const text = (path: string): string => new TextDecoder().decode(ensemble.node(path).data ?? new Uint8Array());
const line = (folder: string): string[] =>
  inSequence(ensemble.children(folder)).map((name) => text(`${folder}/${name}`));

/** Advances the clock, and returns the first entry of the folder's queue at each second. */
async function watched(folder: string, seconds: number): Promise<(string | undefined)[]> {
  const seen = [];
  for (let second = 0; second < seconds; second++) {
    await clock.advance(1_000);
    seen.push(line(folder)[0]);
  }
  return seen;
}

test('three workers take turns holding the lock for 15 to 30 seconds, with few requests', async () => {
  await stand(workers);
  const seen = await watched(LOCK, 180);
  const turns = seen.filter((who, second) => who !== seen[second - 1]);
  expect(turns.slice(0, 6)).toEqual(['worker-1', 'worker-2', 'worker-3', 'worker-1', 'worker-2', 'worker-3']);
  expect(turns.length).toBeGreaterThanOrEqual(180 / 31);
  expect(turns.length).toBeLessThanOrEqual(180 / 15 + 1);
  const requests = clients.flatMap(({ counts }) => [...counts.values()]).reduce((sum, count) => sum + count, 0);
  expect(requests / 180).toBeLessThan(1);
});

test('a worker whose znode is deleted rejoins at the back, and a deleted parent is recreated', async () => {
  await stand(workers);
  await clock.advance(1_000);
  ensemble.remove(`${LOCK}/${inSequence(ensemble.children(LOCK))[0]}`);
  await clock.advance(5_000);
  expect(line(LOCK)).toEqual(['worker-2', 'worker-3', 'worker-1']);
  ensemble.remove('/locks');
  await clock.advance(10_000);
  expect(line(LOCK).sort()).toEqual(['worker-1', 'worker-2', 'worker-3']);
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
  await stand(workers.slice(0, 1));
  await clock.advance(5_000);
  expect([lost, line(LOCK)]).toEqual([1, ['worker-1']]);
});

test('a client opens a new session after its session expires', async () => {
  await stand(workers.slice(0, 1));
  await clock.advance(1_000);
  ensemble.remove(`${LOCK}/${ensemble.children(LOCK)[0]}`);
  clients[0]?.expire();
  await clock.advance(2_000);
  expect([clients.length, line(LOCK)]).toEqual([2, ['worker-1']]);
});

test('service instances register without waiting for each other', async () => {
  await stand(STANDING.filter(({ folder }) => folder.startsWith('/services')));
  await clock.advance(1_000);
  expect(['catalogue', 'payment'].map((name) => ensemble.children(`/services/${name}`).length)).toEqual([2, 1]);
});

test('only the sample tree\'s placeholders are removed, including those of earlier releases', async () => {
  const client = openClient();
  const sample = readFileSync(new URL('../../../../../resources/sample-tree.json', import.meta.url), 'utf8');
  await writeSampleTree(client, await parseSampleTree(sample, nodeHash));
  expect(line(LOCK)).toEqual(['worker-1', 'worker-2', 'worker-3']);
  ensemble.put(`${LOCK}/lock-0000000007`, 'worker-2 (waits for the one before)');
  ensemble.put(`${LOCK}/lock-0000000008`, 'worker-20');
  const others = ensemble.nodes.size - 3 - 2 - 3 - 1;
  await takeOver(client, STANDING);
  expect([
    line(LOCK),
    ensemble.children('/election'),
    ensemble.children('/services/catalogue'),
    ensemble.nodes.size,
  ]).toEqual([['worker-20'], [], [], others]);
  await client.close();
});

describe('the demo\'s persistent znodes', () => {
  test('keep the queue length within its bounds, and leave other clients\' jobs alone', async () => {
    ensemble.put('/queue/job-0000000000', 'mine');
    begin(produceOnce, consumeOnce);
    const lengths = new Set<number>();
    for (let minute = 0; minute < 60; minute++) {
      await clock.advance(60_000);
      lengths.add(ensemble.children(QUEUE.folder).length);
    }
    expect(text('/queue/job-0000000000')).toBe('mine');
    expect([Math.min(...lengths) >= QUEUE.atLeast, Math.max(...lengths) <= QUEUE.atMost, lengths.size > 1]).toEqual([
      true,
      true,
      true,
    ]);
  });

  test('include a setting that is updated until another client overwrites it', async () => {
    begin(tuneOnce);
    await watched('/', 60);
    expect(text(SETTING.path)).toMatch(SETTING.form);
    expect(ensemble.node(SETTING.path).stat.version).toBeGreaterThanOrEqual(4);
    ensemble.put(SETTING.path, 'mine');
    await watched('/', 60);
    expect(text(SETTING.path)).toBe('mine');
  });
});

test('the demo command accepts only servers on this machine', () => {
  const read = (...argv: string[]) => readCommandLine(['demo', ...argv], '1.2.3');
  expect(read('localhost:2181,[::1]:2182/app')).toStrictEqual({
    kind: 'demo',
    connect: 'localhost:2181,[::1]:2182/app',
    exitWithParent: false,
  });
  for (const [hosts, problem] of [
    ['127.0.0.1:2181,zk.example.org', 'zk.example.org may be'],
    ['127.0.0.1.example.org', 'this machine'],
    ['', 'at least one server'],
  ] as const) {
    expect(read(hosts)).toMatchObject({ kind: 'end', exitCode: 2, out: '', err: expect.stringContaining(problem) });
  }
});
