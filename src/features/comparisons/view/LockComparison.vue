<script setup lang="ts">
/**
 * Shows three lock implementations on one time axis: how long client A holds each lock, and when client B acquires it.
 */
import { Play, Square } from '@lucide/vue';
import { computed, ref, watch } from 'vue';
import type { LockHolderFault, LockBackend, LockComparisonResult, LockBackendTestResult } from '../contract.ts';
import { useFormat } from '#app/shared/view/i18n/use-format.ts';
import { useText } from '#app/shared/view/i18n/use-text.ts';
import { useLockSafetyComparison } from './store.ts';
import Badge from '#app/shared/view/components/base/Badge.vue';
import Button from '#app/shared/view/components/base/Button.vue';
import ErrorNote from '#app/shared/view/components/base/ErrorNote.vue';
import SegmentedSwitch from '#app/shared/view/components/base/SegmentedSwitch.vue';

const { connectionId } = defineProps<{ connectionId: string }>();
const { t } = useText();
const { duration } = useFormat();
const { race, isRunning, failure, run, reset } = useLockSafetyComparison(connectionId);
const holderScenario = ref<LockHolderFault>('dies');
const scenarioOptions = computed(() =>
  (['dies', 'slow', 'paused'] as const).map((value) => ({ value, label: t(`comparisons.fates.${value}`) })),
);
watch(holderScenario, reset);

const LOCK_KINDS: readonly LockBackend[] = ['table', 'redis', 'zookeeper'];
const rows = computed(() =>
  LOCK_KINDS.map((kind) => ({ kind, trial: race.value?.trials.find((trial) => trial.kind === kind) })),
);

const getBarStyle = ({ elapsedMs, totalMs }: LockComparisonResult, fromMs: number, toMs: number | null) => ({
  width: `${(100 * Math.max(0, Math.min(toMs ?? Infinity, elapsedMs) - fromMs)) / totalMs}%`,
});

function describeOutcome(
  { holderUntilMs, totalMs }: LockComparisonResult,
  { kind, enteredMs, requests }: LockBackendTestResult,
): string {
  if (enteredMs === null && isRunning.value) return t('comparisons.entry.waiting', { requests });
  const values = { requests, time: duration(enteredMs ?? totalMs) };
  if (enteredMs === null)
    return t(
      kind === 'table' && holderScenario.value === 'dies' ? 'comparisons.entry.never' : 'comparisons.entry.notYet',
      values,
    );
  return t(
    `comparisons.entry.${kind === 'table' || (holderScenario.value !== 'dies' && enteredMs >= holderUntilMs) ? 'released' : kind}`,
    values,
  );
}
</script>

<template>
  <div class="selectable">
    <div class="choice hstack wrap gap-3">
      <SegmentedSwitch v-model="holderScenario" :label="t('comparisons.holderFault')" :options="scenarioOptions" />
      <Button
        size="small"
        :variant="isRunning ? 'secondary' : 'primary'"
        :icon="isRunning ? Square : Play"
        @click="isRunning ? reset() : run(holderScenario)"
      >
        {{ t(isRunning ? 'comparisons.stop' : 'comparisons.run') }}
      </Button>
      <span class="text-note">{{
        race ? t('comparisons.lease', { time: duration(race.leaseMs) }) : t('comparisons.guess')
      }}</span>
    </div>
    <ErrorNote v-if="failure" :failure="failure" :title="t('comparisons.failed')" />
    <section v-for="{ kind, trial } in rows" :key="kind" class="lock" :aria-label="t(`comparisons.names.${kind}`)">
      <div>
        <h3>
          {{ t(`comparisons.names.${kind}`) }}
          <Badge v-if="trial" :variant="trial.program ? 'accent' : 'neutral'">{{
            kind === 'zookeeper' ? t('comparisons.thisEnsemble') : (trial.program ?? t('comparisons.model'))
          }}</Badge>
        </h3>
        <p class="text-note">{{ t(`comparisons.rules.${kind}`) }}</p>
        <p v-if="trial?.program === null" class="text-note">
          {{ t('comparisons.install', { program: kind === 'table' ? 'sqlite3' : 'redis-server' }) }}
        </p>
      </div>
      <div v-if="race && trial">
        <div class="track" aria-hidden="true">
          <span
            :class="holderScenario"
            :style="getBarStyle(race, 0, holderScenario === 'dies' ? null : race.holderUntilMs)"
            >{{ t(`comparisons.bars.${holderScenario}`) }}</span
          >
        </div>
        <div class="track" aria-hidden="true">
          <span :style="getBarStyle(race, 0, trial.enteredMs)">{{ t('comparisons.bars.waits') }}</span>
          <span v-if="trial.enteredMs !== null" class="holds" :style="getBarStyle(race, trial.enteredMs, null)">{{
            t('comparisons.bars.holds')
          }}</span>
        </div>
        <p role="status" :aria-busy="isRunning">
          {{ describeOutcome(race, trial) }}
          <strong v-if="trial.twoHolders && !isRunning">{{
            t(trial.holderNotified ? 'comparisons.twoHoldersUntilNotified' : 'comparisons.twoHolders')
          }}</strong>
        </p>
      </div>
    </section>
  </div>
</template>

<style scoped>
.choice {
  margin-bottom: var(--s-4);
}

.lock {
  display: grid;
  grid-template-columns: minmax(200px, 1fr) minmax(0, 2.4fr);
  gap: var(--s-6);
  min-height: 124px;
  padding: var(--s-4) 0;
  border-top: 1px solid var(--line);
}

h3 {
  margin-bottom: var(--s-1);
  font-size: inherit;
  font-weight: var(--weight-strong);
}

strong {
  color: var(--danger);
  font-weight: var(--weight-medium);
}

.track {
  display: flex;
  margin-bottom: var(--s-1);
  font-size: var(--text-sm);
  line-height: 20px;
}

.track > span {
  overflow: hidden;
  border: 1px dashed var(--line-field);
  color: var(--text-muted);
  text-indent: var(--s-2);
  white-space: nowrap;
}

.track > .slow,
.track > .holds {
  border: 1px solid var(--accent);
  background: var(--bg-selected);
  color: var(--text);
}
</style>
