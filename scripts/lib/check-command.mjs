/** Argument parsing and output that the repository's check scripts share. */
import { join } from 'node:path';

/**
 * Returns the value of `--root DIR`, or else the root of the repository that contains this script.
 * @returns {string}
 */
export function getRepositoryRootFromArgs() {
  const index = process.argv.indexOf('--root');
  return (index >= 0 ? process.argv[index + 1] : undefined) ?? join(import.meta.dirname, '..', '..');
}

/**
 * Prints the problems and sets the exit code to 1, or prints the success message if there are none.
 * @param {string} check
 * @param {readonly string[]} problems
 * @param {string} successMessage
 */
export function reportCheckResult(check, problems, successMessage) {
  for (const problem of problems) console.error(problem);
  if (problems.length === 0) console.log(`${check}: ${successMessage}`);
  else console.error(`${check}: ${problems.length} problem${problems.length === 1 ? '' : 's'}`);
  process.exitCode = problems.length === 0 ? 0 : 1;
}
