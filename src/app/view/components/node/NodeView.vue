<script setup lang="ts">
/** Shows one open znode, with tabs for its children, data, Stat, ACL, watches and history. */
import { Ellipsis, RefreshCw } from '@lucide/vue';
import { computed, onActivated, onBeforeUnmount, onDeactivated, provide, ref, useTemplateRef, watch } from 'vue';
import { escapeForDisplay } from '../../../../core/model/display-escape.ts';
import { useFormat } from '../../i18n/use-format.ts';
import { useText } from '../../i18n/use-text.ts';
import { useAclStore } from '../../stores/acl.ts';
import { useConnectionsStore } from '../../stores/connections.ts';
import { useNodeStore } from '../../stores/node.ts';
import { useWorkbenchStore } from '../../stores/workbench.ts';
import Badge from '../base/Badge.vue';
import EmptyState from '../base/EmptyState.vue';
import IconButton from '../base/IconButton.vue';
import DropdownMenu from '../base/DropdownMenu.vue';
import SlotOutlet from '../base/SlotOutlet.vue';
import Spinner from '../base/Spinner.vue';
import Tabs from '../base/Tabs.vue';
import GlossaryTerm from '../base/GlossaryTerm.vue';
import { useCommandHandler } from '../base/use-command.ts';
import HistoryView from '../history/HistoryView.vue';
import AclTab from './AclTab.vue';
import ChildrenTab from './ChildrenTab.vue';
import SaveConflictDialog from './SaveConflictDialog.vue';
import NodeDataTab from './NodeDataTab.vue';
import NodeDeletedBanner from './NodeDeletedBanner.vue';
import NodeBanners from './NodeBanners.vue';
import NodeStatTab from './NodeStatTab.vue';
import NodeReadPlaceholder from './NodeReadPlaceholder.vue';
import NodeWatchTab from './NodeWatchTab.vue';
import { ephemeralOwnerLinkExtensions, znodeViewBannerSlot, znodeViewTabExtensions } from './extensions.ts';
import { getInitialNodeViewTab, rememberNodeViewTab, type NodeViewTab } from './last-node-tab.ts';
import { ZNODE_TAB_TOOLBAR_INJECTION_KEY } from './node-tab-toolbar.ts';
import NodeReadInfo from './NodeReadInfo.vue';
import { useZnodeEditRestrictions } from './use-node-access.ts';
import { useNodeCommands } from './use-node-commands.ts';

const { connectionId, path } = defineProps<{ connectionId: string; path: string }>();

const { t } = useText();
const { number } = useFormat();
const nodes = useNodeStore();
const acls = useAclStore();
const workbench = useWorkbenchStore();
const connections = useConnectionsStore();
const nodeCommands = useNodeCommands();
const access = useZnodeEditRestrictions(
  () => connectionId,
  () => path,
);

const doc = computed(() => nodes.doc(connectionId, path));
const childCount = computed(() => doc.value?.base?.stat.numChildren ?? 0);
const allTabs = computed(() => [
  { value: 'data' as const, label: t('node.tabs.data') },
  { value: 'stat' as const, label: t('node.tabs.stat') },
  { value: 'acl' as const, label: t('node.tabs.acl') },
  { value: 'watch' as const, label: t('node.tabs.watch') },
  { value: 'history' as const, label: t('node.tabs.history') },
]);
/** The built-in tabs. A znode in a file never changes, so it has no watch and history tabs. */
const standardTabs = computed(() => (access.value.capabilities.write ? allTabs.value : allTabs.value.slice(0, 3)));
/** The zxid that selects the point in time shown for an opened data directory, or null for any other source. */
const snapshotZxid = computed(() => {
  const source = connections.byId.get(connectionId)?.source;
  return source?.dataDir === undefined ? null : source.zxid;
});
const addedTabs = computed(() => {
  const connection = connections.byId.get(connectionId);
  return connection === undefined ? [] : znodeViewTabExtensions.items.filter(({ when }) => when(connection));
});
const tabs = computed(() => [
  ...(childCount.value > 0
    ? [{ value: 'children' as const, label: t('node.tabs.children'), note: number(childCount.value) }]
    : []),
  ...standardTabs.value,
  ...addedTabs.value.map(({ id, label }) => ({ value: id, label: t(label) })),
]);
/** The selected tab. It is null until the znode has been read and the initial tab is known. */
const selectedTab = ref<NodeViewTab | null>(null);
/**
 * The tab that is displayed. It falls back to the data tab if the selected tab disappears, for example when the last
 * child is deleted.
 */
const activeTab = computed<NodeViewTab>(
  () => tabs.value.find(({ value }) => value === selectedTab.value)?.value ?? 'data',
);
const tools = useTemplateRef<HTMLElement>('tools');
provide(ZNODE_TAB_TOOLBAR_INJECTION_KEY, tools);
const profileId = computed(() => connections.byId.get(connectionId)?.profileId);
const menu = computed(() => nodeCommands.menu({ connectionId, path }, access.value.readOnly, false));
const owner = computed(() => doc.value?.base?.stat.ephemeralOwner ?? 0n);
const ephemeral = computed(() => owner.value !== 0n);
const missing = computed(() => doc.value?.base === null && doc.value.failure?.code === 'NoNode');
const denied = computed(() => doc.value?.base === null && doc.value.failure?.code === 'NoAuth');
/**
 * Whether the znode's ACL could be read. The ACL can be readable even if the data is not: ADMIN permission is enough,
 * and old servers show the ACL to every client.
 */
const isAclReadable = computed(() => acls.doc(connectionId, path)?.base != null);
const placeholderProps = computed(() => ({
  connectionId,
  path,
  failure: doc.value?.failure ?? null,
  readOnly: access.value.readOnly,
  aclShown: isAclReadable.value,
  onRetry: refresh,
  onShowAcl: () => selectTab('acl'),
}));

/** Counts the user's refresh requests. The children table reloads when it changes. */
const refreshCount = ref<number>(0);
function refresh(): void {
  refreshCount.value++;
  void nodes.read(connectionId, path);
  if (selectedTab.value === 'acl') void acls.read(connectionId, path);
}

function selectTab(tab: NodeViewTab): void {
  selectedTab.value = tab;
  rememberNodeViewTab(connectionId, tab);
}
watch(
  () => doc.value?.base != null,
  (isRead) => {
    if (isRead)
      selectedTab.value ??= getInitialNodeViewTab(
        connectionId,
        childCount.value > 0,
        (doc.value?.base?.data?.length ?? 0) > 0,
      );
  },
  { immediate: true },
);
watch(
  () => acls.tabRequest,
  (request) => {
    if (request?.connectionId !== connectionId || request.path !== path) return;
    selectedTab.value = 'acl';
    acls.tabRequest = null;
  },
  { immediate: true },
);
watch(snapshotZxid, (zxid) => {
  if (zxid === null) return;
  refresh();
  if (selectedTab.value !== 'acl' && isAclReadable.value) void acls.read(connectionId, path);
});
watch(
  missing,
  (isMissing) => {
    if (isMissing) selectedTab.value ??= addedTabs.value.find(({ isPreferred }) => isPreferred)?.id ?? null;
  },
  { immediate: true },
);
watch(
  denied,
  (isDenied) => {
    if (isDenied && access.value.capabilities.acls) void acls.read(connectionId, path);
  },
  { immediate: true },
);
watch(
  () => nodes.isNodeDirty(connectionId, path) || acls.isAclDirty(connectionId, path),
  (dirty) => workbench.setDirty(connectionId, path, dirty),
);
nodes.open(connectionId, path);
onActivated(() => nodes.setActive(connectionId, path, true));
onDeactivated(() => nodes.setActive(connectionId, path, false));
onBeforeUnmount(() => {
  nodes.release(connectionId, path);
  acls.release(connectionId, path);
});
useCommandHandler('refresh', refresh);
useCommandHandler(
  'readNewest',
  () => nodeCommands.run('readNewest', { connectionId, path }),
  () => access.value.capabilities.watch,
);
</script>

<template>
  <section class="node-view" :aria-label="t('node.label', { path })">
    <h2 class="sr-only">{{ escapeForDisplay(path) }}</h2>
    <SlotOutlet
      :of="znodeViewBannerSlot"
      :props="{ connectionId, path, mzxid: doc?.base?.stat.mzxid, inDialog: false }"
    />
    <template v-if="doc">
      <Tabs :model-value="activeTab" :label="t('node.tabs.label')" :tabs="tabs" @update:model-value="selectTab">
        <template #end>
          <div class="end">
            <Badge v-if="ephemeral"
              ><GlossaryTerm word="ephemeral">{{ t('node.delete.ephemeral') }}</GlossaryTerm></Badge
            >
            <template v-if="ephemeral && access.capabilities.servers && activeTab === 'data'">
              <button
                v-for="link in ephemeralOwnerLinkExtensions.items"
                :key="link.label"
                type="button"
                class="link truncate"
                @click="link.open(connectionId, owner)"
              >
                {{ t(link.label) }}
              </button>
            </template>
            <NodeReadInfo
              v-if="doc.base && (activeTab === 'children' || activeTab === 'stat')"
              :connection-id="connectionId"
              :value="doc.base"
              :access="access"
            />
            <div ref="tools" class="tools" />
            <Spinner v-if="doc.busy === 'reading'" />
            <IconButton
              v-else-if="access.capabilities.watch"
              size="small"
              :icon="RefreshCw"
              :label="t('common.readAgain')"
              @click="refresh"
            />
            <DropdownMenu :items="menu" align="end">
              <IconButton size="small" :icon="Ellipsis" :label="t('node.actions')" />
            </DropdownMenu>
          </div>
        </template>
        <template #children
          ><ChildrenTab class="table" :connection-id="connectionId" :path="path" :refreshed="refreshCount"
        /></template>
        <template #data>
          <div class="part">
            <NodeDeletedBanner :doc="doc" :access="access" />
            <NodeBanners :doc="doc" />
            <NodeDataTab v-if="doc.base" :doc="doc" :access="access" />
            <NodeReadPlaceholder v-else v-bind="placeholderProps" />
          </div>
        </template>
        <template #stat>
          <div class="part">
            <NodeDeletedBanner :doc="doc" :access="access" />
            <EmptyState v-if="doc.base?.noStat" :title="t('file.noStatTitle')" :text="t('file.noStatText')" />
            <NodeStatTab
              v-else-if="doc.base"
              :connection-id="connectionId"
              :stat="doc.base.stat"
              :path="path"
              :session-id="access.sessionId"
            />
            <NodeReadPlaceholder v-else v-bind="placeholderProps" />
          </div>
        </template>
        <template #acl>
          <div class="part">
            <NodeDeletedBanner :doc="doc" :access="access" />
            <NodeReadPlaceholder v-if="missing" v-bind="placeholderProps" />
            <AclTab
              v-else-if="access.capabilities.acls"
              :connection-id="connectionId"
              :path="path"
              :access="access"
              :gone="doc.gone"
            />
            <EmptyState v-else :title="t('file.noAclsTitle')" :text="t('file.noAclsText')" />
          </div>
        </template>
        <template v-for="{ id, component } in addedTabs" :key="id" #[id]>
          <component :is="component" :connection-id="connectionId" :path="path" />
        </template>
        <template #watch><NodeWatchTab :connection-id="connectionId" :path="path" /></template>
        <template #history><HistoryView v-if="profileId" :of="{ profileId, path }" /></template>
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
  min-height: 30px;
  padding-inline-end: max(var(--s-2), 100% - var(--content-max));
}

.node-view > :deep(.tabs > .bar > .list) {
  flex: 1 0 auto;
  height: 29px;
}

.table {
  max-width: var(--content-max);
}

.end {
  display: flex;
  align-items: center;
  gap: var(--s-2);
  min-width: 0;
  min-height: 29px;
  margin-inline-start: auto;
}

.tools {
  display: flex;
  flex-wrap: wrap;
  align-items: center;
  justify-content: flex-end;
  gap: 3px;
  padding-block: 2px;
}

.tools:empty {
  display: none;
}

.part {
  position: relative;
  display: flex;
  flex-direction: column;
  height: 100%;
  min-height: 0;
}

.part > :last-child {
  flex: 1;
  min-height: 0;
}
</style>
