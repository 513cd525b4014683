<script setup lang="ts">
/** Shows what is known about a subtree's past, from the oldest point to now, and the period that is being compared. */
import { useElementSize } from '@vueuse/core';
import { computed, useTemplateRef } from 'vue';
import type { HistoryPoint } from '#app/history/contract/points.ts';
import DropdownMenu from '#app/shared/view/components/base/DropdownMenu.vue';
import type { MenuItem } from '#app/shared/view/components/base/menu-item.ts';
import { useText } from '#app/shared/view/i18n/use-text.ts';
import { describeStop, formatPoint, POINT_ICONS } from './point-text.ts';
import { groupPoints, listSegments } from './strip-layout.ts';
import TimeStripStop from './TimeStripStop.vue';

/** The room of a stop with its line, and of the label at the end. */
const STOP_PX = 170;
const END_PX = 50;

const { points, chosenMs, chosenId, baseId } = defineProps<{
  points: readonly HistoryPoint[];
  /** Whether every source could be read, so that an empty strip means that nothing is known. */
  isComplete: boolean;
  chosenMs: number | null;
  chosenId: string | undefined;
  baseId: string | undefined;
}>();
const emit = defineEmits<{ choose: [point: HistoryPoint] }>();
const { t } = useText();
const { width } = useElementSize(useTemplateRef<HTMLElement>('strip'));
/** A hidden strip has no width, and keeps its stops. */
const maxStops = computed<number>((previous = 1) =>
  width.value === 0 ? previous : Math.max(1, Math.floor((width.value - END_PX) / STOP_PX)),
);

const stops = computed(() => {
  const nowMs = Date.now();
  const groups = groupPoints(points, maxStops.value, nowMs);
  return listSegments(groups, chosenMs, nowMs).map((segment, at) => {
    const group = groups[at] ?? [];
    const has = (id: string | undefined): boolean => group.some((point) => point.id === id);
    const button = group.length > 0 && {
      text: describeStop(group, nowMs),
      isChosen: has(chosenId),
      isBase: has(baseId),
    };
    return { ...segment, group, button };
  });
});

const listMenu = (group: readonly HistoryPoint[]): MenuItem[] =>
  group.toReversed().map((point) => ({
    id: point.id,
    icon: POINT_ICONS[point.kind],
    label: formatPoint(point),
    checked: point.id === chosenId || undefined,
    run: () => emit('choose', point),
  }));
</script>

<template>
  <div ref="strip" class="time-strip" role="group" :aria-label="t('timeline.strip.label')">
    <span v-if="points.length === 0 && isComplete" class="none text-note truncate">{{ t('timeline.strip.none') }}</span>
    <template v-for="({ loggedShare, chosenShare, group, button }, at) in stops" :key="group[0]?.id ?? ''">
      <span class="segment" :class="{ first: at === 0 && group.length > 0 }">
        <span v-if="loggedShare > 0" class="logged" :style="{ width: `${loggedShare * 100}%` }" />
        <span
          v-if="chosenShare < 1"
          class="period"
          :class="{ begins: chosenShare > 0 }"
          :style="{ left: `${chosenShare * 100}%` }"
        />
      </span>
      <DropdownMenu v-if="button && group.length > 1" :items="() => listMenu(group)">
        <TimeStripStop v-bind="button" is-group />
      </DropdownMenu>
      <TimeStripStop v-else-if="button" v-bind="button" @click="emit('choose', group[0]!)" />
    </template>
    <span class="now text-note">{{ t('changesSince.now') }}</span>
  </div>
</template>

<style scoped>
.time-strip {
  display: flex;
  align-items: center;
  height: var(--control);
}

.none {
  padding-inline-end: var(--s-2);
}

.segment {
  position: relative;
  flex: 1 0 var(--s-3);
  height: 1px;
  background: var(--line-field);
}

.first {
  flex: 0 0 var(--s-5);
}

.logged {
  position: absolute;
  inset: -4px auto -4px 0;
  background: var(--bg-press);
}

.period {
  position: absolute;
  inset: -1px 0;
  background: var(--accent);
}

.begins::before {
  position: absolute;
  inset: -5px auto -5px -1px;
  width: 3px;
  border-radius: var(--radius-s);
  background: var(--accent);
  content: '';
}

.now {
  display: flex;
  flex: none;
  align-items: center;
  gap: var(--s-1);
}

.now::before {
  width: 9px;
  height: 9px;
  border-radius: 50%;
  background: var(--accent);
  content: '';
}
</style>
