/** Starts the checks and Vitest for scripts/test.mjs. */
import { spawn } from 'node:child_process';
import { closeSync, existsSync, mkdirSync, openSync, readFileSync, rmSync } from 'node:fs';
import { join } from 'node:path';

export const repositoryRoot = join(import.meta.dirname, '..', '..');
export const vitestScript = join(repositoryRoot, 'node_modules', 'vitest', 'vitest.mjs');
const outputFolder = join(repositoryRoot, 'out', 'test-results');
/** Compiling the test files creates many short-lived objects, so this saves garbage collections. */
const LARGER_YOUNG_GENERATION = '--max-semi-space-size=64';

/**
 * A program with its arguments, or a line for the shell. Windows can start `npm` only through a shell.
 * @typedef {readonly [string, ...string[]] | string} Command
 */

/** @param {string} name @returns {string} The path of a result file that does not exist yet. */
function prepareOutputFile(name) {
  mkdirSync(outputFolder, { recursive: true });
  const file = join(outputFolder, name.replace(/[^\w.]+/g, '-'));
  rmSync(file, { force: true });
  return file;
}

/** @param {Command} command @param {import('node:child_process').SpawnOptions} options */
function start(command, options) {
  return typeof command === 'string'
    ? spawn(command, { ...options, cwd: repositoryRoot, shell: true })
    : spawn(command[0], command.slice(1), { ...options, cwd: repositoryRoot });
}

/** @param {import('node:child_process').ChildProcess} child @returns {Promise<boolean>} Whether it exited with 0. */
function waitForExit(child) {
  return new Promise((resolve) => {
    child.once('exit', (code) => resolve(code === 0));
    child.once('error', (error) => {
      console.log(`Could not start ${child.spawnfile}: ${error.message}`);
      resolve(false);
    });
  });
}

/**
 * Runs a command and prints its output when it ends, so that parallel stages do not mix their lines.
 * @param {string} name
 * @param {Command} command
 * @param {{ lowPriority?: boolean }} [options] A low priority leaves the CPU to tests that have timeouts.
 * @returns {Promise<boolean>} Whether the command succeeded.
 */
export async function runCommand(name, command, { lowPriority = false } = {}) {
  const logFile = prepareOutputFile(`${name}.log`);
  const log = openSync(logFile, 'w');
  const canLower = lowPriority && typeof command === 'string' && process.platform !== 'win32';
  const child = start(canLower ? `nice ${command}` : command, { stdio: ['ignore', log, log] });
  closeSync(log);
  const succeeded = await waitForExit(child);
  console.log(`\n--- ${name}: ${succeeded ? 'passed' : 'failed'}\n${readFileSync(logFile, 'utf8')}`.trimEnd());
  return succeeded;
}

/**
 * @param {string} name
 * @param {readonly string[]} args The arguments for `vitest run`.
 * @returns {Promise<import('./summary.mjs').RunResult>}
 */
export async function runVitest(name, args) {
  console.log(`\n--- ${name}`);
  const reportFile = prepareOutputFile(`${name}.json`);
  const reporters = ['--reporter=default', '--reporter=./scripts/testing/reporter.mjs'];
  const child = start(
    [process.execPath, LARGER_YOUNG_GENERATION, '--single-threaded-gc', vitestScript, 'run', ...reporters, ...args],
    {
      stdio: ['ignore', 'inherit', 'inherit'],
      env: { ...process.env, ZOOSCOPE_TEST_REPORT: reportFile },
    },
  );
  const succeeded = await waitForExit(child);
  if (!existsSync(reportFile)) return { files: [], errors: [`Vitest wrote no results for "${name}".`] };
  /** @type {import('./summary.mjs').RunResult} */
  const run = JSON.parse(readFileSync(reportFile, 'utf8'));
  const hasError = [run, ...run.files, ...run.files.flatMap(({ tests }) => tests)].some(
    ({ errors }) => errors.length > 0,
  );
  if (!succeeded && !hasError) run.errors.push(`Vitest failed in "${name}" outside any test. Its output is above.`);
  return run;
}
