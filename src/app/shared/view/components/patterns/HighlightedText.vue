<script setup lang="ts">
/** A line of text with one highlighted part: a search match, removed or inserted text, or changed ACL entries. */
import type { Excerpt } from '#core/values/excerpt.ts';

defineProps<{ text: Excerpt; variant: 'found' | 'goes' | 'comes' | 'widens' | 'neutral' }>();
</script>

<template>
  <span class="marked mono truncate" :title="text.before + text.match + text.after"
    >{{ text.before }}<mark v-if="text.match" :class="variant">{{ text.match }}</mark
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
}

.found {
  background: var(--accent-soft);
  color: var(--accent);
}

.goes {
  background: var(--danger-soft);
  color: var(--danger);
}

.comes {
  background: var(--success-soft);
  color: var(--success);
}

.widens {
  background: var(--warning-soft);
  color: var(--warning);
}

.neutral {
  background: none;
  color: var(--text);
}
</style>
