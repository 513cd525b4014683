<script setup lang="ts">
/**
 * Shows one table of a lens report, with the most severe rows first. Each row links to its znode. Empty columns are
 * hidden.
 */
import { computed, ref } from 'vue';
import { listNeighbours } from '#app/shared/view/base/distinct-name-part.ts';
import NodeName from '#app/shared/view/components/base/NodeName.vue';
import type { LensColumn, LensRow, LensTable } from '../contract.ts';
import { localeCollator, useFormat } from '#app/shared/view/i18n/use-format.ts';
import { useText } from '#app/shared/view/i18n/use-text.ts';
import SegmentedSwitch from '#app/shared/view/components/base/SegmentedSwitch.vue';
import DataTable from '#app/shared/view/components/patterns/DataTable.vue';
import ProportionBar from '#app/shared/view/components/patterns/ProportionBar.vue';
import type { TableColumn } from '#app/shared/view/components/patterns/table-rows.ts';
import ReplicaChip from './ReplicaChip.vue';
import { formatLensCell, getLensCellReplicas, getLensCellHighlight, localizeLensText } from './lens-text.ts';

/** The number of rows that are shown at first. It is small because several tables share the page. */
const INITIAL_ROW_COUNT = 10;
const NUMERIC_KINDS: readonly LensColumn['kind'][] = ['number', 'bytes', 'span', 'bar'];
/** An example is `10.0.0.14:20880`. */
const ADDRESS = /^\S{1,60}:\d+$/;
const REPLICA_STATES = ['leader', 'inSync', 'behind', 'gone', 'unknown'] as const;
const ALL_ROWS_KEY = '*';

const { table, root, filter } = defineProps<{
  lens: string;
  table: LensTable;
  root: string;
  filter: string;
}>();
const selected = defineModel<LensRow | null>('selected', { required: true });
const emit = defineEmits<{ open: [path: string] }>();
const { t } = useText();
const { number } = useFormat();

const subset = ref<string>(ALL_ROWS_KEY);
const subsets = computed(() =>
  [...table.subsets, { key: ALL_ROWS_KEY, label: t('lenses.all'), count: table.rows.length }].map(
    ({ key, label, count }) => ({
      value: key,
      label: `${localizeLensText(label)} ${number(count)}`,
    }),
  ),
);
const rowKeys = computed(() => new Map(table.rows.map((row, at) => [row, String(at)])));
const keyOf = (row: LensRow): string => rowKeys.value.get(row) ?? '';
const listRowNeighbours = (row: LensRow, getText: (row: LensRow) => string): string[] =>
  listNeighbours(table.rows, Number(keyOf(row)), getText);

const nonEmptyColumns = computed(() =>
  table.columns
    .map((column, at) => ({ ...column, at, slot: `cell-${column.key}` }))
    .filter(({ at }) => at === 0 || table.rows.some(({ cells }) => (cells[at] ?? '') !== ''))
    .map((column) => ({
      ...column,
      most:
        column.kind === 'bar' ? table.rows.reduce((max, { cells }) => Math.max(max, Number(cells[column.at])), 0) : 0,
    })),
);
const legend = computed(() => {
  const at = table.columns.findIndex(({ kind }) => kind === 'copies');
  return at < 0
    ? []
    : REPLICA_STATES.filter((state) =>
        table.rows.some(({ cells }) => getLensCellReplicas(cells[at]).some((copy) => copy.state === state)),
      );
});

const searchTexts = computed(() => {
  const texts = nonEmptyColumns.value.filter(({ kind }) => !NUMERIC_KINDS.includes(kind));
  return table.rows.map(({ cells }) =>
    texts
      .map((column) => formatLensCell(cells[column.at], column))
      .join(' ')
      .toLowerCase(),
  );
});
const matchingRows = computed(() => {
  const terms = filter
    .toLowerCase()
    .split(/\s+/)
    .filter((term) => term !== '');
  return table.rows.filter((_row, at) => terms.every((term) => searchTexts.value[at]?.includes(term)));
});
const activeSubset = computed(() => table.subsets.find(({ key }) => key === subset.value)?.key ?? ALL_ROWS_KEY);
const rows = computed(() =>
  matchingRows.value.filter((row) => activeSubset.value === ALL_ROWS_KEY || row.subsets.includes(activeSubset.value)),
);

function holdsAddresses(column: LensColumn & { at: number }): boolean {
  const texts = table.rows.map(({ cells }) => formatLensCell(cells[column.at], column));
  return column.kind === 'mono' && texts.every((text) => text === '' || ADDRESS.test(text));
}

const columns = computed<TableColumn<LensRow>[]>(() => [
  ...nonEmptyColumns.value.map((column, position): TableColumn<LensRow> => {
    const { at, kind, slot, label } = column;
    const numeric = NUMERIC_KINDS.includes(kind);
    return {
      key: slot,
      label: localizeLensText(label),
      ...((kind === 'copies' || holdsAddresses(column)) && { kind: 'whole' }),
      mono: kind === 'mono',
      numeric,
      spare: position > 3,
      compare: ({ cells: a }, { cells: b }) =>
        numeric
          ? Number(b[at]) - Number(a[at])
          : localeCollator.value.compare(formatLensCell(a[at], column), formatLensCell(b[at], column)),
    };
  }),
  // The path mostly repeats the first column, and the detail pane has it too.
  { key: 'node', label: t('lenses.node'), spare: true, importance: -1 },
]);

const toRelativePath = (path: string): string => (path.startsWith(`${root}/`) ? path.slice(root.length + 1) : path);
</script>

<template>
  <section v-if="matchingRows.length > 0" class="product-table">
    <div class="head">
      <h3 class="part-title">
        {{ localizeLensText(table.title) }} <span class="numeric size">{{ number(matchingRows.length) }}</span>
      </h3>
      <span v-for="state in legend" :key="state" class="legend" aria-hidden="true"
        ><ReplicaChip name="" :state="state" />{{ t(`lenses.copy.${state}`) }}</span
      >
      <SegmentedSwitch
        v-if="table.subsets.length > 0"
        :model-value="activeSubset"
        :label="localizeLensText(table.title)"
        :options="subsets"
        @update:model-value="subset = $event"
      />
    </div>
    <DataTable
      :table-id="`lens.${lens}.${table.key}`"
      :label="localizeLensText(table.title)"
      :columns="columns"
      :rows="rows"
      :key-of="keyOf"
      :rows-at-first="INITIAL_ROW_COUNT"
      :selected="selected && keyOf(selected)"
      @update:selected="selected = table.rows[Number($event ?? -1)] ?? null"
    >
      <template v-for="column in nonEmptyColumns" :key="column.slot" #[column.slot]="{ row }">
        <template v-if="column.kind === 'copies'"
          ><ReplicaChip v-for="(copy, at) in getLensCellReplicas(row.cells[column.at])" :key="at" v-bind="copy"
        /></template>
        <span v-else-if="column.kind === 'bar' && row.cells[column.at] !== null" class="bar">
          <ProportionBar :share="Number(row.cells[column.at]) / column.most" />
          <span :style="{ width: `${number(column.most).length}ch` }">{{
            formatLensCell(row.cells[column.at], column)
          }}</span>
        </span>
        <NodeName
          v-else-if="column.kind === 'mono'"
          :data-highlight="getLensCellHighlight(row.cells[column.at])"
          :title="formatLensCell(row.cells[column.at], column)"
          :name="formatLensCell(row.cells[column.at], column)"
          :neighbours="listRowNeighbours(row, ({ cells }) => formatLensCell(cells[column.at], column))"
        />
        <span
          v-else
          :data-highlight="getLensCellHighlight(row.cells[column.at])"
          :title="formatLensCell(row.cells[column.at], column)"
          >{{ formatLensCell(row.cells[column.at], column) }}</span
        >
      </template>
      <template #node="{ row }">
        <button v-if="row.path" type="button" class="node mono truncate" @click.stop="emit('open', row.path)">
          <NodeName
            :path="toRelativePath(row.path)"
            :neighbours="listRowNeighbours(row, ({ path }) => toRelativePath(path ?? ''))"
          />
        </button>
      </template>
    </DataTable>
  </section>
</template>

<style scoped>
.product-table {
  margin-top: var(--s-5);
}

.head {
  display: flex;
  flex-wrap: wrap;
  align-items: center;
  gap: var(--s-1) var(--s-3);
  min-height: 26px;
  color: var(--text-muted);
  font-size: var(--text-sm);
}

h3 {
  flex: 1 0 auto;
}

.size {
  font-weight: normal;
}

.legend,
.bar {
  display: flex;
  align-items: center;
  justify-content: flex-end;
}

.bar {
  gap: var(--s-1);
}

[data-highlight='error'] {
  color: var(--danger);
}

[data-highlight='warning'] {
  color: var(--warning);
}

[data-highlight='leader'] {
  color: var(--accent);
}

/* A long path is truncated at the start. */
.node {
  display: block;
  max-width: 100%;
  height: var(--control-small);
  margin-inline-end: auto;
  color: var(--text-muted);
  outline-offset: -2px;
}

.node:hover {
  color: var(--accent);
  text-decoration: underline;
}
</style>
