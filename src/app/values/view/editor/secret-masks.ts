/** Draws and copies the placeholders of hidden secrets in Monaco. */

import type { editor, IRange } from 'monaco-editor/editor';
import type { SecretSpan } from '#core/values/secrets.ts';
import { useCopyToClipboard } from '#app/shared/view/components/base/use-copy-to-clipboard.ts';
import { confirmCopyingSecrets } from '../mask-questions.ts';
import { findPlaceholders, replacePlaceholdersWithMasks, type SecretPlaceholders } from '../secret-placeholders.ts';
import './secret-masks.css';

const MASK_DECORATION = { inlineClassName: 'secret-mask', inlineClassNameAffectsLetterSpacing: true };

interface MaskedModel {
  readonly model: editor.ITextModel;
  readonly secrets: SecretPlaceholders;
}

function toRange(model: editor.ITextModel, { start, end }: SecretSpan): IRange {
  const { lineNumber: startLineNumber, column: startColumn } = model.getPositionAt(start);
  const { lineNumber: endLineNumber, column: endColumn } = model.getPositionAt(end);
  return { startLineNumber, startColumn, endLineNumber, endColumn };
}

/** Draws each placeholder as a mask until the model is disposed. */
export function drawMasks(model: editor.ITextModel, hasSecrets: () => boolean): void {
  let ids: string[] = [];
  function draw(): void {
    if (!hasSecrets()) return;
    const ranges = findPlaceholders(model.getValue()).map((span) => toRange(model, span));
    ids = model.deltaDecorations(
      ids,
      ranges.map((range) => ({ range, options: MASK_DECORATION })),
    );
  }
  model.onDidChangeContent(draw);
  draw();
}

/**
 * Hides the secrets that the user has typed or pasted. This joins the last edit, so it adds no undo step.
 *
 * @param cursors A secret on one of their lines stays readable, because the user may still be typing it.
 * @returns Whether a secret is still readable.
 */
export function hideExposedSecrets(
  { model, secrets }: MaskedModel,
  isWholeValue: boolean,
  cursors: readonly IRange[],
): boolean {
  const shown = model.getValue();
  const exposed = secrets.findExposed(shown, model.getEOL(), isWholeValue);
  const edits = exposed.flatMap((span) => {
    const range = toRange(model, span);
    if (cursors.some((at) => at.startLineNumber <= range.endLineNumber && at.endLineNumber >= range.startLineNumber))
      return [];
    return { range, text: secrets.add(secrets.restore(shown.slice(span.start, span.end), model.getEOL())) };
  });
  if (edits.length > 0) {
    model.popStackElement();
    model.pushEditOperations(null, edits, () => null);
    model.pushStackElement();
  }
  return edits.length < exposed.length;
}

const hiddenLineBreaks = new WeakMap<
  editor.ITextModel,
  { version: number; lines: { line: number; count: number }[] }
>();

/** Returns the number that a line has in the real text, where a secret may take several lines. */
export function toRealLine({ model, secrets }: MaskedModel, line: number): number {
  const version = model.getVersionId();
  let known = hiddenLineBreaks.get(model);
  if (known?.version !== version) {
    known = { version, lines: secrets.listHiddenLineBreaks(() => model.getLinesContent()) };
    hiddenLineBreaks.set(model, known);
  }
  return known.lines.reduce((real, hidden) => (hidden.line < line ? real + hidden.count : real), line);
}

/** Numbers the lines of an editor as they are in the real text. */
export function showRealLineNumbers(codeEditor: editor.ICodeEditor, getSecrets: () => SecretPlaceholders | undefined) {
  codeEditor.updateOptions({
    lineNumbers(line) {
      const model = codeEditor.getModel();
      const secrets = getSecrets();
      return String(model && secrets ? toRealLine({ model, secrets }, line) : line);
    },
  });
}

/**
 * Handles a copy or cut event after Monaco has filled it. The clipboard gets the masks immediately, and the secrets
 * only if the user then asks for them.
 */
export async function copyHiddenText(event: ClipboardEvent, restore: (shown: string) => string) {
  const { clipboardData, target } = event;
  // The browser copies from the fields of Find by itself. In another editor, their placeholder would be another secret.
  const field = !event.defaultPrevented && target instanceof HTMLTextAreaElement ? target : null;
  const shown =
    field?.value.slice(field.selectionStart, field.selectionEnd) ?? clipboardData?.getData('text/plain') ?? '';
  const real = restore(shown);
  if (clipboardData === null || real === shown) return;
  event.preventDefault();
  if (field !== null && event.type === 'cut') document.execCommand('delete');
  clipboardData.clearData();
  clipboardData.setData('text/plain', replacePlaceholdersWithMasks(shown));
  if (await confirmCopyingSecrets()) await useCopyToClipboard()(real, null);
}
