<script setup lang="ts">
/**
 * Lists the quotas that apply to a subtree or to parts of it, with their usage. Clicking a row opens the quota for
 * editing.
 */
import { computed } from 'vue';
import type { Quota } from '../contract.ts';
import { mayHaveQuota } from '#core/model/quota-nodes.ts';
import { isInSubtree } from '#core/model/znode-path.ts';
import { useFormat } from '#app/shared/view/i18n/use-format.ts';
import { useText } from '#app/shared/view/i18n/use-text.ts';
import { useDialogsStore } from '#app/shared/view/stores/dialogs.ts';
import { useQuotas } from './store.ts';
import ErrorNote from '#app/shared/view/components/base/ErrorNote.vue';
import DataTable from '#app/shared/view/components/patterns/DataTable.vue';
import ProportionBar from '#app/shared/view/components/patterns/ProportionBar.vue';
import type { TableColumn } from '#app/shared/view/components/patterns/table-rows.ts';
import { QUOTA_LIMIT_KINDS, getQuotaUsage, type QuotaLimitKind } from './quota-usage.ts';

const { connectionId, path, selected } = defineProps<{ connectionId: string; path: string; selected: string | null }>();
const { t } = useText();
const { bytes, number } = useFormat();
const dialogs = useDialogsStore();
const { quotas, hasMore, failure, reachable } = useQuotas(connectionId, () => '/');
const rows = computed(
  () => quotas.value?.filter((quota) => isInSubtree(quota.path, path) || isInSubtree(path, quota.path)) ?? [],
);
const editPath = computed(() => (selected !== null && isInSubtree(selected, path) ? selected : path));
const columns = computed<TableColumn<Quota>[]>(() => [
  {
    key: 'path',
    label: t('common.path'),
    mono: true,
    path: (quota) => quota.path,
  },
  ...QUOTA_LIMIT_KINDS.map((key) => ({ key, label: t(`quotas.${key}`), numeric: true })),
]);

function formatUsage(quota: Quota, measure: QuotaLimitKind): string {
  const { used, limit, hard } = getQuotaUsage(quota, measure);
  const format = (amount: number | null): string =>
    amount === null ? t('common.unknown') : (measure === 'bytes' ? bytes : number)(amount);
  return limit === null
    ? format(used)
    : t(hard ? 'quotas.ofHard' : 'quotas.ofSoft', { used: format(used), limit: format(limit) });
}

const edit = (at: string | null): void => void (at !== null && dialogs.open({ kind: 'quota', connectionId, path: at }));
</script>

<template>
  <div v-if="reachable">
    <div class="head">
      <h3 class="part-title">{{ t('quotas.all') }}</h3>
      <button v-if="mayHaveQuota(editPath)" type="button" class="link truncate" @click="edit(editPath)">
        {{ t('quotas.edit', { path: editPath }) }}
      </button>
    </div>
    <ErrorNote v-if="failure" compact :failure="failure" :title="t('quotas.notRead')" />
    <DataTable
      v-else-if="rows.length > 0"
      table-id="quotas"
      :selected="null"
      :label="t('quotas.all')"
      :columns="columns"
      :rows="rows"
      :key-of="(quota: Quota) => quota.path"
      @update:selected="edit"
    >
      <template v-for="measure in QUOTA_LIMIT_KINDS" :key="measure" #[measure]="{ row }">
        {{ formatUsage(row, measure) }}
        <ProportionBar
          v-if="getQuotaUsage(row, measure).limit !== null"
          class="bar"
          v-bind="getQuotaUsage(row, measure).bar"
        />
      </template>
    </DataTable>
    <p v-else-if="quotas && !hasMore">{{ t('quotas.none') }}</p>
    <p v-if="hasMore">{{ t('quotas.more') }}</p>
  </div>
</template>

<style scoped>
.head {
  display: flex;
  justify-content: space-between;
  line-height: var(--row-roomy);
}

.bar {
  margin-inline-start: var(--s-2);
}

h3,
p {
  color: var(--text-muted);
}
</style>
