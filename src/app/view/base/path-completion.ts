/** What the path bar offers while a path is being typed. */

import { readVisible } from '../../../core/model/visible-text.ts';
import { joinPath, pathProblem } from '../../../core/model/zpath.ts';
import { nameFilter } from './tree/name-filter.ts';

/** The node whose children are asked for, and what their names must begin with. */
export interface CompletionQuery {
  readonly parent: string;
  readonly prefix: string;
}

/** Splits what was typed; null when nothing can be offered for it. */
export function completionQuery(typed: string): CompletionQuery | null {
  if (!typed.startsWith('/') || typed.startsWith('//')) return null;
  const path = readVisible(typed);
  const slash = path.lastIndexOf('/');
  const parent = slash === 0 ? '/' : path.slice(0, slash);
  return pathProblem(parent) === null ? { parent, prefix: path.slice(slash + 1) } : null;
}

/**
 * The paths to offer: names that begin as typed first, then those that hold it, each in the order given.
 *
 * @param names of the parent's children, sorted
 */
export function completions(names: Iterable<string>, query: CompletionQuery, max: number): string[] {
  const wanted = query.prefix.toLowerCase();
  const fits = nameFilter(wanted);
  const first: string[] = [];
  const then: string[] = [];
  for (const name of names) {
    if (first.length >= max) break;
    if (name.toLowerCase().startsWith(wanted)) first.push(name);
    else if (then.length < max && fits(name)) then.push(name);
  }
  return [...first, ...then].slice(0, max).map((name) => joinPath(query.parent, name));
}

/** A typed or pasted path as it is meant: as it was shown, without blanks around it, a doubled or a trailing slash. */
export function tidyPath(typed: string): string {
  const path = typed.trim().replace(/\/{2,}/g, '/');
  const rooted = path.startsWith('/') ? path : `/${path}`;
  return readVisible(rooted.length > 1 && rooted.endsWith('/') ? rooted.slice(0, -1) : rooted);
}
