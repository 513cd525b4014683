/** Describes a filter's preview. It is separate from the matcher, because the window loads it at every start. */

import { joinMessages, type KeyedMessage } from '../base/keyed-message.ts';
import { filterMessages } from '../messages/filter.ts';
import { escapeForDisplay } from '../model/display-escape.ts';
import type { FilterPreview } from './preview.ts';

/** Returns the lines of a preview. A search has no samples of selected znodes, because the user selects those. */
export function describeFilterPreview(
  { times, selected, kept, unusedExclusions, belowExcluded, suggestedCondition }: FilterPreview,
  source: 'deletion' | 'search',
  formatTime: (atMs: number) => string,
): { readonly notes: KeyedMessage[]; readonly warnings: KeyedMessage[] } {
  const list = (key: 'selected' | 'kept' | 'unmatched' | 'belowExcluded', paths: string[]): KeyedMessage[] =>
    paths.length === 0 ? [] : [filterMessages[key]({ paths: joinMessages('list', paths.map(escapeForDisplay)) })];
  const keepsNothing = source === 'deletion' && selected.length > 0 && kept.length === 0;
  return {
    notes: [
      ...times.map(({ condition, field, before, atMs }) =>
        filterMessages[`${field}${before ? 'Before' : 'After'}`]({ condition, time: formatTime(atMs) }),
      ),
      ...(source === 'search' ? list('unmatched', kept) : [...list('selected', selected), ...list('kept', kept)]),
    ],
    warnings: [
      ...(keepsNothing ? [filterMessages.keptNone()] : []),
      ...unusedExclusions.map((condition) => filterMessages.unusedExclusion({ condition })),
      ...list('belowExcluded', belowExcluded),
      ...(suggestedCondition === undefined ? [] : [filterMessages.useLike({ condition: suggestedCondition })]),
    ],
  };
}
