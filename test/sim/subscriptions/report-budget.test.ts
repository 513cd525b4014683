/** Tests that detection and reports keep to the budget for automatic reads, and that only a click exceeds it. */
// @module-tag slow

import { expect, test } from 'vitest';
import { getBackend } from '#app/shared/view/stores/backend.ts';
import { listPathsFromRoot } from '#core/model/znode-path.ts';
import { useDetectedApplications } from '#features/lenses/view/detected-applications.ts';
import { listReportLimits } from '#features/lenses/view/report-offer.ts';
import { useLensesStore } from '#features/lenses/view/store.ts';
import {
  listFollowedProducts,
  listProductFindings,
  listUncheckedProducts,
} from '#features/overview/view/product-findings.ts';
import { prefixPaths, type TreeFixture } from '../../support/products/tree-fixture.ts';
import {
  buildDubboUrlPath,
  createKafkaTopicTree,
  createSolrCollectionTree,
  HEALTHY_PRODUCT_TREES,
} from '../../support/products/trees.ts';
import { CreateMode } from '#core/model/create-mode.ts';
import { mount } from '../../unit/app/shared/view/connected-stores.ts';
import '../../unit/app/shared/view/load-features.ts';
import { SubscriptionWorld } from './world.ts';

const SOLR = { lens: 'solr', root: '/solr' };
const NEW_NODE = '/solr/live_nodes/solr-9:8983_solr';

function createSolr(collections: number, bytes: number): TreeFixture {
  const tree: Record<string, TreeFixture[string]> = {
    ...HEALTHY_PRODUCT_TREES.solr,
    '/solr/configs/products': { data: new Uint8Array() },
  };
  for (let at = 0; at < collections; at++)
    for (const [path, { data }] of Object.entries(createSolrCollectionTree(`c${at}`, 'products', [[1, 'active']]))) {
      const padded = new Uint8Array(bytes).fill(32);
      padded.set(data);
      tree[path] = { data: padded };
    }
  return tree;
}

async function showOverview(tree: TreeFixture) {
  const world = await SubscriptionWorld.start([]);
  const paths = [...new Set(Object.keys(tree).flatMap(listPathsFromRoot))].filter((path) => path !== '/');
  const create = (path: string) =>
    world.other.create(path, tree[path]?.data ?? null, tree[path]?.session ? { mode: CreateMode.EPHEMERAL } : {});
  for (let at = 0; at < paths.length; at += 500) await world.run(Promise.all(paths.slice(at, at + 500).map(create)));
  const { connectionId, network } = world;
  const lenses = useLensesStore();
  const { applications } = mount(() => {
    lenses.follow({ connectionId, wanted: 'decisive', list: () => listFollowedProducts(connectionId) });
    return { applications: useDetectedApplications(() => connectionId) };
  });
  await world.run(lenses.find(connectionId));
  await world.advance(2_000);
  return {
    world,
    network,
    connectionId,
    refresh: () => world.run(lenses.read(connectionId, SOLR)),
    getState: () => lenses.getReportState(connectionId, SOLR),
    getAction: () => applications.value.find(({ name }) => name === 'Solr')?.action,
    listTitles: () => listProductFindings(connectionId).map(({ title }) => title),
  };
}

test('20 large collections cost only their stats, and Kafka beside them is checked', async () => {
  const { network, connectionId, getAction, listTitles } = await showOverview({
    ...createSolr(20, 550_000),
    ...HEALTHY_PRODUCT_TREES.kafka,
  });
  expect(network.receivedBytes).toBeLessThan(150_000);
  expect(getAction()?.label).toBe('Read report (at least 11 MB)');
  expect(listTitles()).toEqual(['The Solr report is too large to read automatically']);
  expect(listUncheckedProducts(connectionId)).toEqual(['Solr']);
});

test('a report of 4 MB is read once, within the budget and without a button', async () => {
  const { world, network, getAction, getState, listTitles } = await showOverview(createSolr(40, 100_000));
  expect([listTitles(), getAction()]).toEqual([['The Solr report is being read slowly'], undefined]);
  for (let seconds = 2; seconds < 90; seconds += 10) {
    expect(network.receivedBytes).toBeLessThan(2e6 + seconds * 50_000);
    await world.advance(10_000);
  }
  expect([getState().report?.whole, listTitles()]).toEqual([true, []]);
  expect(network.receivedBytes).toBeLessThan(4_500_000);
});

test('a sample that stays on screen after Stop is marked as incomplete', async () => {
  const { world, connectionId, getState } = await showOverview(createSolr(40, 100_000));
  expect([getState().report?.whole, listReportLimits(getState())]).toEqual([false, []]);
  void useLensesStore().read(connectionId, SOLR);
  getState().running?.abort();
  await world.advance(1_000);
  expect(getState()).toMatchObject({ lastRead: undefined, withheld: null, running: null });
  expect(listReportLimits(getState())).not.toEqual([]);
});

test('Refresh reads 10 MB of all reports at once, and the rest within the budget', async () => {
  const solr = createSolr(14, 500_000);
  const { world, network, connectionId } = await showOverview({ ...solr, ...prefixPaths('/solr2', solr) });
  const products = listFollowedProducts(connectionId);
  for (const product of products) void useLensesStore().read(connectionId, product);
  await world.advance(3_000);
  expect(network.receivedBytes).toSatisfy((bytes) => bytes > 9e6 && bytes < 12e6);
  await world.advance(90_000);
  expect(products.map((each) => useLensesStore().getReportState(connectionId, each).report?.whole)).toEqual([
    true,
    true,
  ]);
});

test('a report whose names are longer than assumed stops at about its limit', async () => {
  const paths = Array.from({ length: 10_000 }, (_, at) =>
    buildDubboUrlPath(`com.shop.S${at % 500}`, 'providers', `10.0.0.1:${at}`, `pad=${'x'.repeat(1_000)}`),
  );
  const { world, network, listTitles } = await showOverview({
    ...HEALTHY_PRODUCT_TREES.dubbo,
    ...Object.fromEntries(paths.map((path) => [path, { data: new Uint8Array() }])),
  });
  await world.advance(300_000);
  expect(listTitles()).toContain('The Dubbo report is too large to read automatically');
  expect(network.receivedBytes).toBeLessThan(8e6);
});

test.each([
  [100, 30],
  [1_100, 3],
  [100, 200],
])('Kafka with %i topics of %i partitions shows a lost broker and controller within seconds', async (topics, count) => {
  const partitions = Array.from({ length: count }, (): [number[], number, number[]] => [[1, 2], 1, [1, 2]]);
  const names = ['__consumer_offsets', ...Array.from({ length: topics }, (_, at) => `t${at}`)];
  // A report that is too large never reads the further states.
  const znodes = names.flatMap((name, at) =>
    Object.entries(createKafkaTopicTree(name, partitions)).slice(0, at * count < 4_000 ? undefined : 1),
  );
  const { world, network, connectionId, listTitles } = await showOverview({
    ...HEALTHY_PRODUCT_TREES.kafka,
    ...Object.fromEntries(znodes),
  });
  const getReport = () => useLensesStore().getReportState(connectionId, { lens: 'kafka', root: '/kafka' }).report;
  expect(listProductFindings(connectionId).filter(({ severity }) => severity !== 'info')).toEqual([]);
  network.receivedBytes = 0;
  for (const path of ['brokers/ids/1', 'controller']) await world.delete(`/kafka/${path}`);
  await world.advance(5_000);
  expect(listTitles().join()).toMatch(/Broker 1.*controller/);
  expect(listProductFindings(connectionId)[0]?.text).toMatch(/^Found in a sample/);
  expect(
    getReport()
      ?.findings.flatMap(({ steps }) => steps)
      .filter(({ destructive }) => destructive),
  ).toEqual([]);
  expect(network.receivedBytes).toBeLessThan(600_000);
  await world.run(
    world.other.create('/kafka/brokers/ids/1', HEALTHY_PRODUCT_TREES.kafka['/kafka/brokers/ids/1']!.data, {
      mode: CreateMode.EPHEMERAL,
    }),
  );
  await world.advance(15_000);
  expect(listTitles().join()).not.toContain('Broker 1');
});

test('at a round trip of 150 ms, a sample does not wait behind the full reports', async () => {
  const partitions = Array.from({ length: 30 }, (): [number[], number, number[]] => [[1, 2], 1, [1, 2]]);
  const topics = Array.from({ length: 100 }, (_, at) => Object.entries(createKafkaTopicTree(`t${at}`, partitions)));
  const { world, network, connectionId, listTitles } = await showOverview({
    ...createSolr(10, 100_000),
    ...HEALTHY_PRODUCT_TREES.kafka,
    ...Object.fromEntries(topics.flat()),
  });
  while (listTitles().length > 0) await world.advance(1_000);
  await world.advance(60_000);
  await world.create(NEW_NODE);
  await world.delete('/kafka/brokers/ids/1');
  for (let elapsedMs = 0; elapsedMs < 5_000; elapsedMs += 150) {
    const release = network.holdReplies();
    await world.advance(150);
    release();
  }
  expect(listTitles().join()).toContain('Broker 1');
  await world.advance(120_000);
  expect(useLensesStore().getReportState(connectionId, { lens: 'kafka', root: '/kafka' }).hasChanged).toBe(false);
});

test('a click reads a large report once, and Refresh, a change and a reconnect keep that result', async () => {
  const { world, network, refresh, getState, getAction, listTitles } = await showOverview(createSolr(20, 550_000));
  getAction()?.run();
  expect(getAction()?.label).toBe('Stop');
  await world.advance(3_000);
  const { report } = getState();
  expect(report?.whole).toBe(true);
  network.receivedBytes = 0;
  await refresh();
  await world.create(NEW_NODE);
  network.setDown(true);
  network.setDown(false);
  await world.advance(30_000);
  expect(network.receivedBytes).toBeLessThan(100_000);
  expect(getState().lastRead).toBe(report);
  expect(listTitles()).toContain('Solr now has 3 live nodes, 21 collections');
  expect([getState().hasChanged, getAction()?.label]).toEqual([true, 'Read report (11 MB)']);
  expect(listTitles()).toContain('The Solr report was read, but is too large to keep up to date');
});

test('a requested read that loses its server is not repeated without another click', async () => {
  const { world, network, refresh, getState, getAction, listTitles } = await showOverview(createSolr(40, 550_000));
  let release = network.holdReplies();
  getAction()?.run();
  while (network.receivedBytes < 550_000) {
    release();
    release = network.holdReplies();
    await world.advance(10);
  }
  network.setDown(true);
  release();
  network.setDown(false);
  network.receivedBytes = 0;
  await world.advance(30_000);
  expect(getState().failure?.code).toBe('ConnectionLoss');
  await refresh();
  expect(network.receivedBytes).toBeLessThan(100_000);
  expect(listTitles()).toEqual(['The Solr report is too large to read automatically']);
});

test('two reports that do not fit together are both read without a click', async () => {
  const solr = createSolr(12, 100_000);
  const { world, connectionId, listTitles } = await showOverview({ ...solr, ...prefixPaths('/solr2', solr) });
  expect(listTitles().join()).toContain('is being read slowly');
  await world.advance(90_000);
  expect([listTitles(), listUncheckedProducts(connectionId)]).toEqual([[], []]);
});

test('while Solr nodes come and go, its report keeps to a share of the budget and Kafka stays live', async () => {
  const { world, network, listTitles } = await showOverview({
    ...createSolr(10, 100_000),
    ...HEALTHY_PRODUCT_TREES.kafka,
  });
  network.receivedBytes = 0;
  for (let second = 0; second < 120; second++) {
    await (second % 2 === 0 ? world.create(NEW_NODE) : world.delete(NEW_NODE));
    await world.advance(1_000);
  }
  expect(network.receivedBytes).toBeGreaterThan(2_000_000);
  expect(network.receivedBytes).toBeLessThan(5_000_000);
  await world.delete('/kafka/brokers/ids/1');
  await world.advance(1_250);
  expect(listTitles().join()).toContain('Broker 1');
});

test('the automatic search for locks skips and names a long list and a large value', async () => {
  const empty = { data: new Uint8Array() };
  const { world, network, connectionId } = await showOverview({
    ...Object.fromEntries(Array.from({ length: 7_000 }, (_, at) => [`/locks/leaked/n${at}`, empty])),
    '/queue/qn-0000000001': { data: new Uint8Array(500_000) },
  });
  const { incomplete } = await world.run(getBackend().call('coordination.find', { connectionId, path: null }));
  expect(incomplete).toMatchObject([{ path: '/queue/qn-0000000001' }, { kind: 'withheld', path: '/locks/leaked' }]);
  expect(network.receivedBytes).toBeLessThan(20_000);
});

test('the automatic search for locks gives a partial result if its own lists spend the budget', async () => {
  const paths = Array.from({ length: 8_000 }, (_, at) => `/locks/p${at % 8}/${`${at}`.padEnd(600, 'x')}`);
  const world = await SubscriptionWorld.start([]);
  const all = [...new Set(paths.flatMap(listPathsFromRoot))].slice(1);
  for (let at = 0; at < all.length; at += 500)
    await world.run(Promise.all(all.slice(at, at + 500).map((path) => world.other.create(path, null))));
  const report = await world.run(
    getBackend().call('coordination.find', { connectionId: world.connectionId, path: null }),
  );
  expect(report.incomplete).toContainEqual(expect.objectContaining({ kind: 'withheld' }));
});

test('a possible secret stays masked if the reads that would identify its product are withheld', async () => {
  const empty = { data: new Uint8Array() };
  const path = '/odd/config/users/ann';
  const siblings = Array.from({ length: 7_500 }, (_, at) => [`/odd/n${at}`, empty] as const);
  const { world, connectionId } = await showOverview({ ...Object.fromEntries(siblings), [path]: empty });
  await world.run(useLensesStore().explain(connectionId, path));
  expect(useLensesStore().isSecret(connectionId, path)).toBe(true);
});
