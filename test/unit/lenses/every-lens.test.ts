/** Tests the properties that every lens must have, and product detection. */

import { execFileSync } from 'node:child_process';
import * as v from 'valibot';
import { describe, expect, test } from 'vitest';
import { below, seededRandom } from '../../../src/core/base/random.ts';
import { lensCommands, type LensReport } from '../../../src/features/lenses/contract.ts';
import { reportJson, reportText, wholeTable } from '../../../src/features/lenses/cli/lens-text.ts';
import { jsonLine } from '../../../src/app/cli/json.ts';
import { BUILT_IN } from '../../../src/features/lenses/core/built-in.ts';
import { explainNode } from '../../../src/features/lenses/core/explain.ts';
import { findAbove, findBelow, findUsual } from '../../../src/features/lenses/core/find.ts';
import { commandOf } from '../../../src/features/lenses/core/kit/phrases.ts';
import { BOUNDS, Reader } from '../../../src/features/lenses/core/kit/reader.ts';
import { pathLineage } from '../../../src/core/model/zpath.ts';
import { HIDDEN, pathWithoutSecrets } from '../../../src/core/values/secrets.ts';
import { many, node, sourceOf, under, without, type Scene } from '../../support/products/scene.ts';
import { BROKEN, LOOK_ALIKES, ROOTS, topic, WELL, type LensId } from '../../support/products/trees.ts';
import { reportOf, seen } from './support.ts';

const IDS = BUILT_IN.map(({ id }) => id as LensId);
const readerOf = (scene: Scene): Reader => new Reader(sourceOf(scene), BOUNDS.search);
const troubles = (report: LensReport | null): string[] =>
  report?.findings.filter(({ tone }) => tone !== 'note').map(({ code }) => code) ?? [];
const pathsOf = (scene: Scene): string[] => [...new Set(Object.keys(scene).flatMap(pathLineage))];
const moved = (scene: Scene, from: string, to: string): Scene =>
  Object.fromEntries(Object.entries(scene).map(([path, each]) => [path.replace(from, to) || '/', each]));

test.each([
  'dubbo://h:1/a.B?token=SECRET&version=1',
  'dubbo://ann:SECRET@h:1/a.B?x=&default.token=SECRET',
  'dubbo://h:1/a.TokenService?methods=getToken&owner=a@b',
])('only the secrets in the znode name %s are masked', (url) => {
  const path = `/dubbo/a.B/providers/${encodeURIComponent(url)}`;
  expect(pathWithoutSecrets(path)).toBe(path.replaceAll('SECRET', HIDDEN));
});

describe.each(IDS)('the %s lens', (id) => {
  test('finds no problem in a healthy tree, and answers every question', async () => {
    const { codes, certain, whole, answers } = await seen(id, WELL[id]);
    expect({ codes, certain, whole }).toEqual({ codes: [], certain: true, whole: true });
    expect(answers.map(({ answer }) => answer)).not.toContain('not known');
  });

  test('reports no false problem for an unreadable znode, an exhausted budget or a file without ephemerals', async () => {
    for (const closed of pathsOf(WELL[id]))
      expect(troubles(await reportOf(id, WELL[id], { denied: (path) => path === closed })), closed).toEqual([]);
    const needed = (await reportOf(id, WELL[id]))!.requests;
    for (let requests = 0; requests < needed; requests++) {
      const report = await reportOf(id, WELL[id], {}, { ...BOUNDS.first, requests });
      expect([troubles(report), report?.whole ?? false, report?.requests ?? requests]).toEqual([[], false, requests]);
    }
    const ofFile = await reportOf(id, WELL[id], { hasEphemerals: false });
    expect([ofFile?.product.lens, troubles(ofFile)]).toEqual([id, []]);
  });

  test('links only to existing znodes, and shows no secret', async () => {
    const report = (await reportOf(id, BROKEN[id]))!;
    const links = [
      ...report.findings.flatMap(({ paths }) => paths),
      ...[...report.answers, ...report.tables.flatMap(({ rows }) => rows)].flatMap(({ path }) => path ?? []),
    ];
    expect(pathsOf(BROKEN[id])).toEqual(expect.arrayContaining(links));
    // Dubbo stores its token in the path itself.
    expect(jsonLine(report).replace(/"\/dubbo\/[^"]*"/g, '')).not.toContain('not-for-all-eyes');
    for (const each of [report, (await reportOf(id, WELL[id]))!]) {
      expect(
        [jsonLine(reportJson(each)), reportText(each, true), ...each.tables.map(wholeTable)].join(''),
      ).not.toContain('not-for-all-eyes');
    }
  });

  test('produces a valid report in both languages after random edits and deletions', async () => {
    const random = seededRandom(22);
    const pick = <T>(items: readonly T[]): T => items[below(random, items.length)]!;
    const junk = ['', 'null', '[]', '{}', '-1', '1e999', '"../\\u0000"', '[[{}]]', '{"__proto__":{"toString":1}}'];
    for (let run = 0; run < 80; run++) {
      const scene = { ...without(BROKEN[id], pick(pathsOf(BROKEN[id]))) };
      for (const [path, old] of Object.entries(scene).filter(
        ([, { data }]) => data.length < 9_999 && below(random, 5) === 0,
      )) {
        const fields = Buffer.from(old.data)
          .toString()
          .replace(/(?<=":)("[^"]*"|-?\d+|\[[^[\]]*\])/g, (value) => pick([value, pick(junk.slice(1))]));
        scene[path] = { ...old, ...node(pick([pick(junk), fields, old.data.subarray(0, old.data.length / 2)])) };
      }
      const report = await reportOf(id, scene);
      expect(v.safeParse(lensCommands['lenses.read'].result, report).issues).toBeUndefined();
      expect(jsonLine({ report })).not.toMatch(/\{\w+(:\w+)?\}|undefined|NaN|\[object| \| /);
    }
  });

  test('explains each of its znodes', async () => {
    const reader = readerOf(BROKEN[id]);
    const products = await findUsual(reader, BUILT_IN);
    for (const path of pathsOf(BROKEN[id]).filter((each) => each !== '/' && each.startsWith(ROOTS[id]))) {
      expect((await explainNode(reader, BUILT_IN, products, path))?.text, path).toEqual({
        en: expect.stringMatching(/^[^{]+\.$/),
        zh: expect.stringMatching(/^[^{]+。$/),
      });
    }
  });
});

test('detection finds all products in one ensemble with few requests, and needs four for a plain tree', async () => {
  const reader = readerOf(Object.assign({}, ...Object.values(WELL)) as Scene);
  expect(Object.fromEntries((await findUsual(reader, BUILT_IN)).map(({ lens, root }) => [lens, root]))).toEqual(ROOTS);
  expect(reader.requests).toBeLessThan(80);
  const plain = readerOf({ ...many('/app-', 500), '/zookeeper/quota': node() });
  expect([await findUsual(plain, BUILT_IN), plain.requests]).toMatchObject([
    [{ lens: 'zookeeper', ordinary: true }],
    4,
  ]);
});

test('a lookalike tree is not detected as a product from any starting path', async () => {
  expect(await findBelow(readerOf(LOOK_ALIKES), BUILT_IN, '/')).toEqual([]);
  expect(
    await findBelow(new Reader(sourceOf(LOOK_ALIKES, { hasEphemerals: false }), BOUNDS.search), BUILT_IN, '/'),
  ).toEqual([]);
  for (const path of Object.keys(LOOK_ALIKES))
    expect(await findAbove(readerOf(LOOK_ALIKES), BUILT_IN, path), path).toEqual([]);
});

test('matching names with unreadable values give only an uncertain detection', async () => {
  expect(await seen('kafka', WELL.kafka, { denied: (path) => path.startsWith('/kafka/') })).toMatchObject({
    certain: false,
    headline: 'Kafka',
    codes: ['uncertain', 'denied'],
  });
});

test.each(['kafka', 'clickhouse', 'dubbo', 'solr', 'hdfs', 'hbase', 'patroni', 'helix'] as const)(
  '%s is detected at the root of a chroot or an export',
  async (id) => {
    expect(await findUsual(readerOf(moved(WELL[id], ROOTS[id], '')), BUILT_IN)).toMatchObject([
      { lens: id, root: '/', certain: true },
    ]);
  },
);

test('a search finds products at unusual paths, even next to a queue that exceeds its budget', async () => {
  const scene = {
    ...many('/a/queue-', 3_000),
    ...under('/prod/eu', moved(WELL.kafka, '/kafka', '/bus')),
    ...moved(without(WELL.clickhouse, '/clickhouse/task_queue'), '/clickhouse/tables', '/ch'),
  };
  const reader = readerOf(without(scene, '/clickhouse'));
  expect(await findBelow(reader, BUILT_IN, '/')).toMatchObject([
    { lens: 'kafka', root: '/prod/eu/bus' },
    { lens: 'clickhouse', root: '/ch' },
  ]);
  expect([reader.requests, reader.unread > 0]).toEqual([BOUNDS.search.requests, true]);
});

test('with more partitions than its budget, the Kafka lens reads those on missing brokers first', async () => {
  const scene = {
    ...BROKEN.kafka,
    ...topic(
      'a',
      Array.from({ length: 200 }, () => [[1], 1, [1]]),
    ),
  };
  expect(troubles(await reportOf('kafka', scene, {}, { ...BOUNDS.first, requests: 100 }))).toContain('offline');
});

test('a tree rebuilt from logs alone is reported as partial, without other findings', async () => {
  expect(await seen('kafka', BROKEN.kafka, { isPartial: true })).toMatchObject({ codes: ['partial'], whole: false });
});

test('a lens read rejects when it is cancelled', async () => {
  const abort = new AbortController();
  const denied = (path: string): boolean => (path.endsWith('/orders') && abort.abort()) ?? false;
  await expect(reportOf('kafka', WELL.kafka, { signal: abort.signal, denied })).rejects.toMatchObject({
    code: 'Cancelled',
  });
});

test.skipIf(process.platform === 'win32')('a name in a suggested command is quoted as one argument', () => {
  for (const name of ["it's", 'a b', '$(echo x)', '{name}', '*', ''])
    expect(execFileSync('sh', ['-c', commandOf('printf [%s] {name}', { name })]).toString()).toBe(`[${name}]`);
  expect(commandOf('{a:id} {a:string}', { a: "x`'\\" })).toBe("`x\\`'\\\\` 'x`\\'\\\\'");
});
