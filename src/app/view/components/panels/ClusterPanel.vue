<script setup lang="ts">
/**
 * Queries each server of the connect string, and shows which one is the leader, which ones lag, and why any server does
 * not respond.
 */
import { RefreshCw, ServerOff } from '@lucide/vue';
import { computed } from 'vue';
import { isEnsembleLeaderless } from '../../../core/cluster/ensemble-status.ts';
import { useFormat } from '../../i18n/use-format.ts';
import { useText } from '../../i18n/use-text.ts';
import { useAppStore } from '../../stores/app.ts';
import { useClusterStore } from '../../stores/cluster.ts';
import { useConnectionsStore } from '../../stores/connections.ts';
import { useEnsembleStatusStore } from '../../stores/status-store.ts';
import EmptyState from '../base/EmptyState.vue';
import ErrorNote from '../base/ErrorNote.vue';
import IconButton from '../base/IconButton.vue';
import Spinner from '../base/Spinner.vue';
import GlossaryTerm from '../base/GlossaryTerm.vue';
import Tooltip from '../base/Tooltip.vue';
import { runWhileOnScreen } from '../base/use-is-on-screen.ts';
import LoadingIndicator from '../base/LoadingIndicator.vue';
import { useHealthTextFormatter } from '../status/use-health-text.ts';
import ConfidenceBadge from '../patterns/ConfidenceBadge.vue';
import ClusterServerRow from './ClusterServerRow.vue';
import MembershipNotices from './MembershipNotices.vue';
import { CLUSTER_COLUMNS, NUMERIC_CLUSTER_COLUMNS } from './cluster-columns.ts';
import PanelFrame from './PanelFrame.vue';

const { connectionId } = defineProps<{ connectionId: string }>();
const { t } = useText();
const { time, duration } = useFormat();
const cluster = useClusterStore();
const connections = useConnectionsStore();
const app = useAppStore();
const healthStore = useEnsembleStatusStore();
const { formatBrief, formatFull } = useHealthTextFormatter();

const view = computed(() => cluster.of(connectionId));
const servers = computed(() => view.value.status?.servers ?? []);
const name = computed(() => connections.byId.get(connectionId)?.name ?? '');
const profileId = computed(() => connections.byId.get(connectionId)?.profileId ?? '');
const ensemble = computed(() => healthStore.of(connectionId));
const isDegraded = computed(() => ensemble.value?.health.tone === 'warning' || ensemble.value?.health.tone === 'bad');
const summary = computed(() => {
  if (ensemble.value === null) return '';
  const { leader, health, states } = ensemble.value;
  if (leader !== null) return t('panels.clusterPanel.leaderIs', { server: leader });
  const hasFollower = servers.value.some(({ server, role }) => role === 'follower' && states.get(server) === 'up');
  return hasFollower || isEnsembleLeaderless(health) ? t('panels.clusterPanel.noLeader') : '';
});
const pollIntervalText = computed(() => {
  const intervalMs = app.settings.clusterPollMs;
  return intervalMs === 0
    ? t('panels.clusterPanel.byHand')
    : t('panels.clusterPanel.every', { time: duration(intervalMs) });
});

runWhileOnScreen(
  () => cluster.subscribe(connectionId),
  () => cluster.unsubscribe(connectionId),
);
</script>

<template>
  <PanelFrame class="cluster-panel" :label="t('panels.clusterPanel.label', { name })">
    <template #toolbar-start>
      <span v-if="ensemble && formatBrief(ensemble)" :class="{ short: isDegraded }" :title="formatFull(ensemble)">
        <GlossaryTerm word="quorum">{{ formatBrief(ensemble) }}</GlossaryTerm>
        <ConfidenceBadge v-if="ensemble.health.confidence === 'inferred'" confidence="inferred" />
      </span>
      <span v-if="summary" class="mono summary" :class="{ none: !ensemble?.leader }">{{ summary }}</span>
    </template>
    <template #toolbar-end>
      <span v-if="view.status" class="asked numeric">{{
        t('panels.clusterPanel.asked', { time: time(view.status.atMs), pace: pollIntervalText })
      }}</span>
      <Spinner v-if="view.busy" />
      <IconButton
        v-else
        :icon="RefreshCw"
        :label="t('panels.clusterPanel.refresh')"
        @click="cluster.refresh(connectionId)"
      />
    </template>
    <MembershipNotices :connection-id="connectionId" />
    <ErrorNote
      v-if="view.failure"
      class="failure"
      compact
      :failure="view.failure"
      :title="t('panels.clusterPanel.failed')"
    />
    <div v-if="servers.length > 0" class="frame" tabindex="0">
      <table :aria-label="t('panels.clusterPanel.label', { name })">
        <thead class="table-head">
          <tr>
            <th
              v-for="column in CLUSTER_COLUMNS"
              :key="column"
              scope="col"
              :class="[column, { numeric: NUMERIC_CLUSTER_COLUMNS.has(column) }]"
            >
              <Tooltip side="top" :text="t(`panels.clusterPanel.texts.${column}`)">
                <span tabindex="0">{{ t(`panels.clusterPanel.columns.${column}`) }}</span>
              </Tooltip>
            </th>
          </tr>
        </thead>
        <tbody>
          <ClusterServerRow
            v-for="server in servers"
            :key="server.server"
            :server="server"
            :all="servers"
            :profile-id="profileId"
          />
        </tbody>
      </table>
    </div>
    <LoadingIndicator v-else-if="view.busy" :text="t('panels.clusterPanel.asking')" />
    <EmptyState v-else-if="!view.failure" compact :icon="ServerOff" :title="t('status.verdict.unknown')" />
  </PanelFrame>
</template>

<style scoped>
.cluster-panel > :deep(.toolbar) {
  gap: var(--s-3);
  padding: 0 var(--s-2) 0 var(--s-3);
  font-size: var(--text-sm);
  white-space: nowrap;
}

.short,
.none {
  color: var(--warning);
}

.summary {
  color: var(--text-muted);
}

.asked {
  color: var(--text-faint);
  font-size: var(--text-xs);
}

.failure {
  flex: none;
  margin: var(--s-2);
}

.frame {
  flex: 1;
  container-type: inline-size;
  min-height: 0;
  overflow: auto;
}

.frame:focus-visible {
  outline-offset: -2px;
}

/* A fixed layout keeps the columns in place when roles and metrics change. */
table {
  width: max(100%, 1190px);
  table-layout: fixed;
  white-space: nowrap;
}

th.server {
  width: 260px;
}

th.role {
  width: 96px;
}

th.zxid {
  width: 112px;
}

th.version {
  width: 84px;
}

th {
  position: sticky;
  top: 0;
  z-index: var(--layer-sticky);
  height: 26px;
  padding: 0 10px;
  background: var(--bg-sheet);
  box-shadow: inset 0 -1px var(--line);
}

th.numeric {
  text-align: end;
}

/* A narrow panel hides the counter column, because the zxid column already contains the counter. */
@container (max-width: 1160px) {
  table {
    width: max(100%, 960px);
  }

  th.server {
    width: 208px;
  }

  th.role {
    width: 80px;
  }

  th.zxid {
    width: 86px;
  }

  th.version {
    width: 58px;
  }

  th.epoch,
  th.lag {
    width: 46px;
  }

  th.latency,
  th.roundTrip {
    width: 76px;
  }

  th.connections,
  th.outstanding {
    width: 86px;
  }

  th {
    padding-inline: 5px;
  }

  th.counter {
    display: none;
  }
}

th.server {
  left: 0;
  padding-left: var(--s-3);
  z-index: calc(var(--layer-sticky) + 1);
}
</style>
