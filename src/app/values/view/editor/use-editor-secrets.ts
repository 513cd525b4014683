/** Hides the secrets that are entered in an editor, and describes its masks. */

import { useEventListener } from '@vueuse/core';
import type { editor } from 'monaco-editor/editor';
import { shallowRef, watch, type Ref } from 'vue';
import { findPlaceholders, type HiddenSecrets } from '../secret-placeholders.ts';
import type { DocumentModel } from './editor-models.ts';
import { copyHiddenText, hideExposedSecrets, showRealLineNumbers, toRealLine } from './secret-masks.ts';

export type Masking = 'none' | 'parts' | 'whole';

interface EditorSecretsDeps {
  readonly host: Readonly<Ref<HTMLElement | null>>;
  readonly getAttached: () => { readonly state: DocumentModel; readonly masking: Masking } | null;
  readonly getHidden: () => HiddenSecrets | null;
  /** Makes a change to the model that is not reported as an edit. */
  readonly changeSilently: (change: () => void) => void;
}

/**
 * A typed secret stays readable, so that the user can check it, until the cursor leaves its line, the editor loses the
 * focus or the value is saved. A pasted one is hidden before it is painted.
 */
export function useEditorSecrets({ host, getAttached, getHidden, changeSilently }: EditorSecretsDeps) {
  /** The real number of the cursor's line if it has a mask. A screen reader cannot pronounce the placeholder. */
  const maskedLine = shallowRef<number | null>(null);
  let mayBeExposed = false;

  function restore(shown: string): string {
    const state = getAttached()?.state;
    return state?.secrets.restore(shown, state.model.getEOL()) ?? shown;
  }

  function hide(cursors: Parameters<typeof hideExposedSecrets>[2] = []): void {
    const attached = getAttached();
    if (attached === null || attached.masking === 'none' || !mayBeExposed) return;
    changeSilently(() => (mayBeExposed = hideExposedSecrets(attached.state, attached.masking === 'whole', cursors)));
  }

  function observe(codeEditor: editor.ICodeEditor): void {
    function describeLine(): void {
      const state = getAttached()?.state;
      const line = codeEditor.getPosition()?.lineNumber;
      const canHaveMask = state && line && state.secrets.size > 0 && codeEditor.hasTextFocus();
      const hasMask = canHaveMask && findPlaceholders(state.model.getLineContent(line)).length > 0;
      maskedLine.value = hasMask ? toRealLine(state, line) : null;
    }
    let previousLine = 0;
    showRealLineNumbers(codeEditor, () => getAttached()?.state.secrets);
    codeEditor.onDidBlurEditorWidget(() => hide());
    codeEditor.onDidPaste(() => hide());
    codeEditor.onDidFocusEditorText(describeLine);
    codeEditor.onDidBlurEditorText(describeLine);
    codeEditor.onDidChangeCursorPosition(({ position: { lineNumber } }) => {
      // Monaco must finish the command that has moved the cursor first.
      if (lineNumber !== previousLine) queueMicrotask(() => hide(codeEditor.getSelections() ?? []));
      previousLine = lineNumber;
      describeLine();
    });
  }

  watch(
    () => getHidden()?.stored !== undefined,
    (isEdited) => isEdited || hide(),
    { flush: 'post' },
  );
  useEventListener(host, ['copy', 'cut'], (event: ClipboardEvent) => void copyHiddenText(event, restore));

  return { maskedLine, restore, observe, hide: () => hide(), onEdit: () => void (mayBeExposed = true) };
}
