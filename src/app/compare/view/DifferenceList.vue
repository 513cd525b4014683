<script setup lang="ts" generic="Row extends { readonly id: string; readonly path: string }">
/**
 * A list of differences with a checkbox and a path in each row. The parent declares the other columns. Only a checkbox or
 * Space checks a row, and Shift with a click, Space or an arrow key extends the range.
 */
import { computed, nextTick, useTemplateRef, watch } from 'vue';
import { formatZnodePath } from '#core/values/readable-names.ts';
import { listNeighbours } from '../../shared/view/base/distinct-name-part.ts';
import { useText } from '../../shared/view/i18n/use-text.ts';
import { getPressedShortcut } from '../../shared/view/stores/commands.ts';
import NodeName from '../../shared/view/components/base/NodeName.vue';
import type { VirtualTableColumn } from '../../shared/view/components/patterns/table-rows.ts';
import type { SelectionState } from '../../shared/view/components/patterns/use-row-selection.ts';
import VirtualTable from '../../shared/view/components/patterns/VirtualTable.vue';

type RowSlot = (props: { row: Row }) => unknown;

interface CursorMove {
  readonly from: number;
  readonly to: number;
}

const {
  rows,
  columns,
  checkStateOf,
  isInSelectAll = undefined,
  loadChecked = undefined,
  partNameOf = undefined,
  root,
} = defineProps<{
  tableId: string;
  rows: readonly Row[];
  columns: readonly VirtualTableColumn<Row>[];
  /** Returns undefined for a row without a checkbox. Without it, no row has one. */
  checkStateOf: ((row: Row) => SelectionState | undefined) | undefined;
  isInSelectAll?: ((row: Row) => boolean) | undefined;
  loadChecked?: (() => Promise<void> | undefined) | undefined;
  /** Names a row that is a part of the znode above it. The slot `part` draws that name instead of the path. */
  partNameOf?: ((row: Row) => string | undefined) | undefined;
  /** The path to show in the row of the subtree's root. */
  root: string;
}>();
const active = defineModel<number>('active', { required: true });
const emit = defineEmits<{
  /** `isOwn` says that the user has operated the checkbox of this one row. */
  check: [change: { rows: readonly Row[]; isChecked: boolean; isOwn: boolean }];
  open: [row: Row];
  shown: [first: number, last: number];
}>();
const slots = defineSlots<Record<string, RowSlot> & { part?: RowSlot }>();
const { t } = useText();

const checkState = computed(() => {
  if (!checkStateOf || rows.every((row) => (checkStateOf(row) ?? 'none') === 'none')) return 'none';
  return rows.some((row) => (checkStateOf(row) ?? 'all') !== 'all' && isInSelectAll?.(row) !== false) ? 'some' : 'all';
});
const allColumns = computed((): VirtualTableColumn<Row>[] => [
  {
    key: 'path',
    label: t('jobs.items.columns.path'),
    text: (row) => partNameOf?.(row) ?? formatZnodePath(getShownPath(row)),
  },
  ...columns,
]);
const table = useTemplateRef<{ shift: (rowCount: number) => void }>('table');
let onScreen = { first: 0, last: 0 };
let anchor = 0;
/** Two quick clicks on a checkbox open nothing. */
let isOnCheckbox = false;
/** The list moves its cursor before it reports the key that did so. */
let move: CursorMove | null = null;
/** The row at which the current run of Shift and arrow keys began. */
let rangeStart: number | null = null;

const rowAt = (at: number): Row => rows[at] as Row;
const listRange = (from: number, to: number) => rows.slice(Math.min(from, to), Math.max(from, to) + 1);
const getShownPath = ({ path }: Row): string => path || root;

const countZnodes = (listed: readonly Row[]): number => new Set(listed.map(({ path }) => path)).size;

// Znodes get their parts while the list is in use, which must not move the screen, the cursor or a range to other rows.
watch(
  () => rows,
  (now, before) => {
    if (now.length <= before.length || countZnodes(now) !== countZnodes(before)) return;

    const follow = (at: number): number => {
      const found = now.findIndex(({ id }) => id === before[at]?.id);
      return found === -1 ? at : found;
    };
    const isCursorShown = active.value >= onScreen.first && active.value <= onScreen.last;
    const isCursorLast = active.value === before.length - 1;
    const pinned = isCursorShown ? active.value : onScreen.first;
    // After a jump to the end of the list, the parts of the last znodes must not land below the screen.
    const staysAtEnd = onScreen.first > 0 && onScreen.last >= before.length - 1 && (isCursorLast || !isCursorShown);
    const addedAbove = staysAtEnd ? now.length - before.length : follow(pinned) - pinned;
    if (addedAbove > 0) void nextTick(() => table.value?.shift(addedAbove));

    active.value = staysAtEnd && isCursorLast ? now.length - 1 : follow(active.value);
    anchor = follow(anchor);
    rangeStart &&= follow(rangeStart);
  },
);

const getCheckState = (row?: Row) => (row === undefined ? checkState.value : checkStateOf?.(row));

function checkSeveral(changed: readonly Row[], isChecked: boolean): void {
  emit('check', { rows: changed, isChecked, isOwn: false });
}

function checkAll(isChecked: boolean): void {
  checkSeveral(isChecked && isInSelectAll ? rows.filter(isInSelectAll) : rows, isChecked);
}

function toggle(at: number, extendsRange: boolean): void {
  const state = checkStateOf?.(rowAt(at));
  if (extendsRange) checkSeveral(listRange(anchor, at), true);
  else if (state !== undefined) emit('check', { rows: [rowAt(at)], isChecked: state !== 'all', isOwn: true });
  anchor = at;
}

function onShown(first: number, last: number): void {
  onScreen = { first, last };
  emit('shown', first, last);
}

function onMove(to: number): void {
  move = { from: active.value, to };
  active.value = to;
}

/** Checks the rows from the start of the range to the cursor, and clears those that the range has lost. */
function extendRange({ from, to }: CursorMove): void {
  const start = (rangeStart ??= from);
  const range = listRange(start, to);
  const kept = new Set(range);
  const left = listRange(start, from).filter((row) => !kept.has(row));

  if (left.length > 0) checkSeveral(left, false);
  checkSeveral(range, true);
  anchor = start;
}

function onClick(at: number, event: MouseEvent): void {
  rangeStart = null;
  isOnCheckbox = (event.target as Element).closest('.check') !== null;
  if (isOnCheckbox) toggle(at, event.shiftKey);
}

function onDoubleClick(row: Row): void {
  if (!isOnCheckbox) emit('open', row);
}

function onKey(event: KeyboardEvent): void {
  if (event.shiftKey && event.defaultPrevented && move !== null) return extendRange(move);
  if (event.key !== 'Shift') rangeStart = null;

  const row = rows[active.value];
  if (row === undefined || event.defaultPrevented) return;
  if (event.key === 'Enter') emit('open', row);
  else if (event.key === ' ') toggle(active.value, event.shiftKey);
  else if (getPressedShortcut(event) === 'Mod+A') checkAll(true);
  else if (event.key === 'Escape' && checkState.value !== 'none') checkAll(false);
  else return;
  event.preventDefault();
}
</script>

<template>
  <VirtualTable
    ref="table"
    :active="active"
    class="difference-table text-sm"
    :table-id="tableId"
    :label="t('compare.table')"
    :columns="allColumns"
    :rows="rows"
    :check-state-of="checkStateOf && getCheckState"
    :check-all-label="t('compare.selectAll')"
    :load-checked="loadChecked"
    @update:active="onMove"
    @check-all="checkAll(checkState !== 'all')"
    @click="(_row, at, event) => onClick(at, event)"
    @dblclick="onDoubleClick"
    @shown="onShown"
    @keydown="onKey"
  >
    <template #path="{ row, at }">
      <slot v-if="partNameOf?.(row) !== undefined" name="part" :row="row" />
      <NodeName v-else :path="getShownPath(row)" :neighbours="listNeighbours(rows, at, getShownPath)" />
    </template>
    <template v-for="(_slot, name) in slots" #[name]="cell"><slot :name="name" v-bind="cell" /></template>
  </VirtualTable>
</template>

<style scoped>
.difference-table {
  --table-head-height: var(--row-list);

  min-height: 0;
  height: 100%;
  border-top: 1px solid var(--line);
}

.difference-table :deep(.table-top) {
  background: var(--bg-sunken);
}

.difference-table :deep(.list:focus-visible .row.active) {
  outline-width: 2px;
  outline-offset: -2px;
}
</style>
