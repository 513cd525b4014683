<script setup lang="ts">
/** Shows the suggested action for a finding, with links to the related view and to Apache's documentation. */
import { computed } from 'vue';
import type { HealthFinding } from '../contract.ts';
import { getFindingDocsUrl, chooseViewToInvestigateFinding } from '../core/messages/format-findings.ts';
import LostQuorumLink from '#app/ensemble/view/LostQuorumLink.vue';
import { useText } from '#app/shared/view/i18n/use-text.ts';
import { useWorkbenchStore } from '#app/workbench/view/stores/workbench.ts';

const { connectionId, finding, point } = defineProps<{
  connectionId: string;
  finding: HealthFinding;
  point: string;
  advice: string;
}>();
const { t } = useText();
const workbench = useWorkbenchStore();
const view = computed(() => chooseViewToInvestigateFinding(finding));
const sourceUrl = computed(() => getFindingDocsUrl(point, finding));

function show(): void {
  if (view.value === 'node') workbench.openNode(connectionId, finding.paths[0] ?? '/');
  else workbench.openView(connectionId, view.value);
}
</script>

<template>
  <li class="advice">
    <p class="selectable">{{ advice }}</p>
    <button v-if="view !== 'health'" type="button" class="link" @click="show">
      {{ t(`health.open.${view}`) }}
    </button>
    <LostQuorumLink v-if="finding.code === 'noLeader' && finding.facts['product'] !== 'keeper'" />
    <a v-if="sourceUrl" class="link" :href="sourceUrl" target="_blank" rel="noreferrer">{{
      t('health.open.source')
    }}</a>
    <slot />
  </li>
</template>

<style scoped>
/* Covers the bottom border of the row above, so that the two look like one item. */
.advice {
  display: flex;
  flex-wrap: wrap;
  gap: var(--s-2) var(--s-3);
  margin-top: -1px;
  padding: 0 0 var(--s-3) 28px;
  border-bottom: 1px solid var(--line);
  background: var(--bg-sheet);
  font-size: var(--text-sm);
}

p {
  flex: 0 0 100%;
  overflow-wrap: anywhere;
}

a {
  text-decoration: none;
}
</style>
