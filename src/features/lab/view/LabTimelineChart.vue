<script setup lang="ts">
/**
 * Draws the Lab timeline with one lane for each server and client. It scrolls to the selected mark, or else to the
 * newest one.
 */
import { computed, onMounted, ref, useTemplateRef, watch } from 'vue';
import type { LabServerState } from '../contract.ts';
import { isServerLane, type TimelineLayout, type PositionedTimelineMark } from '../core/timeline/layout.ts';
import { OTHER_CLIENTS_LANE, type TimelineMark } from '../core/timeline/marks.ts';
import { useFormat } from '#app/shared/view/i18n/use-format.ts';
import { useText } from '#app/shared/view/i18n/use-text.ts';
import { formatLabServerRole } from './role-text.ts';

const TOP_MARGIN_PX = 32;
const SERVER_LANE_PX = 37;
const CLIENT_LANE_PX = 26;
/** The width of the area at the left edge in which the drawing fades out. */
const FADE_WIDTH_PX = 14;
const LEGEND_STROKES = ['PROPOSAL', 'ACK', 'COMMIT', 'NOTIFICATION', 'message'] as const;
const { layout, lanes, selected, deciding, servers } = defineProps<{
  layout: TimelineLayout;
  lanes: readonly string[];
  selected: TimelineMark | undefined;
  /** The event on the timeline that the chart scrolls to while the user has not selected one. */
  deciding: TimelineMark | undefined;
  legend: boolean;
  /** The states of the servers at the time of the selected event. If no event is selected, their current states. */
  servers: readonly Pick<LabServerState, 'id' | 'state' | 'role'>[];
}>();
const emit = defineEmits<{ choose: [mark: TimelineMark] }>();
const { t } = useText();
const { time, duration } = useFormat();
const scroller = useTemplateRef<HTMLElement>('scroller');

const getYBelowLanes = (above: readonly string[]): number =>
  above.reduce((y, lane) => y + (isServerLane(lane) ? SERVER_LANE_PX : CLIENT_LANE_PX), TOP_MARGIN_PX);
const getLaneY = (lane: string): number => getYBelowLanes(lanes.slice(0, lanes.indexOf(lane)));
const height = computed(() => getYBelowLanes(lanes) + 6);
const getLaneLabel = (lane: string): string =>
  isServerLane(lane) ? t('lab.server', { id: lane }) : lane === OTHER_CLIENTS_LANE ? t('lab.others') : lane;
const formatTick = (at: number): string => `${time(at)}.${String(Math.floor(at % 1_000)).padStart(3, '0')}`;
const roles = computed(() => servers.filter(({ id }) => lanes.includes(String(id))));
const scrollOffset = ref(0);
/** Labels that are partly scrolled out of view are hidden, because a truncated word could be misread. */
const isFullyVisible = (x: number): boolean => x >= scrollOffset.value + FADE_WIDTH_PX;

/**
 * Returns the y position of an event's label. The label is placed above or below the lane, on the side where the
 * event's arrow does not cross it.
 */
function getLabelY({ mark: { event, to = '' }, labelLane: lane }: PositionedTimelineMark): number {
  if (lane === '') return 12;
  return getLaneY(lane) + (isServerLane(lane) && !(event.kind === 'sent' && getLaneY(to) < getLaneY(lane)) ? -8 : 14);
}

function buildMarkPath({ mark: { event, lane, to }, x, endX }: PositionedTimelineMark): string {
  const y = getLaneY(lane);
  if (lane === '') return `M${x - 3} 2V${height.value - 16}`;
  if (event.kind === 'logged') return `M${x - 3} ${y}a3 3 0 1 0 6 0a3 3 0 1 0 -6 0`;
  if (to === undefined) return event.kind === 'quorum' ? `M${x} ${y - 6}v12` : `M${x - 3} ${y}l3 -3l3 3l-3 3z`;
  if (event.kind === 'sent' && endX === null)
    return `M${x} ${y}l6 ${Math.sign(getLaneY(to) - y) * 20}m-3 -3l6 6m0 -6l-6 6`;
  const tipX = endX ?? x;
  const tipY = getLaneY(to);
  const angle = Math.atan2(y - tipY, x - tipX);
  return `M${x} ${y}L${tipX} ${tipY}${[-0.4, 0.4].map((turn) => `M${tipX} ${tipY}l${7 * Math.cos(angle + turn)} ${7 * Math.sin(angle + turn)}`).join('')}`;
}

const classOf = ({ event, arrival }: TimelineMark): string[] =>
  event.kind === 'sent' ? [event.packet, arrival === undefined ? 'lost' : ''] : [event.kind];

function scrollToFocusedMark(): void {
  const x = layout.placed.find(({ mark }) => mark === (selected ?? deciding))?.x ?? layout.width;
  scroller.value?.scrollTo({ left: x - scroller.value.clientWidth / 2 });
}
onMounted(scrollToFocusedMark);
watch([() => selected ?? deciding, () => layout.width], scrollToFocusedMark, { flush: 'post' });
</script>

<template>
  <div v-if="legend" class="legend">
    <span v-for="stroke in LEGEND_STROKES" :key="stroke"
      ><svg width="20" height="8" :class="stroke" aria-hidden="true"><path d="M0 4h16" /></svg
      >{{ t(`lab.${stroke}`) }}</span
    >
    <span>{{ t('lab.logged') }}</span>
    <span>{{ t('lab.event') }}</span>
    <span>{{ t('lab.lost') }}</span>
  </div>
  <div class="chart">
    <svg class="names" width="80" :height="height" aria-hidden="true">
      <text v-for="lane in lanes" :key="lane" :y="getLaneY(lane) + 4">{{ getLaneLabel(lane) }}</text>
      <text
        v-for="server in roles"
        :key="server.id"
        class="role"
        :class="server.state === 'running' ? server.role : 'down'"
        :y="getLaneY(String(server.id)) + 17"
      >
        {{ formatLabServerRole(server) }}
      </text>
    </svg>
    <div
      ref="scroller"
      class="scroller"
      tabindex="0"
      role="img"
      :aria-label="t('lab.lanes')"
      @scroll="scrollOffset = scroller?.scrollLeft ?? 0"
    >
      <svg :width="layout.width" :height="height">
        <line v-for="lane in lanes" :key="lane" x2="100%" :y1="getLaneY(lane)" :y2="getLaneY(lane)" />
        <g v-for="{ x, ms } in layout.gaps" :key="x" class="axis">
          <rect :x="x - 6" y="18" width="12" :height="height - 36" />
          <text v-if="isFullyVisible(x - 24)" :x="x" y="12" text-anchor="middle">{{ duration(ms) }}</text>
        </g>
        <text
          v-for="{ x, at } in layout.ticks.filter((tick) => isFullyVisible(tick.x))"
          :key="x"
          class="axis"
          :x="x"
          :y="height - 4"
        >
          {{ formatTick(at) }}
        </text>
        <g
          v-for="each in layout.placed"
          :key="each.mark.event.seq"
          class="mark"
          :class="[classOf(each.mark), { selected: each.mark === selected }]"
          @click="emit('choose', each.mark)"
        >
          <path class="target" :d="buildMarkPath(each)" />
          <path :d="buildMarkPath(each)" />
        </g>
        <template v-for="each in layout.placed" :key="each.mark.event.seq">
          <text
            v-if="each.label && isFullyVisible(each.x)"
            :x="each.x"
            :y="getLabelY(each)"
            @click="emit('choose', each.mark)"
          >
            {{ each.label }}
          </text>
        </template>
      </svg>
    </div>
  </div>
</template>

<style scoped>
.legend {
  display: flex;
  flex-wrap: wrap;
  gap: 0 var(--s-2);
  color: var(--text-muted);
  font-size: var(--text-xs);
}

.legend span {
  display: flex;
  align-items: center;
}

.chart {
  display: flex;
  margin-bottom: var(--s-2);
  font-size: var(--text-xs);
}

.names {
  font-size: var(--text-sm);
}

.role {
  color: var(--text-muted);
  font-size: var(--text-xs);
}

.scroller {
  flex: 1;
  overflow-x: auto;
}

.scroller:not(:focus-visible) {
  mask-image: linear-gradient(to right, transparent, currentcolor 14px);
}

.scroller svg {
  min-width: 100%;
  max-width: none;
}

line {
  stroke: var(--line-strong);
}

rect {
  fill: var(--bg-sheet);
}

path {
  fill: none;
  stroke: currentcolor;
}

text {
  fill: currentcolor;
  stroke: var(--bg-sheet);
  stroke-width: 5;
  stroke-linejoin: round;
  paint-order: stroke;
}

.mark {
  cursor: pointer;
}

path[d$='z'] {
  fill: currentcolor;
}

.message {
  color: var(--text);
}

.axis,
.ACK,
.logged,
.NOTIFICATION {
  color: var(--text-faint);
}

.leader,
.PROPOSAL,
.COMMIT,
.INFORM {
  color: var(--accent);
}

.COMMIT,
.INFORM,
.quorum {
  stroke-width: 2.5;
}

.NOTIFICATION,
.action {
  stroke-dasharray: 3 2;
}

.down,
.lost,
.crashed,
.ended,
.expired {
  color: var(--danger);
}

.target {
  stroke: var(--accent);
  stroke-width: 10;
  stroke-dasharray: none;
  opacity: 0;
}

.selected .target,
.mark:hover .target {
  opacity: 0.3;
}
</style>
