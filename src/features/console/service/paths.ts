/** Paths as they are typed. */

import { readVisible } from '../../../core/model/visible-text.ts';
import { pathProblem } from '../../../core/model/zpath.ts';
import { misuse } from './console-error.ts';

/** The absolute path for a typed one, as a file system's shell would find it. @throws ConsoleError */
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

/** The same for a node that is written. A name may not be empty there: `/app/$NAME` with nothing in NAME is not `/app`. */
export function resolveTarget(directory: string, typed: string): string {
  const rest = typed.startsWith('/') ? typed : `/${typed}`.replace(/^(?:\/\.\.?(?=\/|$))+/, '/x');
  const problem = pathProblem(typed === '' ? '' : readVisible(rest));
  if (problem !== null) throw misuse('badPath', { path: typed, problem });
  return resolvePath(directory, typed);
}
