<script setup lang="ts">
/** The Lab view: fault injection on the connection's local ensemble, and the protocol comparison. */
import { ArrowLeft, Scale } from '@lucide/vue';
import { computed, defineAsyncComponent, ref, watch } from 'vue';
import { WALKTHROUGH_ROOT } from '../core/walkthroughs/walkthrough.ts';
import { formatHexId } from '#core/model/zxid.ts';
import { useText } from '#app/shared/view/i18n/use-text.ts';
import { useConnectionsStore } from '#app/connections/view/stores/connections.ts';
import { bulkZnodeChangeListeners } from '#app/sources/view/stores/source-events.ts';
import { useLabStore } from './store.ts';
import { useTreeStore } from '#app/tree/view/stores/tree.ts';
import Button from '#app/shared/view/components/base/Button.vue';
import { canUsePlayground } from '../../playground/view/can-use-playground.ts';
import { findWritableLocalEnsemble } from './find-lab-ensemble.ts';
import LabSessionPage from './LabSessionPage.vue';

const ComparisonsView = defineAsyncComponent(() => import('../../comparisons/view/ComparisonsView.vue'));

const { connectionId } = defineProps<{ connectionId: string }>();
const { t } = useText();
const showsComparison = ref(false);
const connection = computed(() => useConnectionsStore().byId.get(connectionId));
const localEnsemble = computed(() => findWritableLocalEnsemble(connection.value));
const labState = computed(() =>
  localEnsemble.value === undefined ? undefined : useLabStore().of(localEnsemble.value.ensembleId).viewState,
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
  <ComparisonsView
    v-if="connection && canUsePlayground(connection) && (showsComparison || !localEnsemble)"
    :connection-id="connectionId"
    :label="t('lab.view.lab.name')"
  >
    <Button v-if="localEnsemble" :icon="ArrowLeft" @click="showsComparison = false">{{ t('lab.closeSaved') }}</Button>
  </ComparisonsView>
  <LabSessionPage
    v-else-if="localEnsemble && connection"
    :key="localEnsemble.ensembleId"
    :ensemble="localEnsemble"
    :session="formatHexId(connection.sessionId)"
  >
    <template v-if="canUsePlayground(connection)" #default>
      <Button :icon="Scale" :title="t('comparisons.summary')" @click="showsComparison = true">{{
        t('comparisons.name')
      }}</Button>
    </template>
  </LabSessionPage>
</template>
