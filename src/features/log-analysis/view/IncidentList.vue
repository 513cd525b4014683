<script setup lang="ts">
/** The incidents in time order, as a group of radio buttons. They are all visible, so that none is overlooked. */
import { onMounted, useId, useTemplateRef } from 'vue';
import { useText } from '#app/shared/view/i18n/use-text.ts';
import type { Incident } from '../contract/report.ts';
import { formatLogDateTime } from './time-range.ts';

defineProps<{ incidents: readonly Incident[]; omitted: number }>();
const selected = defineModel<number>({ required: true });
const { t, count, translateBackend } = useText();
const name = useId();
const list = useTemplateRef<HTMLElement>('list');

onMounted(() => list.value?.querySelector('.selected')?.scrollIntoView({ block: 'nearest' }));
</script>

<template>
  <div>
    <div ref="list" class="incidents" role="radiogroup" :aria-label="t('logAnalysis.incident')">
      <label
        v-for="({ start, title, impactText }, index) in incidents"
        :key="index"
        :class="{ selected: index === selected }"
      >
        <input v-model="selected" type="radio" :name="name" :value="index" />
        <span v-if="start !== null" class="text-note numeric">{{ formatLogDateTime(start) }}</span>
        <span class="title">{{ translateBackend(title) }}</span>
        <span class="text-note">{{ translateBackend(impactText) }}</span>
      </label>
    </div>
    <p v-if="omitted > 0" class="omitted text-note">{{ count('logAnalysis.omitted', omitted) }}</p>
  </div>
</template>

<style scoped>
.incidents {
  max-height: calc(6.5 * var(--row-list));
  overflow-y: auto;
  border: 1px solid var(--line);
  border-radius: var(--radius-l);
}

label {
  display: flex;
  align-items: center;
  gap: var(--s-3);
  min-height: var(--row-list);
  padding: var(--s-1) var(--s-3);
}

label + label {
  border-top: 1px solid var(--line);
}

.selected {
  background: var(--bg-selected);
}

input {
  flex: none;
  accent-color: var(--accent);
}

.title {
  flex: 1;
  overflow-wrap: anywhere;
}

.omitted {
  margin-top: var(--s-1);
}
</style>
