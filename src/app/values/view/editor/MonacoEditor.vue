<script setup lang="ts">
/**
 * A Monaco text editor. `v-model` holds the text with its original line endings, which must be all \n or all \r\n.
 * Monaco would convert mixed line endings, so text with mixed endings must be `readOnly`. Mounting the editor and
 * changing its theme or language never modify the text.
 *
 * With `document`, one editor shows several texts in turn. The edits then go to the document in which they were made.
 *
 * Edits to a large text are emitted at most five times per second. Call `flush` or `flushPendingEdits` before using the
 * text.
 */
import { useEventListener } from '@vueuse/core';
import { computed, nextTick, onBeforeUnmount, ref, shallowRef, useId, useTemplateRef, watch } from 'vue';
import type { editor } from 'monaco-editor/editor';
import { findValueMatch, type ValueMatch } from '#core/values/value-match.ts';
import { onFlushPendingEdits } from '#app/shared/view/base/pending-edits.ts';
import { useIsOnScreen } from '#app/shared/view/components/base/use-is-on-screen.ts';
import { useText } from '#app/shared/view/i18n/use-text.ts';
import { getAllowedEditorFeatures } from '../view-mode.ts';
import { useEditorFont } from './editor-font.ts';
import { getSharedEditorOptions } from './editor-options.ts';
import { useMonaco } from './load-monaco.ts';
import { maskHiddenSecrets, type HiddenSecrets } from '../hidden-secrets.ts';
import { LARGE_TEXT_LENGTH, createDocumentModel, replaceModelText, type TextDecorations } from './model-text.ts';
import { restoreLineEndings } from './monaco-text.ts';
import { SecretMasks, toEditorRange } from './secret-masks.ts';
import { enableTabFocusEscape, type EditorKeyboardState } from './tab-focus-escape.ts';
import {
  borrowModel,
  disposeUnusedModels,
  isSameDocument,
  returnModel,
  type DocumentModel,
  type EditorDocument,
} from './editor-models.ts';
import type { Monaco } from './monaco-type.ts';

const {
  language = 'plaintext',
  readOnly = false,
  wrap = false,
  label,
  placeholder = '',
  readOnlyReason = '',
  problem = null,
  revision = 0,
  document = undefined,
  hiddenSecrets = null,
  match = null,
  decorations = null,
} = defineProps<{
  language?: string | undefined;
  readOnly?: boolean | undefined;
  wrap?: boolean | undefined;
  /** The accessible name for screen readers. */
  label: string;
  placeholder?: string | undefined;
  /** A problem to underline. The line and column are 1-based. */
  problem?: { readonly line: number; readonly column: number; readonly text: string } | null | undefined;
  /** The message shown when the user types into a read-only editor. */
  readOnlyReason?: string | undefined;
  /** Changes when the text comes from another client. That clears the undo stack, so Undo cannot revert the write. */
  revision?: number | undefined;
  /** The document that the text belongs to. Null hides the editor. */
  document?: EditorDocument | null | undefined;
  /** What to draw as masks. `v-model` always holds the real text. */
  hiddenSecrets?: HiddenSecrets | null | undefined;
  /** A search match to select as soon as the text has it. Reset it on `matchHandled`. */
  match?: ValueMatch | null | undefined;
  /** They are drawn once the editor has their text, and then follow the user's edits. */
  decorations?: TextDecorations | null | undefined;
}>();
const text = defineModel<string>({ required: true });
const emit = defineEmits<{
  cursor: [position: { line: number; column: number }];
  keyboard: [state: EditorKeyboardState];
  matchHandled: [];
}>();

const EMIT_THROTTLE_MS = 200;
/** The number of characters that are shown as plain text while Monaco loads. */
const MAX_PREVIEW_LENGTH = 8_000;

const { t } = useText();
const tabHintId = useId();
const tabMovesFocus = ref<boolean>(false);
const host = useTemplateRef<HTMLDivElement>('host');
const { monaco, failed } = useMonaco();
const { font, fontStyle } = useEditorFont();
const instance = shallowRef<editor.IStandaloneCodeEditor | null>(null);
const onScreen = useIsOnScreen();
let isUnmounted = false;
const ownDocument: EditorDocument = {
  owner: {},
  slot: '',
  isOpen: () => !isUnmounted,
  onEdit: (edited) => (text.value = edited),
};
const shownDocument = computed(() => (!onScreen.value ? null : document === undefined ? ownDocument : document));
const maskedText = computed(() => maskHiddenSecrets(text.value, hiddenSecrets));
const plainText = computed({
  get: () => maskedText.value.replaceAll('\r\n', '\n'),
  set: (typed) => shownDocument.value?.onEdit(restoreLineEndings(typed, text.value)),
});
/** The document that Monaco shows. It lags behind the props until `update` has run. */
let attached: { readonly document: EditorDocument; readonly state: DocumentModel } | null = null;
/** The features that are fast enough for the text. They are determined when it is replaced, not on every keystroke. */
let allowedFeatures = getAllowedEditorFeatures('');
let masks: SecretMasks | undefined;
let drawnDecorations: editor.IEditorDecorationsCollection | undefined;
let timer: ReturnType<typeof setTimeout> | undefined;
let isReplacing = false;
let wasHidden = false;
/** Whether `find` is waiting for the text or for Monaco. */
let isFindRequested = false;

function cancelEmit(): void {
  clearTimeout(timer);
  timer = undefined;
}

function emitText(): void {
  cancelEmit();
  if (attached === null) return;
  attached.state.text = attached.state.model.getValue();
  attached.document.onEdit(attached.state.text);
}

function flush(): void {
  if (timer !== undefined) emitText();
}

function onContentChange(): void {
  if (readOnly || isReplacing) return;
  if ((attached?.state.model.getValueLength() ?? 0) <= LARGE_TEXT_LENGTH) emitText();
  else timer ??= setTimeout(emitText, EMIT_THROTTLE_MS);
}

const getContent = () => ({ text: text.value, revision });

function replaceText(api: Monaco, codeEditor: editor.ICodeEditor, state: DocumentModel): void {
  // Null data is shown as empty text, so emitting a replacement as an edit would change the data from null to empty.
  isReplacing = true;
  replaceModelText(api, codeEditor, state, getContent());
  isReplacing = false;
  masks?.hideAll();
  drawnDecorations?.clear();
  cancelEmit();
}

const getLanguage = (): string => (allowedFeatures.language ? language : 'plaintext');
const getOptions = (): editor.IEditorOptions => ({
  ...font.value,
  readOnly,
  ...(readOnlyReason === '' ? {} : { readOnlyMessage: { value: readOnlyReason } }),
  wordWrap: wrap && allowedFeatures.wrap ? 'on' : 'off',
  folding: allowedFeatures.language,
  ariaLabel: label,
  placeholder,
});

/** Removing the model also drops the focus, so that a user who is still typing does not edit the next document. */
function detach(): void {
  if (attached === null) return;
  flush();
  const { state } = attached;
  attached = null;
  state.viewState = instance.value?.saveViewState() ?? null;
  instance.value?.setModel(null);
  returnModel(state);
}

function attach(api: Monaco, codeEditor: editor.ICodeEditor, next: EditorDocument): DocumentModel {
  const state = borrowModel(next, () => createDocumentModel(api, getContent(), getLanguage()), detach);
  attached = { document: next, state };
  // Monaco's own resize observer would report the size one frame too late.
  if (wasHidden) codeEditor.layout();
  codeEditor.setModel(state.model);
  codeEditor.restoreViewState(state.viewState);
  // This highlights the visible lines now. Otherwise the first frame would show them without colours.
  codeEditor.handleInitialized?.();
  // Monaco renders a new text field for each model, so the attribute has to be set through the DOM.
  host.value?.querySelector('[role=textbox]')?.setAttribute('aria-describedby', tabHintId);
  return state;
}

function markProblem(api: Monaco, { model }: DocumentModel): void {
  if (problem === null && api.editor.getModelMarkers({ resource: model.uri }).length === 0) return;
  const { line = 1, column = 1 } = problem ?? {};
  const message = problem?.text ?? '';
  const range = { startLineNumber: line, startColumn: column, endLineNumber: line, endColumn: column + 1 };
  const severity = api.MarkerSeverity.Warning;
  api.editor.setModelMarkers(model, 'value', problem === null ? [] : [{ ...range, message, severity }]);
}

function drawDecorations(): void {
  const hasPendingEdit = timer !== undefined;
  if (decorations === null) drawnDecorations?.clear();
  else if (decorations.text === attached?.state.text && !hasPendingEdit) drawnDecorations?.set(decorations.items);
}

function openRequestedFind(): void {
  if (attached === null || !isFindRequested) return;
  isFindRequested = false;
  // The editor may be hidden until Vue has finished this update, and its find widget takes no focus without a size.
  void nextTick(() => {
    instance.value?.layout();
    instance.value?.focus();
    void instance.value?.getAction('actions.find')?.run();
  });
}

/** The first text may come from a cache, so a match that it lacks waits for the next one. */
function selectMatch(api: Monaco, codeEditor: editor.ICodeEditor, { model }: DocumentModel): void {
  const found = match && findValueMatch(model.getValue(), match);
  if (found === null) return;

  const range = toEditorRange(model, found);
  codeEditor.layout();
  codeEditor.setSelection(range);
  codeEditor.revealRangeInCenterIfOutsideViewport(range, api.editor.ScrollType.Immediate);
  emit('matchHandled');
}

/** Applies all props in one step, so that the text of one document never enters the model of another. */
function update(): void {
  const api = monaco.value;
  const codeEditor = instance.value;
  const next = shownDocument.value;
  if (api === null || codeEditor === null) return;
  if (attached !== null && !isSameDocument(attached.document, next)) detach();
  if (next !== null) {
    if (attached?.state.text !== text.value) allowedFeatures = getAllowedEditorFeatures(text.value);
    codeEditor.updateOptions(getOptions());
    const state = attached?.state ?? attach(api, codeEditor, next);
    attached = { document: next, state };
    if (state.text !== text.value || state.revision !== revision) replaceText(api, codeEditor, state);
    api.editor.setModelLanguage(state.model, getLanguage());
    markProblem(api, state);
    drawDecorations();
    selectMatch(api, codeEditor, state);
  }
  wasHidden = next === null;
  openRequestedFind();
}

function create(): void {
  if (!monaco.value || !host.value || instance.value) return;
  const codeEditor = monaco.value.editor.create(host.value, {
    ...getSharedEditorOptions(),
    ...font.value,
    model: null,
    automaticLayout: true,
  });
  codeEditor.onDidChangeModelContent(onContentChange);
  // The click that takes the focus may replace a preview tab, unless an edit has already pinned that tab.
  codeEditor.onDidBlurEditorText(flush);
  masks = new SecretMasks(codeEditor, () => hiddenSecrets);
  drawnDecorations = codeEditor.createDecorationsCollection();
  codeEditor.onDidChangeCursorPosition(({ position: { lineNumber, column } }) =>
    emit('cursor', { line: lineNumber, column }),
  );
  enableTabFocusEscape(codeEditor, host.value, (state) => {
    tabMovesFocus.value = state === 'leaving';
    emit('keyboard', state);
  });
  instance.value = codeEditor;
  update();
}

// Creating an editor takes longer than a frame, so the plain text is painted first.
watch([monaco, host], () => requestAnimationFrame(() => setTimeout(create)));
watch(() => [shownDocument.value, text.value, revision, problem, match, language, wrap, getOptions()], update, {
  flush: 'post',
});
watch(() => decorations, drawDecorations, { flush: 'post' });
// A save changes the stored text, and so hides a revealed secret.
watch([() => hiddenSecrets?.isWholeValue, () => hiddenSecrets?.stored], () => masks?.hideAll(), { flush: 'post' });

/** Once the user has moved on, a late text must not take the focus or move the cursor. */
function cancelRequests(): void {
  isFindRequested = false;
  if (match !== null) emit('matchHandled');
}
useEventListener(['pointerdown', 'keydown'], cancelRequests, { capture: true });

const unregisterFlush = onFlushPendingEdits(flush);
onBeforeUnmount(() => {
  isUnmounted = true;
  unregisterFlush();
  detach();
  disposeUnusedModels();
  instance.value?.dispose();
});

defineExpose({
  focus: () => {
    create();
    instance.value?.focus();
  },
  find: () => {
    isFindRequested = true;
    create();
    openRequestedFind();
  },
  /** Emits a pending edit immediately. */
  flush,
  goTo: (line: number, column: number) => {
    instance.value?.setPosition({ lineNumber: line, column });
    instance.value?.revealLineInCenterIfOutsideViewport(line);
    instance.value?.focus();
  },
});
</script>

<template>
  <div class="monaco-host" :class="{ unused: document === null }">
    <textarea
      v-if="failed"
      :key="label"
      v-model="plainText"
      class="plain mono"
      :style="fontStyle"
      :aria-label="label"
      :readonly="readOnly || maskedText !== text"
      :placeholder="placeholder"
      spellcheck="false"
    />
    <template v-else>
      <div ref="host" class="surface" :aria-busy="instance === null" />
      <pre v-if="instance === null" class="early mono" :style="fontStyle" aria-hidden="true">{{
        maskedText.slice(0, MAX_PREVIEW_LENGTH)
      }}</pre>
      <p :id="tabHintId" hidden>{{ readOnly ? '' : t('node.data.exitHint') }}</p>
      <p class="sr-only" role="status">{{ tabMovesFocus && !readOnly ? t('node.data.leaving') : '' }}</p>
    </template>
  </div>
</template>

<style scoped>
.monaco-host {
  position: relative;
  min-width: 0;
  min-height: 0;
  background: var(--bg-sheet);
}

/* v-show would show the editor only after `update` has measured it, and the text would wrap at the first column. */
.monaco-host.unused {
  display: none;
}

.surface,
.plain {
  position: absolute;
  inset: 0;
}

/*
 * Show the read-only message below the cursor's line. Monaco's default position is above that line, where the message
 * can cover the toolbar buttons that it refers to.
 */
.surface :deep(.monaco-editor-overlaymessage) {
  font-family: var(--font-ui);
  translate: 0 48px;
  pointer-events: none;
}

.surface :deep(.monaco-editor-overlaymessage .anchor) {
  display: none;
}

.early {
  position: absolute;
  inset: 0;
  margin: 0;
  padding: 6px 0 0 calc(4ch + 24px);
  tab-size: 2;
  overflow: hidden;
  pointer-events: none;
}

.plain {
  width: 100%;
  height: 100%;
  padding: var(--s-2);
  border: 0;
  background: transparent;
  resize: none;
}
</style>
