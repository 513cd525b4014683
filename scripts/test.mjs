/**
 * Runs `npm test` and the `test:…`, `verify` and `coverage` scripts. test/README.md describes them.
 * The last line is always `tests: N passed, N failed, N skipped`, and the exit code is 0 only if nothing failed.
 */
import { spawnSync } from 'node:child_process';
import { existsSync } from 'node:fs';
import { availableParallelism } from 'node:os';
import { join } from 'node:path';
import { repositoryRoot, runCommand, runVitest } from './testing/processes.mjs';
import { mergeRetryResults, RETRIABLE_SUITES, selectFilesToRetry, summarizeTestRun } from './testing/summary.mjs';
import { findSoakFiles, listSuiteFiles } from './testing/test-files.mjs';
import { addToolsToPath } from './testing/tools.mjs';

/** The tests of these suites that have the tag `slow` belong to the levels, and the others to `npm test`. */
const SUITES_WITH_SLOW_TESTS = ['unit', 'component'];
const ONLY_SLOW_TESTS = '--tags-filter=slow';
const WITHOUT_SLOW_TESTS = '--tags-filter=!slow';

/** @type {Parameters<typeof summarizeTestRun>[0] & { stageMs: Map<string, number>, failedStages: string[] }} */
const results = { run: { files: [], errors: [] }, flaky: [], stageMs: new Map(), failedStages: [] };

/** @template T @param {string} name @param {() => Promise<T>} work @returns {Promise<T>} */
async function timeStage(name, work) {
  const startMs = performance.now();
  const result = await work();
  results.stageMs.set(name, performance.now() - startMs);
  return result;
}

/** @type {typeof runCommand} */
async function runStage(name, command, options) {
  const succeeded = await timeStage(name, () => runCommand(name, command, options));
  if (!succeeded) results.failedStages.push(name);
  return succeeded;
}

/** @param {string} name @param {string[]} suites @param {{ flags?: string[], files?: string[] }} [options] */
async function runSuites(name, suites, { flags = [], files = [] } = {}) {
  const projects = suites.map((suite) => `--project=${suite}`);
  const run = await timeStage(name, () => runVitest(name, [...projects, ...flags, ...files]));
  results.run.files.push(...run.files);
  results.run.errors.push(...run.errors);
}

/** @typedef {import('./testing/levels.ts').FileSelector} FileSelector */
/** @typedef {(name: string, suite: string, flags: string[]) => Promise<void>} SuiteRunner */

/**
 * Selects files of the suites, and builds the app.
 * @param {string[]} suites
 * @param {FileSelector} isSelected
 * @returns {Promise<SuiteRunner | null>} A function that runs the selected files, or null if the build failed.
 */
async function prepareSuites(suites, isSelected) {
  const selected = listSuiteFiles()
    .filter(({ suite }) => suites.includes(suite))
    .filter(isSelected);
  if (selected.length > 0 && !(await build())) return null;

  return async (name, suite, flags) => {
    const files = selected.filter((file) => file.suite === suite).map(({ path }) => path);
    const tagFlags = SUITES_WITH_SLOW_TESTS.includes(suite) ? [ONLY_SLOW_TESTS] : [];
    if (files.length > 0) await runSuites(name, [suite], { flags: [...flags, ...tagFlags], files });
  };
}

/** @param {string} path @param {string[]} filters An empty list matches every path. */
const matchesAny = (path, filters) => filters.length === 0 || filters.some((part) => path.includes(part));

/**
 * Runs the failed test files once more. This stage comes last, so that it does not compete with other stages for the
 * CPU.
 */
async function retryFailedFiles() {
  const files = selectFilesToRetry(results.run);
  if (files.length === 0) return;
  // Some files belong to two suites, so pass the suite names as well as the file names.
  const projects = RETRIABLE_SUITES.map((suite) => `--project=${suite}`);
  const retry = await timeStage('retry', () => runVitest('retry', [...projects, '--maxWorkers=1', ...files]));
  Object.assign(results, mergeRetryResults(results.run, retry));
}

const build = () => runStage('build', 'npm run --silent build');

/** Loading the whole UI into a further worker costs more than the component tests that it would take over. */
const runQuickTests = () =>
  Promise.all([
    runSuites('unit and smoke', ['unit', 'smoke'], {
      flags: [`--maxWorkers=${Math.min(availableParallelism(), 8)}`, WITHOUT_SLOW_TESTS],
    }),
    runSuites('component', ['component'], { flags: ['--maxWorkers=1', WITHOUT_SLOW_TESTS] }),
  ]);

/** @param {string[]} scripts */
async function runInOrder(scripts) {
  for (const script of scripts) await runStage(script, `npm run --silent ${script}`, { lowPriority: true });
}

async function verifyChange() {
  await runInOrder(['format']);
  await Promise.all([runInOrder(['check', 'typecheck']), runInOrder(['lint']), runQuickTests()]);
}

async function runStaticChecks() {
  // Formatting has its own sequence. After the linter, it would run last and use only one core.
  await Promise.all([runInOrder(['check', 'typecheck']), runInOrder(['lint']), runInOrder(['format:check'])]);
  if (spawnSync('actionlint', ['-version']).status === 0) await runStage('actionlint', ['actionlint']);
  else console.log('\n--- actionlint is not installed, so the GitHub workflows were not checked.');
}

/** @param {SuiteRunner} runSuite */
async function runServerTests(runSuite) {
  // The first half runs beside the browser tests, which keep two cores busy. More workers would not finish sooner, and
  // would slow each page until its tests time out.
  await runSuite('interop 1 of 2', 'interop', ['--shard=1/2', '--maxWorkers=2']);
  await runSuite('interop 2 of 2', 'interop', ['--shard=2/2', '--maxWorkers=3']);
}

/** @param {SuiteRunner} runSuite */
async function runUiTests(runSuite) {
  await runSuite('e2e', 'e2e', ['--maxWorkers=2']);
  await runSuite('desktop', 'desktop', ['--maxWorkers=2']);
}

/** @param {FileSelector} isSelected */
async function runSystemTests(isSelected) {
  // Either sequence may finish first, depending on the machine. It then takes the suites that are still waiting.
  const waitingSuites = ['electron-runtime', 'interop-isolated', 'isolated', ...SUITES_WITH_SLOW_TESTS];
  const runSuite = await prepareSuites(['interop', 'e2e', 'desktop', ...waitingSuites], isSelected);
  if (runSuite === null) return;

  const runWaitingSuites = async () => {
    for (let suite = waitingSuites.shift(); suite !== undefined; suite = waitingSuites.shift())
      await runSuite(suite, suite, ['--maxWorkers=2']);
  };
  // Server tests mostly wait for ticks and timeouts, which leaves CPU time to run the browser tests concurrently.
  await Promise.all([runServerTests(runSuite).then(runWaitingSuites), runUiTests(runSuite).then(runWaitingSuites)]);
}

async function runCoreLevel() {
  const { isInCoreLevel } = await import('./testing/levels.ts');
  await Promise.all([runStaticChecks(), runSystemTests(isInCoreLevel)]);
}

/**
 * The first shard also has the static checks. No shard has the quick tests, which have their own jobs on GitHub.
 * @param {string[]} args Optionally a shard.
 */
async function runFullLevel(args) {
  const [shard = '1/1', ...others] = args;
  const isInShard = (await import('./testing/levels.ts')).parseShard(shard);
  if (isInShard === null || others.length > 0) {
    console.error('This command takes only a shard, such as 2/4. To run one file, use: npx vitest run FILE');
    process.exit(2);
  }

  if (args.length === 0) await runQuickTests();
  await Promise.all([parseInt(shard, 10) === 1 && runStaticChecks(), runSystemTests(isInShard)]);
}

/** @param {string[]} args The name of a suite, and optionally substrings of file paths. */
async function runOneSuite([suite = '', ...filters]) {
  const runSuite = await prepareSuites([suite], ({ path }) => matchesAny(path, filters));
  await runSuite?.(suite, suite, ['--maxWorkers=2']);
}

/** @param {string[]} filters Substrings of file paths. If the list is empty, every soak test runs. */
async function runSoakTests(filters) {
  const files = findSoakFiles().filter((file) => matchesAny(file, filters));
  if (files.length === 0) {
    console.error(`No soak test has a path that contains: ${filters.join(', ')}`);
    process.exit(2);
  }
  process.env['ZOOSCOPE_SOAK'] = '1';
  if (await build()) await runSuites('soak', [], { files, flags: ['--maxWorkers=3'] });
}

/** @param {string[]} filters Substrings of file paths. If the list is empty, the tests of every product run. */
async function runProductTests(filters) {
  process.env['ZOOSCOPE_PRODUCTS'] = '1';
  await runSuites('products', ['products'], { files: filters, flags: ['--maxWorkers=1'] });
}

/** @type {Readonly<Record<string, (args: string[]) => Promise<unknown>>>} */
const modes = {
  quick: runQuickTests,
  verify: verifyChange,
  core: runCoreLevel,
  all: runFullLevel,
  checks: runStaticChecks,
  suite: runOneSuite,
  soak: runSoakTests,
  products: runProductTests,
  coverage: () => runSuites('coverage', SUITES_WITH_SLOW_TESTS, { flags: ['--coverage', WITHOUT_SLOW_TESTS] }),
};

const [mode = 'quick', ...args] = process.argv.slice(2);
const takesArguments = ['all', 'suite', 'soak', 'products'].includes(mode);
const runMode = Object.hasOwn(modes, mode) && (takesArguments || args.length === 0) ? modes[mode] : undefined;
if (runMode === undefined) {
  console.error('This command takes no arguments. To run some of the tests, use: npx vitest run FILE -t TITLE');
  process.exit(2);
}
if (!existsSync(join(repositoryRoot, 'node_modules', 'vitest'))) {
  results.run.errors.push('The dependencies are not installed. Run `npm ci` first.');
} else {
  addToolsToPath();
  await timeStage('total', () => runMode(args).then(retryFailedFiles));
}
const { text, passed } = summarizeTestRun({ ...results, expectsTests: mode !== 'checks' });
console.log(`\n${text}`);
process.exitCode = passed ? 0 : 1;
