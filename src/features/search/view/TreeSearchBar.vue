<script setup lang="ts">
/** Offers to search the whole tree for the text in the tree's filter, and expands the tree to the matches. */
import { Search } from '@lucide/vue';
import { computed, onScopeDispose, watch } from 'vue';
import Button from '#app/shared/view/components/base/Button.vue';
import ErrorNote from '#app/shared/view/components/base/ErrorNote.vue';
import { useText } from '#app/shared/view/i18n/use-text.ts';
import { formatScanProgress } from './scan-progress-text.ts';
import { useSearchStore } from './store.ts';
import { TreeSearch } from './tree-search.ts';

const { connectionId, query, isRequested } = defineProps<{
  connectionId: string;
  query: string;
  isRequested: boolean;
}>();
const { t, count } = useText();
const store = useSearchStore();
const search = new TreeSearch(connectionId, store.of(connectionId).search.walk.state.pace);
const { scan, result } = search;

const summary = computed(() => {
  const { unreadable } = scan.state.counts;
  if (result.value.isIncomplete) return t('search.tree.incomplete');
  return [
    count('search.found', result.value.found),
    formatScanProgress(scan.state),
    ...(unreadable > 0 ? [count('search.walk.unreadable', unreadable)] : []),
  ].join(' · ');
});
/** One button keeps the keyboard focus through all phases. */
const action = computed(() => {
  if (scan.isActive) return { label: t('search.walk.stop'), run: () => scan.stop() };
  if (scan.state.phase === 'idle') return { label: t('search.tree.start'), run: () => search.run(query) };
  return result.value.isIncomplete
    ? { label: t('search.tree.showAll'), run: () => store.showSearch(connectionId, result.value.filter, 'run') }
    : { label: t('search.again'), run: () => search.run(query) };
});

watch(
  () => [query, isRequested] as const,
  () => (isRequested ? void search.run(query) : scan.stop('idle')),
  { immediate: true },
);
onScopeDispose(() => scan.stop());
</script>

<template>
  <div class="tree-search hstack wrap">
    <ErrorNote
      v-if="scan.state.phase === 'failed' && scan.state.failure"
      compact
      :failure="scan.state.failure"
      :title="t('search.failed')"
    />
    <span v-else-if="scan.state.phase !== 'idle'" class="summary" role="status" :aria-busy="scan.isActive">{{
      summary
    }}</span>
    <Button size="small" :icon="scan.state.phase === 'idle' ? Search : undefined" @click="action.run">{{
      action.label
    }}</Button>
  </div>
</template>

<style scoped>
.tree-search {
  flex: none;
  padding: 0 var(--s-2) 6px;
}

.summary {
  flex: 1 1 120px;
  color: var(--text-muted);
  font-size: var(--text-xs);
}
</style>
