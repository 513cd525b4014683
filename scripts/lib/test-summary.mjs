/** Formats the timing and flaky-test sections that scripts/test.mjs prints above its final line. */
import { relative } from 'node:path';

/** @typedef {{ status: string, fullName: string, failureMessages?: string[] }} TestResult */
/**
 * One file in Vitest's JSON report.
 * @typedef {object} TestFile
 * @property {string} name
 * @property {string} status
 * @property {string} [message]
 * @property {number} startTime
 * @property {number} endTime
 * @property {TestResult[]} assertionResults
 */

const SLOWEST_FILES = 10;

/** @param {string} name @param {number} ms */
const formatRow = (name, ms) =>
  `${Math.round(ms / 1000)
    .toString()
    .padStart(6)} s  ${name}`;

/**
 * @param {string} root
 * @param {ReadonlyMap<string, number>} stageMs the wall time of each check and suite
 * @param {readonly TestFile[]} files
 * @returns {string[]}
 */
export function formatTimings(root, stageMs, files) {
  const slowest = files
    .map(({ name, startTime, endTime }) => ({ name: relative(root, name), ms: endTime - startTime }))
    .sort((a, b) => b.ms - a.ms)
    .slice(0, SLOWEST_FILES);
  return [
    'time per stage (lint, typecheck and sim run in parallel with the others):',
    ...[...stageMs].map(([name, ms]) => formatRow(name, ms)),
    'slowest files:',
    ...slowest.map(({ name, ms }) => formatRow(name, ms)),
  ];
}

/**
 * Lists the tests that failed in the first run and passed in the retry.
 * @param {string} root
 * @param {readonly TestFile[]} firstRun
 * @param {readonly TestFile[]} retry
 * @returns {string[]}
 */
export function findFlakyTests(root, firstRun, retry) {
  return firstRun.flatMap((file) => {
    const retried = retry.find(({ name }) => name === file.name);
    if (file.status !== 'failed' || retried === undefined) return [];
    const path = relative(root, file.name);
    const failed = file.assertionResults.filter(({ status }) => status === 'failed');
    // A file whose setup failed has no failed test to name.
    if (failed.length === 0) return retried.status === 'passed' ? [path] : [];
    const passed = retried.assertionResults.filter(({ status }) => status === 'passed');
    return failed
      .filter(({ fullName }) => passed.some((test) => test.fullName === fullName))
      .map(({ fullName }) => `${path} > ${fullName}`);
  });
}
