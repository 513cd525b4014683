<script setup lang="ts">
/**
 * The Sessions view. It lists the connected clients with their addresses and ephemeral znodes, and polls while it is
 * visible.
 */
import { computed, ref, watch } from 'vue';
import { escapeForDisplay } from '#core/model/display-escape.ts';
import { formatHexId } from '#core/model/zxid.ts';
import { useFormat } from '#app/shared/view/i18n/use-format.ts';
import { useText } from '#app/shared/view/i18n/use-text.ts';
import { formatZnodeLabel } from '#core/values/readable-names.ts';
import { useSessionsStore, type ClientSession } from './store.ts';
import EmptyState from '#app/shared/view/components/base/EmptyState.vue';
import Select from '#app/shared/view/components/base/Select.vue';
import { runWhileOnScreen } from '#app/shared/view/components/base/use-is-on-screen.ts';
import { useCurrentTimeMs } from '#app/shared/view/components/base/use-current-time-ms.ts';
import ConfidenceBadge from '#app/shared/view/components/patterns/ConfidenceBadge.vue';
import DataTable from '#app/shared/view/components/patterns/DataTable.vue';
import FilterField from '#app/shared/view/components/patterns/FilterField.vue';
import ProportionBar from '#app/shared/view/components/patterns/ProportionBar.vue';
import RefreshControl from '#app/shared/view/components/patterns/RefreshControl.vue';
import ViewPage from '#app/shared/view/components/patterns/ViewPage.vue';
import {
  matchesSessionFilter,
  getSessionRequestLoad,
  getSessionHost,
  countDistinctSessionHosts,
  countServerSessions,
  computeLoadShareByHost,
} from './session-text.ts';
import OwnerScanStatus from './OwnerScanStatus.vue';
import SessionDetail from './SessionDetail.vue';
import SessionListNotes from './SessionListNotes.vue';
import { useSessionTableColumns } from './use-session-table-columns.ts';

type Grouping = 'load' | 'machine' | 'server';

const { connectionId } = defineProps<{ connectionId: string }>();
const { t, count } = useText();
const { number, percent, span } = useFormat();
const sessions = useSessionsStore();

const filterText = ref('');
const grouping = ref<Grouping>('load');
const nowMs = useCurrentTimeMs();
const state = computed(() => sessions.of(connectionId));
const report = computed(() => state.value.report);
const allSessions = computed(() => report.value?.sessions ?? []);
const rows = computed(() =>
  filterText.value.trim() === ''
    ? allSessions.value
    : allSessions.value.filter((clientSession) => matchesSessionFilter(clientSession, filterText.value)),
);
const columns = useSessionTableColumns(() => report.value);
const reportingServerCount = computed(
  () => report.value?.servers.filter(({ listSource }) => listSource !== null).length ?? 0,
);
const maxLoad = computed(() => Math.max(1, ...allSessions.value.map(getSessionRequestLoad)));
const loadShareByHost = computed(() => computeLoadShareByHost(allSessions.value));
const groupings = computed(
  () =>
    [
      { value: 'load', label: t('sessions.byLoad') },
      { value: 'machine', label: t('sessions.byMachine') },
      { value: 'server', label: t('sessions.byServer') },
    ] as const,
);

const title = computed(() => {
  if (report.value === null) return t('sessions.loading');
  const { servers, more } = report.value;
  const known = allSessions.value.length + more;
  if (reportingServerCount.value > 0)
    return count('sessions.title', known, {
      machines: count('sessions.machines', countDistinctSessionHosts(allSessions.value)),
    });
  if (servers.every(({ connections }) => connections === null)) return count('sessions.identified', known);
  return count(
    report.value.countsAllConnections ? 'sessions.partly' : 'sessions.atLeast',
    servers.reduce((sum, server) => sum + countServerSessions(server), 0),
    { known: count('sessions.known', known) },
  );
});

const coverageText = computed(() => {
  const servers = report.value?.servers.length ?? 0;
  if (reportingServerCount.value === servers)
    return count(report.value?.gap === 'membersMissing' ? 'sessions.someAnswered' : 'sessions.answered', servers);
  return reportingServerCount.value === 0
    ? count('sessions.noServerListed', servers)
    : count('sessions.serversListed', servers, { listed: reportingServerCount.value });
});

const groupOf = computed(() => {
  if (grouping.value === 'load') return undefined;
  if (grouping.value === 'server')
    return ({ server, originServer }: ClientSession): string => server ?? originServer ?? t('sessions.elsewhere');
  return (clientSession: ClientSession): string => {
    const machine = getSessionHost(clientSession);
    const share = percent(loadShareByHost.value.get(machine ?? '') ?? 0);
    const name = machine === null ? t('sessions.noneSaid') : escapeForDisplay(machine);
    return reportingServerCount.value === 0 ? name : t('sessions.share', { machine: name, share });
  };
});

const selected = computed({
  get: () => (state.value.selected === null ? null : formatHexId(state.value.selected)),
  set: (id) =>
    void sessions.select(
      connectionId,
      id === null ? null : (allSessions.value.find(({ session }) => formatHexId(session) === id)?.session ?? null),
    ),
});
const client = computed(() => allSessions.value.find(({ session }) => session === state.value.selected) ?? null);

const formatExpiry = ({ expiresAtMs }: ClientSession): string =>
  expiresAtMs === null ? t('sessions.endsSoon') : t('sessions.endsIn', { span: span(expiresAtMs - nowMs.value) });

const refresh = (): void => void sessions.refresh(connectionId, { rescan: true });

// Other views poll the sessions too, but only this one starts a scan. A scan that failed is repeated only on request.
watch(report, (latest) => {
  if (latest?.isScanDue === true && state.value.scanFailure === null) void sessions.scan(connectionId, false);
});

runWhileOnScreen(
  () => sessions.subscribe(connectionId),
  () => sessions.unsubscribe(connectionId),
);
</script>

<template>
  <ViewPage
    :label="t('sessions.view.sessions.name')"
    :title="title"
    :waiting="report === null"
    :failure="state.failure"
    :failed="t('sessions.failed')"
    :refresh="refresh"
  >
    <template #tools>
      <FilterField v-if="allSessions.length > 0" v-model="filterText" :label="t('sessions.filter')" />
      <Select
        v-if="reportingServerCount > 0"
        v-model="grouping"
        :label="t('sessions.by')"
        hide-label
        :options="groupings"
      />
      <RefreshControl :at-ms="report?.atMs" :disabled="state.busy !== null" @refresh="refresh" />
    </template>
    <template v-if="report && (reportingServerCount > 0 || !report.setting)" #about>
      <span>{{ coverageText }}</span>
    </template>

    <template v-if="report">
      <SessionListNotes :report="report" />
      <OwnerScanStatus :report="report" />
      <DataTable
        v-if="allSessions.length > 0"
        v-model:selected="selected"
        table-id="sessions"
        :label="t('sessions.view.sessions.name')"
        :columns="columns"
        :rows="rows"
        filtered
        :key-of="({ session }) => formatHexId(session)"
        :group-of="groupOf"
      >
        <template #who="{ row }">
          <span v-if="row.who" class="who">
            <strong class="truncate">{{ formatZnodeLabel(row.who) }}</strong>
            <ConfidenceBadge v-if="row.whoFromPath" confidence="inferred" />
          </span>
          <span v-else-if="row.own" class="muted">{{ t('sessions.thisWindow') }}</span>
          <span v-else class="muted mono">{{ formatHexId(row.session) }}</span>
        </template>
        <template #machine="{ row }"
          ><span :class="{ muted: !row.address }">{{
            row.address ?? escapeForDisplay(getSessionHost(row) ?? t('sessions.noneSaid'))
          }}</span></template
        >
        <template #since="{ row }">
          <span v-if="row.connected === false" class="text-danger">{{ t('sessions.gone') }}</span>
          <template v-else>{{ row.sinceMs === null ? '' : span(report.atMs - row.sinceMs) }}</template>
        </template>
        <template #load="{ row }">
          <span v-if="row.connected === false" class="text-danger">{{ formatExpiry(row) }}</span>
          <span v-else-if="row.requests !== null" class="load">
            <ProportionBar :share="getSessionRequestLoad(row) / maxLoad" />
            <span class="figure">{{ number(Math.round(getSessionRequestLoad(row) * 10) / 10) }}</span>
          </span>
        </template>
      </DataTable>
      <EmptyState
        v-else-if="report.incomplete.length === 0 && state.scannedNodes === null"
        compact
        drawing="empty"
        :text="t(report.gap === null ? 'sessions.none' : 'sessions.noneIdentified')"
      />
      <p v-if="report.more > 0" class="scan-note muted">{{ count('sessions.more', report.more) }}</p>
    </template>
    <template #detail
      ><SessionDetail
        v-if="state.selected !== null"
        :connection-id="connectionId"
        :session="state.selected"
        :client="client"
    /></template>
  </ViewPage>
</template>

<style scoped>
strong {
  font-weight: var(--weight-medium);
}

/* A long name is truncated, so that its badge stays visible. */
.who {
  display: flex;
  align-items: center;
  min-width: 0;
}

.scan-note {
  padding: var(--s-1) 0;
}

.load {
  display: inline-flex;
  gap: var(--s-2);
  align-items: center;
}

.figure {
  min-width: 40px;
}
</style>
