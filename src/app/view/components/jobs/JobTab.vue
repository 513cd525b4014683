<script setup lang="ts">
/** The tab of one job. */
import { computed } from 'vue';
import { useJobsStore } from '../../stores/jobs.ts';
import JobDetail from './JobDetail.vue';

const { subject } = defineProps<{ connectionId?: string | undefined; subject: string }>();
const jobs = useJobsStore();
const job = computed(() => jobs.byId.get(subject));
</script>

<template>
  <JobDetail v-if="job" :job="job" />
</template>
