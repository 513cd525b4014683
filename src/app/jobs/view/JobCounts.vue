<script setup lang="ts">
/**
 * Shows how many znodes a job has created, changed, deleted, skipped and so on. Clicking a count filters the job's
 * znode list by that action.
 */
import { computed } from 'vue';
import { countUncompared } from '#core/model/job-warnings.ts';
import { useFormat } from '../../shared/view/i18n/use-format.ts';
import { useText } from '../../shared/view/i18n/use-text.ts';
import type { TransferAction, TransferJob } from './stores/jobs.ts';

const { job, words } = defineProps<{ job: TransferJob; words: 'actions' | 'done' | 'exported' }>();
const filter = defineModel<TransferAction | null>('filter', { required: true });
const { t } = useText();
const { number } = useFormat();

const ORDER: readonly TransferAction[] = ['create', 'change', 'remove', 'same', 'leave', 'fail'];
const uncompared = computed(() => countUncompared(job.warnings));
/** The warnings describe the znodes that are not proven identical. They are known only when the job has ended. */
const counts = computed(() => ({
  ...job.counts,
  same: job.endedAtMs === null ? 0 : job.counts.same - uncompared.value,
}));
const shownActions = computed(() => ORDER.filter((action) => counts.value[action] > 0));
/**
 * The counts that the user can click to list their znodes. Identical znodes are never listed. A job that really writes
 * lists only skipped and failed znodes.
 */
const filterableActions = computed<ReadonlySet<TransferAction>>(
  () => new Set(job.dryRun ? ORDER.filter((action) => action !== 'same') : (['leave', 'fail'] as const)),
);

function toggleFilter(action: TransferAction): void {
  filter.value = filter.value === action ? null : action;
}
</script>

<template>
  <div v-if="shownActions.length > 0" class="hstack wrap" role="group" :aria-label="t('jobs.items.filter')">
    <button
      v-for="action in shownActions"
      :key="action"
      type="button"
      class="count"
      :class="[action, { selected: filter === action }]"
      :disabled="!filterableActions.has(action)"
      :aria-pressed="filter === action"
      @click="toggleFilter(action)"
    >
      <span class="figure numeric">{{ number(counts[action]) }}</span>
      <span>{{ t(`jobs.${words}.${action}`) }}</span>
    </button>
  </div>
</template>

<style scoped>
.count {
  display: flex;
  align-items: baseline;
  gap: 5px;
  padding: 2px var(--s-2);
  border: 1px solid var(--line);
  border-radius: var(--radius-m);
  color: var(--text-muted);
  font-size: var(--text-sm);
}

.count:hover:enabled {
  background: var(--bg-hover);
}

/*
 * A count that cannot be clicked to filter the list has no border. If it is the first count, the next rule aligns its
 * text with the content above.
 */
.count:disabled {
  border-color: transparent;
}

.count:disabled:first-child {
  padding-inline-start: 0;
}

.count.selected {
  border-color: var(--accent);
  background: var(--bg-selected);
}

.figure {
  color: var(--text);
  font-weight: var(--weight-medium);
}

.create .figure {
  color: var(--success);
}

.change .figure {
  color: var(--warning);
}

.remove .figure,
.fail .figure {
  color: var(--danger);
}
</style>
