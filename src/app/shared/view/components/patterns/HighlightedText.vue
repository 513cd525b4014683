<script setup lang="ts">
/** A line of text with a highlighted search match. */
import type { Excerpt } from '#core/values/excerpt.ts';

defineProps<{ text: Excerpt }>();
</script>

<template>
  <span class="marked mono truncate" :title="text.before + text.match + text.after"
    >{{ text.before }}<mark v-if="text.match">{{ text.match }}</mark
    >{{ text.after }}</span
  >
</template>

<style scoped>
.marked {
  color: var(--text-muted);
  white-space: pre;
}

mark {
  border-radius: var(--radius-s);
  font-weight: var(--weight-strong);
  background: var(--accent-soft);
  color: var(--accent);
}
</style>
