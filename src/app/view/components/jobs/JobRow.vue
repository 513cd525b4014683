<script setup lang="ts">
/** One job in the job list, with its kind, paths and progress. */
import { computed } from 'vue';
import { useText } from '../../i18n/use-text.ts';
import { useAppStore } from '../../stores/app.ts';
import { isRunning, type TransferJob } from '../../stores/jobs.ts';
import WorkRow from '../base/WorkRow.vue';
import { isIncomplete, kindOfJob, nodesOfJob, pathsOfJob } from './job-words.ts';

const { job, chosen } = defineProps<{ job: TransferJob; chosen: boolean }>();
const { t, count } = useText();
const app = useAppStore();

const share = computed(() =>
  isRunning(job) && job.nodesTotal ? Math.min(100, (job.nodes / job.nodesTotal) * 100) : null,
);
const trouble = computed(() => job.state === 'stopped' || job.state === 'interrupted');
</script>

<template>
  <WorkRow
    :kind="t(`jobs.kinds.${kindOfJob(job)}`)"
    :place="pathsOfJob(job)"
    :at-ms="job.startedAtMs"
    :now-ms="app.nowMs"
    :chosen="chosen"
    :share="share"
  >
    <span class="state" :class="{ trouble, running: isRunning(job) }">{{ t(`jobs.job.states.${job.state}`) }}</span>
    <span v-if="job.counts.fail > 0" class="state trouble numeric">{{
      count('jobs.job.failed', job.counts.fail)
    }}</span>
    <span v-else-if="isIncomplete(job)" class="state trouble">{{ t('jobs.job.incomplete') }}</span>
    <span class="numeric nodes">{{ count('jobs.job.progressUnknown', nodesOfJob(job)) }}</span>
  </WorkRow>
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
