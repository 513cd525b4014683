<script setup lang="ts">
/**
 * Renders the rows of the tree, handles mouse and keyboard input, and reports the visible rows so that their child
 * counts are loaded.
 */
import { computed, onBeforeUnmount, onMounted, useTemplateRef, watch } from 'vue';
import { visible } from '../../../../core/model/visible-text.ts';
import type { ChosenRows } from '../../base/chosen-rows.ts';
import { useText } from '../../i18n/use-text.ts';
import { useAppStore } from '../../stores/app.ts';
import { pathOfKey, type TreeSession } from '../../stores/tree.ts';
import RowList from '../base/RowList.vue';
import type { TreeDecorations } from './decorations.ts';
import { rowView, type RowView } from './row-view.ts';
import { treeKeys } from './tree-keys.ts';
import TreeRow from './TreeRow.vue';
import { useChosenNodes } from './use-chosen-nodes.ts';
import { useRowClicks } from './use-row-clicks.ts';

const ROW_PX = 22;
const COMFORTABLE_ROW_PX = 26;

const { tree, selected, watched, decorations } = defineProps<{
  tree: TreeSession;
  label: string;
  /** The path of the open znode. */
  selected: string | null;
  watched: ReadonlySet<string>;
  decorations: Required<TreeDecorations>;
  chroot: string;
}>();
const chosen = defineModel<ChosenRows>('chosen', { required: true });
const emit = defineEmits<{ open: [path: string, keep: boolean]; note: [path: string]; menu: [path: string | null] }>();

const { t, count } = useText();
const app = useAppStore();
const rowPx = computed(() => (app.settings.comfortable ? COMFORTABLE_ROW_PX : ROW_PX));
const choosing = useChosenNodes(tree, chosen);
interface List {
  readonly $el: HTMLElement;
  readonly shift: (by: number) => void;
  readonly reveal: (at: number) => void;
  readonly focus: () => void;
}
const list = useTemplateRef<List>('list');
let shown = { first: 0, last: 0 };

const rowCount = computed(() => {
  void tree.version.value;
  return tree.model.rowCount;
});
const active = computed(() => {
  void tree.version.value;
  return tree.cursor.value === null ? -1 : tree.rowOf(tree.cursor.value);
});

function itemOf(row: number): RowView {
  void tree.version.value;
  return rowView(tree, row);
}

/** Returns the screen-reader label of a row, including the meaning of its icons. */
function spoken(view: RowView): string | undefined {
  if (view.note !== null) return undefined;
  const marks = [
    view.decoded !== null && visible(view.decoded),
    view.ephemeral && t('tree.marks.ephemeral'),
    view.locked && t('tree.marks.locked'),
    watched.has(view.path) && t('tree.marks.watched'),
    view.gone && t(view.ofRoot ? 'tree.marks.missing' : 'tree.marks.gone'),
    view.stale && t('tree.marks.stale'),
    view.count !== null && view.count > 0 && count('tree.children', view.count),
  ];
  return [visible(view.name), ...marks.filter((mark) => mark !== false)].join(', ');
}

const attributesOf = (view: RowView): Record<string, unknown> => {
  const { names } = chosen.value;
  return {
    'data-key': view.key,
    'aria-label': spoken(view),
    'aria-level': view.level,
    'aria-setsize': view.setSize,
    'aria-posinset': view.position,
    'aria-expanded': view.note !== null || view.count === 0 ? undefined : view.expanded,
    'aria-selected': view.note === null && (names.size > 0 ? names.has(view.path) : view.path === selected),
    'aria-busy': view.loading || undefined,
  };
};

const tellShown = (): void => tree.showing(shown.first, Math.min(tree.model.rowCount - 1, shown.last));

function onShown(first: number, last: number): void {
  shown = { first, last };
  tellShown();
}

watch(tree.shift, ({ rows: moved }) => list.value?.shift(moved * rowPx.value), { flush: 'sync' });
watch(tree.version, tellShown);
function showWanted(): void {
  const key = tree.takeWanted();
  const row = key === null ? -1 : tree.rowOf(key);
  if (row !== -1) list.value?.reveal(row);
}
// Runs after rendering, because the list cannot scroll to a new row before that.
watch(tree.wanted, showWanted, { flush: 'post' });

const handleKey = treeKeys(tree, {
  page: () => Math.max(1, shown.last - shown.first - 1),
  open: (row, keep) => emit('open', tree.model.pathOf(tree.model.at(row)), keep),
  note: (row) => emit('note', tree.model.at(row).listing.path),
});

function onKey(event: KeyboardEvent): void {
  if (!choosing.key(event) && !handleKey(event)) return;
  event.preventDefault();
  event.stopPropagation();
}

const clicks = useRowClicks(tree, {
  open: (path, keep) => emit('open', path, keep),
  choose: (row, event) => choosing.click(row, selected, event),
  last: () => shown.last,
  reveal: (row) => list.value?.reveal(row),
});

/** Opens the menu for the row under the pointer, or for the cursor row if the Menu key was pressed. */
function onContextMenu(event: MouseEvent): void {
  const row = (event.target as Element).closest('[data-key]')?.getAttribute('data-key') ?? tree.cursor.value;
  if (row !== null) tree.point(row);
  emit('menu', row === null ? null : pathOfKey(row));
}

/** Refreshes outdated child counts when the user returns to the window. */
const onReturn = (): void => {
  if (document.visibilityState === 'visible' && list.value?.$el.isConnected === true) tellShown();
};

onMounted(() => {
  window.addEventListener('focus', onReturn);
  document.addEventListener('visibilitychange', onReturn);
  showWanted();
});
onBeforeUnmount(() => {
  window.removeEventListener('focus', onReturn);
  document.removeEventListener('visibilitychange', onReturn);
});

defineExpose({ focus: () => list.value?.focus() });
</script>

<template>
  <RowList
    ref="list"
    v-slot="{ item: view }"
    class="tree"
    role="tree"
    aria-multiselectable="true"
    :count="rowCount"
    :row-px="rowPx"
    :item-of="itemOf"
    :active="active"
    :label="label"
    :attributes="attributesOf"
    :steers="false"
    @shown="onShown"
    @click="clicks.click"
    @dblclick="clicks.doubleClick"
    @keydown="onKey"
    @contextmenu="onContextMenu"
    @focus="tree.pointFirst()"
  >
    <TreeRow
      :view="view"
      :badge="decorations.badgeOf(view.path)"
      :chroot="chroot"
      :watched="watched.has(view.path)"
      :trouble="decorations.problemOf(view.path)"
      @toggle="clicks.toggle(view)"
      @note="emit('note', view.path)"
    />
  </RowList>
</template>

<style scoped>
.tree {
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
