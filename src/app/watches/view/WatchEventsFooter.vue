<script setup lang="ts">
/** Says what the Watch events list does not show: the events that arrived during a pause, and what was dropped. */
import { TriangleAlert } from '@lucide/vue';
import { computed } from 'vue';
import { useText } from '../../shared/view/i18n/use-text.ts';
import type { WatchEventList } from './use-watch-events.ts';

const { list, unreported = '' } = defineProps<{
  list: WatchEventList;
  /** Says which changes cause no event, where no table of the watches does. */
  unreported?: string;
}>();
const { count } = useText();

const warning = computed(() => {
  const { dropped, skippedValues } = list.counts.value;
  return [
    unreported,
    list.state.value.pausedLog === null ? '' : count('watches.events.paused', list.unseenCount.value),
    dropped === 0 ? '' : count('watches.gap.dropped', dropped),
    skippedValues === 0 ? '' : count('watches.events.skippedValues', skippedValues),
  ]
    .filter((part) => part !== '')
    .join(' ');
});
</script>

<template>
  <p v-if="warning" class="events-footer numeric text-warning">
    <TriangleAlert :size="13" aria-hidden="true" />{{ warning }}
  </p>
</template>

<style scoped>
.events-footer {
  display: flex;
  flex: none;
  align-items: center;
  gap: 6px;
  min-height: 26px;
  padding: 2px var(--s-6);
  border-top: 1px solid var(--line);
  font-size: var(--text-xs);
  overflow-wrap: anywhere;
}

.events-footer svg {
  flex: none;
}
</style>
