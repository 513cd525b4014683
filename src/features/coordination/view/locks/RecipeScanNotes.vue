<script setup lang="ts">
/** Says why the list of locks or services is incomplete, and why the last scan failed. */
import { computed } from 'vue';
import { useText } from '#app/shared/view/i18n/use-text.ts';
import ErrorNote from '#app/shared/view/components/base/ErrorNote.vue';
import IncompleteNote from '#app/shared/view/components/patterns/IncompleteNote.vue';
import { useCoordinationStore } from '../store.ts';

const { connectionId } = defineProps<{ connectionId: string }>();
const { t } = useText();
const store = useCoordinationStore();
const state = computed(() => store.of(connectionId));
const text = computed(() => {
  const { coverage, incomplete = [] } = state.value.report ?? {};
  if (coverage === 'ephemerals') return t('coordination.locks.allEphemerals');
  return incomplete.some(({ kind }) => kind === 'scope') ? t('coordination.locks.tooLarge') : undefined;
});
</script>

<template>
  <ErrorNote v-if="state.searchFailure" :failure="state.searchFailure" :title="t('coordination.locks.scanFailed')" />
  <IncompleteNote v-if="state.report && !state.search" :reasons="state.report.incomplete" :text="text" />
</template>
