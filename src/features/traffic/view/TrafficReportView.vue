<script setup lang="ts">
/**
 * Shows a report: its source, findings, chart and tables. While the user points at the tables, their rows and the
 * notices above them stay in place, so that an update cannot move a row away from a click. Keyboard focus in a table
 * also holds the rows.
 */
import { useTimeoutFn } from '@vueuse/core';
import { computed, nextTick, ref, useTemplateRef, watch } from 'vue';
import type { TableColumn } from '#app/shared/view/components/patterns/table-rows.ts';
import { useFormat } from '#app/shared/view/i18n/use-format.ts';
import { useText } from '#app/shared/view/i18n/use-text.ts';
import { escapeControlCharacters } from '#core/model/display-escape.ts';
import { splitAddress } from '#core/model/server-address.ts';
import type { TrafficReport } from '../contract/report.ts';
import ConnectionAttemptTable from './ConnectionAttemptTable.vue';
import { countErrors, listClientRows, listOperationRows, listPathRows, type TrafficRow } from './traffic-rows.ts';
import { formatLatency, formatRate, UNKNOWN_FIGURE } from './traffic-text.ts';
import TrafficChart from './TrafficChart.vue';
import TrafficDetail from './TrafficDetail.vue';
import TrafficNotices from './TrafficNotices.vue';
import TrafficTable from './TrafficTable.vue';
import { useTrafficLinks } from './use-traffic-links.ts';

/** A pointer that has rested for this long no longer holds the layout, because it would hide new findings. */
const POINTER_HOLD_MS = 5_000;

type Column = TableColumn<TrafficRow>;

/** Samples are further apart if they exceed the budget for automatic reads. An older report shows its time. */
const MAX_LIVE_AGE_MS = 10_000;

const { connectionId, report, isLive } = defineProps<{
  connectionId: string;
  report: TrafficReport;
  rangeMs: number | null;
  /** Whether the report is still being updated. Otherwise the tables say when their period ended. */
  isLive: boolean;
}>();
const { t, count } = useText();
const format = useFormat();
const { names } = useTrafficLinks(connectionId);
const detail = useTemplateRef<HTMLElement>('detail');
const selected = ref<string | null>(null);
const hasPointer = ref(false);
const hasKeyboardFocus = ref(false);
const isHeld = computed(() => isLive && (hasPointer.value || hasKeyboardFocus.value));

const heldReport = computed<TrafficReport>((before) => (isLive && hasPointer.value && before) || report);
const clients = computed(() => listClientRows(report, names.value));
const paths = computed(() => listPathRows(report));
const operations = computed(() => listOperationRows(report));
const selectedRow = computed(() =>
  [...clients.value, ...paths.value, ...operations.value].find(({ key }) => key === selected.value),
);
const chartedClient = computed(() => clients.value.find(({ client }) => client?.id === report.series.topClient?.id));
watch(selected, () => void nextTick(() => detail.value?.scrollIntoView({ block: 'nearest' })));

const period = computed(() => {
  if (report.startMs === null) return '';
  const span = format.span(report.durationMs);
  const endMs = report.startMs + report.durationMs;
  return isLive && Date.now() - endMs < MAX_LIVE_AGE_MS
    ? t('traffic.average', { span })
    : t('traffic.averageUntil', { span, time: format.dateTime(endMs) });
});
const summary = computed(() => {
  const { requestsPerSecond, latency } = report.totals;
  const errors = countErrors(report.totals);
  return [
    t('traffic.chart.average', { rate: formatRate(requestsPerSecond) }),
    ...(latency?.p99Ms == null ? [] : [t('traffic.chart.p99', { latency: formatLatency(latency.p99Ms) })]),
    ...(errors === null ? [] : [count('traffic.chart.errors', errors)]),
  ].join(' · ');
});

function createColumn(
  key: 'rate' | 'reads' | 'writes' | 'mean' | 'p99' | 'errors',
  text: (figures: TrafficRow['figures']) => string,
): Column {
  return { key, label: t(`traffic.column.${key}`), numeric: true, text: ({ figures }) => text(figures) };
}
const toRate = (requests: number | null): string =>
  formatRate(requests && requests / Math.max(0.001, report.durationMs / 1_000));
const rateColumn = computed(() => createColumn('rate', ({ requestsPerSecond }) => formatRate(requestsPerSecond)));

const clientColumns = computed(() => {
  const address: Column = {
    key: 'address',
    kind: 'whole',
    label: t('traffic.column.address'),
    mono: true,
    spare: true,
    text: ({ client }) => escapeControlCharacters(splitAddress(client?.address ?? '')?.host ?? ''),
  };
  const knowsKinds = report.clients.some(({ reads }) => reads !== null);
  return [
    ...(report.clients.some((client) => client.address !== null) ? [address] : []),
    ...(knowsKinds
      ? [createColumn('reads', ({ reads }) => toRate(reads)), createColumn('writes', ({ writes }) => toRate(writes))]
      : [rateColumn.value]),
  ];
});
const pathColumns = computed(() => {
  const operation: Column = {
    key: 'operation',
    label: t('traffic.operations.name'),
    spare: true,
    text: ({ path }) => path?.operations.map((each) => each.operation).join(t('common.list')) ?? '',
  };
  return report.paths.some((path) => path.operations.length > 0)
    ? [operation, rateColumn.value]
    : [createColumn('reads', ({ reads }) => toRate(reads)), createColumn('writes', ({ writes }) => toRate(writes))];
});
const operationColumns = computed(() => [
  rateColumn.value,
  { ...createColumn('mean', ({ latency }) => formatLatency(latency?.meanMs)), spare: true },
  createColumn('p99', ({ latency }) => formatLatency(latency?.p99Ms)),
  createColumn('errors', (figures) => (figures.errors ? format.number(countErrors(figures) ?? 0) : UNKNOWN_FIGURE)),
]);

const releaseTimer = useTimeoutFn(() => (hasPointer.value = false), POINTER_HOLD_MS, { immediate: false });

function holdForPointer(): void {
  hasPointer.value = true;
  releaseTimer.start();
}

function trackFocus({ target }: FocusEvent): void {
  hasKeyboardFocus.value = (target as HTMLElement).matches(':focus-visible');
}
</script>

<template>
  <div class="report">
    <TrafficNotices :connection-id="connectionId" :source="heldReport.source" :findings="heldReport.findings" />
    <slot v-if="report.source.kind === 'none'" />
    <template v-else>
      <TrafficChart
        v-if="isLive || report.series.total.length > 1"
        :series="report.series"
        :range-ms="rangeMs"
        :client-name="chartedClient?.name ?? null"
        :is-flagged="chartedClient?.hasFinding === true"
        >{{ summary }}</TrafficChart
      >
      <div
        class="tables"
        @pointermove="holdForPointer"
        @pointerleave="hasPointer = false"
        @focusin="trackFocus"
        @focusout="hasKeyboardFocus = false"
      >
        <TrafficTable
          v-model:selected="selected"
          kind="clients"
          :note="period"
          :rows="clients"
          :unlisted="report.otherClients"
          :total-rate="report.totals.requestsPerSecond"
          :columns="clientColumns"
          :is-held="isHeld"
        />
        <TrafficTable
          v-model:selected="selected"
          kind="paths"
          :note="period"
          :rows="paths"
          :unlisted="report.otherPaths"
          :total-rate="report.totals.requestsPerSecond"
          :columns="pathColumns"
          :is-held="isHeld"
        />
        <div v-if="selectedRow" ref="detail" class="wide">
          <TrafficDetail :connection-id="connectionId" :row="selectedRow" @close="selected = null" />
        </div>
        <ConnectionAttemptTable
          v-if="report.connectionAttempts.length > 0"
          class="wide"
          :rows="report.connectionAttempts"
        />
        <TrafficTable
          v-if="report.totals.latency !== null && operations.length > 0"
          v-model:selected="selected"
          class="wide"
          kind="operations"
          :note="period"
          :rows="operations"
          :unlisted="null"
          :total-rate="report.totals.requestsPerSecond"
          :columns="operationColumns"
          :is-held="isHeld"
        />
      </div>
    </template>
  </div>
</template>

<style scoped>
.report,
.tables {
  display: grid;
  grid-template-columns: minmax(0, 1fr);
  gap: var(--s-3) var(--s-4);
}

.wide {
  grid-column: 1 / -1;
}

@container page (min-width: 960px) {
  .tables {
    grid-template-columns: repeat(2, minmax(0, 1fr));
  }
}
</style>
