<script setup lang="ts">
/** Charts all metrics, leaders and events on one time axis. Hover to read values, and drag to zoom. */
import { computed, onBeforeUnmount, onMounted, ref, useTemplateRef } from 'vue';
import type { HealthSpan } from '../contract.ts';
import { THIN_STEP_MS } from '../core/history/timeline.ts';
import { METRICS } from '../core/metrics.ts';
import type { Rules } from '../core/rules/rules.ts';
import { DAY, formatValue, MINUTE } from '../core/units.ts';
import { shortName } from './monitoring-text.ts';
import { useFormat } from '../../../app/view/i18n/use-format.ts';
import { useText } from '../../../app/view/i18n/use-text.ts';
import {
  figuresAt,
  LAYOUT,
  nearest,
  rowsOf,
  STROKES,
  termsOf,
  textWidth,
  ticksOf,
  timeAt,
  xOf,
  yOf,
  type ChartRow,
} from './chart-geometry.ts';
import { eventText } from './event-text.ts';

const DRAG_LEAST = 6;
const NAME_WIDTH_MAX = 60;

const { span, before, rules, zoomed } = defineProps<{
  span: HealthSpan;
  before: HealthSpan | null;
  rules: Rules;
  zoomed: boolean;
}>();
const emit = defineEmits<{ zoom: [range: readonly [number, number] | null] }>();
const { t, language } = useText();
const { time, dateTime } = useFormat();
const frame = useTemplateRef<HTMLElement>('frame');
const svg = useTemplateRef<SVGSVGElement>('svg');
defineExpose({ svg });

const width = ref<number>(700);
const observer = new ResizeObserver(() =>
  requestAnimationFrame(() => (width.value = Math.max(320, frame.value?.clientWidth || width.value))),
);
onMounted(() => observer.observe(frame.value as HTMLElement));
onBeforeUnmount(() => observer.disconnect());

const times = computed(() => span.points.map(({ atMs }) => atMs));
/** While the history is shorter than the selected range, the axis covers only the recorded time. */
const axis = computed(() => ({
  fromMs: zoomed || before?.points.length ? span.fromMs : Math.min(times.value[0] ?? span.fromMs, span.toMs - MINUTE),
  toMs: span.toMs,
  left: LAYOUT.label,
  right: width.value - LAYOUT.value,
}));
const rows = computed(() => rowsOf(span, before, rules, axis.value));
const bottom = computed(() => LAYOUT.head + rows.value.length * LAYOUT.row);

/** Shortens a long server name to its end, which is usually the part that differs between servers. */
function briefName(server = ''): string {
  const name = shortName(server, span.servers);
  return textWidth(name) <= NAME_WIDTH_MAX ? name : (/:\d+$/.exec(name)?.[0] ?? `…${name.slice(-7)}`);
}

const terms = computed(() =>
  termsOf(span, axis.value).map((term) => {
    const server = term.leader === null ? t('health.chart.none') : shortName(term.leader, span.servers);
    const title =
      term.leader === null || term.epoch === null ? server : t('health.chart.epoch', { server, epoch: term.epoch });
    return {
      ...term,
      title,
      text: [title, server, briefName(term.leader ?? '')].find((text) => textWidth(text) + 14 < term.width),
    };
  }),
);

const ticks = computed(() => {
  const { stepMs, times: all } = ticksOf(axis.value, -new Date(span.toMs).getTimezoneOffset() * MINUTE);
  const day = new Intl.DateTimeFormat(language.value, { month: 'short', day: 'numeric' });
  return all.map((atMs) => ({
    x: xOf(axis.value, atMs),
    text:
      stepMs >= DAY
        ? day.format(atMs + DAY / 2)
        : time(atMs)
            .replace(/^24/, '00')
            .slice(0, stepMs < MINUTE ? 8 : 5),
  }));
});

/** Merges nearby events into one marker. Its label is drawn to the left if there is room. */
const marks = computed(() => {
  const spots: { x: number; room: number; events: HealthSpan['events'] }[] = [];
  for (const event of span.events) {
    const x = Math.max(LAYOUT.label, xOf(axis.value, event.atMs));
    const last = spots.at(-1);
    if (last !== undefined && x - last.x < 8) last.events.push(event);
    else spots.push({ x, room: x - (last?.x ?? LAYOUT.label / 2) - 16, events: [event] });
  }
  return spots.map(({ x, room, events }) => {
    const texts = events.slice(0, 10).map((event) => eventText(event, span.servers));
    return {
      x,
      bad: events.some(({ kind }) => kind === 'firing'),
      title: texts.join('\n'),
      text: texts.find((text) => textWidth(text) < room),
    };
  });
});

const pointer = ref<{ x: number; y: number } | null>(null);
const dragFrom = ref<number | null>(null);
const at = computed(() =>
  pointer.value === null ? times.value.length - 1 : nearest(times.value, timeAt(axis.value, pointer.value.x)),
);
const atMs = computed(() => times.value[at.value] ?? span.toMs);

/** Returns the overall value, with a note for the hovered server, a server over the limit, or yesterday. */
function readOut({ metric, top, limit }: ChartRow, index: number): { value: string; note: string; bad: boolean } {
  const text = (value = NaN): string => (Number.isNaN(value) ? '–' : formatValue(value, METRICS[metric].unit));
  const { each, overall } = figuresAt(span, metric, at.value);
  const y = (pointer.value?.y ?? -1) - LAYOUT.head - index * LAYOUT.row;
  const server =
    y >= 0 && y < LAYOUT.row
      ? nearest(
          each.map((value) => yOf(top, value)),
          y,
        )
      : each.indexOf(Math.max(...each.filter((value) => value > limit)));
  if (server >= 0)
    return {
      value: text(overall),
      note: `${briefName(span.servers[server])}: ${text(each[server])}`,
      bad: (each[server] ?? 0) > limit,
    };
  const earlier = before?.points.map((point) => point.atMs + DAY) ?? [];
  const then = nearest(earlier, atMs.value);
  const isNear =
    Math.abs((earlier[then] ?? Infinity) - atMs.value) <= Math.max(THIN_STEP_MS, (span.toMs - span.fromMs) / 100);
  return {
    value: text(overall),
    note:
      before !== null && isNear
        ? t('health.chart.before', { value: text(figuresAt(before, metric, then).overall) })
        : '',
    bad: false,
  };
}
const readOuts = computed(() => rows.value.map(readOut));
const spoken = computed(() =>
  [
    dateTime(atMs.value),
    ...readOuts.value.map(
      ({ value, note }, index) =>
        `${t(`health.metrics.${(rows.value[index] as ChartRow).metric}.name`)} ${value} ${note}`,
    ),
  ].join(t('common.between')),
);

function point({ clientX, clientY }: PointerEvent): number {
  const { left, top } = (frame.value as HTMLElement).getBoundingClientRect();
  pointer.value = { x: Math.min(axis.value.right, Math.max(axis.value.left, clientX - left)), y: clientY - top };
  return pointer.value.x;
}

function beginDrag(event: PointerEvent): void {
  dragFrom.value = point(event);
  frame.value?.setPointerCapture(event.pointerId);
}

function endDrag(event: PointerEvent): void {
  const from = dragFrom.value;
  const to = point(event);
  dragFrom.value = null;
  if (from !== null && Math.abs(to - from) >= DRAG_LEAST)
    emit('zoom', [timeAt(axis.value, Math.min(from, to)), timeAt(axis.value, Math.max(from, to))]);
}

function onKey(event: KeyboardEvent): void {
  if (event.ctrlKey || event.metaKey || event.altKey) return;
  const next = { ArrowLeft: at.value - 1, ArrowRight: at.value + 1, Home: 0, End: times.value.length - 1 }[event.key];
  const quarterMs = (axis.value.toMs - axis.value.fromMs) / 4;
  if (next !== undefined) pointer.value = { x: xOf(axis.value, times.value[next] ?? atMs.value), y: -1 };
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
    :aria-valuetext="spoken"
    @pointermove="point"
    @pointerdown.left="beginDrag"
    @pointerup="endDrag"
    @pointerleave="pointer = dragFrom = null"
    @dblclick="emit('zoom', null)"
    @keydown="onKey"
    @blur="pointer = null"
  >
    <svg ref="svg" :width="width" :height="bottom + LAYOUT.axis" aria-hidden="true">
      <text y="14">{{ t('health.chart.leader') }}</text>
      <g v-for="(term, index) in terms" :key="index" class="term" :class="{ none: term.leader === null }">
        <title>{{ term.title }}</title>
        <rect :x="term.x" :width="Math.max(2, term.width - 2)" height="20" rx="3" />
        <text class="small" :x="term.x + 7" y="14">{{ term.text }}</text>
      </g>
      <text class="small end" :x="width" y="14">{{ time(atMs) }}</text>
      <text y="42">{{ t('health.chart.events') }}</text>
      <g v-for="tick in ticks" :key="tick.x">
        <path class="grid" :d="`M${Math.round(tick.x) + 0.5} ${LAYOUT.head}V${bottom}`" />
        <text class="small tick" :x="tick.x" :y="bottom + 16">{{ tick.text }}</text>
      </g>
      <g v-for="(mark, index) in marks" :key="index" class="mark" :class="{ bad: mark.bad }">
        <title>{{ mark.title }}</title>
        <path :d="`M${mark.x} 42V${bottom}`" />
        <circle :cx="mark.x" cy="38" r="3.5" />
        <text class="small end" :x="mark.x - 7" y="42">{{ mark.text }}</text>
      </g>
      <g
        v-for="(row, index) in rows"
        :key="row.metric"
        :data-metric="row.metric"
        :transform="`translate(0 ${LAYOUT.head + index * LAYOUT.row})`"
      >
        <text y="21">{{ t(`health.metrics.${row.metric}.name`) }}</text>
        <text class="small" y="37">{{ t(`health.metrics.${row.metric}.unit`) }}</text>
        <path v-if="row.paths.beyond" class="limit" :d="`M${axis.left} ${yOf(row.top, row.limit)}H${axis.right}`" />
        <path v-for="stroke in STROKES" :key="stroke" class="line" :class="stroke" :d="row.paths[stroke]" />
        <text class="value end" :x="width" y="21">{{ readOuts[index]?.value }}</text>
        <text class="small end" :class="{ bad: readOuts[index]?.bad }" :x="width" y="37">
          {{ readOuts[index]?.note }}
        </text>
        <path class="grid" :d="`M0 ${LAYOUT.row - 0.5}H${width}`" />
      </g>
      <path v-if="pointer" class="cursor" :d="`M${xOf(axis, atMs)} ${LAYOUT.head}V${bottom}`" />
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
  display: block;
  background: var(--bg-sheet);
  font-variant-numeric: tabular-nums;
}

text {
  fill: var(--text);
}

path {
  fill: none;
}

.small {
  fill: var(--text-muted);
  font-size: var(--text-xs);
}

.small.bad,
.mark.bad circle,
.term.none text {
  fill: var(--danger);
}

.end {
  text-anchor: end;
}

.tick {
  font-family: var(--font-mono);
  text-anchor: middle;
}

.value {
  font-weight: var(--weight-medium);
}

.grid {
  stroke: var(--line);
}

.term rect {
  fill: var(--accent-soft);
}

.term.none rect {
  fill: var(--danger-soft);
}

.term text {
  fill: var(--accent);
  font-weight: var(--weight-medium);
}

.mark circle {
  fill: var(--text-faint);
}

.mark path {
  stroke: var(--text-faint);
  stroke-dasharray: 1 4;
}

.mark.bad path,
.limit {
  stroke: var(--danger);
  stroke-dasharray: 1 4;
}

.line {
  stroke-linecap: round;
  stroke-linejoin: round;
}

.plain {
  stroke: var(--text-faint);
  opacity: 0.6;
}

.before {
  stroke: var(--text-faint);
  stroke-width: 0.75;
  stroke-dasharray: 3 3;
}

.leads {
  stroke: var(--accent);
  stroke-width: 1.5;
}

.beyond {
  stroke: var(--danger);
  stroke-width: 1.5;
}

.cursor {
  stroke: var(--text-muted);
}

.range {
  fill: var(--accent);
  opacity: 0.12;
}
</style>
