<script setup lang="ts">
/** Narrows the rows that are there; it asks nobody. Escape empties it. */
import { Search } from '@lucide/vue';

const { label } = defineProps<{
  /** What is looked at, e.g. "Path, client or machine": spoken, and shown while it is empty. */
  label: string;
}>();
const model = defineModel<string>({ required: true });

function onEscape(event: KeyboardEvent): void {
  if (model.value === '') return;
  event.stopPropagation();
  model.value = '';
}
</script>

<template>
  <label class="filter">
    <Search :size="13" aria-hidden="true" />
    <input v-model="model" type="search" :aria-label="label" :placeholder="label" autocomplete="off" spellcheck="false" @keydown.esc="onEscape">
  </label>
</template>

<style scoped>
.filter {
  display: flex;
  flex: 0 1 190px;
  align-items: center;
  gap: 6px;
  height: var(--control-small);
  padding: 0 var(--s-2);
  border: 1px solid var(--line-field);
  border-radius: var(--radius-m);
  background: var(--bg-field);
  color: var(--text-muted);
}

.filter:focus-within {
  outline: 1px solid var(--focus);
  border-color: var(--focus);
}

input {
  flex: 1;
  min-width: 0;
  border: 0;
  background: none;
  color: var(--text);
  font-size: var(--text-sm);
}

input:focus-visible {
  outline: none;
}
</style>
