<script setup lang="ts">
/** Lists the unsaved edits and the ephemeral znodes that are lost when a connection's session ends. */
import { computed } from 'vue';
import { formatZnodePath } from '#core/values/readable-names.ts';
import type { SessionCloseImpact } from '#app/connections/contract/connections.ts';
import { useText } from '#app/shared/view/i18n/use-text.ts';
import { useWorkbenchStore } from '#app/workbench/view/stores/workbench.ts';
import AffectedItemsList from './AffectedItemsList.vue';

const { connectionId, keepsEdits, ephemerals } = defineProps<{
  connectionId: string;
  keepsEdits?: boolean;
  ephemerals: SessionCloseImpact['ephemerals'] | undefined;
}>();
const { count } = useText();
const workbench = useWorkbenchStore();

const unsavedPaths = computed(() =>
  workbench
    .tabsOf(connectionId)
    .filter((tab) => tab.dirty)
    .map(({ path }) => formatZnodePath(path)),
);
</script>

<template>
  <AffectedItemsList
    v-if="!keepsEdits && unsavedPaths.length > 0"
    :title="count('workbench.ending.edits', unsavedPaths.length)"
    :names="unsavedPaths"
    :all="unsavedPaths.length"
  />
  <AffectedItemsList
    v-if="ephemerals && ephemerals.count > 0"
    :title="count('workbench.ending.ephemerals', ephemerals.count)"
    :names="ephemerals.first.map(formatZnodePath)"
    :all="ephemerals.count"
  />
</template>
