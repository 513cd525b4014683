<script setup lang="ts">
/** Shows a JSON list of similar objects as a table that can be sorted and filtered. */
import { computed, ref } from 'vue';
import { escapeForDisplay } from '#core/model/display-escape.ts';
import { maskText } from '#core/values/masks.ts';
import { SECRET_MASK } from '#core/values/secrets.ts';
import { isSecretValue } from '#core/values/znode-secrets.ts';
import { compareNames, NATURAL_NAME_ORDER } from '../../shared/view/names/name-order.ts';
import { findJsonTables } from './json-tables.ts';
import { useText } from '../../shared/view/i18n/use-text.ts';
import Select from '../../shared/view/components/base/Select.vue';
import DataTable from '../../shared/view/components/patterns/DataTable.vue';
import FilterField from '../../shared/view/components/patterns/FilterField.vue';
import type { TableColumn } from '../../shared/view/components/patterns/table-rows.ts';

/** A row's key, followed by its cells. */
type Row = readonly string[];

const MAX_CELL_LENGTH = 1000;

const { text, hidesSecrets } = defineProps<{ text: string; hidesSecrets: boolean }>();
const { t, count } = useText();
const selectedPath = ref<string>('');
const filter = ref<string>('');

const tables = computed(() => findJsonTables(text));
const table = computed(
  () =>
    tables.value.find(({ path }) => path === selectedPath.value) ??
    tables.value[0] ?? { path: '$', columns: [], rows: [] },
);

/** A cell is judged like a znode at the same path, beside the other cells of its row. */
function maskCell(rowPath: string, column: string, cells: ReadonlyMap<string, string>): string {
  const cell = cells.get(column) ?? '';
  const names = ['name', 'key'].flatMap((field) => cells.get(field) ?? []);
  const siblings = { names, has: (field: string) => cells.has(field) };

  const isSecret = isSecretValue(`${rowPath}/${column}`, cell, siblings) || isSecretValue(rowPath, cell);
  return isSecret ? SECRET_MASK : maskText(cell, `${rowPath}/${column}`);
}

const rows = computed(() => {
  const { path, columns: names, rows: jsonRows } = table.value;
  return jsonRows.map(({ key, cells }): Row => [
    escapeForDisplay(key),
    ...names.map((name) => {
      const cell = cells.get(name) ?? '';
      const masked = hidesSecrets
        ? maskCell(`/${path.replace(/[.[]/g, '/').replaceAll(']', '')}/${key}`, name, cells)
        : cell;
      return escapeForDisplay(masked.replace(/\s+/g, ' '));
    }),
  ]);
});
const filteredRows = computed(() => {
  const query = filter.value.trim().toLowerCase();
  return rows.value.filter((row) => row.some((cell) => cell.toLowerCase().includes(query)));
});

const columns = computed(() =>
  ['#', ...table.value.columns].map((name, at): TableColumn<Row> => {
    const cell = (row: Row): string => row[at] ?? '';
    const numeric = at > 0 && rows.value.every((row) => !Number.isNaN(Number(cell(row))));
    return {
      key: `column${at}`,
      label: escapeForDisplay(name),
      mono: true,
      numeric,
      kind: at === 0 || numeric ? 'whole' : 'text',
      text: (row) => cell(row).slice(0, MAX_CELL_LENGTH),
      largestFirst: false,
      compare: (one, other) =>
        (numeric ? Number(cell(one)) - Number(cell(other)) : 0) ||
        compareNames(cell(one), cell(other), NATURAL_NAME_ORDER),
    };
  }),
);
</script>

<template>
  <div class="value-table">
    <div class="bar hstack gap-3">
      <Select
        v-if="tables.length > 1"
        :model-value="table.path"
        hide-label
        size="small"
        :label="t('value.table.which')"
        :options="tables.map(({ path }) => ({ value: path, label: escapeForDisplay(path) }))"
        @update:model-value="selectedPath = $event"
      />
      <span v-else-if="table.path !== '$'" class="mono truncate">{{ escapeForDisplay(table.path) }}</span>
      <span class="count text-note numeric">{{ count('value.table.rows', filteredRows.length) }}</span>
      <FilterField v-model="filter" :label="t('value.table.filter')" />
    </div>
    <div class="rows">
      <DataTable
        :key="table.path"
        :table-id="null"
        class="table"
        :label="t('value.table.label', { path: table.path })"
        :columns="columns"
        :rows="filteredRows"
        :key-of="(row) => row[0] ?? ''"
      >
        <template v-for="column in columns" #[column.key]="{ row }" :key="column.key">
          <span class="selectable" :title="column.text?.(row)">{{ column.text?.(row) }}</span>
        </template>
      </DataTable>
    </div>
  </div>
</template>

<style scoped>
.value-table {
  display: flex;
  flex-direction: column;
}

.bar {
  padding: var(--s-3) var(--s-6) var(--s-2);
}

.count {
  margin-right: auto;
}

.rows {
  flex: 1;
  min-height: 0;
  padding: 0 var(--s-6) var(--s-3);
}

/* The table scrolls in both directions, so that its horizontal scroll bar stays on the screen. */
.table {
  max-height: 100%;
}
</style>
