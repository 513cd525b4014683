/** Suggests completions for a znode path from the children of the typed parent. */

import { useTimeoutFn } from '@vueuse/core';
import { computed, watch, type Ref } from 'vue';
import { parsePathCompletionQuery, getPathCompletions } from './path-completion.ts';
import { useRequest } from '#app/shared/view/base/use-request.ts';
import { useFormat } from '#app/shared/view/i18n/use-format.ts';
import { useText } from '#app/shared/view/i18n/use-text.ts';
import { usePathCompletionStore } from '../stores/path-completion.ts';

const MAX_SUGGESTIONS = 200;
const DEBOUNCE_MS = 60;

interface Suggestions {
  readonly paths: readonly string[];
  /** A message to show instead of paths, or null. */
  readonly note: string | null;
}

const NO_SUGGESTIONS: Suggestions = { paths: [], note: null };

/**
 * Updates the suggestions as the user types, while `active` is true.
 *
 * @param inputText The text of the field.
 */
export function usePathCompletion(connectionId: () => string | null, inputText: Ref<string>, active: Ref<boolean>) {
  const paths = usePathCompletionStore();
  const { t } = useText();
  const { number } = useFormat();
  const { result, busy, load, clear } = useRequest<Suggestions>();

  async function findSuggestions(signal: AbortSignal): Promise<Suggestions> {
    const query = parsePathCompletionQuery(inputText.value.trim());
    const id = connectionId();
    if (query === null || id === null) return NO_SUGGESTIONS;
    const listing = await paths.getChildNames(id, query.parent, signal);
    if (listing.kind === 'wide')
      return { paths: [], note: t('workbench.wideCompletions', { count: number(listing.count) }) };
    if (listing.kind === 'failed') return { paths: [], note: t('workbench.completionFailed', { path: query.parent }) };
    const found = getPathCompletions(listing.names, query, MAX_SUGGESTIONS);
    const hasNoMatch = found.length === 0 && listing.names.length > 0 && query.prefix !== '';
    return { paths: found, note: hasNoMatch ? t('workbench.noCompletions', { path: query.parent }) : null };
  }

  const debounce = useTimeoutFn(() => void load(findSuggestions), DEBOUNCE_MS, { immediate: false });
  watch([inputText, active], ([, isActive]) => {
    if (isActive) return debounce.start();
    debounce.stop();
    clear();
  });
  return {
    completedPaths: computed(() => (result.value ?? NO_SUGGESTIONS).paths),
    note: computed(() => result.value?.note ?? null),
    busy,
  };
}
