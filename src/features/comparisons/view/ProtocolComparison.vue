<script setup lang="ts">
/**
 * Compares four commit protocols under the same fault. Each column shows the outcome of one protocol, with its sequence
 * diagram below.
 */
import { computed, ref } from 'vue';
import type { SimulatedLeaderFault, CommitProtocolName, ProtocolSimulationResult } from '../contract.ts';
import { useText } from '#app/shared/view/i18n/use-text.ts';
import { useProtocolComparison } from './store.ts';
import Badge from '#app/shared/view/components/base/Badge.vue';
import ErrorNote from '#app/shared/view/components/base/ErrorNote.vue';
import SegmentedSwitch from '#app/shared/view/components/base/SegmentedSwitch.vue';
import ProtocolSequenceDiagram from './ProtocolSequenceDiagram.vue';

const { t } = useText();
const fault = ref<SimulatedLeaderFault>('killed');
const faultOptions = computed(() =>
  (['killed', 'cut', 'none'] as const).map((value) => ({ value, label: t(`comparisons.faults.${value}`) })),
);
const { runs, failure, run, protocols } = useProtocolComparison(() => fault.value);
const columns = computed(() =>
  protocols.flatMap((protocol) => {
    const ran = runs[protocol];
    return ran === undefined ? [] : [{ protocol, ran }];
  }),
);

function describeOutcome({ verdict, steps, finally: decisions, blocked }: ProtocolSimulationResult): string {
  if (fault.value === 'none')
    return t('comparisons.outcomes.calm', { n: steps.filter(({ kind }) => kind === 'message').length });
  // Machine 3 is never blocked, and a disagreement has two sides, so a list has at most two machines.
  const joinIds = ([a = 0, b]: readonly number[]): string =>
    b === undefined ? t('comparisons.oneMachine', { a }) : t('comparisons.twoMachines', { a, b });
  const listMachines = (decision: string): string =>
    joinIds(decisions.flatMap((each, at) => (each === decision ? [at + 1] : [])));
  return t(`comparisons.outcomes.${verdict}`, {
    blocked: joinIds(blocked),
    commit: listMachines('commit'),
    abort: listMachines('abort'),
  });
}

const onFaultTimeInput = (protocol: CommitProtocolName, event: Event): void =>
  void run(protocol, (event.target as HTMLInputElement).valueAsNumber);
</script>

<template>
  <div>
    <div class="choice">
      <SegmentedSwitch v-model="fault" :label="t('comparisons.fault')" :options="faultOptions" />
    </div>
    <ErrorNote v-if="failure" :failure="failure" :title="t('comparisons.failed')" />
    <div class="columns">
      <section
        v-for="{ protocol, ran } in columns"
        :key="protocol"
        class="column selectable"
        :aria-label="t(`comparisons.names.${protocol}`)"
      >
        <h3>
          {{ t(`comparisons.names.${protocol}`) }}
          <Badge :variant="protocol === 'zab' ? 'accent' : 'neutral'">{{
            t(protocol === 'zab' ? 'comparisons.ownCode' : 'comparisons.model')
          }}</Badge>
        </h3>
        <p role="status">
          <strong v-if="fault !== 'none'" :class="ran.verdict">{{ t(`comparisons.verdicts.${ran.verdict}`) }}</strong>
          {{ describeOutcome(ran) }}
        </p>
        <p class="text-note">{{ t(`comparisons.rules.${protocol}`) }}</p>
        <label v-if="fault !== 'none'" class="text-note">
          {{
            t(ran.moment === ran.worstMoment ? 'comparisons.worstMoment' : 'comparisons.moment', {
              n: ran.moment,
              of: ran.moments,
            })
          }}
          <input
            type="range"
            min="1"
            :max="ran.moments"
            :value="ran.moment"
            @input="onFaultTimeInput(protocol, $event)"
          />
        </label>
        <ProtocolSequenceDiagram class="chart" :steps="ran.steps" />
      </section>
    </div>
  </div>
</template>

<style scoped>
.choice {
  display: flex;
  margin-bottom: var(--s-4);
}

.columns {
  display: grid;
  grid-template-columns: repeat(4, minmax(0, 1fr));
  gap: var(--s-2) var(--s-6);
}

@container page (width < 900px) {
  .columns {
    grid-template-columns: repeat(2, minmax(0, 1fr));
  }
}

.column {
  display: grid;
  grid-row: span 5;
  grid-template-rows: subgrid;
  align-items: start;
}

.chart {
  grid-row: 5;
  margin-bottom: var(--s-4);
}

h3,
strong {
  font-size: inherit;
  font-weight: var(--weight-strong);
}

.disagrees {
  color: var(--danger);
}

.blocks {
  color: var(--warning);
}

input {
  display: block;
  width: 100%;
  margin: var(--s-1) 0;
  accent-color: var(--accent);
}
</style>
