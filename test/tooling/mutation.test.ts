/** Tests the parts of `npm run test:mutation` that need no Stryker. */

import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';

const root = join(import.meta.dirname, '..', '..');

/** The scripts belong to another TypeScript project. */
interface Scripts {
  AREAS: Record<string, { guards: Record<string, string[]>; tests: string[] }>;
  findFunctionLines: (file: string, name: string) => string[];
  wrapCallsInBlocks: (source: string) => string;
  classifyMutant: (mutant: { status: string; statusReason: string }) => string;
}
const load = (name: string) => import(`../../scripts/mutation/${name}.mjs`) as Promise<Scripts>;
const { AREAS } = await load('areas');
const { findFunctionLines, wrapCallsInBlocks } = await load('guard-source');
const { classifyMutant } = await load('score');

test.each(Object.entries(AREAS))('the guards and tests of the area %s exist', (_area, { guards, tests }) => {
  const files = [...Object.keys(guards).map((path) => `src/${path}`), ...tests.map((name) => `test/${name}.test.ts`)];
  expect(files.filter((file) => !existsSync(join(root, file)))).toEqual([]);
  for (const [path, names] of Object.entries(guards))
    for (const name of names) expect(findFunctionLines(join(root, 'src', path), name)).not.toEqual([]);
});

test('an awaited call gets its own block, unless it continues a statement', () => {
  expect(wrapCallsInBlocks('{\n  await a();\n  b =\n    await c();\n}')).toBe(
    '{\n  {await a();}\n  b =\n    await c();\n}',
  );
});

test.each([
  ['Killed', 'expected 1 to be 2', 'killed'],
  ['Killed', 'Test timed out in 20000ms.', 'undecided'],
  ['Timeout', '', 'undecided'],
  ['Timeout', 'Hit limit reached (101/100)', 'killed'],
  ['NoCoverage', '', 'survived'],
])('the status %s with the reason "%s" counts as %s', (status, statusReason, expected) => {
  expect(classifyMutant({ status, statusReason })).toBe(expected);
});
