<script setup lang="ts">
/** In a status bar: jobs that run, whatever page they were begun on. A click shows them. */
import { useText } from '../../i18n/use-text.ts';
import { useActivityStore } from '../../stores/activity.ts';
import { useTransfersStore } from '../../stores/jobs.ts';
import Spinner from '../base/Spinner.vue';

const { count } = useText();
const activity = useActivityStore();
const transfers = useTransfersStore();
</script>

<template>
  <button v-if="transfers.running > 0" type="button" class="running" @click="activity.showJob(null)">
    <Spinner :size="10" />{{ count('jobs.running', transfers.running) }}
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
