/** Moves a document's text into and out of its Monaco model, which has placeholders instead of hidden secrets. */

import type { editor } from 'monaco-editor/editor';
import { SecretPlaceholders, type HiddenSecrets } from '../secret-placeholders.ts';
import type { DocumentModel } from './editor-models.ts';
import { preserveLeadingByteOrderMark } from './monaco-text.ts';
import type { Monaco } from './monaco-type.ts';
import { createPositionMapper, type TextPosition } from './position-mapping.ts';
import { drawMasks } from './secret-masks.ts';

export const LARGE_TEXT_LENGTH = 200_000;
/** A value whose secrets keep changing must not collect them without limit. */
const MAX_KEPT_SECRETS = 10_000;

interface DocumentContent {
  readonly text: string;
  readonly revision: number;
  readonly hidden: HiddenSecrets | null;
}

/** Monaco's own choice would be wrong on Windows for a text without line breaks, or if a secret has all of them. */
export function setLineEnding({ editor: { EndOfLineSequence } }: Monaco, model: editor.ITextModel, text: string): void {
  model.setEOL(text.includes('\r\n') ? EndOfLineSequence.CRLF : EndOfLineSequence.LF);
}

export function createDocumentModel(api: Monaco, { text, revision, hidden }: DocumentContent, language: string) {
  const secrets = new SecretPlaceholders();
  const model = api.editor.createModel(preserveLeadingByteOrderMark(secrets.hide(text, hidden)), language);
  const state: DocumentModel = { model, secrets, text, revision, viewState: null };
  setLineEnding(api, model, text);
  model.updateOptions({ tabSize: 2 });
  drawMasks(model, () => state.secrets.size > 0);
  return state;
}

/** Returns a function that puts the selections back on their text after the editor's text has been replaced. */
export function captureSelections(api: Monaco, codeEditor: editor.ICodeEditor): () => void {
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
  { text, revision, hidden }: DocumentContent,
): void {
  const { model } = state;
  const restoreSelections = captureSelections(api, codeEditor);
  const hasTooManySecrets = state.secrets.size > MAX_KEPT_SECRETS;
  if (hasTooManySecrets) state.secrets = new SecretPlaceholders();
  const shown = state.secrets.hide(text, hidden);
  if (state.revision !== revision || text.length > LARGE_TEXT_LENGTH || hasTooManySecrets) {
    const viewState = codeEditor.saveViewState();
    model.setValue(preserveLeadingByteOrderMark(shown));
    setLineEnding(api, model, text);
    codeEditor.restoreViewState(viewState);
  } else {
    setLineEnding(api, model, text);
    model.pushStackElement();
    model.pushEditOperations([], [{ range: model.getFullModelRange(), text: shown }], () => null);
    model.pushStackElement();
  }
  restoreSelections();
  Object.assign(state, { text, revision });
}

/** Converts a position in the document's real text to one in its model. */
export function toShownPosition({ model, secrets, text }: DocumentModel, line: number, column: number): TextPosition {
  if (secrets.size === 0) return { lineNumber: line, column };
  const offset = text.split('\n', line - 1).reduce((sum, { length }) => sum + length + 1, column - 1);
  return model.getPositionAt(secrets.toShownOffset(model.getValue(), offset));
}
