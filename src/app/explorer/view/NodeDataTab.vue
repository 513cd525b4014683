<script setup lang="ts">
/** Shows and edits a znode's data. A save expects the znode version that was read. */
import { FileCog, Search, WrapText } from '@lucide/vue';
import { computed, defineAsyncComponent, ref, useTemplateRef, watch } from 'vue';
import { flushPendingEdits } from '../../shared/view/base/pending-edits.ts';
import HexEditor from '../../values/view/editor/HexEditor.vue';
import MonacoEditor from '../../values/view/editor/MonacoEditor.vue';
import type { EditorKeyboardState } from '../../values/view/editor/tab-focus-escape.ts';
import { VALUE_LAYER_CODECS } from '#core/values/layers.ts';
import { BINARY_FORMAT_READERS } from '#core/values/readers.ts';
import { isTextEncodingLayer, getLayerNames } from '../../values/view/layered-value.ts';
import { toMonacoLanguage } from '../../values/view/view-mode.ts';
import { useFormat } from '../../shared/view/i18n/use-format.ts';
import { useText } from '../../shared/view/i18n/use-text.ts';
import { escapeForDisplay } from '#core/model/display-escape.ts';
import { useDialogsStore } from '../../shared/view/stores/dialogs.ts';
import {
  getCurrentNodeData,
  hasUnsavedData,
  useNodeStore,
  getServerValue,
  type NodeEditorState,
} from '../../znodes/view/stores/node.ts';
import { useInspectorPreferencesStore } from './stores/inspector-preferences.ts';
import { getDraftEncodingError } from '../../znodes/view/stores/node-doc.ts';
import { useToastsStore } from '../../shared/view/stores/toasts.ts';
import Button from '../../shared/view/components/base/Button.vue';
import IconButton from '../../shared/view/components/base/IconButton.vue';
import DropdownMenu from '../../shared/view/components/base/DropdownMenu.vue';
import { useCommandHandler } from '../../shared/view/components/base/use-command-handler.ts';
import ValueLayerBar from './ValueLayerBar.vue';
import ValueLayerNotes from './ValueLayerNotes.vue';
import HiddenSecretsNotice from '../../values/view/HiddenSecretsNotice.vue';
import { useValueLayers } from './use-value-layers.ts';
import { useValueDisplayState } from './use-value-display-state.ts';
import { useValueViewSettings } from '../../values/view/use-value-view-settings.ts';
import NodeDataNotes from './NodeDataNotes.vue';
import NodeDataStatusBar from './NodeDataStatusBar.vue';
import ValueLayoutSwitch from './ValueLayoutSwitch.vue';
import NoticeBar from '../../shared/view/components/base/NoticeBar.vue';
import NodeTabToolbar from '../../znodes/view/NodeTabToolbar.vue';
import NodeReadInfo from './NodeReadInfo.vue';
import { useNodeSaveAction } from '../../znodes/view/node-save-action.ts';
import SaveReviewDialog from '../../znodes/view/SaveReviewDialog.vue';
import { useDataTabMenu } from './use-data-tab-menu.ts';
import type { ZnodeEditRestrictions } from '../../znodes/view/use-znode-edit-restrictions.ts';
import { useSaveNodeValue } from './use-save-node-value.ts';
import { useValueEditorModel } from './use-value-editor-model.ts';
import ViewModeSelect from './ViewModeSelect.vue';

const ValueTable = defineAsyncComponent(() => import('../../values/view/ValueTable.vue'));

const { doc, access } = defineProps<{ doc: NodeEditorState; access: ZnodeEditRestrictions }>();
const emit = defineEmits<{ showChildren: [] }>();

const NO_BYTES = new Uint8Array(0);

const { t } = useText();
const { bytes } = useFormat();
const nodes = useNodeStore();
const toasts = useToastsStore();
const dialogs = useDialogsStore();
const inspector = useInspectorPreferencesStore();
type Editor = InstanceType<typeof MonacoEditor>;
const storedEditor = useTemplateRef<Editor>('storedEditor');
const readingEditor = useTemplateRef<Editor>('readingEditor');
const fixedEditor = useTemplateRef<Editor>('fixedEditor');
const editor = computed(() => fixedEditor.value ?? readingEditor.value ?? storedEditor.value);
const hexEditor = useTemplateRef<InstanceType<typeof HexEditor>>('hexEditor');

/**
 * The znode's editor state, read directly from the store. The `doc` prop lags behind the store until the next render.
 */
const owner = nodes.subscriptionOf(doc.connectionId, doc.path);
const latestDoc = computed(() => nodes.doc(doc.connectionId, doc.path) ?? doc);
const data = computed(() => getCurrentNodeData(latestDoc.value));
const viewChoice = useValueViewSettings(doc.connectionId, doc.path);
const layers = useValueLayers(() => latestDoc.value, viewChoice);
const { opened, content } = layers;
const view = useValueEditorModel(() => content.value, layers.editContent, viewChoice);
const { shown, text, formatted, canEditFormatted } = view;
const { binaryAsJson, secrets, layouts, layout, readOnlyText } = useValueDisplayState(
  () => latestDoc.value,
  view,
  layers,
  viewChoice,
);
const encodingError = computed(() => getDraftEncodingError(latestDoc.value));
/**
 * The editors' Vue key. A change of encoding recreates the editors, so undo cannot restore text from the old encoding.
 */
const layerChainKey = computed(() => getLayerNames(opened.value).join());
const encoding = computed(() => getLayerNames(opened.value).find(isTextEncodingLayer));
const binaryFormatNote = computed(
  () => binaryAsJson.value && t('value.reading', { form: BINARY_FORMAT_READERS[binaryAsJson.value.reader].label }),
);
/** Whether the user opened the toolbar for compression and encoding. For plain text, it is hidden by default. */
const isLayerBarRequested = ref<boolean>(false);
const hasLayers = computed(
  () =>
    opened.value.layers.length > 0 ||
    view.detected.value.kind === 'binary' ||
    binaryAsJson.value !== null ||
    viewChoice.choice.value.layers?.length === 0,
);
/** The view mode. Pending edits are applied before a mode change, because they are valid only in the old mode. */
const mode = computed({
  get: () => view.mode.value,
  set: (next) => {
    flushPendingEdits();
    if (encodingError.value !== null) return;
    // Detect compression and encoding again, because bytes edited in hex mode may now be valid text.
    if (view.mode.value === 'hex') layers.replaceStored(data.value);
    view.setMode(next);
  },
});
const wrap = ref<boolean>(false);
const cursor = ref<{ readonly line: number; readonly column: number } | { readonly offset: number } | null>(null);
const cursorText = computed(() => {
  const position = cursor.value;
  if (position === null) return '';
  return 'offset' in position
    ? t('node.data.offset', { offset: `0x${position.offset.toString(16)}` })
    : t('node.data.cursor', position);
});
const keyboard = ref<EditorKeyboardState>('away');
/** A hint on how to leave the editor with the keyboard, shown while the editor has the focus. */
const exitHint = computed(() =>
  keyboard.value === 'away' || textReadOnly.value
    ? ''
    : t(keyboard.value === 'leaving' ? 'node.data.leaving' : 'node.data.exitHint'),
);

const dirty = computed(() => hasUnsavedData(latestDoc.value));
const size = computed(() => data.value?.length ?? 0);
const tooLarge = computed(() => size.value > access.maxDataBytes);
const textReadOnly = computed(() => access.readOnly || shown.value.textLocked);
const inEditor = computed(() => readOnlyText.value === null && layout.value !== 'table');
const isProperties = computed(() => shown.value.mode === 'properties' && binaryAsJson.value === null);
const isHex = computed(() => inEditor.value && shown.value.mode === 'hex');

const problem = computed(() => {
  const syntaxError = view.problem.value;
  // Hide the error if the editor shows a reformatted text. That text is valid, and the error's line numbers would not
  // match it.
  if (syntaxError === null || (formatted.value ?? text.value) !== text.value) return null;
  const what =
    syntaxError.kind === 'json'
      ? t(`node.data.jsonProblem.${syntaxError.problem.fault}`)
      : t(`node.data.xmlProblem.${syntaxError.problem.fault}`);
  const { line, column } = syntaxError.problem;
  return { line, column, text: t('node.data.problemAt', { line, column, what }) };
});

const { canSave, reviewing, review, save, write } = useSaveNodeValue({
  doc: latestDoc,
  access: () => access,
  view,
  tooLarge,
  problem,
});
const menu = useDataTabMenu({
  doc: latestDoc,
  data,
  view,
  layers,
  readOnly: () => access.readOnly,
  isHex,
  layerBar: {
    isVisible: () => hasLayers.value || isLayerBarRequested.value,
    show: () => (isLayerBarRequested.value = true),
  },
});

function focus(): void {
  if (isHex.value) hexEditor.value?.focus();
  else editor.value?.focus();
}

watch(isHex, () => {
  cursor.value = null;
});
useCommandHandler('save', () => void save());
useCommandHandler('focusNode', focus);
useNodeSaveAction({
  canSave: () => canSave.value,
  isSaving: () => latestDoc.value.busy === 'saving',
  isWaiting: () => reviewing.value || Boolean(latestDoc.value.conflict),
  save: () => void save(),
});
</script>

<template>
  <div class="data-tab">
    <NodeTabToolbar>
      <ViewModeSelect
        v-model="mode"
        :view="view"
        :has-reading="binaryAsJson !== null"
        :disabled="encodingError !== null"
      />
      <ValueLayoutSwitch v-if="layouts.length > 1" v-model="layout" :layouts="layouts" :decodes="isProperties" />
      <template v-if="!isHex && layout !== 'table'">
        <IconButton
          :icon="WrapText"
          :label="t('node.data.wrap')"
          :pressed="wrap"
          :disabled="view.longLine.value && formatted === null"
          @click="wrap = !wrap"
        />
        <IconButton :icon="Search" :label="t('node.data.find')" @click="editor?.find()" />
      </template>
      <DropdownMenu :items="menu"><IconButton :icon="FileCog" :label="t('node.data.more')" /></DropdownMenu>
      <template v-if="dirty">
        <Button size="small" :disabled="!canSave" @click="review">{{ t('node.data.showDiff') }}</Button>
        <Button size="small" :disabled="doc.busy === 'saving'" @click="nodes.revert(doc.connectionId, doc.path)">
          {{ t('node.data.revert') }}
        </Button>
      </template>
    </NodeTabToolbar>
    <ValueLayerBar
      v-if="hasLayers || isLayerBarRequested"
      :path="doc.path"
      :layers="layers"
      :choosing="viewChoice"
      :kind="view.detected.value.kind"
      :reader="binaryAsJson?.reader ?? null"
      :stored-bytes="size"
      :read-only="access.readOnly"
    />
    <ValueLayerNotes :layers="layers" :unwritable="encodingError" :editable="inEditor && !access.readOnly" />
    <NoticeBar v-if="binaryFormatNote" :text="binaryFormatNote"
      ><Button size="small" variant="ghost" @click="mode = 'hex'">{{ t('value.showBytes') }}</Button></NoticeBar
    >
    <HiddenSecretsNotice :secrets="secrets" :editable="!access.readOnly && !binaryAsJson">
      <Button
        size="small"
        :disabled="dirty || !access.canWrite"
        @click="
          dialogs.open({ kind: 'changeValues', connectionId: doc.connectionId, paths: [doc.path], found: undefined })
        "
      >
        {{ t('value.secrets.change') }}
      </Button>
    </HiddenSecretsNotice>
    <NodeDataNotes
      :view="view"
      :data="data"
      :content="inEditor && !opened.stopped ? content : null"
      :access="access"
      :too-large="tooLarge"
      :child-count="getServerValue(doc)?.stat.numChildren ?? 0"
      @show-children="emit('showChildren')"
    />
    <ValueTable
      v-if="layout === 'table'"
      class="editor"
      :text="binaryAsJson?.text ?? text"
      :hides-secrets="secrets.hidden.value"
    />
    <MonacoEditor
      v-else-if="readOnlyText !== null"
      ref="fixedEditor"
      class="editor"
      read-only
      :model-value="readOnlyText"
      :language="binaryAsJson ? 'json' : toMonacoLanguage(shown.mode)"
      :read-only-reason="access.readOnlyReason || (binaryFormatNote ?? t('value.secrets.hiddenLocked'))"
      :wrap="wrap"
      :label="t('value.readingOf', { path: doc.path })"
    />
    <HexEditor
      v-if="isHex"
      ref="hexEditor"
      :key="`hex ${layerChainKey}`"
      class="editor"
      :model-value="content ?? NO_BYTES"
      :read-only="access.readOnly"
      :label="t('node.data.editor', { path: doc.path })"
      @update:model-value="view.onHexEdit"
      @cursor="cursor = { offset: $event }"
      @refused="toasts.show(t('node.data.pasteNotHex'), 'info')"
    />
    <!-- The formatted view has its own editor, so that formatting never enters the undo history of the stored text. -->
    <MonacoEditor
      v-if="inEditor && !isHex && formatted !== null"
      ref="readingEditor"
      :key="`formatted ${layerChainKey}`"
      :identity="owner && { owner, slot: `formatted ${layerChainKey}` }"
      class="editor"
      :model-value="formatted"
      :revision="latestDoc.refreshes"
      :language="toMonacoLanguage(shown.mode)"
      :read-only="textReadOnly || !canEditFormatted"
      :read-only-reason="access.readOnly ? access.readOnlyReason : t('node.data.formattedLocked')"
      :problem="problem"
      :wrap="wrap"
      :label="t('node.data.formattedOf', { path: doc.path })"
      @update:model-value="view.onFormattedEdit"
      @cursor="cursor = $event"
      @keyboard="keyboard = $event"
    />
    <MonacoEditor
      v-if="inEditor && !isHex"
      v-show="formatted === null"
      ref="storedEditor"
      :key="`stored ${layerChainKey}`"
      :identity="owner && { owner, slot: `stored ${layerChainKey}` }"
      class="editor"
      :model-value="text"
      :revision="latestDoc.refreshes"
      :language="toMonacoLanguage(shown.mode)"
      :read-only="textReadOnly"
      :read-only-reason="access.readOnly ? access.readOnlyReason : t('node.data.locked')"
      :wrap="wrap"
      :problem="problem"
      :label="t('node.data.editor', { path: doc.path })"
      :placeholder="textReadOnly ? '' : t('node.data.placeholder')"
      @update:model-value="view.onStoredEdit"
      @cursor="cursor = $event"
      @keyboard="keyboard = $event"
    />
    <NodeDataStatusBar
      :view="view"
      :data="data"
      :access="access"
      :cursor="cursorText"
      :too-large="tooLarge"
      :problem="problem"
      :exit-hint="exitHint"
      :encoding="encoding ? VALUE_LAYER_CODECS[encoding].label : null"
      @go-to="(line, column) => editor?.goTo(line, column)"
    >
      <span v-if="canEditFormatted && dirty && !problem">{{
        t(isProperties ? 'node.data.savedEscaped' : 'node.data.savedPacked')
      }}</span>
      <NodeReadInfo
        v-if="doc.base && !inspector.isShownOn('data')"
        :connection-id="doc.connectionId"
        :value="doc.base"
        :access="access"
      />
    </NodeDataStatusBar>
    <SaveReviewDialog
      v-if="reviewing"
      :problem="problem?.text"
      :title="t('review.title', { name: escapeForDisplay(doc.path) })"
      :connection-name="access.connectionName"
      :before="doc.base?.data ?? null"
      :after="data"
      :layers="getLayerNames(opened)"
      :before-label="
        t('review.now', { version: doc.base?.stat.version ?? '', size: bytes(doc.base?.data?.length ?? 0) })
      "
      :after-label="t('review.after', { size: bytes(size) })"
      @save="write"
      @back="reviewing = false"
    />
  </div>
</template>

<style scoped>
.data-tab {
  display: flex;
  flex-direction: column;
  height: 100%;
  min-height: 0;
}

.editor {
  flex: 1;
  min-height: 0;
}
</style>
