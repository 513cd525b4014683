/** Tests the properties that every lens must have, and product detection. */

import { execFileSync } from 'node:child_process';
import * as v from 'valibot';
import { describe, expect, test } from 'vitest';
import { randomIntBelow, createSeededRandom } from '#core/base/random.ts';
import { lensesCommands, type LensReport } from '#features/lenses/contract.ts';
import { toLensReportJson, formatLensReport, formatFullLensTable } from '#features/lenses/cli/format-lens.ts';
import { toJsonOutputLine } from '#app/shared/cli/json.ts';
import { BUILT_IN_LENSES } from '#features/lenses/core/built-in.ts';
import { explainZnodeWithLenses } from '#features/lenses/core/explain.ts';
import {
  findEnclosingProducts,
  findProductsBelow,
  findProductsAtDefaultPaths,
} from '#features/lenses/core/detect-products.ts';
import { translateBackendMessage } from '#test/support/messages.ts';
import { renderCommandTemplate } from '#features/lenses/core/kit/phrases.ts';
import { readLensReport } from '#features/lenses/core/read-report.ts';
import { LENS_READ_BUDGETS, LensReader } from '#features/lenses/core/kit/reader.ts';
import { listPathsFromRoot } from '#core/model/znode-path.ts';
import { SECRET_MASK, maskSecretsInPath } from '#core/values/secrets.ts';
import {
  createSequentialZnodeFixtures,
  createPersistentZnodeFixture,
  createFixtureLensSource,
  prefixPaths,
  omitSubtrees,
  type TreeFixture,
} from '#test/support/products/tree-fixture.ts';
import {
  BROKEN_PRODUCT_TREES,
  PRODUCT_LOOKALIKE_TREE,
  ROOT_PATH_BY_PRODUCT,
  createKafkaTopicTree,
  HEALTHY_PRODUCT_TREES,
  type LensId,
} from '#test/support/products/trees.ts';
import { readFixtureReport, readLensReportSummary } from './support.ts';

const IDS = BUILT_IN_LENSES.map(({ id }) => id as LensId);
const createReader = (tree: TreeFixture): LensReader =>
  new LensReader(createFixtureLensSource(tree), LENS_READ_BUDGETS.search);
const listProblemCodes = (report: LensReport | null): string[] =>
  report?.findings.filter(({ severity }) => severity !== 'info').map(({ code }) => code) ?? [];
const listAllPaths = (tree: TreeFixture): string[] => [...new Set(Object.keys(tree).flatMap(listPathsFromRoot))];
const moveSubtree = (tree: TreeFixture, from: string, to: string): TreeFixture =>
  Object.fromEntries(Object.entries(tree).map(([path, each]) => [path.replace(from, to) || '/', each]));

test.each([
  'dubbo://h:1/a.B?token=SECRET&version=1',
  'dubbo://ann:SECRET@h:1/a.B?x=&default.token=SECRET',
  'dubbo://h:1/a.TokenService?methods=getToken&owner=a@b',
])('only the secrets in the znode name %s are masked', (url) => {
  const path = `/dubbo/a.B/providers/${encodeURIComponent(url)}`;
  expect(maskSecretsInPath(path)).toBe(path.replaceAll('SECRET', SECRET_MASK));
});

describe.each(IDS)('the %s lens', (id) => {
  test('finds no problem in a healthy tree, and answers every question', async () => {
    const { codes, certain, whole, answers } = await readLensReportSummary(id, HEALTHY_PRODUCT_TREES[id]);
    expect({ codes, certain, whole }).toEqual({ codes: [], certain: true, whole: true });
    expect(answers.map(({ answer }) => answer)).not.toContain('unknown');
  });

  test(
    'reports no false problem for an unreadable znode, an exhausted budget or a file without ephemerals',
    { tags: 'slow' },
    async () => {
      for (const deniedPath of listAllPaths(HEALTHY_PRODUCT_TREES[id]))
        expect(
          listProblemCodes(
            await readFixtureReport(id, HEALTHY_PRODUCT_TREES[id], { denied: (path) => path === deniedPath }),
          ),
          deniedPath,
        ).toEqual([]);
      const needed = (await readFixtureReport(id, HEALTHY_PRODUCT_TREES[id]))!.reads;
      for (let requests = 0; requests < needed; requests++) {
        const report = await readFixtureReport(
          id,
          HEALTHY_PRODUCT_TREES[id],
          {},
          { ...LENS_READ_BUDGETS.first, requests },
        );
        expect([listProblemCodes(report), report?.whole ?? false, report?.reads ?? requests]).toEqual([
          [],
          false,
          requests,
        ]);
      }
      const fileReport = await readFixtureReport(id, HEALTHY_PRODUCT_TREES[id], { hasEphemerals: false });
      expect([fileReport?.product.lens, listProblemCodes(fileReport)]).toEqual([id, []]);
    },
  );

  test('reports no false problem and no all-clear if it stops at any price', async () => {
    for (let maxPrice = 0, isWhole = false; !isWhole; maxPrice += 200) {
      const reader = new LensReader(createFixtureLensSource(HEALTHY_PRODUCT_TREES[id]), {
        ...LENS_READ_BUDGETS.first,
        maxPrice,
      });
      const lens = BUILT_IN_LENSES.find((each) => each.id === id)!;
      const report = await readLensReport(reader, lens, ROOT_PATH_BY_PRODUCT[id]);
      isWhole = !reader.price.isExceeded;
      expect([listProblemCodes(report), report?.whole ?? false]).toEqual([[], isWhole]);
    }
  });

  test('links only to existing znodes, and shows no secret', async () => {
    const report = (await readFixtureReport(id, BROKEN_PRODUCT_TREES[id]))!;
    const links = [
      ...report.findings.flatMap(({ paths }) => paths),
      ...[...report.answers, ...report.tables.flatMap(({ rows }) => rows)].flatMap(({ path }) => path ?? []),
    ];
    expect(listAllPaths(BROKEN_PRODUCT_TREES[id])).toEqual(expect.arrayContaining(links));
    // Check that the report contains no secrets. Dubbo paths are removed first, because Dubbo stores its secret token
    // in the znode path.
    expect(toJsonOutputLine(report).replace(/"\/dubbo\/[^"]*"/g, '')).not.toContain('not-for-all-eyes');
    for (const each of [report, (await readFixtureReport(id, HEALTHY_PRODUCT_TREES[id]))!]) {
      expect(
        [
          toJsonOutputLine(toLensReportJson(each)),
          formatLensReport(each, true),
          ...each.tables.map(formatFullLensTable),
        ].join(''),
      ).not.toContain('not-for-all-eyes');
    }
  });

  test('produces a valid report in both languages after random edits and deletions', async () => {
    const random = createSeededRandom(22);
    const pick = <T>(items: readonly T[]): T => items[randomIntBelow(random, items.length)]!;
    const invalidValues = [
      '',
      'null',
      '[]',
      '{}',
      '-1',
      '1e999',
      '"../\\u0000"',
      '[[{}]]',
      '{"__proto__":{"toString":1}}',
    ];
    for (let run = 0; run < 80; run++) {
      const tree = { ...omitSubtrees(BROKEN_PRODUCT_TREES[id], pick(listAllPaths(BROKEN_PRODUCT_TREES[id]))) };
      for (const [path, old] of Object.entries(tree).filter(
        ([, { data }]) => data.length < 9_999 && randomIntBelow(random, 5) === 0,
      )) {
        const fields = Buffer.from(old.data)
          .toString()
          .replace(/(?<=":)("[^"]*"|-?\d+|\[[^[\]]*\])/g, (value) => pick([value, pick(invalidValues.slice(1))]));
        tree[path] = {
          ...old,
          ...createPersistentZnodeFixture(
            pick([pick(invalidValues), fields, old.data.subarray(0, old.data.length / 2)]),
          ),
        };
      }
      const report = await readFixtureReport(id, tree);
      expect(v.safeParse(lensesCommands['lenses.read'].result, { report, withheld: null }).issues).toBeUndefined();
      expect(toJsonOutputLine({ report })).not.toMatch(/\{\w+[:|}]|undefined|NaN|\[object| \| /);
      const texts = report?.findings.flatMap(({ title, text, steps }) => [
        title,
        text,
        ...steps.map((step) => step.text),
      ]);
      for (const text of texts ?? [])
        expect(translateBackendMessage('zh-CN', text)).toMatch(/^[^{]*\p{Script=Han}[^{]*$/u);
    }
  });

  test('explains each of its znodes', async () => {
    const reader = createReader(BROKEN_PRODUCT_TREES[id]);
    const products = await findProductsAtDefaultPaths(reader, BUILT_IN_LENSES);
    for (const path of listAllPaths(BROKEN_PRODUCT_TREES[id]).filter(
      (each) => each !== '/' && each.startsWith(ROOT_PATH_BY_PRODUCT[id]),
    )) {
      const text = (await explainZnodeWithLenses(reader, BUILT_IN_LENSES, products, path))?.text ?? '';
      expect(translateBackendMessage('en', text), path).toMatch(/^[^{]+\.$/);
      expect(translateBackendMessage('zh-CN', text), path).toMatch(/^[^{]+。$/);
    }
  });
});

test('detection finds all products in one ensemble with few requests, and needs four for a plain tree', async () => {
  const reader = createReader(Object.assign({}, ...Object.values(HEALTHY_PRODUCT_TREES)) as TreeFixture);
  expect(
    Object.fromEntries(
      (await findProductsAtDefaultPaths(reader, BUILT_IN_LENSES)).map(({ lens, root }) => [lens, root]),
    ),
  ).toEqual(ROOT_PATH_BY_PRODUCT);
  expect(reader.requests).toBeLessThan(80);
  const plain = createReader({
    ...createSequentialZnodeFixtures('/app-', 500),
    '/zookeeper/quota': createPersistentZnodeFixture(),
  });
  expect([await findProductsAtDefaultPaths(plain, BUILT_IN_LENSES), plain.requests]).toMatchObject([
    [{ lens: 'zookeeper', ordinary: true }],
    4,
  ]);
});

test('a lookalike tree is not detected as a product from any starting path', async () => {
  expect(await findProductsBelow(createReader(PRODUCT_LOOKALIKE_TREE), BUILT_IN_LENSES, '/')).toEqual([]);
  expect(
    await findProductsBelow(
      new LensReader(
        createFixtureLensSource(PRODUCT_LOOKALIKE_TREE, { hasEphemerals: false }),
        LENS_READ_BUDGETS.search,
      ),
      BUILT_IN_LENSES,
      '/',
    ),
  ).toEqual([]);
  for (const path of Object.keys(PRODUCT_LOOKALIKE_TREE))
    expect(await findEnclosingProducts(createReader(PRODUCT_LOOKALIKE_TREE), BUILT_IN_LENSES, path), path).toEqual([]);
});

test('matching names with unreadable values give only an uncertain detection', async () => {
  expect(
    await readLensReportSummary('kafka', HEALTHY_PRODUCT_TREES.kafka, { denied: (path) => path.startsWith('/kafka/') }),
  ).toMatchObject({
    certain: false,
    headline: 'Kafka',
    codes: ['uncertain', 'denied'],
  });
});

test.each(['kafka', 'clickhouse', 'dubbo', 'solr', 'hdfs', 'hbase', 'patroni', 'helix'] as const)(
  '%s is detected at the root of a chroot or an export',
  async (id) => {
    expect(
      await findProductsAtDefaultPaths(
        createReader(moveSubtree(HEALTHY_PRODUCT_TREES[id], ROOT_PATH_BY_PRODUCT[id], '')),
        BUILT_IN_LENSES,
      ),
    ).toMatchObject([{ lens: id, root: '/', certain: true }]);
  },
);

test('a search finds products at unusual paths, even next to a queue that exceeds its budget', async () => {
  const tree = {
    ...createSequentialZnodeFixtures('/a/queue-', 3_000),
    ...prefixPaths('/prod/eu', moveSubtree(HEALTHY_PRODUCT_TREES.kafka, '/kafka', '/bus')),
    ...moveSubtree(
      omitSubtrees(HEALTHY_PRODUCT_TREES.clickhouse, '/clickhouse/task_queue'),
      '/clickhouse/tables',
      '/ch',
    ),
  };
  const reader = createReader(omitSubtrees(tree, '/clickhouse'));
  expect(await findProductsBelow(reader, BUILT_IN_LENSES, '/')).toMatchObject([
    { lens: 'kafka', root: '/prod/eu/bus' },
    { lens: 'clickhouse', root: '/ch' },
  ]);
  expect([reader.reads, reader.unread > 0]).toEqual([LENS_READ_BUDGETS.search.requests, true]);
});

test('with more partitions than its budget, the Kafka lens reads those on missing brokers first', async () => {
  const tree = {
    ...BROKEN_PRODUCT_TREES.kafka,
    ...createKafkaTopicTree(
      'a',
      Array.from({ length: 200 }, () => [[1], 1, [1]]),
    ),
  };
  expect(
    listProblemCodes(await readFixtureReport('kafka', tree, {}, { ...LENS_READ_BUDGETS.first, requests: 100 })),
  ).toContain('offline');
});

test('a tree rebuilt from logs alone is reported as partial, without other findings', async () => {
  expect(await readLensReportSummary('kafka', BROKEN_PRODUCT_TREES.kafka, { isPartial: true })).toMatchObject({
    codes: ['partial'],
    whole: false,
  });
});

test.each([
  ['kafka', 'brokers', 'offline', /^2 +offline /m],
  ['solr', 'nodes', 'offline', / offline /],
] as const)('the %s table "%s" has the same state in JSON and in the text', async (id, key, json, shown) => {
  const report = (await readFixtureReport(id, BROKEN_PRODUCT_TREES[id]))!;
  expect(toLensReportJson(report).tables[key]?.map(({ cells }) => cells['state'])).toContain(json);
  expect(formatFullLensTable(report.tables.find((table) => table.key === key)!)).toMatch(shown);
});

test('a lens read rejects when it is cancelled', async () => {
  const abort = new AbortController();
  const denied = (path: string): boolean => (path.endsWith('/orders') && abort.abort()) ?? false;
  await expect(
    readFixtureReport('kafka', HEALTHY_PRODUCT_TREES.kafka, { signal: abort.signal, denied }),
  ).rejects.toMatchObject({
    code: 'Cancelled',
  });
});

test.skipIf(process.platform === 'win32')('a name in a suggested command is quoted as one argument', () => {
  for (const name of ["it's", 'a b', '$(echo x)', '{name}', '*', ''])
    expect(execFileSync('sh', ['-c', renderCommandTemplate('printf [%s] {name}', { name })]).toString()).toBe(
      `[${name}]`,
    );
  expect(renderCommandTemplate('{a:id} {a:string}', { a: "x`'\\" })).toBe("`x\\`'\\\\` 'x`\\'\\\\'");
});
