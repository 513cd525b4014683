/** Tests which files the core level and the shards of the full level select. */

import { createRequire } from 'node:module';
import { expect, test } from 'vitest';

type FileSelector = (file: { path: string }, index?: number) => boolean;
const { isInCoreLevel, parseShard } = createRequire(import.meta.url)('../../scripts/testing/levels.mjs') as {
  isInCoreLevel: FileSelector;
  parseShard: (shard: string) => FileSelector | null;
};

test.each([
  ['e2e/main-workflow', true],
  ['e2e/tight-window', true],
  ['e2e/a-new-file', true],
  ['e2e/member-states', false],
  ['sim/quorum/planted', false],
])('the core level has %s: %s', (name, expected) => {
  expect(isInCoreLevel({ path: `test/${name}.test.ts` })).toBe(expected);
});

test('each file is in exactly one shard', () => {
  const files = Array.from('abcdefg', (path) => ({ path }));
  const shards = ['1/3', '2/3', '3/3'].map((shard) => files.filter(parseShard(shard)!).map(({ path }) => path));
  expect(shards.map((paths) => paths.join(''))).toEqual(['adg', 'be', 'cf']);
});

test.each(['0/4', '5/4', '2', 'e2e'])('%s is not a shard', (text) => {
  expect(parseShard(text)).toBeNull();
});
