<script setup lang="ts" generic="Value extends string">
/** A compact toolbar control that switches between two or three modes. Its label is for screen readers only. */
import { RadioGroupItem, RadioGroupRoot } from 'reka-ui';

defineProps<{
  label: string;
  options: readonly { readonly value: Value; readonly label: string; readonly title?: string }[];
}>();
const model = defineModel<Value>({ required: true });
</script>

<template>
  <RadioGroupRoot v-model="model" class="switch" orientation="horizontal" :aria-label="label">
    <RadioGroupItem
      v-for="option in options"
      :key="option.value"
      class="side"
      :value="option.value"
      :title="option.title"
      >{{ option.label }}</RadioGroupItem
    >
  </RadioGroupRoot>
</template>

<style scoped>
.switch {
  display: flex;
  flex: none;
  flex-wrap: wrap;
  width: fit-content;
  max-width: 100%;
  min-height: var(--control-small);
  overflow: hidden;
  border: 1px solid var(--line-field);
  border-radius: var(--radius-m);
  background: var(--bg-field);
}

.side {
  padding: 0 var(--s-2);
  color: var(--text-muted);
  font-size: var(--text-sm);
  line-height: 22px;
  white-space: nowrap;
  outline-offset: -2px;
}

.side[data-state='checked'] {
  background: var(--accent-soft);
  color: var(--text);
  font-weight: var(--weight-medium);
}
</style>
