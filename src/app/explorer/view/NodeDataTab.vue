<script setup lang="ts">
/**
 * Shows and edits a znode's data. One instance serves all znodes of an editor group, so the state of a znode belongs in
 * its `DataTabModel`, and a child component with state of its own needs the tab's key.
 */
import { Eye, EyeOff, FileCog, FileDiff, Search, Undo2 } from '@lucide/vue';
import { computed, defineAsyncComponent, ref, shallowRef, useTemplateRef } from 'vue';
import MonacoEditor from '../../values/view/editor/MonacoEditor.vue';
import type { EditorKeyboardState } from '../../values/view/editor/tab-focus-escape.ts';
import type { TextDecorations } from '../../values/view/editor/model-text.ts';
import { VALUE_LAYER_CODECS } from '#core/values/layers.ts';
import { isTextEncodingLayer, getLayerNames } from '../../values/view/layered-value.ts';
import { useFormat } from '../../shared/view/i18n/use-format.ts';
import { useText } from '../../shared/view/i18n/use-text.ts';
import { escapeForDisplay } from '#core/model/display-escape.ts';
import { hasUnsavedData, useNodeStore, getServerValue } from '../../znodes/view/stores/node.ts';
import { useUnreadStore } from '../../znodes/view/stores/unread.ts';
import { useInspectorPreferencesStore } from './stores/inspector-preferences.ts';
import Button from '../../shared/view/components/base/Button.vue';
import IconButton from '../../shared/view/components/base/IconButton.vue';
import DropdownMenu from '../../shared/view/components/base/DropdownMenu.vue';
import { joinMenuGroups } from '../../shared/view/components/base/menu-item.ts';
import LoadingIndicator from '../../shared/view/components/base/LoadingIndicator.vue';
import { useCommandHandler } from '../../shared/view/components/base/use-command-handler.ts';
import ValueLayerBar from './ValueLayerBar.vue';
import ValueLayerNotes from './ValueLayerNotes.vue';
import { isSecretZnode } from '../../values/view/hidden-secrets.ts';
import NodeDataNotes from './NodeDataNotes.vue';
import NodeDataStatusBar from './NodeDataStatusBar.vue';
import NodeDataViewer from './NodeDataViewer.vue';
import ValueDisplayControls from './ValueDisplayControls.vue';
import NoticeBar from '../../shared/view/components/base/NoticeBar.vue';
import NodeTabToolbar from '../../znodes/view/NodeTabToolbar.vue';
import NodeReadInfo from './NodeReadInfo.vue';
import { useNodeSaveAction } from '../../znodes/view/node-save-action.ts';
import SaveReviewDialog from '../../znodes/view/SaveReviewDialog.vue';
import { useDataTabCommands } from './use-data-tab-commands.ts';
import type { ZnodeTab } from './znode-tab.ts';
import { getWriteUnlock } from '../../connections/view/stores/connections.ts';
import { listDraftWarnings } from './use-save-node-value.ts';

const CustomFormatNotes = defineAsyncComponent(() => import('./CustomFormatNotes.vue'));
const UnreadChangeBar = defineAsyncComponent(() => import('./unread/UnreadChangeBar.vue'));

const { tab } = defineProps<{ tab: ZnodeTab; openTabs: readonly ZnodeTab[] }>();

const { t } = useText();
const { bytes } = useFormat();
const nodes = useNodeStore();
const unread = useUnreadStore();
const inspector = useInspectorPreferencesStore();
const editor = useTemplateRef<InstanceType<typeof MonacoEditor>>('editor');

const model = computed(() => tab.data);
const view = computed(() => tab.data.view);
const doc = computed(() => tab.format.doc.value);
const access = computed(() => tab.format.access.value);
const layerNames = computed(() => getLayerNames(model.value.layers.opened.value));
const encoding = computed(() => layerNames.value.find(isTextEncodingLayer));
const dirty = computed(() => hasUnsavedData(doc.value));
const size = computed(() => model.value.data?.length ?? 0);
const formatSuffix = computed(() =>
  doc.value.format ? t('common.comma') + t('value.custom.decodedWith', { name: doc.value.format.name }) : '',
);
const isProperties = computed(() => view.value.shown.value.mode === 'properties' && model.value.binaryAsJson === null);
const hidesSecrets = computed(() => model.value.secrets.hidden.value);
const showsViewer = computed(() => model.value.isHex || model.value.layout === 'table');
const unreadChange = computed(() =>
  unread.isEnabled && model.value.isShown ? unread.get(tab.connectionId, tab.path) : null,
);
const unreadLines = shallowRef<TextDecorations | null>(null);
const cursorText = computed(() => {
  const position = model.value.cursor;
  if (position === null) return '';
  return 'offset' in position
    ? t('node.data.offset', { offset: `0x${position.offset.toString(16)}` })
    : t('node.data.cursor', position);
});
const keyboard = ref<EditorKeyboardState>('away');
/** A hint on how to leave the editor with the keyboard, shown while the editor has the focus. */
const exitHint = computed(() =>
  keyboard.value === 'away' || model.value.editorProps.readOnly
    ? ''
    : t(keyboard.value === 'leaving' ? 'node.data.leaving' : 'node.data.exitHint'),
);

const editActions = computed(() => {
  const review = (): void => void model.value.review();
  const revert = (): void => void nodes.revert(doc.value.connectionId, doc.value.path);
  return [
    { id: 'showDiff', icon: FileDiff, label: t('node.data.showDiff'), disabled: !model.value.canSave, run: review },
    { id: 'revertEdits', icon: Undo2, label: t('node.data.revert'), disabled: !dirty.value, run: revert },
  ];
});
const getMenu = () => joinMenuGroups([dirty.value ? editActions.value : [], model.value.menu]);
useDataTabCommands(
  () => tab.data,
  () => editActions.value,
);
const save = (): void => void model.value.save();
useCommandHandler('save', save);
// This stays enabled while a znode loads, because each change of a command's state rebuilds the native menus.
useCommandHandler(
  'find',
  () => editor.value?.find(),
  () => !showsViewer.value,
);
useNodeSaveAction({
  canSave: () => model.value.canSave,
  isSaving: () => model.value.isBusy,
  isWaiting: () => model.value.reviewing || Boolean(doc.value.conflict),
  save,
});
</script>

<template>
  <div class="data-tab">
    <NodeTabToolbar>
      <div class="data-tools hstack gap-1">
        <!-- Their room is reserved before the first edit, because a toolbar that grows can wrap and move the text. -->
        <div class="edit-actions hstack gap-1" :class="{ reserved: !dirty }">
          <Button
            v-for="{ id, label, disabled, run } in editActions"
            :key="id"
            size="small"
            variant="ghost"
            :disabled="disabled"
            :data-command="id"
            @click="run"
          >
            {{ label }}
          </Button>
        </div>
        <IconButton
          :icon="Search"
          :label="t('node.data.find')"
          :disabled="!doc.base || showsViewer"
          data-command="find"
          @click="editor?.find()"
        />
        <DropdownMenu :items="getMenu" align="end">
          <IconButton :icon="FileCog" :label="t('node.data.more')" :disabled="!doc.base" />
        </DropdownMenu>
      </div>
    </NodeTabToolbar>
    <div v-if="!doc.base" class="editor"><LoadingIndicator /></div>
    <KeepAlive v-for="{ id } in openTabs" :key="id">
      <NodeDataViewer v-if="id === tab.id && doc.base && showsViewer" class="editor" :model="model" />
    </KeepAlive>
    <MonacoEditor
      ref="editor"
      class="editor"
      v-bind="model.editorProps"
      :wrap="inspector.preferences.wrapsLines"
      :hidden-secrets="model.secrets.forEditor.value"
      :match="tab.requestedMatch"
      :decorations="unreadLines"
      @match-handled="tab.endMatchRequest"
      @cursor="model.setCursor"
      @keyboard="keyboard = $event"
    />
    <!-- Notices differ between znodes. They are below the editor, so that they never move its text. -->
    <div v-if="doc.base" class="notices">
      <UnreadChangeBar
        v-if="unreadChange"
        :key="tab.id"
        :tab="tab"
        :change="unreadChange"
        @decorate="unreadLines = $event"
        @go-to="editor?.goTo($event, 1)"
      />
      <ValueLayerBar
        v-if="model.showsLayerBar"
        :path="doc.path"
        :layers="model.layers"
        :choosing="model.viewChoice"
        :kind="view.detected.value.kind"
        :reader="model.binaryAsJson?.reader ?? null"
        :format="tab.format"
        :stored-bytes="doc.format ? (tab.doc.base?.data?.length ?? 0) : size"
        :read-only="!access.canEdit"
      />
      <ValueLayerNotes
        :layers="model.layers"
        :unwritable="model.encodingError"
        :editable="model.inEditor && access.canEdit"
      />
      <NoticeBar v-if="model.binaryFormatNote" :text="model.binaryFormatNote">
        <Button size="small" variant="ghost" @click="model.setMode('hex')">{{ t('value.showBytes') }}</Button>
      </NoticeBar>
      <NodeDataNotes
        :view="view"
        :data="model.data"
        :content="model.inEditor && !model.layers.opened.value.stopped ? model.layers.content.value : null"
        :access="access"
        :too-large="model.tooLarge"
        :child-count="getServerValue(doc)?.stat.numChildren ?? 0"
        @show-children="tab.selectTab('children')"
      />
    </div>
    <div v-if="doc.format || tab.format.applicable.value || tab.format.isUnknown.value" class="notices">
      <CustomFormatNotes :format="tab.format" :can-write="tab.access.canSubmit" />
    </div>
    <NodeDataStatusBar
      v-if="doc.base"
      :view="view"
      :data="model.data"
      :access="access"
      :cursor="cursorText"
      :too-large="model.tooLarge"
      :problem="model.problem"
      :exit-hint="exitHint"
      :encoding="encoding ? VALUE_LAYER_CODECS[encoding].label : null"
      @go-to="(line, column) => editor?.goTo(line, column)"
    >
      <template #controls>
        <ValueDisplayControls
          :model="model"
          :decodes-escapes="isProperties"
          :shows-viewer="showsViewer"
          @layout="model.layout = $event"
        />
      </template>
      <button
        v-if="model.secrets.present.value"
        :key="tab.id"
        type="button"
        class="secrets link hstack gap-1"
        data-command="toggleSecrets"
        :title="t(hidesSecrets ? 'value.secrets.hidden' : 'value.secrets.shown')"
        @click="model.secrets.revealed.value = hidesSecrets"
      >
        <component :is="hidesSecrets ? Eye : EyeOff" :size="12" aria-hidden="true" />
        {{ t(hidesSecrets ? 'value.secrets.show' : 'value.secrets.hide') }}
      </button>
      <span v-if="view.canEditFormatted.value && dirty && !model.problem" class="truncate">{{
        t(isProperties ? 'node.data.savedEscaped' : 'node.data.savedPacked')
      }}</span>
      <NodeReadInfo v-if="!inspector.isShownOn('data')" :connection-id="doc.connectionId" :value="doc.base" />
    </NodeDataStatusBar>
    <footer v-else class="view-footer" />
    <SaveReviewDialog
      v-if="model.reviewing && model.isShown"
      :key="tab.id"
      :problem="model.problem"
      :title="t('review.title', { name: escapeForDisplay(doc.path) })"
      :warnings="listDraftWarnings(doc)"
      :unlock="getWriteUnlock(doc.connectionId)"
      :path="doc.path"
      :before="doc.base?.data ?? null"
      :after="model.data"
      :layers="layerNames"
      :is-secret="isSecretZnode(doc.connectionId, doc.path)"
      :shows-secrets="model.secrets.revealed.value"
      :before-label="
        t('review.now', { version: doc.base?.stat.version ?? '', size: bytes(doc.base?.data?.length ?? 0) }) +
        formatSuffix
      "
      :after-label="t('review.after', { size: bytes(size) }) + formatSuffix"
      @save="model.write"
      @back="model.reviewing = false"
    />
  </div>
</template>

<style scoped>
/* The parts join the pane's column, so that the pane can put its own notes above the status bar. */
.data-tab {
  display: contents;
}

.view-footer {
  order: 1;
}

.secrets {
  flex: none;
  height: 100%;
  outline-offset: -2px;
}

/* When the editor shrinks, Monaco keeps its size for one more frame, and must not cover the notices. */
.notices {
  position: relative;
}

.notices > :deep(*) {
  border-top: 1px solid var(--line);
  border-bottom: 0;
}

/* Buttons follow their text, because toasts cover the right corner. */
.notices :deep(.note-bar > p) {
  max-width: max-content;
}

.data-tab > .editor {
  flex: 1;
  min-height: 66px;
}

.reserved {
  visibility: hidden;
}

/* The data menu has these actions too. */
@container znode (width < 640px) {
  .edit-actions {
    display: none;
  }
}
</style>
