<script setup lang="ts">
/**
 * The purely visual checkbox of a selectable row. The row itself exposes the selection to screen readers and handles
 * the keys.
 */
import { Check, Minus } from '@lucide/vue';
import type { SelectionState } from './use-row-selection.ts';

const { state } = defineProps<{ state: SelectionState | undefined }>();
</script>

<template>
  <span v-if="state" class="box" :class="{ ticked: state !== 'none' }" aria-hidden="true">
    <component :is="state === 'some' ? Minus : Check" v-if="state !== 'none'" :size="11" :stroke-width="3" />
  </span>
</template>

<style scoped>
.box {
  display: flex;
  flex: none;
  align-items: center;
  justify-content: center;
  width: 14px;
  height: 14px;
  border: 1px solid var(--line-field);
  border-radius: var(--radius-s);
  background: var(--bg-field);
}

.ticked {
  border-color: var(--accent);
  background: var(--accent);
  color: var(--text-on-accent);
}
</style>
