/** Saves the edited sub-tabs of a znode one by one, with their usual reviews, and then closes its tab. */

import { nextTick, onScopeDispose, shallowRef, watch, type Ref } from 'vue';
import { useText } from '../../shared/view/i18n/use-text.ts';
import { useToastsStore } from '../../shared/view/stores/toasts.ts';
import { useWorkbenchStore } from '../../workbench/view/stores/workbench.ts';
import type { NodeSaveAction } from '../../znodes/view/node-save-action.ts';
import { saveAndCloseRequest, type NodeViewTab } from './node-tabs.ts';

interface SaveAndCloseOptions {
  readonly editedTabs: Readonly<Ref<readonly NodeViewTab[]>>;
  readonly activeTab: Readonly<Ref<NodeViewTab>>;
  readonly saveAction: Readonly<Ref<NodeSaveAction | null>>;
  readonly showEdits: (tab: NodeViewTab) => void;
  readonly isShown: Readonly<Ref<boolean>>;
}

export function useSaveAndClose(
  connectionId: string,
  path: string,
  { editedTabs, activeTab, saveAction, showEdits, isShown }: SaveAndCloseOptions,
): void {
  const { t } = useText();
  const toasts = useToastsStore();
  const workbench = useWorkbenchStore();
  const isDisposed = shallowRef(false);
  onScopeDispose(() => (isDisposed.value = true));

  /** Resolves with the sub-tab's action when it is idle, or with null if the user has left the sub-tab. */
  async function waitUntilIdle(tab: NodeViewTab): Promise<NodeSaveAction | null> {
    const hasLeft = (): boolean => isDisposed.value || !isShown.value || activeTab.value !== tab;
    const isDone = (): boolean =>
      hasLeft() || (saveAction.value?.isSaving() === false && !saveAction.value.isWaiting());
    await nextTick();
    if (!isDone()) await new Promise((resolve) => watch(isDone, resolve, { once: true, flush: 'post' }));
    await nextTick();
    return hasLeft() ? null : saveAction.value;
  }

  async function saveAndClose(): Promise<void> {
    // The ACL comes last, because it may remove the permission for the other writes.
    for (const tab of editedTabs.value) {
      showEdits(tab);
      const action = await waitUntilIdle(tab);
      if (action === null) return;
      if (!editedTabs.value.includes(tab)) continue;
      if (!action.canSave()) return void toasts.show(t('workbench.cannotSaveNow'), 'info', undefined, connectionId);
      action.save();
      if ((await waitUntilIdle(tab)) === null || editedTabs.value.includes(tab)) return;
    }
    if (editedTabs.value.length === 0) workbench.closeTab(connectionId, path);
  }

  watch(
    [saveAndCloseRequest, isShown],
    ([request, shown]) => {
      if (!shown || request?.connectionId !== connectionId || request.path !== path) return;
      saveAndCloseRequest.value = null;
      void saveAndClose();
    },
    { immediate: true },
  );
}
