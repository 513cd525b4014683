<script setup lang="ts">
/** Charts the request rate, with the busiest client stacked on the others. The pointer and the arrow keys read values. */
import { computed, ref, useTemplateRef } from 'vue';
import { useFormat } from '#app/shared/view/i18n/use-format.ts';
import { useText } from '#app/shared/view/i18n/use-text.ts';
import { buildTimeAxisLabels, useChartWidth } from '../../health/view/chart-axis.ts';
import { chartXToTime, findNearestIndex, roundUpToAxisEnd, timeToChartX } from '../../health/view/chart-geometry.ts';
import type { TrafficSeries } from '../contract/report.ts';
import { formatRate } from './traffic-text.ts';

const PLOT = { left: 52, right: 24, top: 8, bottom: 128, height: 148 } as const;
const MIN_AXIS_END = 2;

const { series, rangeMs, clientName } = defineProps<{
  series: TrafficSeries;
  /** The length of the most recent part to show, or null for the whole series. */
  rangeMs: number | null;
  clientName: string | null;
  /** Whether a finding names the busiest client. */
  isFlagged: boolean;
}>();
const { t } = useText();
const { dateTime } = useFormat();
const frame = useTemplateRef<HTMLElement>('frame');
const width = useChartWidth(frame);
const cursorMs = ref<number | null>(null);

const points = computed(() =>
  series.total
    .map((total, at) => {
      const client = clientName === null ? 0 : (series.topClient?.values[at] ?? 0);
      const atMs = series.startMs + at * series.stepMs;
      return total === null ? null : { atMs, total, client, others: Math.max(0, total - client) };
    })
    .slice(rangeMs === null ? 0 : -Math.max(2, Math.ceil(rangeMs / series.stepMs)))
    .filter((point) => point !== null),
);
const axis = computed(() => ({
  fromMs: points.value[0]?.atMs ?? 0,
  toMs: points.value.at(-1)?.atMs ?? 1,
  left: PLOT.left,
  right: width.value - PLOT.right,
}));
const axisEnd = computed(() => roundUpToAxisEnd(Math.max(MIN_AXIS_END, ...points.value.map(({ total }) => total))));
const toY = (rate: number): number => Math.round(PLOT.bottom - (rate / axisEnd.value) * (PLOT.bottom - PLOT.top));

const layers = computed(() => {
  // The steps that could not be measured split the chart into runs, with gaps between them.
  const starts = points.value.flatMap(({ atMs }, at, all) => (all[at - 1]?.atMs === atMs - series.stepMs ? [] : [at]));
  const runs = starts.map((start, at) => points.value.slice(start, starts[at + 1]));
  const trace = (field: 'total' | 'others' | null): string[][] =>
    runs.map((run) => run.map((point) => `${timeToChartX(axis.value, point.atMs)} ${toY(field ? point[field] : 0)}`));
  const toLayer = (name: string, upper: string[][], lower: string[][]) => ({
    name,
    line: upper.map((run) => `M${run.join('L')}`).join(''),
    area: upper.map((run, at) => `M${[...run, ...(lower[at] ?? []).toReversed()].join('L')}Z`).join(''),
  });
  const others = toLayer('others', trace('others'), trace(null));
  return clientName === null ? [others] : [toLayer('client', trace('total'), trace('others')), others];
});

const index = computed(() => {
  const times = points.value.map(({ atMs }) => atMs);
  return cursorMs.value === null ? times.length - 1 : findNearestIndex(times, cursorMs.value);
});
const current = computed(() => points.value[index.value] ?? { atMs: 0, total: 0, client: 0, others: 0 });
const legend = computed(() => [
  ...(clientName === null ? [] : [{ name: 'client', text: clientName, rate: formatRate(current.value.client) }]),
  {
    name: 'others',
    text: t(clientName === null ? 'traffic.chart.all' : 'traffic.clients.allOthers'),
    rate: formatRate(current.value.others),
  },
]);
const valueText = computed(() =>
  [dateTime(current.value.atMs), ...legend.value.map(({ text, rate }) => `${text} ${rate}`)].join(t('common.between')),
);

function trackPointer({ clientX }: PointerEvent): void {
  cursorMs.value = chartXToTime(axis.value, clientX - (frame.value?.getBoundingClientRect().left ?? 0));
}

function onKey(event: KeyboardEvent): void {
  const at = index.value;
  const next = { ArrowLeft: at - 1, ArrowRight: at + 1, Home: 0, End: points.value.length - 1 }[event.key];
  if (next === undefined || event.ctrlKey || event.metaKey || event.altKey) return;
  event.preventDefault();
  cursorMs.value = (points.value[next] ?? current.value).atMs;
}
</script>

<template>
  <div class="traffic-chart" :class="{ flagged: isFlagged }">
    <div class="heading">
      <h3>{{ t('traffic.column.rate') }}</h3>
      <span class="summary numeric"
        ><slot v-if="cursorMs === null" /><template v-else>{{ dateTime(current.atMs) }}</template></span
      >
      <span v-for="{ name, text, rate } in legend" :key="name" class="key" :class="name">
        <span class="truncate">{{ text }}</span>
        <span v-if="cursorMs !== null" class="numeric">{{ rate }}</span>
      </span>
    </div>
    <div
      ref="frame"
      class="plot"
      tabindex="0"
      role="slider"
      :aria-label="t('traffic.chart.label')"
      :aria-valuemin="0"
      :aria-valuemax="points.length - 1"
      :aria-valuenow="index"
      :aria-valuetext="valueText"
      @pointermove="trackPointer"
      @pointerleave="cursorMs = null"
      @keydown="onKey"
      @blur="cursorMs = null"
    >
      <svg :width="width" :height="PLOT.height" aria-hidden="true">
        <g v-for="rate in [0, axisEnd / 2, axisEnd]" :key="rate">
          <path class="grid" :d="`M${axis.left} ${toY(rate) + 0.5}H${axis.right}`" />
          <text text-anchor="end" :x="axis.left - 8" :y="toY(rate) + 4">{{ formatRate(rate) }}</text>
        </g>
        <template v-if="points.length > 1">
          <text
            v-for="{ x, text } in buildTimeAxisLabels(axis)"
            :key="x"
            text-anchor="middle"
            :x="x"
            :y="PLOT.height - 4"
          >
            {{ text }}
          </text>
          <g v-for="{ name, line, area } in layers" :key="name" :class="name">
            <path class="area" :d="area" />
            <path class="line" :d="line" />
          </g>
          <path v-if="cursorMs !== null" class="cursor" :d="`M${timeToChartX(axis, current.atMs)} 0V${PLOT.bottom}`" />
        </template>
      </svg>
    </div>
  </div>
</template>

<style scoped>
.traffic-chart {
  padding: var(--s-2) 0;
  border: 1px solid var(--line);
  border-radius: var(--radius-l);
}

.heading {
  display: flex;
  align-items: baseline;
  gap: var(--s-3);
  padding: 0 var(--s-4) var(--s-1);
  color: var(--text-muted);
  font-size: var(--text-sm);
  white-space: nowrap;
}

h3 {
  color: var(--text);
  font-size: var(--text-md);
  font-weight: var(--weight-strong);
}

.summary {
  flex: 1;
  min-width: 0;
  overflow: hidden;
  text-overflow: ellipsis;
}

.key {
  display: flex;
  align-items: center;
  gap: var(--s-1);
  min-width: 0;
}

.key::before {
  flex: none;
  width: 8px;
  height: 8px;
  border-radius: 50%;
  background: var(--layer);
  content: '';
}

.plot {
  overflow: hidden;
  cursor: crosshair;
}

svg {
  fill: var(--text-muted);
  font-size: var(--text-xs);
  font-variant-numeric: tabular-nums;
}

.others {
  --layer: var(--accent);
}

.client {
  --layer: var(--text-muted);
}

.flagged .client {
  --layer: var(--warning);
}

.area {
  fill: var(--layer);
  opacity: 0.2;
}

.grid {
  stroke: var(--line);
}

.cursor {
  stroke: var(--text-muted);
}

.line {
  fill: none;
  stroke-linejoin: round;
  stroke: var(--layer);
  stroke-width: 1.25;
}
</style>
