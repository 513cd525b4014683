/** Draws and copies the placeholders of hidden secrets in Monaco. */

import type { editor, IRange } from 'monaco-editor/editor';
import type { SecretSpan } from '#core/values/secrets.ts';
import { useCopyToClipboard } from '#app/shared/view/components/base/use-copy-to-clipboard.ts';
import { confirmCopyingSecrets } from '../mask-questions.ts';
import {
  findExposedSecrets,
  findPlaceholders,
  replacePlaceholdersWithMasks,
  type SecretPlaceholders,
} from '../secret-placeholders.ts';
import './secret-masks.css';

const MASK_DECORATION = { inlineClassName: 'secret-mask', inlineClassNameAffectsLetterSpacing: true };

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

/** Hides the secrets that the user has typed or pasted. This joins the last edit, so it adds no undo step. */
export function hideExposedSecrets(model: editor.ITextModel, secrets: SecretPlaceholders, isWholeValue: boolean): void {
  const shown = model.getValue();
  const edits = findExposedSecrets(shown, isWholeValue).map((span) => ({
    range: toRange(model, span),
    text: secrets.add(secrets.restore(shown.slice(span.start, span.end), model.getEOL())),
  }));
  if (edits.length === 0) return;
  model.popStackElement();
  model.pushEditOperations(null, edits, () => null);
  model.pushStackElement();
}

/**
 * Handles a copy or cut event after Monaco has filled it. The clipboard gets the masks immediately, and the secrets
 * only if the user then asks for them.
 */
export async function copyHiddenText({ clipboardData }: ClipboardEvent, restore: (shown: string) => string) {
  const shown = clipboardData?.getData('text/plain') ?? '';
  const real = restore(shown);
  if (clipboardData === null || real === shown) return;
  clipboardData.clearData();
  clipboardData.setData('text/plain', replacePlaceholdersWithMasks(shown));
  if (await confirmCopyingSecrets()) await useCopyToClipboard()(real, null);
}
