<script setup lang="ts">
/** The title row of the tree. New and Export act on the selected znode, or on the root if none is selected. */
import { ChevronsDownUp, Download, Plus, RefreshCw } from '@lucide/vue';
import { computed } from 'vue';
import type { ConnectionState } from '../../../contract/connections.ts';
import { isCommandAvailableOffline, listZnodeCommandIds, type NodeCommandId } from '../../base/commands.ts';
import { useText } from '../../i18n/use-text.ts';
import type { ZnodeTreeController } from '../../stores/tree.ts';
import IconButton from '../base/IconButton.vue';
import AllowWritesButton from '../connection/AllowWritesButton.vue';
import StaleBadge from '../patterns/StaleBadge.vue';

const { connection, findAction } = defineProps<{
  connection: ConnectionState;
  tree: ZnodeTreeController;
  /** Returns the function that runs a znode command, or null if the command is unavailable. */
  findAction: (id: NodeCommandId) => (() => void) | null;
}>();
const { t } = useText();

/** The export command comes from a feature, and most file sources do not support it. */
const exportCommand = computed(() =>
  listZnodeCommandIds()
    .filter((id) => !connection.source || isCommandAvailableOffline(id, connection.source.format))
    .find((id: string) => id === 'exportNode'),
);
</script>

<template>
  <div class="tree-toolbar">
    <h2>{{ t('tree.title') }}</h2>
    <StaleBadge v-if="tree.isStale.value" />
    <StaleBadge v-else-if="tree.isDelayed.value" delayed />
    <AllowWritesButton v-slot="{ ask }" :connection-id="connection.connectionId">
      <IconButton size="small" :icon="Plus" :label="t('tree.create')" @click="ask" />
    </AllowWritesButton>
    <IconButton
      v-if="!connection.readOnly && !connection.source"
      size="small"
      :icon="Plus"
      :label="t('tree.create')"
      :disabled="findAction('createChild') === null"
      @click="findAction('createChild')?.()"
    />
    <IconButton
      v-if="exportCommand"
      size="small"
      :icon="Download"
      :label="t('tree.export')"
      :disabled="findAction(exportCommand) === null"
      @click="findAction(exportCommand)?.()"
    />
    <IconButton size="small" :icon="RefreshCw" :label="t('tree.refreshAll')" @click="tree.refreshAll()" />
    <IconButton size="small" :icon="ChevronsDownUp" :label="t('tree.collapseAll')" @click="tree.collapseAll()" />
  </div>
</template>

<style scoped>
.tree-toolbar {
  display: flex;
  flex: none;
  align-items: center;
  gap: 6px;
  height: var(--row-list);
  padding: 2px 10px 0 14px;
}

h2 {
  flex: 1;
  color: var(--text-muted);
  font-size: var(--text-xs);
  font-weight: var(--weight-strong);
}
</style>
