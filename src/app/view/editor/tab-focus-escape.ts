/**
 * Lets keyboard users leave the editor, where Tab normally inserts a tab character. After Escape, Tab or Shift+Tab
 * moves the focus. Any other key, a click or a loss of focus restores the normal behaviour.
 */

import type { editor } from 'monaco-editor/editor';

/**
 * The keyboard state of an editor. `away` means that the editor has lost focus, `typing` that it was focused with the
 * keyboard, and `leaving` that Escape was pressed, so Tab now moves the focus.
 */
export type EditorKeyboardState = 'away' | 'typing' | 'leaving';

const TAB_FOCUS_MODE_KEYS: ReadonlySet<string> = new Set(['Escape', 'Tab', 'Shift']);

/**
 * Lets the user leave a Monaco editor by pressing Escape and then Tab.
 *
 * @param host The element that contains the editor.
 */
export function enableTabFocusEscape(
  codeEditor: editor.IStandaloneCodeEditor,
  host: HTMLElement,
  onStateChange: (state: EditorKeyboardState) => void,
): void {
  let pointer = false;
  let leaving = false;
  const setLeaving = (next: boolean): void => {
    if (next === leaving) return;
    leaving = next;
    codeEditor.updateOptions({ tabFocusMode: next });
    onStateChange(next ? 'leaving' : 'typing');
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
      else if (!TAB_FOCUS_MODE_KEYS.has(key)) setLeaving(false);
    },
    { capture: true },
  );
  codeEditor.onDidFocusEditorText(() => {
    if (!pointer) onStateChange('typing');
  });
  codeEditor.onDidBlurEditorText(() => {
    setLeaving(false);
    pointer = false;
    onStateChange('away');
  });
}
