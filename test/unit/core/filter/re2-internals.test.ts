/** re2-engine.ts repeats private loops of re2js. This test notices when an upgrade changes them. */

import { createHash } from 'node:crypto';
import { readFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { expect, test } from 'vitest';

const librarySource = readFileSync(createRequire(import.meta.url).resolve('re2js'), 'utf8');

/** Returns a method without its comments and whitespace. The library's bundle indents methods with one tab. */
function readMethod(className: string, method: string): string | undefined {
  const classBody = new RegExp(`^var ${className} = class.*?^};`, 'ms').exec(librarySource)?.[0] ?? '';
  const methodBody = new RegExp(`^\\t${method}\\(.*?^\\t}`, 'ms').exec(classBody)?.[0];
  return methodBody?.replace(/\/\*.*?\*\/|\/\/[^\n]*|\s/gs, '');
}

test.each([
  { className: 'DFA', method: 'run', follower: 'advanceDfa', hash: '1cd38e411076' },
  { className: 'DFA', method: 'match', follower: 'testInSteps', hash: '6c2a6699b963' },
  { className: 'Machine', method: 'match', follower: 'advanceNfa and runNfa', hash: '1d50782f3cc5' },
  { className: 'RE2', method: 'executeEngine', follower: 'testInSteps and findInSteps', hash: '069210885974' },
  { className: 'RE2', method: 'doExecuteNFA', follower: 'runNfa', hash: '43b62ecf156c' },
])('$method of $className in re2js is still the code that re2-engine.ts follows', (row) => {
  const source = readMethod(row.className, row.method);
  const advice = `re2js has changed ${row.className}.${row.method}. Make the same change to ${row.follower} in src/core/filter/re2-engine.ts, and then update the hash in this test`;

  expect(source, advice).toBeDefined();
  expect(createHash('sha256').update(source!).digest('hex').slice(0, 12), advice).toBe(row.hash);
});
