/** Suggests completions for a znode path from the children of the typed parent. */

import { onBeforeUnmount, ref, shallowRef, watch, type Ref } from 'vue';
import { parsePathCompletionQuery, getPathCompletions } from './path-completion.ts';
import { useFormat } from '#app/shared/view/i18n/use-format.ts';
import { useText } from '#app/shared/view/i18n/use-text.ts';
import { usePathCompletionStore } from '../stores/path-completion.ts';

const MAX_SUGGESTIONS = 200;
const DEBOUNCE_MS = 60;

export interface PathCompletion {
  /** The suggested paths. */
  readonly completedPaths: Ref<readonly string[]>;
  /** A message to show instead of suggestions, or null. */
  readonly note: Ref<string | null>;
  readonly busy: Ref<boolean>;
}

/**
 * Updates the suggestions as the user types, while `active` is true.
 *
 * @param inputText The text of the field.
 */
export function usePathCompletion(
  connectionId: () => string | null,
  inputText: Ref<string>,
  active: Ref<boolean>,
): PathCompletion {
  const paths = usePathCompletionStore();
  const { t } = useText();
  const { number } = useFormat();
  const completedPaths = shallowRef<readonly string[]>([]);
  const note = ref<string | null>(null);
  const busy = ref<boolean>(false);
  let activeController: AbortController | null = null;
  let timer: ReturnType<typeof setTimeout> | undefined;

  const show = (list: readonly string[], message: string | null): void => {
    busy.value = false;
    completedPaths.value = list;
    note.value = message;
  };

  async function loadSuggestions(): Promise<void> {
    activeController?.abort();
    const query = parsePathCompletionQuery(inputText.value.trim());
    const id = connectionId();
    if (query === null || id === null) return show([], null);
    const controller = new AbortController();
    activeController = controller;
    busy.value = true;
    const listing = await paths.getChildNames(id, query.parent, controller.signal);
    if (activeController !== controller) return undefined;
    if (listing.kind === 'wide') return show([], t('workbench.wideCompletions', { count: number(listing.count) }));
    if (listing.kind === 'failed') return show([], t('workbench.completionFailed', { path: query.parent }));
    const list = getPathCompletions(listing.names, query, MAX_SUGGESTIONS);
    const noMatchText =
      listing.names.length > 0 && query.prefix !== '' ? t('workbench.noCompletions', { path: query.parent }) : null;
    return show(list, list.length === 0 ? noMatchText : null);
  }

  watch([inputText, active], ([, isActive]) => {
    clearTimeout(timer);
    if (isActive) timer = setTimeout(() => void loadSuggestions(), DEBOUNCE_MS);
    else show([], null);
  });
  onBeforeUnmount(() => {
    clearTimeout(timer);
    activeController?.abort();
  });
  return { completedPaths, note, busy };
}
