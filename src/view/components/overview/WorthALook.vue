<script setup lang="ts">
/** What is odd in what the overview has read anyway; nothing where nothing is. */
import { computed } from 'vue';
import { useText } from '../../i18n/use-text.ts';
import { useHealthStore } from '../../stores/health.ts';
import { useOverviewStore } from '../../stores/overview.ts';
import { useWorkbenchStore } from '../../stores/workbench.ts';
import { useHealthText } from '../health/use-health-text.ts';
import FindingRow from '../view/FindingRow.vue';
import { heldForGood } from './odd-holders.ts';

const { connectionId } = defineProps<{ connectionId: string }>();
const { t } = useText();
const { notesOf } = useHealthText();
const ensembles = useHealthStore();
const overview = useOverviewStore();
const workbench = useWorkbenchStore();

const health = computed(() => ensembles.of(connectionId)?.health);
const missing = computed(() => (health.value === undefined ? [] : notesOf(health.value)));
const held = computed(() => heldForGood(overview.of(connectionId).inhabitants ?? []));
</script>

<template>
  <section v-if="missing.length + held.length > 0" :aria-label="t('overview.odd')">
    <slot />
    <ul>
      <FindingRow
        v-for="note in missing" :key="note" :tone="health?.tone === 'bad' ? 'wrong' : 'risky'" :title="note"
        :repair="t('overview.openCluster')" @repair="workbench.showPanel(connectionId, 'cluster')"
      />
      <FindingRow
        v-for="path in held" :key="path" tone="risky" :title="t('overview.lasting', { path })" :text="t('overview.lastingText')"
        :repair="t('overview.openNode')" @repair="workbench.openNode(connectionId, path)"
      />
    </ul>
  </section>
</template>
