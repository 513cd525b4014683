<script setup lang="ts">
/** The bottom panel, with one tab for each panel view. */
import { ChevronDown } from '@lucide/vue';
import { computed } from 'vue';
import type { ViewName } from '../../i18n/command-name.ts';
import { useText } from '../../i18n/use-text.ts';
import { useCommandsStore } from '../../stores/commands.ts';
import { useConnectionsStore } from '../../stores/connections.ts';
import { useWorkbenchStore } from '../../stores/workbench.ts';
import IconButton from '../base/IconButton.vue';
import Tabs from '../base/Tabs.vue';
import { listConnectionViews } from '../../base/views.ts';

const { connectionId } = defineProps<{ connectionId: string }>();
const { t } = useText();
const workbench = useWorkbenchStore();
const commands = useCommandsStore();
const connections = useConnectionsStore();

const views = computed(() => listConnectionViews(connections.byId.get(connectionId), 'panel'));
const tabs = computed(() => views.value.map(({ name, title, icon }) => ({ value: name, label: t(title), icon })));
const workspace = computed(() => workbench.getWorkspace(connectionId));
/** The view to show in the panel. It falls back to the first view if the last open view is no longer available. */
const activePanel = computed(
  () => views.value.find(({ name }) => name === workspace.value?.panel)?.name ?? views.value[0]?.name,
);

function selectPanel(panel: ViewName): void {
  if (workspace.value !== undefined) workspace.value.panel = panel;
}

function hide(): void {
  if (workspace.value !== undefined) workspace.value.panelOpen = false;
}
</script>

<template>
  <section v-if="workspace && activePanel" class="panel-area" :aria-label="t('workbench.panel')">
    <Tabs :model-value="activePanel" :label="t('workbench.panel')" :tabs="tabs" @update:model-value="selectPanel">
      <template v-for="view in views" :key="view.name" #[view.name]
        ><component :is="view.component" :connection-id="connectionId"
      /></template>
      <template #end>
        <IconButton
          size="small"
          :icon="ChevronDown"
          :label="t('workbench.hidePanel')"
          :keys="commands.getShortcutLabel('togglePanel')"
          @click="hide"
        />
      </template>
    </Tabs>
  </section>
</template>

<style scoped>
.panel-area {
  container-type: inline-size;
  height: 100%;
  background: var(--bg-sheet);
}

/* In a narrow panel, the tab icons are hidden to leave room for the labels and the hide button. */
@container (width < 520px) {
  .panel-area > :deep(.tabs > .bar .tab svg) {
    display: none;
  }
}
</style>
