<script setup lang="ts">
/** A status bar item that shows the number of running jobs across the app. A click opens Activity. */
import { useText } from '../../shared/view/i18n/use-text.ts';
import { useActivityStore } from '../../jobs/view/stores/activity.ts';
import { useJobsStore } from '../../jobs/view/stores/jobs.ts';
import Spinner from '../../shared/view/components/base/Spinner.vue';

const { count } = useText();
const activity = useActivityStore();
const jobs = useJobsStore();
</script>

<template>
  <button v-if="jobs.running > 0" type="button" class="running" @click="activity.showJob(null)">
    <Spinner :size="10" />{{ count('jobs.running', jobs.running) }}
  </button>
</template>

<style scoped>
.running {
  display: flex;
  align-items: center;
  gap: 6px;
  height: 100%;
}

.running:hover {
  color: var(--text);
}
</style>
