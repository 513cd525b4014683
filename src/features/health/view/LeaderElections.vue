<script setup lang="ts">
/** The Cluster view's list of the leader elections that health monitoring has seen, and of a local ensemble's failovers. */
import { computed, ref } from 'vue';
import { MS_PER_DAY } from '#core/base/units.ts';
import { formatServerId, getServerName } from '#app/ensemble/view/server-name.ts';
import { NO_VALUE } from '#app/ensemble/view/server-fields.ts';
import DataTable from '#app/shared/view/components/patterns/DataTable.vue';
import type { TableColumn } from '#app/shared/view/components/patterns/table-rows.ts';
import ViewSection from '#app/shared/view/components/patterns/ViewSection.vue';
import { useFormat } from '#app/shared/view/i18n/use-format.ts';
import { useText } from '#app/shared/view/i18n/use-text.ts';
import { useAppStore } from '#app/shared/view/stores/app.ts';
import { useClusterStore } from '#app/ensemble/view/stores/cluster.ts';
import { describeFailoverCause, summarizeFailover } from '../../sessions/view/recording/failover-text.ts';
import FailoverReport from '../../sessions/view/recording/FailoverReport.vue';
import { useFailovers } from '../../sessions/view/recording/store.ts';
import type { ElectionRow } from '../core/elections.ts';
import { joinFailovers, type ClusterEventRow } from '../core/failover-rows.ts';
import { DOWNSAMPLED_RETENTION_MS } from '../core/history/timeline.ts';
import { useElectionRows } from './elections.ts';

const ROWS_AT_FIRST = 5;

const { connectionId } = defineProps<{ connectionId: string }>();
const { t } = useText();
const { dateTime, shortTime, duration } = useFormat();
const app = useAppStore();
const cluster = useClusterStore();
const elections = useElectionRows(connectionId);
const { result: failovers } = useFailovers(connectionId);
const selected = ref<string | null>(null);
const showsAll = ref<boolean>(false);

const rows = computed(() => joinFailovers(elections.value, failovers.value ?? []));
const hasFailovers = computed(() => (failovers.value?.length ?? 0) > 0);
const openFailover = computed(() => failovers.value?.find(({ id }) => id === selected.value));
const title = computed(() => t(hasFailovers.value ? 'sessions.failover.section' : 'cluster.elections.title'));
const servers = computed(() => cluster.of(connectionId).status?.servers ?? []);
const isStandalone = computed(() => servers.value.some(({ role }) => role === 'standalone'));

function formatElectionTime({ atMs, isObserved }: ElectionRow): string {
  if (atMs === null) return t('cluster.elections.notObserved');
  return isObserved
    ? t('cluster.elections.noticed', { time: dateTime(atMs) })
    : t('cluster.elections.fromUptime', { time: shortTime(atMs, app.nowMs) });
}

function formatLeader({ election, failover }: ClusterEventRow): string {
  if (failover?.election) return formatServerId(failover.election.leader);
  return getServerName(connectionId, election?.server ?? '') || NO_VALUE;
}

function formatLeaderless({ election, failover }: ClusterEventRow): string {
  const ms = (failover?.election ?? election)?.leaderlessMs ?? null;
  return ms === null ? NO_VALUE : duration(ms);
}

const failoverColumns = computed((): TableColumn<ClusterEventRow>[] => [
  {
    key: 'event',
    label: t('sessions.failover.event'),
    wraps: true,
    text: ({ failover }) => (failover ? describeFailoverCause(failover) : t('sessions.failover.causes.election')),
  },
  {
    key: 'clients',
    label: t('sessions.failover.clients'),
    wraps: true,
    text: ({ failover }) => (failover ? summarizeFailover(failover) : NO_VALUE),
  },
]);

const columns = computed((): TableColumn<ClusterEventRow>[] => [
  ...(hasFailovers.value ? failoverColumns.value : []),
  {
    key: 'epoch',
    label: t('cluster.field.epoch'),
    kind: 'whole',
    text: ({ election, failover }) => String((failover?.election ?? election)?.epoch ?? NO_VALUE),
  },
  {
    key: 'leader',
    label: t('cluster.role.leader'),
    kind: 'whole',
    text: formatLeader,
    title: ({ election }) => election?.server ?? '',
  },
  {
    key: 'elected',
    label: t(hasFailovers.value ? 'sessions.failover.time' : 'cluster.elections.elected'),
    wraps: true,
  },
  { key: 'leaderless', label: t('cluster.elections.leaderless'), numeric: true, text: formatLeaderless },
]);
</script>

<template>
  <ViewSection
    v-if="rows.length > 0 || !isStandalone"
    :title="title"
    :note="
      hasFailovers
        ? t('sessions.failover.source')
        : t('cluster.elections.source', { days: DOWNSAMPLED_RETENTION_MS / MS_PER_DAY })
    "
    :empty-text="rows.length === 0 ? t('cluster.elections.none') : undefined"
  >
    <template v-if="rows.length > ROWS_AT_FIRST" #actions>
      <button type="button" class="link" :aria-expanded="showsAll" @click="showsAll = !showsAll">
        {{ t(showsAll ? 'cluster.report.showLess' : 'cluster.report.showAll') }}
      </button>
    </template>
    <DataTable
      v-model:selected="selected"
      table-id="elections"
      class="numeric text-sm"
      boxed
      :inert-rows="!hasFailovers"
      :label="title"
      :columns="columns"
      :rows="showsAll ? rows : rows.slice(0, ROWS_AT_FIRST)"
      :key-of="({ key }) => key"
    >
      <template #elected="{ row: { election, failover } }">
        <span v-if="failover">{{ shortTime(failover.atMs, app.nowMs) }}</span>
        <span v-else-if="election" :class="{ muted: !election.isObserved }">{{ formatElectionTime(election) }}</span>
      </template>
    </DataTable>
  </ViewSection>
  <FailoverReport v-if="openFailover" :connection-id="connectionId" :failover="openFailover" />
</template>
