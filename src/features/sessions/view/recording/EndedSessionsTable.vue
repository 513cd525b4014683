<script setup lang="ts">
/** The sessions that have ended recently, with the reason and the ephemeral znodes that went with them. */
import { computed } from 'vue';
import { formatHexId } from '#core/model/zxid.ts';
import { formatZnodeLabel } from '#core/values/readable-names.ts';
import ConfidenceBadge from '#app/shared/view/components/patterns/ConfidenceBadge.vue';
import DataTable from '#app/shared/view/components/patterns/DataTable.vue';
import type { TableColumn } from '#app/shared/view/components/patterns/table-rows.ts';
import { useFormat } from '#app/shared/view/i18n/use-format.ts';
import { useText } from '#app/shared/view/i18n/use-text.ts';
import type { EndedSession } from './ended-sessions.ts';

const MAX_NAMED_ZNODES = 3;

defineProps<{ rows: readonly EndedSession[] }>();
const selected = defineModel<string | null>('selected', { required: true });
const { t, count } = useText();
const { time } = useFormat();

function formatDeletedZnodes({ end: { ephemerals, omitted } }: EndedSession): string {
  const named = ephemerals.slice(0, MAX_NAMED_ZNODES).map((path) => formatZnodeLabel(path));
  const more = ephemerals.length + omitted - named.length;
  return [...named, ...(more > 0 ? [count('common.andMore', more)] : [])].join(t('common.list'));
}

const columns = computed((): TableColumn<EndedSession>[] => [
  { key: 'who', label: t('sessions.column.who') },
  {
    key: 'ended',
    label: t('sessions.recording.columns.ended'),
    kind: 'whole',
    class: 'numeric',
    text: ({ end }) => time(end.atMs),
  },
  {
    key: 'reason',
    label: t('sessions.recording.columns.reason'),
    kind: 'whole',
    text: ({ end }) => t(`sessions.recording.endReasons.${end.reason}`),
  },
  { key: 'znodes', label: t('sessions.recording.columns.deleted'), mono: true, text: formatDeletedZnodes },
  {
    key: 'address',
    label: t('sessions.column.machine'),
    kind: 'whole',
    mono: true,
    spare: true,
    text: ({ connection }) => connection?.address ?? '',
  },
]);
</script>

<template>
  <DataTable
    v-model:selected="selected"
    table-id="endedSessions"
    filtered
    :label="t('sessions.recording.endedSessions')"
    :columns="columns"
    :rows="rows"
    :key-of="({ session }) => formatHexId(session)"
  >
    <template #who="{ row }">
      <template v-if="row.who">{{ formatZnodeLabel(row.who) }} <ConfidenceBadge confidence="inferred" /></template>
      <span v-else-if="row.isZooscope" class="muted">{{ t('sessions.zooscope') }}</span>
      <span v-else class="muted mono">{{ formatHexId(row.session) }}</span>
    </template>
  </DataTable>
</template>
