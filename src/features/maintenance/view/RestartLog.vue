<script setup lang="ts">
/** The log of a rolling restart, newest entry first. */
import { computed } from 'vue';
import { saveLocalFileOrShowError } from '#app/shared/view/base/local-files.ts';
import DataTable from '#app/shared/view/components/patterns/DataTable.vue';
import type { TableColumn } from '#app/shared/view/components/patterns/table-rows.ts';
import ViewSection from '#app/shared/view/components/patterns/ViewSection.vue';
import { useFormat } from '#app/shared/view/i18n/use-format.ts';
import { useText } from '#app/shared/view/i18n/use-text.ts';
import type { RestartLogEntry } from '../contract/restart-run.ts';

const { entries } = defineProps<{ entries: readonly RestartLogEntry[] }>();
const { t, translateBackend } = useText();
const { time } = useFormat();

const rows = computed(() => entries.map((entry, index) => ({ ...entry, key: String(index) })).toReversed());
const columns = computed((): TableColumn<RestartLogEntry>[] => [
  {
    key: 'time',
    label: t('maintenance.log.time'),
    kind: 'whole',
    class: 'muted numeric',
    text: ({ atMs }) => time(atMs),
  },
  { key: 'server', label: t('maintenance.plan.server'), kind: 'whole', text: ({ server }) => translateBackend(server) },
  {
    key: 'message',
    label: t('maintenance.log.message'),
    wraps: true,
    text: ({ message }) => translateBackend(message),
  },
]);

function exportLog(): void {
  const lines = entries.map(
    ({ atMs, server, message }) =>
      `${new Date(atMs).toISOString()}\t${translateBackend(server)}\t${translateBackend(message)}\n`,
  );
  saveLocalFileOrShowError('rolling-restart.log', new TextEncoder().encode(lines.join('')));
}
</script>

<template>
  <ViewSection :title="t('maintenance.log.title')">
    <template #actions>
      <button type="button" class="link" @click="exportLog">{{ t('maintenance.log.export') }}</button>
    </template>
    <DataTable
      table-id="restartLog"
      class="text-sm"
      boxed
      inert-rows
      :label="t('maintenance.log.title')"
      :columns="columns"
      :rows="rows"
      :key-of="({ key }) => key"
    />
  </ViewSection>
</template>
