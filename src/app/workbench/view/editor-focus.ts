/**
 * Asks for the keyboard focus in the active tab. `window/view/use-editor-focus.ts` owns it and answers these requests.
 * Only the user's commands may ask, because a tab that appears by itself must not receive what the user is typing.
 */

import { nextTick, shallowRef, watch } from 'vue';
import { useDialogsStore } from '../../shared/view/stores/dialogs.ts';

export interface EditorFocusRequest {
  /** Whether to ignore the request if the user works elsewhere, such as in the tree. */
  readonly isOnlyKept?: boolean;
  /** Whether the tab shows the same text under another path, and so keeps its cursor. */
  readonly isRenamed?: boolean;
  /** Whether the user has asked for a view, which the result of an earlier command must not replace. */
  readonly isView?: boolean;
}

export const editorFocusRequest = shallowRef<EditorFocusRequest>({});

/** Call this directly after the change of tabs, before it is rendered. */
export const focusEditor = (request: EditorFocusRequest = {}): void => void (editorFocusRequest.value = { ...request });

export const keepEditorFocus = (): void => focusEditor({ isOnlyKept: true });

/** Set while a command is about to open another znode. The owner resets it when the active tab changes. */
export const pendingNavigation = shallowRef<symbol | null>(null);

/** Makes focus requests wait for the znode that a command will open. Call the result when the command has ended. */
export function beginNavigation(): () => void {
  const navigation = (pendingNavigation.value = Symbol('navigation'));
  return () => {
    if (pendingNavigation.value === navigation) pendingNavigation.value = null;
  };
}

/** Focuses the view that a command has just opened, without waiting for the znode of an earlier command. */
export function focusView(): void {
  pendingNavigation.value = null;
  focusEditor({ isView: true });
}

/** An input method reports its keys as `Process`, and AltGr is Ctrl+Alt. Of the shortcuts, only paste counts. */
const isTypingKey = ({ key, ctrlKey, metaKey, altKey }: KeyboardEvent): boolean =>
  (ctrlKey || metaKey) && !altKey ? key === 'v' : /^(.|Process|Backspace|Delete)$/.test(key);

let typedKeyCount = 0;
globalThis.addEventListener?.('keydown', (event) => isTypingKey(event) && typedKeyCount++, { capture: true });

/** Call this before a request. Its result says whether the user has typed since. */
export function trackTyping(): () => boolean {
  const countBefore = typedKeyCount;
  return () => typedKeyCount !== countBefore;
}

/**
 * Call this before a request. Its result says whether the user has since asked for a view or used a text field, so
 * that showing the reply would take their keys.
 *
 * @param scope Selects the fields that count. The default selects those of views, which opening a znode would hide.
 */
export function trackFocusChange(scope = '.view :not(.node-view *)'): () => boolean {
  const requestBefore = editorFocusRequest.value;
  const fieldBefore = globalThis.document?.activeElement;
  const hasTyped = trackTyping();
  return () => {
    if (editorFocusRequest.value !== requestBefore && editorFocusRequest.value.isView) return true;
    const field = globalThis.document?.activeElement;
    const isInUse = field !== fieldBefore || hasTyped();
    return isInUse && field?.matches(`${scope}:is(input, textarea, [role=textbox])`) === true;
  };
}

/**
 * Whether a view that has just loaded must leave the focus alone: the user is in the command box, or typed keys are
 * being held, which the view's `data-main-field` then receives.
 */
export const isTypingAhead = (): boolean =>
  document.activeElement?.matches('.type-ahead *, .navigation input') === true;

/** Whether a value editor has the keyboard focus. */
export const isEditingValue = (): boolean =>
  globalThis.document?.activeElement?.matches('.node-view [role=textbox]') === true;

/** Whether the user may be typing, so that a late result must not open a tab. A job's own dialog or review does not count. */
export const isInTextField = (): boolean =>
  globalThis.document?.activeElement?.matches(
    ':is(input, textarea, [role=textbox]):not([role$=dialog] *, .review *)',
  ) === true;

/** The connection whose tree is to get the focus as soon as it is shown. */
const treeFocusRequest = shallowRef<string | null>(null);

/** Focuses the tree of a connection that has just been shown, which may not be rendered yet. */
export const focusTreeOf = (connectionId: string): void => void (treeFocusRequest.value = connectionId);

/** Answers `focusTreeOf` for one tree. A request waits for a password dialog, and never takes the focus from typing. */
export function useTreeFocusRequest(connectionId: string, focus: () => void): void {
  const dialogs = useDialogsStore();
  function answer(): void {
    if (treeFocusRequest.value !== connectionId || dialogs.isAnyOpen) return;
    treeFocusRequest.value = null;
    if (!isInTextField() && !document.activeElement?.closest('[role=menu]')) focus();
  }
  watch([treeFocusRequest, () => dialogs.isAnyOpen], () => void nextTick(answer), { immediate: true, flush: 'post' });
}
