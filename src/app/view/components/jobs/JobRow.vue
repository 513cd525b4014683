<script setup lang="ts">
/** One job in the job list, with its kind, paths and progress. */
import { computed } from 'vue';
import { useText } from '../../i18n/use-text.ts';
import { useAppStore } from '../../stores/app.ts';
import { isJobActive, type TransferJob } from '../../stores/jobs.ts';
import ActivityRow from '../base/ActivityRow.vue';
import { isJobIncomplete, getJobKind, getDisplayedJobNodeCount, formatJobPaths } from './job-display.ts';

const { job, chosen } = defineProps<{ job: TransferJob; chosen: boolean }>();
const { t, count } = useText();
const app = useAppStore();

const percent = computed(() =>
  isJobActive(job) && job.nodesTotal ? Math.min(100, (job.nodes / job.nodesTotal) * 100) : null,
);
const endedEarly = computed(() => job.state === 'stopped' || job.state === 'interrupted');
</script>

<template>
  <ActivityRow
    :kind="t(`jobs.kinds.${getJobKind(job)}`)"
    :place="formatJobPaths(job)"
    :at-ms="job.startedAtMs"
    :now-ms="app.nowMs"
    :chosen="chosen"
    :share="percent"
  >
    <span class="state" :class="{ trouble: endedEarly, running: isJobActive(job) }">{{
      t(`jobs.job.states.${job.state}`)
    }}</span>
    <span v-if="job.counts.fail > 0" class="state trouble numeric">{{
      count('jobs.job.failed', job.counts.fail)
    }}</span>
    <span v-else-if="isJobIncomplete(job)" class="state trouble">{{ t('jobs.job.incomplete') }}</span>
    <span class="numeric nodes">{{ count('jobs.job.progressUnknown', getDisplayedJobNodeCount(job)) }}</span>
  </ActivityRow>
</template>

<style scoped>
.state.running {
  color: var(--accent);
}

.state.trouble {
  color: var(--danger);
}

.state,
.nodes {
  flex: none;
}
</style>
