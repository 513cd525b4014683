<script setup lang="ts">
/** Lists the first few items that would be lost, followed by the number of remaining items. */
import { useText } from '#app/shared/view/i18n/use-text.ts';

const MAX_SHOWN_NAMES = 6;

const { title, names, all } = defineProps<{
  title: string;
  /** The names, already formatted for display. */
  names: readonly string[];
  /** The total number of items, including those that are not in `names`. */
  all: number;
}>();
const { count } = useText();
</script>

<template>
  <section class="loss">
    <p>{{ title }}</p>
    <ul v-if="names.length > 0" class="mono selectable">
      <li v-for="name in names.slice(0, MAX_SHOWN_NAMES)" :key="name" class="truncate" :title="name">{{ name }}</li>
    </ul>
    <p v-if="all > MAX_SHOWN_NAMES" class="more">{{ count('common.andMore', all - MAX_SHOWN_NAMES) }}</p>
  </section>
</template>

<style scoped>
.loss {
  margin-top: var(--s-3);
}

ul {
  margin-top: var(--s-1);
  padding: var(--s-1) var(--s-2);
  border-radius: var(--radius-m);
  background: var(--bg-sunken);
}

.more {
  margin-top: var(--s-1);
  color: var(--text-muted);
  font-size: var(--text-sm);
}
</style>
