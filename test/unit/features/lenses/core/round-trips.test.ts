/** Counts the sequential round trips of the lenses, which decide how long a report takes on a distant ensemble. */

import { expect, test } from 'vitest';
import { BudgetedNodeReader } from '#app/shared/service/znodes/budgeted-reader.ts';
import { BUILT_IN_LENSES } from '#features/lenses/core/built-in.ts';
import {
  findEnclosingProducts,
  findProductByMarkers,
  findProductsAtDefaultPaths,
} from '#features/lenses/core/detect-products.ts';
import { kafkaLens } from '#features/lenses/core/kafka/lens.ts';
import { LENS_READ_BUDGETS, LensReader } from '#features/lenses/core/kit/reader.ts';
import { readLensReport } from '#features/lenses/core/read-report.ts';
import { createBudgetedLensReader } from '#features/lenses/service/lens-reads.ts';
import {
  createFixtureLensSource,
  createSequentialZnodeFixtures,
  type TreeFixture,
} from '#test/support/products/tree-fixture.ts';
import {
  BROKEN_PRODUCT_TREES,
  createKafkaTopicTree,
  HEALTHY_PRODUCT_TREES,
  ROOT_PATH_BY_PRODUCT,
  type LensId,
} from '#test/support/products/trees.ts';
import { RoundTripCounter, UNLIMITED_SCHEDULER } from '#test/support/round-trips.ts';

async function countRoundTrips(tree: TreeFixture, read: (reader: LensReader) => Promise<unknown>): Promise<number> {
  const link = new RoundTripCounter();
  const source = createFixtureLensSource(tree);
  const distant = {
    ...source,
    scheduler: UNLIMITED_SCHEDULER,
    stat: link.delay((path: string) => source.stat(path)),
    listChildren: link.delay(source.listChildren.bind(source)),
    read: link.delay(source.read.bind(source)),
  };
  expect(await read(new LensReader(distant, LENS_READ_BUDGETS.first))).not.toBeNull();
  return link.count;
}

const countReportRoundTrips = (id: LensId, tree: TreeFixture): Promise<number> =>
  countRoundTrips(tree, (reader) =>
    readLensReport(
      reader,
      BUILT_IN_LENSES.find((lens) => lens.id === id)!,
      ROOT_PATH_BY_PRODUCT[id],
    ),
  );
const ALL_PRODUCTS = Object.assign({}, ...Object.values(HEALTHY_PRODUCT_TREES)) as TreeFixture;

test.each<[LensId, healthy: number, broken: number]>([
  ['kafka', 11, 13],
  ['clickhouse', 17, 20],
  ['dubbo', 15, 14],
  ['solr', 11, 15],
  ['hdfs', 10, 14],
  ['yarn', 13, 16],
  ['hbase', 11, 15],
  ['patroni', 10, 10],
  ['helix', 14, 16],
  ['zookeeper', 10, 10],
])('the %s report takes at most %i round trips, or %i with problems', async (id, healthy, broken) => {
  expect(await countReportRoundTrips(id, HEALTHY_PRODUCT_TREES[id])).toBeLessThanOrEqual(healthy);
  expect(await countReportRoundTrips(id, BROKEN_PRODUCT_TREES[id])).toBeLessThanOrEqual(broken);
});

test.each([72, 2_000])('the Kafka report takes no more round trips with %i partitions', async (length) => {
  const topic = createKafkaTopicTree(
    'wide',
    Array.from({ length }, () => [[1], 1, [1]]),
  );
  expect(await countReportRoundTrips('kafka', { ...HEALTHY_PRODUCT_TREES.kafka, ...topic })).toBeLessThanOrEqual(11);
});

test('detection examines all products concurrently', async () => {
  expect(
    await countRoundTrips(ALL_PRODUCTS, (reader) => findProductsAtDefaultPaths(reader, BUILT_IN_LENSES)),
  ).toBeLessThanOrEqual(12);
});

test('finding the product above a deep path examines all ancestors concurrently', async () => {
  const path = '/kafka/brokers/topics/orders/partitions/0/state';
  expect(
    await countRoundTrips(ALL_PRODUCTS, (reader) => findEnclosingProducts(reader, BUILT_IN_LENSES, path)),
  ).toBeLessThanOrEqual(7);
});

test('the command finds Kafka at its path in four round trips, and reads its report in eight more', async () => {
  const find = (reader: LensReader) => findProductByMarkers(reader, BUILT_IN_LENSES, '/kafka');
  const read = (reader: LensReader) => readLensReport(reader, kafkaLens, '/kafka', { isExpected: true });
  expect([await countRoundTrips(ALL_PRODUCTS, find), await countRoundTrips(ALL_PRODUCTS, read)]).toEqual([4, 8]);
});

test('concurrent child lists do not overshoot the byte budget', async () => {
  const parents = Array.from({ length: 50 }, (_, at) => `/p${at}`);
  const tree = Object.assign({}, ...parents.map((path) => createSequentialZnodeFixtures(`${path}/entry-`, 100)));
  const source = { ...createFixtureLensSource(tree), scheduler: UNLIMITED_SCHEDULER };
  const reader = new LensReader(source, { ...LENS_READ_BUDGETS.first, bytes: 40_000 });
  const lists = await reader.map(parents, (path) => reader.listChildren(path));
  // Each list has 1,600 bytes, but is sent only while 100 long names would fit.
  expect(lists.filter((names) => names !== undefined)).toHaveLength(10);
  expect(reader.incomplete).toMatchObject([{ kind: 'limit', unit: 'bytes' }]);
});

test('values that would exceed the byte budget are not requested', async () => {
  const paths = Array.from({ length: 50 }, (_, at) => `/v${at}`);
  const tree = Object.fromEntries(paths.map((path) => [path, { data: new Uint8Array(1_000) }]));
  const source = { ...createFixtureLensSource(tree), scheduler: UNLIMITED_SCHEDULER };
  const reader = new LensReader(source, { ...LENS_READ_BUDGETS.first, bytes: 10_500 });
  await reader.map(paths, (path) => reader.read(path));
  expect([reader.bytes, reader.requests, reader.unread]).toEqual([10_000, 50 + 10, 40]);
});

test.each(['lens', 'services'])('`%s` reads 128 values of the largest size, as released', async (command) => {
  const data = new Uint8Array(1_048_000).fill(97);
  const source = createFixtureLensSource({ '/v': { data } });
  const parent = new BudgetedNodeReader({ ...source, names: () => Promise.reject(new Error('not listed')) }, 200);
  const reader =
    command === 'lens'
      ? new LensReader(source, LENS_READ_BUDGETS.first)
      : createBudgetedLensReader(parent, { nowMs: 0, signal: source.signal }, 200);
  reader.bytes = 127 * data.length;
  await reader.read('/v');
  expect(reader.hasReadEverything).toBe(true);
});
