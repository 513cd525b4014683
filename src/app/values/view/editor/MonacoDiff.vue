<script setup lang="ts">
/**
 * A side-by-side diff of two texts. `original` is read-only, and `v-model:modified` is editable unless `readOnly` is
 * set. Long lines wrap, and the first change is scrolled into view.
 *
 * The diff is computed in a worker. If that exceeds the time limit, as it can for very large texts, the texts are shown
 * without diff highlighting, below a note.
 */
import { computed, onBeforeUnmount, shallowRef, useTemplateRef, watch } from 'vue';
import type { editor } from 'monaco-editor/editor';
import { useText } from '#app/shared/view/i18n/use-text.ts';
import { getAllowedEditorFeatures } from '../view-mode.ts';
import { findFirstChangePosition } from './first-change.ts';
import { findSettingLine, type SettingToReveal } from './find-setting.ts';
import { useChangeAuthors } from './use-change-authors.ts';
import { useDiffChanges } from './use-diff-changes.ts';
import { useEditorFont } from './editor-font.ts';
import { getSharedEditorOptions } from './editor-options.ts';
import { useMonaco } from './load-monaco.ts';
import { preserveLeadingByteOrderMark, restoreLineEndings } from './monaco-text.ts';
import { findHiddenSpans, maskHiddenSecrets, type HiddenSecrets } from '../hidden-secrets.ts';
import { setLineEnding } from './model-text.ts';
import { SecretMasks } from './secret-masks.ts';

const {
  original,
  base = undefined,
  language = 'plaintext',
  readOnly = false,
  hiddenSecrets = null,
  setting = undefined,
} = defineProps<{
  original: string;
  /** In a conflict, the text that both sides have edited. Each changed line then names its author. */
  base?: string | undefined;
  language?: string | undefined;
  readOnly?: boolean | undefined;
  /** What to draw as masks. Both texts are always the real ones. */
  hiddenSecrets?: HiddenSecrets | null | undefined;
  /** The setting to scroll to, instead of the first change. */
  setting?: SettingToReveal | undefined;
  originalLabel: string;
  modifiedLabel: string;
}>();
const modified = defineModel<string>('modified', { required: true });

const DIFF_TIMEOUT_MS = 2_000;
const MAX_INLINE_WIDTH_PX = 560;
/** Leaves room for the plus or minus sign, which would otherwise read as part of the line number or the value. */
const SIGN_WIDTH_PX = 20;
const AUTHOR_WIDTH_PX = 92;

const host = useTemplateRef<HTMLDivElement>('host');
const { monaco, failed } = useMonaco();
const { font, fontStyle } = useEditorFont();
const instance = shallowRef<editor.IStandaloneDiffEditor | null>(null);
const timeout = useDiffChanges(instance);
const { t } = useText();
useChangeAuthors(instance, () => base);
const authorLabels = computed(() => ({
  '--i-added': JSON.stringify(t('value.diff.iAdded')),
  '--i-removed': JSON.stringify(t('value.diff.iRemoved')),
  '--they-added': JSON.stringify(t('value.diff.theyAdded')),
  '--they-removed': JSON.stringify(t('value.diff.theyRemoved')),
}));
let models: { original: editor.ITextModel; modified: editor.ITextModel } | null = null;
let comparison: editor.IDiffEditorViewModel | null = null;
let lastEmitted = '';
/**
 * True while the editor's text is being replaced because the props changed. Such a change must not be reported as a
 * user edit.
 */
let isReplacing = false;
let masks: SecretMasks[] = [];
const hideSecrets = (): void => masks.forEach((each) => each.hideAll());
/** One column draws removed lines without their decorations, and so without masks. */
const allowsOneColumn = computed(() => findHiddenSpans(original, hiddenSecrets).length === 0);
const getOptions = () => ({ ...font.value, readOnly, useInlineViewWhenSpaceIsLimited: allowsOneColumn.value });
const maskedText = computed(() => maskHiddenSecrets(modified.value, hiddenSecrets));
const plainText = computed({
  get: () => maskedText.value.replaceAll('\r\n', '\n'),
  set: (typed) => (modified.value = restoreLineEndings(typed, modified.value)),
});
/**
 * True until the first change in newly supplied texts has been scrolled into view. Typing does not trigger scrolling.
 */
let shouldRevealChange = true;

const getWrapMode = (): 'on' | 'off' =>
  getAllowedEditorFeatures(original).wrap && getAllowedEditorFeatures(modified.value).wrap ? 'on' : 'off';

function revealSetting(diffEditor: editor.IStandaloneDiffEditor, { key, a, b }: SettingToReveal): void {
  const side = b === null ? diffEditor.getOriginalEditor() : diffEditor.getModifiedEditor();
  const lineNumber = findSettingLine(side.getValue(), key, b ?? a ?? '');
  side.setPosition({ lineNumber, column: 1 });
  side.revealLineInCenter(lineNumber, monaco.value?.editor.ScrollType.Immediate);
}

function revealFirstChange(diffEditor: editor.IStandaloneDiffEditor): void {
  const changes = diffEditor.getLineChanges();
  if (!shouldRevealChange || changes === null || models === null) return;
  shouldRevealChange = false;
  if (setting !== undefined) return revealSetting(diffEditor, setting);

  const at = findFirstChangePosition(changes, models);
  if (at !== null) diffEditor.revealPositionInCenterIfOutsideViewport(at);
}

function replace(model: editor.ITextModel | undefined, text: string): void {
  shouldRevealChange = true;
  instance.value?.updateOptions({ diffWordWrap: getWrapMode() });
  isReplacing = true;
  model?.setValue(preserveLeadingByteOrderMark(text));
  if (model && monaco.value) setLineEnding(monaco.value, model, text);
  isReplacing = false;
}

function create(): void {
  if (!monaco.value || !host.value || instance.value) return;

  const isSmallEnough =
    getAllowedEditorFeatures(original).language && getAllowedEditorFeatures(modified.value).language;
  const mode = isSmallEnough ? language : 'plaintext';
  const { editor: api } = monaco.value;
  models = {
    original: api.createModel(preserveLeadingByteOrderMark(original), mode),
    modified: api.createModel(preserveLeadingByteOrderMark(modified.value), mode),
  };
  setLineEnding(monaco.value, models.modified, modified.value);

  const diffEditor = api.createDiffEditor(host.value, {
    ...getSharedEditorOptions(),
    ...getOptions(),
    lineDecorationsWidth: base === undefined ? SIGN_WIDTH_PX : AUTHOR_WIDTH_PX,
    automaticLayout: true,
    originalEditable: false,
    renderSideBySideInlineBreakpoint: MAX_INLINE_WIDTH_PX,
    maxComputationTime: DIFF_TIMEOUT_MS,
    renderMarginRevertIcon: !readOnly,
    renderGutterMenu: false,
    renderOverviewRuler: false,
    ignoreTrimWhitespace: false,
    hideUnchangedRegions: { enabled: isSmallEnough },
    diffWordWrap: getWrapMode(),
    // Monaco always shows a glyph margin in the left editor. Enable it in the right editor too, so that both wrap lines
    // at the same column.
    glyphMargin: true,
    folding: false,
    // Make Tab move the focus out of the editor. Escape cannot be used for that, because it closes the dialog that
    // contains the editor.
    tabFocusMode: true,
  });

  // Work around a Monaco problem. It disables line wrapping in the left editor in one-column mode, and does not enable
  // it again in two-column mode.
  diffEditor.getOriginalEditor().onDidLayoutChange(() => {
    if ((host.value?.clientWidth ?? 0) > MAX_INLINE_WIDTH_PX)
      diffEditor.getOriginalEditor().updateOptions({ wordWrapOverride2: 'inherit' });
  });
  // Monaco builds all menus with the services of the newest editor, and those of a diff are disposed with it.
  api.create(document.createElement('div'), { model: null }).dispose();

  const sides = [diffEditor.getOriginalEditor(), diffEditor.getModifiedEditor()];
  masks = sides.map((side) => new SecretMasks(side, () => hiddenSecrets));
  lastEmitted = modified.value;

  comparison = diffEditor.createViewModel(models);
  diffEditor.onDidUpdateDiff(() => revealFirstChange(diffEditor));
  diffEditor.setModel(comparison);
  models.modified.onDidChangeContent(() => {
    if (models === null || readOnly || isReplacing) return;
    lastEmitted = models.modified.getValue();
    modified.value = lastEmitted;
  });
  instance.value = diffEditor;
}

watch([monaco, host], create, { flush: 'post' });
watch(
  () => original,
  (next) => replace(models?.original, next),
);
watch(modified, (next) => {
  if (next !== lastEmitted) replace(models?.modified, next);
  lastEmitted = next;
});
watch(
  () => setting && JSON.stringify(setting),
  () => {
    shouldRevealChange = true;
    if (instance.value) revealFirstChange(instance.value);
  },
);
watch(getOptions, (options) => {
  instance.value?.updateOptions(options);
  hideSecrets();
});
watch([() => hiddenSecrets?.isWholeValue, () => hiddenSecrets?.stored], hideSecrets);

onBeforeUnmount(() => {
  instance.value?.setModel(null);
  instance.value?.dispose();
  // Dispose the diff computation explicitly, because disposing the editor does not cancel it. It would otherwise report
  // an error when the text models are disposed.
  comparison?.dispose();
  models?.original.dispose();
  models?.modified.dispose();
});
</script>

<template>
  <div class="diff" :class="timeout">
    <p v-if="timeout" class="timeout text-note" role="status">{{ t(`value.diff.${timeout}`) }}</p>
    <div class="heads">
      <span class="truncate">{{ originalLabel }}</span>
      <span class="truncate">{{ modifiedLabel }}</span>
    </div>
    <div v-if="failed" class="plain">
      <pre class="mono" :style="fontStyle">{{ maskHiddenSecrets(original, hiddenSecrets) }}</pre>
      <textarea
        v-model="plainText"
        class="mono"
        :style="fontStyle"
        :aria-label="modifiedLabel"
        :readonly="readOnly || maskedText !== modified"
        spellcheck="false"
      />
    </div>
    <div v-else ref="host" class="surface" :style="authorLabels" />
  </div>
</template>

<style scoped>
.diff {
  display: flex;
  flex-direction: column;
  min-width: 0;
  min-height: 0;
}

.heads {
  display: grid;
  flex: none;
  grid-template-columns: 1fr 1fr;
  height: 24px;
  border-bottom: 1px solid var(--line);
  background: var(--bg-sunken);
  color: var(--text-muted);
  font-size: var(--text-sm);
  line-height: 24px;
}

.surface :deep(.current-change) {
  border-inline-start: 3px solid var(--accent);
}

.surface :deep(.change-author) {
  padding-inline-start: var(--s-2);
  color: var(--text);
  font-family: var(--font-ui);
  font-size: var(--text-xs);
  white-space: nowrap;
}

.surface :deep(.by-mine.added)::after {
  content: var(--i-added);
}

.surface :deep(.by-mine.removed)::after {
  content: var(--i-removed);
}

.surface :deep(.by-theirs.added)::after {
  content: var(--they-added);
}

.surface :deep(.by-theirs.removed)::after {
  content: var(--they-removed);
}

.surface :deep(.by-theirs) {
  font-weight: var(--weight-medium);
}

/* A line that they added is on the left, where the minus sign would contradict its label. */
.surface :deep(:has(> .change-author) > :is(.insert-sign, .delete-sign)) {
  visibility: hidden;
}

.timeout {
  padding: var(--s-1) var(--s-2);
  border-bottom: 1px solid var(--line);
}

.unmarked :deep(:is(.line-insert, .line-delete, .char-insert, .char-delete, .gutter-insert, .gutter-delete)) {
  background: none;
}

.unmarked :deep(:is(.insert-sign, .delete-sign)) {
  visibility: hidden;
}

.heads span {
  padding: 0 var(--s-2);
}

.surface,
.plain {
  flex: 1;
  min-height: 0;
}

.plain {
  display: grid;
  grid-template-columns: 1fr 1fr;
  overflow: auto;
}

.plain textarea {
  border: 0;
  background: transparent;
  resize: none;
}
</style>
