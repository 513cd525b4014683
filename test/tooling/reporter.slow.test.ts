import { spawnSync } from 'node:child_process';
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { createTemporaryDirectory } from '../support/process-guard.ts';

const ROOT = join(import.meta.dirname, '../..');

test('the reporter tells a nested skipped suite from a crashed file', () => {
  const folder = createTemporaryDirectory();
  const files = {
    'skipped.test.mjs': "describe.skip('outer', () => describe.skip('inner', () => test('one', () => {})));",
    'crashed.test.mjs': "describe('outer', () => test('one', () => process.kill(process.pid, 'SIGKILL')));",
  };
  for (const [name, source] of Object.entries(files)) writeFileSync(join(folder, name), source);
  const report = join(folder, 'report.json');
  const flags = ['--globals', '--root', folder, '--reporter', join(ROOT, 'scripts/testing/reporter.mjs')];
  spawnSync(process.execPath, [join(ROOT, 'node_modules/vitest/vitest.mjs'), 'run', ...flags], {
    cwd: folder,
    env: { ...process.env, ZOOSCOPE_TEST_REPORT: report },
  });
  const results = (JSON.parse(readFileSync(report, 'utf8')) as { files: { path: string; errors: string[] }[] }).files;
  const find = (name: string) => results.find(({ path }) => path.startsWith(name));
  expect(find('skipped')).toMatchObject({ tests: [{ state: 'skipped' }], errors: [] });
  expect(find('crashed')?.errors).toContain('The file did not run to its end. Its process may have crashed.');
});
