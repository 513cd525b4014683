<script setup lang="ts">
/** The page that lists running and finished jobs, and the history of changes that can be undone. */
import { History, ListChecks } from '@lucide/vue';
import { computed, watchEffect } from 'vue';
import EmptyState from '../components/base/EmptyState.vue';
import Tabs from '../components/base/Tabs.vue';
import HistoryView from '../components/history/HistoryView.vue';
import JobDetail from '../components/jobs/JobDetail.vue';
import JobRow from '../components/jobs/JobRow.vue';
import { useText } from '../i18n/use-text.ts';
import { useActivityStore } from '../stores/activity.ts';
import { useJobsStore } from '../stores/jobs.ts';

const { t } = useText();
const activity = useActivityStore();
const jobs = useJobsStore();

const tabs = computed(() => [
  {
    value: 'jobs' as const,
    label: t('jobs.tabs.jobs'),
    icon: ListChecks,
    note: jobs.running > 0 ? String(jobs.running) : undefined,
  },
  { value: 'history' as const, label: t('jobs.tabs.history'), icon: History },
]);
const selectedJob = computed(() => jobs.list.find(({ jobId }) => jobId === activity.jobId));

watchEffect(() => {
  if (selectedJob.value === undefined) activity.jobId = jobs.list[0]?.jobId ?? null;
});
</script>

<template>
  <div class="activity">
    <Tabs v-model="activity.tab" class="tabs" :label="t('jobs.page')" :tabs="tabs">
      <template #jobs>
        <div v-if="jobs.list.length > 0" class="jobs">
          <ul class="list">
            <li v-for="job in jobs.list" :key="job.jobId">
              <JobRow :job="job" :chosen="job.jobId === activity.jobId" @click="activity.jobId = job.jobId" />
            </li>
          </ul>
          <JobDetail v-if="selectedJob" :job="selectedJob" />
          <EmptyState v-else :title="t('jobs.job.choose')" />
        </div>
        <EmptyState v-else :icon="ListChecks" :title="t('jobs.job.none')" :text="t('jobs.job.noneText')" />
      </template>
      <template #history><HistoryView /></template>
    </Tabs>
  </div>
</template>

<style scoped>
.activity {
  height: 100%;
  background: var(--bg-sheet);
}

.jobs {
  display: grid;
  grid-template-columns: clamp(240px, 27vw, 380px) minmax(0, 1fr);
  height: 100%;
  min-height: 0;
}

.list {
  margin: 0;
  padding: 0;
  overflow: auto;
  border-inline-end: 1px solid var(--line);
  background: var(--bg-sunken);
  list-style: none;
}
</style>
