<script setup lang="ts">
/**
 * Draws the snapshots, logs, gaps and verifications of an archive over time. It is a slider: the arrow keys move the
 * selection, Page Up and Page Down jump between snapshots, and Home and End select the earliest and the latest point.
 */
import { Check, X } from '@lucide/vue';
import { computed } from 'vue';
import { useFormat } from '#app/shared/view/i18n/use-format.ts';
import { useText } from '#app/shared/view/i18n/use-text.ts';
import { computeHistogramTicks, toFractionOfTimeRange, type TimeRange } from '../../data-dir/view/histogram-labels.ts';
import type { ArchivePoint, ArchiveOverview } from '../contract.ts';
import { findNearestPoint, getCoveredUntilMs, stepToPoint } from './recovery-window.ts';

/** The number of key presses across the timeline, and the number of marks that fit into one of its rows. */
const STEPS = 80;
const SECONDS_SHOWN_BELOW_MS = 420_000;

const { overview, range, point } = defineProps<{
  overview: ArchiveOverview;
  range: TimeRange;
  point: ArchivePoint | null;
  pointLabel: string;
}>();
/** Null selects the latest point, also when a later one arrives. */
const emit = defineEmits<{ pick: [point: ArchivePoint | null] }>();
const { t } = useText();
const format = useFormat();

const lengthMs = computed(() => range.untilMs - range.sinceMs);
const toPercent = (atMs: number): number => 100 * Math.min(1, Math.max(0, toFractionOfTimeRange(atMs, range)));
const placeAt = (atMs: number) => ({ left: `${toPercent(atMs)}%` });
const placeBetween = (fromMs: number, toMs: number) => ({
  ...placeAt(fromMs),
  width: `${toPercent(toMs) - toPercent(fromMs)}%`,
});
/** Places a label so that it does not extend beyond either end of the timeline. */
const placeLabel = (atMs: number) => ({ ...placeAt(atMs), translate: `${-toPercent(atMs)}% 0` });

/** Keeps the last of the marks that would be drawn on top of each other. */
const thinOut = <Mark extends { readonly atMs: number }>(marks: readonly Mark[]): Mark[] => [
  ...new Map(
    marks
      .filter(({ atMs }) => atMs >= range.sinceMs)
      .map((mark) => [Math.round((mark.atMs / lengthMs.value) * STEPS), mark]),
  ).values(),
];

const usableSnapshots = computed(() => overview.snapshots.filter(({ isUsable }) => isUsable));
const verifications = computed(() =>
  thinOut(
    (['restored', 'failed'] as const).flatMap((kind) =>
      overview.verifications.filter(({ outcome }) => outcome === kind),
    ),
  ),
);
const gaps = computed(() => overview.gaps.filter(({ toMs }) => toMs > range.sinceMs));
const longestGap = computed(() => gaps.value.toSorted((a, b) => b.toMs - b.fromMs - (a.toMs - a.fromMs))[0]);
const latestMs = computed(() => overview.ranges.at(-1)?.to.atMs ?? 0);
const coveredMs = computed(() => getCoveredUntilMs(overview));
const bars = computed(() =>
  overview.ranges
    .map(
      ({ from, to }, index) => [from.atMs, index === overview.ranges.length - 1 ? coveredMs.value : to.atMs] as const,
    )
    .filter(([fromMs, toMs]) => toMs > fromMs && toMs >= range.sinceMs),
);
const ticks = computed(() =>
  computeHistogramTicks(range, -new Date(range.untilMs).getTimezoneOffset() * 60_000).map((atMs) => ({
    atMs,
    label:
      lengthMs.value < SECONDS_SHOWN_BELOW_MS
        ? format.time(atMs)
        : format.shortTime(atMs, range.untilMs).replace(/,? 00:00$/, ''),
  })),
);

function onPointer(event: PointerEvent): void {
  const track = event.currentTarget as HTMLElement;
  if (event.type === 'pointerdown' && event.button === 0) track.setPointerCapture(event.pointerId);
  if (!track.hasPointerCapture(event.pointerId)) return;
  const { left, width } = track.getBoundingClientRect();
  const share = Math.min(1, Math.max(0, (event.clientX - left) / width));
  const atMs = Math.round(range.sinceMs + share * lengthMs.value);
  emit('pick', atMs >= latestMs.value ? null : findNearestPoint(overview.ranges, atMs));
}

function onKey(event: KeyboardEvent): void {
  const fromMs = point?.atMs ?? latestMs.value;
  const step = (direction: number) => stepToPoint(overview.ranges, fromMs, (direction * lengthMs.value) / STEPS);
  const moves: Readonly<Record<string, () => ArchivePoint | null | undefined>> = {
    ArrowLeft: () => step(-1),
    ArrowDown: () => step(-1),
    ArrowRight: () => step(1),
    ArrowUp: () => step(1),
    PageDown: () => usableSnapshots.value.findLast(({ atMs }) => atMs < fromMs),
    PageUp: () => usableSnapshots.value.find(({ atMs }) => atMs > fromMs),
    Home: () => overview.ranges[0]?.from,
    End: () => null,
  };
  const move = moves[event.key];
  if (move === undefined || event.altKey || event.ctrlKey || event.metaKey) return;
  event.preventDefault();
  const next = move();
  if (next !== undefined) emit('pick', next);
}
</script>

<template>
  <div class="timeline">
    <div class="names" aria-hidden="true">
      <span>{{ t(overview.contents === 'exports' ? 'backup.exports' : 'backup.snapshots') }}</span>
      <span v-if="overview.contents === 'logs'">{{ t('backup.window.logs') }}</span>
      <span>{{ t('backup.window.restores') }}</span>
    </div>
    <div
      class="track"
      role="slider"
      tabindex="0"
      :aria-label="t('backup.window.slider')"
      :aria-valuenow="Math.round(toPercent(point?.atMs ?? latestMs))"
      :aria-valuetext="pointLabel || t('backup.window.noPoint')"
      @pointerdown="onPointer"
      @pointermove="onPointer"
      @keydown="onKey"
    >
      <span v-for="{ atMs, label } in ticks" :key="atMs" class="tick" :style="placeAt(atMs)"
        ><span class="numeric">{{ label }}</span></span
      >
      <span class="now">{{ t('backup.window.now') }}</span>
      <div class="lane">
        <span v-for="{ name, atMs } in thinOut(usableSnapshots)" :key="name" class="snapshot" :style="placeAt(atMs)" />
      </div>
      <div v-if="overview.contents === 'logs'" class="lane">
        <span v-for="([fromMs, toMs], index) in bars" :key="index" class="bar" :style="placeBetween(fromMs, toMs)" />
        <span
          v-if="overview.provisionalAfter && coveredMs >= range.sinceMs"
          class="bar provisional"
          :style="placeBetween(overview.provisionalAfter.atMs, coveredMs)"
          :title="t('backup.window.provisional')"
        />
        <span
          v-for="({ fromMs, toMs }, index) in gaps"
          :key="`gap${index}`"
          class="bar gap"
          :style="placeBetween(fromMs, toMs)"
        />
      </div>
      <div class="lane">
        <span
          v-for="{ atMs, outcome } in verifications"
          :key="atMs"
          class="mark"
          :class="outcome"
          :style="placeAt(atMs)"
        >
          <component :is="outcome === 'failed' ? X : Check" :size="13" />
        </span>
      </div>
      <span v-if="longestGap" class="flag gap-flag" :style="placeLabel((longestGap.fromMs + longestGap.toMs) / 2)">{{
        t('backup.window.gap', { length: format.span(longestGap.toMs - longestGap.fromMs) })
      }}</span>
      <template v-if="point && point.atMs >= range.sinceMs">
        <span class="cursor" :class="{ 'on-logs': overview.contents === 'logs' }" :style="placeAt(point.atMs)" />
        <span class="flag numeric" :style="placeLabel(point.atMs)">{{ pointLabel }}</span>
      </template>
    </div>
  </div>
</template>

<style scoped>
.timeline {
  display: flex;
  gap: var(--s-6);
  padding: var(--s-3) var(--s-6) var(--s-2) var(--s-4);
  color: var(--text-muted);
  font-size: var(--text-sm);
}

.timeline:has(:focus-visible) {
  border-radius: var(--radius-l);
  outline: 2px solid var(--focus);
  outline-offset: -2px;
}

.names,
.track {
  padding: 30px 0 26px;
}

.names span,
.lane {
  position: relative;
  display: flex;
  align-items: center;
  height: 36px;
  white-space: nowrap;
}

.track {
  position: relative;
  flex: 1;
  outline: none;
  cursor: pointer;
  touch-action: none;
}

.lane:last-of-type {
  border-bottom: 1px solid var(--line-strong);
}

.track > span,
.lane > *,
.tick > span {
  position: absolute;
  white-space: nowrap;
}

.tick,
.cursor {
  top: 26px;
  bottom: 26px;
  border-left: 1px solid var(--line);
}

.tick > span {
  top: calc(100% + 3px);
  translate: -50% 0;
}

.now {
  right: 0;
  bottom: 5px;
  translate: 50% 0;
}

.snapshot {
  width: 8px;
  height: 8px;
  background: var(--accent);
  transform: translateX(-50%) rotate(45deg);
}

.bar {
  min-width: 4px;
  height: 18px;
  border-radius: 2px;
  background: var(--accent);
}

.provisional {
  border: 1px dashed var(--accent);
  background: color-mix(in oklab, var(--accent) 25%, var(--bg-sheet));
}

.gap {
  background: repeating-linear-gradient(-45deg, var(--warning) 0 2px, var(--warning-soft) 2px 6px);
}

.mark {
  display: flex;
  color: var(--success);
  translate: -50% 0;
}

.failed {
  color: var(--danger);
}

.flag {
  top: 2px;
  padding: 1px var(--s-2);
  border-radius: var(--radius-m);
  background: var(--text);
  color: var(--bg-sheet);
  font-weight: var(--weight-medium);
}

.gap-flag {
  background: var(--warning-soft);
  color: var(--warning);
}

.cursor {
  top: 16px;
  border-color: var(--text);
}

.cursor::after {
  position: absolute;
  top: 26px;
  left: -6px;
  width: 11px;
  height: 11px;
  border: 2px solid var(--text);
  border-radius: 50%;
  background: var(--bg-sheet);
  content: '';
}

/* The knob sits on the lane from which the point is restored. */
.cursor.on-logs::after {
  top: 62px;
}

@container page (max-width: 700px) {
  .tick:nth-child(odd) > span,
  .now {
    display: none;
  }
}
</style>
