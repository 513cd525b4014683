<script setup lang="ts">
/** What a connection has beside its nodes, in words above the tree; each opens as a tab. */
import { computed } from 'vue';
import type { ConnectionState } from '../../../contract/connections.ts';
import { useText } from '../../i18n/use-text.ts';
import { useCommandsStore } from '../../stores/commands.ts';
import { useWorkbenchStore } from '../../stores/workbench.ts';
import { HOME_VIEW, viewsOf } from './views.ts';

const { connection } = defineProps<{ connection: ConnectionState }>();
const { t } = useText();
const commands = useCommandsStore();
const workbench = useWorkbenchStore();
const views = computed(() => viewsOf(connection, 'tab').filter(({ found }) => found?.(connection.connectionId) ?? true));
const active = computed(() => workbench.activeTab(connection.connectionId) ?? HOME_VIEW);
</script>

<template>
  <nav v-if="views.length > 0" class="views" :aria-label="t('overview.views')">
    <button
      v-for="view in views"
      :key="view.name"
      type="button"
      class="view"
      :class="{ active: view.name === active }"
      :aria-current="view.name === active ? 'page' : undefined"
      @click="workbench.openView(connection.connectionId, view.name)"
    >
      <component :is="view.icon" :size="15" :stroke-width="1.75" aria-hidden="true" />
      <span class="truncate name">{{ t(`view.${view.name}.name`) }}</span>
      <kbd>{{ commands.keysShown(view.command) }}</kbd>
    </button>
  </nav>
</template>

<style scoped>
.views {
  flex: none;
  padding: 5px;
  border-bottom: 1px solid var(--line);
}

.view {
  display: flex;
  align-items: center;
  gap: var(--s-2);
  width: 100%;
  height: var(--row-roomy);
  padding: 0 var(--s-2);
  border-radius: var(--radius-m);
  color: var(--text-muted);
}

.view:hover {
  background: var(--bg-hover);
}

.active {
  background: var(--bg-selected);
  color: var(--text);
  font-weight: var(--weight-medium);
}

.name {
  flex: 1;
}

kbd {
  color: var(--text-faint);
  font: inherit;
  font-size: var(--text-xs);
}
</style>
