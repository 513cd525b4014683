/** Monaco options for znode data: no suggestions, no automatic edits, and support for very large values. */

import type { editor } from 'monaco-editor/editor';
import { MONACO_THEME } from './monaco-theme.ts';
import { getDesignTokenValue } from '#app/shared/view/theme/theme.ts';

/** Returns the options that every Monaco editor in the app uses, apart from those of `useEditorFont`. */
export function getSharedEditorOptions(): editor.IEditorOptions & editor.IGlobalEditorOptions {
  return {
    theme: MONACO_THEME,
    fontFamily: getDesignTokenValue('--font-mono'),
    fontLigatures: false,
    minimap: { enabled: false },
    scrollBeyondLastLine: false,
    overviewRulerLanes: 2,
    overviewRulerBorder: false,
    hideCursorInOverviewRuler: true,
    scrollbar: { verticalScrollbarSize: 10, horizontalScrollbarSize: 10, useShadows: false },
    padding: { top: 6, bottom: 6 },
    lineNumbersMinChars: 4,
    lineDecorationsWidth: 8,
    renderLineHighlight: 'line',
    renderLineHighlightOnlyWhenFocus: true,
    renderWhitespace: 'trailing',
    renderControlCharacters: true,
    // Do not let Monaco remove unusual line terminators, or offer to remove them. That would change data that the user
    // did not edit.
    unusualLineTerminators: 'off',
    unicodeHighlight: { ambiguousCharacters: false, invisibleCharacters: true },
    trimAutoWhitespace: false,
    autoClosingBrackets: 'never',
    autoClosingQuotes: 'never',
    autoSurround: 'never',
    wordBasedSuggestions: 'off',
    quickSuggestions: false,
    suggestOnTriggerCharacters: false,
    stickyScroll: { enabled: false },
    links: false,
    hover: { above: false },
    largeFileOptimizations: true,
    maxTokenizationLineLength: 20_000,
    stopRenderingLineAfter: 10_000,
    // Keep Monaco's pop-up widgets inside the editor. If they were attached to the document body, they would appear
    // behind dialogs.
    fixedOverflowWidgets: false,
  };
}
