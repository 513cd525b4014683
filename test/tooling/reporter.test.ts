// @module-tag slow

import { spawnSync } from 'node:child_process';
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { createTemporaryDirectory } from '../support/process-guard.ts';

const ROOT = join(import.meta.dirname, '../..');

interface FileResult {
  path: string;
  tests: { name: string; state: string }[];
  errors: string[];
}

function runVitest(files: Record<string, string>, ...options: string[]): FileResult[] {
  const folder = createTemporaryDirectory();
  for (const [name, source] of Object.entries(files)) writeFileSync(join(folder, name), source);
  const report = join(folder, 'report.json');
  const flags = ['--globals', '--root', folder, '--reporter', join(ROOT, 'scripts/testing/reporter.mjs'), ...options];
  spawnSync(process.execPath, [join(ROOT, 'node_modules/vitest/vitest.mjs'), 'run', ...flags], {
    cwd: folder,
    env: { ...process.env, ZOOSCOPE_TEST_REPORT: report },
  });
  return (JSON.parse(readFileSync(report, 'utf8')) as { files: FileResult[] }).files;
}

test('the reporter tells a nested skipped suite from a crashed file', () => {
  const results = runVitest({
    'skipped.test.mjs': "describe.skip('outer', () => describe.skip('inner', () => test('one', () => {})));",
    'crashed.test.mjs': "describe('outer', () => test('one', () => process.kill(process.pid, 'SIGKILL')));",
  });

  const find = (name: string) => results.find(({ path }) => path.startsWith(name));
  expect(find('skipped')).toMatchObject({ tests: [{ state: 'skipped' }], errors: [] });
  expect(find('crashed')?.errors).toContain('The file did not run to its end. Its process may have crashed.');
});

test.each([
  ['slow', ['long passed']],
  ['!slow', ['short passed', 'unable skipped']],
])('with the tag filter %s, a test of the other command does not count as skipped', (filter, expected) => {
  const files = {
    'vitest.config.mjs': "export default { test: { tags: [{ name: 'slow' }] } };",
    'a.test.mjs': "test('long', { tags: 'slow' }, () => {}); test('short', () => {}); test.skip('unable', () => {});",
  };

  const [result] = runVitest(files, `--tags-filter=${filter}`);

  expect(result?.tests.map(({ name, state }) => `${name} ${state}`)).toEqual(expected);
});
