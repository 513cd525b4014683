/** Relates the parts of a parsed filter to the text that the user wrote. */

import type { FilterCondition, NodeFilter } from './filter.ts';
import { parseFilter } from './parse-filter.ts';
import type { TextRange } from './text-pattern.ts';
import { tokenizeFilter, type FilterToken } from './tokenizer.ts';

export interface WrittenFilter<Node extends NodeFilter = NodeFilter> extends TextRange {
  readonly node: Node;
  /** The text of this part, without the parentheses around it. */
  readonly text: string;
  readonly tokens: readonly FilterToken[];
  /** The text of the preceding token, in lower case. */
  readonly precededBy: string;
  /** Whether the part is inside an odd number of `not` operators. */
  readonly isNegated: boolean;
  /** Whether the part names znodes to keep, with `not` or `!=`. A typo in it then selects more znodes. */
  readonly isExclusion: boolean;
}
export type WrittenCondition = WrittenFilter<FilterCondition>;

export const isWrittenCondition = (part: WrittenFilter): part is WrittenCondition => !('of' in part.node);

/** Lists the groups and conditions of a filter from left to right. An invalid or empty filter has none. */
export function listWrittenParts(text: string): WrittenFilter[] {
  const parsed = parseFilter(text);
  if (parsed.filter === null) return [];
  const all = tokenizeFilter(text);
  const visit = (node: NodeFilter, isNegated: boolean): WrittenFilter[] => {
    const range = parsed.ranges.get(node);
    if (range === undefined) return [];
    const { start, end } = range;
    const tokens = all.filter((token) => token.start >= start && token.end <= end);
    const differs = !('of' in node) && tokens.some((token) => token.kind === 'sign' && token.text === '!=');
    const precededBy = all.findLast((token) => token.end <= start)?.text.toLowerCase() ?? '';
    const isExclusion = isNegated !== differs;
    return [
      { node, start, end, text: text.slice(start, end), tokens, precededBy, isNegated, isExclusion },
      ...('of' in node ? node.of.flatMap((each) => visit(each, isNegated !== (node.on === 'not'))) : []),
    ];
  };
  return visit(parsed.filter, false);
}

export const listWrittenConditions = (text: string): WrittenCondition[] =>
  listWrittenParts(text).filter(isWrittenCondition);

/** Lists the conditions that keep znodes because of their name or path. */
export const listPathExclusions = (text: string): WrittenCondition[] =>
  listWrittenConditions(text).filter(
    ({ node, isExclusion }) => isExclusion && ['name', 'path', 'below'].includes(node.on),
  );
