/** Tests the Kafka lens on trees that Kafka 3.9 wrote, and on variations of them. */

import { describe, expect, test } from 'vitest';
import { MS_PER_MINUTE } from '#core/base/units.ts';
import { toLensReportJson } from '#features/lenses/cli/format-lens.ts';
import { LENS_READ_BUDGETS } from '#features/lenses/core/kit/reader.ts';
import { listLensProblemCodes } from '#test/support/products/problems.ts';
import {
  createEphemeralZnodeFixture,
  createPersistentZnodeFixture,
  FIXTURE_NOW_MS,
  loadProductRecording,
  omitSubtrees,
  type TreeFixture,
} from '#test/support/products/tree-fixture.ts';
import {
  createKafkaBrokerRegistration,
  BROKEN_PRODUCT_TREES,
  createKafkaTopicTree,
  HEALTHY_PRODUCT_TREES,
} from '#test/support/products/trees.ts';
import { findTransientLensFindings } from './changing-tree.ts';
import { readFixtureReport, readLensReportSummary } from './support.ts';

const LATER = { atMs: FIXTURE_NOW_MS + 11 * MS_PER_MINUTE };
const load = (scenario: string): TreeFixture => loadProductRecording(`kafka-${scenario}`).scene;
const config = (entity: string, minIsr: number): TreeFixture => ({
  [`/kafka/config/${entity}`]: createPersistentZnodeFixture({
    version: 1,
    config: { 'min.insync.replicas': String(minIsr) },
  }),
});
const findProblems = async (...args: [TreeFixture, Parameters<typeof readFixtureReport>[2]?]) =>
  listLensProblemCodes(await readFixtureReport('kafka', ...args));

async function listDestructiveFindings(...args: Parameters<typeof findProblems>): Promise<string[]> {
  const { findings } = (await readFixtureReport('kafka', ...args))!;
  return findings.filter(({ steps }) => steps.some((step) => step.destructive)).map(({ code }) => code);
}

test.each(['healthy', 'restarting', 'below-min-isr', 'offline', 'migration'])(
  'the leaders and ISRs in the recording %s match kafka-topics.sh',
  async (scenario) => {
    const { scene, says } = loadProductRecording<unknown>(`kafka-${scenario}`);
    const partitions = (await readLensReportSummary('kafka', scene)).rows('partitions').map((row) => {
      const replicas = row['replicas'] as { name: string; state: string }[];
      const isr = replicas.filter(({ state }) => state === 'leader' || state === 'inSync').map(({ name }) => name);
      // Do not compare the ISR of an offline partition. Kafka prints the last known ISR. Our report puts that list in a
      // problem description, and not in the partition table.
      const expectedIsr: unknown = row['leader'] === 'none' ? expect.any(Array) : isr.sort();
      return [`${row['topic'] as string}-${row['partition'] as number}`, { leader: row['leader'], isr: expectedIsr }];
    });
    expect(says).toEqual(Object.fromEntries(partitions));
  },
);

test('a partition shows a duration only if its state znode records the state that is shown', async () => {
  const listDurations = async (scene: TreeFixture, leader?: string) =>
    (await readLensReportSummary('kafka', scene))
      .rows('partitions')
      .filter((row) => leader === undefined || row['leader'] === leader)
      .map((row) => typeof row['unchangedMs'] === 'number');
  const healthy = load('healthy');
  const brokers = Object.keys(healthy).filter((path) => path.startsWith('/kafka/brokers/ids/'));
  expect(new Set(await listDurations(healthy))).toEqual(new Set([true]));
  expect(new Set(await listDurations(omitSubtrees(healthy, '/kafka/controller', ...brokers)))).toEqual(
    new Set([false]),
  );
  // In the `offline` recording, the partition's state znode itself says that there is no leader, so a duration is
  // shown.
  expect(await listDurations(load('offline'), 'none')).toContain(true);
});

describe('restarts', () => {
  test('a stopped broker is an inferred note at first, and a confirmed error after the grace period', async () => {
    expect((await readFixtureReport('kafka', load('restarting')))?.findings.slice(0, 2)).toMatchObject([
      { code: 'brokerRestarting', severity: 'info', confidence: 'inferred' },
      { code: 'isrShrunk', severity: 'info' },
    ]);
    expect((await readFixtureReport('kafka', load('restarting'), LATER))?.findings.slice(0, 2)).toMatchObject([
      { code: 'brokerGone', severity: 'error', confidence: 'confirmed' },
      { code: 'underReplicated', severity: 'warning', confidence: 'confirmed' },
    ]);
  });

  test('a file without timestamps gets no grace period', async () => {
    const scene = Object.fromEntries(
      Object.entries(load('restarting')).map(([path, znode]) => [path, { ...znode, unchangedMs: FIXTURE_NOW_MS }]),
    );
    expect(await findProblems(scene)).toEqual(['brokerGone', 'underReplicated']);
  });

  test('a missing controller is a note only just after a broker has stopped', async () => {
    const electing = omitSubtrees(load('restarting'), '/kafka/controller');
    expect((await readLensReportSummary('kafka', electing)).codes).toContain('controllerElection');
    expect(await findProblems(electing)).toEqual([]);
    expect(await findProblems(electing, { atMs: FIXTURE_NOW_MS + 2 * MS_PER_MINUTE })).toEqual(['noController']);
    expect(await findProblems(omitSubtrees(load('healthy'), '/kafka/controller'))).toEqual(['noController']);
  });

  test('a broker that starts during the read is not reported as missing', async () => {
    expect(await findTransientLensFindings('kafka', load('restarting'), load('healthy'))).toEqual([]);
  });

  test('a broker id that is held by a disconnected session names the session and its expiry', async () => {
    const owners = new Map([[2n, { address: null, connected: false, expiresAtMs: FIXTURE_NOW_MS + 12_000 }]]);
    const { says, findings } = await readLensReportSummary('kafka', HEALTHY_PRODUCT_TREES.kafka, { owners });
    expect(says['staleSession']).toMatch(/^Broker ID 2 .*The session expires in 12 s.*NodeExists/);
    expect(findings).toMatchObject([{ session: 2n, paths: ['/kafka/brokers/ids/2'] }]);
  });
});

describe('min.insync.replicas', () => {
  const shrunk = {
    ...HEALTHY_PRODUCT_TREES.kafka,
    ...createKafkaTopicTree('t', [[[1, 2, 3], 1, [1, 2]]]),
    '/kafka/config/topics/t': createPersistentZnodeFixture({}),
  };

  test('a value above the replica count is capped', async () => {
    expect((await readLensReportSummary('kafka', load('min-isr-capped'))).codes).toEqual(['minIsrTooHigh', 'loopback']);
    expect(await findProblems({ ...shrunk, ...config('topics/t', 5) })).toContain('belowMinIsr');
  });

  test.each([
    ['the cluster default', config('brokers/<default>', 3), true],
    ['the leader’s value over the default', { ...config('brokers/<default>', 3), ...config('brokers/1', 2) }, false],
    ['no follower’s value', config('brokers/2', 3), false],
    ['the topic’s value over the leader’s', { ...config('brokers/1', 3), ...config('topics/t', 2) }, false],
  ])('the lens uses %s', async (_title, configs, isBelow) => {
    expect((await findProblems({ ...shrunk, ...configs })).includes('belowMinIsr')).toBe(isBelow);
  });

  test.each(['/kafka/config/topics', '/kafka/config/topics/t'])(
    'the cluster default is not used if %s is unreadable',
    async (deniedPath) => {
      const scene = { ...shrunk, ...config('brokers/<default>', 3) };
      expect(await findProblems(scene, { denied: (path) => path === deniedPath })).toEqual([]);
    },
  );
});

describe('topics', () => {
  const created = { ...HEALTHY_PRODUCT_TREES.kafka, ...createKafkaTopicTree('t', [[[1], 1, [1]]]) };

  test('a partition without a state znode is offline only if its topic is not new', async () => {
    const path = '/kafka/brokers/topics/t';
    const scene = { ...omitSubtrees(created, `${path}/partitions`), [path]: { ...created[path]!, ageMs: 100 } };
    expect(await readLensReportSummary('kafka', scene)).toMatchObject({
      codes: [],
      headline: expect.not.stringContaining('All'),
    });
    expect(await findProblems(scene, LATER)).toEqual(['offline']);
  });

  test('a topic whose deletion starts or ends during the read is not offline', async () => {
    const deleting = {
      ...created,
      ...createKafkaTopicTree('t', [[[1], -1, [1]]]),
      '/kafka/admin/delete_topics/t': createPersistentZnodeFixture(),
    };
    expect(await findTransientLensFindings('kafka', created, deleting)).toEqual([]);
    expect(await findTransientLensFindings('kafka', created, HEALTHY_PRODUCT_TREES.kafka)).toEqual([]);
  });

  test('a lost broker blocks a deletion and a reassignment to it, but not one away from it', async () => {
    const { says } = await readLensReportSummary('kafka', load('broker-lost'), LATER);
    expect(says['deletionBlocked']).toMatch(/^Topic carts has been marked for deletion for 11 min.*on broker 3/);
    expect(says['moveStuck']).toMatch(/^The reassignment of arriving-0 is waiting/);
  });

  test('a reassignment in /admin/reassign_partitions waits for its target replicas', async () => {
    const plan = (replicas: number[]): TreeFixture => ({
      ...load('restarting'),
      '/kafka/admin/reassign_partitions': createPersistentZnodeFixture({
        partitions: [{ topic: 'orders', partition: 0, replicas }],
      }),
    });
    expect(await findProblems(plan([1, 3]), LATER)).toContain('moveStuck');
    expect(await findProblems(plan([1, 2]), LATER)).not.toContain('moveStuck');
  });

  describe('an entry of /admin/reassign_partitions', () => {
    const plan = (topic: string, partition: number): TreeFixture => ({
      ...load('healthy'),
      '/kafka/admin/reassign_partitions': createPersistentZnodeFixture({
        partitions: [{ topic, partition, replicas: [1, 2] }],
      }),
    });

    test.each([
      ['deleted', 0],
      ['orders', 9],
      ['orders/', 0],
    ])('is a warning if the partition %s-%i does not exist', async (topic, partition) => {
      expect(await findProblems(plan(topic, partition))).toEqual(['moveStale']);
      const { answers } = await readLensReportSummary('kafka', plan(topic, partition));
      expect(answers[2]?.answer).toContain(`still names ${topic}-${partition}`);
    });

    test('is no warning if its partition exists, or its topic is unreadable', async () => {
      const denied = (path: string): boolean => path === '/kafka/brokers/topics/orders';
      expect(await findProblems(plan('orders', 0))).toEqual([]);
      expect(await findProblems(plan('orders', 0), { denied })).toEqual([]);
    });
  });

  test('a failed disk is reported when it lasts', async () => {
    expect(await findProblems(load('disk-failed'), LATER)).toEqual(['deletionSlow', 'underReplicated']);
  });

  test('unreadable user configurations do not hide a slow deletion', async () => {
    const denied = (path: string): boolean => path === '/kafka/config/users';
    expect(await findProblems(load('disk-failed'), { ...LATER, denied })).toContain('deletionSlow');
  });

  test('the state of a deletion is unknown in a file without ephemeral znodes', async () => {
    expect((await readFixtureReport('kafka', load('broker-lost'), { hasEphemerals: false }))?.findings).toContainEqual(
      expect.objectContaining({ code: 'deletionPending', confidence: 'unknown' }),
    );
  });

  test.each([
    ['a leader that is not preferred', createKafkaTopicTree('t', [[[1, 2], 2, [1, 2]]]), ['notPreferred']],
    [
      'a replica that is being added',
      createKafkaTopicTree('t', [[[1, 2], 1, [1]]], { adding_replicas: { 0: [2] } }),
      [],
    ],
    ['two missing replicas', createKafkaTopicTree('t', [[[1, 2, 3], 1, [1]]]), ['underReplicated']],
    [
      'an old localhost address',
      { '/kafka/brokers/ids/1': createEphemeralZnodeFixture({ host: 'localhost', port: 1 }) },
      ['loopback'],
    ],
    [
      'an invalid state',
      { '/kafka/brokers/topics/orders/partitions/0/state': createPersistentZnodeFixture('{leader:1}') },
      ['malformed'],
    ],
  ])('%s gives the expected findings', async (_title, change, codes) => {
    expect((await readLensReportSummary('kafka', { ...HEALTHY_PRODUCT_TREES.kafka, ...change })).codes).toEqual(codes);
  });
});

describe('destructive steps', () => {
  test('an unclean election is suggested only if an out-of-sync replica is known to run', async () => {
    const { says, headline } = await readLensReportSummary('kafka', BROKEN_PRODUCT_TREES.kafka);
    expect(headline).toBe('1 of 16 partitions has no leader');
    expect(says['offline']).toMatch(
      /Last in-sync replicas \(ISR\) of orders-1: broker 2\..*10\.0\.4\.11:9093 --election-type UNCLEAN --topic orders --partition 1/,
    );
    expect(await listDestructiveFindings(load('stopped'))).toEqual([]);
    expect(await listDestructiveFindings(load('offline'), { hasEphemerals: false })).toEqual([]);
    // Simulate a crashed partition leader. The controller will soon elect an in-sync replica, so no destructive fix may
    // be suggested.
    expect(await listDestructiveFindings(omitSubtrees(load('healthy'), '/kafka/brokers/ids/2'))).toEqual([]);
  });

  test('an empty replacement is not suggested for the last in-sync replica of a partition', async () => {
    expect(await listDestructiveFindings(load('restarting'), LATER)).toEqual(['brokerGone']);
    expect(await listDestructiveFindings(load('offline'))).toEqual(['offline']);
  });

  test('a persistent broker registration may be deleted', async () => {
    const scene = {
      ...HEALTHY_PRODUCT_TREES.kafka,
      '/kafka/brokers/ids/2': createPersistentZnodeFixture(createKafkaBrokerRegistration(2)),
    };
    expect(await listDestructiveFindings(scene)).toEqual(['persistent']);
  });
});

describe('migration to KRaft', () => {
  test.each(['migration', 'migrated'])('the persistent /controller in the recording %s is normal', async (scenario) => {
    const scene = load(scenario);
    expect(scene['/kafka/controller']?.session).toBe(0n);
    expect((await readLensReportSummary('kafka', scene)).answers[0]?.answer).toMatch(/^KRaft controller 3000/);
    expect((await readLensReportSummary('kafka', scene, { hasEphemerals: false })).codes).toContain('migrated');
    expect(await findProblems(scene, LATER)).toEqual([]);
    expect(await findProblems(scene, { ...LATER, denied: (path) => path === '/kafka/controller' })).toEqual([]);
  });

  test('a /migration without data is information, and no sign of a migration', async () => {
    const scene = { ...load('healthy'), '/kafka/migration': createPersistentZnodeFixture() };
    expect((await readFixtureReport('kafka', scene))?.findings).toContainEqual(
      expect.objectContaining({ code: 'migrationEmpty', severity: 'info' }),
    );
    expect((await readLensReportSummary('kafka', scene, { hasEphemerals: false })).headline).not.toMatch(/out of date/);
    expect((await readLensReportSummary('kafka', load('migration'))).codes).not.toContain('migrationEmpty');
  });

  test('a /migration with children belongs to another application, so deleting it is not suggested', async () => {
    const scene = {
      ...load('healthy'),
      '/kafka/migration': createPersistentZnodeFixture(),
      '/kafka/migration/step': createPersistentZnodeFixture(),
    };
    expect((await readLensReportSummary('kafka', scene)).codes).not.toContain('migrationEmpty');
  });

  test('without a broker in ZooKeeper mode, the state may be outdated and problems are only inferred', async () => {
    const report = await readFixtureReport('kafka', {
      ...load('migrated'),
      ...createKafkaTopicTree('t', [[[1, 2], -1, [1]]]),
    });
    expect(report?.headline).toMatchObject({ text: 'The cluster state in ZooKeeper may be out of date' });
    expect(report?.findings[0]).toMatchObject({ code: 'offline', confidence: 'inferred' });
  });
});

test('a sample of the topics does not count the replicas of a broker', async () => {
  const topics = Array.from({ length: 60 }, (_, at) => createKafkaTopicTree(`t${at}`, [[[1, 2], 1, [1, 2]]]));
  const tree = Object.assign({}, HEALTHY_PRODUCT_TREES.kafka, ...topics) as TreeFixture;
  const countReplicas = async (purpose: 'sample' | 'first') => {
    const report = await readFixtureReport('kafka', tree, {}, LENS_READ_BUDGETS[purpose]);
    return toLensReportJson(report!).tables['brokers']?.[0]?.cells['holds'];
  };
  expect(await countReplicas('sample')).toBeNull();
  expect(await countReplicas('first')).toBeGreaterThanOrEqual(60);
});
