<script setup lang="ts">
/** Shows the tab strip and the znode or view of the active tab. Inactive tabs keep their state. */
import { computed, defineAsyncComponent } from 'vue';
import { isNonZnodeTabPath } from '../../base/tab-set.ts';
import { parseViewTabId } from '../../i18n/command-name.ts';
import { useText } from '../../i18n/use-text.ts';
import { useCommandsStore } from '../../stores/commands.ts';
import { useConnectionsStore } from '../../stores/connections.ts';
import { useWorkbenchStore } from '../../stores/workbench.ts';
import Button from '../base/Button.vue';
import EmptyState from '../base/EmptyState.vue';
import { znodeWatchTabSlot } from '../node/extensions.ts';
import EditorTabs from './EditorTabs.vue';
import { getView, HOME_VIEW, listConnectionViews } from '../../base/views.ts';

/** The maximum number of tabs whose state KeepAlive retains. */
const MAX_CACHED_TABS = 12;

const { connectionId } = defineProps<{ connectionId: string }>();
const { t } = useText();
const connections = useConnectionsStore();
const workbench = useWorkbenchStore();
const commands = useCommandsStore();
const NodeView = defineAsyncComponent(() => znodeWatchTabSlot.loadWith(import('../node/NodeView.vue')));
const home = computed(() =>
  listConnectionViews(connections.byId.get(connectionId)).some(({ name }) => name === HOME_VIEW) ? HOME_VIEW : null,
);
const active = computed(() => workbench.activeTab(connectionId) ?? home.value);
const activeContent = computed(() => {
  const path = active.value;
  if (path === null) return null;
  if (!isNonZnodeTabPath(path)) return { component: NodeView, props: { connectionId, path } };
  const { name, subject } = parseViewTabId(path);
  const { component, each } = getView(name);
  return each === undefined || subject === ''
    ? { component, props: { connectionId } }
    : { component: each.component, props: { connectionId, subject } };
});
</script>

<template>
  <section class="node-area">
    <EditorTabs v-if="workbench.tabsOf(connectionId).length > 0" :connection-id="connectionId" />
    <div class="view">
      <KeepAlive :max="MAX_CACHED_TABS">
        <component :is="activeContent.component" v-if="activeContent" :key="active" v-bind="activeContent.props" />
      </KeepAlive>
      <EmptyState
        v-if="!activeContent"
        drawing="whole"
        :title="t('workbench.noNodeTitle')"
        :text="t('workbench.noNodeText')"
      >
        <Button size="small" @click="commands.run('goToPath')">{{ t('command.goToPath') }}</Button>
      </EmptyState>
    </div>
  </section>
</template>

<style scoped>
.node-area {
  container: group / inline-size;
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
