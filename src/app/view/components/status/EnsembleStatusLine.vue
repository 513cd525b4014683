<script setup lang="ts">
/** The ensemble status sentence of a connection. It is identical in Overview, Cluster, Health and the status bar. */
import { computed } from 'vue';
import { useEnsembleStatusStore } from '../../stores/status-store.ts';
import HealthSummaryLine from './HealthSummaryLine.vue';

const { connectionId } = defineProps<{
  connectionId: string;
  /** Shows only the sentence, in the colour of its severity, as in the status bar. */
  compact?: boolean | undefined;
}>();
const ensembleStatus = useEnsembleStatusStore();
const summary = computed(() => ensembleStatus.of(connectionId));
</script>

<template>
  <HealthSummaryLine v-if="summary" :view="summary" />
</template>
