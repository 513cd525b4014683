<script setup lang="ts" generic="Value extends string">
/**
 * One connection setting, with its label on the left and a row of options. The slot holds the fields for the selected
 * option.
 */
import { RadioGroupItem, RadioGroupRoot } from 'reka-ui';

const { options } = defineProps<{
  label: string;
  options: readonly { readonly value: Value; readonly label: string }[];
}>();
const model = defineModel<Value>({ required: true });
</script>

<template>
  <section class="setting" :aria-label="label">
    <span class="label" aria-hidden="true">{{ label }}</span>
    <div class="stack gap-3">
      <RadioGroupRoot v-model="model" class="choices" orientation="horizontal" :aria-label="label">
        <RadioGroupItem v-for="option in options" :key="option.value" class="choice" :value="option.value">{{
          option.label
        }}</RadioGroupItem>
      </RadioGroupRoot>
      <slot />
    </div>
  </section>
</template>

<style scoped>
.setting {
  display: grid;
  grid-template-columns: 112px minmax(0, 1fr);
  gap: var(--s-2);
  padding-top: var(--s-3);
  border-top: 1px solid var(--line);
}

.label {
  line-height: var(--control);
}

.choices {
  display: flex;
  align-self: flex-start;
  height: var(--control);
  border: 1px solid var(--line-field);
  border-radius: var(--radius-m);
  background: var(--bg-field);
}

.choice {
  padding: 0 var(--s-3);
  border-inline-start: 1px solid var(--line);
  color: var(--text-muted);
  line-height: 26px;
}

.choice:first-child {
  border-inline-start: 0;
  border-start-start-radius: var(--radius-m);
  border-end-start-radius: var(--radius-m);
}

.choice:last-child {
  border-start-end-radius: var(--radius-m);
  border-end-end-radius: var(--radius-m);
}

.choice:hover {
  color: var(--text);
}

.choice[data-state='checked'] {
  background: var(--accent-soft);
  color: var(--text);
  font-weight: var(--weight-medium);
}
</style>
