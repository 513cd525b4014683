<script setup lang="ts">
/**
 * The ensemble status sentence of a connection, which is identical in Overview, Cluster, Health and the status bar. In
 * a view's header, the fault tolerance and the items of the default slot follow it.
 */
import { computed } from 'vue';
import { useText } from '#app/shared/view/i18n/use-text.ts';
import { useAppStore } from '#app/shared/view/stores/app.ts';
import { useEnsembleStatusStore } from '../stores/status-store.ts';
import ConfidenceBadge from '#app/shared/view/components/patterns/ConfidenceBadge.vue';
import HealthStatusIcon from './HealthStatusIcon.vue';
import { useHealthTextFormatter } from './use-health-text-formatter.ts';

const { connectionId, compact = false } = defineProps<{
  connectionId: string;
  /** Shows only the sentence, in the colour of its severity, as in the status bar. */
  compact?: boolean | undefined;
}>();
const { t } = useText();
const { formatSentence, formatDetails, formatFull } = useHealthTextFormatter();
const app = useAppStore();
const ensembleStatus = useEnsembleStatusStore();
const summary = computed(() => ensembleStatus.of(connectionId));
const unknownText = computed(() => t(app.link.kind === 'open' ? 'status.verdict.unknown' : 'status.backendLost'));
</script>

<template>
  <span v-if="summary || !compact" class="ensemble-status" :class="{ compact }">
    <span class="health" :class="summary?.severity" :title="summary ? formatFull(summary) : undefined">
      <HealthStatusIcon :severity="summary?.severity ?? 'unknown'" :size="compact ? 12 : 14" />
      <span class="sentence" :class="compact ? 'truncate' : 'selectable'">{{
        summary ? formatSentence(summary) : unknownText
      }}</span>
      <ConfidenceBadge v-if="summary?.health.confidence === 'inferred'" confidence="inferred" />
    </span>
    <span v-if="!compact" class="details">
      <span v-for="detail in summary ? formatDetails(summary) : []" :key="detail">{{ detail }}</span>
      <slot />
    </span>
  </span>
</template>

<style scoped>
.ensemble-status {
  display: inline-flex;
  flex-wrap: wrap;
  align-items: center;
  gap: 0 var(--s-3);
  min-width: 0;
  max-width: 100%;
}

.health {
  display: inline-flex;
  align-items: center;
  gap: 6px;
  min-width: 0;
}

:not(.compact) > .health > .sentence {
  font-weight: var(--weight-strong);
}

.compact > .warning {
  color: var(--warning);
}

.compact > .error {
  color: var(--danger);
}

.details {
  display: flex;
  flex-wrap: wrap;
  column-gap: 18px;
  color: var(--text-muted);
  /* Clips the separator of an item that starts a new line. */
  clip-path: inset(-4px);
}

.details:empty {
  display: none;
}

.details :deep(> * + *) {
  position: relative;
}

.details :deep(> * + *)::before {
  position: absolute;
  inset-inline-end: 100%;
  width: 18px;
  text-align: center;
  content: '·';
}
</style>
