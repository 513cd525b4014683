<script setup lang="ts">
/** The bottom panel of a connection, with one tab for each panel view. While it is collapsed, only its tabs show. */
import { ChevronDown, ChevronUp } from '@lucide/vue';
import { computed, provide, useId, useTemplateRef } from 'vue';
import { listConnectionViews } from '../../shared/view/base/views.ts';
import { useText } from '../../shared/view/i18n/use-text.ts';
import { useCommandsStore } from '../../shared/view/stores/commands.ts';
import { useConnectionsStore } from '../../connections/view/stores/connections.ts';
import { useWorkbenchStore } from '../../workbench/view/stores/workbench.ts';
import ConnectionBadge from '../../connections/view/ConnectionBadge.vue';
import IconButton from '../../shared/view/components/base/IconButton.vue';
import { PANEL_ACTIONS_KEY } from '../../workbench/view/panel-actions.ts';

const { connectionId, collapsed = false } = defineProps<{ connectionId: string; collapsed?: boolean }>();
const { t } = useText();
const workbench = useWorkbenchStore();
const commands = useCommandsStore();
const connections = useConnectionsStore();
const id = useId();
provide(PANEL_ACTIONS_KEY, useTemplateRef<HTMLElement>('actions'));

const views = computed(() => listConnectionViews(connections.byId.get(connectionId), 'panel'));
/** The selected view. It falls back to the first view if the saved one is not available. */
const current = computed(
  () => views.value.find(({ name }) => name === workbench.getWorkspace(connectionId)?.panel) ?? views.value[0],
);

function onKey(event: KeyboardEvent): void {
  if (event.altKey || (event.key !== 'ArrowRight' && event.key !== 'ArrowLeft')) return;
  const tabs = [...(event.currentTarget as HTMLElement).querySelectorAll('button')];
  const at = tabs.indexOf(event.target as HTMLButtonElement) + (event.key === 'ArrowRight' ? 1 : -1);
  tabs.at(at % tabs.length)?.focus();
}
</script>

<template>
  <section v-if="current" class="panel-area" :class="{ collapsed }" :aria-label="t('workbench.panel')">
    <div class="bar">
      <div class="list" role="tablist" :aria-label="t('workbench.panel')" @keydown="onKey">
        <button
          v-for="{ name, title, icon } in views"
          :id="`${id}-${name}`"
          :key="name"
          type="button"
          role="tab"
          class="tab"
          :aria-selected="!collapsed && name === current.name"
          :tabindex="name === current.name ? 0 : -1"
          @click="workbench.showPanel(connectionId, name)"
        >
          <component :is="icon" :size="14" aria-hidden="true" />{{ t(title) }}
        </button>
      </div>
      <ConnectionBadge v-if="workbench.isMixed" :connection-id="connectionId" />
      <div ref="actions" class="actions" />
      <IconButton
        class="toggle"
        size="small"
        :icon="collapsed ? ChevronUp : ChevronDown"
        :label="t(collapsed ? 'workbench.showPanel' : 'workbench.hidePanel')"
        :keys="commands.getShortcutLabel('togglePanel')"
        @click="commands.run('togglePanel')"
      />
    </div>
    <div v-if="!collapsed" class="content" role="tabpanel" tabindex="0" :aria-labelledby="`${id}-${current.name}`">
      <component :is="current.component" :key="current.name" :connection-id="connectionId" />
    </div>
  </section>
</template>

<style scoped>
.panel-area {
  container-type: inline-size;
  display: flex;
  flex-direction: column;
  height: 100%;
  background: var(--bg-sheet);
}

.collapsed {
  flex: none;
  height: 28px;
  border-top: 1px solid var(--line);
}

/* In a narrow panel, the buttons move to a second line rather than cover a tab. */
.bar {
  display: flex;
  flex: none;
  flex-wrap: wrap;
  align-items: center;
  gap: 0 var(--s-2);
  padding: 0 var(--s-2) 0 var(--s-4);
  background: var(--bg-sunken);
}

.list {
  display: flex;
  gap: var(--s-1);
  height: 27px;
}

.tab {
  display: flex;
  align-items: center;
  gap: 6px;
  padding: 0 var(--s-2);
  color: var(--text-muted);
  font-size: var(--text-sm);
  white-space: nowrap;
}

.tab:hover {
  color: var(--text);
}

.tab[aria-selected='true'] {
  box-shadow: inset 0 -2px var(--accent);
  color: var(--text);
}

.actions {
  display: flex;
  flex: 1;
  align-items: center;
  justify-content: flex-end;
  gap: var(--s-2);
}

.content {
  flex: 1;
  min-height: 0;
  overflow: auto;
  border-top: 1px solid var(--line);
}

.tab:focus-visible,
.content:focus-visible {
  outline-offset: -2px;
}

/* In a narrow panel, the tab icons are hidden to leave room for the labels and the buttons. */
@container (width < 640px) {
  .tab svg {
    display: none;
  }
}
</style>
