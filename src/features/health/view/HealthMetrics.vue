<script setup lang="ts">
/** The Metrics section of the Health view: the charts for a time range, and the events in that range. */
import { Download } from '@lucide/vue';
import { computed, useTemplateRef } from 'vue';
import type { AlertRulesConfig } from '../core/rules/rules.ts';
import { formatTimeSeriesCsv, formatTimeSeriesJson } from '../core/exports/time-series-export.ts';
import { createHealthFinding } from '../core/rules/create-finding.ts';
import { CLICKHOUSE_KEEPER_4LW_COMMANDS } from '../core/messages/format-findings.ts';
import { FOUR_LETTER_WHITELIST_CONFIG_LINE } from '#app/ensemble/core/whitelist.ts';
import { useFormat } from '#app/shared/view/i18n/use-format.ts';
import { useText } from '#app/shared/view/i18n/use-text.ts';
import { useClusterStore } from '#app/ensemble/view/stores/cluster.ts';
import { useConnectionsStore } from '#app/connections/view/stores/connections.ts';
import { useHealthStore } from './store.ts';
import { useToastsStore } from '#app/shared/view/stores/toasts.ts';
import Button from '#app/shared/view/components/base/Button.vue';
import Checkbox from '#app/shared/view/components/base/Checkbox.vue';
import EmptyState from '#app/shared/view/components/base/EmptyState.vue';
import DropdownMenu from '#app/shared/view/components/base/DropdownMenu.vue';
import SegmentedSwitch from '#app/shared/view/components/base/SegmentedSwitch.vue';
import MissingServerSettingNote from '../../sessions/view/MissingServerSettingNote.vue';
import DataTable from '#app/shared/view/components/patterns/DataTable.vue';
import type { TableColumn } from '#app/shared/view/components/patterns/table-rows.ts';
import FindingRow from '#app/shared/view/components/patterns/FindingRow.vue';
import { formatHealthEvent } from './event-text.ts';
import HealthChart from './HealthChart.vue';
import { saveChartAsPng, saveTextAsFile } from './save-files.ts';
import { HEALTH_TIME_RANGES_MS, useHealthTimeSeries } from './use-health-time-series.ts';
import { localizeHealthFinding } from './finding-text.ts';
import ErrorNote from '#app/shared/view/components/base/ErrorNote.vue';

const MAX_EVENTS_SHOWN = 12;
/**
 * The maximum number of data points in an export. This limit is higher than the number of retained samples, so an
 * export contains every sample.
 */
const MAX_EXPORT_POINTS = 100_000;

const { connectionId } = defineProps<{ connectionId: string; rules: AlertRulesConfig }>();
const { t } = useText();
const format = useFormat();
const cluster = useClusterStore();
const connections = useConnectionsStore();
const healthStore = useHealthStore();
const toasts = useToastsStore();
const { selectedRange, zoom, compare, chartData, failure } = useHealthTimeSeries(connectionId);
const chart = useTemplateRef<{ svg: SVGSVGElement | null }>('chart');

const connection = computed(() => connections.byId.get(connectionId));
const servers = computed(() => connection.value?.servers ?? []);
const state = computed(() => healthStore.of(connectionId));
const rangeOptions = computed(() =>
  (Object.keys(HEALTH_TIME_RANGES_MS) as (keyof typeof HEALTH_TIME_RANGES_MS)[]).map((value) => ({
    value,
    label: t(`health.spans.${value}`),
  })),
);
const events = computed(() => chartData.value?.span.events.map((event, at) => ({ event, at })).toReversed() ?? []);
const eventColumns = computed((): TableColumn<(typeof events.value)[number]>[] => [
  {
    key: 'time',
    kind: 'whole',
    label: t('health.eventColumns.time'),
    class: 'numeric muted',
    text: ({ event }) => format.dateTime(event.atMs),
  },
  {
    key: 'event',
    kind: 'name',
    label: t('health.eventColumns.event'),
    wraps: true,
    text: ({ event }) => formatHealthEvent(connectionId, event, servers.value),
  },
]);
const isKeeper = computed(() => cluster.of(connectionId).status?.isKeeper === true);
const missingMetricsText = computed(() => {
  if (!state.value?.serversWithoutMetrics.length) return null;
  const facts = isKeeper.value ? { product: 'keeper', setting: CLICKHOUSE_KEEPER_4LW_COMMANDS } : {};
  return localizeHealthFinding(
    connectionId,
    createHealthFinding('words', 'info', state.value.serversWithoutMetrics, facts),
    servers.value,
  );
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
  <div class="toolbar">
    <SegmentedSwitch v-model="selectedRange" :label="t('health.span')" :options="rangeOptions" />
    <Checkbox v-model="compare" :label="t('health.compare')" />
    <span v-if="chartData?.before?.points.length === 0" class="muted">{{ t('health.notCompared') }}</span>
    <button v-if="zoom" type="button" class="link" @click="zoom = null">{{ t('health.zoomOut') }}</button>
    <span class="grow" />
    <DropdownMenu :items="exportMenuItems" align="end"
      ><Button size="small" :icon="Download">{{ t('health.save.menu') }}</Button></DropdownMenu
    >
  </div>
  <ErrorNote v-if="failure" :failure="failure" :title="t('health.failed')" />
  <ul v-if="missingMetricsText && isKeeper">
    <FindingRow severity="info" :title="missingMetricsText.title" :text="missingMetricsText.next" />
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
    :connection-id="connectionId"
    :rules="rules"
    @zoom="zoom = $event"
  />
  <EmptyState v-else-if="chartData && state?.atMs" compact :title="t('health.empty')" :text="t('health.emptyText')" />
  <template v-if="events.length > 0">
    <h3 class="part part-title">{{ t('health.chart.events') }}</h3>
    <DataTable
      table-id="healthEvents"
      inert-rows
      :label="t('health.chart.events')"
      :columns="eventColumns"
      :rows="events"
      :rows-at-first="MAX_EVENTS_SHOWN"
      :key-of="({ at }) => String(at)"
    />
  </template>
</template>

<style scoped>
.toolbar {
  display: flex;
  flex-wrap: wrap;
  align-items: center;
  gap: var(--s-2) var(--s-4);
  margin-bottom: var(--s-3);
}

.part {
  margin: var(--s-5) 0 var(--s-1);
}
</style>
