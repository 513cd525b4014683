/**
 * `npm test`: the checks, the build and the suites that wait for servers and browsers; behind them, in the time that they
 * leave, what only computes: lint, types and the simulations. In: nothing.
 * Out: what the stages print; then each failed test with its message once more, as a long log is often read from its end;
 * last of all one line `tests: N passed, N failed, N skipped` over all suites.
 * Must hold: the last line is printed whatever fails; exit code 0 only when every stage and test passed.
 */
import { spawn } from 'node:child_process';
import { closeSync, existsSync, mkdirSync, openSync, readFileSync, rmSync } from 'node:fs';
import { constants, getPriority, setPriority } from 'node:os';
import { join, relative } from 'node:path';
import { filesBelow } from './lib/sources.mjs';
import { findFlakyTests, formatTimings } from './lib/test-summary.mjs';

const root = join(import.meta.dirname, '..');
const results = join(root, 'out', 'test-results');

const PURE =
  /^test\/unit\/(base|client|ensemble|filter|lab|lenses|model|monitoring|offline|recipes|services|simulator|transfer|values|wire)\//;

/** Tests of pure layers share processes, and with them what is imported, unless they mock or weigh the heap. @param {string} file */
const sharesProcess = (file) => PURE.test(file) && !/\bvi\.|memoryUsage/.test(readFileSync(join(root, file), 'utf8'));

/** Suites, with the folders below test/ that hold their files. @type {Readonly<Record<string, readonly string[]>>} */
const suites = { unit: ['unit', 'tooling', 'contract'], e2e: ['e2e'], interop: ['interop'], sim: ['sim'] };

/** @typedef {{ passed: number, failed: number, skipped: number }} Count */
/** @typedef {import('./lib/test-summary.mjs').TestFile} TestFile */

/** On a build machine a file that fails is run once more, alone. More files than this fail for a reason. */
const MOST_RUN_AGAIN = process.env['CI'] === 'true' ? 8 : 0;

/** @typedef {(command: string, args: string[]) => Promise<boolean>} Runner resolves to whether the command ended with 0 */

/** @param {import('node:child_process').ChildProcess} child @returns {Promise<boolean>} */
const endsWell = (child) =>
  new Promise((resolve) => child.once('exit', (code) => resolve(code === 0)).once('error', () => resolve(false)));

/** @param {string} command @param {string[]} args */
const titleOf = (command, args) => `\n--- ${[command, ...args.filter((word) => !word.endsWith('.test.ts'))].join(' ')}`;

/** @type {Runner} */
function runInFront(command, args) {
  console.log(titleOf(command, args));
  return endsWell(spawn(command, args, { cwd: root, stdio: ['ignore', 'inherit', 'inherit'] }));
}

/** With the processor time that the others leave, one at a time. What it printed is shown at its end. @type {Runner} */
async function runBehind(command, args) {
  const file = join(results, 'behind.log');
  const log = openSync(file, 'w');
  const child = spawn(command, args, { cwd: root, stdio: ['ignore', log, log] });
  closeSync(log);
  if (child.pid !== undefined)
    setPriority(child.pid, Math.max(getPriority(), constants.priority.PRIORITY_BELOW_NORMAL));
  const endedWell = await endsWell(child);
  console.log(`${titleOf(command, args)}\n${readFileSync(file, 'utf8')}`);
  return endedWell;
}

/** What each file of a suite came to; null when it left no report. @param {string} report @returns {TestFile[] | null} */
function read(report) {
  const file = join(results, `${report}.json`);
  return existsSync(file) ? JSON.parse(readFileSync(file, 'utf8')).testResults : null;
}

/** As much of a message as tells what went wrong; the whole of it stands where the test ran. */
const MESSAGE_CHARACTERS = 3_000;
/** More failures than this have one cause. */
const MOST_SHOWN = 10;

/** The failures of a suite, for a reader who has only the end of the log. @param {string} suite @param {readonly TestFile[]} files */
function showFailures(suite, files) {
  const failures = files
    .flatMap((file) => {
      const name = relative(root, file.name);
      const failed = file.assertionResults.filter((test) => test.status === 'failed');
      if (failed.length === 0) return file.status === 'failed' ? [`${name}\n${file.message ?? ''}`] : [];
      return failed.map((test) => [`${name} > ${test.fullName}`, ...(test.failureMessages ?? [])].join('\n'));
    })
    .map((text) =>
      text
        .split('\n')
        .filter((line) => !/^\s+at .*node_modules/.test(line))
        .join('\n'),
    );
  for (const text of failures.slice(0, MOST_SHOWN))
    console.log(`\nfailed in ${suite}: ${text.slice(0, MESSAGE_CHARACTERS)}`);
  if (failures.length > MOST_SHOWN) console.log(`\nfailed in ${suite}: ${failures.length - MOST_SHOWN} more`);
}

/** @param {readonly TestFile[]} files @param {string} status @returns {number} */
const testsWith = (files, status) =>
  files.flatMap((file) => file.assertionResults).filter((test) => test.status === status).length;

/**
 * What a suite's files say. One that could not be loaded has no tests to count: it counts as one failure.
 * @param {readonly TestFile[] | null} files
 * @param {boolean} endedWell
 * @returns {Count}
 */
function countOf(files, endedWell) {
  if (files === null) return { passed: 0, failed: 1, skipped: 0 };
  const brokenFiles = files.filter(
    (one) => one.status === 'failed' && !one.assertionResults.some((test) => test.status === 'failed'),
  );
  const passed = testsWith(files, 'passed');
  const failedTests = testsWith(files, 'failed');
  const failed = failedTests + brokenFiles.length;
  return {
    passed,
    failed: failed === 0 && !endedWell ? 1 : failed,
    skipped: files.reduce((sum, file) => sum + file.assertionResults.length, 0) - passed - failedTests,
  };
}

/** @typedef {{ files: TestFile[] | null, endedWell: boolean }} Outcome */

/** @param {Runner} run @param {string} suite @param {string} report @param {string[]} args @returns {Promise<Outcome>} */
async function runFiles(run, suite, report, args) {
  const endedWell = await run('npx', [
    'vitest',
    'run',
    '--project',
    suite,
    `--outputFile.json=${join(results, `${report}.json`)}`,
    ...args,
  ]);
  return { files: read(report), endedWell };
}

/** @param {Runner} run @param {string} suite @param {string[]} files @returns {Promise<Outcome>} */
async function runEachFile(run, suite, files) {
  const pure = files.filter(sharesProcess);
  if (pure.length === 0) return runFiles(run, suite, suite, []);
  const shared = await runFiles(run, suite, `${suite}-pure`, [...pure, '--no-isolate']);
  const alone = await runFiles(
    run,
    suite,
    suite,
    files.filter((file) => !pure.includes(file)),
  );
  return {
    files: shared.files && alone.files && [...shared.files, ...alone.files],
    endedWell: shared.endedWell && alone.endedWell,
  };
}

/**
 * Runs a suite. What failed among thousands of tests on real servers because one of them was late passes in a run of
 * its own, with new servers; what is wrong fails again, and that is what counts.
 * @param {Runner} run
 * @param {string} suite
 * @returns {Promise<Outcome>}
 */
async function runSuite(run, suite) {
  const folders = suites[suite] ?? [];
  const present = folders
    .flatMap((folder) => filesBelow(root, `test/${folder}`))
    .filter((file) => file.endsWith('.test.ts'));
  if (present.length === 0) {
    console.log(`\n--- ${suite}: no test file yet`);
    return { files: [], endedWell: true };
  }
  const first = await runEachFile(run, suite, present);
  const failed = (first.files ?? []).filter(({ status }) => status === 'failed');
  if (failed.length === 0 || failed.length > MOST_RUN_AGAIN) return first;
  showFailures(suite, failed);
  console.log(`\n${suite}: run once more: ${failed.map(({ name }) => relative(root, name)).join(', ')}`);
  const again = await runFiles(
    run,
    suite,
    `${suite}-again`,
    failed.map(({ name }) => relative(root, name)),
  );
  flakyTests.push(...findFlakyTests(root, failed, again.files ?? []));
  const renewed = new Map((again.files ?? []).map((file) => [file.name, file]));
  return { files: (first.files ?? []).map((file) => renewed.get(file.name) ?? file), endedWell: again.endedWell };
}

/** @type {string[]} */
const failedStages = [];
/** @type {string[]} */
const flakyTests = [];
/** @type {Map<string, number>} */
const stageMs = new Map();
const total = { passed: 0, failed: 0, skipped: 0 };
/** @type {Map<string, Outcome>} */
const outcomes = new Map();

/** @template T @param {string} stage @param {() => Promise<T>} work @returns {Promise<T>} */
async function timeStage(stage, work) {
  const start = performance.now();
  const result = await work();
  stageMs.set(stage, performance.now() - start);
  return result;
}

/** @param {Runner} run @param {string[]} stages scripts of package.json @param {string[]} suiteNames */
async function runInTurn(run, stages, suiteNames) {
  for (const stage of stages) {
    if (!(await timeStage(stage, () => run('npm', ['run', '--silent', stage])))) failedStages.push(stage);
  }
  for (const suite of suiteNames) {
    const outcome = await timeStage(suite, () => runSuite(run, suite));
    outcomes.set(suite, outcome);
    const count = countOf(outcome.files, outcome.endedWell);
    console.log(`${suite}: ${count.passed} passed, ${count.failed} failed, ${count.skipped} skipped`);
    total.passed += count.passed;
    total.failed += count.failed;
    total.skipped += count.skipped;
  }
}

rmSync(results, { recursive: true, force: true });
mkdirSync(results, { recursive: true });
await Promise.all([
  runInTurn(runInFront, ['check', 'build'], ['unit', 'e2e', 'interop']),
  runInTurn(runBehind, ['lint', 'typecheck'], ['sim']),
]);
const allFiles = [...outcomes.values()].flatMap(({ files }) => files ?? []);
console.log(`\n${formatTimings(root, stageMs, allFiles).join('\n')}`);
if (total.passed === 0) console.log('\nno test passed: that is a failure too');
if (failedStages.length > 0) console.log(`\nfailed beside the tests: ${failedStages.join(', ')}`);
process.exitCode = failedStages.length === 0 && total.failed === 0 && total.passed > 0 ? 0 : 1;
for (const [suite, { files }] of outcomes) showFailures(suite, files ?? []);
for (const test of flakyTests) console.log(`flaky (passed on retry): ${test}`);
console.log(`\ntests: ${total.passed} passed, ${total.failed} failed, ${total.skipped} skipped`);
