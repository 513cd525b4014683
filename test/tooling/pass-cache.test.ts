/** Tests which changes bring a test file back after it has passed. */

import { appendFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { createTempWorkspace } from './workspace.ts';

const load = createRequire(import.meta.url);
const { openPassCache } = load('../../scripts/testing/pass-cache.mjs') as {
  openPassCache(root: string, files: object[], options: object): { unchanged: object[]; record(run: object): void };
};
const { createInputTracer } = load('../../scripts/testing/inputs.mjs') as {
  createInputTracer(root: string): { listInputs(file: string): string[] | null };
};

const FILE = { suite: 'interop', path: 'test/interop/server/a.test.ts' };
const PASSED = { ...FILE, tests: [{ state: 'passed' }], errors: [] };
const formatLockFile = (version: string) => JSON.stringify({ packages: { 'node_modules/vite': { version } } });
const INPUTS = {
  [FILE.path]: `import '#test/support/start.ts'; import type { View } from '#app/view.ts';`,
  'test/support/start.ts': `
    new URL('../../out/main/server.js', import.meta.url);
    join(import.meta.dirname, 'driver.py');
    new URL(\`../vectors/frame-\${name}.json\`, import.meta.url);
    readFileSync('resources/tree.json');`,
  'test/support/driver.py': '',
  'test/vectors/frame-1.json': '',
  'resources/tree.json': '',
  'src/hosts/server/main.ts': `await import('../../server/tree.ts');`,
  'src/server/tree.ts': `export * from '#core/wire.ts';`,
  'src/core/wire.ts': '',
  'package-lock.json': formatLockFile('2.0.0'),
  'vitest.config.ts': `import './scripts/plugin.mjs';`,
  'scripts/plugin.mjs': '',
};

function setUp(files: Record<string, string> = {}) {
  const root = createTempWorkspace({ ...INPUTS, 'src/app/view.ts': '', ...files });
  const defaults = { folder: createTempWorkspace({}), programs: 'Java 17', env: {} };
  const open = (options = {}, clone = root, file = FILE) => openPassCache(clone, [file], { ...defaults, ...options });
  const pass = (cache = open()) => cache.record({ files: [PASSED], errors: [] });
  return { root, open, pass, edit: (path: string) => appendFileSync(join(root, path), '\n') };
}

test('a file is left out only after it has passed, also in another clone and after an unrelated change', () => {
  const { open, pass, edit } = setUp();
  expect(open().unchanged).toEqual([]);
  pass();
  edit('src/app/view.ts');
  expect([open().unchanged, open({}, createTempWorkspace(INPUTS)).unchanged]).toEqual([[FILE], [FILE]]);
});

test.each([...Object.keys(INPUTS), 'test/vectors/new.json'])('a change of %s brings the file back', (path) => {
  const { open, pass, edit } = setUp();
  pass();
  edit(path);
  expect(open().unchanged).toEqual([]);
});

test('a pass with outdated packages does not count after npm ci', () => {
  const install = (version: string) => ({ ...INPUTS, 'node_modules/.package-lock.json': formatLockFile(version) });
  const { open, pass } = setUp(install('1.0.0'));
  pass();
  expect([open().unchanged, open({}, createTempWorkspace(install('2.0.0'))).unchanged]).toEqual([[FILE], []]);
});

test('a pass does not count for other programs, another suite or other seeds', () => {
  const { root, open, pass } = setUp();
  const otherSeed = { env: { ZOOSCOPE_SEED: '2' } };
  pass(open(otherSeed));
  expect(open().unchanged).toEqual([]);
  pass();
  for (const cache of [open({ programs: 'Java 21' }), open(otherSeed), open({}, root, { ...FILE, suite: 'other' })])
    expect(cache.unchanged).toEqual([]);
});

test.each([
  `new URL('../../../bin/zooscope.js', import.meta.url)`,
  `spawn('out/main/cli.js')`,
  `new URL(name, import.meta.url)`,
  `join(import.meta.dirname, '../../..')`,
  `await import(name)`,
  `import './missing.ts'`,
])('a file with %s always runs', (text) => {
  const { open, pass } = setUp({ [FILE.path]: text, 'bin/zooscope.js': '', 'out/main/cli.js': '' });
  pass();
  expect(open().unchanged).toEqual([]);
});

test.each([
  ['a failed test', { tests: [{ state: 'passed' }, { state: 'failed' }] }, []],
  ['a skipped test', { tests: [{ state: 'passed' }, { state: 'skipped' }] }, []],
  ['no test', { tests: [] }, []],
  ['a failed hook', { errors: ['hook'] }, []],
  ['an error outside the files', {}, ['crash']],
])('a run with %s is not recorded', (_title, result, errors) => {
  const { open } = setUp();
  open().record({ files: [{ ...PASSED, ...result }], errors });
  expect(open().unchanged).toEqual([]);
});

test('after an edit during the run, neither version counts as tested', () => {
  const { open, pass, edit } = setUp();
  const cache = open();
  edit('src/core/wire.ts');
  pass(cache);
  expect([open().unchanged, open({}, createTempWorkspace(INPUTS)).unchanged]).toEqual([[], []]);
});

test('a conformance test of this repository depends on the server and the wire code, but not on the UI', () => {
  const inputs = createInputTracer(join(import.meta.dirname, '../..')).listInputs(
    'test/interop/server/clients.test.ts',
  );
  expect(inputs).toEqual(
    expect.arrayContaining([
      'src/server/zookeeper-server.ts',
      'src/core/wire/framing.ts',
      'test/support/kazoo_driver.py',
    ]),
  );
  expect(inputs?.filter((path) => path.includes('/view/'))).toEqual([]);
});
