/** Tests the Dubbo lens on synthetic znode trees. The tests of the Services view cover trees recorded from Dubbo. */

import { describe, expect, test } from 'vitest';
import { formatFullLensTable, toLensRowsJson } from '#features/lenses/cli/format-lens.ts';
import { dubboLens } from '#features/lenses/core/dubbo/lens.ts';
import { LENS_READ_BUDGETS, LensReader } from '#features/lenses/core/kit/reader.ts';
import { readLensReport } from '#features/lenses/core/read-report.ts';
import {
  createEphemeralZnodeFixture,
  createPersistentZnodeFixture,
  loadProductRecording,
  createFixtureLensSource,
  omitSubtrees,
  type TreeFixture,
} from '#test/support/products/tree-fixture.ts';
import { BROKEN_PRODUCT_TREES, buildDubboUrlPath, HEALTHY_PRODUCT_TREES } from '#test/support/products/trees.ts';
import { readLensReportSummary } from './support.ts';

const listFindings = async (tree: TreeFixture): Promise<string[]> =>
  (await readLensReportSummary('dubbo', tree)).findings.map(({ code, confidence }) => `${code} ${confidence}`);
const readGroup = (tree: TreeFixture) =>
  readLensReport(new LensReader(createFixtureLensSource(tree), LENS_READ_BUDGETS.first), dubboLens, '/shop');

test.each([
  [
    'apache/dubbo 2972: the znode of a provider is lost',
    'noProvider',
    /StockService has consumers but no provider\. Calls from orders fail/,
  ],
  [
    'apache/dubbo 3920: a killed provider stays registered',
    'static',
    /10\.0\.3\.17:20880 will stay registered if it crashes.*dynamic=true/,
  ],
  ['apache/dubbo 3785: a provider is registered twice', 'twice', /10\.0\.3\.17:20880 is registered twice/],
  [
    'a consumer requests another version',
    'mismatch',
    /\(mobile\) request version 2\.0\.0\. The providers offer version 1\.0\.0 over dubbo/,
  ],
])('the Dubbo lens reports the problem: %s', async (_name, code, text) =>
  expect((await readLensReportSummary('dubbo', BROKEN_PRODUCT_TREES.dubbo)).says[code]).toMatch(text),
);

test.each([
  ['configurators', '10.0.3.17:20880', 'disabled=true&version=1.0.0', ['noProvider', 'disabled']],
  ['configurators', '0.0.0.0:20880', 'disabled=true&version=1.0.0', ['noProvider', 'disabled']],
  ['configurators', '10.0.3.99:20880', 'disabled=true&version=1.0.0', []],
  ['configurators', '10.0.3.17:20880', 'disabled=true&version=2.0.0', []],
  ['consumers', '10.0.3.9', 'version=*&group=*', []],
  ['consumers', '10.0.3.9', 'version=1.0.0&protocol=tri,dubbo', []],
  ['consumers', '10.0.3.9', 'version=1.0.0&protocol=tri', ['mismatch']],
  ['providers', '172.17.0.2:20880', 'version=1.0.0', ['localAddress']],
])('a URL in %s for %s with %s gives %j', async (folder, address, query, codes) => {
  const tree = {
    ...HEALTHY_PRODUCT_TREES.dubbo,
    [buildDubboUrlPath('OrderService', folder, address, query)]: createEphemeralZnodeFixture(),
  };
  expect((await readLensReportSummary('dubbo', tree)).codes).toEqual(codes);
});

test('a partly disabled provider has the same state in JSON and in the table', async () => {
  const source = createFixtureLensSource(loadProductRecording('dubbo-all-disabled').scene);
  const report = await readLensReport(new LensReader(source, LENS_READ_BUDGETS.first), dubboLens, '/dubbo');
  const table = report!.tables.find(({ key }) => key === 'providers')!;
  expect(toLensRowsJson(table).map(({ cells }) => cells['state'])).toContain('disabled for some consumers');
  expect(formatFullLensTable(table)).toContain('disabled for some consumers');
});

describe('application-level registration', () => {
  test('an application without instances provides nothing', async () => {
    expect(
      (await readLensReportSummary('dubbo', omitSubtrees(HEALTHY_PRODUCT_TREES.dubbo, '/services'))).says['noProvider'],
    ).toContain('CartService');
  });

  test('a Dubbo 2 consumer does not see instances', async () => {
    const consumer = buildDubboUrlPath('CartService', 'consumers', '10.0.3.9', 'release=2.7.23');
    expect(await listFindings({ ...HEALTHY_PRODUCT_TREES.dubbo, [consumer]: createEphemeralZnodeFixture() })).toEqual([
      'interfaceOnly confirmed',
    ]);
  });

  test('provided-by replaces the mapping', async () => {
    const consumer = buildDubboUrlPath('CartService', 'consumers', '10.0.3.9', 'provided-by=carts');
    const tree = omitSubtrees(HEALTHY_PRODUCT_TREES.dubbo, '/dubbo/mapping', '/dubbo/com.shop.CartService');
    expect(await listFindings({ ...tree, [consumer]: createEphemeralZnodeFixture() })).toEqual([]);
  });

  test('a missing provider is only inferred if the mappings may be in another metadata center', async () => {
    expect(await listFindings(omitSubtrees(HEALTHY_PRODUCT_TREES.dubbo, '/dubbo/mapping'))).toEqual([
      'noProvider inferred',
    ]);
  });

  test('a mapping alone does not count as a provider', async () => {
    const report = await readLensReportSummary('dubbo', loadProductRecording('dubbo-unexported-local').scene);
    expect(report.headline).toBe('1 interface has a provider, 1 interface is mapped to a running application');
    expect(report.findings).toMatchObject([{ code: 'unverified', severity: 'info', confidence: 'unknown' }]);
    expect(report.answers[1]?.answer).toBe('unknown');
  });

  test('a registry group is recognised by its instances, which are not counted as interfaces', async () => {
    const report = await readGroup(
      omitSubtrees(loadProductRecording('dubbo-group-instance-healthy').scene, '/shop/com.shop.OrderService'),
    );
    expect(report?.product).toMatchObject({ certain: true, brief: { text: '1 interface' } });
    expect(report?.tables.map(({ key, rows }) => `${key} ${rows.length}`)).toEqual(
      expect.arrayContaining(['interfaces 1', 'instances 2']),
    );
  });

  test('a registry group ignores an application of the same name in /services', async () => {
    const tree = {
      ...loadProductRecording('dubbo-group-instance-stopped').scene,
      '/services/orders/other:20880': createPersistentZnodeFixture(),
    };
    expect((await readGroup(tree))?.findings).toMatchObject([{ code: 'noProvider' }]);
  });
});
