<script setup lang="ts">
/** Shows the progress or the age of the scan for ephemeral znodes, why it is incomplete, and a button that runs it. */
import { computed } from 'vue';
import type { SessionsReport } from '../contract.ts';
import { useFormat } from '#app/shared/view/i18n/use-format.ts';
import { useText } from '#app/shared/view/i18n/use-text.ts';
import Button from '#app/shared/view/components/base/Button.vue';
import ErrorNote from '#app/shared/view/components/base/ErrorNote.vue';
import Spinner from '#app/shared/view/components/base/Spinner.vue';
import IncompleteNote from '#app/shared/view/components/patterns/IncompleteNote.vue';
import { useSessionsStore } from './store.ts';

const { report } = defineProps<{ report: SessionsReport }>();
const { t, count } = useText();
const { number, time } = useFormat();
const sessions = useSessionsStore();
const state = computed(() => sessions.of(report.connectionId));
/** Another scan would not get past an unreadable znode. */
const canFindMore = computed(
  () => report.nodesBy === 'reading' && report.incomplete.some(({ kind }) => kind !== 'denied'),
);
const cost = computed(() => {
  if (report.manyEphemerals !== null) return count('sessions.scan.manyEphemerals', report.manyEphemerals);
  return report.nodeCount === null ? undefined : count('sessions.scan.treeSize', report.nodeCount);
});
const scan = (): void => void sessions.scan(report.connectionId, true);
</script>

<template>
  <ErrorNote v-if="state.scanFailure" :failure="state.scanFailure" :title="t('sessions.scan.failed')">
    <Button size="small" @click="scan">{{ t('common.retry') }}</Button>
  </ErrorNote>
  <p v-if="state.scannedNodes !== null" class="status hstack gap-3 muted">
    <Spinner />
    <span v-if="report.nodeCount === null">{{ count('sessions.scan.progress', state.scannedNodes) }}</span>
    <span v-else>{{ count('sessions.scan.progressOf', state.scannedNodes, { total: number(report.nodeCount) }) }}</span>
    <button type="button" class="link" @click="sessions.stopScan(report.connectionId)">{{ t('common.cancel') }}</button>
  </p>
  <IncompleteNote
    v-else
    :reasons="report.incomplete"
    :text="canFindMore ? cost : undefined"
    :action="canFindMore ? t('sessions.scan.start') : undefined"
    @action="scan"
  />
  <p v-if="report.scannedAtMs !== null && report.scannedPaths.length > 0" class="status hstack gap-3 muted">
    <span>{{ t('sessions.scan.time', { time: time(report.scannedAtMs) }) }}</span>
    <button v-if="!canFindMore && state.scannedNodes === null" type="button" class="link" :title="cost" @click="scan">
      {{ t('sessions.scan.again') }}
    </button>
  </p>
</template>

<style scoped>
.status {
  padding: var(--s-2) 0;
}
</style>
