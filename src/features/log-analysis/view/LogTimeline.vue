<script setup lang="ts">
/** A timeline with a lane for each server and client. It shows their states and stalls, and the evidence markers. */
import { ChevronLeft, ChevronRight, Scan, ZoomIn, ZoomOut } from '@lucide/vue';
import { useResizeObserver } from '@vueuse/core';
import { computed, ref, useTemplateRef } from 'vue';
import IconButton from '#app/shared/view/components/base/IconButton.vue';
import { useFormat } from '#app/shared/view/i18n/use-format.ts';
import { useText } from '#app/shared/view/i18n/use-text.ts';
import type { Incident, Lane } from '../contract/report.ts';
import LogTimelineLane from './LogTimelineLane.vue';
import { formatLogDate, listTicks, moveRange, overlaps, type TimeRange } from './time-range.ts';

const FIRST_LANES = 12;
const TICK_WIDTH_PX = 110;
const LEGEND = ['leading', 'following', 'looking', 'blocked'] as const;

const { lanes, incident, home, extent } = defineProps<{
  lanes: readonly Lane[];
  incident: Incident | null;
  /** The range that is shown at first. */
  home: TimeRange;
  extent: TimeRange;
}>();
const range = defineModel<TimeRange>('range', { required: true });
const selected = defineModel<number | null>('selected', { required: true });
const { t, count } = useText();
const { duration } = useFormat();
const axis = useTemplateRef<HTMLElement>('axis');
const widthPx = ref<number>(800);
const showsAllLanes = ref<boolean>(false);

useResizeObserver(axis, ([entry]) => (widthPx.value = entry?.contentRect.width || widthPx.value));

const shownLanes = computed(() =>
  lanes.filter(
    ({ name }, index) =>
      showsAllLanes.value || index < FIRST_LANES || incident?.evidence.some(({ lane }) => lane === name),
  ),
);
const toPercent = (time: number): number =>
  Math.min(100, Math.max(0, (100 * (time - range.value.start)) / (range.value.end - range.value.start)));
const ticks = computed(() => listTicks(range.value, Math.max(2, widthPx.value / TICK_WIDTH_PX)));
const outage = computed(() => (incident?.outage && overlaps(incident.outage, range.value) ? incident.outage : null));

function move(scale: number, shift: number): void {
  const limits = { start: Math.min(home.start, extent.start), end: Math.max(home.end, extent.end) };
  range.value = moveRange(range.value, limits, scale, shift);
}

const controls = [
  { name: 'earlier', icon: ChevronLeft, keys: ['ArrowLeft'], shortcut: '←', run: () => move(1, -0.25) },
  { name: 'later', icon: ChevronRight, keys: ['ArrowRight'], shortcut: '→', run: () => move(1, 0.25) },
  { name: 'zoomOut', icon: ZoomOut, keys: ['-'], shortcut: '-', run: () => move(2, 0) },
  { name: 'zoomIn', icon: ZoomIn, keys: ['+', '='], shortcut: '+', run: () => move(0.5, 0) },
  { name: 'reset', icon: Scan, keys: ['0', 'Home'], shortcut: '0', run: () => void (range.value = home) },
] as const;

function onKey(event: KeyboardEvent): void {
  const control = controls.find(({ keys }) => (keys as readonly string[]).includes(event.key));
  if (control === undefined || event.ctrlKey || event.metaKey || event.altKey) return;
  event.preventDefault();
  // A focused marker may leave the range, and would take the focus with it.
  if ((event.target as HTMLElement).closest('.chart')) axis.value?.closest<HTMLElement>('.chart')?.focus();
  control.run();
}
</script>

<template>
  <div class="timeline" @keydown="onKey">
    <div class="heading">
      <h3>{{ t('logAnalysis.timeline.title') }}</h3>
      <span class="date text-note numeric">{{ formatLogDate(range.start) }}</span>
      <ul class="legend text-note">
        <li v-for="name in LEGEND" :key="name"><i :class="name" />{{ t(`logAnalysis.timeline.legend.${name}`) }}</li>
      </ul>
      <span class="controls">
        <IconButton
          v-for="{ name, icon, shortcut, run } in controls"
          :key="name"
          size="small"
          :icon="icon"
          :keys="shortcut"
          :label="t(`logAnalysis.timeline.${name}`)"
          @click="run"
        />
      </span>
    </div>
    <div class="chart" role="group" tabindex="0" :aria-label="t('logAnalysis.timeline.keys')">
      <div v-if="outage" class="outage">
        <span
          class="bracket"
          :style="{ left: `${toPercent(outage.start)}%`, right: `${100 - toPercent(outage.end)}%` }"
        />
        <span
          class="text"
          :style="{ left: `clamp(80px, ${(toPercent(outage.start) + toPercent(outage.end)) / 2}%, 100% - 80px)` }"
          >{{
            incident?.ongoing
              ? t('logAnalysis.timeline.ongoingOutage')
              : t('logAnalysis.timeline.outage', { duration: duration(outage.end - outage.start) })
          }}</span
        >
      </div>
      <div class="grid" :style="{ gridRow: `2 / span ${shownLanes.length}` }">
        <i v-for="{ time } in ticks" :key="time" :style="{ left: `${toPercent(time)}%` }" />
      </div>
      <LogTimelineLane
        v-for="(lane, index) in shownLanes"
        :key="lane.name"
        v-model:selected="selected"
        :row="index + 2"
        :lane="lane"
        :range="range"
        :width-px="widthPx"
        :evidence="incident?.evidence ?? []"
      />
      <div ref="axis" class="axis numeric" :style="{ gridRow: shownLanes.length + 2 }">
        <span v-for="{ time, label } in ticks" :key="time" :style="{ left: `min(${toPercent(time)}%, 100% - 28px)` }">{{
          label
        }}</span>
      </div>
    </div>
    <button v-if="shownLanes.length < lanes.length" type="button" class="link" @click="showsAllLanes = true">
      {{ count('common.moreRows', lanes.length - shownLanes.length) }}
    </button>
  </div>
</template>

<style scoped>
.timeline {
  padding: var(--s-2) var(--s-4);
  border: 1px solid var(--line);
  border-radius: var(--radius-l);
}

.heading,
.legend,
.legend li,
.controls {
  display: flex;
  align-items: center;
}

.heading {
  flex-wrap: wrap;
  gap: 0 var(--s-3);
  margin-bottom: var(--s-1);
}

h3 {
  font-size: inherit;
  font-weight: var(--weight-strong);
}

.date {
  flex: 1;
  white-space: nowrap;
}

.legend {
  flex-wrap: wrap;
  gap: 0 var(--s-3);
}

.legend i {
  width: 10px;
  height: 10px;
  margin-inline-end: var(--s-1);
  border: 1px solid var(--edge, var(--line-strong));
  border-radius: 2px;
  background: var(--fill);
}

.timeline :deep(:is(.leading, .standalone)) {
  --fill: var(--bg-selected);
  --ink: var(--accent);
}

.timeline :deep(:is(.following, .observing, .connected)) {
  --fill: var(--bg-selected-idle);
  --ink: var(--text-muted);
}

.timeline :deep(:is(.looking, .disconnected)) {
  --fill: var(--warning-soft);
  --ink: var(--warning);
  --edge: color-mix(in oklab, var(--warning) 45%, transparent);
}

.timeline :deep(.blocked) {
  --fill: var(--danger-soft);
  --ink: var(--danger);
  --edge: color-mix(in oklab, var(--danger) 45%, transparent);
}

.chart {
  display: grid;
  grid-template-columns: fit-content(180px) minmax(0, 1fr);
  column-gap: var(--s-4);
  font-size: var(--text-xs);
}

.outage,
.grid,
.axis {
  position: relative;
  grid-column: 2;
}

.outage > *,
.grid i,
.axis span {
  position: absolute;
  white-space: nowrap;
}

.outage {
  grid-row: 1;
  height: 26px;
  color: var(--danger);
  font-weight: var(--weight-strong);
}

.bracket {
  bottom: 2px;
  height: 6px;
  border: 1px solid;
  border-bottom: none;
}

.text,
.axis span {
  transform: translateX(-50%);
}

.grid i {
  height: 100%;
  border-inline-start: 1px solid var(--line);
}

.axis {
  height: 20px;
  color: var(--text-muted);
  line-height: 20px;
}

@container page (max-width: 700px) {
  .legend {
    order: 1;
    width: 100%;
  }
}
</style>
