<script setup lang="ts">
/** Charts all metrics, leaders and events on one time axis. Hover to read values, and drag to zoom. */
import { computed, ref, useTemplateRef } from 'vue';
import { MS_PER_DAY, MS_PER_MINUTE } from '#core/base/units.ts';
import type { HealthTimeSeries } from '../contract.ts';
import { DOWNSAMPLE_INTERVAL_MS } from '../core/history/timeline.ts';
import { HEALTH_METRICS } from '../core/metrics.ts';
import type { AlertRulesConfig } from '../core/rules/rules.ts';
import { localizeMetricValue } from './finding-text.ts';
import { getServerName } from '#app/ensemble/view/server-name.ts';
import { useFormat } from '#app/shared/view/i18n/use-format.ts';
import { useText } from '#app/shared/view/i18n/use-text.ts';
import { buildTimeAxisLabels, useChartWidth } from './chart-axis.ts';
import {
  getMetricValuesAt,
  HEALTH_CHART_LAYOUT,
  findNearestIndex,
  buildChartGaps,
  buildHealthChartRows,
  buildLeadershipChartSegments,
  estimateTextWidth,
  chartXToTime,
  timeToChartX,
  valueToChartY,
  type HealthChartRow,
} from './chart-geometry.ts';
import { formatHealthEvent } from './event-text.ts';
import MetricRow from './HealthChartRow.vue';

const MIN_DRAG_PX = 6;
const MAX_NAME_WIDTH_PX = 60;
/** The width of a legend item's sample line and spacing. */
const LEGEND_ITEM_EXTRA_PX = 40;

const { connectionId, span, before, rules, zoomed } = defineProps<{
  connectionId: string;
  span: HealthTimeSeries;
  before: HealthTimeSeries | null;
  rules: AlertRulesConfig;
  zoomed: boolean;
}>();
const emit = defineEmits<{ zoom: [range: readonly [number, number] | null] }>();
const { t } = useText();
const { time, dateTime } = useFormat();
const frame = useTemplateRef<HTMLElement>('frame');
const svg = useTemplateRef<SVGSVGElement>('svg');
defineExpose({ svg });

const width = useChartWidth(frame);

const times = computed(() => span.points.map(({ atMs }) => atMs));
/** While the history is shorter than the selected range, the axis covers only the recorded time. */
const axis = computed(() => ({
  fromMs:
    zoomed || before?.points.length ? span.fromMs : Math.min(times.value[0] ?? span.fromMs, span.toMs - MS_PER_MINUTE),
  toMs: span.toMs,
  left: HEALTH_CHART_LAYOUT.label,
  right: width.value - HEALTH_CHART_LAYOUT.value,
}));
const rows = computed(() => buildHealthChartRows(span, before, rules, axis.value));
const bottom = computed(() => HEALTH_CHART_LAYOUT.head + rows.value.length * HEALTH_CHART_LAYOUT.row);

/** The legend is part of the SVG, so that an exported picture includes it. It lists only the styles that are in use. */
const legend = computed(() => {
  const texts = {
    leads:
      span.servers.length === 1
        ? getServerName(connectionId, span.servers[0] ?? '', span.servers)
        : t('health.chart.legendLeader'),
    plain: t('health.chart.legendOthers'),
    beyond: t('health.chart.legendAbove'),
    before: t('health.chart.legendYesterday'),
  };
  let right = 0;
  return (['leads', 'plain', 'beyond', 'before'] as const)
    .filter((style) => rows.value.some(({ paths }) => paths[style] !== ''))
    .map((style) => {
      const x = right;
      right += estimateTextWidth(texts[style]) + LEGEND_ITEM_EXTRA_PX;
      return { style, text: texts[style], x };
    });
});

/** Shortens a long server name to its end, which is usually the part that differs between servers. */
function abbreviateName(server = ''): string {
  const name = getServerName(connectionId, server, span.servers);
  return estimateTextWidth(name) <= MAX_NAME_WIDTH_PX ? name : (/:\d+$/.exec(name)?.[0] ?? `…${name.slice(-7)}`);
}

const terms = computed(() =>
  buildLeadershipChartSegments(span, axis.value).map((term) => {
    const server =
      term.leader === null ? t('health.chart.none') : getServerName(connectionId, term.leader, span.servers);
    const title =
      term.leader === null || term.epoch === null ? server : t('health.chart.epoch', { server, epoch: term.epoch });
    return {
      ...term,
      title,
      text: [title, server, abbreviateName(term.leader ?? '')].find(
        (text) => estimateTextWidth(text) + 14 < term.width,
      ),
    };
  }),
);

const gaps = computed(() => buildChartGaps(span, axis.value));
const ticks = computed(() => buildTimeAxisLabels(axis.value));

/** Merges nearby events into one marker. The label goes left of the marker if it fits. */
const marks = computed(() => {
  const spots: { x: number; room: number; events: HealthTimeSeries['events'] }[] = [];
  for (const event of span.events) {
    const x = Math.max(HEALTH_CHART_LAYOUT.label, timeToChartX(axis.value, event.atMs));
    const last = spots.at(-1);
    if (last !== undefined && x - last.x < 8) last.events.push(event);
    else spots.push({ x, room: x - (last?.x ?? HEALTH_CHART_LAYOUT.label / 2) - 16, events: [event] });
  }
  return spots.map(({ x, room, events }) => {
    const texts = events.slice(0, 10).map((event) => formatHealthEvent(connectionId, event, span.servers));
    return {
      x,
      bad: events.some(({ kind }) => kind === 'firing'),
      title: texts.join('\n'),
      text: texts.find((text) => estimateTextWidth(text) < room),
    };
  });
});

const pointer = ref<{ x: number; y: number } | null>(null);
const dragFrom = ref<number | null>(null);
const at = computed(() =>
  pointer.value === null
    ? times.value.length - 1
    : findNearestIndex(times.value, chartXToTime(axis.value, pointer.value.x)),
);
const atMs = computed(() => times.value[at.value] ?? span.toMs);

/** Returns a row's overall value, plus a note with one server's value or yesterday's value. */
function readOut({ metric, top, limit }: HealthChartRow, index: number): { value: string; note: string; bad: boolean } {
  const text = (value = NaN): string =>
    Number.isNaN(value) ? '–' : localizeMetricValue(value, HEALTH_METRICS[metric].unit);
  const { each, overall } = getMetricValuesAt(span, metric, at.value);
  const y = (pointer.value?.y ?? -1) - HEALTH_CHART_LAYOUT.head - index * HEALTH_CHART_LAYOUT.row;
  const server =
    y >= 0 && y < HEALTH_CHART_LAYOUT.row
      ? findNearestIndex(
          each.map((value) => valueToChartY(top, value)),
          y,
        )
      : each.indexOf(Math.max(...each.filter((value) => value > limit)));
  if (server >= 0)
    return {
      value: text(overall),
      note: `${abbreviateName(span.servers[server])}: ${text(each[server])}`,
      bad: (each[server] ?? 0) > limit,
    };
  const earlier = before?.points.map((point) => point.atMs + MS_PER_DAY) ?? [];
  const then = findNearestIndex(earlier, atMs.value);
  const isNear =
    Math.abs((earlier[then] ?? Infinity) - atMs.value) <=
    Math.max(DOWNSAMPLE_INTERVAL_MS, (span.toMs - span.fromMs) / 100);
  return {
    value: text(overall),
    note:
      before !== null && isNear
        ? t('health.chart.before', { value: text(getMetricValuesAt(before, metric, then).overall) })
        : '',
    bad: false,
  };
}
const readOuts = computed(() => rows.value.map(readOut));
const ariaValueText = computed(() =>
  [
    dateTime(atMs.value),
    ...readOuts.value.map(
      ({ value, note }, index) =>
        `${t(`health.metrics.${(rows.value[index] as HealthChartRow).metric}.name`)} ${value} ${note}`,
    ),
  ].join(t('common.between')),
);

function trackPointer({ clientX, clientY }: PointerEvent): number {
  const { left, top } = (frame.value as HTMLElement).getBoundingClientRect();
  pointer.value = { x: Math.min(axis.value.right, Math.max(axis.value.left, clientX - left)), y: clientY - top };
  return pointer.value.x;
}

function beginDrag(event: PointerEvent): void {
  dragFrom.value = trackPointer(event);
  frame.value?.setPointerCapture(event.pointerId);
}

function endDrag(event: PointerEvent): void {
  const from = dragFrom.value;
  const to = trackPointer(event);
  dragFrom.value = null;
  if (from !== null && Math.abs(to - from) >= MIN_DRAG_PX)
    emit('zoom', [chartXToTime(axis.value, Math.min(from, to)), chartXToTime(axis.value, Math.max(from, to))]);
}

function onKey(event: KeyboardEvent): void {
  if (event.ctrlKey || event.metaKey || event.altKey) return;
  const next = { ArrowLeft: at.value - 1, ArrowRight: at.value + 1, Home: 0, End: times.value.length - 1 }[event.key];
  const quarterMs = (axis.value.toMs - axis.value.fromMs) / 4;
  if (next !== undefined) pointer.value = { x: timeToChartX(axis.value, times.value[next] ?? atMs.value), y: -1 };
  else if (event.key === '+') emit('zoom', [atMs.value - quarterMs, Math.min(span.toMs, atMs.value + quarterMs)]);
  else if (event.key === '-') emit('zoom', null);
  else return;
  event.preventDefault();
}
</script>

<template>
  <div
    ref="frame"
    class="chart"
    tabindex="0"
    role="slider"
    :aria-label="t('health.chart.label')"
    :aria-valuemin="0"
    :aria-valuemax="times.length - 1"
    :aria-valuenow="at"
    :aria-valuetext="ariaValueText"
    @pointermove="trackPointer"
    @pointerdown.left="beginDrag"
    @pointerup="endDrag"
    @pointerleave="pointer = dragFrom = null"
    @dblclick="emit('zoom', null)"
    @keydown="onKey"
    @blur="pointer = null"
  >
    <svg ref="svg" :width="width" :height="bottom" aria-hidden="true">
      <g v-for="{ style, text, x } in legend" :key="style" class="legend">
        <path class="line" :class="style" :d="`M${x} 8h16`" />
        <text class="small" :x="x + 22" y="12">{{ text }}</text>
      </g>
      <g :transform="`translate(0 ${HEALTH_CHART_LAYOUT.legend})`">
        <text class="name" y="14">{{ t('health.chart.leader') }}</text>
        <g v-for="gap in gaps" :key="gap.x" class="gap">
          <title>{{ t('health.chart.gap') }}</title>
          <rect :x="gap.x" :width="gap.width" :height="bottom" />
          <text v-if="estimateTextWidth(t('health.chart.gap')) + 14 < gap.width" class="small" :x="gap.x + 7" y="14">
            {{ t('health.chart.gap') }}
          </text>
        </g>
        <g v-for="(term, index) in terms" :key="index" class="term" :class="{ none: term.leader === null }">
          <title>{{ term.title }}</title>
          <rect :x="term.x" :width="Math.max(2, term.width - 2)" height="20" rx="3" />
          <text class="small" :x="term.x + 7" y="14">{{ term.text }}</text>
        </g>
        <text class="small end" :x="width" y="14">{{ time(atMs) }}</text>
        <text class="name" y="42">{{ t('health.chart.events') }}</text>
        <g v-for="(mark, index) in marks" :key="index" class="mark" :class="{ bad: mark.bad }">
          <title>{{ mark.title }}</title>
          <path :d="`M${mark.x} 42V${bottom}`" />
          <circle :cx="mark.x" cy="38" r="3.5" />
          <text class="small end" :x="mark.x - 7" y="42">{{ mark.text }}</text>
        </g>
      </g>
      <MetricRow
        v-for="(row, index) in rows"
        :key="row.metric"
        :transform="`translate(0 ${HEALTH_CHART_LAYOUT.head + index * HEALTH_CHART_LAYOUT.row})`"
        :row="row"
        :axis="axis"
        :time-ticks="ticks"
        :width="width"
        :read-out="readOuts[index]"
      />
      <path v-if="pointer" class="cursor" :d="`M${timeToChartX(axis, atMs)} ${HEALTH_CHART_LAYOUT.head}V${bottom}`" />
      <rect
        v-if="pointer && dragFrom !== null"
        class="range"
        :x="Math.min(dragFrom, pointer.x)"
        :width="Math.abs(pointer.x - dragFrom)"
        :height="bottom"
      />
    </svg>
  </div>
</template>

<style scoped>
.chart {
  overflow: hidden;
  cursor: crosshair;
}

svg {
  background: var(--bg-sheet);
  font-variant-numeric: tabular-nums;
}
</style>

<style scoped src="./health-chart.css"></style>
