<script setup lang="ts">
import type { Severity } from '#core/model/severity.ts';

/** A bar that visualizes the number next to it. It is hidden from screen readers, because the number says the same. */
defineProps<{
  /** The filled fraction of the bar, from 0 to 1. */
  share: number;
  variant?: 'accent' | Severity | null | undefined;
}>();
</script>

<template>
  <span class="share decoration" aria-hidden="true"
    ><span :class="variant" :style="{ width: `${Math.min(1, share || 0) * 100}%` }"
  /></span>
</template>

<style scoped>
.share {
  display: inline-flex;
  width: 44px;
  height: 4px;
  overflow: hidden;
  border-radius: 2px;
  background: var(--line);
  vertical-align: middle;
}

.share > span {
  background: var(--fill, var(--text-faint));
}

.accent {
  --fill: var(--accent);
}

.error {
  --fill: var(--danger);
}

.warning {
  --fill: var(--warning);
}
</style>
