<script setup lang="ts">
/** The sidebar of one connection: its znode tree, marked with its environment. */
import type { ConnectionState } from '../../connections/contract/connections.ts';
import { useText } from '../../shared/view/i18n/use-text.ts';
import TreePane from '../../explorer/view/TreePane.vue';
import EnvironmentLine from './EnvironmentLine.vue';

defineProps<{ connection: ConnectionState }>();
const { t } = useText();
</script>

<template>
  <div class="side">
    <EnvironmentLine :environment="connection.environment" />
    <div v-if="connection.environment === 'production'" class="sr-only" role="note">
      <span>{{ t('workbench.productionBand', { name: connection.name }) }}</span>
    </div>
    <TreePane class="tree" :connection="connection" />
  </div>
</template>

<style scoped>
.side {
  position: relative;
  display: flex;
  flex-direction: column;
  height: 100%;
  background: var(--bg-sunken);
}

.tree {
  flex: 1;
  min-height: 0;
}
</style>
