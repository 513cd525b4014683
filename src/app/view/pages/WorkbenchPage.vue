<script setup lang="ts">
/**
 * The page for one open connection or file, with its tree and tabs. A live connection also has the bottom panel and the
 * session status.
 */
import { computed, shallowRef, watch } from 'vue';
import type { ConnectionState } from '../../contract/connections.ts';
import SlotOutlet from '../components/base/SlotOutlet.vue';
import Splitter from '../components/base/Splitter.vue';
import ToastArea from '../components/base/ToastArea.vue';
import { useCommandHandler } from '../components/base/use-command.ts';
import OpenedFileBanner from '../components/files/OpenedFileBanner.vue';
import OpenedFileStatusBar from '../components/files/OpenedFileStatusBar.vue';
import { useUnresolvedHostsToast } from '../components/panels/use-membership-changes.ts';
import TreePane from '../components/tree/TreePane.vue';
import { offlineSourceBarSlot } from '../components/workbench/extensions.ts';
import EditorArea from '../components/workbench/EditorArea.vue';
import BottomPanel from '../components/workbench/BottomPanel.vue';
import PathBar from '../components/workbench/PathBar.vue';
import ProductionAliasBanner from '../components/workbench/ProductionAliasBanner.vue';
import SessionBanner from '../components/workbench/SessionBanner.vue';
import StatusBar from '../components/workbench/StatusBar.vue';
import { useEndSession } from '../components/workbench/use-end-session.ts';
import ViewNavigation from '../components/workbench/ViewNavigation.vue';
import { listConnectionViews } from '../base/views.ts';
import ConnectionUnreachableView from '../components/connection/ConnectionUnreachableView.vue';
import { useIsConnectionUnreachable } from '../components/connection/use-is-unreachable.ts';
import { useText } from '../i18n/use-text.ts';
import { useConnectionsStore } from '../stores/connections.ts';
import { useDialogsStore } from '../stores/dialogs.ts';
import { TREE_WIDTH_LIMITS_PX } from '../stores/layout.ts';
import { useProfilesStore } from '../stores/profiles.ts';
import { useTreeStore } from '../stores/tree.ts';
import { useWorkbenchStore } from '../stores/workbench.ts';

const { connectionId } = defineProps<{ connectionId: string }>();
const { t } = useText();
const workbench = useWorkbenchStore();
const connections = useConnectionsStore();
const dialogs = useDialogsStore();
const profiles = useProfilesStore();
const tree = useTreeStore();
const endSession = useEndSession();

const workspace = computed(() => workbench.getWorkspace(connectionId));
/**
 * The last known connection state. It is retained after the connection closes, because the page still renders until it
 * is unmounted.
 */
const connection = shallowRef<ConnectionState | undefined>(connections.byId.get(connectionId));
watch(
  () => connections.byId.get(connectionId),
  (next) => {
    if (next !== undefined) connection.value = next;
  },
);

/** True if the connection has never succeeded. The main area then shows the reason. */
const isUnreachable = useIsConnectionUnreachable(() => connection.value);

/**
 * Whether the source is a live ensemble. Only a live ensemble has a session and servers for the bottom panel to show.
 */
const isLive = (): boolean => connection.value?.source === undefined;

function edit(): void {
  const profile = profiles.byId(connection.value?.profileId ?? '');
  if (profile !== undefined) dialogs.editProfile(profile);
}

function togglePanel(): void {
  if (workspace.value !== undefined) workspace.value.panelOpen = !workspace.value.panelOpen;
}

useUnresolvedHostsToast(() => connectionId);
useCommandHandler('goToPath', () => dialogs.open({ kind: 'goToPath' }));
useCommandHandler('closeConnection', () => void endSession.close(connectionId));
useCommandHandler('editConnection', edit, isLive);
useCommandHandler('togglePanel', togglePanel, isLive);
for (const { name, command, place, isAvailable, keys } of listConnectionViews(undefined)) {
  const show = place === 'panel' ? workbench.showPanel : workbench.openView;
  useCommandHandler(
    command,
    () => show(connectionId, name),
    () => connection.value !== undefined && (isAvailable?.(connection.value) ?? true),
    keys,
  );
}
useCommandHandler('refresh', () => void tree.of(connectionId).refreshAll());
</script>

<template>
  <div v-if="connection && workspace" class="workbench" :class="connection.environment">
    <div v-if="connection.environment === 'production'" class="band" role="note">
      <span class="sr-only">{{ t('workbench.productionBand', { name: connection.name }) }}</span>
    </div>
    <OpenedFileBanner
      v-if="connection.source && !connection.source.dataDir"
      :connection-id="connectionId"
      :source="connection.source"
    />
    <SessionBanner v-else-if="!connection.source && !isUnreachable" :connection="connection" @edit="edit" />
    <ProductionAliasBanner
      v-if="connection.productionAlias && !connection.readOnly"
      :saved-as="connection.productionAlias"
    />
    <PathBar :connection-id="connectionId" />
    <SlotOutlet
      v-if="connection.source"
      :of="offlineSourceBarSlot"
      :props="{ connectionId, source: connection.source }"
    />
    <div class="panes">
      <Splitter
        v-model="workspace.treePx"
        direction="horizontal"
        unit="px"
        :label="t('common.resize')"
        :min="TREE_WIDTH_LIMITS_PX.min"
        :max="TREE_WIDTH_LIMITS_PX.max"
      >
        <template #first>
          <div class="side">
            <ViewNavigation :connection="connection" />
            <TreePane class="tree" :connection="connection" />
            <ToastArea />
          </div>
        </template>
        <template #second>
          <EditorArea v-if="connection.source" :connection-id="connectionId" />
          <Splitter
            v-else
            v-model="workspace.panelShare"
            direction="vertical"
            of="second"
            :label="t('common.resize')"
            :min="12"
            :max="80"
            :single="!workspace.panelOpen"
          >
            <template #first>
              <ConnectionUnreachableView v-if="isUnreachable" :connection="connection" @edit="edit" />
              <EditorArea v-else :connection-id="connectionId" />
            </template>
            <template #second><BottomPanel :connection-id="connectionId" /></template>
          </Splitter>
        </template>
      </Splitter>
    </div>
    <OpenedFileStatusBar v-if="connection.source" :source="connection.source" />
    <StatusBar v-else :connection="connection" :panel-open="workspace.panelOpen" />
  </div>
</template>

<style scoped>
.workbench {
  display: flex;
  flex-direction: column;
  height: 100%;
}

.band {
  flex: none;
  height: 3px;
  background: var(--env-production-solid);
}

.side {
  display: flex;
  flex-direction: column;
  height: 100%;
  background: var(--bg-sunken);
}

.tree {
  flex: 1;
  min-height: 0;
}

.panes {
  flex: 1;
  min-height: 0;
}
</style>
