<script setup lang="ts">
/** A list row for a job or a history operation, with its kind, path and time. The slot holds its state and counts. */
import { useFormat } from '../../i18n/use-format.ts';

const { share = null } = defineProps<{
  kind: string;
  location: string;
  atMs: number;
  nowMs: number;
  selected: boolean;
  undone?: boolean;
  /** The progress in percent, or null for no progress bar. */
  share?: number | null;
}>();
const { dateTime, shortTime } = useFormat();
</script>

<template>
  <button type="button" class="work" :class="{ selected, undone }" :aria-current="selected || undefined">
    <span class="line">
      <span class="kind">{{ kind }}</span>
      <span class="path mono truncate">{{ location }}</span>
    </span>
    <span class="line text-note">
      <slot />
      <span class="when numeric" :title="dateTime(atMs)">{{ shortTime(atMs, nowMs) }}</span>
    </span>
    <span v-if="share !== null" class="share" :style="{ width: `${share}%` }" />
  </button>
</template>

<style scoped>
.work {
  position: relative;
  display: flex;
  flex-direction: column;
  gap: 1px;
  width: 100%;
  padding: 6px var(--s-3);
  border-bottom: 1px solid var(--line);
}

.work:hover {
  background: var(--bg-hover);
}

.work.selected {
  background: var(--bg-selected);
}

.work:focus-visible {
  outline-offset: -2px;
}

.line {
  display: flex;
  align-items: baseline;
  gap: var(--s-2);
  min-width: 0;
}

.kind {
  flex: none;
  font-weight: var(--weight-medium);
}

.undone .kind {
  text-decoration: line-through;
}

.path {
  min-width: 0;
}

.when {
  flex: none;
  margin-inline-start: auto;
  color: var(--text-faint);
  font-size: var(--text-xs);
}

.share {
  position: absolute;
  bottom: 0;
  left: 0;
  height: 2px;
  background: var(--accent);
}
</style>
