/** Tests which files the suites, the core level and the shards of the full level select. */

import { globSync, readFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { join } from 'node:path';
import { expect, test } from 'vitest';

type FileSelector = (file: { path: string; suite?: string }, index?: number) => boolean;
// The scripts belong to another TypeScript project, so a static import would not compile.
const load = createRequire(import.meta.url);
const { CORE_LEVEL, isInCoreLevel, parseShard } = load('../../scripts/testing/levels.ts') as {
  CORE_LEVEL: string[];
  isInCoreLevel: FileSelector;
  parseShard: (shard: string) => FileSelector | null;
};

const ROOT = join(import.meta.dirname, '../..');

/** Expands `{a,b}`, so that each alternative is checked separately. */
function expandBraces(pattern: string): string[] {
  const [group, alternatives = ''] = /\{([^{}]+)\}/.exec(pattern) ?? [];
  if (group === undefined) return [pattern];
  return alternatives.split(',').flatMap((alternative) => expandBraces(pattern.replace(group, alternative)));
}

test('every pattern matches a file, so a renamed file cannot drop out of its suite or level unnoticed', () => {
  const config = readFileSync(join(ROOT, 'vitest.config.ts'), 'utf8');
  const ofSuites = [...config.matchAll(/'(test\/[^']+\.ts)'/g)].map(([, pattern = '']) => pattern);
  const patterns = [...ofSuites, ...CORE_LEVEL.map((pattern) => `test/${pattern}.test.ts`)].flatMap(expandBraces);

  expect(ofSuites).toContain('test/e2e/**/*.test.ts');
  expect(patterns.filter((pattern) => globSync(pattern, { cwd: ROOT }).length === 0)).toEqual([]);
});

test.each([
  ['e2e/main-workflow', true],
  ['e2e/tight-window', true],
  ['sim/undo-histories-mixed', true],
  ['sim/review-model', true],
  ['interop/transfer/a-new-file', true],
  ['unit/core/a-new-file.isolated', true],
  ['e2e/a-new-file', false],
  ['interop/transfer/git-workflow', false],
  ['sim/quorum/planted', false],
])('the core level has %s: %s', (name, expected) => {
  expect(isInCoreLevel({ path: `test/${name}.test.ts` })).toBe(expected);
});

test('the core level does not repeat its files in Electron', () => {
  const path = 'test/interop/connections/route-tls.test.ts';
  expect(['interop', 'electron-runtime'].map((suite) => isInCoreLevel({ path, suite }))).toEqual([true, false]);
});

test('each file is in exactly one suite, apart from the repeats in Electron', { tags: 'slow' }, () => {
  const { listSuiteFiles, findTestFiles } = load('../../scripts/testing/test-files.mjs') as {
    listSuiteFiles: () => { suite: string; path: string }[];
    findTestFiles: () => string[];
  };
  const isOnRequest = (path: string): boolean => /\.soak\.|^test\/(products|electron-runtime)\//.test(path);

  const listed = listSuiteFiles().filter(({ suite, path }) => suite !== 'electron-runtime' && !isOnRequest(path));

  expect(listed.map(({ path }) => path).sort()).toEqual(findTestFiles().filter((path) => !isOnRequest(path)));
});

test('each file is in exactly one shard', () => {
  const files = Array.from('abcdefg', (path) => ({ path }));
  const shards = ['1/3', '2/3', '3/3'].map((shard) => files.filter(parseShard(shard)!).map(({ path }) => path));
  expect(shards.map((paths) => paths.join(''))).toEqual(['adg', 'be', 'cf']);
});

test.each(['0/4', '5/4', '2', 'e2e'])('%s is not a shard', (text) => {
  expect(parseShard(text)).toBeNull();
});
