/** Tests which znodes a report names as decisive, and the reasons that it gives for an incomplete result. */

import { expect, test } from 'vitest';
import { isInSubtree } from '#core/model/znode-path.ts';
import { MAX_DECISIVE_ZNODES } from '#features/lenses/contract.ts';
import { BUILT_IN_LENSES } from '#features/lenses/core/built-in.ts';
import { findProductsAtDefaultPaths, findProductsBelow } from '#features/lenses/core/detect-products.ts';
import { LENS_READ_BUDGETS, LensReader } from '#features/lenses/core/kit/reader.ts';
import {
  createEphemeralZnodeFixture,
  createFixtureLensSource,
  omitSubtrees,
  prefixPaths,
  type TreeFixture,
} from '#test/support/products/tree-fixture.ts';
import { HEALTHY_PRODUCT_TREES } from '#test/support/products/trees.ts';
import { readFixtureReport } from './support.ts';

test.each([
  ['kafka', /brokers\/ids\/|controller$/],
  ['clickhouse', /is_active$/],
  ['dubbo', /providers\/|^\/services\//],
  ['solr', /live_nodes\/|overseer_elect\/leader$/],
  ['hdfs', /Lock$/],
  ['yarn', /Lock$/],
  ['hbase', /\/rs\/[^/]+$|master$/],
  ['patroni', /members\/|leader$/],
  ['helix', /LIVEINSTANCES\/|LEADER$/],
] as const)('each process of %s that stops changes a decisive znode', async (id, registration) => {
  const tree = HEALTHY_PRODUCT_TREES[id];
  const before = (await readFixtureReport(id, tree))?.decisive ?? [];
  const paths = Object.keys(tree).filter((path) => tree[path]?.session && registration.test(path));
  expect(paths).not.toEqual([]);
  for (const path of paths) {
    const after = (await readFixtureReport(id, omitSubtrees(tree, path)))?.decisive ?? [];
    const changed = after.filter((now) => before.some((old) => old.path === now.path && old.revision !== now.revision));
    expect(
      changed.some((znode) => isInSubtree(path, znode.path)),
      path,
    ).toBe(true);
  }
});

test('a large product has a limited number of decisive znodes', async () => {
  const providers = Array.from({ length: 100 }, (_, at) => [
    `/dubbo/x.Z${at}/providers/a`,
    createEphemeralZnodeFixture(),
  ]);
  const tree = { ...HEALTHY_PRODUCT_TREES.dubbo, ...(Object.fromEntries(providers) as TreeFixture) };
  expect((await readFixtureReport('dubbo', tree))?.decisive).toHaveLength(MAX_DECISIVE_ZNODES);
});

test.each([
  [{}, []],
  [{ requests: 25 }, [{ kind: 'limit', unit: 'requests', max: 25 }]],
  [{ bytes: 5_000 }, [{ kind: 'limit', unit: 'bytes', max: 5_000 }]],
])('a report with the budget %o names the limit that it has reached', async (budget, incomplete) => {
  const report = await readFixtureReport(
    'kafka',
    { ...HEALTHY_PRODUCT_TREES.kafka, '/kafka/config/topics/orders': { data: new Uint8Array(5_000).fill(32) } },
    {},
    { ...LENS_READ_BUDGETS.first, ...budget },
  );
  expect(report?.incomplete).toEqual(incomplete);
});

test('a report names the znode that has too many children', async () => {
  const brokers = Array.from({ length: 30 }, (_, at) => [
    `/kafka/brokers/ids/${at + 10}`,
    createEphemeralZnodeFixture(),
  ]);
  const tree = { ...HEALTHY_PRODUCT_TREES.kafka, ...(Object.fromEntries(brokers) as TreeFixture) };
  expect(
    (await readFixtureReport('kafka', tree, {}, { ...LENS_READ_BUDGETS.first, children: 20 }))?.incomplete,
  ).toEqual([{ kind: 'limit', unit: 'children', max: 20, path: '/kafka/brokers/ids' }]);
});

test('detection at the default paths says that it has skipped installations, and a scan finds them', async () => {
  const copies = Array.from({ length: 14 }, (_, at) => prefixPaths(`/kafka${at}`, HEALTHY_PRODUCT_TREES.kafka));
  const source = createFixtureLensSource(Object.assign({}, ...copies) as TreeFixture);
  const quick = new LensReader(source, LENS_READ_BUDGETS.search);
  expect(await findProductsAtDefaultPaths(quick, BUILT_IN_LENSES)).toHaveLength(12);
  expect(quick.incomplete).toEqual([{ kind: 'limit', unit: 'children', max: 12, path: '/' }]);
  const scan = new LensReader(source, LENS_READ_BUDGETS.search);
  expect(await findProductsBelow(scan, BUILT_IN_LENSES, '/')).toHaveLength(14);
  expect(scan.incomplete).toEqual([]);
});
