<script setup lang="ts">
/** The table of an archive's snapshots or exports, newest first. */
import { CircleAlert, CircleCheck } from '@lucide/vue';
import { computed } from 'vue';
import DataTable from '#app/shared/view/components/patterns/DataTable.vue';
import type { TableColumn } from '#app/shared/view/components/patterns/table-rows.ts';
import ViewSection from '#app/shared/view/components/patterns/ViewSection.vue';
import { useFormat } from '#app/shared/view/i18n/use-format.ts';
import { useText } from '#app/shared/view/i18n/use-text.ts';
import { formatHexId } from '#core/model/zxid.ts';
import type { SnapshotSummary, ArchiveOverview } from '../contract.ts';
import { formatDayAndTime } from './format-day-and-time.ts';

const { overview, nowMs } = defineProps<{
  overview: ArchiveOverview;
  nowMs: number;
  selected: string | null;
  canBrowse: boolean;
}>();
const emit = defineEmits<{ pick: [snapshot: SnapshotSummary]; browse: [snapshot: SnapshotSummary] }>();
const { t } = useText();
const format = useFormat();

const rows = computed(() => overview.snapshots.toReversed());
const title = computed(() => t(overview.contents === 'exports' ? 'backup.exports' : 'backup.snapshots'));
const formatTime = ({ atMs }: SnapshotSummary): string => formatDayAndTime(atMs, nowMs, true);
const formatZxid = ({ zxid }: SnapshotSummary): string => formatHexId(zxid ?? 0n);
const formatConsistency = ({ consistentZxid }: SnapshotSummary): string =>
  consistentZxid === undefined ? t('backup.table.notConsistent') : formatHexId(consistentZxid);
const formatLogs = (row: SnapshotSummary): string =>
  row === rows.value[0] && overview.isBeingWritten ? t('backup.table.recording') : format.bytes(row.logBytes);

const columns = computed<TableColumn<SnapshotSummary>[]>(() => {
  const figure = { numeric: true, spare: true };
  const zxid = { key: 'zxid', label: 'zxid', kind: 'whole' as const, mono: true, spare: true, text: formatZxid };
  const logs = { ...figure, key: 'logs', label: t('backup.table.logs'), text: formatLogs };
  return [
    { key: 'time', kind: 'whole', label: t('backup.table.time'), text: formatTime },
    overview.contents === 'exports'
      ? { ...zxid, label: t('backup.table.consistentAt'), text: formatConsistency }
      : zxid,
    {
      ...figure,
      key: 'znodes',
      label: t('backup.table.znodes'),
      text: ({ znodes }) => format.number(znodes),
    },
    {
      key: 'size',
      label: t('backup.table.size'),
      numeric: true,
      text: ({ bytes }) => format.bytes(bytes),
    },
    ...(overview.contents === 'logs' ? [logs] : []),
    { key: 'verification', label: t('backup.table.verification') },
    { key: 'browse', kind: 'buttons', label: t('backup.table.action'), numeric: true },
  ];
});

function select(name: string | null): void {
  const snapshot = overview.snapshots.find((other) => other.name === name);
  if (snapshot?.isUsable === true) emit('pick', snapshot);
}
</script>

<template>
  <ViewSection :title="title" :note="format.number(rows.length)">
    <DataTable
      table-id="archiveSnapshots"
      boxed
      :label="title"
      :columns="columns"
      :rows="rows"
      :key-of="({ name }) => name"
      :rows-at-first="6"
      :selected="selected"
      @update:selected="select($event ?? selected)"
    >
      <template #verification="{ row: { verification, isUsable } }">
        <span v-if="verification" class="verification" :class="verification.outcome">
          <component
            :is="verification.outcome === 'failed' ? CircleAlert : CircleCheck"
            :size="14"
            aria-hidden="true"
          />
          {{ t(`backup.table.${verification.outcome}`, { time: format.shortTime(verification.atMs, nowMs) }) }}
        </span>
        <!-- A verification does not record which exports it has restored. -->
        <span v-else-if="!isUsable || overview.contents !== 'exports'" class="muted">{{
          t(isUsable ? 'backup.table.unverified' : 'backup.table.incomplete')
        }}</span>
      </template>
      <template #browse="{ row }">
        <button
          v-if="canBrowse && row.isUsable"
          type="button"
          class="link"
          :aria-label="t('backup.table.browseNamed', { time: formatTime(row) })"
          @click="emit('browse', row)"
        >
          {{ t('backup.table.browse') }}
        </button>
      </template>
    </DataTable>
  </ViewSection>
</template>

<style scoped>
.verification svg {
  display: inline;
  margin-inline-end: 2px;
  color: var(--success);
  vertical-align: -2px;
}

.failed svg {
  color: var(--danger);
}
</style>
