/**
 * Tab types a tab in an editor, so the keyboard needs another way out: Escape, then Tab or Shift+Tab.
 * Any other key, a click and leaving end that again.
 */

import type { editor } from 'monaco-editor/editor';

/** `typing`: the keyboard brought the focus here. `leaving`: Escape was pressed, and Tab leaves. */
export type KeyboardState = 'away' | 'typing' | 'leaving';

const KEEPS_LEAVING: ReadonlySet<string> = new Set(['Escape', 'Tab', 'Shift']);

/** @param host the element around the editor */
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
