<script setup lang="ts">
/** What is lost, by name: the first of many. */
import { useText } from '../../i18n/use-text.ts';

const SHOWN_MAX = 6;

const { title, names, all } = defineProps<{
  title: string;
  /** As people see them. */
  names: readonly string[];
  /** How many there are, with those that have no name here. */
  all: number;
}>();
const { count } = useText();
</script>

<template>
  <section class="loss">
    <p>{{ title }}</p>
    <ul v-if="names.length > 0" class="mono selectable">
      <li v-for="name in names.slice(0, SHOWN_MAX)" :key="name" class="truncate" :title="name">{{ name }}</li>
    </ul>
    <p v-if="all > SHOWN_MAX" class="more">{{ count('common.andMore', all - SHOWN_MAX) }}</p>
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
  font-size: var(--text-sm);
  list-style: none;
}

.more {
  margin-top: var(--s-1);
  color: var(--text-muted);
  font-size: var(--text-sm);
}
</style>
