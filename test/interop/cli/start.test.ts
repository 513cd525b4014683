/** Checks that the commands which users run many times in a row load only what they need. */

import { execFile } from 'node:child_process';
import { readFileSync, statSync, writeFileSync } from 'node:fs';
import { basename, join, sep } from 'node:path';
import { promisify } from 'node:util';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { startEmbeddedStandalone, type ServerGroupHandle } from '../../support/embedded.ts';
import { createTemporaryDirectory, removeTemporaryDirectory } from '../../support/process-guard.ts';

const BUILD = join(import.meta.dirname, '../../../out/main');
const RECORDER = `process.on('exit', () => require('node:fs').writeFileSync(
  __filename + '.json', JSON.stringify([...Object.keys(require.cache), ...process.moduleLoadList])));`;
/** The lazy packages, the jobs of the transfer engine, and Node's slowest modules. */
const HEAVY_MODULE = /^(?:lazy-|job-[\w-]{8}\.js|NativeModule (?:tls|https?|child_process|readline)$)/;

let home: string;
let server: ServerGroupHandle;

beforeAll(async () => {
  home = createTemporaryDirectory();
  writeFileSync(join(home, 'recorder.cjs'), RECORDER);
  server = await startEmbeddedStandalone();
});
afterAll(async () => {
  await server.stopAll();
  removeTemporaryDirectory(home);
});

async function runAndListModules(args: readonly string[], line = '') {
  const { stdout } = await promisify(execFile)(
    process.execPath,
    ['--require', join(home, 'recorder.cjs'), join(BUILD, 'cli.js'), ...args],
    { env: { ...process.env, ZOOSCOPE_HOME: home, ZOOSCOPE_COMPLETION_LINE: line } },
  );
  const modules = JSON.parse(readFileSync(join(home, 'recorder.cjs.json'), 'utf8')) as string[];
  const chunks = modules.filter((file) => file.includes(`${sep}out${sep}main${sep}`));
  expect(chunks).not.toEqual([]);
  return {
    stdout,
    kilobytes: chunks.reduce((sum, file) => sum + statSync(file).size, 0) / 1000,
    heavy: modules.map((each) => basename(each)).filter((name) => HEAVY_MODULE.test(name)),
  };
}

// Each budget is a little above today's size. Before you raise one, try to load the new code with `import()`.
test.each([
  { command: '--version', line: '', prints: /^\d+\./, maxKilobytes: 85 },
  { command: 'sh SERVER ls /', line: '', prints: /zookeeper/, maxKilobytes: 1850 },
  { command: 'stat SERVER /', line: '', prints: /cZxid/, maxKilobytes: 1850 },
  { command: 'find SERVER /zookeeper name quota', line: '', prints: /quota/, maxKilobytes: 1900 },
  // Bash gets only the rest of each word.
  { command: 'completion bash --suggest', line: 'zooscope ex', prints: /^port$/m, maxKilobytes: 380 },
  { command: 'completion bash --suggest', line: 'zooscope find --', prints: /^json$/m, maxKilobytes: 380 },
  {
    command: 'completion bash --suggest',
    line: 'zooscope ls --connection ',
    prints: /^(words|files)/,
    maxKilobytes: 450,
  },
  { command: 'completion bash --suggest', line: 'zooscope ', prints: /^backup$/m, maxKilobytes: 620 },
])('$command $line loads no heavy module and at most $maxKilobytes kB', async (each) => {
  const args = each.command.replace('SERVER', server.connectString).split(' ');
  const { stdout, kilobytes, heavy } = await runAndListModules(args, each.line);
  expect(stdout).toMatch(each.prints);
  expect(heavy).toEqual([]);
  expect(kilobytes).toBeLessThan(each.maxKilobytes);
});

test.each([
  ['find SERVER /', 'search-code-cache'],
  ['diff SERVER / SERVER /', 'transfer-code-cache'],
])('%s keeps a code cache for the next call', async (command, file) => {
  await runAndListModules(command.replaceAll('SERVER', server.connectString).split(' '));
  expect(statSync(join(home, 'console', file)).size).toBeGreaterThan(300_000);
});

test('a command that needs a lazy package loads it', async () => {
  const { stdout, heavy } = await runAndListModules(['sh', server.connectString, 'find', '/zookeeper', 'quo.a']);
  expect(stdout).toContain('/zookeeper/quota');
  expect(heavy).toContainEqual(expect.stringMatching(/^lazy-re2js/));
});
