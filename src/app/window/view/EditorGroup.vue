<script setup lang="ts">
/** One editor group: its tab bar, its connection's banners, and the active znode or view. Other tabs keep their state. */
import { useEventListener } from '@vueuse/core';
import { computed, defineAsyncComponent, provide, useTemplateRef } from 'vue';
import type { ConnectionState } from '../../connections/contract/connections.ts';
import { getActiveTab, listGroupTabs, toTabKey, type EditorSide } from '../../workbench/view/editor-groups.ts';
import { isNonZnodeTabPath } from '../../workbench/view/tab-set.ts';
import { findView, getView, HOME_VIEW, listConnectionViews } from '../../shared/view/base/views.ts';
import { parseViewTabId } from '../../shared/view/i18n/command-name.ts';
import { useText } from '../../shared/view/i18n/use-text.ts';
import { useCommandsStore } from '../../shared/view/stores/commands.ts';
import { editProfile, useProfilesStore } from '../../connections/view/stores/profiles.ts';
import { useWorkbenchStore } from '../../workbench/view/stores/workbench.ts';
import Button from '../../shared/view/components/base/Button.vue';
import EmptyState from '../../shared/view/components/base/EmptyState.vue';
import ConnectionUnreachableView from './ConnectionUnreachableView.vue';
import { useIsConnectionUnreachable } from '../../ensemble/view/use-is-connection-unreachable.ts';
import { hasQuorumOutage } from '../../ensemble/view/stores/status-store.ts';
import { loadNodeView } from '../../explorer/view/load-node-view.ts';
import ConnectionBanners from './ConnectionBanners.vue';
import { EDITOR_GROUP_KEY } from '../../shared/view/base/editor-group-context.ts';
import EditorTabs from './EditorTabs.vue';
import EnvironmentLine from './EnvironmentLine.vue';
import { isViewUse, VIEW_USE_EVENTS } from './pin-on-use.ts';

/** The maximum number of tabs that keep their state. */
const MAX_CACHED_TABS = 12;

/** @property connection The connection of the left group, or that of the right group's active tab. */
const { side, connection } = defineProps<{ side: EditorSide; connection: ConnectionState }>();
const { t } = useText();
const commands = useCommandsStore();
const profiles = useProfilesStore();
const workbench = useWorkbenchStore();
const NodeView = defineAsyncComponent(loadNodeView);

const connectionId = computed(() => connection.connectionId);
const tabs = computed(() => listGroupTabs(workbench.groups, side, connectionId.value));
const active = computed(() => getActiveTab(workbench.groups, side, connectionId.value));
const hasHome = computed(() => listConnectionViews(connection).some(({ name }) => name === HOME_VIEW));

const isUnreachable = useIsConnectionUnreachable(() => connection);
const showsFailure = computed(() => {
  const { name } = parseViewTabId(active.value?.path ?? '');
  // If servers reply without a leader, the connection's settings are not the problem.
  const explainsOutage = name === HOME_VIEW && !connection.needsUserAction && hasQuorumOutage(connectionId.value);
  return isUnreachable.value && findView(name)?.worksDisconnected !== true && !explainsOutage;
});

const content = computed(() => {
  if (active.value === null || showsFailure.value) return null;
  const { connectionId: id, path } = active.value;
  const key = toTabKey(active.value);
  if (!isNonZnodeTabPath(path)) return { key, znode: { connectionId: id, path } };
  const { name, subject } = parseViewTabId(path);
  const { component, each } = getView(name);
  return each === undefined || subject === ''
    ? { key, component, props: { connectionId: id } }
    : { key, component: each.component, props: { connectionId: id, subject } };
});

/** The open tabs that keep their state, most recently shown last. A closed tab leaves the list, which ends its view. */
const cachedKeys = computed<readonly string[]>((before = []) => {
  const open = new Set(tabs.value.map(toTabKey));
  const shown = content.value === null ? [] : [content.value.key];
  return [...before.filter((key) => open.has(key) && key !== shown[0]), ...shown].slice(-MAX_CACHED_TABS);
});

const listKeptKeys = (): readonly string[] => cachedKeys.value;

function pinUsedView(event: Event): void {
  const tab = tabs.value.find((each) => each.preview && toTabKey(each) === content.value?.key);
  if (tab !== undefined && isNonZnodeTabPath(tab.path) && isViewUse(event))
    workbench.pinTab(tab.connectionId, tab.path);
}

// The capture phase comes before the view's own handler, which may open another preview.
useEventListener(useTemplateRef<HTMLElement>('view'), VIEW_USE_EVENTS, pinUsedView, { capture: true, passive: true });

function editConnection(): void {
  const profile = profiles.byId(connection.profileId);
  if (profile !== undefined) editProfile(profile);
}

provide(EDITOR_GROUP_KEY, {
  connectionId,
  connectionName: computed(() => connection.name),
  isFocused: computed(() => workbench.groups.focus === side),
  showsConnection: computed(() => workbench.isMixed),
});
</script>

<template>
  <div class="editor-group">
    <EnvironmentLine :environment="connection.environment" />
    <EditorTabs :side="side" :tabs="tabs" :active="active" />
    <ConnectionBanners
      v-if="side === 'left' || connectionId !== workbench.leftId"
      :key="connectionId"
      :connection="connection"
      :is-unreachable="isUnreachable"
      @edit="editConnection"
    />
    <div ref="view" class="view">
      <!-- All znodes share one pane, which keeps the state of their tabs. -->
      <KeepAlive>
        <NodeView v-if="content?.znode" v-bind="content.znode" :list-kept-keys="listKeptKeys" />
      </KeepAlive>
      <!-- A shared KeepAlive cannot remove a single entry, so each view has its own. -->
      <KeepAlive v-for="key in cachedKeys.toSorted()" :key="key">
        <component :is="content.component" v-if="content?.key === key && content.component" v-bind="content.props" />
      </KeepAlive>
      <ConnectionUnreachableView
        v-if="showsFailure"
        :key="connectionId"
        :connection="connection"
        @edit="editConnection"
      />
      <EmptyState
        v-else-if="!content"
        drawing="whole"
        :title="t('workbench.noNodeTitle')"
        :text="t('workbench.noNodeText')"
      >
        <Button v-if="hasHome" size="small" @click="workbench.moveTab({ connectionId, path: HOME_VIEW }, side)">{{
          t('view.overview.show')
        }}</Button>
        <Button v-else size="small" @click="commands.run('goToPath')">{{ t('command.goToPath') }}</Button>
      </EmptyState>
    </div>
  </div>
</template>

<style scoped>
.editor-group {
  position: relative;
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
