<script setup lang="ts">
/** Shows tables of the largest subtrees, values and child lists below a path. */
import { computed, ref } from 'vue';
import type { Bulk, SpaceReport, Subtree } from '../../contract.ts';
import { visible } from '../../../../core/model/visible-text.ts';
import { isWithin } from '../../../../core/model/zpath.ts';
import { useFormat } from '../../../../app/view/i18n/use-format.ts';
import { useText } from '../../../../app/view/i18n/use-text.ts';
import Switch from '../../../../app/view/components/base/Switch.vue';
import DataTable from '../../../../app/view/components/patterns/DataTable.vue';
import ShareBar from '../../../../app/view/components/patterns/ShareBar.vue';
import type { Column } from '../../../../app/view/components/patterns/table-rows.ts';
import { nearness, type Measure } from './space-rows.ts';

const TABLES = ['subtrees', 'values', 'lists'] as const;

const { report, whole, limit } = defineProps<{
  report: SpaceReport;
  whole: Subtree;
  parts: readonly Subtree[];
  by: Measure;
  limit: number;
}>();
const selected = defineModel<string | null>('selected', { required: true });
const emit = defineEmits<{ enter: [path: string]; open: [path: string] }>();
const { t } = useText();
const { bytes, number } = useFormat();
const table = ref<(typeof TABLES)[number]>('subtrees');

const pathOf = ({ path }: { path: string }): string => path;
const amount = <Key extends 'bytes' | 'nodes' | 'ephemerals' | 'children'>(key: Key): Column<Record<Key, number>> => ({
  key,
  label: t(`search.space.${key}`),
  width: '84px',
  numeric: true,
  spare: key === 'ephemerals',
  text: (row) => (row[key] === 0 ? '' : (key === 'bytes' ? bytes : number)(row[key])),
  compare: (a, b) => b[key] - a[key],
});
const pathColumn = computed<Column<{ path: string }>>(() => ({
  key: 'path',
  label: t('common.path'),
  width: 'minmax(110px, 1fr)',
  mono: true,
  text: ({ path }) => visible(path),
}));
const ofSubtrees = computed<Column<Subtree>[]>(() => [
  pathColumn.value,
  { key: 'share', label: t('search.space.share'), width: '48px' },
  amount('bytes'),
  amount('nodes'),
  amount('ephemerals'),
  { key: 'ways', label: t('search.space.ways'), width: '160px', numeric: true },
]);
const ofBulks = computed<Column<Bulk>[]>(() => [
  pathColumn.value,
  ...(table.value === 'lists'
    ? [amount('children'), { ...amount('bytes'), label: t('search.space.listBytes') }]
    : [amount('bytes')]),
  { key: 'limit', label: t('search.space.ofLimit', { limit: bytes(limit) }), width: '190px', numeric: true },
]);
const bulks = computed(() =>
  table.value === 'subtrees' ? [] : report[table.value].filter(({ path }) => isWithin(path, whole.path)),
);
</script>

<template>
  <div>
    <Switch
      v-model="table"
      class="which"
      :label="t('search.space.largest')"
      :options="TABLES.map((value) => ({ value, label: t(`search.space.tables.${value}`) }))"
    />
    <DataTable
      v-if="table === 'subtrees'"
      v-model:selected="selected"
      :label="t('search.space.tables.subtrees')"
      :columns="ofSubtrees"
      :rows="parts"
      :key-of="pathOf"
    >
      <template #share="{ row }"
        ><ShareBar :share="row[by] / whole[by]" :tone="row.path === selected ? 'accent' : null"
      /></template>
      <template #ways="{ row }">
        <button v-if="row.nodes > 1" type="button" class="link" @click.stop="emit('enter', row.path)">
          {{ t('search.space.enter') }}
        </button>
        <button type="button" class="link" @click.stop="emit('open', row.path)">{{ t('common.openNode') }}</button>
      </template>
    </DataTable>
    <DataTable
      v-else
      :selected="null"
      :label="t(`search.space.tables.${table}`)"
      :columns="ofBulks"
      :rows="bulks"
      :key-of="pathOf"
      @update:selected="$event && emit('open', $event)"
    >
      <template #limit="{ row }"
        >{{ `${Math.round((100 * row.bytes) / limit)}%` }}
        <ShareBar :share="row.bytes / limit" :tone="nearness(row.bytes / limit)"
      /></template>
    </DataTable>
  </div>
</template>

<style scoped>
.which {
  margin-bottom: var(--s-2);
}

.link + .link {
  margin-inline-start: var(--s-3);
}
</style>
