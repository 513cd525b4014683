/** The command line and the output that the repository's checks have in common. */
import { join } from 'node:path';

/**
 * `--root DIR` or the repository this script is part of.
 * @returns {string}
 */
export function rootFromArguments() {
  const at = process.argv.indexOf('--root');
  return (at >= 0 ? process.argv[at + 1] : undefined) ?? join(import.meta.dirname, '..', '..');
}

/**
 * Prints problems and ends the process with 1, or says that all is well.
 * @param {string} check
 * @param {readonly string[]} problems
 * @param {string} wellSaid
 */
export function report(check, problems, wellSaid) {
  for (const problem of problems) console.error(problem);
  if (problems.length === 0) console.log(`${check}: ${wellSaid}`);
  else console.error(`${check}: ${problems.length} problem${problems.length === 1 ? '' : 's'}`);
  process.exitCode = problems.length === 0 ? 0 : 1;
}
