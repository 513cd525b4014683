<script setup lang="ts">
/** Warns in a preview if the operation will not fit in the undo history, or will push out earlier operations. */
import { onWatcherCleanup, shallowRef, watch } from 'vue';
import { useText } from '../../shared/view/i18n/use-text.ts';
import { useHistoryStore, type HistoryForecast } from './stores/history.ts';

const { bytes, undoes = undefined } = defineProps<{
  /** The result of `estimateUndoBytes`. */
  bytes: number;
  /** For an undo, the operation that it reverts. */
  undoes?: string | undefined;
}>();
const { translateBackend } = useText();
const history = useHistoryStore();
const warnings = shallowRef<HistoryForecast>([]);

async function load(): Promise<void> {
  const controller = new AbortController();
  onWatcherCleanup(() => controller.abort());
  // If the history is unreadable, the write itself fails and reports the reason.
  const result = await history.forecast(bytes, undoes).catch(() => []);
  if (!controller.signal.aborted) warnings.value = result;
}
watch([() => bytes, () => undoes, () => history.version], () => void load(), { immediate: true });
</script>

<template>
  <p v-for="warning in warnings" :key="warning.key" class="warning selectable" role="alert">
    {{ translateBackend(warning) }}
  </p>
</template>

<style scoped>
.warning {
  margin-top: var(--s-1);
  color: var(--warning);
  overflow-wrap: anywhere;
}
</style>
