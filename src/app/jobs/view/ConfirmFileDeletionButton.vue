<script setup lang="ts">
/** Repeats an export that stopped before deleting files, and allows it to delete the files that the job lists. */
import { useActivityStore } from './stores/activity.ts';
import Button from '../../shared/view/components/base/Button.vue';
import { useText } from '../../shared/view/i18n/use-text.ts';
import { useToastsStore } from '../../shared/view/stores/toasts.ts';
import { useWorkbenchStore } from '../../workbench/view/stores/workbench.ts';
import { useJobsStore, type TransferJob } from './stores/jobs.ts';

const { job } = defineProps<{ job: TransferJob }>();
const { t, count } = useText();
const activity = useActivityStore();
const jobs = useJobsStore();
const toasts = useToastsStore();
const workbench = useWorkbenchStore();

async function exportAgain(): Promise<void> {
  const { jobId, work, localFiles, nodesPerSecondMax } = job;
  if (work.kind !== 'export') return;
  try {
    const confirmed = { ...work, removeExtra: true, confirmedDeletions: localFiles?.deleted?.count };
    activity.showJob((await jobs.startReadJob(confirmed, false, nodesPerSecondMax)).jobId);
    if (workbench.shownId !== null) workbench.closeTab(workbench.shownId, `activity:${jobId}`);
    await jobs.control(jobId, 'forget');
  } catch (thrown) {
    toasts.showError(t('jobs.form.failed'), thrown);
  }
}
</script>

<template>
  <Button size="small" variant="danger" @click="exportAgain">{{
    count('jobs.localFiles.confirm', job.localFiles?.deleted?.count ?? 0)
  }}</Button>
</template>
