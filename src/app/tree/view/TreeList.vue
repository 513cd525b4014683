<script setup lang="ts">
/**
 * Renders the rows of the tree, handles mouse and keyboard input, and reports the visible rows so that their child
 * counts are loaded.
 */
import { useTimeoutFn } from '@vueuse/core';
import { computed, onMounted, ref, useTemplateRef, watch } from 'vue';
import { escapeForDisplay } from '#core/model/display-escape.ts';
import type { RowSelection } from '../../shared/view/base/row-selection.ts';
import { useText } from '../../shared/view/i18n/use-text.ts';
import { useAppStore } from '../../shared/view/stores/app.ts';
import { getPressedShortcut } from '../../shared/view/stores/commands.ts';
import { getZnodePathFromRowKey, type ZnodeTreeController } from './stores/tree.ts';
import VirtualList from '../../shared/view/components/base/VirtualList.vue';
import type { TreeDecorations } from './decorations.ts';
import { buildTreeRowViewModel, type TreeRowViewModel } from './tree-row-view.ts';
import { createTreeKeyHandler } from './tree-keys.ts';
import { findRowPath } from './tree-drag.ts';
import TreeRow from './TreeRow.vue';
import { useTreeDrag } from './use-tree-drag.ts';
import { useTreeSelection } from './use-tree-selection.ts';
import { useTreeRowClicks } from './use-tree-row-clicks.ts';
import TreeStickyRows from './TreeStickyRows.vue';
import { listRowAncestors, MAX_STICKY_ROWS } from './rows/sticky-ancestors.ts';
import { formatZnodeLabel } from '#core/values/readable-names.ts';
import { useUnreadStore } from '../../znodes/view/stores/unread.ts';

const ROW_PX = 22;
const COMFORTABLE_ROW_PX = 26;
/** A row that the pointer only crosses is not read ahead. */
const HOVER_DELAY_MS = 50;

const { connectionId, tree, selected, watched, decorations, chroot } = defineProps<{
  connectionId: string;
  tree: ZnodeTreeController;
  label: string;
  /** The path of the open znode. */
  selected: string | null;
  watched: ReadonlySet<string>;
  decorations: Required<TreeDecorations>;
  chroot: string;
  /** The filter text, which is highlighted in the names. */
  query: string;
}>();
const selection = defineModel<RowSelection>('selection', { required: true });
const emit = defineEmits<{
  open: [path: string, keep: boolean];
  /** The user wants to work in the open znode's editor. */
  enter: [];
  keepIfLeaf: [path: string, isLeaf: Promise<boolean>];
  note: [path: string];
  menu: [path: string | null];
}>();

const { t, count } = useText();
const app = useAppStore();
const unread = useUnreadStore();
const rowPx = computed(() => (app.settings.comfortable ? COMFORTABLE_ROW_PX : ROW_PX));
const selectionHandlers = useTreeSelection(tree, selection);
const drag = useTreeDrag(connectionId, selection);
interface ListHandle {
  readonly $el: HTMLElement;
  readonly shift: (by: number) => void;
  readonly reveal: (at: number) => void;
  readonly focus: () => void;
  readonly offset: number;
}
const list = useTemplateRef<ListHandle>('list');

const rowCount = computed(() => {
  void tree.version.value;
  return tree.model.rowCount;
});
const active = computed(() => {
  void tree.version.value;
  return tree.cursor.value === null ? -1 : tree.rowOf(tree.cursor.value);
});

/** The row whose menu was opened last, until another tab comes to the front. */
const menuRow = ref<string | null>(null);
watch(
  () => selected,
  () => (menuRow.value = null),
);

/**
 * The highlighted row is the one on which commands act. While a key is held, it is ahead of the open znode. While a view
 * is in front, only a right click highlights a row.
 */
const highlighted = computed(() => {
  const cursor = tree.cursor.value ?? selected;
  return cursor === null || (selected === null && cursor !== menuRow.value) ? null : getZnodePathFromRowKey(cursor);
});

function itemOf(row: number): TreeRowViewModel {
  void tree.version.value;
  return buildTreeRowViewModel(tree, row);
}

const getUnreadMark = ({ path, expanded }: TreeRowViewModel) =>
  unread.getMark(connectionId, path, expanded ? 'expanded' : 'collapsed');

/** Returns the screen-reader label of a row, including the meaning of its icons. */
function getAriaLabel(view: TreeRowViewModel): string | undefined {
  if (view.note !== null) return undefined;
  const unreadMark = getUnreadMark(view);
  // The count comes first, because the label must contain the row's visible text in one piece.
  const marks = [
    view.count !== null && view.count > 0 && count('tree.children', view.count),
    view.ephemeral && t('tree.marks.ephemeral'),
    view.locked && t('tree.marks.locked'),
    watched.has(view.path) && t('tree.marks.watched'),
    view.gone && t(view.ofRoot ? 'tree.marks.missing' : 'tree.marks.gone'),
    view.stale && t('tree.marks.stale'),
    unreadMark !== undefined && t(`unread.mark.${unreadMark}`),
  ];
  const name = view.path === '/' ? chroot + view.name : view.name;
  const names =
    view.readable === null
      ? [formatZnodeLabel(name)]
      : [formatZnodeLabel(name, view.neighbours), escapeForDisplay(view.readable.detail)];
  return [names.join(' '), ...marks.filter((mark) => mark !== false)].join(', ');
}

const getRowAttributes = (view: TreeRowViewModel): Record<string, unknown> => {
  const { names } = selection.value;
  return {
    ...drag.getRowAttributes(view),
    'data-key': view.key,
    'aria-label': getAriaLabel(view),
    'aria-level': view.level,
    'aria-setsize': view.setSize,
    'aria-posinset': view.position,
    'aria-expanded': view.note !== null || view.count === 0 ? undefined : view.expanded,
    'aria-selected': view.note === null && (names.size > 0 ? names.has(view.path) : view.path === highlighted.value),
    'data-changed': tree.hasJustChanged(view.key) || undefined,
    'aria-busy': view.loading || undefined,
  };
};

watch(tree.shift, ({ rows: moved }) => list.value?.shift(moved * rowPx.value), { flush: 'sync' });
function revealRequestedRow(): void {
  const key = tree.takeScrollTarget();
  const row = key === null ? -1 : tree.rowOf(key);
  if (row === -1) return;
  // Leave room for the sticky ancestors, which cover the first rows.
  list.value?.reveal(row - Math.min(MAX_STICKY_ROWS, listRowAncestors(tree.model, row).length));
  list.value?.reveal(row);
}
// Scroll after Vue has rendered (`flush: 'post'`), because the list cannot scroll to a row that does not exist yet.
watch(tree.scrollTarget, revealRequestedRow, { flush: 'post' });

const handleKey = createTreeKeyHandler(tree, {
  getPageRowCount: () => Math.max(1, tree.visibleRange.value.last - tree.visibleRange.value.first - 1),
  open(row, keep) {
    const path = tree.model.pathOf(tree.model.at(row));
    const entersEditor = keep && path === selected;
    emit('open', path, keep);
    if (entersEditor) emit('enter');
  },
  runStatusRowAction: (row) => emit('note', tree.model.at(row).listing.path),
});

const hover = useTimeoutFn((path: string | null) => path && tree.readAhead.readRow(path), HOVER_DELAY_MS, {
  immediate: false,
});

let isPreviewPending = false;
let direction: 1 | -1 = 1;
/** Shows the znode to which the keyboard has moved the cursor, unless the user is selecting several rows. */
function previewCursorRow(): void {
  if (isPreviewPending && tree.cursor.value !== null && selection.value.names.size === 0) {
    emit('open', getZnodePathFromRowKey(tree.cursor.value), false);
    tree.readAhead.readFrom(active.value, direction);
  }
  isPreviewPending = false;
}

/** On a slow link, a znode from the command box is open before the tree has its row. Enter must not wait for that. */
function enterUnlistedZnode(event: KeyboardEvent): boolean {
  if (event.repeat || getPressedShortcut(event) !== 'Enter') return false;
  if (selected === null || tree.cursor.value !== selected || tree.rowOf(selected) !== -1) return false;

  emit('open', selected, true);
  emit('enter');
  return true;
}

function onKey(event: KeyboardEvent): void {
  const before = tree.cursor.value;
  const rowBefore = active.value;
  // The parent passes a changed selection back only with the next render, so `selection` is still the old one here.
  const isSelecting = selectionHandlers.handleKey(event);
  const isHandled = isSelecting || enterUnlistedZnode(event) || handleKey(event);
  isPreviewPending = !isSelecting && (isPreviewPending || tree.cursor.value !== before);
  if (active.value !== rowBefore) direction = active.value > rowBefore && event.key !== 'ArrowUp' ? 1 : -1;
  // A held key previews only the row on which it is released, so that it does not read every znode on the way.
  if (!event.repeat) previewCursorRow();
  if (!isHandled) return;
  event.preventDefault();
  event.stopPropagation();
}

const clicks = useTreeRowClicks(tree, {
  open: (path, keep) => emit('open', path, keep),
  keepIfLeaf: (path, isLeaf) => emit('keepIfLeaf', path, isLeaf),
  isOpen: (path) => path === selected,
  select: (row, event) => selectionHandlers.handleClick(row, highlighted.value, event),
  getLastVisibleRow: () => tree.visibleRange.value.last,
  reveal: (row) => list.value?.reveal(row),
});

/** Opens the menu for the row under the pointer, or for the cursor row if the Menu key was pressed. */
function onContextMenu(event: MouseEvent): void {
  const clicked = (event.target as Element).closest<HTMLElement>('[data-key], [data-ancestor]')?.dataset;
  const row = clicked?.['key'] ?? clicked?.['ancestor'] ?? tree.cursor.value;
  if (row !== null) tree.moveCursor(row);
  menuRow.value = row;
  emit('menu', row === null ? null : getZnodePathFromRowKey(row));
}

onMounted(revealRequestedRow);

defineExpose({
  focus: () => list.value?.focus(),
  locateRow: (row: number) => ({ top: row * rowPx.value - (list.value?.offset ?? 0), height: rowPx.value }),
});
</script>

<template>
  <VirtualList
    ref="list"
    v-bind="drag.treeAttributes"
    class="tree"
    role="tree"
    aria-multiselectable="true"
    :count="rowCount"
    :row-px="rowPx"
    :item-of="itemOf"
    :active="active"
    :label="label"
    :attributes="getRowAttributes"
    :steers="false"
    @shown="(first, last) => tree.setVisibleRows(first, last)"
    @click="clicks.click"
    @dblclick="clicks.doubleClick"
    @keydown="onKey"
    @keyup="previewCursorRow"
    @blur="previewCursorRow"
    @pointerover="hover.start(findRowPath($event.target as Element))"
    @pointerleave="hover.stop()"
    @contextmenu="onContextMenu"
    @focus="tree.ensureCursor()"
  >
    <template #sticky><TreeStickyRows :tree="tree" :row-px="rowPx" @open="emit('open', $event, false)" /></template>
    <template #default="{ item: view }">
      <TreeRow
        :view="view"
        :badge="decorations.badgeOf(view.path)"
        :edit-status="decorations.editStatusOf(view.path)"
        :unread="getUnreadMark(view)"
        :chroot="chroot"
        :query="query"
        :watched="watched.has(view.path)"
        :trouble="decorations.problemOf(view.path)"
        @toggle="clicks.toggle(view)"
        @note="emit('note', view.path)"
      />
    </template>
  </VirtualList>
</template>

<style scoped>
.tree {
  --indent: 10px;

  flex: 1;
  contain: strict;
  scrollbar-gutter: stable;
}

.tree:hover {
  --guide: var(--line-strong);
}

.tree:focus-visible {
  outline: none;
}

.tree :deep(.row[aria-selected='true']) {
  --text-faint: var(--text-muted);
}

.tree:not(:focus-within) :deep(.row[aria-selected='true']) {
  background: var(--bg-selected-idle);
}

.tree:focus :deep(.active) {
  outline: 1px solid var(--focus);
  outline-offset: -1px;
}
</style>
