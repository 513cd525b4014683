<script setup lang="ts">
/** Lists what an undo would do to each znode. Znodes that it would skip come first. */
import { computed } from 'vue';
import { comparePathsNaturally } from '#core/model/natural-order.ts';
import { useFormat } from '../../shared/view/i18n/use-format.ts';
import { useText } from '../../shared/view/i18n/use-text.ts';
import type { UndoPreview } from '../../history/view/stores/history.ts';
import DataTable from '../../shared/view/components/patterns/DataTable.vue';
import type { TableColumn } from '../../shared/view/components/patterns/table-rows.ts';
import { useZnodeJobResultFormatter } from '../../jobs/view/use-znode-job-result-formatter.ts';

const { preview } = defineProps<{ preview: UndoPreview }>();
const { t } = useText();
const { number } = useFormat();
const describeItem = useZnodeJobResultFormatter();
const items = computed(() =>
  preview.items.toSorted(
    (a, b) => Number(b.reason !== null) - Number(a.reason !== null) || comparePathsNaturally(a.path, b.path),
  ),
);
const columns = computed((): TableColumn<UndoPreview['items'][number]>[] => [
  { key: 'action', label: t('jobs.items.columns.action'), kind: 'whole' },
  { key: 'path', label: t('jobs.items.columns.path'), kind: 'name', path: ({ path }) => path },
  {
    key: 'what',
    label: t('jobs.items.columns.what'),
    class: 'text-note',
    wraps: true,
    // The dialog explains this reason once, above the list.
    text: (item) => (item.reason === 'onlyCopy' ? '' : describeItem({ ...item, differences: [], message: null })),
  },
]);
</script>

<template>
  <DataTable
    v-if="items.length > 0"
    table-id="undoPreview"
    class="undo-preview"
    boxed
    inert-rows
    :label="t('history.preview')"
    :columns="columns"
    :rows="items"
    :key-of="({ index }) => String(index)"
  >
    <template #action="{ row }"
      ><span class="text-sm" :class="row.action">{{ t(`history.previewActions.${row.action}`) }}</span></template
    >
  </DataTable>
  <p v-if="preview.total > items.length" class="text-note">
    {{ t('history.previewCut', { checked: number(items.length), total: number(preview.total) }) }}
  </p>
</template>

<style scoped>
.undo-preview {
  --table-row-height: var(--row-roomy);

  flex: none;
  max-height: 210px;
  overflow: hidden;
  border: 1px solid var(--line);
  border-radius: var(--radius-m);
}

.remove,
.fail {
  color: var(--danger);
}

.leave {
  color: var(--warning);
}
</style>
