/** Tests how application reports follow the server, with the UI's stores and the backend, in simulated time. */
// @module-tag slow

import { ref } from 'vue';
import { describe, expect, test } from 'vitest';
import { CreateMode } from '#core/model/create-mode.ts';
import { listPathsFromRoot } from '#core/model/znode-path.ts';
import { formatInEnglish } from '#features/lenses/core/kit/phrases.ts';
import type { FollowedZnodes } from '#features/lenses/view/report-follower.ts';
import { useLensesStore } from '#features/lenses/view/store.ts';
import { useDetectedProductStatus } from '#features/lenses/view/use-detected-product-status.ts';
import { listProductFindings, listUncheckedProducts } from '#features/overview/view/product-findings.ts';
import { loadProductRecording, type TreeFixture } from '../../support/products/tree-fixture.ts';
import { createKafkaTopicTree } from '../../support/products/trees.ts';
import { mount } from '../../unit/app/shared/view/connected-stores.ts';
import '../../unit/app/shared/view/load-features.ts';
import { OWNER_ACL, SubscriptionWorld } from './world.ts';

const EPHEMERAL = { mode: CreateMode.EPHEMERAL };
const BROKERS = '/kafka/brokers/ids';
const KAFKA = loadProductRecording('kafka-healthy').scene;
const createLargeKafka = (partitions: number): TreeFixture => ({
  ...KAFKA,
  ...createKafkaTopicTree(
    'clicks',
    Array.from({ length: partitions }, () => [[3], 3, [3]]),
  ),
});

async function showReport(
  tree: TreeFixture,
  lens: string,
  root: string,
  wanted: FollowedZnodes,
  prepare?: (world: SubscriptionWorld) => Promise<void>,
) {
  const world = await SubscriptionWorld.start([]);
  const create = (path: string) =>
    world.other.create(path, tree[path]?.data ?? null, tree[path]?.session ? EPHEMERAL : {});
  const paths = [...new Set(Object.keys(tree).flatMap(listPathsFromRoot))].filter(
    (path) => path !== '/' && !path.startsWith('/zookeeper'),
  );
  for (let at = 0; at < paths.length; at += 500) await world.run(Promise.all(paths.slice(at, at + 500).map(create)));
  await prepare?.(world);
  const { connectionId } = world;
  const lenses = useLensesStore();
  const isShown = ref(true);
  const otherWatches = await world.countWatches();
  mount(() => {
    lenses.follow({ connectionId, wanted, list: () => (isShown.value ? [{ lens, root }] : []) });
    return {};
  });
  await world.advance(2_000);
  const follower = lenses.findFollower(connectionId, { lens, root }) ?? expect.unreachable();
  return {
    world,
    isShown,
    follower,
    countWatches: async () => (await world.countWatches()) - otherWatches,
    restore: (path: string) => world.run(create(path)),
    getBrief: () => formatInEnglish(follower.state.value.report?.product.brief ?? ''),
    listCodes: () => follower.state.value.report?.findings.map(({ code }) => code),
  };
}

describe.each(['all', 'decisive'] as const)('a Kafka report that follows %s znodes', (wanted) => {
  const show = () => showReport(KAFKA, 'kafka', '/kafka', wanted);

  test('shows within two seconds that all brokers have gone, and that the first has returned', async () => {
    const { world, follower, restore, getBrief, listCodes } = await show();
    expect([follower.followed.value, getBrief()]).toEqual([wanted, '3 brokers, 1 topic']);
    for (const id of [1, 2, 3]) await world.delete(`${BROKERS}/${id}`);
    await world.advance(2_000);
    expect(getBrief()).toBe('0 brokers, 1 topic');
    expect(listCodes()).toContain('offline');
    expect(listProductFindings(world.connectionId).map(({ title }) => title)).toEqual([
      'Brokers 1, 2, 3 are not registered',
      'Partitions orders-0, orders-1, orders-2 are offline',
    ]);

    await world.advance(200_000);
    await restore(`${BROKERS}/1`);
    await world.advance(1_250);
    expect(getBrief()).toBe('1 broker, 1 topic');
  });

  test('shows the leader that the controller elects after a broker has gone', async () => {
    const { world, listCodes } = await show();
    const state = '/kafka/brokers/topics/orders/partitions/2/state';
    await world.set(state, '{"leader":3,"isr":[3,1,2]}');
    await world.delete(`${BROKERS}/3`);
    await world.advance(1_250);
    expect(listCodes()).toContain('offline');
    for (const index of [0, 1, 2]) await world.set(state.replace('/2/', `/${index}/`), '{"leader":1,"isr":[1,2]}');
    await world.advance(2_500);
    expect(listProductFindings(world.connectionId)).toMatchObject([{ title: 'Broker 3 may be restarting' }]);
  });

  test('is not current during an outage, and catches up after the reconnect', async () => {
    const { world, follower, getBrief } = await show();
    world.network.setDown(true);
    await world.delete(`${BROKERS}/3`);
    await world.advance(2_000);
    expect([follower.isCurrent.value, listUncheckedProducts(world.connectionId)]).toEqual([false, ['Kafka']]);
    const [product] = useLensesStore().of(world.connectionId).products;
    expect(useDetectedProductStatus()(world.connectionId, product!).summary).toMatch(/^3 brokers, 1 topic as of /);
    world.network.setDown(false);
    await world.advance(6_000);
    expect([follower.isCurrent.value, getBrief()]).toEqual([true, '2 brokers, 1 topic']);
    expect(listUncheckedProducts(world.connectionId)).toEqual([]);
  });

  test('is unchecked, but not a finding, if a read fails because the connection is lost', async () => {
    const { world, follower } = await show();
    world.network.holdReplies();
    const read = follower.read();
    await world.advance(250);
    world.network.setDown(true);
    await world.run(read);
    await world.advance(2_000);
    expect(follower.state.value.failure?.code).toBe('ConnectionLoss');
    expect(listProductFindings(world.connectionId)).toEqual([]);
    expect(listUncheckedProducts(world.connectionId)).toEqual(['Kafka']);
  });

  test('has no watches and sends no requests while hidden, and catches up when shown', async () => {
    const { world, isShown, countWatches, getBrief } = await show();
    await world.delete(`${BROKERS}/3`);
    await world.advance(1_250);
    expect(await countWatches()).toBeGreaterThan(0);
    isShown.value = false;
    await world.advance(1_000);
    expect(await countWatches()).toBe(0);
    await world.delete(`${BROKERS}/2`);
    expect(await world.recordRequests(() => world.advance(60_000))).toEqual([]);
    isShown.value = true;
    await world.advance(1_250);
    expect(getBrief()).toBe('1 broker, 1 topic');
  });

  test('only polls while nothing changes, and reads everything on Refresh', async () => {
    const { world, follower } = await show();
    const idle = await world.recordRequests(() => world.advance(120_000));
    expect(idle.filter((request) => /^(getChildren|exists)/.test(request))).toEqual([]);
    const refreshed = await world.recordRequests(() => world.run(follower.read()));
    expect(refreshed).toContain('multiRead /kafka/brokers/topics/orders/partitions/0/state');
  });

  test('reports a root that has become unreadable as a failure, and keeps the product', async () => {
    const { world, follower } = await show();
    await world.setAcl('/kafka', OWNER_ACL);
    await world.advance(12_000);
    expect([follower.state.value.failure?.code, follower.isCurrent.value]).toEqual(['NoAuth', false]);
    expect(listProductFindings(world.connectionId)).toMatchObject([{ title: 'Cannot load the Kafka report' }]);
    expect((await world.recordRequests(() => world.advance(60_000))).length).toBeLessThan(100);
  });
});

test('a restart that began before the first read becomes a problem after its grace period', async () => {
  const { world, listCodes } = await showReport(KAFKA, 'kafka', '/kafka', 'decisive', async (before) => {
    await before.delete(`${BROKERS}/3`);
    for (const index of [0, 1, 2])
      await before.set(`/kafka/brokers/topics/orders/partitions/${index}/state`, '{"leader":1,"isr":[1,2]}');
  });
  expect(listCodes()).toContain('brokerRestarting');
  await world.advance(600_000);
  expect(listCodes()).toContain('brokerGone');
  const idle = await world.recordRequests(() => world.advance(600_000));
  expect(idle.filter((request) => request.startsWith('getChildren'))).toEqual([]);
});

test('a report with more znodes than watches follows the decisive ones, at a bounded rate', async () => {
  const { world, follower, restore, listCodes } = await showReport(createLargeKafka(2_000), 'kafka', '/kafka', 'all');
  expect(follower.followed.value).toBe('decisive');
  expect(await world.countWatches()).toBeLessThan(12);
  // The first read has taken half of the budget.
  await world.advance(25_000);
  await world.delete(`${BROKERS}/3`);
  await world.advance(2_000);
  expect(listCodes()).toContain('offline');

  const requests = await world.recordRequests(async () => {
    for (let flap = 0; flap < 15; flap++) {
      await (flap % 2 === 0 ? restore(`${BROKERS}/3`) : world.delete(`${BROKERS}/3`));
      await world.advance(2_000);
    }
    await world.delete(`${BROKERS}/1`);
    await world.advance(500);
  });
  // The samples count towards these four reports.
  expect(requests.length).toBeLessThanOrEqual(4 * follower.state.value.lastRead!.requests);
  expect(follower.state.value.hasChanged).toBe(true);
  await world.advance(110_000);
  expect([follower.isCurrent.value, follower.state.value.report?.product.brief]).toMatchObject([
    true,
    { text: '2 brokers, 2 topics' },
  ]);
});

describe('a ClickHouse report', () => {
  const tree = loadProductRecording('clickhouse-healthy').scene;
  const active = Object.keys(tree).find((path) => path.endsWith('/is_active')) ?? '';
  const log = active.replace(/replicas\/.*/, 'log');

  test.each([
    ['all', 200],
    ['decisive', 20],
  ] as const)('that follows %s znodes stays cheap under 100 inserts a second', async (wanted, maxRequests) => {
    const { world } = await showReport(tree, 'clickhouse', '/clickhouse', wanted);
    const requests = await world.recordRequests(async () => {
      for (let step = 0; step < 200; step++) {
        const names = Array.from({ length: 10 }, (_, at) => `log-${String(1_000 + step * 10 + at).padStart(10, '0')}`);
        await world.create(...names.map((name) => `${log}/${name}`));
        await world.advance(100);
      }
    });
    expect(requests.length).toBeLessThan(maxRequests);
  });

  test.each(['all', 'decisive'] as const)('that follows %s znodes shows an inactive replica', async (wanted) => {
    const { world, follower } = await showReport(tree, 'clickhouse', '/clickhouse', wanted);
    const getHeadline = () => formatInEnglish(follower.state.value.report?.headline ?? '');
    expect(getHeadline()).toMatch(/replicas are active/);
    await world.delete(active);
    await world.advance(1_250);
    expect(getHeadline()).toMatch(/^1 of \d+ replicas/);
  });
});
