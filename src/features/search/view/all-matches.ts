/** Makes the actions on all matches of a search wait for its end, and says what those matches may lack. */

import { onDeactivated, shallowRef, watch } from 'vue';
import { useText } from '#app/shared/view/i18n/use-text.ts';
import { useDialogsStore } from '#app/shared/view/stores/dialogs.ts';
import { formatScanProgress, listSkippedZnodes } from './scan-progress-text.ts';
import type { SearchViewState } from './store.ts';

/** Returns a warning if the hits may not be all matches of the filter. */
export function describeMissingMatches({ walk: { state }, hits }: SearchViewState): string | undefined {
  const { t, count } = useText();
  const { found, unreadable, unlistedPath } = state.counts;
  const reasons = [
    ...(state.phase === 'done' ? [] : [formatScanProgress(state)]),
    ...(found > hits.length ? [count('search.more', hits.length)] : []),
    ...(unreadable > 0 ? [count('search.walk.unreadable', unreadable)] : []),
    ...listSkippedZnodes(state.counts).map(({ cause, count: total }) => count(`search.walk.${cause}`, total)),
    ...(unlistedPath === undefined ? [] : [t('search.walk.unlisted')]),
  ];
  return reasons.length === 0 ? undefined : t('search.incomplete', { reasons: reasons.join(t('common.sentences')) });
}

interface WaitingAction {
  readonly label: string;
  readonly run: () => void;
}

/** A waiting action is dropped if the search does not finish, or if the user has turned to something else. */
export function useActionAfterSearch({ walk }: SearchViewState) {
  const dialogs = useDialogsStore();
  const waiting = shallowRef<WaitingAction | null>(null);
  const cancel = (): void => void (waiting.value = null);

  function request(label: string, run: () => void): void {
    if (walk.isActive) waiting.value = { label, run };
    else run();
  }

  watch(
    () => walk.isActive,
    () => {
      const action = waiting.value;
      if (walk.isActive || action === null) return;
      cancel();
      if (walk.state.phase === 'done' && dialogs.current === null) action.run();
    },
  );
  onDeactivated(cancel);

  return { waiting, request, cancel };
}
