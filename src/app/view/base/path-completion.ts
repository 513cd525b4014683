/** Autocompletion for the path bar. */

import { readVisible } from '../../../core/model/visible-text.ts';
import { joinPath, pathProblem } from '../../../core/model/zpath.ts';
import { nameFilter } from './tree/name-filter.ts';

/** The znode whose children are suggested, and the typed start of the child's name. */
export interface CompletionQuery {
  readonly parent: string;
  readonly prefix: string;
}

/** Splits typed text into a parent path and a name prefix. Returns null if the text cannot be completed. */
export function completionQuery(typed: string): CompletionQuery | null {
  if (!typed.startsWith('/') || typed.startsWith('//')) return null;
  const path = readVisible(typed);
  const slash = path.lastIndexOf('/');
  const parent = slash === 0 ? '/' : path.slice(0, slash);
  return pathProblem(parent) === null ? { parent, prefix: path.slice(slash + 1) } : null;
}

/**
 * Returns the suggested paths. Names that start with the prefix come first, followed by names that contain it. Each
 * group keeps the given order.
 *
 * @param names The sorted names of the parent's children.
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

/**
 * Normalizes a typed or pasted path. Trims whitespace, removes repeated and trailing slashes, adds a missing leading
 * slash, and decodes the escapes that the UI uses for invisible characters.
 */
export function tidyPath(typed: string): string {
  const path = typed.trim().replace(/\/{2,}/g, '/');
  const rooted = path.startsWith('/') ? path : `/${path}`;
  return readVisible(rooted.length > 1 && rooted.endsWith('/') ? rooted.slice(0, -1) : rooted);
}
