<script setup lang="ts">
/** Shows which sequence counters a job leaves different, and what it costs to advance the others. */
import { Info, TriangleAlert } from '@lucide/vue';
import { computed } from 'vue';
import { splitLowerCounters, type CounterDifferenceGroup } from '#core/model/sequence-counters.ts';
import { formatZnodePath } from '#core/values/readable-names.ts';
import { useFormat } from '../../shared/view/i18n/use-format.ts';
import { useText } from '../../shared/view/i18n/use-text.ts';
import type { TransferJob } from './stores/jobs.ts';

const { job } = defineProps<{ job: TransferJob }>();
const { t, count } = useText();
const { number } = useFormat();

function describe(
  key: 'behind' | 'notAdvanced' | 'notKept' | 'notRestored' | 'colliding' | 'ahead' | 'differ',
  group: CounterDifferenceGroup,
): string | false {
  const examples = group.examples.map(({ path, source, target }) =>
    key === 'differ' || key === 'colliding'
      ? formatZnodePath(path)
      : t('jobs.counters.example', { path, source, target }),
  );
  const paths = [...examples, ...(group.count > examples.length ? ['…'] : [])].join(', ');
  return group.count > 0 && count(`jobs.counters.${key}`, group.count, { paths });
}

function getLowerCounterKey(work: TransferJob['work']): 'behind' | 'notAdvanced' | 'notKept' | 'notRestored' {
  if (work.kind === 'undo') return 'notRestored';
  if (work.kind === 'move' && work.keepCounters === undefined) return 'notKept';
  return 'keepCounters' in work && work.keepCounters === true ? 'notAdvanced' : 'behind';
}

const notes = computed(() => {
  const { counters, work, dryRun } = job;
  if (counters === undefined) return [];
  const { ahead, possiblyUsed, unknown, advanced, steps, usage, colliding, versions = 0 } = counters;
  const unknownText = unknown > 0 && count('jobs.counters.unknown', unknown);
  const { lost } = splitLowerCounters(counters);
  const lower = getLowerCounterKey(work);
  const cost = { operations: number(2 * steps) };
  const candidates =
    work.kind === 'compare'
      ? [
          {
            isWarning: false,
            text: work.counters !== true && possiblyUsed !== undefined && describe('differ', possiblyUsed),
          },
          { isWarning: true, text: unknownText },
        ]
      : [
          { isWarning: lower !== 'behind' || usage !== undefined, text: describe(lower, lost) },
          {
            isWarning: true,
            text: work.kind === 'undo' && colliding !== undefined && describe('colliding', colliding),
          },
          { isWarning: true, text: usage === 'clickhouse' && t('jobs.counters.clickhouse') },
          { isWarning: true, text: unknownText },
          { isWarning: false, text: describe('ahead', ahead) },
          {
            isWarning: false,
            text: advanced > 0 && count(`jobs.counters.${dryRun ? 'cost' : 'advanced'}`, advanced, cost),
          },
          { isWarning: false, text: versions > 0 && count('jobs.counters.versions', versions) },
        ];
  return candidates.flatMap(({ isWarning, text }) => (text === false ? [] : [{ isWarning, text }]));
});
</script>

<template>
  <div v-if="notes.length > 0" class="stack gap-1 text-note">
    <p v-for="{ isWarning, text } in notes" :key="text" :class="{ warning: isWarning }">
      <component :is="isWarning ? TriangleAlert : Info" :size="14" aria-hidden="true" />
      <span class="selectable">{{ text }}</span>
    </p>
  </div>
</template>

<style scoped>
p {
  display: flex;
  gap: var(--s-2);
  overflow-wrap: anywhere;
}

.warning {
  color: var(--warning);
  font-weight: var(--weight-medium);
}

svg {
  margin-top: 2px;
}
</style>
