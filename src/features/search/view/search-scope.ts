/**
 * The choice between names and data in the Search view. It only writes keywords into the filter, so a filter means the
 * same in recent searches, in a deletion and on the command line.
 */

import { computed } from 'vue';
import { useText } from '#app/shared/view/i18n/use-text.ts';
import { listWrittenConditions, type WrittenCondition } from '#core/filter/written-filter.ts';
import type { SearchViewState } from './store.ts';

type SearchScope = SearchViewState['scope'];

const hasKeyword = ({ node, tokens: [first, second] }: WrittenCondition): boolean =>
  second !== undefined && first?.text.toLowerCase() === node.on;
const isBareText = (condition: WrittenCondition): boolean => 'pattern' in condition.node && !hasKeyword(condition);

/** Gives the selected conditions the keyword of a scope. An invalid filter stays as it is. */
const setKeywords = (text: string, scope: SearchScope, selects: (condition: WrittenCondition) => boolean): string =>
  listWrittenConditions(text)
    .filter(selects)
    .reduceRight((result, condition) => {
      const rest = hasKeyword(condition) ? result.slice(condition.tokens[0]?.end) : ` ${result.slice(condition.start)}`;
      return result.slice(0, condition.start) + scope + rest;
    }, text);

export function useSearchScope(search: SearchViewState) {
  const { t } = useText();
  const filterText = computed(() =>
    search.scope === 'value' ? setKeywords(search.typed, 'value', isBareText) : search.typed,
  );
  /** A typed keyword overrules the choice, so the switch always shows what is searched. */
  const scope = computed<SearchScope>({
    get() {
      const subjects = listWrittenConditions(filterText.value).map(({ node }) => node.on);
      if (subjects.includes('value') || subjects.includes('field')) return 'value';
      return subjects.includes('name') ? 'name' : search.scope;
    },
    set(next) {
      const other = next === 'name' ? 'value' : 'name';
      search.typed = setKeywords(search.typed, next, (each) => each.node.on === other && hasKeyword(each));
      search.scope = next;
    },
  });
  const options = computed(() =>
    (['name', 'value'] as const).map((value) => ({ value, label: t(`search.scope.${value}`) })),
  );
  return { filterText, scope, options };
}
