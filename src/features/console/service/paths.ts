/** Resolves the znode paths that the user types in the console. */

import { readVisible } from '../../../core/model/visible-text.ts';
import { pathProblem } from '../../../core/model/zpath.ts';
import { misuse } from './console-error.ts';

/**
 * Resolves a path against the current directory, with `.` and `..` as in a file system.
 *
 * @throws ConsoleError if the result is not a valid znode path.
 */
export function resolvePath(directory: string, typed: string): string {
  const names: string[] = [];
  for (const name of `${typed.startsWith('/') ? '' : directory}/${readVisible(typed)}`.split('/')) {
    if (name === '..') names.pop();
    else if (name !== '' && name !== '.') names.push(name);
  }
  const path = `/${names.join('/')}`;
  const problem = pathProblem(path);
  if (problem !== null) throw misuse('badPath', { path: typed, problem });
  return path;
}

/**
 * Resolves the path of a znode that will be written. Empty segments are rejected, so that `/app/$NAME` with an empty
 * NAME does not become `/app`.
 */
export function resolveTarget(directory: string, typed: string): string {
  const rest = typed.startsWith('/') ? typed : `/${typed}`.replace(/^(?:\/\.\.?(?=\/|$))+/, '/x');
  const problem = pathProblem(typed === '' ? '' : readVisible(rest));
  if (problem !== null) throw misuse('badPath', { path: typed, problem });
  return resolvePath(directory, typed);
}
