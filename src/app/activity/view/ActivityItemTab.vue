<script setup lang="ts">
/** The tab of one job, or of the znodes that one operation changed. */
import { History } from '@lucide/vue';
import { computed, defineAsyncComponent } from 'vue';
import { useText } from '../../shared/view/i18n/use-text.ts';
import { useActivityListStore } from './stores/activity-list.ts';
import { OPERATION_SUBJECT_PREFIX, useActivityStore } from '../../jobs/view/stores/activity.ts';
import { useJobsStore } from '../../jobs/view/stores/jobs.ts';
import Button from '../../shared/view/components/base/Button.vue';
import EmptyState from '../../shared/view/components/base/EmptyState.vue';
import LoadingIndicator from '../../shared/view/components/base/LoadingIndicator.vue';
import HistoryOperationDetail from './HistoryOperationDetail.vue';
import JobDetail from './JobDetail.vue';

const CompareView = defineAsyncComponent(() => import('../../compare/view/CompareView.vue'));

const { connectionId = undefined, subject } = defineProps<{ connectionId?: string | undefined; subject: string }>();
const { t } = useText();
const jobs = useJobsStore();
const activity = useActivityStore();
const list = useActivityListStore();
const job = computed(() => jobs.byId.get(subject));
const operation = computed(() => list.operations.get(subject.slice(OPERATION_SUBJECT_PREFIX.length)));
</script>

<template>
  <CompareView v-if="activity.comparisons.has(subject)" :connection-id="connectionId" :subject="subject" />
  <JobDetail v-else-if="job" :job="job" />
  <HistoryOperationDetail v-else-if="operation" :operation="operation" />
  <LoadingIndicator v-else-if="!list.isLoaded" />
  <EmptyState v-else :icon="History" :title="t('activity.removed')">
    <Button @click="activity.show()">{{ t('view.activity.show') }}</Button>
  </EmptyState>
</template>
