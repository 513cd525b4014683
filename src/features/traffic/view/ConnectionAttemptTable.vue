<script setup lang="ts">
/** The connects, refusals and four-letter commands of each host, which are not requests. */
import { computed } from 'vue';
import DataTable from '#app/shared/view/components/patterns/DataTable.vue';
import type { TableColumn } from '#app/shared/view/components/patterns/table-rows.ts';
import ViewSection from '#app/shared/view/components/patterns/ViewSection.vue';
import { useFormat } from '#app/shared/view/i18n/use-format.ts';
import { useText } from '#app/shared/view/i18n/use-text.ts';
import type { ConnectionAttempts } from '../contract/report.ts';

defineProps<{ rows: readonly ConnectionAttempts[] }>();
const { t } = useText();
const { number } = useFormat();

const columns = computed((): TableColumn<ConnectionAttempts>[] => [
  { key: 'host', kind: 'whole', label: t('traffic.attempts.host'), mono: true, text: ({ host }) => host },
  ...(['connects', 'refused', 'fourLetterCommands'] as const).map((key) => ({
    key,
    label: t(`traffic.attempts.${key}`),
    numeric: true,
    text: (row: ConnectionAttempts) => number(row[key]),
  })),
]);
</script>

<template>
  <ViewSection :title="t('traffic.attempts.title')">
    <DataTable
      table-id="trafficAttempts"
      class="text-sm"
      boxed
      :label="t('traffic.attempts.title')"
      :columns="columns"
      :rows="rows"
      :key-of="({ host }) => host"
      :rows-at-first="7"
    />
  </ViewSection>
</template>
