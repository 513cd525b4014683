/** Moves a document's text into its Monaco model. */

import type { editor } from 'monaco-editor/editor';
import type { DocumentModel } from './editor-models.ts';
import { preserveLeadingByteOrderMark } from './monaco-text.ts';
import type { Monaco } from './monaco-type.ts';
import { createPositionMapper } from './position-mapping.ts';

export const LARGE_TEXT_LENGTH = 200_000;

interface DocumentContent {
  readonly text: string;
  readonly revision: number;
}

/** Decorations whose positions refer to `text`. */
export interface TextDecorations {
  readonly text: string;
  readonly items: readonly editor.IModelDeltaDecoration[];
}

/** Monaco's own choice would be wrong on Windows for a text without line breaks. */
export function setLineEnding({ editor: { EndOfLineSequence } }: Monaco, model: editor.ITextModel, text: string): void {
  model.setEOL(text.includes('\r\n') ? EndOfLineSequence.CRLF : EndOfLineSequence.LF);
}

export function createDocumentModel(api: Monaco, { text, revision }: DocumentContent, language: string) {
  const model = api.editor.createModel(preserveLeadingByteOrderMark(text), language);
  const state: DocumentModel = { model, text, revision, viewState: null };
  setLineEnding(api, model, text);
  model.updateOptions({ tabSize: 2 });
  return state;
}

/** Returns a function that puts the selections back on their text after the editor's text has been replaced. */
function captureSelections(api: Monaco, codeEditor: editor.ICodeEditor): () => void {
  const selections = codeEditor.getSelections() ?? [];
  const scrollTop = codeEditor.getScrollTop();
  const firstLine = codeEditor.getVisibleRanges()[0]?.startLineNumber ?? 1;
  const scrollOffset = scrollTop - codeEditor.getTopForLineNumber(firstLine);
  // A value that the user only watches needs no diff.
  if (scrollTop === 0 && selections.every(({ endLineNumber, endColumn }) => endLineNumber === 1 && endColumn === 1))
    return () => codeEditor.setPosition({ lineNumber: 1, column: 1 });
  const before = codeEditor.getModel()?.getLinesContent() ?? [];
  const whole = codeEditor.getModel()?.getFullModelRange();
  return () => {
    const model = codeEditor.getModel();
    if (model === null) return;
    const map = createPositionMapper(before, model.getLinesContent());
    const moved = selections.map((selection) => {
      const end = map(selection.getEndPosition(), 'end');
      const start = selection.isEmpty() ? end : map(selection.getStartPosition(), 'start');
      const range = selection.equalsRange(whole) ? model.getFullModelRange() : api.Range.fromPositions(start, end);
      return api.Selection.fromRange(range, selection.getDirection());
    });
    codeEditor.setSelections(moved);
    const { lineNumber } = map({ lineNumber: firstLine, column: 1 }, 'start');
    // If the first visible line is gone, the view stays where it was.
    const isKept = scrollTop > 0 && model.getLinesContent()[lineNumber - 1] === before[firstLine - 1];
    codeEditor.setScrollTop(isKept ? codeEditor.getTopForLineNumber(lineNumber) + scrollOffset : scrollTop);
  };
}

/** Replaces the text of the model that the editor shows. A new revision also clears the undo stack. */
export function replaceModelText(
  api: Monaco,
  codeEditor: editor.ICodeEditor,
  state: DocumentModel,
  { text, revision }: DocumentContent,
): void {
  const { model } = state;
  const restoreSelections = captureSelections(api, codeEditor);
  if (state.revision !== revision || text.length > LARGE_TEXT_LENGTH) {
    const viewState = codeEditor.saveViewState();
    model.setValue(preserveLeadingByteOrderMark(text));
    setLineEnding(api, model, text);
    codeEditor.restoreViewState(viewState);
  } else {
    setLineEnding(api, model, text);
    model.pushStackElement();
    model.pushEditOperations([], [{ range: model.getFullModelRange(), text }], () => null);
    model.pushStackElement();
  }
  restoreSelections();
  Object.assign(state, { text, revision });
}
