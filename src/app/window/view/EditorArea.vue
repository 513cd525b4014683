<script setup lang="ts">
/** The one or two editor groups. It keeps the focused group and the keyboard focus together. */
import { computed, useTemplateRef, watch } from 'vue';
import { getOtherSide, listGroupTabs, type EditorSide } from '../../workbench/view/editor-groups.ts';
import { useText } from '../../shared/view/i18n/use-text.ts';
import { useConnectionsStore } from '../../connections/view/stores/connections.ts';
import { useWorkbenchStore } from '../../workbench/view/stores/workbench.ts';
import Splitter from '../../shared/view/components/base/Splitter.vue';
import { useCommandHandler } from '../../shared/view/components/base/use-command-handler.ts';
import EditorGroup from './EditorGroup.vue';
import { draggedTab } from '../../workbench/view/tab-drag.ts';
import { useCachedConnectionIds } from './use-cached-connection-ids.ts';
import { focusEditor } from '#app/workbench/view/editor-focus.ts';
import { useCopyToClipboard } from '../../shared/view/components/base/use-copy-to-clipboard.ts';
import { useToastsStore } from '../../shared/view/stores/toasts.ts';
import TypeAheadField from './TypeAheadField.vue';
import { useEditorFocus } from './use-editor-focus.ts';

const rightShare = defineModel<number>('rightShare', { required: true });
const { t } = useText();
const connections = useConnectionsStore();
const workbench = useWorkbenchStore();
const area = useTemplateRef<HTMLElement>('area');
const left = computed(() => connections.byId.get(workbench.leftId ?? ''));
const right = computed(() => connections.byId.get(workbench.rightId ?? ''));
const cachedIds = useCachedConnectionIds(() => workbench.leftId);

function getGroupAttributes(side: EditorSide) {
  const focus = (): void => workbench.focusGroup(side);
  return {
    'data-side': side,
    ...(right.value && { role: 'region', 'aria-label': t(`workbench.group.${side}`) }),
    onPointerdownCapture: focus,
    onKeydownCapture: focus,
    onFocusin: focus,
  };
}

/** The drop area covers the other group, or the place where the right group will appear. */
const dropStyle = computed(() =>
  draggedTab.value?.from === 'left'
    ? { right: 0, width: `${rightShare.value}%` }
    : { left: 0, width: `${100 - rightShare.value}%` },
);

function onDrop(): void {
  if (draggedTab.value !== null) workbench.moveTab(draggedTab.value.tab, getOtherSide(draggedTab.value.from));
  draggedTab.value = null;
}

const copyText = useCopyToClipboard();
const getGroup = () => area.value?.querySelector<HTMLElement>(`[data-side="${workbench.groups.focus}"]`) ?? null;
const editorFocus = useEditorFocus({
  area,
  getGroup,
  onUndelivered(text) {
    const action = { label: t('workbench.typeAhead.copy'), run: () => void copyText(text) };
    useToastsStore().showSticky(t('workbench.typeAhead.undelivered'), action, undefined, 'warning');
  },
});

const isHoldingInput = computed(() => ['waiting', 'failed'].includes(editorFocus.state.value));

function stopWaiting(): void {
  if (isHoldingInput.value) editorFocus.cancel();
}

/** Focuses the tab itself, because the user has not asked to type into it. */
function moveKeyboardFocus(): void {
  const group = editorFocus.state.value === 'idle' ? getGroup() : null;
  if (group && !group.contains(document.activeElement))
    (group.querySelector<HTMLElement>('[role="tab"][aria-selected="true"]') ?? group).focus({ preventScroll: true });
}

// Without this, the user could type into one group while Save goes to the other.
watch(
  () => workbench.groups.focus,
  () => {
    if (document.activeElement === document.body || area.value?.contains(document.activeElement)) moveKeyboardFocus();
  },
  { flush: 'post' },
);

// Closing the tab that had the focus would leave a keyboard user at the start of the window.
watch(
  () => listGroupTabs(workbench.groups, workbench.groups.focus, workbench.leftId ?? '').length,
  (count, before) => {
    if (count < before && document.activeElement === document.body) moveKeyboardFocus();
  },
  { flush: 'post' },
);

useCommandHandler('focusNode', () => focusEditor());
useCommandHandler(
  'focusOtherGroup',
  () => {
    workbench.focusGroup(getOtherSide(workbench.groups.focus));
    focusEditor();
  },
  () => right.value !== undefined,
);
</script>

<template>
  <div ref="area" class="editor-area">
    <Splitter
      v-model="rightShare"
      direction="horizontal"
      of="second"
      :label="t('workbench.resize.groups')"
      :min="20"
      :max="80"
      :single="!right"
    >
      <template #first>
        <div class="editor-group" tabindex="-1" v-bind="getGroupAttributes('left')">
          <KeepAlive v-for="id in cachedIds" :key="id">
            <EditorGroup v-if="left?.connectionId === id" side="left" :connection="left" />
          </KeepAlive>
        </div>
      </template>
      <template #second>
        <div class="editor-group" tabindex="-1" v-bind="getGroupAttributes('right')">
          <EditorGroup v-if="right" side="right" :connection="right" />
        </div>
      </template>
    </Splitter>
    <TypeAheadField
      v-if="isHoldingInput"
      :has-failed="editorFocus.state.value === 'failed'"
      :has-input="editorFocus.held.length > 0"
      @hold="editorFocus.held.push($event)"
      @composing="editorFocus.setComposing($event)"
      @leave="stopWaiting"
      @escape="getGroup()?.focus()"
    />
    <div v-if="draggedTab" class="drop" :style="dropStyle" @dragover.prevent @drop.prevent="onDrop" />
  </div>
</template>

<style scoped>
.editor-area {
  position: relative;
  height: 100%;
}

.editor-group {
  height: 100%;
  outline: none;
}

.drop {
  position: absolute;
  inset-block: 32px 0;
  z-index: var(--layer-drop);
  border: 2px dashed var(--accent);
  background: var(--bg-press);
}
</style>
