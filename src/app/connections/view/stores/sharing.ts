/** Holds the saved connections that the owner shares with viewers. */

import { defineStore } from 'pinia';
import { computed, shallowRef, watch } from 'vue';
import { isViewer } from '#app/shared/view/base/viewer.ts';
import { useText } from '#app/shared/view/i18n/use-text.ts';
import { useAppStore } from '#app/shared/view/stores/app.ts';
import { getBackend } from '#app/shared/view/stores/backend.ts';
import { useToastsStore } from '#app/shared/view/stores/toasts.ts';

export const useSharingStore = defineStore('sharing', () => {
  const app = useAppStore();
  const profileIds = shallowRef<readonly string[]>([]);
  const isAvailable = computed(() => app.info?.hasViewers === true && !isViewer());
  const show = (ids: readonly string[]): void => void (profileIds.value = ids);
  const showError = (error: unknown): void => useToastsStore().showError(useText().t('start.sharing.failed'), error);

  getBackend().on('sharing.changed', show);
  watch(
    () => isAvailable.value && app.link.kind === 'open',
    (canLoad) => canLoad && void getBackend().call('sharing.list', {}).then(show, showError),
    { immediate: true },
  );
  const set = (profileId: string, isShared: boolean): void =>
    void getBackend().call('sharing.set', { profileId, isShared }).catch(showError);
  /** A run without viewers, such as the desktop app's, can change a connection that a later run shares. */
  function loadStoredChoice(): void {
    if (!isAvailable.value && !isViewer())
      void getBackend()
        .call('sharing.list', {})
        .then(show, () => undefined);
  }
  return { profileIds, isAvailable, set, loadStoredChoice };
});
