/** Tests custom lenses, from the lens file to the report. */

import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { gzipSync } from 'node:zlib';
import { expect, onTestFinished, test } from 'vitest';
import { toLensReportJson } from '#features/lenses/cli/format-lens.ts';
import { LENS_READ_BUDGETS, LensReader } from '#features/lenses/core/kit/reader.ts';
import { parseCustomLensFile, type CustomLensDefinition } from '#features/lenses/core/custom/lens-file.ts';
import { createCustomLens } from '#features/lenses/core/custom/custom-lens.ts';
import { readLensReport } from '#features/lenses/core/read-report.ts';
import { createCustomLensFolder } from '#features/lenses/node/lens-folder.ts';
import { loadLenses } from '#features/lenses/service/lens-registry.ts';
import { createSecretPathTest } from '#features/lenses/service/secret-patterns.ts';
import { TimeSlicer } from '#core/tasks/time-slicer.ts';
import { SECRET_MASK } from '#core/values/secrets.ts';
import { removeTemporaryDirectory, createTemporaryDirectory } from '#test/support/process-guard.ts';
import {
  createPersistentZnodeFixture,
  createFixtureLensSource,
  type TreeFixture,
  type FixtureLensSourceOptions,
} from '#test/support/products/tree-fixture.ts';
import { CANAL_TREE, encodeProtobufMessage } from '#test/support/products/trees.ts';

const EXAMPLE = /```json\n(.*?)```/s.exec(readFileSync('docs/lenses.md', 'utf8'))![1]!;
const lensWith = (overrides: object): string =>
  JSON.stringify({ version: 1, name: 'Mine', recognise: { children: ['a'] }, ...overrides });

async function readWithLens(text: string, tree: TreeFixture, root: string, options?: FixtureLensSourceOptions) {
  const report = await readLensReport(
    new LensReader(createFixtureLensSource(tree, options), LENS_READ_BUDGETS.first),
    createCustomLens('mine', parseCustomLensFile(text) as CustomLensDefinition),
    root,
  );
  return report && toLensReportJson(report);
}

test('a slow pattern in "where" pauses, and decides every znode', async () => {
  const where = String.raw`value ~ "\S{100,}$"`;
  const lens = parseCustomLensFile(lensWith({ findings: [{ path: 'a/{id}', severity: 'error', title: 'x', where }] }));
  const long = 'x'.repeat(50_000);
  const values = { '/r': '', '/r/a': '', '/r/a/long': long, '/r/a/spaced': `${long} y` };
  const source = createFixtureLensSource(
    Object.fromEntries(Object.entries(values).map(([path, text]) => [path, createPersistentZnodeFixture(text)])),
  );
  let nowMs = 0;
  let pauses = 0;
  const after = (_: number, resume: () => void) => {
    pauses++;
    queueMicrotask(resume);
    return () => undefined;
  };
  const slicer = new TimeSlicer({ monotonicMs: () => (nowMs += 20), wallMs: () => 0, after }, source.signal);
  const reader = new LensReader({ ...source, slicer }, LENS_READ_BUDGETS.first);
  const report = await readLensReport(reader, createCustomLens('mine', lens as CustomLensDefinition), '/r');
  expect(new Set(JSON.stringify(report?.findings).match(/\/r\/a\/\w+/g))).toEqual(new Set(['/r/a/long']));
  expect(pauses).toBeGreaterThan(0);
});

test('"where" finds a field in YAML, and the report names a value that cannot be parsed', async () => {
  const lens = lensWith({ findings: [{ path: 'a/{id}', severity: 'error', title: 'x', where: 'field $.up = no' }] });
  const values = { '/r': '', '/r/a': '', '/r/a/down': 'up: no', '/r/a/fine': 'up=yes', '/r/a/broken': 'up: [' };
  const tree = Object.entries(values).map(([path, text]) => [path, createPersistentZnodeFixture(text)] as const);
  const report = await readWithLens(lens, Object.fromEntries(tree), '/r');
  const paths = report?.findings.map((finding) => [...new Set(JSON.stringify(finding).match(/\/r\/a\/\w+/g))]);
  expect(paths).toEqual([['/r/a/down'], ['/r/a/broken']]);
  expect(JSON.stringify(report?.findings[1])).toContain('is not in the format');
});

test('"where" matches the unescaped text of properties', async () => {
  const lens = lensWith({ findings: [{ path: 'a', severity: 'error', title: 'x', where: 'value db-7:3306' }] });
  const tree = { '/r': createPersistentZnodeFixture(), '/r/a': createPersistentZnodeFixture('url=db-7\\:3306') };
  expect((await readWithLens(lens, tree, '/r'))?.findings).toHaveLength(1);
});

test('a finding selects the singular or plural of its English text and of its translation', async () => {
  const title = { en: '{name} is {down|up} | {n} are down', zh: '{name} 已停止 | {n} 个已停止' };
  const lens = parseCustomLensFile(
    lensWith({ findings: [{ path: 'a/{id}', severity: 'error', title, text: 'Down.' }] }),
  );
  const readTitle = async (...paths: string[]) => {
    const source = createFixtureLensSource(
      Object.fromEntries(paths.map((path) => [path, createPersistentZnodeFixture()])),
    );
    const reader = new LensReader(source, LENS_READ_BUDGETS.first);
    return (await readLensReport(reader, createCustomLens('mine', lens as CustomLensDefinition), '/p'))?.findings[0]
      ?.title;
  };
  expect(await readTitle('/p/a/x')).toMatchObject({ text: 'x is {down|up}', translations: { zh: '{name} 已停止' } });
  expect(await readTitle('/p/a/x', '/p/a/y')).toMatchObject({
    text: '2 are down',
    translations: { zh: '{n} 个已停止' },
  });
});

test.each([
  ['the manual', EXAMPLE, 'No server is running destination stock'],
  ['version 1', readFileSync('test/vectors/stored/b32e56d/lenses/canal.json', 'utf8'), 'Nobody runs stock'],
  [
    'version 1 with severity',
    readFileSync('test/vectors/stored/9a668fcc/lenses/canal.json', 'utf8'),
    'Nobody runs stock',
  ],
])('the lens from %s produces its table, answer and finding', async (_name, text, title) => {
  expect(await readWithLens(text, CANAL_TREE, '/otter/canal')).toMatchObject({
    name: 'Canal',
    certain: true,
    answers: [{ answer: '10.0.6.1:11111' }],
    findings: [
      {
        title,
        paths: ['/otter/canal/destinations/stock'],
        steps: [{ command: 'tail logs/stock/stock.log' }],
      },
    ],
    tables: {
      destinations: [
        { cells: { destination: 'orders', runs_on: '10.0.6.1:11111', binlog: 'mysql-bin.000042' } },
        { cells: { destination: 'stock', runs_on: null } },
      ],
    },
  });
});

test('a mismatching value prevents detection, and a file without ephemerals reports no process as down', async () => {
  expect(
    await readWithLens(
      EXAMPLE,
      { ...CANAL_TREE, '/otter/canal/destinations/orders/running': createPersistentZnodeFixture('yes') },
      '/otter/canal',
    ),
  ).toBeNull();
  expect(
    (await readWithLens(EXAMPLE, CANAL_TREE, '/otter/canal', { hasEphemerals: false }))?.findings.map(
      ({ code }) => code,
    ),
  ).toEqual(['uncertain', 'noEphemerals']);
});

test('values are decompressed and decoded, large numbers keep their digits, and secrets are masked', async () => {
  const tree = {
    '/a/1': createPersistentZnodeFixture(gzipSync('{"id":9007199254740993,"password":"x"}')),
    '/a/2': createPersistentZnodeFixture(encodeProtobufMessage('lake', 'nn1', 8020)),
    '/a/vault': createPersistentZnodeFixture({ id: 1 }),
  };
  const text = lensWith({
    nodes: [{ path: 'a/vault', is: 'x', secret: true }],
    tables: [{ title: 'T', path: 'a/*', columns: [{ label: 'All', show: '$.*' }] }],
  });
  expect((await readWithLens(text, tree, '/'))?.tables['t']?.map(({ cells }) => cells['all'])).toEqual([
    `9007199254740993, ${SECRET_MASK}`,
    'lake, nn1, 8020',
    SECRET_MASK,
  ]);
});

test.each([
  ['{\r\n"version": 1\r\n"name": "x"}', 'invalid JSON in line 3: comma expected'],
  ['', 'invalid JSON in line 1'],
  ['['.repeat(100_000), 'nested too deeply'],
  ['1', 'the top-level value must be an object'],
  [lensWith({ version: 2 }), 'version must be 1'],
  [lensWith({ recognise: undefined }), 'recognise is missing'],
  [lensWith({ tabels: [] }), 'unknown field tabels. The valid fields are version, name'],
  [lensWith({ questions: [{ ask: '?', path: '/a', show: 'name' }] }), 'questions[0].path must be relative'],
  [
    lensWith({ questions: [{ ask: '?', path: 'a/**', show: 'host' }] }),
    'allowed only in the "nodes" section; questions[0].show must be one of name',
  ],
  [
    lensWith({ findings: [{ severity: 'info', title: 'x', path: 'a', where: 'size >' }] }),
    'invalid filter in findings[0].where',
  ],
  [lensWith({ findings: [{ severity: 'info', title: 'x', path: 'a', where: 'not acl world' }] }), 'cannot test ACLs'],
  [
    lensWith({ findings: [{ severity: 'info', title: '{job}', path: 'a/{id}' }] }),
    'findings[0] uses the placeholder {job}',
  ],
])('an invalid lens file reports the location of the error (case %#)', (text, problem) =>
  expect(parseCustomLensFile(text)).toMatchObject({ problem: { text: expect.stringContaining(problem) } }),
);

test('lens files load in common encodings, and an invalid file does not affect the others', async () => {
  const home = createTemporaryDirectory('lenses');
  onTestFinished(() => removeTemporaryDirectory(home));
  expect((await loadLenses(createCustomLensFolder(home))).own).toMatchObject({ names: [], problems: [] });
  mkdirSync(join(home, 'lenses', 'folder.json'), { recursive: true });
  const files = {
    'A.JSON': `\ufeff${EXAMPLE.replaceAll('\n', '\r\n')}`,
    'b.jsonc': Buffer.from(`\ufeff// mine\n${EXAMPLE}`, 'utf16le'),
    'comment.jsonc': Buffer.concat([Buffer.from('// Grüße\n/* Köln */', 'latin1'), Buffer.from(EXAMPLE)]),
    // These are the bytes of 实例 in GBK.
    'damaged.json': Buffer.from(EXAMPLE.replace('"Canal"', '"\xca\xb5\xc0\xfd"'), 'latin1'),
    'western.json': Buffer.from(EXAMPLE.replace('"Canal"', '"Köln"').replace(/[^\0-\xff]/g, 'x'), 'latin1'),
    '._a.json': '\0',
    'README.md': '',
    'kafka.json': EXAMPLE,
    'large.json': ' '.repeat(300_000),
    'other.yaml': 'version: 1',
  };
  for (const [name, content] of Object.entries(files)) writeFileSync(join(home, 'lenses', name), content);
  const { names, problems } = (await loadLenses(createCustomLensFolder(home))).own;
  expect([names, problems.map(({ file }) => file)]).toEqual([
    ['Canal', 'Canal', 'Canal', 'Köln'],
    ['damaged.json', 'folder.json', 'kafka.json', 'large.json', 'other.yaml'],
  ]);
});

test('the test for secret znodes fails for an invalid lens only if that lens marks secrets', async () => {
  const home = createTemporaryDirectory('lenses');
  onTestFinished(() => removeTemporaryDirectory(home));
  mkdirSync(join(home, 'lenses'));
  const load = (text: string) => {
    writeFileSync(join(home, 'lenses', 'shop.json'), text, 'latin1');
    return createSecretPathTest(createCustomLensFolder(home));
  };
  const nodes = [{ path: 'licence', is: 'The licence.', secret: true }];
  const lens = JSON.stringify({ version: 1, name: 'Bücher', recognise: { children: ['licence'] }, nodes });

  expect(['/shop/licence', '/shop/name'].map(await load(lens))).toEqual([true, false]);
  await expect(load(lens.replace('name', 'nmae'))).rejects.toThrow(/lens shop\.json marks.*unknown field/);
  await expect(load(lens.replace('ü', '\xca\xb5\xc0\xfd'))).rejects.toThrow(/lens shop\.json marks.*UTF-8/);
  expect((await load(lens.replace('name', 'nmae').replace('true', 'false')))('/shop/licence')).toBe(false);
});
