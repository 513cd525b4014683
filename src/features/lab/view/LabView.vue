<script setup lang="ts">
/** The Lab view for the local ensemble of a connection. */
import { Scale } from '@lucide/vue';
import { computed, watch } from 'vue';
import { WALKTHROUGH_ROOT } from '../core/walkthroughs/walkthrough.ts';
import { formatId } from '../../../core/model/zxid.ts';
import { useText } from '../../../app/view/i18n/use-text.ts';
import { useConnectionsStore } from '../../../app/view/stores/connections.ts';
import { treeSettledListeners } from '../../../app/view/stores/source-events.ts';
import { useStageStore } from './store.ts';
import { useTreeStore } from '../../../app/view/stores/tree.ts';
import { useWorkbenchStore } from '../../../app/view/stores/workbench.ts';
import Button from '../../../app/view/components/base/Button.vue';
import { mayPractise } from '../../playground/view/may-practise.ts';
import { labOf } from './lab-of.ts';
import StagePage from './StagePage.vue';

const { connectionId } = defineProps<{ connectionId: string }>();
const { t } = useText();
const workbench = useWorkbenchStore();
const connection = computed(() => useConnectionsStore().byId.get(connectionId));
const lab = computed(() => labOf(connection.value));
const shown = computed(() => (lab.value === undefined ? undefined : useStageStore().of(lab.value.labId).shown));

async function showWalkthroughNodes(): Promise<void> {
  const tree = useTreeStore().of(connectionId);
  await tree.showCreated(WALKTHROUGH_ROOT);
  const place = tree.model.locate(WALKTHROUGH_ROOT);
  if (place !== null && !tree.model.isExpanded(place)) await tree.expand(place);
}

// Refresh the tree and the statistics above it after each Lab action.
watch(
  () => shown.value?.busy === 0 && connection.value?.state === 'connected',
  (atRest) => {
    if (!atRest) return;
    for (const listener of treeSettledListeners.items) listener(connectionId);
    if (shown.value?.walk) void showWalkthroughNodes();
  },
);
</script>

<template>
  <StagePage v-if="lab && connection" :key="lab.labId" :lab="lab" :session="formatId(connection.sessionId)">
    <p v-if="mayPractise(connection)">
      <Button :icon="Scale" @click="workbench.openView(connectionId, 'comparisons')">{{
        t('comparisons.view.comparisons.name')
      }}</Button>
      <span>{{ t('comparisons.view.comparisons.show') }}</span>
    </p>
  </StagePage>
</template>

<style scoped>
span {
  display: block;
  margin-top: var(--s-1);
  color: var(--text-muted);
}
</style>
