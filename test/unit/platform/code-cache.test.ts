import { spawnSync } from 'node:child_process';
import { mkdirSync, readFileSync, realpathSync, renameSync, statSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { transformWithOxc } from 'vite';
import { afterEach, beforeEach, expect, test } from 'vitest';
import { createTemporaryDirectory, removeTemporaryDirectory } from '../../support/process-guard.ts';

const SOURCE = fileURLToPath(new URL('../../../src/platform/processes/code-cache.ts', import.meta.url));

let folder: string;
const at = (name: string): string => join(folder, name);

beforeEach(async () => {
  folder = realpathSync(createTemporaryDirectory());
  mkdirSync(at('chunks'));
  writeFileSync(at('code-cache.mjs'), (await transformWithOxc(readFileSync(SOURCE, 'utf8'), SOURCE)).code);
  writeFileSync(at('chunks/early.js'), 'exports.Shared = class {};');
  writeFileSync(at('chunks/value.js'), 'exports.read = () => "one";');
  writeFileSync(at('chunks/late.js'), 'Object.assign(exports, require("./early.js"), require("./value.js"));');
  writeFileSync(
    at('main.js'),
    `const { Shared } = require('./chunks/early.js');
    require('./code-cache.mjs').enableCodeCache(require('node:path').join(__dirname, 'chunks'), process.argv[2]);
    const late = require('./chunks/late.js');
    console.log(late.read(), late.Shared === Shared);`,
  );
});
afterEach(() => removeTemporaryDirectory(folder));

function run(cacheFile = at('home/cache')): string {
  const { status, stdout, stderr } = spawnSync(process.execPath, [at('main.js'), cacheFile], { encoding: 'utf8' });
  expect(status, stderr).toBe(0);
  return stdout.trim();
}

test('the code cache is reused, and no chunk runs twice', () => {
  expect(run()).toBe('one true');
  const { ino } = statSync(at('home/cache'));
  expect(run()).toBe('one true');
  expect(statSync(at('home/cache')).ino).toBe(ino);
});

test('the code cache is reused after the installation has moved, as an AppImage does at every start', () => {
  run();
  const { ino } = statSync(at('home/cache'));
  renameSync(at('chunks'), at('moved'));
  writeFileSync(at('main.js'), readFileSync(at('main.js'), 'utf8').replaceAll('chunks', 'moved'));
  expect(run()).toBe('one true');
  expect(statSync(at('home/cache')).ino).toBe(ino);
});

test('a chunk that another chunk loads can require an entry point and an installed package', () => {
  mkdirSync(at('node_modules'));
  writeFileSync(at('node_modules/keychain.js'), 'exports.name = "keychain";');
  writeFileSync(at('cli.js'), 'exports.name = "cli";');
  writeFileSync(
    at('chunks/value.js'),
    'exports.read = () => [require("../cli.js").name, require("keychain").name].join();',
  );
  expect(run()).toBe('cli,keychain true');
});

test('the code cache ignores the entry of a chunk that has changed but kept its length', () => {
  run();
  writeFileSync(at('chunks/value.js'), 'exports.read = () => "two";');
  expect(run()).toBe('two true');
});

test('a damaged or unwritable code cache does not stop the program', { tags: 'slow' }, () => {
  run();
  const intact = readFileSync(at('home/cache'));
  for (const damaged of [
    Buffer.from(intact).fill(7, intact.length - 200, intact.length - 100),
    intact.subarray(0, 100),
  ]) {
    writeFileSync(at('home/cache'), damaged);
    expect(run()).toBe('one true');
    expect(readFileSync(at('home/cache')).equals(damaged)).toBe(false);
  }
  expect(run(at('main.js/cache'))).toBe('one true');
});
