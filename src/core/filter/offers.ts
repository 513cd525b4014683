/** Provides autocompletion for filters, and suggests an alternative to a filter that has no matches. */

import { visible } from '../model/visible-text.ts';
import { conditionsOf, FILTER_KINDS, RIGHTS, WHENS, WORDS, type Filter } from './filter.ts';
import { rootOf } from './matcher.ts';
import { parseFilter } from './parse-filter.ts';
import type { Expected } from './problem.ts';
import { asToken, tokensOf } from './tokens.ts';

export interface Offers {
  /** The offset of the partial word that a completion replaces. */
  readonly start: number;
  readonly words: readonly string[];
  /** Whether a path is expected at the caret. The caller then suggests znode names from the tree. */
  readonly isPath: boolean;
}

const CHOICES: Readonly<Partial<Record<Expected, readonly string[]>>> = {
  condition: Object.keys(WORDS),
  bracket: Object.keys(WORDS),
  kind: FILTER_KINDS,
  when: WHENS,
  right: RIGHTS,
};

/**
 * Returns a filter that searches for the same text anywhere in a value. Returns null unless the given filter searches
 * only names or paths, or compares the whole value.
 */
export function widerFilter(filter: Filter): string | null {
  const [only, second] = conditionsOf(filter, true).filter(({ on }) => on !== 'below');
  if (
    only === undefined ||
    second !== undefined ||
    !('pattern' in only) ||
    only.pattern.how !== (only.on === 'value' ? 'equals' : 'contains')
  )
    return null;
  const root = rootOf(filter);
  return `${root === '/' ? '' : `below ${asToken(visible(root))} `}value ${asToken(only.pattern.text)}`;
}

/** @param typed The filter text up to the caret. */
export function offersFor(typed: string): Offers {
  const last = tokensOf(typed).at(-1);
  const start = last?.end === typed.length && last.kind !== 'sign' ? last.start : typed.length;
  const begun = typed.slice(start).toLowerCase();
  const { problem } = parseFilter(typed.slice(0, start));
  const expected = problem === null ? 'condition' : problem.start === start ? problem.expected : null;
  const words = (expected === null ? [] : (CHOICES[expected] ?? [])).filter(
    (word) => word.startsWith(begun) && word !== begun,
  );
  return { start, words, isPath: expected === 'path' };
}
