<script setup lang="ts">
/**
 * The znode pane: a header with the toolbar, the sub-tabs, and the inspector. An editor group has one pane, and a click
 * only swaps its `ZnodeTab`. A child component that holds state of one znode therefore needs the tab's key.
 */
import { PanelRight } from '@lucide/vue';
import { computed, defineAsyncComponent, provide, ref, useTemplateRef, watch } from 'vue';
import { useText } from '../../shared/view/i18n/use-text.ts';
import { useInspectorPreferencesStore } from './stores/inspector-preferences.ts';
import IconButton from '../../shared/view/components/base/IconButton.vue';
import SlotOutlet from '../../shared/view/components/base/SlotOutlet.vue';
import Tabs from '../../shared/view/components/base/Tabs.vue';
import { useCommandHandler } from '../../shared/view/components/base/use-command-handler.ts';
import { useRegionLabel } from '../../shared/view/base/editor-group-context.ts';
import { znodeViewBannerSlot } from '../../znodes/view/extensions.ts';
import { provideNodeSaveAction } from '../../znodes/view/node-save-action.ts';
import { ZNODE_TAB_TOOLBAR_INJECTION_KEY } from '../../znodes/view/node-tab-toolbar.ts';
import NodeBanners from './NodeBanners.vue';
import NodeDataTab from './NodeDataTab.vue';
import NodeDeletedBanner from './NodeDeletedBanner.vue';
import NodeHeader from './NodeHeader.vue';
import NodeInspector from './NodeInspector.vue';
import NodeReadPlaceholder from './NodeReadPlaceholder.vue';
import NodeStatusLine from './NodeStatusLine.vue';
import NodeSubTab from './NodeSubTab.vue';
import SaveConflictDialog from './dialogs/SaveConflictDialog.vue';
import { useNodeCommands } from './use-node-commands.ts';
import { useZnodeTabs } from './znode-tab.ts';
import { focusEditor } from '#app/workbench/view/editor-focus.ts';

const HistoryTab = defineAsyncComponent(() => import('./history/HistoryTab.vue'));

const SUB_TAB_COMMANDS = [
  ['showDataTab', 'data'],
  ['showChildrenTab', 'children'],
  ['showAclTab', 'acl'],
  ['showWatchersTab', 'watch'],
  ['showHistoryTab', 'history'],
] as const;

const { connectionId, path, listKeptKeys } = defineProps<{
  connectionId: string;
  path: string;
  /** Returns the keys of the group's tabs that keep their state. It is a function, because a hidden pane gets no props. */
  listKeptKeys: () => readonly string[];
}>();

const { t } = useText();
const toRegionLabel = useRegionLabel();
const inspector = useInspectorPreferencesStore();
const nodeCommands = useNodeCommands();
const root = useTemplateRef<HTMLElement>('root');
const saveAction = provideNodeSaveAction();
provide(ZNODE_TAB_TOOLBAR_INJECTION_KEY, useTemplateRef<HTMLElement>('tools'));
const { tabs, current: tab } = useZnodeTabs(
  () => ({ connectionId, path }),
  () => listKeptKeys(),
  saveAction,
);

/** The inspector is shown or hidden separately for each sub-tab, and for each mode of Children. */
const pane = computed(() => {
  const { activeTab = 'data', childrenMode = 'list' } = tab.value ?? {};
  return activeTab === 'children' && childrenMode !== 'list' ? childrenMode : activeTab;
});
const showsData = computed(() => tab.value?.activeTab === 'data');
const isUnreadable = computed(() => tab.value?.doc.base === null && !tab.value.isLoading);

/** The key of the components that have menus. Changing it closes them. */
const menuKey = ref<number>(0);
// An open menu or a focused button was meant for the previous znode, and must not act on this one.
watch(tab, () => {
  if (root.value?.querySelector(':is([aria-haspopup], [role=combobox])[aria-expanded=true]')) menuKey.value++;
  root.value?.querySelector<HTMLElement>(':focus')?.blur();
});

for (const [command, subTab] of SUB_TAB_COMMANDS)
  useCommandHandler(
    command,
    () => {
      tab.value?.selectTab(subTab);
      focusEditor();
    },
    () => tab.value?.tabs.some(({ value }) => value === subTab) === true,
  );
useCommandHandler(
  'toggleInspector',
  () => inspector.toggle(pane.value),
  () => tab.value?.canInspect === true,
);
useCommandHandler('refresh', () => tab.value?.refresh());
useCommandHandler(
  'readNewest',
  () => nodeCommands.run('readNewest', { connectionId, path }),
  () => tab.value?.access.capabilities.watch === true,
);
</script>

<template>
  <section
    ref="root"
    class="node-view"
    :data-loading="tab?.isLoading || undefined"
    :aria-label="toRegionLabel(t('node.label', { path }))"
  >
    <template v-if="tab">
      <NodeHeader
        :key="`${menuKey} ${tab.connectionId}`"
        :doc="tab.doc"
        :access="tab.access"
        :save-action="saveAction"
        @refresh="tab.refresh"
      >
        <NodeStatusLine
          :doc="tab.doc"
          :access="tab.access"
          :active-tab="tab.activeTab"
          :edited-tabs="tab.editedTabs"
          :is-stale="tab.isStale"
          :is-refreshing="tab.subscription.isRefreshing.value"
          @show-tab="tab.showEdits"
        />
      </NodeHeader>
      <Tabs
        :model-value="tab.activeTab"
        :label="t('node.tabs.label')"
        :tabs="tab.tabs"
        @update:model-value="tab.selectTab"
      >
        <template #end>
          <div class="end hstack gap-1 push-end">
            <div ref="tools" class="tools hstack wrap gap-1" />
            <IconButton
              :icon="PanelRight"
              :label="t(inspector.isShownOn(pane) ? 'node.inspector.hide' : 'node.inspector.show')"
              :disabled="!tab.canInspect"
              data-command="toggleInspector"
              @click="inspector.toggle(pane)"
            />
          </div>
        </template>
        <div class="body">
          <div class="content">
            <KeepAlive :key="`data ${menuKey}`">
              <NodeDataTab v-if="showsData && !isUnreadable" :tab="tab" :open-tabs="tabs" />
            </KeepAlive>
            <NodeReadPlaceholder v-if="showsData && isUnreadable" :key="`unreadable ${tab.id}`" :tab="tab" />
            <KeepAlive v-for="{ id } in tabs" :key="id">
              <HistoryTab v-if="id === tab.id && tab.activeTab === 'history'" :tab="tab" />
              <NodeSubTab v-else-if="id === tab.id && !showsData" :tab="tab" />
            </KeepAlive>
            <!-- These arrive late and differ in height, so nothing that they could move is below them. -->
            <NodeDeletedBanner
              v-if="tab.isShown && ['data', 'children', 'acl'].includes(tab.activeTab)"
              :key="`deleted ${tab.id}`"
              :doc="tab.doc"
              :access="tab.access"
            />
            <NodeBanners
              v-if="showsData"
              :key="`banners ${tab.id}`"
              :doc="tab.doc"
              :awaits-refresh="tab.subscription.awaitsRefresh.value"
              @refresh="tab.refresh"
            />
            <div class="banners">
              <SlotOutlet
                :of="znodeViewBannerSlot"
                :props="{
                  connectionId: tab.connectionId,
                  path: tab.path,
                  mzxid: tab.doc.base?.stat.mzxid,
                  inDialog: false,
                }"
              />
            </div>
          </div>
          <NodeInspector
            v-if="tab.canInspect && inspector.isShownOn(pane)"
            :doc="tab.doc"
            :access="tab.access"
            @edit-acl="tab.selectTab('acl')"
          />
        </div>
      </Tabs>
      <SaveConflictDialog
        v-if="tab.isShown && tab.doc.conflict && tab.doc.base"
        :key="tab.id"
        :doc="tab.format.doc.value"
        :access="tab.format.access.value"
      />
    </template>
  </section>
</template>

<style scoped>
.node-view {
  display: flex;
  flex-direction: column;
  height: 100%;
  min-height: 0;
  background: var(--bg-sheet);
  container: znode / inline-size;
}

.node-view > :deep(.tabs) {
  flex: 1;
  min-height: 0;
}

/* Tools that do not fit next to the tabs wrap onto a second row, so that nothing is clipped. */
.node-view > :deep(.tabs > .bar) {
  flex-wrap: wrap;
  gap: 0 var(--s-2);
  height: auto;
  padding-inline: var(--s-6);
}

.node-view > :deep(.tabs > .bar > .list) {
  flex: 1 0 auto;
  gap: var(--s-5);
  max-width: 100%;
  height: 30px;
}

.node-view > :deep(.tabs > .bar > .list > .tab) {
  padding: 0;
  font-size: var(--text-md);
}

.banners {
  position: relative;
  flex: none;
  max-height: 30%;
  overflow: auto;
  border-top: 1px solid var(--line);
  background: var(--bg-sunken);
  font-size: var(--text-sm);
}

.banners:empty {
  display: none;
}

.end {
  min-width: 0;
}

.tools {
  min-width: 0;
  min-height: 30px;
  justify-content: flex-end;
  padding-block: 2px;
}

.tools:empty {
  display: none;
}

.body {
  display: flex;
  height: 100%;
}

.content {
  position: relative;
  display: flex;
  flex: 1;
  flex-direction: column;
  min-width: 0;
  min-height: 0;
  overflow: auto;
}

/* The sub-tab's content, which comes before the banners. */
.content > :first-child {
  flex: 1;
  min-height: 0;
}

/* When the editor shrinks, Monaco keeps its size for one more frame, and must not cover a banner. */
.content > :deep(:is(.note-bar, .failure)) {
  position: relative;
  border-top: 1px solid var(--line);
  border-bottom: 0;
}

/* The tools would fit next to the tabs of some znodes here, but the content must start at the same height for all. */
@container znode (width < 816px) {
  .end:has(.tools:not(:empty)):not(:has(.data-tools)) {
    flex-basis: 100%;
    justify-content: flex-end;
  }
}

@container znode (width < 470px) {
  .end:has(.tools:not(:empty)) {
    flex-basis: 100%;
    justify-content: flex-end;
  }
}

@container znode (width < 720px) {
  .body {
    flex-direction: column;
  }

  .node-view > :deep(.tabs > .bar > .list) {
    gap: var(--s-4);
  }
}
</style>
