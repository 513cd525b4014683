/** Refuses a configuration file with keys that cannot be stored, unless the job excludes them. */

import { configFileMessages } from '../../messages/config-file.ts';
import { getRelativeParent } from '../../model/relative-path.ts';
import { escapeGlob, type JobExclusions } from '../exclusions.ts';
import { createBadExportError } from '../format/layout.ts';
import type { NodeRecord } from '../record.ts';
import { toPropertyName } from './keys.ts';
import { findEnclosingList } from './lists.ts';

const MAX_PATTERNS = 20;

function suggestPattern(path: string, lists: ReadonlySet<string>): string {
  // Spring cannot bind a list with a gap, so the pattern covers the whole list.
  const list = findEnclosingList(toPropertyName(path), lists);
  if (list !== undefined) return `"/${escapeGlob(path.slice(0, list.length + 1))}*"`;
  return `"/${escapeGlob(/^.*?%2F[^/]*/.exec(path)?.[0] ?? path)}"`;
}

function listWithAncestors(path: string): string[] {
  const paths: string[] = [];
  for (let at: string | null = path; at; at = getRelativeParent(at)) paths.push(at);
  return paths;
}

/**
 * @param keys The keys at their final paths, relative to the job's root.
 * @throws UsageError BadExport with the patterns that would exclude the keys.
 */
export function assertUnusableKeysExcluded(
  exclusions: JobExclusions,
  keys: readonly NodeRecord[],
  lists: ReadonlySet<string>,
): void {
  const included = keys.filter(({ path, keyProblem }) => keyProblem !== undefined && !exclusions.has(path));
  const problem = included[0]?.keyProblem;
  if (problem === undefined) return;
  const all = [...new Set(included.map(({ path }) => suggestPattern(path, lists)))];
  const patterns = all.slice(0, MAX_PATTERNS).join(' ') + (all.length > MAX_PATTERNS ? ' …' : '');
  throw createBadExportError(0, configFileMessages.excludeKeys({ problem, n: included.length, patterns }));
}

/**
 * An application would read a new parent without children as an empty property, so the parents of these keys are
 * excluded too, unless one of the `kept` paths needs them.
 */
export function excludeChildlessParents(
  exclusions: JobExclusions,
  keys: readonly string[],
  kept: readonly string[],
): void {
  const needed = new Set(kept.flatMap(listWithAncestors));
  const childless = new Set(keys.flatMap(listWithAncestors).filter((path) => !needed.has(path)));
  if (childless.size > 0) exclusions.add((path) => listWithAncestors(path).some((each) => childless.has(each)));
}
