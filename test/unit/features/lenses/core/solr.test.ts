/** Tests the Solr lens on trees that Solr 9.10 wrote, and on variations of them. */

import { describe, expect, test } from 'vitest';
import { MS_PER_MINUTE } from '#core/base/units.ts';
import { listLensProblemCodes } from '#test/support/products/problems.ts';
import {
  createEphemeralZnodeFixture,
  createSequentialZnodeFixtures,
  createPersistentZnodeFixture,
  FIXTURE_NOW_MS,
  loadProductRecording,
  omitSubtrees,
  type TreeFixture,
} from '#test/support/products/tree-fixture.ts';
import { BROKEN_PRODUCT_TREES, createSolrCollectionTree, HEALTHY_PRODUCT_TREES } from '#test/support/products/trees.ts';
import { findTransientLensFindings } from './changing-tree.ts';
import { readFixtureReport, readLensReportSummary } from './support.ts';

const LATER = { atMs: FIXTURE_NOW_MS + 6 * MS_PER_MINUTE };
const PRODUCTS = '/solr/collections/products/state.json';
const REVIEWS = '/solr/collections/reviews/state.json';
const load = (scenario: string): TreeFixture => loadProductRecording(`solr-${scenario}`).scene;
const findProblems = async (...args: [TreeFixture, Parameters<typeof readFixtureReport>[2]?]) =>
  listLensProblemCodes(await readFixtureReport('solr', ...args));

async function listDestructiveCommands(scene: TreeFixture): Promise<(string | undefined)[]> {
  const steps = (await readFixtureReport('solr', scene, LATER))!.findings.flatMap((finding) => finding.steps);
  return steps.filter((step) => step.destructive).map(({ command }) => /action=(\w+)/.exec(command ?? '')?.[1]);
}

test.each(['healthy', 'restarting', 'no-leader', 'misconfigured'])(
  'the replica states in the recording %s match CLUSTERSTATUS',
  async (scenario) => {
    const { scene, says } = loadProductRecording(`solr-${scenario}`);
    const rows = (await readLensReportSummary('solr', scene)).rows('replicas');
    expect(rows).toHaveLength(says.length);
    for (const { core, node_name, state } of says)
      expect(rows).toContainEqual({ core, on: node_name, type: 'NRT', state: expect.stringMatching(`${state}\\)?$`) });
  },
);

describe('state formats', () => {
  test('the healthy recording has a compressed state and per-replica states', async () => {
    const scene = load('healthy');
    expect(scene[PRODUCTS]?.data[0]).toBe(0x78);
    expect(Object.keys(scene).filter((path) => path.startsWith(`${REVIEWS}/`))).toHaveLength(2);
    expect(await readLensReportSummary('solr', scene, LATER)).toMatchObject({
      headline: '3 shards have a leader',
      codes: [],
    });
  });

  test('a replica without a per-replica state is down, and the highest version counts', async () => {
    const leader = Object.keys(load('healthy')).find((path) => path.endsWith(':A:L'))!;
    const newer = leader.replace(/:\d+:A:L$/, ':100:D');
    for (const scene of [
      omitSubtrees(load('healthy'), leader),
      { ...load('healthy'), [newer]: createPersistentZnodeFixture() },
    ])
      expect(await findProblems(scene, LATER)).toEqual(['noLeader', 'notActive']);
  });

  test('children of state.json are ignored if the collection has no per-replica states', async () => {
    expect(
      await findProblems(
        { ...HEALTHY_PRODUCT_TREES.solr, [`${PRODUCTS}/core_node1:1:D`]: createPersistentZnodeFixture() },
        LATER,
      ),
    ).toEqual([]);
  });

  test('the shared clusterstate.json of old releases is read', async () => {
    const shared = {
      '/solr/clusterstate.json': HEALTHY_PRODUCT_TREES.solr[PRODUCTS]!,
      '/solr/collections/products': createPersistentZnodeFixture(),
    };
    const scene = { ...omitSubtrees(HEALTHY_PRODUCT_TREES.solr, PRODUCTS), ...shared };
    expect((await readLensReportSummary('solr', scene)).headline).toBe('2 shards have a leader');
  });
});

describe('restarts', () => {
  const stopping = omitSubtrees(HEALTHY_PRODUCT_TREES.solr, '/solr/live_nodes/solr-2:8983_solr');
  const candidate = (id: number): TreeFixture => ({
    [`/solr/overseer_elect/election/7-solr-${id}:8983_solr-n_000000000${id}`]: createEphemeralZnodeFixture(),
  });
  const update = (ageMs: number): TreeFixture => ({
    '/solr/overseer/queue/qn-0000000001': createPersistentZnodeFixture('', { ageMs }),
  });

  test('a node that shut down cleanly is an inferred note at first, and an error after the grace period', async () => {
    expect((await readFixtureReport('solr', load('restarting')))?.findings).toMatchObject([
      { code: 'nodeRestarting', severity: 'info', confidence: 'inferred' },
    ]);
    expect(await findProblems(load('restarting'), LATER)).toEqual(['nodeGone']);
  });

  test('a crashed node is an error immediately, because its replicas are still marked as active', async () => {
    expect((await readLensReportSummary('solr', load('crashed'))).says['nodeGone']).toContain(
      'still published as active: 1 of 1',
    );
  });

  test.each([
    ['is still in the election', candidate(2), []],
    ['may have queued its state update', update(500), []],
    ['has left no trace of a shutdown', candidate(1), ['noLeader', 'nodeGone']],
    ['waits for a stuck overseer', { ...candidate(2), ...update(2 * MS_PER_MINUTE) }, ['noLeader', 'nodeGone']],
  ])('a node with active replicas that %s gives the expected findings', async (_title, change, codes) => {
    expect(await findProblems({ ...stopping, ...change })).toEqual(codes);
  });

  test('a shard is not electing a leader if its only live replica is active but outdated', async () => {
    const withTerms = (terms: Record<string, number>): TreeFixture => ({
      ...stopping,
      ...candidate(2),
      '/solr/collections/products/terms/shard2': createPersistentZnodeFixture(terms),
    });
    expect(await findProblems(withTerms({ core_node3: 2, core_node4: 2 }))).toEqual([]);
    expect(await findProblems(withTerms({ core_node3: 2, core_node4: 1 }))).toEqual(['noLeader']);
    expect(await findProblems(withTerms({ core_node3: 2, core_node4: 2, core_node4_recovering: 1 }))).toEqual([
      'noLeader',
    ]);
  });

  test('a missing overseer is a note only while a candidate can take over after a recent change', async () => {
    const scene = omitSubtrees(HEALTHY_PRODUCT_TREES.solr, '/solr/overseer_elect/leader');
    expect((await readLensReportSummary('solr', { ...scene, ...candidate(2), ...update(500) })).codes).toEqual([
      'overseerElection',
    ]);
    expect(await findProblems({ ...scene, ...update(500) })).toEqual(['noOverseer']);
    expect(await findProblems({ ...scene, ...candidate(2) })).toEqual(['noOverseer']);
    expect(await findProblems(load('no-overseer'), LATER)).toEqual(['longQueue', 'noOverseer']);
  });

  test('a recovering replica is a note at first, but a failed recovery is a warning immediately', async () => {
    const withFollower = (state: string): TreeFixture => ({
      ...HEALTHY_PRODUCT_TREES.solr,
      ...createSolrCollectionTree('c', 'shop', [
        [1, 'active'],
        [2, state],
      ]),
    });
    expect((await readLensReportSummary('solr', withFollower('recovering'))).codes).toEqual(['replicaStarting']);
    expect(await findProblems(withFollower('recovering'), LATER)).toEqual(['notActive']);
    expect(await findProblems(withFollower('recovery_failed'))).toEqual(['notActive']);
  });

  test('a node that starts during the read is not reported as missing', async () => {
    expect(await findTransientLensFindings('solr', load('restarting'), load('healthy'))).toEqual([]);
  });

  test('a long queue is a warning if its oldest message is old, or if it is too long to list', async () => {
    const queue = (count: number): TreeFixture => ({
      ...HEALTHY_PRODUCT_TREES.solr,
      ...createSequentialZnodeFixtures('/solr/overseer/queue/qn-', count),
      '/solr/overseer/queue/qn-0000000000': createPersistentZnodeFixture('', { ageMs: 500 }),
    });
    expect(await findProblems(queue(150))).toEqual([]);
    expect(await findProblems(queue(150), LATER)).toEqual(['longQueue']);
    expect(await readLensReportSummary('solr', queue(1_001))).toMatchObject({ codes: ['longQueue'], whole: true });
  });
});

describe('destructive steps', () => {
  test('a replica may be replaced only if its shard has a leader', async () => {
    expect(await listDestructiveCommands(load('crashed'))).toEqual(['DELETEREPLICA']);
    expect((await readLensReportSummary('solr', load('no-leader'), LATER)).says['nodeGone']).not.toContain(
      'ADDREPLICA',
    );
    expect(await listDestructiveCommands(load('no-leader'))).toEqual(['FORCELEADER']);
  });

  test('FORCELEADER is suggested only if all live replicas are outdated and no leader is marked as active', async () => {
    expect(await listDestructiveCommands(omitSubtrees(load('no-leader'), '/solr/collections/reviews/terms'))).toEqual(
      [],
    );
    expect(
      await listDestructiveCommands({
        ...HEALTHY_PRODUCT_TREES.solr,
        ...createSolrCollectionTree('c', 'shop', [[3, 'down']]),
      }),
    ).toEqual([]);
    expect(
      await listDestructiveCommands({
        ...BROKEN_PRODUCT_TREES.solr,
        '/solr/collections/reviews/terms/shard1': createPersistentZnodeFixture({ core_node1: 2, core_node2: 1 }),
      }),
    ).toEqual([]);
  });
});

describe('configuration', () => {
  test('a missing config set is only inferred if Solr may keep config sets on disk', async () => {
    const findConfidence = async (scene: TreeFixture) =>
      (await readFixtureReport('solr', scene))?.findings.find(({ code }) => code === 'noConfig')?.confidence;
    expect(await findConfidence(load('misconfigured'))).toBe('confirmed');
    expect(await findConfidence(omitSubtrees(load('misconfigured'), '/solr/configs/_default'))).toBe('inferred');
  });

  test('the commands include the chroot and the decoded context path', async () => {
    const scene = { ...load('misconfigured'), '/solr/live_nodes/0:80_my%2Fsolr': createEphemeralZnodeFixture() };
    const { says } = await readLensReportSummary('solr', scene);
    expect(says['noConfig']).toContain('upconfig -n shop -d FOLDER -z HOST:2181/solr');
    expect(says['brokenAlias']).toContain(
      "curl 'http://0:80/my/solr/admin/collections?action=CREATEALIAS&name=catalog",
    );
  });

  test('two replicas on one node and an unused config set are reported', async () => {
    const twins = createSolrCollectionTree('twins', 'shop', [
      [1, 'active'],
      [1, 'active'],
    ]);
    const { codes, says } = await readLensReportSummary('solr', {
      ...HEALTHY_PRODUCT_TREES.solr,
      ...twins,
      '/solr/configs/old': createPersistentZnodeFixture(),
    });
    expect(codes).toEqual(['sameNode', 'unusedConfig']);
    expect(says['sameNode']).toContain('MOVEREPLICA&collection=twins&replica=core_node2&targetNode=NODE');
  });
});
