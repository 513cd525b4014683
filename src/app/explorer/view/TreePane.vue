<script setup lang="ts">
/** The znode tree with its toolbar, filter, sort options and context menu. */
import { Ellipsis, ListFilter, SearchX, X } from '@lucide/vue';
import { computed, nextTick, ref, shallowRef, useTemplateRef, watch } from 'vue';
import type { ConnectionState } from '../../connections/contract/connections.ts';
import { EMPTY_ROW_SELECTION, pruneRowSelection, type RowSelection } from '../../shared/view/base/row-selection.ts';
import { useText } from '../../shared/view/i18n/use-text.ts';
import { getPressedShortcut, useCommandsStore } from '../../shared/view/stores/commands.ts';
import { getSourceCapabilities, getConnectionHealth } from '../../connections/view/stores/connections.ts';
import { getZnodePathFromRowKey, useTreeStore } from '../../tree/view/stores/tree.ts';
import { useWatchesStore } from '../../watches/view/stores/watches.ts';
import { useWorkbenchStore } from '../../workbench/view/stores/workbench.ts';
import ContextMenu from '../../shared/view/components/base/ContextMenu.vue';
import EmptyState from '../../shared/view/components/base/EmptyState.vue';
import IconButton from '../../shared/view/components/base/IconButton.vue';
import DropdownMenu from '../../shared/view/components/base/DropdownMenu.vue';
import type { MenuItem } from '../../shared/view/components/base/menu-item.ts';
import { useCommandHandler } from '../../shared/view/components/base/use-command-handler.ts';
import { useIsOnScreen } from '../../shared/view/components/base/use-is-on-screen.ts';
import { useBulkNodeCommands } from './use-bulk-node-commands.ts';
import { useNodeMenu } from './use-node-menu.ts';
import SelectionActionBar from '../../shared/view/components/patterns/SelectionActionBar.vue';
import { treeFilterSlot, useTreeDecorations } from '../../tree/view/decorations.ts';
import { filterShownPaths } from '../../tree/view/rows/selectable-rows.ts';
import TreeList from '../../tree/view/TreeList.vue';
import { usePasteStore } from '../../tree/view/stores/paste.ts';
import { requestedSelection } from '../../tree/view/stores/select-results.ts';
import TreeNameField from './TreeNameField.vue';
import TreeToolbar from '../../tree/view/TreeToolbar.vue';
import { useTreeCommands } from './use-tree-commands.ts';
import { createStableComputed } from '../../shared/view/base/stable-computed.ts';
import SlotOutlet from '../../shared/view/components/base/SlotOutlet.vue';
import { useTreeFilter } from '../../tree/view/use-tree-filter.ts';
import { useTreeOptions } from '../../tree/view/use-tree-options.ts';
import { focusEditor, useTreeFocusRequest } from '../../workbench/view/editor-focus.ts';
import { useUnsavedEditsStore } from './stores/unsaved.ts';

const { connection } = defineProps<{ connection: ConnectionState }>();
const { t } = useText();
const workbench = useWorkbenchStore();
const commands = useCommandsStore();
const watches = useWatchesStore();

const id = computed(() => connection.connectionId);
const tree = useTreeStore().of(connection.connectionId);
const list = useTemplateRef<InstanceType<typeof TreeList>>('list');
const filterInput = useTemplateRef<HTMLInputElement>('filterInput');
const selected = computed(() => workbench.activePath(id.value));
const unsaved = useUnsavedEditsStore();
const decorations = useTreeDecorations(connection, {
  editStatusOf: (path) => unsaved.getZnodeStatus(id.value, path),
});
const watchedPaths = createStableComputed(() => watches.getActive(id.value).map(({ path }) => path));
const watched = computed(() => new Set(watchedPaths.value));
const rowCount = computed(() => {
  void tree.version.value;
  return tree.model.rowCount;
});
const capabilities = getSourceCapabilities(connection);
if (capabilities.watch) void watches.track(connection.connectionId).catch(() => undefined);

const { filter, query, isSearchRequested, applyFilterNow, onFilterEnter, findFirstMatch } = useTreeFilter(tree);
// A restored tab is open before its tree has a cursor.
watch(selected, (path) => path !== null && tree.cursor.value === null && tree.moveCursor(path), {
  immediate: true,
  once: true,
});
watch(selected, (path) => {
  // The cursor may be on the znode's status row, and stays there.
  if (path === null || (tree.cursor.value !== path && getCursorPath() === path)) return;
  // Commands act on the cursor, so it follows the open znode even if that has no row.
  tree.moveCursor(path);
  tree.selectIfListed(path);
});
const isOnScreen = useIsOnScreen();
watch(
  () => isOnScreen.value && !workbench.isTreeHidden,
  (isShown, _before, onCleanup) => {
    if (!isShown) return;
    tree.shownViews.value++;
    onCleanup(() => void tree.shownViews.value--);
  },
  { immediate: true },
);

function open(path: string, keep: boolean): void {
  workbench.openNode(id.value, path, keep);
}

function enterTree(): void {
  const match = findFirstMatch();
  if (match !== null) {
    tree.select(match);
    open(match, false);
  }
  list.value?.focus();
}

/**
 * Handles a click on a status row in the tree. For "access denied", it opens the "Go to path" dialog. For any other
 * status, such as "too many children", it lists the children.
 */
function onNote(path: string): void {
  const position = tree.model.locate(path);
  const note = position === null ? null : tree.model.listingOf(position)?.note;
  if (note?.kind === 'denied') commands.run('goToPath');
  else if (note != null && 'bytes' in note) void tree.listAnyway(path);
  else void tree.refresh(path);
}

const { buildMenu } = useNodeMenu({ inTree: true });
const getBulkCommands = useBulkNodeCommands({ inTree: true });
const selection = shallowRef<RowSelection>(EMPTY_ROW_SELECTION);
const selectionActions = computed(() =>
  selection.value.names.size === 0 ? [] : getBulkCommands(id.value, [...selection.value.names].sort()),
);
watch(selected, () => (selection.value = EMPTY_ROW_SELECTION));
watch(requestedSelection, (request) => {
  if (request?.connectionId !== id.value) return;
  selection.value = { names: new Set(request.paths.filter((path) => tree.rowOf(path) >= 0)), anchor: null };
});
// Deselect znodes that no longer have a row, so that no action affects znodes that the user cannot see.
watch(
  () => {
    void tree.version.value;
    return tree.model.rowsRevision;
  },
  () => (selection.value = pruneRowSelection(selection.value, filterShownPaths(tree.model, selection.value.names))),
);
const menuPath = ref<string | null>(null);
const getCursorPath = (): string | null => {
  const key = tree.cursor.value;
  return key === null ? null : getZnodePathFromRowKey(key);
};

/**
 * Called when a context menu opens on a row. If the row is not selected, the selection is cleared, because the menu
 * acts only on that row.
 */
function onMenu(path: string | null): void {
  menuPath.value = path;
  if (path !== null && !selection.value.names.has(path)) selection.value = EMPTY_ROW_SELECTION;
}

const menu = computed<MenuItem[]>(() => {
  const path = menuPath.value;
  if (path === null) return [];
  return selection.value.names.has(path) ? selectionActions.value : buildMenu({ connectionId: id.value, path });
});
const options = useTreeOptions(tree);

const { onKey: onTreeKey, findToolbarAction } = useTreeCommands({
  connection: () => connection,
  cursor: getCursorPath,
  selection: () => selection.value.names,
  selectionActions: () => selectionActions.value,
});

const paste = usePasteStore();
const nameRequest = computed(() => (paste.nameRequest?.connectionId === id.value ? paste.nameRequest : null));
function closeNameField(returnsFocus: boolean): void {
  paste.nameRequest = null;
  if (returnsFocus) list.value?.focus();
}

function onBodyKey(event: KeyboardEvent): void {
  if (event.target instanceof HTMLInputElement) return;
  onTreeKey(event);
  if (event.key === 'Escape' && !event.defaultPrevented) filter.value = '';
  // Ctrl+F goes to the filter if the open tab has nothing to search.
  if (getPressedShortcut(event) === 'Mod+F' && !commands.available.includes('find')) {
    event.preventDefault();
    commands.run('filterTree');
  }
}

function showAndFocus(focus: () => void): void {
  if (!workbench.isTreeHidden) return focus();
  workbench.isTreeHidden = false;
  void nextTick(focus);
}

const pane = useTemplateRef<HTMLElement>('pane');
watch(
  () => workbench.isTreeHidden,
  (isHidden) => isHidden && pane.value?.contains(document.activeElement) && commands.run('focusNode'),
  { flush: 'sync' },
);
useCommandHandler('focusTree', () => showAndFocus(() => (list.value ?? filterInput.value)?.focus()));
useTreeFocusRequest(connection.connectionId, () => list.value?.focus());
useCommandHandler('collapseAll', () => tree.collapseAll());
useCommandHandler('filterTree', () => showAndFocus(() => filterInput.value?.select()));
</script>

<template>
  <section ref="pane" class="pane" :aria-label="t('tree.title')">
    <header class="hstack wrap gap-1">
      <div class="filter">
        <ListFilter :size="13" aria-hidden="true" />
        <input
          ref="filterInput"
          v-model="filter"
          class="grow text-sm"
          type="text"
          :placeholder="t('tree.filter')"
          :aria-label="t('tree.filterHint')"
          :title="t('tree.filterKeys', { keys: commands.getShortcutLabel('filterTree') ?? '' })"
          spellcheck="false"
          autocomplete="off"
          @blur="applyFilterNow"
          @keydown.enter="onFilterEnter"
          @keydown.escape="filter = ''"
          @keydown.down.prevent="enterTree"
        />
        <button v-if="filter" type="button" class="muted" :aria-label="t('tree.clearFilter')" @click="filter = ''">
          <X :size="13" aria-hidden="true" />
        </button>
      </div>
      <TreeToolbar :connection="connection" :tree="tree" :find-action="findToolbarAction">
        <DropdownMenu :items="options" align="end">
          <IconButton size="small" :icon="Ellipsis" :label="t('tree.options')" />
        </DropdownMenu>
      </TreeToolbar>
    </header>
    <SlotOutlet
      v-if="query"
      :of="treeFilterSlot"
      :props="{ connectionId: id, query, isRequested: isSearchRequested }"
    />
    <ContextMenu :items="menu">
      <div class="body" @keydown="onBodyKey">
        <EmptyState
          v-if="rowCount === 0 && filter"
          compact
          :icon="SearchX"
          :title="t('tree.noMatch', { text: filter })"
        />
        <TreeList
          v-else
          ref="list"
          v-model:selection="selection"
          :connection-id="id"
          :decorations="decorations"
          :tree="tree"
          :label="t('tree.label', { name: connection.name })"
          :selected="selected"
          :watched="watched"
          :query="query"
          :chroot="connection.chroot === '/' ? '' : connection.chroot"
          :class="{ idle: getConnectionHealth(connection) !== 'fine' }"
          @open="open"
          @enter="focusEditor()"
          @keep-if-leaf="(path, isLeaf) => workbench.pinTabProvisionally(id, path, isLeaf)"
          @note="onNote"
          @menu="onMenu"
        />
        <TreeNameField
          v-if="nameRequest"
          :key="nameRequest.kind + nameRequest.path"
          :request="nameRequest"
          :tree="tree"
          :locate-row="(row) => list?.locateRow(row)"
          @close="closeNameField"
        />
      </div>
    </ContextMenu>
    <SelectionActionBar
      v-if="selectionActions.length > 0"
      narrow
      :count="selection.names.size"
      :items="selectionActions"
      @clear="selection = EMPTY_ROW_SELECTION"
    />
  </section>
</template>

<style scoped>
.pane {
  display: flex;
  flex-direction: column;
  height: 100%;
  background: var(--bg-sunken);
}

header {
  flex: none;
  padding: var(--s-2) var(--s-2) 6px;
}

.filter {
  display: flex;
  flex: 1 1 76px;
  align-items: center;
  gap: 5px;
  min-width: 0;
  height: 24px;
  padding: 0 6px;
  border: 1px solid var(--line-field);
  border-radius: var(--radius-m);
  background: var(--bg-field);
  color: var(--text-faint);
}

.filter:focus-within {
  border-color: var(--focus);
}

.filter input {
  border: 0;
  background: none;
  color: var(--text);
  text-overflow: ellipsis;
}

.filter input:focus-visible {
  outline: none;
}

.body {
  position: relative;
  display: flex;
  flex: 1;
  flex-direction: column;
  min-height: 0;
}

.idle {
  opacity: 0.75;
}
</style>
