/**
 * Checks that every file pattern of the suites and levels matches a file. Vitest silently ignores a pattern that matches
 * nothing, so a renamed test file could otherwise drop out of its suite unnoticed.
 */

import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { createFilter } from 'vite';
import { expect, test } from 'vitest';

const ROOT = join(import.meta.dirname, '../..');

/** Expands `{a,b}`, so that each alternative is checked separately. */
function expandBraces(pattern: string): string[] {
  const [group, alternatives = ''] = /\{([^{}]+)\}/.exec(pattern) ?? [];
  if (group === undefined) return [pattern];
  return alternatives.split(',').flatMap((alternative) => expandBraces(pattern.replace(group, alternative)));
}

test.each(['vitest.config.ts', 'scripts/testing/levels.mjs'])('every pattern in %s matches a file', (source) => {
  const config = readFileSync(join(ROOT, source), 'utf8');
  const patterns = [...config.matchAll(/'(test\/[^']+\.ts)'/g)].flatMap(([, pattern = '']) => expandBraces(pattern));
  const files = readdirSync(join(ROOT, 'test'), { recursive: true, encoding: 'utf8' }).map((file) =>
    join(ROOT, 'test', file),
  );
  expect(patterns).toContain('test/sim/week.test.ts');
  expect(patterns.filter((pattern) => !files.some(createFilter(pattern, null, { resolve: ROOT })))).toEqual([]);
});
