<script setup lang="ts">
/** The Cluster view's list of the leader elections that health monitoring has seen. */
import { computed, ref } from 'vue';
import { MS_PER_DAY } from '#core/base/units.ts';
import { getShortServerName } from '#app/ensemble/core/server-names.ts';
import { NO_VALUE } from '#app/ensemble/view/server-fields.ts';
import DataTable from '#app/shared/view/components/patterns/DataTable.vue';
import type { TableColumn } from '#app/shared/view/components/patterns/table-rows.ts';
import ViewSection from '#app/shared/view/components/patterns/ViewSection.vue';
import { useFormat } from '#app/shared/view/i18n/use-format.ts';
import { useText } from '#app/shared/view/i18n/use-text.ts';
import { useAppStore } from '#app/shared/view/stores/app.ts';
import { useClusterStore } from '#app/ensemble/view/stores/cluster.ts';
import type { ElectionRow } from '../core/elections.ts';
import { DOWNSAMPLED_RETENTION_MS } from '../core/history/timeline.ts';
import { useElectionRows } from './elections.ts';

const ROWS_AT_FIRST = 5;

const { connectionId } = defineProps<{ connectionId: string }>();
const { t } = useText();
const { dateTime, shortTime, duration } = useFormat();
const app = useAppStore();
const cluster = useClusterStore();
const rows = useElectionRows(connectionId);
const showsAll = ref<boolean>(false);

const servers = computed(() => cluster.of(connectionId).status?.servers ?? []);
const addresses = computed(() => servers.value.map(({ server }) => server));
const isStandalone = computed(() => servers.value.some(({ role }) => role === 'standalone'));

function formatElectionTime({ atMs, isObserved }: ElectionRow): string {
  if (atMs === null) return t('cluster.elections.notObserved');
  return isObserved
    ? t('cluster.elections.noticed', { time: dateTime(atMs) })
    : t('cluster.elections.fromUptime', { time: shortTime(atMs, app.nowMs) });
}

const columns = computed((): TableColumn<ElectionRow>[] => [
  { key: 'epoch', label: t('cluster.field.epoch'), kind: 'whole', text: ({ epoch }) => String(epoch ?? NO_VALUE) },
  {
    key: 'leader',
    label: t('cluster.role.leader'),
    kind: 'whole',
    text: ({ server }) => getShortServerName(server, addresses.value) || NO_VALUE,
    title: ({ server }) => server,
  },
  { key: 'elected', label: t('cluster.elections.elected'), wraps: true },
  {
    key: 'leaderless',
    label: t('cluster.elections.leaderless'),
    numeric: true,
    text: ({ leaderlessMs }) => (leaderlessMs === null ? NO_VALUE : duration(leaderlessMs)),
  },
]);
</script>

<template>
  <ViewSection
    v-if="rows.length > 0 || !isStandalone"
    :title="t('cluster.elections.title')"
    :note="t('cluster.elections.source', { days: DOWNSAMPLED_RETENTION_MS / MS_PER_DAY })"
    :empty-text="rows.length === 0 ? t('cluster.elections.none') : undefined"
  >
    <template v-if="rows.length > ROWS_AT_FIRST" #actions>
      <button type="button" class="link" :aria-expanded="showsAll" @click="showsAll = !showsAll">
        {{ t(showsAll ? 'cluster.report.showLess' : 'cluster.report.showAll') }}
      </button>
    </template>
    <DataTable
      table-id="elections"
      class="numeric text-sm"
      boxed
      inert-rows
      :label="t('cluster.elections.title')"
      :columns="columns"
      :rows="showsAll ? rows : rows.slice(0, ROWS_AT_FIRST)"
      :key-of="(row) => String(rows.indexOf(row))"
    >
      <template #elected="{ row }"
        ><span :class="{ muted: !row.isObserved }">{{ formatElectionTime(row) }}</span></template
      >
    </DataTable>
  </ViewSection>
</template>
