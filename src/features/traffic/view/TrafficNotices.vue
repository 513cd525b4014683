<script setup lang="ts">
/** Names the source of a report and what it cannot see, and lists the findings. */
import { Info, TriangleAlert } from '@lucide/vue';
import { computed, ref } from 'vue';
import Button from '#app/shared/view/components/base/Button.vue';
import EnableCommandHint from '#app/ensemble/view/EnableCommandHint.vue';
import ConfidenceBadge from '#app/shared/view/components/patterns/ConfidenceBadge.vue';
import { useText } from '#app/shared/view/i18n/use-text.ts';
import type { TrafficFinding, TrafficSource } from '../contract/report.ts';
import { formatSentences } from './traffic-text.ts';
import { useTrafficLinks } from './use-traffic-links.ts';

const COLLAPSED_FINDING_COUNT = 3;
/** The hint replaces this advice. Only the command line can select an AdminServer port. */
const SETTING_ADVICE_KEY = /^trafficCounters\.(disabled|adminAlternative|adminPortNeeded|noAdminReply)$/;
/** What a kind of source never shows. Unlike a gap in this report, it is explained only on request. */
const GENERAL_LIMIT_KEY = /\.(notLinked|pathLimits|clientLimits|txnNotVisible)$/;

const { connectionId, source, findings } = defineProps<{
  connectionId: string;
  source: TrafficSource;
  findings: readonly TrafficFinding[];
}>();
const { t, count, translateBackend } = useText();
const { names, listActions } = useTrafficLinks(connectionId);
const showsAll = ref(false);
const showsGeneralLimits = ref(false);

const limits = computed(() =>
  source.notVisible.filter(
    ({ key }) => !SETTING_ADVICE_KEY.test(key) && (showsGeneralLimits.value || !GENERAL_LIMIT_KEY.test(key)),
  ),
);
const hasGeneralLimits = computed(() => source.notVisible.some(({ key }) => GENERAL_LIMIT_KEY.test(key)));
const disabledTitle = computed(() => {
  const { commands, servers } = source.notVisible.find(({ key }) => key === 'trafficCounters.disabled')?.params ?? {};
  if (typeof commands !== 'object' || typeof servers !== 'object') return null;
  const params = { command: translateBackend(commands), servers: translateBackend(servers) };
  return count('cluster.disabled.title', Object.keys(commands.params).length, params);
});
const cards = computed(() =>
  findings.slice(0, showsAll.value ? undefined : COLLAPSED_FINDING_COUNT).map((finding) => ({
    key: [finding.kind, finding.clientId ?? finding.client, finding.path].join(' '),
    title: translateBackend(finding.title),
    name: finding.sessionId === null ? undefined : names.value.get(finding.sessionId),
    confidence: finding.confidence,
    text: formatSentences([finding.evidence, finding.advice]),
    actions: listActions(finding.sessionId, finding.isPattern ? null : finding.path),
  })),
);
</script>

<template>
  <EnableCommandHint v-if="disabledTitle" :title="disabledTitle" />
  <div v-if="source.kind !== 'none' || limits.length > 0" class="notice source" role="note">
    <Info :size="16" aria-hidden="true" />
    <div class="text selectable">
      <p>
        <strong>{{ t('traffic.sourceLabel') }}</strong> {{ formatSentences([source.description]) }}
        <template v-if="source.kind === 'capture'">{{ t('traffic.keepsNoValues') }}</template>
        <button
          v-if="hasGeneralLimits"
          type="button"
          class="link"
          :aria-expanded="showsGeneralLimits"
          @click="showsGeneralLimits = !showsGeneralLimits"
        >
          {{ t('traffic.showLimits') }}
        </button>
      </p>
      <p v-if="limits.length > 0">
        <strong>{{ t('traffic.notVisibleLabel') }}</strong> {{ formatSentences(limits) }}
      </p>
    </div>
  </div>
  <ul v-if="cards.length > 0" class="stack" :aria-label="t('traffic.findings')">
    <li v-for="card in cards" :key="card.key" class="notice finding">
      <TriangleAlert :size="16" role="img" :aria-label="t('common.severity.warning')" />
      <div class="text selectable">
        <p class="title">
          <strong>{{ card.name ? t('traffic.findingOf', { title: card.title, name: card.name }) : card.title }}</strong>
          <ConfidenceBadge :confidence="card.confidence" />
        </p>
        <p>{{ card.text }}</p>
      </div>
      <Button v-for="{ label, run } in card.actions" :key="label" size="small" @click="run">{{ label }}</Button>
    </li>
    <li v-if="findings.length > cards.length">
      <button type="button" class="link" @click="showsAll = true">
        {{ count('traffic.moreFindings', findings.length - cards.length) }}
      </button>
    </li>
  </ul>
</template>

<style scoped>
.notice {
  display: flex;
  flex-wrap: wrap;
  align-items: center;
  gap: var(--s-2);
  padding: var(--s-2) var(--s-3);
  border: 1px solid var(--line);
  border-radius: var(--radius-l);
}

.source {
  flex-wrap: nowrap;
  background: var(--bg-sunken);
}

.source .link {
  margin-inline-start: var(--s-1);
}

.source svg {
  color: var(--accent);
}

.finding {
  border-color: color-mix(in oklab, var(--warning) 35%, transparent);
  background: var(--warning-soft);
}

.finding > svg {
  color: var(--warning);
}

.text {
  flex: 1 1 240px;
  min-width: 0;
  font-size: var(--text-sm);
  font-variant-numeric: tabular-nums;
  overflow-wrap: anywhere;
}

.title {
  font-size: var(--text-md);
}

strong {
  font-weight: var(--weight-strong);
}
</style>
