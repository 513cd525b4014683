<script setup lang="ts">
/** The znode editor: a header with the toolbar, the sub-tabs, and the inspector. */
import { PanelRight } from '@lucide/vue';
import { computed, provide, ref, useTemplateRef, watch } from 'vue';
import { useText } from '../../shared/view/i18n/use-text.ts';
import { useAclStore } from '../../acl/view/stores/acl.ts';
import { useConnectionsStore } from '../../connections/view/stores/connections.ts';
import { useInspectorPreferencesStore } from './stores/inspector-preferences.ts';
import { useNodeStore } from '../../znodes/view/stores/node.ts';
import { useTreeStore } from '../../tree/view/stores/tree.ts';
import { useWorkbenchStore } from '../../workbench/view/stores/workbench.ts';
import EmptyState from '../../shared/view/components/base/EmptyState.vue';
import IconButton from '../../shared/view/components/base/IconButton.vue';
import SlotOutlet from '../../shared/view/components/base/SlotOutlet.vue';
import Tabs from '../../shared/view/components/base/Tabs.vue';
import { useCommandHandler } from '../../shared/view/components/base/use-command-handler.ts';
import { useIsOnScreen } from '../../shared/view/components/base/use-is-on-screen.ts';
import HistoryView from '../../activity/view/HistoryView.vue';
import { useRegionLabel } from '../../shared/view/base/editor-group-context.ts';
import AclTab from '../../acl/view/AclTab.vue';
import { znodeHistorySlot, znodeViewBannerSlot } from '../../znodes/view/extensions.ts';
import { provideNodeSaveAction } from '../../znodes/view/node-save-action.ts';
import { ZNODE_TAB_TOOLBAR_INJECTION_KEY } from '../../znodes/view/node-tab-toolbar.ts';
import NodeBanners from './NodeBanners.vue';
import NodeChildren from './NodeChildren.vue';
import NodeDataTab from './NodeDataTab.vue';
import NodeDeletedBanner from './NodeDeletedBanner.vue';
import NodeHeader from './NodeHeader.vue';
import NodeInspector from './NodeInspector.vue';
import NodeReadPlaceholder from './NodeReadPlaceholder.vue';
import NodeStatusLine from './NodeStatusLine.vue';
import NodeWatchTab from '../../watches/view/NodeWatchTab.vue';
import SaveConflictDialog from './dialogs/SaveConflictDialog.vue';
import { useZnodeEditRestrictions } from '../../znodes/view/use-znode-edit-restrictions.ts';
import { useNodeCommands } from './use-node-commands.ts';
import { useNodeTabs } from './use-node-tabs.ts';
import { useSaveAndClose } from './use-save-and-close.ts';

const { connectionId, path } = defineProps<{ connectionId: string; path: string }>();

const { t } = useText();
const toRegionLabel = useRegionLabel();
const nodes = useNodeStore();
const acls = useAclStore();
const workbench = useWorkbenchStore();
const connections = useConnectionsStore();
const inspector = useInspectorPreferencesStore();
const nodeCommands = useNodeCommands();
const access = useZnodeEditRestrictions(
  () => connectionId,
  () => path,
);

const onScreen = useIsOnScreen();
const dataSubscription = nodes.use(connectionId, path, () => onScreen.value);
const aclSubscription = acls.use(connectionId, path, () => onScreen.value && access.value.capabilities.acls);
const doc = computed(() => nodes.doc(connectionId, path));
const { tabs, addedTabs, editedTabs, activeTab, childrenMode, showEdits } = useNodeTabs(connectionId, path, doc);
const saveAction = provideNodeSaveAction();
useSaveAndClose(connectionId, path, { editedTabs, activeTab, saveAction, showEdits });
provide(ZNODE_TAB_TOOLBAR_INJECTION_KEY, useTemplateRef<HTMLElement>('tools'));

const isStale = computed(
  () =>
    access.value.capabilities.watch &&
    (doc.value?.base != null || missing.value || denied.value) &&
    [dataSubscription, aclSubscription].some(({ status }) => status.value === 'stale'),
);
const profileId = computed(() => connections.byId.get(connectionId)?.profileId);
const missing = computed(() => doc.value?.base === null && doc.value.failure?.code === 'NoNode');
const denied = computed(() => doc.value?.base === null && doc.value.failure?.code === 'NoAuth');
/**
 * Whether the znode's ACL could be read. The ACL can be readable even if the data is not: ADMIN permission is enough,
 * and old servers show the ACL to every client.
 */
const isAclReadable = computed(() => acls.doc(connectionId, path)?.base != null);
const canInspect = computed(() => doc.value?.base != null || (denied.value && isAclReadable.value));
const placeholderProps = computed(() => ({
  connectionId,
  path,
  failure: doc.value?.failure ?? null,
  readOnly: access.value.readOnly,
  aclShown: isAclReadable.value,
  onRetry: refresh,
  onShowAcl: () => (activeTab.value = 'acl'),
}));
/** The inspector is shown or hidden separately for each sub-tab, and for each mode of Children. */
const pane = computed(() =>
  activeTab.value === 'children' && childrenMode.value !== 'list' ? childrenMode.value : activeTab.value,
);

/** Counts the user's refresh requests. The Children tab reloads when it changes. */
const refreshCount = ref<number>(0);
function refresh(): void {
  refreshCount.value++;
  void dataSubscription.refresh();
  const tree = useTreeStore().of(connectionId);
  if (tree.isStale.value) void tree.refresh(path);
  if (access.value.capabilities.acls) void aclSubscription.refresh();
}

watch(
  () => editedTabs.value.length > 0,
  (dirty) => workbench.setDirty(connectionId, path, dirty),
);
useCommandHandler('refresh', refresh);
useCommandHandler(
  'readNewest',
  () => nodeCommands.run('readNewest', { connectionId, path }),
  () => access.value.capabilities.watch,
);
</script>

<template>
  <section class="node-view" :aria-label="toRegionLabel(t('node.label', { path }))">
    <template v-if="doc">
      <NodeHeader :doc="doc" :access="access" :save-action="saveAction" @refresh="refresh">
        <NodeStatusLine
          :doc="doc"
          :access="access"
          :active-tab="activeTab"
          :edited-tabs="editedTabs"
          :is-stale="isStale"
          :is-refreshing="dataSubscription.isRefreshing.value"
          @show-tab="showEdits"
        />
      </NodeHeader>
      <div class="banners">
        <SlotOutlet
          :of="znodeViewBannerSlot"
          :props="{ connectionId, path, mzxid: doc.base?.stat.mzxid, inDialog: false }"
        />
      </div>
      <Tabs v-model="activeTab" :label="t('node.tabs.label')" :tabs="tabs" keep-mounted="data">
        <template #end>
          <div class="end hstack gap-1 push-end">
            <div ref="tools" class="tools hstack wrap gap-1" />
            <IconButton
              :icon="PanelRight"
              :label="t(inspector.isShownOn(pane) ? 'node.inspector.hide' : 'node.inspector.show')"
              :disabled="!canInspect"
              @click="inspector.toggle(pane)"
            />
          </div>
        </template>
        <template v-for="{ value: tab } in tabs" :key="tab" #[tab]>
          <div class="body">
            <div class="content">
              <NodeDeletedBanner
                v-if="tab === activeTab && ['data', 'children', 'acl'].includes(tab)"
                :doc="doc"
                :access="access"
              />
              <template v-if="tab === 'data'">
                <NodeBanners
                  v-if="tab === activeTab"
                  :doc="doc"
                  :awaits-refresh="dataSubscription.awaitsRefresh.value"
                  @refresh="refresh"
                />
                <!-- The editor keeps its undo stack, cursor and scroll position while another sub-tab is shown. -->
                <KeepAlive v-if="doc.base">
                  <NodeDataTab
                    v-if="tab === activeTab"
                    :doc="doc"
                    :access="access"
                    @show-children="activeTab = 'children'"
                  />
                </KeepAlive>
                <NodeReadPlaceholder v-else-if="tab === activeTab" v-bind="placeholderProps" />
              </template>
              <template v-else-if="tab === 'children'">
                <NodeChildren
                  v-if="doc.base && doc.failure?.code !== 'NoAuth'"
                  v-model:mode="childrenMode"
                  :doc="doc"
                  :access="access"
                  :refreshed="refreshCount"
                />
                <NodeReadPlaceholder v-else v-bind="placeholderProps" />
              </template>
              <template v-else-if="tab === 'acl'">
                <NodeReadPlaceholder v-if="missing" v-bind="placeholderProps" />
                <AclTab
                  v-else-if="access.capabilities.acls"
                  :connection-id="connectionId"
                  :path="path"
                  :access="access"
                  :gone="doc.gone"
                />
                <EmptyState v-else :title="t('file.noAclsTitle')" :text="t('file.noAclsText')" />
              </template>
              <NodeWatchTab v-else-if="tab === 'watch'" :connection-id="connectionId" :path="path" />
              <div v-else-if="tab === 'history'" class="history-tab">
                <SlotOutlet :of="znodeHistorySlot" :props="{ connectionId, path }" />
                <HistoryView v-if="profileId" class="operations" :of="{ profileId, path }" />
              </div>
              <component
                :is="addedTabs.find(({ id }) => id === tab)?.component"
                v-else
                :connection-id="connectionId"
                :path="path"
              />
            </div>
            <NodeInspector
              v-if="tab === activeTab && canInspect && inspector.isShownOn(pane)"
              :doc="doc"
              :access="access"
              @edit-acl="activeTab = 'acl'"
            />
          </div>
        </template>
      </Tabs>
      <SaveConflictDialog v-if="doc.conflict && doc.base" :doc="doc" :access="access" />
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
  height: 35px;
}

.node-view > :deep(.tabs > .bar > .list > .tab) {
  padding: 0;
  font-size: var(--text-md);
}

.history-tab {
  display: flex;
  flex-direction: column;
  height: 100%;
}

.operations {
  min-height: 0;
}

.banners {
  display: contents;
}

.node-view > .banners > :deep(*) {
  padding-inline: var(--s-6);
  border-bottom: 0;
}

.end {
  min-width: 0;
}

.tools {
  min-width: 0;
  justify-content: flex-end;
  padding-block: var(--s-1);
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

.content > :last-child {
  flex: 1;
  min-height: 0;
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
