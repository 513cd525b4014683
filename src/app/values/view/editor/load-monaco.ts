/** Loads Monaco once, when the first editor is shown, and keeps its messages in the language of the UI. */

import { shallowRef, watch, type ShallowRef } from 'vue';
import { activeLanguage, getLanguageInfo } from '#app/shared/view/i18n/i18n.ts';
import type { Monaco } from './monaco-type.ts';
import { getDesignTokenValue } from '#app/shared/view/theme/theme.ts';
import { syncMonacoTheme } from './monaco-theme.ts';

let loading: Promise<Monaco> | null = null;
let loadedMonaco: Monaco | null = null;

/** Returns the editor inside an element, without loading Monaco. */
export const findMonacoEditor = (container: Element | null) =>
  loadedMonaco?.editor.getEditors().find((each) => container?.contains(each.getDomNode()));

/**
 * Loads Monaco, or returns the instance that is already loaded.
 *
 * @throws TypeError if Monaco's files cannot be loaded. The next call tries again.
 */
export function loadMonaco(): Promise<Monaco> {
  loading ??= load().catch((error: unknown) => {
    loading = null;
    throw error;
  });
  return loading;
}

/** Monaco looks a message up in this global table when it draws one. Only the labels of Find are read once. */
const messageTable = globalThis as { _VSCODE_NLS_MESSAGES?: unknown };
const tablesByLanguage = new Map<string, unknown>();

async function applyLanguage(tag: string): Promise<void> {
  const { loadEditorMessages } = getLanguageInfo(tag);
  if (loadEditorMessages !== undefined && !tablesByLanguage.has(tag)) {
    await loadEditorMessages();
    tablesByLanguage.set(tag, messageTable._VSCODE_NLS_MESSAGES);
  }
  messageTable._VSCODE_NLS_MESSAGES = tablesByLanguage.get(activeLanguage.value);
}

async function load(): Promise<Monaco> {
  await applyLanguage(activeLanguage.value);
  // Monaco measures character widths only once, so the font must be loaded first.
  const font = document.fonts.load(`13px ${getDesignTokenValue('--font-mono')}`).catch(() => undefined);
  const { monaco, translateMonacoContextMenu } = await import('./monaco-setup.ts');
  await font;
  syncMonacoTheme(monaco);
  translateMonacoContextMenu();
  watch(activeLanguage, (tag) => applyLanguage(tag).catch(() => undefined), { immediate: true });
  loadedMonaco = monaco;
  return monaco;
}

/**
 * Provides Monaco once it has loaded. If loading fails, `failed` becomes true and the caller should show a plain text
 * field.
 */
export function useMonaco(): { readonly monaco: ShallowRef<Monaco | null>; readonly failed: ShallowRef<boolean> } {
  const monaco = shallowRef<Monaco | null>(null);
  const failed = shallowRef(false);
  void loadMonaco().then(
    (loaded) => {
      monaco.value = loaded;
    },
    () => {
      failed.value = true;
    },
  );
  return { monaco, failed };
}
