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
import { viewsOf } from '../../base/views.ts';

const { connectionId } = defineProps<{ connectionId: string }>();
const { t } = useText();
const workbench = useWorkbenchStore();
const commands = useCommandsStore();
const connections = useConnectionsStore();

const views = computed(() => viewsOf(connections.byId.get(connectionId), 'panel'));
const tabs = computed(() => views.value.map(({ name, title, icon }) => ({ value: name, label: t(title), icon })));
const desk = computed(() => workbench.desk(connectionId));
/** Falls back to the first view if the one that was open last is no longer available. */
const shown = computed(() => views.value.find(({ name }) => name === desk.value?.panel)?.name ?? views.value[0]?.name);

function choose(panel: ViewName): void {
  if (desk.value !== undefined) desk.value.panel = panel;
}

function hide(): void {
  if (desk.value !== undefined) desk.value.panelOpen = false;
}
</script>

<template>
  <section v-if="desk && shown" class="panel-area" :aria-label="t('workbench.panel')">
    <Tabs :model-value="shown" :label="t('workbench.panel')" :tabs="tabs" @update:model-value="choose">
      <template v-for="view in views" :key="view.name" #[view.name]
        ><component :is="view.component" :connection-id="connectionId"
      /></template>
      <template #end>
        <IconButton
          size="small"
          :icon="ChevronDown"
          :label="t('workbench.hidePanel')"
          :keys="commands.keysShown('togglePanel')"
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
