<script setup lang="ts">
/** A row in one of the Overview's lists. Clicking it opens the related znode or view. */
import { escapeForDisplay } from '../../../core/model/display-escape.ts';

const { path = null, fresh = false } = defineProps<{
  path?: string | null;
  /** Whether the row is new. A new row flashes once. */
  fresh?: boolean | undefined;
}>();
const emit = defineEmits<{ open: [] }>();
</script>

<template>
  <li>
    <button type="button" :class="['line', { fresh }]" @click="emit('open')">
      <slot />
      <span v-if="path" class="mono truncate at">{{ escapeForDisplay(path) }}</span>
    </button>
  </li>
</template>

<style scoped>
li {
  border-bottom: 1px solid var(--line);
}

/* The row extends past the text on both sides, so that the hover background has some padding. */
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
