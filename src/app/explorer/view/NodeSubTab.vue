<script setup lang="ts">
/** The content of a znode's sub-tab, unless that is Data or History. Each znode has its own instance. */
import { computed, defineAsyncComponent } from 'vue';
import AclTab from '../../acl/view/AclTab.vue';
import EmptyState from '../../shared/view/components/base/EmptyState.vue';
import { useText } from '../../shared/view/i18n/use-text.ts';
import NodeChildren from './NodeChildren.vue';
import NodeReadPlaceholder from './NodeReadPlaceholder.vue';
import type { ZnodeTab } from './znode-tab.ts';

const NodeWatchTab = defineAsyncComponent(() => import('../../watches/view/NodeWatchTab.vue'));

const { tab } = defineProps<{ tab: ZnodeTab }>();
const { t } = useText();

const znode = computed(() => ({ connectionId: tab.connectionId, path: tab.path }));
const addedTab = computed(() => tab.addedTabs.find(({ id }) => id === tab.activeTab));
/** The children are listed while the znode is still loading, which saves a round trip. */
const canListChildren = computed(() => tab.isLoading || (tab.doc.base !== null && tab.doc.failure?.code !== 'NoAuth'));
</script>

<template>
  <NodeChildren
    v-if="tab.activeTab === 'children' && canListChildren"
    :mode="tab.childrenMode"
    :doc="tab.doc"
    :access="tab.access"
    :refreshed="tab.refreshCount"
    @update:mode="tab.selectChildrenMode"
  />
  <NodeReadPlaceholder
    v-else-if="tab.activeTab === 'children' || (tab.activeTab === 'acl' && tab.isMissing)"
    :tab="tab"
  />
  <AclTab
    v-else-if="tab.activeTab === 'acl' && tab.access.capabilities.acls"
    v-bind="znode"
    :access="tab.access"
    :gone="tab.doc.gone"
  />
  <EmptyState v-else-if="tab.activeTab === 'acl'" :title="t('file.noAclsTitle')" :text="t('file.noAclsText')" />
  <NodeWatchTab v-else-if="tab.activeTab === 'watch'" v-bind="znode" />
  <component :is="addedTab.component" v-else-if="addedTab" v-bind="znode" />
</template>
