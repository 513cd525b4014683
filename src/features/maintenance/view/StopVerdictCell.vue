<script setup lang="ts">
/** A server's cell in the "Safe to stop" column of the Cluster view. */
import { computed } from 'vue';
import { useText } from '#app/shared/view/i18n/use-text.ts';
import CheckIcon from './CheckIcon.vue';
import { useStopChecksStore } from './stop-checks-store.ts';

const ICON_STATES = { safe: 'passed', unsafe: 'failed', unknown: 'unknown' } as const;

const { connectionId, address } = defineProps<{ connectionId: string; address: string }>();
const { t } = useText();
const store = useStopChecksStore();
const verdict = computed(() => {
  const found = store.findVerdict(connectionId, address);
  return found === undefined && store.of(connectionId).failure === null ? null : (found?.verdict ?? 'unknown');
});
const pendingKey = computed(() =>
  store.isOutdated(connectionId) ? 'maintenance.stop.outdated' : 'maintenance.stop.checking',
);
</script>

<template>
  <span class="verdict">
    <CheckIcon :state="verdict === null ? 'pending' : ICON_STATES[verdict]" />
    {{ t(verdict === null ? pendingKey : `maintenance.stop.verdict.${verdict}`) }}
  </span>
</template>

<style scoped>
.verdict {
  display: flex;
  align-items: center;
  gap: 6px;
  min-width: 84px;
  color: var(--text);
}
</style>
