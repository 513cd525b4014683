<script setup lang="ts">
/**
 * Lists the connected clients with their addresses and ephemeral znodes, and polls while it is visible. On a local
 * ensemble, it also lists the sessions that have ended.
 */
import { computed, ref, watch } from 'vue';
import { escapeForDisplay } from '#core/model/display-escape.ts';
import { formatHexId, parseHexId } from '#core/model/zxid.ts';
import { useFormat } from '#app/shared/view/i18n/use-format.ts';
import { useText } from '#app/shared/view/i18n/use-text.ts';
import { formatZnodeLabel } from '#core/values/readable-names.ts';
import type { SessionRecording } from '../contract/recording.ts';
import { useSessionsStore, type ClientSession } from './store.ts';
import EmptyState from '#app/shared/view/components/base/EmptyState.vue';
import ErrorNote from '#app/shared/view/components/base/ErrorNote.vue';
import SegmentedSwitch from '#app/shared/view/components/base/SegmentedSwitch.vue';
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
import DownServersNote from './recording/DownServersNote.vue';
import { listEndedSessions, matchesEndedSession } from './recording/ended-sessions.ts';
import EndedSessionsTable from './recording/EndedSessionsTable.vue';
import { useEndedSessionsByPath } from './recording/store.ts';
import SessionListNotes from './SessionListNotes.vue';
import { useSessionTableColumns } from './use-session-table-columns.ts';

type Grouping = 'load' | 'machine' | 'server';

const { connectionId, recording } = defineProps<{ connectionId: string; recording: SessionRecording | null }>();
const { t, count } = useText();
const { number, percent, span } = useFormat();
const sessions = useSessionsStore();

const filterText = ref('');
const grouping = ref<Grouping>('load');
const showsOwn = ref<boolean>(false);
const chosenList = ref<'live' | 'ended'>('live');
const showsEnded = computed(() => recording !== null && chosenList.value === 'ended');
const nowMs = useCurrentTimeMs();
const state = computed(() => sessions.of(connectionId));
const report = computed(() => state.value.report);
const endedSessions = computed(() => listEndedSessions(recording));
/** The recording knows of an end before the next poll does. */
const allSessions = computed(() => {
  const listed = report.value?.sessions ?? [];
  const ended = new Set(endedSessions.value.map(({ session }) => session));
  return ended.size === 0 ? listed : listed.filter(({ session }) => !ended.has(session));
});
const usedPath = useEndedSessionsByPath(connectionId, () => (recording === null ? '' : filterText.value.trim()));
const ownSessions = computed(() => {
  const marked = [...allSessions.value, ...(recording?.sessions ?? [])].filter(({ isZooscope }) => isZooscope);
  return new Set(marked.map(({ session }) => session));
});
const isOwn = ({ session }: { readonly session: bigint }): boolean => ownSessions.value.has(session);
/** A filter and a link to a session also reach the folded ones. */
const isUnfolded = (row: { readonly session: bigint }): boolean =>
  showsOwn.value || !isOwn(row) || filterText.value.trim() !== '' || row.session === state.value.selected;
const rows = computed(() =>
  allSessions.value.filter((each) => isUnfolded(each) && matchesSessionFilter(each, filterText.value)),
);
const endedRows = computed(() =>
  endedSessions.value
    .filter(isUnfolded)
    .filter((each) => matchesEndedSession(each, filterText.value) || usedPath.sessions.value.has(each.session)),
);
const ownCount = computed(() => (showsEnded.value ? endedSessions.value : allSessions.value).filter(isOwn).length);
const hasRows = computed(
  () => filterText.value.trim() !== '' || (showsEnded.value ? endedRows : rows).value.length > 0,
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

const lists = computed(
  () =>
    [
      { value: 'live', label: t('sessions.recording.live', { n: number(rows.value.length) }) },
      { value: 'ended', label: t('sessions.recording.ended', { n: number(endedRows.value.length) }) },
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
  set: (id) => void sessions.select(connectionId, id === null ? null : parseHexId(id)),
});

const formatExpiry = ({ expiresAtMs }: ClientSession): string =>
  expiresAtMs === null ? t('sessions.endsSoon') : t('sessions.endsIn', { span: span(expiresAtMs - nowMs.value) });

const refresh = (): void => void sessions.refresh(connectionId, { rescan: true });

// Other views poll the sessions too, but only this one starts a scan. A scan that failed is repeated only on request.
watch(report, (latest) => {
  if (latest?.isScanDue === true && state.value.scanFailure === null) void sessions.scan(connectionId, false);
});

// A link can select a session of the other list.
watch(
  () => [state.value.selected, recording !== null],
  () => {
    const { selected: chosen } = state.value;
    if (chosen !== null)
      chosenList.value = endedSessions.value.some(({ session }) => session === chosen) ? 'ended' : 'live';
  },
  { immediate: true },
);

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
      <SegmentedSwitch v-if="recording" v-model="chosenList" :label="t('sessions.recording.list')" :options="lists" />
      <FilterField v-if="recording || allSessions.length > 0" v-model="filterText" :label="t('sessions.filter')" />
      <Select
        v-if="reportingServerCount > 0 && !showsEnded"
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

    <template v-if="showsEnded">
      <DownServersNote :servers="recording?.downServers ?? []" />
      <ErrorNote
        v-if="usedPath.failure.value"
        compact
        :failure="usedPath.failure.value"
        :title="t('sessions.recording.failed')"
      />
      <EndedSessionsTable v-if="hasRows" v-model:selected="selected" :rows="endedRows" />
      <EmptyState v-else-if="recording?.downServers.length === 0" compact :text="t('sessions.recording.noneEnded')" />
    </template>
    <template v-else-if="report">
      <SessionListNotes :report="report" :knows-all-servers="recording?.downServers.length === 0" />
      <OwnerScanStatus :report="report" />
      <DataTable
        v-if="hasRows"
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
            <span v-if="isOwn(row)" class="muted own">{{ t('sessions.zooscope') }}</span>
          </span>
          <span v-else-if="row.own" class="muted">{{ t('sessions.thisWindow') }}</span>
          <span v-else-if="isOwn(row)" class="muted">{{ t('sessions.zooscope') }}</span>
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
    <p v-if="ownCount > 0 && filterText.trim() === ''" class="scan-note">
      <button type="button" class="link" :aria-expanded="showsOwn" @click="showsOwn = !showsOwn">
        {{ count(showsOwn ? 'sessions.hideOwn' : 'sessions.showOwn', ownCount) }}
      </button>
    </p>
    <template #detail><slot name="detail" /></template>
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

.own {
  margin-left: var(--s-2);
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
