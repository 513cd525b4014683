<script setup lang="ts">
/** The Lab view for the local ensemble of a connection. */
import { Scale } from '@lucide/vue';
import { computed, watch } from 'vue';
import { WALKTHROUGH_ROOT } from '../core/walkthroughs/walkthrough.ts';
import { formatHexId } from '../../../core/model/zxid.ts';
import { useText } from '../../../app/view/i18n/use-text.ts';
import { useConnectionsStore } from '../../../app/view/stores/connections.ts';
import { bulkZnodeChangeListeners } from '../../../app/view/stores/source-events.ts';
import { useLabStore } from './store.ts';
import { useTreeStore } from '../../../app/view/stores/tree.ts';
import { useWorkbenchStore } from '../../../app/view/stores/workbench.ts';
import Button from '../../../app/view/components/base/Button.vue';
import { canUsePlayground } from '../../playground/view/can-use-playground.ts';
import { findWritableLocalEnsemble } from './find-lab-ensemble.ts';
import LabSessionPage from './LabSessionPage.vue';

const { connectionId } = defineProps<{ connectionId: string }>();
const { t } = useText();
const workbench = useWorkbenchStore();
const connection = computed(() => useConnectionsStore().byId.get(connectionId));
const localEnsemble = computed(() => findWritableLocalEnsemble(connection.value));
const labState = computed(() =>
  localEnsemble.value === undefined ? undefined : useLabStore().of(localEnsemble.value.labId).viewState,
);

async function showWalkthroughNodes(): Promise<void> {
  const tree = useTreeStore().of(connectionId);
  await tree.showCreated(WALKTHROUGH_ROOT);
  const location = tree.model.locate(WALKTHROUGH_ROOT);
  if (location !== null && !tree.model.isExpanded(location)) await tree.expand(location);
}

// Refresh the tree and the statistics above it after each Lab action.
watch(
  () => labState.value?.busy === 0 && connection.value?.state === 'connected',
  (isIdle) => {
    if (!isIdle) return;
    for (const listener of bulkZnodeChangeListeners.items) listener(connectionId);
    if (labState.value?.walk) void showWalkthroughNodes();
  },
);
</script>

<template>
  <LabSessionPage
    v-if="localEnsemble && connection"
    :key="localEnsemble.labId"
    :lab="localEnsemble"
    :session="formatHexId(connection.sessionId)"
  >
    <p v-if="canUsePlayground(connection)">
      <Button :icon="Scale" @click="workbench.openView(connectionId, 'comparisons')">{{
        t('comparisons.view.comparisons.name')
      }}</Button>
      <span>{{ t('comparisons.view.comparisons.show') }}</span>
    </p>
  </LabSessionPage>
</template>

<style scoped>
span {
  display: block;
  margin-top: var(--s-1);
  color: var(--text-muted);
}
</style>
