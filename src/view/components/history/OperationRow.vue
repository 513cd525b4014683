<script setup lang="ts">
/** One operation in the list of History. */
import { useFormat } from '../../i18n/use-format.ts';
import { useText } from '../../i18n/use-text.ts';
import { useAppStore } from '../../stores/app.ts';
import type { HistoryOperation } from '../../stores/history.ts';
import { kindOf, placeOf } from './operation-words.ts';

const { operation, chosen } = defineProps<{ operation: HistoryOperation; chosen: boolean }>();
const { t, count } = useText();
const { dateTime, shortTime } = useFormat();
const app = useAppStore();
</script>

<template>
  <button type="button" class="operation" :class="{ chosen, undone: operation.state === 'undone' }" :aria-current="chosen || undefined">
    <span class="line">
      <span class="kind">{{ t(`history.kinds.${kindOf(operation)}`) }}</span>
      <span class="path mono truncate">{{ placeOf(operation) }}</span>
    </span>
    <span class="line small">
      <span class="ensemble truncate">{{ operation.ensemble }}</span>
      <span class="numeric nodes">{{ count('history.nodes', operation.nodes) }}</span>
      <span v-if="operation.state !== 'done'" class="state truncate" :title="t(`history.states.${operation.state}`)">{{ t(`history.statesShort.${operation.state}`) }}</span>
      <span class="when numeric" :title="dateTime(operation.atMs)">{{ shortTime(operation.atMs, app.nowMs) }}</span>
    </span>
  </button>
</template>

<style scoped>
.operation {
  display: flex;
  flex-direction: column;
  gap: 1px;
  width: 100%;
  padding: 6px var(--s-3);
  border-bottom: 1px solid var(--line);
  text-align: start;
}

.operation:hover {
  background: var(--bg-hover);
}

.operation.chosen {
  background: var(--bg-selected);
}

.operation:focus-visible {
  outline-offset: -2px;
}

.line {
  display: flex;
  align-items: baseline;
  gap: var(--s-2);
  min-width: 0;
}

.kind {
  flex: none;
  font-weight: var(--weight-medium);
}

.undone .kind {
  text-decoration: line-through;
}

.path {
  min-width: 0;
}

.small {
  color: var(--text-muted);
  font-size: var(--text-sm);
}

/* Gives way first. */
.ensemble {
  flex-shrink: 1000;
  min-width: 24px;
}

.nodes {
  flex: none;
}

.state {
  min-width: 0;
  color: var(--warning);
}

.when {
  flex: none;
  margin-inline-start: auto;
  color: var(--text-faint);
  font-size: var(--text-xs);
}
</style>
