<script setup lang="ts">
/** The row of ensemble-wide totals. A total that needs a disabled command is omitted. */
import { computed } from 'vue';
import type { ServerStatus } from '#app/ensemble/contract/cluster.ts';
import type { ServerRow } from '#app/ensemble/core/server-rows.ts';
import GlossaryTerm from '#app/shared/view/components/base/GlossaryTerm.vue';
import { NO_VALUE } from '#app/ensemble/view/server-fields.ts';
import { useFormat } from '#app/shared/view/i18n/use-format.ts';
import { useText } from '#app/shared/view/i18n/use-text.ts';
import { computeEnsembleTotals, isTotalPartial, TOTAL_NAMES } from './ensemble-totals.ts';

const GLOSSARY_TERMS: Partial<Record<string, 'znode' | 'session'>> = { znodes: 'znode', sessions: 'session' };

const { servers, balancerReplies } = defineProps<{
  servers: readonly ServerRow[];
  balancerReplies: readonly ServerStatus[];
}>();
const { t, language } = useText();
const { number, bytes } = useFormat();

const items = computed(() => {
  const totals = computeEnsembleTotals(servers, balancerReplies);
  const isMntrDisabled = servers.some(({ isLive, latest }) => isLive && latest.refused.includes('mntr'));
  return TOTAL_NAMES.flatMap((name) => {
    const value = totals[name];
    if (value === null && isMntrDisabled && (name === 'dataBytes' || name === 'watches')) return [];
    const prefix = isTotalPartial(name, servers) ? '≥ ' : '';
    return {
      name,
      term: GLOSSARY_TERMS[name],
      text: value === null ? NO_VALUE : name === 'dataBytes' ? bytes(value) : prefix + number(Math.round(value)),
    };
  });
});
</script>

<template>
  <dl class="totals">
    <div v-for="{ name, term, text } in items" :key="name" v-memo="[text, language]">
      <dt class="truncate text-note">
        <GlossaryTerm v-if="term" :word="term">{{ t(`overview.totals.${name}`) }}</GlossaryTerm>
        <template v-else>{{ t(`overview.totals.${name}`) }}</template>
      </dt>
      <dd class="numeric selectable">
        {{ text }}
      </dd>
    </div>
  </dl>
</template>

<style scoped>
.totals {
  display: grid;
  grid-template-columns: repeat(auto-fit, minmax(100px, 1fr));
  gap: 1px;
  overflow: hidden;
  border: 1px solid var(--line);
  border-radius: var(--radius-l);
  background: var(--line);
}

.totals > div {
  padding: var(--s-2) var(--s-4) 6px;
  background: var(--bg-sheet);
}

dd {
  height: 26px;
  font-size: var(--text-lg);
  font-weight: var(--weight-strong);
  line-height: 26px;
}

@container page (max-width: 880px) {
  .totals:has(> :nth-child(6)) {
    grid-template-columns: repeat(3, minmax(0, 1fr));
  }
}
</style>
