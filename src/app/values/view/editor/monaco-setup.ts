/**
 * Sets up the Monaco editor with only the languages and features that znode data needs. Monaco is the largest part of
 * the UI bundle, so this module is loaded only when the first editor is shown. Monaco's worker is served from the app's
 * origin, as the CSP rule `worker-src 'self'` requires.
 *
 * Every Monaco feature must be imported in this file, because a feature cannot register its services after the first
 * editor has been created.
 */

import * as monaco from 'monaco-editor/editor';
import EditorWorker from 'monaco-editor/editor/editor.worker?worker';
import 'monaco-editor/features/anchorSelect/register';
import 'monaco-editor/features/bracketMatching/register';
import 'monaco-editor/features/caretOperations/register';
import 'monaco-editor/features/clipboard/register';
import 'monaco-editor/features/codicon/register';
import 'monaco-editor/features/comment/register';
import 'monaco-editor/features/contextmenu/register';
import 'monaco-editor/features/cursorUndo/register';
import 'monaco-editor/features/diffEditor/register';
import 'monaco-editor/features/dnd/register';
import 'monaco-editor/features/find/register';
import 'monaco-editor/features/folding/register';
import 'monaco-editor/features/gotoError/register';
import 'monaco-editor/features/gotoLine/register';
import 'monaco-editor/features/hover/register';
import 'monaco-editor/features/indentation/register';
import 'monaco-editor/features/lineSelection/register';
import 'monaco-editor/features/linesOperations/register';
import 'monaco-editor/features/longLinesHelper/register';
import 'monaco-editor/features/multicursor/register';
import 'monaco-editor/features/placeholderText/register';
import 'monaco-editor/features/readOnlyMessage/register';
import 'monaco-editor/features/smartSelect/register';
import 'monaco-editor/features/toggleTabFocusMode/register';
import 'monaco-editor/features/unicodeHighlighter/register';
import 'monaco-editor/features/wordHighlighter/register';
import 'monaco-editor/features/wordOperations/register';
import 'monaco-editor/languages/definitions/xml/register';
import 'monaco-editor/languages/definitions/yaml/register';
import { registerJsonLanguage, registerPropertiesLanguage } from './languages.ts';
import { keepHoverInside, timeHoverProvider } from './time-hover.ts';

(globalThis as { MonacoEnvironment?: monaco.Environment }).MonacoEnvironment = {
  getWorker: () => new EditorWorker(),
};

registerJsonLanguage(monaco);
registerPropertiesLanguage(monaco);
monaco.languages.registerHoverProvider('*', timeHoverProvider);
monaco.editor.onDidCreateEditor(keepHoverInside);
// Alt+W closes the tab. Monaco needs it only in its find widget.
monaco.editor.addKeybindingRule({
  keybinding: monaco.KeyMod.Alt | monaco.KeyCode.KeyW,
  command: null,
  when: '!findWidgetVisible',
});
// Alt with Page Up or Page Down switches tabs. Monaco would scroll without moving the cursor.
for (const key of [monaco.KeyCode.PageUp, monaco.KeyCode.PageDown])
  monaco.editor.addKeybindingRule({ keybinding: monaco.KeyMod.Alt | key, command: null });
// Ctrl+K goes to a path. Monaco would start a chord instead, and the user would then type the path into the value.
monaco.editor.addKeybindingRule({ keybinding: monaco.KeyMod.CtrlCmd | monaco.KeyCode.KeyK, command: null });
// F7 would list the differences without their masks.
for (const keybinding of [monaco.KeyCode.F7, monaco.KeyMod.Shift | monaco.KeyCode.F7])
  monaco.editor.addKeybindingRule({ keybinding, command: null, when: 'hasSecrets' });
// Monaco infers tabs only from indentation. Indenting with tabs instead would also convert the spaces of a new line.
monaco.editor.addEditorAction({
  id: 'typeTab',
  label: 'Tab',
  keybindings: [monaco.KeyCode.Tab],
  keybindingContext: 'editorTextFocus && !editorReadonly && !editorTabMovesFocus',
  run(codeEditor) {
    const model = codeEditor.getModel();
    const isInOneLine = codeEditor.getSelections()?.every((each) => each.startLineNumber === each.endLineNumber);
    const hasFields =
      /plaintext|properties/.test(model?.getLanguageId() ?? '') && /\S\t+\S/.test(model?.getValue() ?? '');
    codeEditor.trigger('keyboard', isInOneLine && hasFields ? 'type' : 'tab', { text: '\t' });
  },
});

export { monaco };
export { translateMonacoContextMenu } from './monaco-menu.ts';
