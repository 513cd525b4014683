/** Decides which test files may be retried, counts the results and formats the summary of scripts/test.mjs. */

/** @typedef {{ suite: string, path: string }} SuiteFile */
/** @typedef {{ name: string, state: string, errors: string[] }} TestResult */
/**
 * @typedef {object} FileResult
 * @property {string} path The path relative to the repository, with forward slashes.
 * @property {string} suite The name of the Vitest project.
 * @property {number} durationMs
 * @property {TestResult[]} tests
 * @property {string[]} errors Errors outside a test: in imports, hooks and unhandled rejections.
 */
/**
 * @typedef {object} RunResult
 * @property {FileResult[]} files
 * @property {string[]} errors Errors that belong to no file.
 */

/**
 * The test suites whose failed files are retried. They depend on real processes and real time. A failure in any other
 * suite is a defect.
 */
export const RETRIABLE_SUITES = ['interop', 'interop-isolated', 'e2e'];
/** If more files than this fail, they probably have a common cause, and a retry would only waste time. */
const MAX_RETRIED_FILES = 8;
const SLOWEST_FILES = 10;
const MAX_LISTED_FAILURES = 10;
const MAX_MESSAGE_LENGTH = 80;
const MAX_FAILURE_LENGTH = 3_000;

/** @param {FileResult} file */
function listFailures({ path, tests, errors }) {
  const failedTests = tests.filter(({ state }) => state === 'failed');
  return [
    ...failedTests.map((test) => ({ name: `${path} > ${test.name}`, errors: test.errors })),
    ...(errors.length > 0 ? [{ name: path, errors }] : []),
  ];
}

/** @param {RunResult} run @returns {string[]} The paths of the files to retry once. */
export function selectFilesToRetry({ files }) {
  const failed = files.filter((file) => RETRIABLE_SUITES.includes(file.suite) && listFailures(file).length > 0);
  return failed.length > MAX_RETRIED_FILES ? [] : failed.map(({ path }) => path);
}

/**
 * Replaces the results of the retried files, and lists the tests that failed only on the first attempt as flaky.
 * @param {RunResult} first
 * @param {RunResult} retry
 */
export function mergeRetryResults(first, retry) {
  /** @param {FileResult} file */
  const latest = (file) => retry.files.find(({ path, suite }) => path === file.path && suite === file.suite) ?? file;
  const files = first.files.map((file) => ({ ...latest(file), durationMs: file.durationMs }));
  const stillFailing = new Set(files.flatMap(listFailures).map(({ name }) => name));
  // Ignore files whose retry failed in a hook. Their tests were skipped, so they cannot count as flaky.
  const flaky = first.files
    .filter((file) => latest(file).errors.length === 0)
    .flatMap(listFailures)
    .filter(({ name }) => !stillFailing.has(name));
  return { run: { files, errors: [...first.errors, ...retry.errors] }, flaky };
}

/** @param {readonly FileResult[]} files */
function countTests(files) {
  const states = files.flatMap(({ tests }) => tests.map(({ state }) => state));
  return {
    passed: states.filter((state) => state === 'passed').length,
    failed: files.flatMap(listFailures).length,
    skipped: states.filter((state) => state !== 'passed' && state !== 'failed').length,
  };
}

/** @param {ReturnType<typeof countTests>} count */
const formatCount = ({ passed, failed, skipped }) => `${passed} passed, ${failed} failed, ${skipped} skipped`;

/** @param {number} ms @param {string} label */
const formatRow = (ms, label) => `${(ms / 1000).toFixed(0).padStart(6)} s  ${label}`;

/** @param {readonly FileResult[]} files @param {ReadonlyMap<string, number>} stageMs */
function formatTimings(files, stageMs) {
  const suites = [...new Set(files.map(({ suite }) => suite))].sort().map((suite) => {
    const own = files.filter((file) => file.suite === suite);
    const totalMs = own.reduce((sum, { durationMs }) => sum + durationMs, 0);
    return formatRow(totalMs, `${suite}: ${formatCount(countTests(own))}`);
  });
  const slowest = [...files].sort((a, b) => b.durationMs - a.durationMs).slice(0, SLOWEST_FILES);
  return [
    'elapsed time per stage (stages overlap):',
    ...[...stageMs].map(([stage, ms]) => formatRow(ms, stage)),
    'time per suite (the sum of its files, which run in parallel):',
    ...suites,
    'slowest files:',
    ...slowest.map(({ path, durationMs }) => formatRow(durationMs, path)),
  ];
}

/** @param {string} label @param {ReturnType<typeof listFailures>} failures */
const formatDetails = (label, failures) =>
  failures
    .slice(0, MAX_LISTED_FAILURES)
    .map(({ name, errors }) => `\n${label}: ${name}\n${errors.join('\n').slice(0, MAX_FAILURE_LENGTH)}`);

/**
 * Describes a failed file in one line, so that the end of the log names every such file.
 * @param {FileResult} file
 */
function formatFailedFile(file) {
  const failures = listFailures(file);
  if (failures.length === 0) return [];
  const [message = '', ...stack] = (failures[0]?.errors[0] ?? '').split('\n');
  const position = stack.map((line) => /test[\\/]\S+:\d+(?=:\d+)/.exec(line)?.[0]).find(Boolean) ?? '';
  return `failed file: ${file.path} (${failures.length}): ${message.slice(0, MAX_MESSAGE_LENGTH)} ${position}`.trimEnd();
}

/**
 * Builds the summary at the end of the log. It repeats the failures, because a long log is often read only from its
 * end.
 * @param {object} results
 * @param {RunResult} results.run
 * @param {ReturnType<typeof listFailures>} results.flaky
 * @param {ReadonlyMap<string, number>} results.stageMs
 * @param {readonly string[]} results.failedStages The checks and builds that failed. Each counts as one failure.
 * @param {boolean} [results.expectsTests] False for a run of only the static checks.
 * @returns {{ text: string, passed: boolean }}
 */
export function summarizeTestRun({ run, flaky, stageMs, failedStages, expectsTests = true }) {
  const count = countTests(run.files);
  const errors = [...run.errors];
  if (expectsTests && count.passed + count.failed + errors.length + failedStages.length === 0)
    errors.push('No test was run.');
  const failures = [
    ...failedStages.map((name) => ({ name, errors: [`The output is above, under "--- ${name}".`] })),
    ...errors.map((error) => ({ name: 'the test run', errors: [error] })),
    ...run.files.flatMap(listFailures),
  ];
  const unlisted = failures.length - MAX_LISTED_FAILURES;
  const lines = [
    ...formatTimings(run.files, stageMs),
    ...formatDetails('first attempt failed', flaky),
    ...formatDetails('failed', failures),
    ...(unlisted > 0 ? [`\n${unlisted} more failures are listed above.`] : []),
    '',
    ...run.files.flatMap(formatFailedFile),
    ...flaky.map(({ name }) => `flaky (passed on retry): ${name}`),
    `tests: ${formatCount({ ...count, failed: failures.length })}`,
  ];
  return { text: lines.join('\n'), passed: failures.length === 0 };
}
