<script setup lang="ts">
/**
 * A list of differences with a checkbox and a path in each row. The parent declares the other columns. Space checks a
 * row, and Shift extends the range.
 */
import { computed } from 'vue';
import { listNeighbours } from '../../shared/view/base/distinct-name-part.ts';
import { useText } from '../../shared/view/i18n/use-text.ts';
import { getPressedShortcut } from '../../shared/view/stores/commands.ts';
import type { TransferZnodeResult } from '../../jobs/view/stores/jobs.ts';
import NodeName from '../../shared/view/components/base/NodeName.vue';
import type { VirtualTableColumn } from '../../shared/view/components/patterns/table-rows.ts';
import VirtualTable from '../../shared/view/components/patterns/VirtualTable.vue';

const { rows, columns, pathWidth, checked, canCheck, root, checksOnRowClick } = defineProps<{
  rows: readonly TransferZnodeResult[];
  columns: readonly VirtualTableColumn<TransferZnodeResult>[];
  pathWidth: string;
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
const allColumns = computed(() => [{ key: 'path', label: t('jobs.items.columns.path'), width: pathWidth }, ...columns]);
let anchor = 0;

const rowAt = (at: number): TransferZnodeResult => rows[at] as TransferZnodeResult;
const getShownPath = ({ path }: TransferZnodeResult): string => path || root;

function getCheckState(row?: TransferZnodeResult) {
  if (row === undefined) return checkState.value;
  return checked.has(row.path) ? 'all' : canCheck(row) ? 'none' : undefined;
}

function toggle(at: number, extendsRange: boolean): void {
  const from = extendsRange ? anchor : at;
  emit('check', rows.slice(Math.min(from, at), Math.max(from, at) + 1), extendsRange || !checked.has(rowAt(at).path));
  anchor = at;
}

function onClick(at: number, event: MouseEvent): void {
  if (checksOnRowClick || (event.target as Element).closest('.check') !== null) toggle(at, event.shiftKey);
}

function onKey(event: KeyboardEvent): void {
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
    v-model:active="active"
    class="difference-table text-sm"
    :label="t('compare.table')"
    :columns="allColumns"
    :rows="rows"
    :check-state-of="getCheckState"
    :check-all-label="t('compare.selectAll')"
    @check-all="emit('check', rows, checkState !== 'all')"
    @click="(_row, at, event) => onClick(at, event)"
    @dblclick="emit('open', $event)"
    @shown="(first, last) => emit('shown', first, last)"
    @keydown="onKey"
  >
    <template #path="{ row, at }">
      <NodeName :path="getShownPath(row)" :neighbours="listNeighbours(rows, at, getShownPath)" />
    </template>
    <template v-for="(_slot, name) in slots" #[name]="cell"><slot :name="name" v-bind="cell" /></template>
  </VirtualTable>
</template>

<style scoped>
.difference-table {
  border-top: 1px solid var(--line);
}

.difference-table :deep(.head) {
  height: var(--row-list);
  background: var(--bg-sunken);
  scrollbar-gutter: auto;
}

.difference-table :deep(.list) {
  flex: none;
  max-height: max(210px, 34vh);
  scrollbar-gutter: auto;
}

.difference-table :deep(.list:focus-visible .row.active) {
  outline-width: 2px;
  outline-offset: -2px;
}

@container page (max-width: 560px) {
  .difference-table :deep(.line) {
    gap: var(--s-2);
  }
}
</style>
