<script setup lang="ts">
/** Shows a job's progress bar, its statistics and the znode that it is processing. */
import { computed } from 'vue';
import { useFormat } from '../../shared/view/i18n/use-format.ts';
import { useText } from '../../shared/view/i18n/use-text.ts';
import { isJobActive, type TransferJob } from './stores/jobs.ts';
import NodeName from '../../shared/view/components/base/NodeName.vue';
import { getDisplayedJobNodeCount } from './job-display.ts';

const { job } = defineProps<{ job: TransferJob }>();
const { t, count } = useText();
const { number, duration, bytes } = useFormat();

const running = computed(() => isJobActive(job));
const percent = computed(() =>
  job.nodesTotal === null || job.nodesTotal === 0 ? null : Math.min(100, (job.nodes / job.nodesTotal) * 100),
);
const statistics = computed(() => {
  const done =
    job.nodesTotal === null || !running.value
      ? count(
          getDisplayedJobNodeCount(job) === job.nodes ? 'jobs.job.progressUnknown' : 'jobs.preview.scanned',
          job.nodes,
        )
      : t('jobs.job.progress', { done: number(job.nodes), total: number(job.nodesTotal) });
  const parts = [done, bytes(job.bytes)];
  if (running.value && job.nodesPerSecond > 0)
    parts.push(t('jobs.job.rate', { rate: number(Math.round(job.nodesPerSecond)) }));
  if (running.value && job.remainingMs !== null)
    parts.push(t('jobs.job.remaining', { time: duration(job.remainingMs) }));
  if (!running.value) parts.push(t('jobs.job.took', { time: duration(Math.round(job.elapsedMs)) }));
  if (job.latencyMs !== null) parts.push(t('jobs.job.latency', { time: duration(job.latencyMs) }));
  parts.push(count('jobs.job.requests', job.requests));
  if (job.sessionsLost > 0) parts.push(count('jobs.job.sessionsLost', job.sessionsLost));
  return parts;
});
</script>

<template>
  <div class="progress">
    <div
      v-if="running"
      class="bar"
      role="progressbar"
      :class="{ unknown: percent === null, still: job.state !== 'running' }"
      :aria-label="t(`jobs.job.phases.${job.phase}`)"
      :aria-valuenow="percent === null ? undefined : Math.round(percent)"
      aria-valuemin="0"
      aria-valuemax="100"
    >
      <span :style="percent === null ? {} : { width: `${percent}%` }" />
    </div>
    <p class="numbers numeric">
      <span v-for="part in statistics" :key="part">{{ part }}</span>
    </p>
    <NodeName v-if="running && job.at !== null" class="at" :path="job.at" />
  </div>
</template>

<style scoped>
.bar {
  height: 6px;
  margin-bottom: var(--s-1);
  overflow: hidden;
  border-radius: 3px;
  background: var(--bg-press);
}

.bar span {
  display: block;
  height: 100%;
  background: var(--accent);
}

.bar.still span {
  opacity: 0.5;
}

.bar.unknown span {
  width: 30%;
  animation: slide 1.4s infinite ease-in-out;
}

.bar.unknown.still span {
  animation-play-state: paused;
}

@keyframes slide {
  from {
    transform: translateX(-100%);
  }
  to {
    transform: translateX(340%);
  }
}

.numbers {
  display: flex;
  flex-wrap: wrap;
  gap: 0 var(--s-3);
  color: var(--text-muted);
  font-size: var(--text-sm);
}

.at {
  color: var(--text-faint);
  font-size: var(--text-xs);
}
</style>
