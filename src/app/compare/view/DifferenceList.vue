<script setup lang="ts">
/**
 * A list of differences with a checkbox and a path in each row. The parent declares the other columns. Space checks a
 * row, and Shift with a click, Space or an arrow key extends the range.
 */
import { computed } from 'vue';
import { useText } from '../../shared/view/i18n/use-text.ts';
import { getPressedShortcut } from '../../shared/view/stores/commands.ts';
import type { TransferZnodeResult } from '../../jobs/view/stores/jobs.ts';
import type { VirtualTableColumn } from '../../shared/view/components/patterns/table-rows.ts';
import VirtualTable from '../../shared/view/components/patterns/VirtualTable.vue';

interface CursorMove {
  readonly from: number;
  readonly to: number;
}

const { rows, columns, checked, canCheck, root, checksOnRowClick } = defineProps<{
  rows: readonly TransferZnodeResult[];
  columns: readonly VirtualTableColumn<TransferZnodeResult>[];
  tableId: string;
  checked: ReadonlySet<string>;
  canCheck: (row: TransferZnodeResult) => boolean;
  /** The path to show in the row of the subtree's root. */
  root: string;
  /** Whether a click anywhere in a row checks it, and not only a click on its checkbox. */
  checksOnRowClick?: boolean | undefined;
}>();
const active = defineModel<number>('active', { required: true });
const emit = defineEmits<{
  check: [rows: readonly TransferZnodeResult[], isChecked: boolean];
  open: [row: TransferZnodeResult];
  shown: [first: number, last: number];
}>();
const slots = defineSlots<Record<string, (props: { row: TransferZnodeResult }) => unknown>>();
const { t } = useText();

const checkState = computed(() => {
  const checkable = rows.filter(canCheck);
  const checkedCount = checkable.filter(({ path }) => checked.has(path)).length;
  return checkedCount === 0 ? 'none' : checkedCount === checkable.length ? 'all' : 'some';
});
const allColumns = computed(() => [
  { key: 'path', label: t('jobs.items.columns.path'), path: getShownPath },
  ...columns,
]);
let anchor = 0;
/** The list moves its cursor before it reports the key that did so. */
let move: CursorMove | null = null;
/** The row at which the current run of Shift and arrow keys began. */
let rangeStart: number | null = null;

const rowAt = (at: number): TransferZnodeResult => rows[at] as TransferZnodeResult;
const listRange = (from: number, to: number) => rows.slice(Math.min(from, to), Math.max(from, to) + 1);
const getShownPath = ({ path }: TransferZnodeResult): string => path || root;

function getCheckState(row?: TransferZnodeResult) {
  if (row === undefined) return checkState.value;
  return checked.has(row.path) ? 'all' : canCheck(row) ? 'none' : undefined;
}

function toggle(at: number, extendsRange: boolean): void {
  const from = extendsRange ? anchor : at;
  emit('check', listRange(from, at), extendsRange || !checked.has(rowAt(at).path));
  anchor = at;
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

  if (left.length > 0) emit('check', left, false);
  emit('check', range, true);
  anchor = start;
}

function onClick(at: number, event: MouseEvent): void {
  rangeStart = null;
  if (checksOnRowClick || (event.target as Element).closest('.check') !== null) toggle(at, event.shiftKey);
}

function onKey(event: KeyboardEvent): void {
  if (event.shiftKey && event.defaultPrevented && move !== null) return extendRange(move);
  if (event.key !== 'Shift') rangeStart = null;

  const row = rows[active.value];
  if (row === undefined || event.defaultPrevented) return;
  if (event.key === 'Enter') emit('open', row);
  else if (event.key === ' ') toggle(active.value, event.shiftKey);
  else if (getPressedShortcut(event) === 'Mod+A') emit('check', rows, true);
  else if (event.key === 'Escape' && checkState.value !== 'none') emit('check', rows, false);
  else return;
  event.preventDefault();
}
</script>

<template>
  <VirtualTable
    :table-id="tableId"
    :active="active"
    class="difference-table text-sm"
    :label="t('compare.table')"
    :columns="allColumns"
    :rows="rows"
    :check-state-of="getCheckState"
    :check-all-label="t('compare.selectAll')"
    @update:active="onMove"
    @check-all="emit('check', rows, checkState !== 'all')"
    @click="(_row, at, event) => onClick(at, event)"
    @dblclick="emit('open', $event)"
    @shown="(first, last) => emit('shown', first, last)"
    @keydown="onKey"
  >
    <template v-for="(_slot, name) in slots" #[name]="cell"><slot :name="name" v-bind="cell" /></template>
  </VirtualTable>
</template>

<style scoped>
.difference-table {
  --table-head-height: var(--row-list);

  border-top: 1px solid var(--line);
}

.difference-table :deep(.table-top) {
  background: var(--bg-sunken);
}

.difference-table :deep(.list) {
  flex: none;
  max-height: max(210px, 34vh);
}

.difference-table :deep(.list:focus-visible .row.active) {
  outline-width: 2px;
  outline-offset: -2px;
}
</style>
