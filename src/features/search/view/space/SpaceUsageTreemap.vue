<script setup lang="ts">
/**
 * Shows the parts of a subtree as a treemap. A click selects a tile and a double click drills down. The table below
 * offers the same actions by keyboard.
 */
import { useResizeObserver } from '@vueuse/core';
import { computed, ref, useTemplateRef } from 'vue';
import NodeName from '#app/shared/view/components/base/NodeName.vue';
import { formatZnodeLabel } from '#core/values/readable-names.ts';
import type { SubtreeSize } from '../../contract.ts';
import { isInSubtree } from '#core/model/znode-path.ts';
import { useFormat } from '#app/shared/view/i18n/use-format.ts';
import { useText } from '#app/shared/view/i18n/use-text.ts';
import type { SubtreeSizeMetric, NodeNearSizeLimit } from './space-rows.ts';
import { layOutTreemap } from './treemap-layout.ts';

const HEIGHT_PX = 260;
/**
 * The minimum size of a tile, as a fraction of the whole. Smaller parts would be hard to click, so they are merged into
 * one tile.
 */
const MIN_TILE_SHARE = 0.002;

const { whole, parts, by, near } = defineProps<{
  whole: SubtreeSize;
  parts: readonly SubtreeSize[];
  by: SubtreeSizeMetric;
  near: readonly NodeNearSizeLimit[];
}>();
const selected = defineModel<string | null>('selected', { required: true });
const emit = defineEmits<{ enter: [path: string] }>();
const { t } = useText();
const { bytes, number } = useFormat();
const map = useTemplateRef<HTMLElement>('map');
const width = ref<number>(800);
useResizeObserver(map, ([entry]) => (width.value = entry?.contentRect.width || width.value));

const toRelativePath = (path: string): string => path.slice(whole.path.length).replace(/^\//, '');
const tiles = computed(() => {
  const large = parts
    .filter((part) => part[by] > whole[by] * MIN_TILE_SHARE)
    .map(({ path, [by]: size }) => ({ path, size }));
  const rest = large.reduce((remaining, { size }) => remaining - size, whole[by] - (by === 'nodes' ? 1 : 0));
  const all = [...large, ...(rest > 0 ? [{ path: null, size: rest }] : [])].sort((a, b) => b.size - a.size);
  return layOutTreemap(
    all.map(({ size }) => size),
    { x: 0, y: 0, width: width.value, height: HEIGHT_PX },
  ).map((box, at) => {
    const { path, size } = all[at] as (typeof all)[number];
    return {
      path,
      name: path === null ? t('search.space.rest') : formatZnodeLabel(toRelativePath(path)),
      size: by === 'bytes' ? bytes(size) : number(size),
      variant: path === null ? 'rest' : near.find((each) => isInSubtree(each.path, path))?.severity,
      named: box.width > 48 && box.height > 40,
      style: { left: `${box.x}px`, top: `${box.y}px`, width: `${box.width}px`, height: `${box.height}px` },
    };
  });
});
const names = computed(() => tiles.value.flatMap(({ path, named }) => (named && path ? toRelativePath(path) : [])));
</script>

<template>
  <div ref="map" class="map" role="img" :aria-label="t('search.space.map')" :style="{ height: `${HEIGHT_PX}px` }">
    <div
      v-for="tile in tiles"
      :key="tile.path ?? ''"
      class="tile"
      :class="[tile.variant, { selected: tile.path !== null && tile.path === selected }]"
      :style="tile.style"
      :title="`${tile.name}\n${tile.size}`"
      @click="selected = tile.path"
      @dblclick="tile.path !== null && emit('enter', tile.path)"
    >
      <template v-if="tile.named">
        <NodeName v-if="tile.path" :name="toRelativePath(tile.path)" :neighbours="names" />
        <p v-else class="truncate">{{ tile.name }}</p>
        <p class="size numeric truncate">{{ tile.size }}</p>
      </template>
    </div>
  </div>
</template>

<style scoped>
.map {
  position: relative;
  overflow: hidden;
}

.tile {
  position: absolute;
  overflow: hidden;
  border: 1px solid var(--bg-sheet);
  border-radius: var(--radius-s);
  background: var(--bg-selected-idle);
}

.rest {
  background: var(--bg-hover);
}

.selected {
  background: var(--bg-selected);
  box-shadow: inset 0 0 0 1px var(--accent);
}

p,
.node-name {
  padding: var(--s-1) 6px 0;
}

.size {
  padding-top: 0;
  color: var(--text-muted);
  font-size: var(--text-xs);
}

.error::after,
.warning::after {
  position: absolute;
  inset: 0 0 auto auto;
  border-top: 12px solid var(--warning);
  border-left: 12px solid transparent;
  content: '';
}

.error::after {
  border-top-color: var(--danger);
}
</style>
