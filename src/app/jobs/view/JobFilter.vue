<script setup lang="ts">
/** Shows the filter of a job that deletes matching znodes. */
import { escapeControlCharacters } from '#core/model/display-escape.ts';
import { useText } from '../../shared/view/i18n/use-text.ts';

const { filter, keepNewest = 0 } = defineProps<{ filter: string; keepNewest?: number | undefined }>();
const { t, count } = useText();
</script>

<template>
  <p class="job-filter selectable">
    <span class="muted">{{ t('jobs.job.filter') }}</span>
    <span class="mono">{{ escapeControlCharacters(filter) }}</span>
    <span v-if="keepNewest > 0" class="muted">{{ count('jobs.job.keepsNewest', keepNewest) }}</span>
  </p>
</template>

<style scoped>
.job-filter {
  display: flex;
  flex-wrap: wrap;
  align-items: baseline;
  gap: 0 var(--s-2);
  overflow-wrap: anywhere;
}
</style>
