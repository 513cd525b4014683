import { HUGE_LIST_NOTICE_MS } from '#core/model/read-cost.ts';
import type { EventPayload } from '#app/shared/contract/contract.ts';
import { useText } from '#app/shared/view/i18n/use-text.ts';
import { getBackend } from '#app/shared/view/stores/backend.ts';
import { useToastsStore } from '#app/shared/view/stores/toasts.ts';

/** States the size of a huge child list, for as long as the user can still prevent its request. */
export function showHugeListNotice({ connectionId, notice }: EventPayload<'connections.hugeList'>): void {
  const { t, translateBackend } = useText();
  const toasts = useToastsStore();
  const run = (): void =>
    void getBackend()
      .call('connections.declineHugeLists', { connectionId })
      .catch(() => undefined);
  // A toast with a connection would be hidden while the user looks at another one.
  const id = toasts.showSticky(translateBackend(notice), { label: t('common.cancel'), run }, undefined, 'warning');
  setTimeout(() => toasts.dismiss(id), HUGE_LIST_NOTICE_MS);
}
