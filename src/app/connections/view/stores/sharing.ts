/** Holds the saved connections that the owner shares with viewers. */

import { defineStore } from 'pinia';
import { computed, shallowRef, watch } from 'vue';
import { isViewer } from '#app/shared/view/base/viewer.ts';
import { useText } from '#app/shared/view/i18n/use-text.ts';
import { useAppStore } from '#app/shared/view/stores/app.ts';
import { getBackend } from '#app/shared/view/stores/backend.ts';
import { useToastsStore } from '#app/shared/view/stores/toasts.ts';
import type { ViewerReadPause } from '../../contract/sharing.ts';

export const useSharingStore = defineStore('sharing', () => {
  const app = useAppStore();
  const profileIds = shallowRef<readonly string[]>([]);
  const readPauses = shallowRef<readonly ViewerReadPause[]>([]);
  const isAvailable = computed(() => app.info?.hasViewers === true && !isViewer());
  const show = (ids: readonly string[]): void => void (profileIds.value = ids);
  const showPauses = (pauses: readonly ViewerReadPause[]): void => void (readPauses.value = pauses);
  const showError = (error: unknown): void => useToastsStore().showError(useText().t('start.sharing.failed'), error);

  function load(): void {
    void getBackend().call('sharing.list', {}).then(show, showError);
    void getBackend().call('sharing.listReadPauses', {}).then(showPauses, showError);
  }

  getBackend().on('sharing.changed', show);
  getBackend().on('sharing.readPausesChanged', showPauses);
  watch(
    () => isAvailable.value && app.link.kind === 'open',
    (canLoad) => canLoad && load(),
    { immediate: true },
  );
  const set = (profileId: string, isShared: boolean): void =>
    void getBackend().call('sharing.set', { profileId, isShared }).catch(showError);
  const resumeLargeReads = (profileId: string): void =>
    void getBackend()
      .call('sharing.resumeLargeReads', { profileId })
      .catch((error: unknown) => useToastsStore().showError(useText().t('workbench.largeReads.resumeFailed'), error));
  /** A run without viewers, such as the desktop app's, can change a connection that a later run shares. */
  function loadStoredChoice(): void {
    if (!isAvailable.value && !isViewer())
      void getBackend()
        .call('sharing.list', {})
        .then(show, () => undefined);
  }
  return { profileIds, readPauses, isAvailable, set, resumeLargeReads, loadStoredChoice };
});
