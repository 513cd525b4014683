<script setup lang="ts">
/**
 * The Health view. It shows an ensemble's metrics over time, its events and its servers. A side panel shows the alerts
 * and the health checks.
 */
import { Download } from '@lucide/vue';
import { computed, defineAsyncComponent, ref, useTemplateRef } from 'vue';
import { formatTimeSeriesCsv, formatTimeSeriesJson } from '../core/exports/time-series-export.ts';
import { hasAlertRecovered } from '../core/alert-status.ts';
import { createHealthFinding } from '../core/rules/violations.ts';
import { parseAlertRules } from '../core/rules/rules-file.ts';
import { AVAILABILITY_RULE_NAMES } from '../core/rules/rules.ts';
import { MS_PER_MINUTE } from '../core/units.ts';
import { CLICKHOUSE_KEEPER_4LW_COMMANDS } from '../core/messages/format-findings.ts';
import { FOUR_LETTER_WHITELIST_CONFIG_LINE } from '../../../app/core/cluster/whitelist.ts';
import { formatConfidenceLabelSuffix, localizeHealthFinding } from './finding-text.ts';
import { useFormat } from '../../../app/view/i18n/use-format.ts';
import { useText } from '../../../app/view/i18n/use-text.ts';
import { useAppStore } from '../../../app/view/stores/app.ts';
import { useClusterStore } from '../../../app/view/stores/cluster.ts';
import { useConnectionsStore } from '../../../app/view/stores/connections.ts';
import { useEnsembleStatusStore } from '../../../app/view/stores/status-store.ts';
import { useHealthStore } from './store.ts';
import { useToastsStore } from '../../../app/view/stores/toasts.ts';
import Button from '../../../app/view/components/base/Button.vue';
import Checkbox from '../../../app/view/components/base/Checkbox.vue';
import EmptyState from '../../../app/view/components/base/EmptyState.vue';
import DropdownMenu from '../../../app/view/components/base/DropdownMenu.vue';
import SegmentedSwitch from '../../../app/view/components/base/SegmentedSwitch.vue';
import HealthSummaryLine from '../../../app/view/components/status/HealthSummaryLine.vue';
import ClusterPanel from '../../../app/view/components/panels/ClusterPanel.vue';
import MissingServerSettingNote from '../../sessions/view/MissingServerSettingNote.vue';
import FindingRow from '../../../app/view/components/patterns/FindingRow.vue';
import ViewPage from '../../../app/view/components/patterns/ViewPage.vue';
import HealthAlertList from './HealthAlertList.vue';
import HealthCheckList from './HealthCheckList.vue';
import { formatHealthEvent } from './event-text.ts';
import HealthChart from './HealthChart.vue';
import { saveChartAsPng, saveTextAsFile } from './save-files.ts';
import { HEALTH_TIME_RANGES_MS, useHealthTimeSeries } from './use-health-time-series.ts';

const RulesDialog = defineAsyncComponent(() => import('./AlertRulesDialog.vue'));
const MAX_EVENTS_SHOWN = 12;
/**
 * The maximum number of data points in an export. This limit is higher than the number of retained samples, so an
 * export contains every sample.
 */
const MAX_EXPORT_POINTS = 100_000;

const { connectionId } = defineProps<{ connectionId: string }>();
const { t, count } = useText();
const format = useFormat();
const app = useAppStore();
const cluster = useClusterStore();
const connections = useConnectionsStore();
const ensembleStatus = useEnsembleStatusStore();
const healthStore = useHealthStore();
const toasts = useToastsStore();
const { selectedRange, zoom, compare, chartData, failure } = useHealthTimeSeries(connectionId);
const chart = useTemplateRef<{ svg: SVGSVGElement | null }>('chart');
const editing = ref<boolean>(false);
const showAllEvents = ref<boolean>(false);

const connection = computed(() => connections.byId.get(connectionId));
const servers = computed(() => connection.value?.servers ?? []);
const state = computed(() => healthStore.of(connectionId));
const health = computed(() => ensembleStatus.of(connectionId));
const rulesText = computed(() => state.value?.rules ?? '');
const rules = computed(() => parseAlertRules(rulesText.value).rules);
const rangeOptions = computed(() =>
  (Object.keys(HEALTH_TIME_RANGES_MS) as (keyof typeof HEALTH_TIME_RANGES_MS)[]).map((value) => ({
    value,
    label: t(`health.spans.${value}`),
  })),
);
const events = computed(() => chartData.value?.span.events.toReversed() ?? []);
const isKeeper = computed(() => cluster.of(connectionId).status?.isKeeper === true);
const missingMetricsText = computed(() => {
  if (!state.value?.withoutFigures.length) return null;
  const facts = isKeeper.value ? { product: 'keeper', setting: CLICKHOUSE_KEEPER_4LW_COMMANDS } : {};
  return localizeHealthFinding(createHealthFinding('words', 'note', state.value.withoutFigures, facts), servers.value);
});

const title = computed(() => {
  if (state.value?.atMs == null) return t('health.reading');
  const { alarms, pending, atMs, quietSinceMs } = state.value;
  const worst = [...alarms, ...pending.filter(({ rule }) => AVAILABILITY_RULE_NAMES.includes(rule))].find(
    (alert) => health.value === null || !hasAlertRecovered(alert, health.value),
  );
  if (worst !== undefined)
    return localizeHealthFinding(worst, servers.value).title + formatConfidenceLabelSuffix(worst.confidence);
  if (alarms.length > 0) return t('health.recovered');
  const quietMs = atMs - (quietSinceMs ?? atMs);
  return quietMs < 2 * MS_PER_MINUTE ? t('health.quiet') : t('health.quietFor', { time: format.span(quietMs) });
});

async function save(kind: 'png' | 'csv' | 'json'): Promise<void> {
  if (chartData.value === null || !chart.value?.svg) return;
  const { fromMs, toMs } = chartData.value.span;
  const toIsoString = (atMs: number): string => new Date(atMs).toISOString();
  const name = `${connection.value?.name}-health-${toIsoString(toMs).slice(0, 19).replaceAll(':', '')}.${kind}`;
  if (kind === 'png')
    await saveChartAsPng(name, `${connection.value?.name}, ${format.dateTime(toMs)}`, chart.value.svg);
  else
    saveTextAsFile(
      name,
      (kind === 'csv' ? formatTimeSeriesCsv : formatTimeSeriesJson)(
        await healthStore.fetchTimeSeries(connectionId, fromMs, toMs, MAX_EXPORT_POINTS),
        toIsoString,
      ),
    );
}
const exportMenuItems = computed(() =>
  (['png', 'csv', 'json'] as const).map((id) => ({
    id,
    label: t(`health.save.${id}`),
    disabled: chart.value === null,
    run: () => void save(id).catch((thrown: unknown) => toasts.showError(t('health.actionFailed'), thrown)),
  })),
);
</script>

<template>
  <ViewPage
    :label="t('health.view.health.name')"
    :title="title"
    :waiting="state?.atMs == null && app.settings.clusterPollMs > 0"
    :failure="failure"
    :failed="t('health.failed')"
  >
    <template #tools>
      <SegmentedSwitch v-model="selectedRange" :label="t('health.span')" :options="rangeOptions" />
      <Checkbox v-model="compare" :label="t('health.compare')" />
      <DropdownMenu :items="exportMenuItems" align="end"
        ><Button
          size="small"
          variant="ghost"
          :icon="Download"
          :aria-label="t('health.save.menu')"
          :title="t('health.save.menu')"
      /></DropdownMenu>
    </template>
    <template #about>
      <HealthSummaryLine v-if="health" :view="health" />
      <span v-if="state?.atMs">{{ t('common.readAt', { time: format.time(state.atMs) }) }}</span>
      <span v-if="chartData?.before">{{
        t(chartData.before.points.length > 0 ? 'health.compared' : 'health.notCompared')
      }}</span>
      <span v-if="zoom"
        ><button type="button" class="link" @click="zoom = null">{{ t('health.zoomOut') }}</button></span
      >
    </template>
    <ul v-if="missingMetricsText && isKeeper">
      <FindingRow tone="note" :title="missingMetricsText.title" :text="missingMetricsText.next" />
    </ul>
    <MissingServerSettingNote
      v-else-if="missingMetricsText"
      :connection-id="connectionId"
      :title="missingMetricsText.title"
      :text="missingMetricsText.why"
      :setting="FOUR_LETTER_WHITELIST_CONFIG_LINE"
    />
    <HealthChart
      v-if="chartData && chartData.span.points.length > 0"
      ref="chart"
      v-bind="chartData"
      :rules="rules"
      @zoom="zoom = $event"
    />
    <EmptyState v-else-if="chartData && state?.atMs" compact :title="t('health.empty')" :text="t('health.emptyText')" />
    <template v-if="events.length > 0">
      <h3 class="part part-title">{{ t('health.chart.events') }}</h3>
      <ul class="events selectable">
        <li v-for="(event, index) in showAllEvents ? events : events.slice(0, MAX_EVENTS_SHOWN)" :key="index">
          <time class="numeric">{{ format.dateTime(event.atMs) }}</time>{{ formatHealthEvent(event, servers) }}
        </li>
        <li v-if="!showAllEvents && events.length > MAX_EVENTS_SHOWN">
          <button type="button" class="link" @click="showAllEvents = true">
            {{ count('health.events.all', events.length) }}
          </button>
        </li>
      </ul>
    </template>
    <h3 class="part part-title">{{ t('health.servers') }}</h3>
    <div><ClusterPanel :connection-id="connectionId" :aria-label="t('health.servers')" /></div>
    <template #detail>
      <aside v-if="state && connection" class="side" :aria-label="t('health.alarms.title')">
        <header>
          <h3>
            {{ state.alarms.length > 0 ? count('status.alarmCount', state.alarms.length) : t('health.alarms.title') }}
          </h3>
          <button type="button" class="link" @click="editing = true">{{ t('health.rules.open') }}</button>
        </header>
        <ul v-if="app.settings.clusterPollMs === 0">
          <FindingRow tone="risky" :title="t('health.byHand')" />
        </ul>
        <HealthAlertList v-else :state="state" :servers="servers" />
        <HealthCheckList :connection-id="connectionId" :name="connection.name" :servers="servers" />
        <RulesDialog v-if="editing" :connection="connection" :rules="rules" @close="editing = false" />
      </aside>
    </template>
  </ViewPage>
</template>

<style scoped>
.side {
  flex: 0 0 372px;
  max-width: 36%;
  padding: 18px var(--s-5);
  border-inline-start: 1px solid var(--line);
  overflow: auto;
}

.side header {
  display: flex;
  align-items: center;
  justify-content: space-between;
}

.side h3 {
  font-size: var(--text-lg);
  font-weight: var(--weight-strong);
  line-height: 26px;
}

.part {
  margin: var(--s-5) 0 var(--s-1);
}

.events li {
  display: flex;
  gap: var(--s-4);
  padding: var(--s-1) 0;
  border-bottom: 1px solid var(--line);
  overflow-wrap: anywhere;
}

time {
  flex: none;
  color: var(--text-muted);
}
</style>
