<script setup lang="ts">
/** One operation in the history list. */
import { formatPathsInText } from '#core/values/readable-names.ts';
import { useText } from '../../shared/view/i18n/use-text.ts';
import { useAppStore } from '../../shared/view/stores/app.ts';
import type { HistoryOperation } from '../../history/view/stores/history.ts';
import ActivityRow from '../../shared/view/components/base/ActivityRow.vue';
import { formatOperationName, formatOperationPath } from '../../history/view/operation-text.ts';

const { operation, selected } = defineProps<{ operation: HistoryOperation; selected: boolean }>();
const { t, count } = useText();
const app = useAppStore();
</script>

<template>
  <ActivityRow
    :kind="formatOperationName(operation)"
    :location="formatPathsInText(formatOperationPath(operation))"
    :at-ms="operation.atMs"
    :now-ms="app.nowMs"
    :selected="selected"
    :undone="operation.state === 'undone'"
  >
    <span class="numeric nodes">{{ count('history.nodes', operation.nodes) }}</span>
    <span v-if="operation.state !== 'done'" class="state truncate" :title="t(`history.states.${operation.state}`)">{{
      t(`history.states.${operation.state}`)
    }}</span>
  </ActivityRow>
</template>

<style scoped>
.nodes {
  flex: none;
}

.state {
  min-width: 0;
  color: var(--warning);
}
</style>
