<script setup lang="ts">
/** A server's cell in the "Safe to stop" column of the Cluster view. A click shows the checks behind it. */
import { computed } from 'vue';
import { NO_VALUE } from '#app/ensemble/view/server-fields.ts';
import { useEnsembleStatusStore } from '#app/ensemble/view/stores/status-store.ts';
import Popover from '#app/shared/view/components/base/Popover.vue';
import { runWhileOnScreen } from '#app/shared/view/components/base/use-is-on-screen.ts';
import { useText } from '#app/shared/view/i18n/use-text.ts';
import CheckIcon from './CheckIcon.vue';
import StopChecksPanel from './StopChecksPanel.vue';
import { useStopChecksStore } from './stop-checks-store.ts';

const ICON_STATES = { safe: 'passed', unsafe: 'failed', unknown: 'unknown' } as const;

const { connectionId, address } = defineProps<{ connectionId: string; address: string }>();
const { t } = useText();
const store = useStopChecksStore();
const ensembleStatus = useEnsembleStatusStore();
const verdict = computed(() => {
  const found = store.findVerdict(connectionId, address);
  return found === undefined && store.of(connectionId).failure === null ? null : (found?.verdict ?? 'unknown');
});
const pendingKey = computed(() =>
  store.isOutdated(connectionId) ? 'maintenance.stop.outdated' : 'maintenance.stop.checking',
);
/** A server that is down passes the checks, but there is nothing to stop. */
const isDown = computed(() => ensembleStatus.of(connectionId)?.states.get(address) === 'down');

function renewExpiredChecks(): void {
  if (store.isOutdated(connectionId)) store.checkAgain(connectionId);
}

runWhileOnScreen(
  () => store.subscribe(connectionId),
  () => store.unsubscribe(connectionId),
);
</script>

<template>
  <span v-if="isDown" class="verdict" :title="t('maintenance.stop.notRunning')">{{ NO_VALUE }}</span>
  <Popover v-else @open="renewExpiredChecks">
    <button type="button" class="verdict" :title="t('maintenance.stop.show')" @click.stop>
      <CheckIcon :state="verdict === null ? 'pending' : ICON_STATES[verdict]" />
      <span class="label">{{ t(verdict === null ? pendingKey : `maintenance.stop.verdict.${verdict}`) }}</span>
    </button>
    <template #content><StopChecksPanel :connection-id="connectionId" :address="address" /></template>
  </Popover>
</template>

<style scoped>
.verdict {
  display: flex;
  align-items: center;
  gap: 6px;
  min-width: 84px;
  line-height: var(--control-small);
}

.label {
  color: var(--text);
  text-decoration: underline dotted var(--text-faint);
  text-underline-offset: 3px;
}
</style>
