<script setup lang="ts">
/**
 * The tab strip for a connection's open znodes and views. A preview tab is in italics, and a dot marks unsaved edits.
 */
import { X } from '@lucide/vue';
import { computed, nextTick, ref, useTemplateRef, watch } from 'vue';
import { escapeForDisplay } from '../../../../core/model/display-escape.ts';
import { getShortestUniquePathSuffix } from '../../base/short-names.ts';
import { isNonZnodeTabPath, type WorkbenchTab } from '../../base/tab-set.ts';
import { parseViewTabId, type ViewTabId } from '../../i18n/command-name.ts';
import { useText } from '../../i18n/use-text.ts';
import { useDialogsStore } from '../../stores/dialogs.ts';
import { useTreeStore } from '../../stores/tree.ts';
import { useUnsavedEditsStore } from '../../stores/unsaved.ts';
import { useWorkbenchStore } from '../../stores/workbench.ts';
import ContextMenu from '../base/ContextMenu.vue';
import NodeName from '../base/NodeName.vue';
import type { MenuItem } from '../base/menu-item.ts';
import { useCommandHandler } from '../base/use-command.ts';
import { getView } from '../../base/views.ts';

const { connectionId } = defineProps<{ connectionId: string }>();
const { t } = useText();
const workbench = useWorkbenchStore();
const dialogs = useDialogsStore();
const tree = useTreeStore();
const unsaved = useUnsavedEditsStore();
const strip = useTemplateRef<HTMLElement>('strip');

const tabs = computed(() => workbench.tabsOf(connectionId));
const active = computed(() => workbench.activeTab(connectionId));

/** Returns the full title of a tab: the znode's path or the view's name. */
function getFullTitle(path: string): string {
  if (!isNonZnodeTabPath(path)) return escapeForDisplay(path);
  const { name, subject } = parseViewTabId(path);
  return subject === ''
    ? t(getView(name).title)
    : escapeForDisplay(getView(name).each?.title(connectionId, subject) ?? subject);
}

const paths = computed(() => tabs.value.map(({ path }) => path).filter((path) => !isNonZnodeTabPath(path)));
const getShortTitle = ({ path }: WorkbenchTab): string =>
  isNonZnodeTabPath(path) ? getFullTitle(path) : getShortestUniquePathSuffix(path, paths.value);

function show(path: string): void {
  if (isNonZnodeTabPath(path)) workbench.openView(connectionId, path as ViewTabId, false);
  else workbench.openNode(connectionId, path);
}

function close(path: string): void {
  if (unsaved.isUnsaved(connectionId, path)) dialogs.open({ kind: 'closeTab', connectionId, path });
  else workbench.closeTab(connectionId, path);
}

/** Closes all tabs except the one for `path` and any tabs with unsaved edits. */
function closeOthers(path: string | null): void {
  unsaved.of(connectionId);
  workbench.closeOthers(connectionId, path);
}

const menuPath = ref<string | null>(null);
const menu = computed<MenuItem[]>(() => {
  const path = menuPath.value;
  if (path === null) return [];
  return [
    { id: 'close', label: t('workbench.tabMenu.close'), run: () => close(path) },
    { id: 'others', label: t('workbench.tabMenu.closeOthers'), run: () => closeOthers(path) },
    { id: 'all', label: t('workbench.tabMenu.closeAll'), run: () => closeOthers(null) },
    { kind: 'separator', id: 's1' },
    { id: 'keep', label: t('workbench.tabMenu.keep'), run: () => workbench.pinTab(connectionId, path) },
    {
      id: 'reveal',
      label: t('workbench.tabMenu.reveal'),
      disabled: isNonZnodeTabPath(path),
      run: () => void tree.of(connectionId).reveal(path),
    },
  ];
});

function onAuxClick(event: MouseEvent, path: string): void {
  if (event.button === 1) close(path);
}

function onKey(event: KeyboardEvent): void {
  const step = event.key === 'ArrowRight' ? 1 : event.key === 'ArrowLeft' ? -1 : 0;
  if (step === 0) {
    if (event.key === 'Delete' && active.value !== null) close(active.value);
    return;
  }
  event.preventDefault();
  workbench.stepTab(connectionId, step);
  void nextTick(() => strip.value?.querySelector<HTMLElement>('[aria-selected="true"]')?.focus());
}

watch(
  active,
  () => {
    void nextTick(() =>
      strip.value?.querySelector('[aria-selected="true"]')?.scrollIntoView({ block: 'nearest', inline: 'nearest' }),
    );
  },
  { immediate: true },
);

useCommandHandler(
  'closeTab',
  () => close(active.value ?? ''),
  () => active.value !== null,
);
useCommandHandler(
  'nextTab',
  () => workbench.stepTab(connectionId, 1),
  () => tabs.value.length > 1,
);
useCommandHandler(
  'previousTab',
  () => workbench.stepTab(connectionId, -1),
  () => tabs.value.length > 1,
);
</script>

<template>
  <ContextMenu :items="menu">
    <div ref="strip" class="strip" role="tablist" :aria-label="t('workbench.tabs')" @keydown="onKey">
      <div
        v-for="tab in tabs"
        :key="tab.path"
        class="tab"
        role="tab"
        :class="{ active: tab.path === active, preview: tab.preview, dirty: tab.dirty }"
        :tabindex="tab.path === active ? 0 : -1"
        :aria-selected="tab.path === active"
        :title="tab.preview ? `${getFullTitle(tab.path)}\n${t('workbench.previewTab')}` : getFullTitle(tab.path)"
        @click="show(tab.path)"
        @dblclick="workbench.pinTab(connectionId, tab.path)"
        @auxclick="onAuxClick($event, tab.path)"
        @contextmenu="menuPath = tab.path"
      >
        <component
          :is="getView(parseViewTabId(tab.path).name).icon"
          v-if="isNonZnodeTabPath(tab.path)"
          :size="14"
          aria-hidden="true"
        />
        <span v-if="isNonZnodeTabPath(tab.path)" class="name truncate">{{ getShortTitle(tab) }}</span>
        <NodeName v-else class="name" :name="getShortTitle(tab)" />
        <span v-if="tab.dirty" class="sr-only">{{ t('workbench.unsaved') }}</span>
        <!-- This button is for the mouse only. Keyboard users have the Close tab command. -->
        <span
          class="close"
          aria-hidden="true"
          :title="t('workbench.closeTab', { path: isNonZnodeTabPath(tab.path) ? getFullTitle(tab.path) : tab.path })"
          @click.stop="close(tab.path)"
          ><X :size="13"
        /></span>
      </div>
    </div>
  </ContextMenu>
</template>

<style scoped>
.strip {
  display: flex;
  flex: none;
  height: 32px;
  overflow: auto hidden;
  scrollbar-width: none;
  border-bottom: 1px solid var(--line);
  background: var(--bg-chrome);
}

.tab {
  position: relative;
  display: flex;
  flex: none;
  align-items: center;
  gap: var(--s-1);
  max-width: 240px;
  padding: 0 4px 0 var(--s-3);
  border-inline-end: 1px solid var(--line);
  color: var(--text-muted);
}

.tab:hover {
  color: var(--text);
}

.tab.active {
  margin-bottom: -1px;
  background: var(--bg-sheet);
  color: var(--text);
}

.tab.active::before {
  position: absolute;
  inset: 0 0 auto;
  height: 2px;
  background: var(--accent);
  content: '';
}

.preview .name {
  font-style: italic;
}

/* Chinese has no italics, and slanted characters look broken, so a preview tab is underlined instead. */
.preview .name:lang(zh) {
  font-style: normal;
  text-decoration: underline dotted var(--text-faint);
  text-underline-offset: 3px;
}

.close {
  position: relative;
  display: flex;
  align-items: center;
  justify-content: center;
  width: 20px;
  height: 20px;
  border-radius: var(--radius-s);
}

.close svg {
  visibility: hidden;
}

.tab:hover .close svg,
.tab.active .close svg {
  visibility: visible;
}

.close:hover {
  background: var(--bg-press);
}

.dirty .close:not(:hover)::after {
  position: absolute;
  width: 8px;
  height: 8px;
  border-radius: 50%;
  background: var(--text-muted);
  content: '';
}

.tab.dirty .close:not(:hover) svg {
  visibility: hidden;
}
</style>
