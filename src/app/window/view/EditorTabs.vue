<script setup lang="ts">
/** The tab bar of an editor group. A preview tab is in italics, a dot marks unsaved edits, and a diamond an unread change. */
import { Columns2, Ellipsis, File, X } from '@lucide/vue';
import { useResizeObserver } from '@vueuse/core';
import { computed, nextTick, shallowRef, useTemplateRef, watch } from 'vue';
import { escapeControlCharacters, escapeForDisplay } from '#core/model/display-escape.ts';
import { getZnodeName } from '#core/model/znode-path.ts';
import { formatPathsInText, formatZnodePath } from '#core/values/readable-names.ts';
import {
  getOtherSide,
  toTabKey,
  type EditorSide,
  type GroupTab,
  type TabRef,
} from '../../workbench/view/editor-groups.ts';
import { findDistinguishingAncestors } from '../../shared/view/base/short-names.ts';
import { isNonZnodeTabPath } from '../../workbench/view/tab-set.ts';
import { getView } from '../../shared/view/base/views.ts';
import { parseViewTabId, type ViewTabId } from '../../shared/view/i18n/command-name.ts';
import { useText } from '../../shared/view/i18n/use-text.ts';
import { useCommandsStore } from '../../shared/view/stores/commands.ts';
import { useWorkbenchStore } from '../../workbench/view/stores/workbench.ts';
import ConnectionBadge from '../../connections/view/ConnectionBadge.vue';
import ContextMenu from '../../shared/view/components/base/ContextMenu.vue';
import DropdownMenu from '../../shared/view/components/base/DropdownMenu.vue';
import IconButton from '../../shared/view/components/base/IconButton.vue';
import NodeName from '../../shared/view/components/base/NodeName.vue';
import { draggedTab } from '../../workbench/view/tab-drag.ts';
import { useTabClosing } from './use-tab-closing.ts';
import { useMenuCommands } from '../../shared/view/components/base/use-command-handler.ts';
import { useTabMenu } from './use-tab-menu.ts';
import { focusEditor } from '#app/workbench/view/editor-focus.ts';
import { useUnreadStore } from '../../znodes/view/stores/unread.ts';
import UnreadMark from '../../znodes/view/UnreadMark.vue';

const { side, tabs, active } = defineProps<{ side: EditorSide; tabs: readonly GroupTab[]; active: TabRef | null }>();
const { t } = useText();
const commands = useCommandsStore();
const workbench = useWorkbenchStore();
const unread = useUnreadStore();
const { close } = useTabClosing();
const getMenu = useTabMenu(side);
const strip = useTemplateRef<HTMLElement>('strip');

const activeKey = computed(() => active && toTabKey(active));
const activeTab = computed(() => tabs.find((tab) => toTabKey(tab) === activeKey.value));
const menuTab = shallowRef<GroupTab>();
const groupMenu = computed(() => getMenu(activeTab.value));
useMenuCommands(['closeOtherTabs', 'closeAllTabs', 'keepTab', 'revealInTree'], () => groupMenu.value);

const znodePaths = computed(() => tabs.map((tab) => tab.path).filter((path) => !isNonZnodeTabPath(path)));
const znodeNames = computed(() => znodePaths.value.map(getZnodeName));

/** The space between a verb and its path is not part of a znode name, so it needs no escape. */
function formatTitle(title: string): string {
  const verb = /^[^/]* (?=\/)/.exec(title)?.[0] ?? '';
  return formatPathsInText(escapeControlCharacters(verb) + escapeForDisplay(title.slice(verb.length)));
}

function describe({ connectionId, path }: GroupTab) {
  const ownBadge = workbench.isMixed ? [connectionId] : [];
  if (!isNonZnodeTabPath(path)) {
    const ancestors = findDistinguishingAncestors(path, znodePaths.value);
    return { icon: File, name: getZnodeName(path) || path, ancestors, title: formatZnodePath(path), badges: ownBadge };
  }
  const { name, subject } = parseViewTabId(path);
  const { icon, title, each } = getView(name);
  const text = subject === '' ? t(title) : formatTitle(each?.title(connectionId, subject) ?? subject);
  const badges = subject === '' ? undefined : each?.connections?.(connectionId, subject);
  return { icon, name: text, ancestors: '', title: text, badges: badges?.length ? [...new Set(badges)] : ownBadge };
}

const entries = computed(() =>
  tabs.map((tab) => ({ tab, key: toTabKey(tab), mark: unread.getMark(tab.connectionId, tab.path), ...describe(tab) })),
);
const findActiveElement = () => strip.value?.querySelector<HTMLElement>('[aria-selected="true"]');

function show({ connectionId, path }: TabRef): void {
  if (isNonZnodeTabPath(path)) workbench.openView(connectionId, path as ViewTabId);
  else workbench.openNode(connectionId, path);
  focusEditor();
}

function onKey(event: KeyboardEvent): void {
  if (event.altKey || event.ctrlKey || event.metaKey) return;
  if (event.key === 'ArrowRight') workbench.stepTab(1);
  else if (event.key === 'ArrowLeft') workbench.stepTab(-1);
  else if (event.key === 'Delete' && active !== null) close(active);
  else return;
  event.preventDefault();
  void nextTick(() => findActiveElement()?.focus());
}

function onDragStart(event: DragEvent, tab: TabRef): void {
  event.dataTransfer?.setData('application/x-zooscope-tab', '');
  draggedTab.value = { tab, from: side };
}

const revealActiveTab = (): void => findActiveElement()?.scrollIntoView({ block: 'nearest', inline: 'nearest' });
watch(activeKey, () => void requestAnimationFrame(revealActiveTab), { immediate: true });

// A split or a smaller window narrows the strip, which can hide the active tab.
useResizeObserver(strip, revealActiveTab);
</script>

<template>
  <div class="tab-bar" :class="{ focused: workbench.groups.focus === side }">
    <ContextMenu v-if="tabs.length > 0" :items="getMenu(menuTab ?? activeTab)">
      <div
        ref="strip"
        class="strip"
        role="tablist"
        :aria-label="t(side === 'left' ? 'workbench.tabs' : 'workbench.rightTabs')"
        @keydown="onKey"
        @contextmenu.self="menuTab = undefined"
        @wheel.passive="strip?.scrollBy($event.deltaY, 0)"
      >
        <div
          v-for="{ tab, key, mark, icon, name, ancestors, title, badges } in entries"
          :key="key"
          class="tab"
          role="tab"
          draggable="true"
          :class="{ active: key === activeKey, preview: tab.preview, dirty: tab.dirty }"
          :tabindex="key === activeKey ? 0 : -1"
          :aria-selected="key === activeKey"
          :title="tab.preview ? `${title}\n${t('workbench.previewTab')}` : title"
          @click="show(tab)"
          @dblclick="workbench.pinTab(tab.connectionId, tab.path)"
          @auxclick="$event.button === 1 && close(tab)"
          @contextmenu="menuTab = tab"
          @dragstart="onDragStart($event, tab)"
          @dragend="draggedTab = null"
        >
          <UnreadMark v-if="mark" :kind="mark" />
          <component :is="icon" v-else :size="14" aria-hidden="true" />
          <span v-if="isNonZnodeTabPath(tab.path)" class="name truncate">{{ name }}</span>
          <NodeName v-else class="name" :name="name" :neighbours="znodeNames" proportional />
          <NodeName v-if="ancestors" class="ancestors" :name="ancestors" proportional />
          <ConnectionBadge v-for="id in badges" :key="id" :connection-id="id" />
          <span v-if="tab.dirty" class="sr-only">{{ t('workbench.unsaved') }}</span>
          <span v-if="mark" class="sr-only">{{ t(`unread.mark.${mark}`) }}</span>
          <!-- This button is for the mouse only. Keyboard users have the Close tab command. -->
          <span
            class="close"
            aria-hidden="true"
            :title="t('workbench.closeTab', { path: isNonZnodeTabPath(tab.path) ? title : tab.path })"
            @click.stop="close(tab)"
            ><X :size="13"
          /></span>
        </div>
      </div>
    </ContextMenu>
    <span v-else class="strip" />
    <IconButton
      size="small"
      :icon="Columns2"
      :label="t(`workbench.moveTo.${getOtherSide(side)}`)"
      :keys="commands.getShortcutLabel('splitEditor')"
      :disabled="active === null"
      data-command="splitEditor"
      @click="active && workbench.moveTab(active, getOtherSide(side))"
    />
    <DropdownMenu :items="groupMenu" align="end">
      <IconButton size="small" :icon="Ellipsis" :label="t('workbench.tabActions')" :disabled="groupMenu.length === 0" />
    </DropdownMenu>
  </div>
</template>

<style scoped>
.tab-bar {
  display: flex;
  flex: none;
  align-items: center;
  gap: var(--s-1);
  height: 32px;
  padding-inline-end: var(--s-2);
  background: var(--bg-chrome);
  box-shadow: inset 0 -1px var(--line);
}

.strip {
  display: flex;
  flex: 1;
  min-width: 0;
  height: 100%;
  overflow: auto hidden;
  scrollbar-width: none;
}

.tab {
  position: relative;
  display: flex;
  flex: none;
  align-items: center;
  gap: 6px;
  max-width: 360px;
  padding: 0 4px 0 var(--s-3);
  border-inline-end: 1px solid var(--line);
  color: var(--text-muted);
}

.tab:hover {
  color: var(--text);
}

.tab.active {
  background: var(--bg-sheet);
  color: var(--text);
}

.tab-bar:not(.focused) .tab.active {
  color: var(--text-muted);
}

.focused .tab.active::before {
  position: absolute;
  inset: 0 0 auto;
  z-index: calc(var(--layer-sticky) + 1);
  height: 2px;
  background: var(--accent);
  content: '';
}

.ancestors {
  max-width: 160px;
  color: var(--text-muted);
  font-size: var(--text-xs);
}

.preview .name {
  font-style: italic;
}

/* An italic letter leans out of its box, and would be clipped. */
.name:not(.truncate) > :deep(:last-child) {
  padding-inline-end: 2px;
}

/* Chinese has no italics, and slanted characters look broken, so a preview tab is underlined instead. */
.preview .name:lang(zh) {
  font-style: normal;
  text-decoration: underline dotted var(--text-faint);
  text-underline-offset: 3px;
}

.tab:focus-visible {
  outline-offset: -2px;
}

.close {
  position: relative;
  flex: none;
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
