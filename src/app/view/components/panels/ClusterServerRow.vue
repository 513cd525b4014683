<script setup lang="ts">
/** One server in the cluster table. If the server did not report a value, the row says so and gives the reason. */
import { Crown, Ellipsis, MapPin, TriangleAlert } from '@lucide/vue';
import { computed } from 'vue';
import type { ServerStatus } from '../../../contract/cluster.ts';
import { formatHexId } from '../../../../core/model/zxid.ts';
import { useFormat } from '../../i18n/use-format.ts';
import { useText } from '../../i18n/use-text.ts';
import { findServerOutliers, type ServerOutlierKind } from '../../stores/cluster.ts';
import { useEnsembleStatusStore } from '../../stores/status-store.ts';
import Badge from '../base/Badge.vue';
import IconButton from '../base/IconButton.vue';
import DropdownMenu from '../base/DropdownMenu.vue';
import GlossaryTerm from '../base/GlossaryTerm.vue';
import { useHealthTextFormatter } from '../status/use-health-text.ts';
import { CLUSTER_COLUMNS } from './cluster-columns.ts';
import { serverControlProviders } from './server-controls.ts';

const { server, all, profileId } = defineProps<{
  server: ServerStatus;
  all: readonly ServerStatus[];
  profileId: string;
}>();
const { t, count } = useText();
const { number, duration } = useFormat();
const { explainFailure } = useHealthTextFormatter();
const healthStore = useEnsembleStatusStore();
const controlFinders = serverControlProviders.items.map((useProvider) => useProvider());

/**
 * The local server that this row shows, if this app runs that server. The user can then stop or kill the server from
 * this row.
 */
const local = computed(() => controlFinders.flatMap((find) => find(profileId, server.server) ?? [])[0]);

const state = computed(() => healthStore.getServerState(profileId, server.server));
/** The state of a local server that is not running, or null otherwise. */
const localStopState = computed(() => {
  const localState = local.value?.state;
  return localState === undefined || localState === 'running' ? null : localState;
});
/** The reachability of the server, which determines the row's colour. */
const reachability = computed(() => {
  if (state.value === 'up') return 'up';
  if (state.value === 'pending') return 'unknown';
  return (state.value === 'down' && localStopState.value !== 'starting') || state.value === 'unreachable'
    ? 'down'
    : 'silent';
});
/** Whether the user stopped the server on purpose, in which case it is not shown as an error. */
const isStoppedByUser = computed(() => localStopState.value === 'stopped');
const isResponding = computed(() => reachability.value === 'up');
const outliers = computed(() => findServerOutliers(server, all));
const getOutlierTitle = (outlier: ServerOutlierKind): string | undefined =>
  outliers.value.has(outlier) ? t(`panels.clusterPanel.outlier.${outlier}`) : undefined;
const formatMetric = (value: number | null): string => (value === null ? '–' : number(value));

const latency = computed(() => {
  const value = server.latencyMs;
  if (value === null) return { shown: '–', range: undefined };
  // Below 10 ms, one decimal place is needed to distinguish the servers.
  const avg = number(value.avg < 10 ? Math.round(value.avg * 10) / 10 : Math.round(value.avg));
  return {
    shown: t('panels.clusterPanel.latencyValue', { avg }),
    range: t('panels.clusterPanel.latencyRange', { min: number(value.min), max: number(value.max) }),
  };
});
const unavailableReason = computed(
  () => local.value?.downReason ?? explainFailure(state.value, server) ?? t(`status.state.${state.value}`),
);
const syncedFollowersText = computed(() =>
  server.syncedFollowers === null ? undefined : count('panels.clusterPanel.synced', server.syncedFollowers),
);
const outliersText = computed(() => [...outliers.value].map(getOutlierTitle).join('. '));
const refusedCommandsText = computed(() =>
  server.refused.length === 0 ? '' : t('panels.clusterPanel.refused', { words: server.refused.join(', ') }),
);
</script>

<template>
  <tr :class="[reachability, { current: server.current, rests: isStoppedByUser }]">
    <th scope="row" class="server">
      <span class="cell">
        <span
          class="light"
          :class="[reachability, { rests: isStoppedByUser, degraded: server.role === 'read-only' }]"
          :title="t(`status.state.${state}`)"
        />
        <span class="mono selectable truncate" :title="server.server">{{ server.server }}</span>
        <span v-if="isResponding && outliers.size > 0" class="mark" :title="outliersText"
          ><TriangleAlert :size="13" aria-hidden="true" /><span class="sr-only">{{ outliersText }}</span></span
        >
        <Badge v-if="server.current" tone="accent" :icon="MapPin" :title="t('panels.clusterPanel.here')"
          ><span class="here">{{ t('panels.clusterPanel.here') }}</span></Badge
        >
        <DropdownMenu v-if="local" :items="local.menu">
          <IconButton size="small" :icon="Ellipsis" :label="local.menuLabel" />
        </DropdownMenu>
        <span class="sr-only">{{ t(`status.state.${state}`) }}</span>
      </span>
    </th>
    <template v-if="isResponding">
      <td class="role">
        <span class="cell">
          <Crown v-if="server.role === 'leader'" class="crown" :size="13" aria-hidden="true" />
          <span
            :class="{ strong: server.role === 'leader', degraded: server.role === 'read-only' }"
            :title="syncedFollowersText"
          >
            <GlossaryTerm v-if="server.role === 'observer'" word="observer">{{
              t('panels.clusterPanel.roles.observer')
            }}</GlossaryTerm>
            <template v-else>{{
              server.role === null ? t('common.unknown') : t(`panels.clusterPanel.roles.${server.role}`)
            }}</template>
          </span>
        </span>
      </td>
      <td class="mono selectable">{{ server.zxid === null ? '–' : formatHexId(server.zxid) }}</td>
      <td class="figure" :class="{ odd: getOutlierTitle('epoch') }" :title="getOutlierTitle('epoch')">
        {{ formatMetric(server.epoch) }}
      </td>
      <td class="figure counter">{{ formatMetric(server.counter) }}</td>
      <td class="figure" :class="{ odd: getOutlierTitle('lag') }" :title="getOutlierTitle('lag')">
        {{ formatMetric(server.lag) }}
      </td>
      <td
        class="figure"
        :class="{ odd: getOutlierTitle('latency') }"
        :title="[getOutlierTitle('latency'), latency.range].filter(Boolean).join(', ')"
      >
        {{ latency.shown }}
      </td>
      <td class="figure" :class="{ odd: getOutlierTitle('roundTrip') }" :title="getOutlierTitle('roundTrip')">
        {{ server.roundTripMs === null ? '–' : duration(server.roundTripMs) }}
      </td>
      <td class="figure">{{ formatMetric(server.connections) }}</td>
      <td class="figure" :class="{ odd: getOutlierTitle('outstanding') }" :title="getOutlierTitle('outstanding')">
        {{ formatMetric(server.outstanding) }}
      </td>
      <td class="figure" :class="{ odd: getOutlierTitle('nodes') }" :title="getOutlierTitle('nodes')">
        {{ formatMetric(server.nodeCount) }}
      </td>
      <td class="figure">
        <span
          v-if="server.watchCount === null && server.refused.includes('mntr')"
          class="refused"
          :title="refusedCommandsText"
          >{{ t('panels.clusterPanel.refusedShort') }}</span
        >
        <template v-else>{{ formatMetric(server.watchCount) }}</template>
      </td>
      <td
        class="version selectable"
        :class="{ odd: getOutlierTitle('version') }"
        :title="getOutlierTitle('version') ?? server.version ?? ''"
      >
        {{ server.version ?? '–' }}
      </td>
    </template>
    <td v-else class="why" :colspan="CLUSTER_COLUMNS.length - 1">
      <span class="words"
        ><span class="selectable">{{ unavailableReason }}</span
        ><span v-if="refusedCommandsText" class="refused">{{ refusedCommandsText }}</span></span
      >
    </td>
  </tr>
</template>

<style scoped>
th,
td {
  height: 28px;
  padding: 0 10px;
  border-bottom: 1px solid var(--line);
  font-size: var(--text-sm);
  font-weight: normal;
}

.server {
  padding-left: var(--s-3);
  position: sticky;
  left: 0;
  z-index: var(--layer-sticky);
  background: var(--bg-sheet);
}

.cell {
  display: flex;
  align-items: center;
  gap: 6px;
}

.light {
  width: 7px;
  height: 7px;
  border-radius: 50%;
  background: var(--text-faint);
}

.light.up {
  background: var(--success);
}

.light.silent,
.light.degraded {
  background: var(--warning);
}

.light.down {
  background: var(--danger);
}

.light.rests {
  border: 1.5px solid var(--text-faint);
  background: none;
}

.figure {
  font-variant-numeric: tabular-nums;
  text-align: end;
}

.strong {
  font-weight: var(--weight-strong);
}

.degraded {
  color: var(--warning);
}

.crown {
  color: var(--accent);
}

.refused {
  color: var(--text-faint);
  font-size: var(--text-xs);
}

.odd {
  background: var(--warning-soft);
  color: var(--warning);
  font-weight: var(--weight-medium);
}

.mark {
  display: inline-flex;
  color: var(--warning);
}

.why {
  padding-block: 4px;
  color: var(--text-muted);
  white-space: normal;
}

.down:not(.rests) .why {
  color: var(--danger);
}

@container (max-width: 1160px) {
  th,
  td {
    padding-inline: 5px;
    font-size: var(--text-xs);
  }

  .mono {
    font-size: var(--text-xs);
  }

  .counter {
    display: none;
  }

  /* Hides the badge's text visually. The icon remains, and the tooltip and screen readers still have the text. */
  .here {
    position: absolute;
    width: 1px;
    height: 1px;
    overflow: hidden;
    clip-path: inset(50%);
  }
}

.words {
  display: inline-flex;
  flex-wrap: wrap;
  gap: 0 var(--s-3);
  max-width: max(240px, min(640px, 100cqi - 330px));
  padding: 4px 0;
  white-space: normal;
}

/* When the table scrolls horizontally, keep the explanatory text of a row visible next to the server's name. */
@container (max-width: 860px) {
  .words {
    position: sticky;
    left: 250px;
  }
}
</style>
