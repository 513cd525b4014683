/**
 * Lets keyboard users leave the editor, where Tab normally inserts a tab character. After Escape, Tab or Shift+Tab
 * moves the focus. Any other key, a click or a loss of focus restores the normal behaviour.
 */

import type { editor } from 'monaco-editor/editor';

/**
 * The keyboard state of an editor. `away` means that the editor has lost focus, `typing` that it was focused with the
 * keyboard, and `leaving` that Escape was pressed, so Tab now moves the focus.
 */
export type KeyboardState = 'away' | 'typing' | 'leaving';

const KEEPS_LEAVING: ReadonlySet<string> = new Set(['Escape', 'Tab', 'Shift']);

/** @param host The element that contains the editor. */
export function letTabLeave(
  made: editor.IStandaloneCodeEditor,
  host: HTMLElement,
  tell: (state: KeyboardState) => void,
): void {
  let pointer = false;
  let leaving = false;
  const setLeaving = (next: boolean): void => {
    if (next === leaving) return;
    leaving = next;
    made.updateOptions({ tabFocusMode: next });
    tell(next ? 'leaving' : 'typing');
  };
  host.addEventListener(
    'pointerdown',
    () => {
      pointer = true;
      setLeaving(false);
    },
    { capture: true },
  );
  host.addEventListener(
    'keydown',
    ({ key }) => {
      pointer = false;
      if (key === 'Escape') setLeaving(true);
      else if (!KEEPS_LEAVING.has(key)) setLeaving(false);
    },
    { capture: true },
  );
  made.onDidFocusEditorText(() => {
    if (!pointer) tell('typing');
  });
  made.onDidBlurEditorText(() => {
    setLeaving(false);
    pointer = false;
    tell('away');
  });
}
