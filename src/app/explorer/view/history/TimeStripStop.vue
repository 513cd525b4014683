<script setup lang="ts">
/** The button of a point on the time strip, or of a group of points. */
import { ChevronDown } from '@lucide/vue';
import type { StopText } from './point-text.ts';

/** @property isBase Whether the old values come from here. The user may have chosen a later time. */
defineProps<{ text: StopText; isChosen: boolean; isBase: boolean; isGroup?: boolean }>();
</script>

<template>
  <button
    type="button"
    class="stop"
    :class="{ chosen: isChosen, base: isBase }"
    :title="text.title"
    :aria-current="isChosen ? 'time' : undefined"
  >
    <component :is="text.icon" class="icon" :size="14" aria-hidden="true" />
    <span class="name truncate">{{ text.name }}</span>
    <span class="time numeric truncate">{{ text.time }}</span>
    <ChevronDown v-if="isGroup" class="icon" :size="12" aria-hidden="true" />
  </button>
</template>

<style scoped>
.stop {
  display: flex;
  align-items: center;
  gap: var(--s-1);
  min-width: 0;
  max-width: 260px;
  height: var(--control-small);
  padding: 0 var(--s-2);
  border: 1px solid var(--line-field);
  border-radius: var(--s-3);
  background: var(--bg-raised);
  font-size: var(--text-sm);
}

.stop:hover,
.base {
  border-color: var(--accent);
}

.chosen {
  border-color: var(--accent);
  background: var(--bg-selected);
}

.icon {
  flex: none;
  color: var(--text-muted);
}

:is(.chosen, .base) > .icon {
  color: var(--accent);
}

.name {
  font-weight: var(--weight-medium);
}

.time {
  color: var(--text-muted);
}
</style>
