/** Provides autocompletion for filters, and suggests an alternative to a filter that has no matches. */

import { PERMISSIONS } from '../model/acl.ts';
import { escapeForDisplay } from '../model/display-escape.ts';
import {
  listFilterConditions,
  FILTER_NODE_KINDS,
  FILTER_TIME_OPERATORS,
  FILTER_KEYWORD_EXAMPLES,
  type NodeFilter,
} from './filter.ts';
import { getFilterRootPath } from './matcher.ts';
import { parseFilter } from './parse-filter.ts';
import type { ExpectedFilterToken } from './syntax-error.ts';
import { quoteFilterTextIfNeeded, tokenizeFilter } from './tokenizer.ts';

export interface FilterCompletions {
  /** The offset of the partial word that a completion replaces. */
  readonly start: number;
  readonly words: readonly string[];
  /** Whether a path is expected at the caret. The caller then suggests znode names from the tree. */
  readonly isPath: boolean;
}

const COMPLETIONS: Readonly<Partial<Record<ExpectedFilterToken, readonly string[]>>> = {
  condition: Object.keys(FILTER_KEYWORD_EXAMPLES),
  bracket: Object.keys(FILTER_KEYWORD_EXAMPLES),
  kind: FILTER_NODE_KINDS,
  when: FILTER_TIME_OPERATORS,
  right: PERMISSIONS.map(([name]) => name),
};

/** Returns the text of a condition that a search anywhere in the data would widen, or null for any other. */
function findTextToBroaden(condition: NodeFilter): string | null {
  if (!('pattern' in condition)) return null;
  return condition.pattern.how === (condition.on === 'value' ? 'equals' : 'contains') ? condition.pattern.text : null;
}

/**
 * Suggests a broader filter, which searches for the same texts anywhere in the znode data. Each condition of the given
 * filter must say that the name or path contains a text, or that the data equals it. Returns null for any other filter.
 */
export function suggestBroaderFilter(filter: NodeFilter): string | null {
  const conditions = listFilterConditions(filter, true).filter(({ on }) => on !== 'below');
  const texts = conditions.map(findTextToBroaden).filter((text) => text !== null);
  const areAllRequired = conditions.length === 1 || (filter.on === 'all' && filter.of.every((each) => !('of' in each)));
  if (texts.length === 0 || texts.length < conditions.length || !areAllRequired) return null;

  const root = getFilterRootPath(filter);
  const scope = root === '/' ? [] : [`below ${quoteFilterTextIfNeeded(escapeForDisplay(root))}`];
  return [...scope, ...texts.map((text) => `value ${quoteFilterTextIfNeeded(text)}`)].join(' ');
}

/** Matches alternatives, such as `{a,b}`, which only `like` interprets. */
const ALTERNATIVES = /\{[^{}]*,[^{}]*\}/;

/** Rewrites with `like` the first condition on a name or path whose alternatives are taken literally, if there is one. */
export function suggestGlobCondition(filter: NodeFilter): string | null {
  for (const each of listFilterConditions(filter, true)) {
    if (each.on === 'below' && ALTERNATIVES.test(each.path))
      return `path like ${quoteFilterTextIfNeeded(`${each.path}{,/**}`)}`;
    if (each.on !== 'name' && each.on !== 'path') continue;

    const { how, text } = each.pattern;
    if ((how === 'contains' || how === 'equals') && ALTERNATIVES.test(text))
      return `${each.on} like ${quoteFilterTextIfNeeded(text)}`;
  }
  return null;
}

/**
 * Returns the completions for the word at the caret.
 *
 * @param typed The filter text up to the caret.
 */
export function getFilterCompletions(typed: string): FilterCompletions {
  const last = tokenizeFilter(typed).at(-1);
  const start = last?.end === typed.length && last.kind !== 'sign' ? last.start : typed.length;
  const prefix = typed.slice(start).toLowerCase();
  const { problem } = parseFilter(typed.slice(0, start));
  const expected = problem === null ? 'condition' : problem.start === start ? problem.expected : null;
  const words = (expected === null ? [] : (COMPLETIONS[expected] ?? [])).filter(
    (word) => word.startsWith(prefix) && word !== prefix,
  );
  return { start, words, isPath: expected === 'path' };
}
