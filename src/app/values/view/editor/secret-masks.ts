/**
 * Draws masks over the secrets in an editor. They are only decorations, so editing, Find and Undo work on the real text.
 * A click or an edit reveals one secret, until the cursor leaves its lines or the editor loses the focus.
 */

import type { editor, IRange, Range } from 'monaco-editor/editor';
import { watchEffect } from 'vue';
import { findValueInMask } from '#core/values/masks.ts';
import type { SecretSpan } from '#core/values/secrets.ts';
import { detectTextKind } from '#core/values/text-kind.ts';
import { useCopyToClipboard } from '#app/shared/view/components/base/use-copy-to-clipboard.ts';
import { useText } from '#app/shared/view/i18n/use-text.ts';
import { useToastsStore } from '#app/shared/view/stores/toasts.ts';
import { sliceMasked } from '#core/values/maskable-text.ts';
import { findHiddenSpans, maskQuotedLines, type HiddenSecrets } from '../hidden-secrets.ts';
import { filterAnnouncements } from './announcements.ts';
import './secret-masks.css';

const MASK_DECORATION = { inlineClassName: 'secret-mask', inlineClassNameAffectsLetterSpacing: true };
/** Every mask is redrawn on each keystroke. The last one extends over any further secrets. */
const MAX_MASKS = 5_000;

export function toEditorRange(model: editor.ITextModel, { start, end }: SecretSpan): IRange {
  const { lineNumber: startLineNumber, column: startColumn } = model.getPositionAt(start);
  const { lineNumber: endLineNumber, column: endColumn } = model.getPositionAt(end);
  return { startLineNumber, startColumn, endLineNumber, endColumn };
}

/** Whether any editor draws a mask over a part of the range. */
export const isMaskedRange = (model: editor.ITextModel, range: IRange): boolean =>
  model.getDecorationsInRange(range).some(({ options }) => options.inlineClassName === MASK_DECORATION.inlineClassName);

const findSpanAt = (spans: readonly SecretSpan[], offset: number) =>
  spans.find(({ start, end }) => start <= offset && offset <= end);
const isOnLine = (range: IRange, line = 0): boolean => range.startLineNumber <= line && line <= range.endLineNumber;

/** A value that is hidden whole may have many secrets, so each of its lines is revealed separately. */
const findEditorSpans = (text: string, hidden: HiddenSecrets): SecretSpan[] =>
  hidden.isWholeValue && text.trimEnd().includes('\n')
    ? Array.from(text.matchAll(/[^\r\n]+/g), ({ 0: { length }, index }) => ({ start: index, end: index + length }))
    : findHiddenSpans(text, hidden);

/** The part of Monaco's internal find controller that holds the search text. */
interface FindController extends editor.IEditorContribution {
  setSearchString(text: string): void;
  getState(): { onFindReplaceStateChange(listener: (changed: { searchString: boolean }) => void): unknown };
}

export class SecretMasks {
  readonly #editor: editor.IStandaloneCodeEditor;
  readonly #getHidden: () => HiddenSecrets | null;
  readonly #masks: editor.IEditorDecorationsCollection;
  /** An invisible decoration, which follows the revealed secret through edits. */
  readonly #revealed: editor.IEditorDecorationsCollection;
  readonly #hasSecrets: editor.IContextKey<boolean>;
  #spans: readonly SecretSpan[] = [];

  constructor(codeEditor: editor.IStandaloneCodeEditor, getHidden: () => HiddenSecrets | null) {
    this.#editor = codeEditor;
    this.#getHidden = getHidden;
    this.#masks = codeEditor.createDecorationsCollection();
    this.#revealed = codeEditor.createDecorationsCollection();
    this.#hasSecrets = codeEditor.createContextKey<boolean>('hasSecrets', false);

    codeEditor.onDidChangeModel(() => this.hideAll());
    codeEditor.onDidBlurEditorText(() => this.#revealed.length > 0 && this.hideAll());
    codeEditor.onDidChangeModelContent(({ changes, isFlush, isUndoing, isRedoing }) => {
      const isTyped = codeEditor.hasTextFocus() && changes.length === 1 && !isFlush && !isUndoing && !isRedoing;
      this.#draw(isTyped ? changes[0]?.rangeOffset : undefined);
    });
    codeEditor.onDidChangeCursorPosition(({ position }) => {
      if (this.#revealed.getRanges().some((range) => !isOnLine(range, position.lineNumber))) this.hideAll();
    });
    codeEditor.onDidDispose(filterAnnouncements((message) => this.#maskQuotedLines(message)));

    this.#protectFind();
    this.#handleClicks();
    this.#handleCopying();
  }

  /** Draws the masks again, and ends a reveal. */
  hideAll(): void {
    this.#revealed.clear();
    this.#draw();
  }

  #draw(revealAt = -1): void {
    const model = this.#editor.getModel();
    const hidden = this.#getHidden();
    if (model === null) return;

    const spans = (this.#spans = hidden === null ? [] : findEditorSpans(model.getValue(), hidden));
    const previous = this.#revealed.getRange(0)?.getStartPosition();
    const touched = findSpanAt(spans, revealAt) ?? (previous && findSpanAt(spans, model.getOffsetAt(previous)));
    const revealed =
      touched && isOnLine(toEditorRange(model, touched), this.#editor.getPosition()?.lineNumber) && touched;

    const masked = spans.filter((span) => span !== revealed);
    const further = masked.splice(MAX_MASKS - 1);
    if (further.length > 0) masked.push(further.reduce(({ start }, { end }) => ({ start, end })));

    this.#revealed.set(revealed ? [{ range: toEditorRange(model, revealed), options: {} }] : []);
    this.#masks.set(masked.map((span) => ({ range: toEditorRange(model, span), options: MASK_DECORATION })));

    const hasSecrets = spans.length > 0;
    this.#hasSecrets.set(hasSecrets);
    // These would show that a secret equals a visible word.
    this.#editor.updateOptions({
      selectionHighlight: !hasSecrets,
      occurrencesHighlight: hasSecrets || model.getLanguageId() === 'plaintext' ? 'off' : 'singleFile',
    });
  }

  /** Many commands copy the selection or the word at the cursor into Find, which has no masks. */
  #protectFind(): void {
    const find = this.#editor.getContribution<FindController>('editor.contrib.findController');
    let isTyping = false;
    for (const type of ['input', 'keydown', 'focusout'])
      this.#editor
        .getContainerDomNode()
        .addEventListener(type, () => (isTyping = type === 'input' && !this.#editor.hasTextFocus()), true);
    find?.getState().onFindReplaceStateChange(({ searchString }) => {
      const model = this.#editor.getModel();
      const selection = this.#editor.getSelection();
      if (!searchString || !model || !selection || isTyping) return;
      const word = selection.isEmpty() ? model.getWordAtPosition(selection.getPosition()) : null;
      const source = word ? selection.plusRange({ ...selection.toJSON(), ...word }) : selection;
      if (this.#spans.some((span) => source.intersectRanges(toEditorRange(model, span))?.isEmpty() === false))
        find.setSearchString('');
    });
  }

  /** Find, Go to Line and Next Problem announce the line that they move to. */
  #maskQuotedLines(message: string): string {
    const model = this.#editor.getModel();
    if (model === null || this.#spans.length === 0) return message;
    return maskQuotedLines(message, { text: model.getValue(), secrets: this.#spans });
  }

  #handleClicks(): void {
    let selected: IRange | undefined;
    this.#editor.onMouseDown(({ event, target: { element, position } }) => {
      const model = this.#editor.getModel();
      if (model === null || position === null || !event.leftButton) return;
      const offset = model.getOffsetAt(position);
      if (element?.matches('.secret-mask')) this.#draw(offset);
      if (event.detail !== 2) return;
      // In a whole configuration below a secret path, the user means one setting.
      const text = model.getValue();
      const isOneSecret =
        !/\n|\w=\w[^=]*[&;, ]\w{2,40}=/.test(text.trim()) && !['json', 'xml'].includes(detectTextKind(text));
      const isDocument = this.#getHidden()?.isWholeValue === true && !isOneSecret;
      const span = findSpanAt(isDocument ? findHiddenSpans(text, { isWholeValue: false }) : this.#spans, offset);
      const value = span && findValueInMask(text, span, offset);
      selected = value && toEditorRange(model, value);
    });
    // While the button is down, Monaco selects by words again at each movement.
    this.#editor.onMouseUp(() => {
      if (selected) this.#editor.setSelection(selected);
      selected = undefined;
    });
  }

  #handleCopying(): void {
    const { t } = useText();
    const isCopied = (mask: Range) =>
      this.#editor
        .getSelections()
        ?.some((at) =>
          at.isEmpty() ? isOnLine(mask, at.startLineNumber) : at.intersectRanges(mask)?.isEmpty() === false,
        );
    const notify = (): void => {
      if (this.#editor.hasTextFocus() && this.#masks.getRanges().some(isCopied))
        useToastsStore().show(t('value.secrets.copied'));
    };
    for (const type of ['copy', 'cut']) this.#editor.getContainerDomNode().addEventListener(type, notify, true);
    const stop = watchEffect((onCleanup) => {
      const action = this.#editor.addAction({
        id: 'copyMasked',
        label: t('value.secrets.copyHidden'),
        precondition: 'hasSecrets',
        contextMenuGroupId: '9_cutcopypaste',
        contextMenuOrder: 3,
        run: () => this.#copyMasked(),
      });
      onCleanup(() => action.dispose());
    });
    this.#editor.onDidDispose(stop);
  }

  /** Copies the selection, or else the whole text. */
  #copyMasked(): void {
    const model = this.#editor.getModel();
    const selection = this.#editor.getSelection();
    if (model === null || selection === null) return;
    const ends = selection.isEmpty() ? [] : [selection.getStartPosition(), selection.getEndPosition()];
    const [start, end] = ends.map((position) => model.getOffsetAt(position));
    void useCopyToClipboard()(sliceMasked({ text: model.getValue(), secrets: this.#spans }, start, end));
  }
}
