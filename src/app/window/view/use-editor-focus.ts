/**
 * Owns the keyboard focus of the editor area. A request waits until the active tab can take it, and what the user types
 * meanwhile is held. That input goes to the editor or field for which it was meant, or else back to the user.
 */

import { useMutationObserver } from '@vueuse/core';
import { computed, nextTick, shallowReactive, shallowRef, watch, type Ref } from 'vue';
import { useDialogsStore } from '../../shared/view/stores/dialogs.ts';
import { findMonacoEditor } from '../../values/view/editor/load-monaco.ts';
import { editorFocusRequest, pendingNavigation, type EditorFocusRequest } from '../../workbench/view/editor-focus.ts';
import { getActiveTab, toTabKey } from '../../workbench/view/editor-groups.ts';
import { useWorkbenchStore } from '../../workbench/view/stores/workbench.ts';
import {
  canReplayInField,
  findFocusTarget,
  getHeldText,
  isValueEditor,
  replayInField,
  replayInput,
  type HeldInput,
} from './editor-input.ts';

interface EditorFocusDeps {
  readonly area: Readonly<Ref<HTMLElement | null>>;
  readonly getGroup: () => HTMLElement | null;
  /** Receives the held text that no editor could take. */
  readonly onUndelivered: (text: string) => void;
}

class EditorFocus {
  /**
   * While `waiting`, `TypeAheadField` has the focus. It keeps it if the delivery has `failed`, because the user may
   * still be typing. While `onPanel`, a sub-tab has the focus until its list has loaded.
   */
  readonly state = shallowRef<'idle' | 'requested' | 'waiting' | 'failed' | 'onPanel'>('idle');
  readonly held = shallowReactive<HeldInput[]>([]);
  /** False while the page still shows the editor of the previous tab. */
  isTabRendered = true;
  readonly #deps: EditorFocusDeps;
  #isComposing = false;
  #restoreCursor: (() => void) | null = null;

  constructor(deps: EditorFocusDeps) {
    this.#deps = deps;
  }

  request({ isOnlyKept, isRenamed }: EditorFocusRequest): void {
    const { area, getGroup } = this.#deps;
    const { activeElement, body } = document;
    if (isOnlyKept && activeElement !== body && !area.value?.contains(activeElement)) return;
    if (this.state.value === 'failed') this.cancel();
    const viewState = isRenamed ? findMonacoEditor(getGroup())?.saveViewState() : null;
    if (viewState) this.#restoreCursor = () => findMonacoEditor(getGroup())?.restoreViewState(viewState);
    if (this.state.value !== 'waiting') this.state.value = 'requested';
    void nextTick(() => this.update());
  }

  /** Moving the focus would commit half of an input method's word, so the delivery waits for its end. */
  setComposing(isComposing: boolean): void {
    this.#isComposing = isComposing;
    if (!isComposing) setTimeout(() => this.update());
  }

  update(): void {
    const { state } = this;
    if (state.value === 'idle' || state.value === 'failed' || !this.isTabRendered) return;

    const group = this.#deps.getGroup();
    const hasLeftPanel = state.value === 'onPanel' && document.activeElement?.role !== 'tabpanel';
    if (!group?.isConnected || hasLeftPanel || useDialogsStore().isAnyOpen) return this.cancel();

    const target = pendingNavigation.value === null && !this.#isComposing ? findFocusTarget(group) : null;
    if (target === null) return void (state.value = 'waiting');
    // A filter that lacks some of its keys could still be valid, and match other znodes.
    if (target instanceof HTMLInputElement && !this.held.every(canReplayInField)) return void (state.value = 'failed');

    state.value = target.role === 'tabpanel' ? 'onPanel' : 'idle';
    this.#restoreCursor?.();
    this.#restoreCursor = null;
    target.focus({ preventScroll: true });
    void this.#replay(target);
  }

  /** Only microtasks separate the steps, so no newer key can overtake them. */
  async #replay(target: HTMLElement): Promise<void> {
    const request = editorFocusRequest.value;
    if (target instanceof HTMLInputElement) for (const input of this.held.splice(0)) replayInField(input);
    while (this.held.length > 0) {
      // In a list or a dialog, Enter and Delete would act on something that the user has not seen.
      if (!isValueEditor(target) || document.activeElement !== target || useDialogsStore().isAnyOpen)
        return this.#returnHeldInput();
      replayInput(target, this.held.shift() as HeldInput);
      // The key has switched tabs, and the rest is for the next editor.
      if (editorFocusRequest.value !== request) return;
      await nextTick();
    }
  }

  /** A dialog returns the focus to the control that opened it, which may be gone or disabled by then. */
  recoverAfterDialog(): void {
    const group = this.#deps.getGroup();
    if (group === null || document.activeElement !== document.body || pendingNavigation.value !== null) return;
    const target = useDialogsStore().isAnyOpen ? null : findFocusTarget(group);
    if (target?.closest('.node-view')) target.focus({ preventScroll: true });
  }

  #returnHeldInput(): void {
    const text = getHeldText(this.held.splice(0));
    if (text.trim() !== '') this.#deps.onUndelivered(text);
  }

  cancel(): void {
    if (this.state.value === 'idle') return;
    this.state.value = 'idle';
    this.#isComposing = false;
    this.#restoreCursor = null;
    this.#returnHeldInput();
  }
}

export function useEditorFocus(deps: EditorFocusDeps): EditorFocus {
  const workbench = useWorkbenchStore();
  const focus = new EditorFocus(deps);
  const activeKey = computed(() => {
    const tab = getActiveTab(workbench.groups, workbench.groups.focus);
    return tab && toTabKey(tab);
  });
  let keyBeforeNavigation: string | null = null;
  const tabChanges = shallowRef<number>(0);

  function onTabRendered(): void {
    focus.isTabRendered = true;
    void nextTick(() => focus.update());
  }

  function onTabChange(): void {
    focus.isTabRendered = false;
    tabChanges.value++;
    if (pendingNavigation.value === null || focus.state.value === 'failed') focus.cancel();
    pendingNavigation.value = null;
  }

  /** A command that opened nothing has failed. The rest of the user's typing must not go to the previous znode either. */
  function onNavigationChange(navigation: symbol | null): void {
    if (navigation !== null) return void (keyBeforeNavigation = activeKey.value);
    if (focus.state.value === 'idle' || focus.state.value === 'onPanel') return;
    if (activeKey.value !== keyBeforeNavigation) return;
    if (useDialogsStore().isAnyOpen) focus.cancel();
    else focus.state.value = 'failed';
  }

  // A dialog returns the focus to where it was, and `TypeAheadField` would be gone by then.
  watch(
    () => useDialogsStore().isAnyOpen,
    (isOpen) => isOpen && focus.state.value === 'failed' && deps.getGroup()?.focus(),
    { flush: 'sync' },
  );
  watch(
    () => useDialogsStore().isAnyOpen,
    (isOpen) => isOpen || setTimeout(() => focus.recoverAfterDialog()),
    { flush: 'post' },
  );
  watch(editorFocusRequest, (request) => focus.request(request), { flush: 'sync' });
  watch(activeKey, onTabChange, { flush: 'sync' });
  watch(tabChanges, onTabRendered, { flush: 'post' });
  watch(pendingNavigation, onNavigationChange, { flush: 'sync' });
  useMutationObserver(
    () => (focus.state.value === 'idle' ? null : deps.area.value),
    () => focus.update(),
    { subtree: true, childList: true, attributeFilter: ['data-loading', 'aria-busy'] },
  );
  return focus;
}
