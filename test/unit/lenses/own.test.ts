/** Tests custom lenses, from the lens file to the report. */

import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { gzipSync } from 'node:zlib';
import { expect, onTestFinished, test } from 'vitest';
import { reportJson } from '../../../src/features/lenses/cli/lens-text.ts';
import { BOUNDS, Reader } from '../../../src/features/lenses/core/kit/reader.ts';
import { parseLensFile, type LensFile } from '../../../src/features/lenses/core/custom/lens-file.ts';
import { ownLens } from '../../../src/features/lenses/core/custom/own-lens.ts';
import { readProduct } from '../../../src/features/lenses/core/read.ts';
import { lensFolder } from '../../../src/features/lenses/node/lens-folder.ts';
import { loadLenses } from '../../../src/features/lenses/service/shelf.ts';
import { HIDDEN } from '../../../src/core/values/secrets.ts';
import { removeTemporaryDirectory, temporaryDirectory } from '../../support/process-guard.ts';
import { node, sourceOf, type Scene, type SceneOptions } from '../../support/products/scene.ts';
import { CANAL, message } from '../../support/products/trees.ts';

const EXAMPLE = /```json\n(.*?)```/s.exec(readFileSync('docs/writing-a-lens.md', 'utf8'))![1]!;
const lensWith = (more: object): string =>
  JSON.stringify({ version: 1, name: 'Mine', recognise: { children: ['a'] }, ...more });

async function read(text: string, scene: Scene, root: string, options?: SceneOptions) {
  const report = await readProduct(
    new Reader(sourceOf(scene, options), BOUNDS.first),
    ownLens('mine', parseLensFile(text) as LensFile),
    root,
  );
  return report && reportJson(report);
}

test.each([
  ['the manual', EXAMPLE],
  ['version 1', readFileSync('test/vectors/stored/b32e56d/lenses/canal.json', 'utf8')],
])('the lens from %s produces its table, answer and finding', async (_name, text) => {
  expect(await read(text, CANAL, '/otter/canal')).toMatchObject({
    name: 'Canal',
    certain: true,
    answers: [{ answer: '10.0.6.1:11111' }],
    findings: [
      {
        title: 'Nobody runs stock',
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
    await read(EXAMPLE, { ...CANAL, '/otter/canal/destinations/orders/running': node('yes') }, '/otter/canal'),
  ).toBeNull();
  expect(
    (await read(EXAMPLE, CANAL, '/otter/canal', { hasEphemerals: false }))?.findings.map(({ code }) => code),
  ).toEqual(['uncertain', 'noEphemerals']);
});

test('values are decompressed and decoded, large numbers keep their digits, and secrets are masked', async () => {
  const scene = {
    '/a/1': node(gzipSync('{"id":9007199254740993,"password":"x"}')),
    '/a/2': node(message('lake', 'nn1', 8020)),
    '/a/vault': node({ id: 1 }),
  };
  const text = lensWith({
    nodes: [{ path: 'a/vault', is: 'x', secret: true }],
    tables: [{ title: 'T', path: 'a/*', columns: [{ label: 'All', show: '$.*' }] }],
  });
  expect((await read(text, scene, '/'))?.tables['t']?.map(({ cells }) => cells['all'])).toEqual([
    `9007199254740993, ${HIDDEN}`,
    'lake, nn1, 8020',
    HIDDEN,
  ]);
});

test.each([
  ['{\r\n"version": 1\r\n"name": "x"}', 'line 3 is no JSON: comma expected'],
  ['', 'line 1 is no JSON'],
  ['['.repeat(100_000), 'nested too deeply'],
  [lensWith({ version: 2 }), 'version must be 1'],
  [lensWith({ recognise: undefined }), 'recognise is missing'],
  [lensWith({ tabels: [] }), 'tabels is not known; here may stand version, name'],
  [lensWith({ questions: [{ ask: '?', path: '/a', show: 'name' }] }), 'questions[0].path lies below the root'],
  [
    lensWith({ questions: [{ ask: '?', path: 'a/**', show: 'host' }] }),
    'may have ** only in "nodes"; questions[0].show must be one of name',
  ],
  [
    lensWith({ findings: [{ tone: 'note', title: 'x', path: 'a', where: 'size >' }] }),
    'findings[0].where is no filter',
  ],
  [lensWith({ findings: [{ tone: 'note', title: 'x', path: 'a', where: 'not acl world' }] }), 'cannot ask for ACLs'],
  [lensWith({ findings: [{ tone: 'note', title: '{job}', path: 'a/{id}' }] }), 'findings[0] uses {job}'],
])('an invalid lens file reports the location of the error (case %#)', (text, problem) => expect(parseLensFile(text)).toContain(problem));

test('lens files load in common encodings, and an invalid file does not affect the others', async () => {
  const home = temporaryDirectory('lenses');
  onTestFinished(() => removeTemporaryDirectory(home));
  expect((await loadLenses(lensFolder(home))).own).toMatchObject({ names: [], problems: [] });
  mkdirSync(join(home, 'lenses', 'folder.json'), { recursive: true });
  const files = {
    'A.JSON': `\ufeff${EXAMPLE.replaceAll('\n', '\r\n')}`,
    'b.jsonc': Buffer.from(`\ufeff// mine\n${EXAMPLE}`, 'utf16le'),
    '._a.json': '\0',
    'README.md': '',
    'kafka.json': EXAMPLE,
    'large.json': ' '.repeat(300_000),
    'other.yaml': 'version: 1',
  };
  for (const [name, content] of Object.entries(files)) writeFileSync(join(home, 'lenses', name), content);
  const { names, problems } = (await loadLenses(lensFolder(home))).own;
  expect([names, problems.map(({ file }) => file)]).toEqual([
    ['Canal', 'Canal'],
    ['folder.json', 'kafka.json', 'large.json', 'other.yaml'],
  ]);
});
