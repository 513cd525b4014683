/** Lists test files, by their paths relative to the repository and with forward slashes. */
import { execFileSync } from 'node:child_process';
import { readdirSync, readFileSync } from 'node:fs';
import { join, relative, sep } from 'node:path';
import { repositoryRoot, vitestScript } from './processes.mjs';

export function findTestFiles() {
  return readdirSync(join(repositoryRoot, 'test'), { recursive: true, encoding: 'utf8' })
    .map((file) => `test/${file.replaceAll(sep, '/')}`)
    .filter((file) => file.endsWith('.test.ts'))
    .sort();
}

export function findSoakFiles() {
  return findTestFiles().filter(
    (file) => file.endsWith('.soak.test.ts') || /\/soak\.ts';/.test(readFileSync(join(repositoryRoot, file), 'utf8')),
  );
}

/** Asks Vitest for the files of all suites, in an order on which shards agree. @returns {import('./summary.mjs').SuiteFile[]} */
export function listSuiteFiles() {
  const args = [vitestScript, 'list', '--filesOnly', '--json'];
  /** @type {{ file: string, projectName: string }[]} */
  const files = JSON.parse(execFileSync(process.execPath, args, { cwd: repositoryRoot, encoding: 'utf8' }));
  return files
    .map(({ file, projectName }) => ({
      suite: projectName,
      path: relative(repositoryRoot, file).replaceAll(sep, '/'),
    }))
    .sort((a, b) => (`${a.suite} ${a.path}` < `${b.suite} ${b.path}` ? -1 : 1));
}
