/**
 * A Vitest reporter that writes the results for scripts/test.mjs to the file named by ZOOSCOPE_TEST_REPORT.
 * Vitest's JSON reporter is not enough: it omits unhandled errors, and the time spent in `beforeAll`.
 */
import { writeFileSync } from 'node:fs';
import { relative, sep } from 'node:path';

/** @typedef {{ message?: string, stack?: string | undefined, diff?: unknown }} ReportedError */

/** @param {ReportedError} error */
function describeError({ message = 'An error without a message', stack = '', diff }) {
  // For a timeout error, Vitest's stack trace does not include the error message, so prepend the message.
  const lines = (stack.includes(message) ? stack : `${message}\n${stack}`).split('\n');
  const ownFrames = lines.filter((line) => !/^\s+at .*(node_modules|<anonymous>\)$)/.test(line));
  return [...ownFrames, ...(typeof diff === 'string' ? [diff] : [])].join('\n');
}

/**
 * Vitest leaves a test pending if it is in a skipped suite inside another skipped suite.
 *
 * @param {import('vitest/node').TestCase | import('vitest/node').TestSuite} task
 * @returns {boolean}
 */
const isInSkippedSuite = ({ parent }) =>
  parent.type === 'suite' && (parent.options.mode === 'skip' || isInSkippedSuite(parent));

/**
 * Vitest reports a test as skipped if `--tags-filter=TAG` or `--tags-filter=!TAG` leaves it to another command.
 * @param {import('vitest/node').TestCase} test
 */
const matchesTagFilters = ({ project, tags }) =>
  (project.config.tagsFilter ?? []).every((tag) =>
    tag.startsWith('!') ? !tags.includes(tag.slice(1)) : tags.includes(tag),
  );

/**
 * @param {import('vitest/node').TestModule} module
 * @param {readonly ReportedError[]} unhandled
 * @returns {import('./summary.mjs').FileResult}
 */
function describeFile(module, unhandled) {
  const { collectDuration, duration } = module.diagnostic();
  const hookErrors = [module, ...module.children.allSuites()].flatMap((suite) => suite.errors());
  const tests = [...module.children.allTests()].filter(matchesTagFilters).map((test) => {
    const { state, errors = [] } = test.result();
    const isSkipped = state === 'pending' && isInSkippedSuite(test);
    return { name: test.fullName, state: isSkipped ? 'skipped' : state, errors: errors.map(describeError) };
  });
  const errors = [...hookErrors, ...unhandled].map(describeError);
  const unfinished = ['queued', 'pending'].includes(module.state()) || tests.some(({ state }) => state === 'pending');
  if (unfinished) errors.push('The file did not run to its end. Its process may have crashed.');
  return {
    path: relative(module.project.config.root, module.moduleId).replaceAll(sep, '/'),
    suite: module.project.name,
    durationMs: collectDuration + duration,
    tests,
    errors,
  };
}

export default class ResultFileReporter {
  /** @type {NonNullable<import('vitest/node').Reporter['onTestRunEnd']>} */
  onTestRunEnd = (modules, unhandled) => {
    const file = process.env['ZOOSCOPE_TEST_REPORT'];
    if (file === undefined) return;
    /** @param {(typeof unhandled)[number]} error */
    const findSource = (error) => modules.find(({ moduleId }) => moduleId === error['VITEST_TEST_PATH']);
    /** @param {import('vitest/node').TestModule | undefined} module */
    const errorsFrom = (module) => unhandled.filter((error) => findSource(error) === module);
    /** @type {import('./summary.mjs').RunResult} */
    const result = {
      files: modules.map((module) => describeFile(module, errorsFrom(module))),
      errors: errorsFrom(undefined).map(describeError),
    };
    writeFileSync(file, JSON.stringify(result));
  };
}
