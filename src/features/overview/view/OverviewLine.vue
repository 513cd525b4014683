<script setup lang="ts">
/** One thing of the overview, which leads to its node. */
import { visible } from '../../../core/model/visible-text.ts';

const { path = null, fresh = false } = defineProps<{
  path?: string | null;
  /** It has just come: it flashes once. */
  fresh?: boolean | undefined;
}>();
const emit = defineEmits<{ open: [] }>();
</script>

<template>
  <li>
    <button type="button" :class="['line', { fresh }]" @click="emit('open')">
      <slot />
      <span v-if="path" class="mono truncate at">{{ visible(path) }}</span>
    </button>
  </li>
</template>

<style scoped>
li {
  border-bottom: 1px solid var(--line);
}

/* Reaches past the text on both sides, so that the pointer's mark does not touch the letters. */
.line {
  display: flex;
  align-items: baseline;
  gap: var(--s-3);
  width: calc(100% + 16px);
  height: var(--row-list);
  margin: 0 -8px;
  padding: 0 8px;
  border-radius: var(--radius-s);
  line-height: var(--row-list);
}

.fresh {
  animation: flash 800ms ease-out;
}

@keyframes flash {
  from {
    background: color-mix(in oklab, var(--changed) 24%, transparent);
  }
}

.line:hover {
  background: var(--bg-hover);
}

.at {
  flex: 0 1 auto;
  max-width: 40%;
  color: var(--text-muted);
}
</style>
