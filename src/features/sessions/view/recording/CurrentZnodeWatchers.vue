<script setup lang="ts">
/**
 * All watches that clients of a local ensemble have on a znode now. On any other connection it shows its slot instead.
 * Give it a key that changes with its props.
 */
import { computed, watch } from 'vue';
import { formatHexId } from '#core/model/zxid.ts';
import { formatZnodeLabel, formatZnodePath } from '#core/values/readable-names.ts';
import { useConnectionsStore } from '#app/connections/view/stores/connections.ts';
import ErrorNote from '#app/shared/view/components/base/ErrorNote.vue';
import DataTable from '#app/shared/view/components/patterns/DataTable.vue';
import DetailSection from '#app/shared/view/components/patterns/DetailSection.vue';
import type { TableColumn } from '#app/shared/view/components/patterns/table-rows.ts';
import { useText } from '#app/shared/view/i18n/use-text.ts';
import type { CurrentWatch } from '../../contract/recording.ts';
import { useSessionsStore } from '../store.ts';
import DownServersNote from './DownServersNote.vue';
import { useZnodeWatches } from './store.ts';

const { connectionId, path } = defineProps<{ connectionId: string; path: string; title: string }>();
const { t, count } = useText();
const sessions = useSessionsStore();
const connections = useConnectionsStore();
const { result: list, failure } = useZnodeWatches(connectionId, path);

/** The slot of a local connection would appear only for a moment. */
const isUndecided = computed(
  () => list.value === undefined && !failure.value && connections.byId.get(connectionId)?.environment === 'local',
);
const clients = computed(
  () => new Map(sessions.of(connectionId).report?.sessions.map((client) => [client.session, client])),
);

// The names and addresses come from the list of sessions.
watch(
  () => list.value?.watches.flatMap(({ session }) => (clients.value.has(session) ? [] : session)).join(),
  (unknownSessions) => unknownSessions && sessions.refresh(connectionId),
);

function formatClient({ session }: CurrentWatch): string {
  const client = clients.value.get(session);
  return client?.own ? t('sessions.thisWindow') : formatZnodeLabel(client?.who ?? formatHexId(session));
}

function formatKind({ kind, path: watched }: CurrentWatch): string {
  return kind === 'persistentRecursive'
    ? t('sessions.recording.recursiveFrom', { path: formatZnodePath(watched) })
    : t(`sessions.recording.watchKinds.${kind}`);
}

const columns = computed((): TableColumn<CurrentWatch>[] => [
  { key: 'who', label: t('sessions.column.who'), text: formatClient },
  { key: 'kind', label: t('sessions.recording.columns.watch'), text: formatKind },
  {
    key: 'address',
    label: t('sessions.column.machine'),
    kind: 'whole',
    mono: true,
    spare: true,
    text: ({ session }) => clients.value.get(session)?.address ?? '',
  },
  {
    key: 'fires',
    label: t('sessions.recording.columns.fires'),
    spare: true,
    class: 'muted',
    text: ({ kind }) => t(`sessions.recording.firesOn.${kind}`),
  },
]);

const getKey = (row: CurrentWatch): string => [row.session, row.server, row.kind, row.path].join(' ');

function showClient(key: string | null): void {
  const row = list.value?.watches.find((each) => getKey(each) === key);
  if (row !== undefined) sessions.show(connectionId, row.session);
}
</script>

<template>
  <DetailSection v-if="list" :title="title">
    <ErrorNote v-if="failure" compact :failure="failure" :title="t('sessions.detail.listFailed')" />
    <DownServersNote :servers="list.downServers" />
    <DataTable
      v-if="list.watches.length > 0"
      table-id="znodeWatchers"
      :selected="null"
      :label="title"
      :columns="columns"
      :rows="list.watches"
      :key-of="getKey"
      @update:selected="showClient"
    />
    <p v-else-if="list.downServers.length === 0" class="muted">{{ t('sessions.recording.noWatchers') }}</p>
    <p v-if="list.omitted > 0" class="text-note">{{ count('common.andMore', list.omitted) }}</p>
  </DetailSection>
  <slot v-else-if="!isUndecided" />
</template>
