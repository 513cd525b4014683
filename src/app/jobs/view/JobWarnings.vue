<script setup lang="ts">
/**
 * Shows a warning if a job would remove the session's own access to znodes, would grant more permissions, or cannot be
 * undone.
 */
import { TriangleAlert } from '@lucide/vue';
import type { KeyedMessage } from '#core/base/keyed-message.ts';
import { describeHazard } from '#core/model/hazard-refusal.ts';
import type { JobWarning } from '#core/model/job-warnings.ts';
import { useText } from '../../shared/view/i18n/use-text.ts';
import { formatPathsInText } from '#core/values/readable-names.ts';

const { warnings = [], denials = [] } = defineProps<{
  warnings?: readonly JobWarning[] | undefined;
  /** Why writes of the job were denied. */
  denials?: readonly KeyedMessage[] | undefined;
}>();
const { translateBackend } = useText();
</script>

<template>
  <div v-if="warnings.length + denials.length > 0" class="warnings" role="alert">
    <p v-for="warning in warnings" :key="warning.kind">
      <TriangleAlert :size="14" aria-hidden="true" />
      <span class="selectable">{{ translateBackend(describeHazard(warning)) }}</span>
    </p>
    <p v-for="denial in denials" :key="denial.text">
      <TriangleAlert :size="14" aria-hidden="true" />
      <span class="selectable">{{ formatPathsInText(translateBackend(denial)) }}</span>
    </p>
  </div>
</template>

<style scoped>
.warnings {
  display: grid;
  gap: var(--s-1);
  color: var(--warning);
  font-size: var(--text-sm);
  font-weight: var(--weight-medium);
}

p {
  display: flex;
  gap: var(--s-2);
  overflow-wrap: anywhere;
}

svg {
  flex: none;
  margin-top: 2px;
}
</style>
