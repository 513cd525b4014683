<script setup lang="ts">
/** The buttons beside the tree's filter. They act on the selected znode, or on the root if none is selected. */
import { ChevronsDownUp, Download, Plus, Upload } from '@lucide/vue';
import { computed } from 'vue';
import type { ConnectionState } from '../../connections/contract/connections.ts';
import { isCommandAvailableOffline, listZnodeCommandIds, type NodeCommandId } from '../../shared/view/base/commands.ts';
import { useText } from '../../shared/view/i18n/use-text.ts';
import type { ZnodeTreeController } from './stores/tree.ts';
import IconButton from '../../shared/view/components/base/IconButton.vue';
import StaleBadge from '../../shared/view/components/patterns/StaleBadge.vue';
import { isViewer } from '../../shared/view/base/viewer.ts';

const { connection, findAction } = defineProps<{
  connection: ConnectionState;
  tree: ZnodeTreeController;
  /** Returns the function that runs a znode command, or null if the command is unavailable. */
  findAction: (id: NodeCommandId) => (() => void) | null;
}>();
const { t } = useText();

/** These commands come from a feature, and most file sources do not support them. */
const transferCommands = computed(() =>
  (['importNode', 'exportNode'] as const).flatMap((name) =>
    listZnodeCommandIds()
      .filter((id: string) => id === name)
      .filter((id) => !connection.source || isCommandAvailableOffline(id, connection.source.format))
      .map((id) => ({ id, icon: name === 'importNode' ? Upload : Download, label: t(`tree.${name}`) })),
  ),
);
</script>

<template>
  <div class="tree-toolbar">
    <!-- While disconnected, the rows are dimmed and the banner says why. -->
    <StaleBadge
      v-if="tree.isStale.value && connection.state !== 'connecting'"
      :read-at-ms="tree.staleResultAtMs.value"
    />
    <StaleBadge v-else-if="tree.isDelayed.value" delayed />
    <IconButton
      v-if="!connection.source && !isViewer()"
      size="small"
      :icon="Plus"
      :label="t('tree.create')"
      :disabled="findAction('createChild') === null"
      data-command="createChild"
      @click="findAction('createChild')?.()"
    />
    <IconButton
      v-for="{ id, icon, label } in transferCommands"
      :key="id"
      size="small"
      :icon="icon"
      :label="label"
      :disabled="findAction(id) === null"
      :data-command="id"
      @click="findAction(id)?.()"
    />
    <IconButton
      size="small"
      :icon="ChevronsDownUp"
      :label="t('command.collapseAll')"
      data-command="collapseAll"
      @click="tree.collapseAll()"
    />
    <slot />
  </div>
</template>

<style scoped>
.tree-toolbar {
  display: flex;
  flex: none;
  align-items: center;
  gap: 2px;
}
</style>
