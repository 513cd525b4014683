<script setup lang="ts">
/** Shows the tab strip and the znode or view of the active tab. Inactive tabs keep their state. */
import { computed, defineAsyncComponent } from 'vue';
import { isView } from '../../base/tab-set.ts';
import { viewOfTab } from '../../i18n/command-name.ts';
import { useText } from '../../i18n/use-text.ts';
import { useCommandsStore } from '../../stores/commands.ts';
import { useConnectionsStore } from '../../stores/connections.ts';
import { useWorkbenchStore } from '../../stores/workbench.ts';
import Button from '../base/Button.vue';
import EmptyState from '../base/EmptyState.vue';
import { nodeWatchSlot } from '../node/extensions.ts';
import NodeTabs from './NodeTabs.vue';
import { getView, HOME_VIEW, viewsOf } from '../../base/views.ts';

/** The maximum number of tabs whose state KeepAlive retains. */
const KEPT_MAX = 12;

const { connectionId } = defineProps<{ connectionId: string }>();
const { t } = useText();
const connections = useConnectionsStore();
const workbench = useWorkbenchStore();
const commands = useCommandsStore();
const NodeView = defineAsyncComponent(() => nodeWatchSlot.loadWith(import('../node/NodeView.vue')));
const home = computed(() =>
  viewsOf(connections.byId.get(connectionId)).some(({ name }) => name === HOME_VIEW) ? HOME_VIEW : null,
);
const active = computed(() => workbench.activeTab(connectionId) ?? home.value);
const shown = computed(() => {
  const path = active.value;
  if (path === null) return null;
  if (!isView(path)) return { component: NodeView, props: { connectionId, path } };
  const { name, subject } = viewOfTab(path);
  const { component, each } = getView(name);
  return each === undefined || subject === ''
    ? { component, props: { connectionId } }
    : { component: each.component, props: { connectionId, subject } };
});
</script>

<template>
  <section class="node-area">
    <NodeTabs v-if="workbench.tabsOf(connectionId).length > 0" :connection-id="connectionId" />
    <div class="view">
      <KeepAlive :max="KEPT_MAX">
        <component :is="shown.component" v-if="shown" :key="active" v-bind="shown.props" />
      </KeepAlive>
      <EmptyState v-if="!shown" drawing="whole" :title="t('workbench.noNodeTitle')" :text="t('workbench.noNodeText')">
        <Button size="small" @click="commands.run('goToPath')">{{ t('command.goToPath') }}</Button>
      </EmptyState>
    </div>
  </section>
</template>

<style scoped>
.node-area {
  display: flex;
  flex-direction: column;
  height: 100%;
  background: var(--bg-sheet);
}

.view {
  flex: 1;
  min-height: 0;
  overflow: hidden;
}
</style>
