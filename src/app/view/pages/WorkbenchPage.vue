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
import { useCommand } from '../components/base/use-command.ts';
import FileBanner from '../components/files/FileBanner.vue';
import FileStatus from '../components/files/FileStatus.vue';
import { useUnknownNamesNote } from '../components/panels/use-ensemble-news.ts';
import TreePane from '../components/tree/TreePane.vue';
import { sourceBars } from '../components/workbench/extensions.ts';
import NodeArea from '../components/workbench/NodeArea.vue';
import PanelArea from '../components/workbench/PanelArea.vue';
import PathBar from '../components/workbench/PathBar.vue';
import ProductionBanner from '../components/workbench/ProductionBanner.vue';
import SessionBanner from '../components/workbench/SessionBanner.vue';
import StatusBar from '../components/workbench/StatusBar.vue';
import { useEndSession } from '../components/workbench/use-end-session.ts';
import ViewList from '../components/workbench/ViewList.vue';
import { viewsOf } from '../base/views.ts';
import UnreachedView from '../components/connection/UnreachedView.vue';
import { useUnreached } from '../components/connection/use-unreached.ts';
import { useText } from '../i18n/use-text.ts';
import { useConnectionsStore } from '../stores/connections.ts';
import { useDialogsStore } from '../stores/dialogs.ts';
import { TREE_PX } from '../stores/layout.ts';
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

const desk = computed(() => workbench.desk(connectionId));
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
const unreached = useUnreached(() => connection.value);

/**
 * Whether the source is a live ensemble. Only a live ensemble has a session and servers for the bottom panel to show.
 */
const isLive = (): boolean => connection.value?.source === undefined;

function edit(): void {
  const profile = profiles.byId(connection.value?.profileId ?? '');
  if (profile !== undefined) dialogs.editProfile(profile);
}

function togglePanel(): void {
  if (desk.value !== undefined) desk.value.panelOpen = !desk.value.panelOpen;
}

useUnknownNamesNote(() => connectionId);
useCommand('goToPath', () => dialogs.open({ kind: 'goToPath' }));
useCommand('closeConnection', () => void endSession.close(connectionId));
useCommand('editConnection', edit, isLive);
useCommand('togglePanel', togglePanel, isLive);
for (const { name, command, place, when, keys } of viewsOf(undefined)) {
  const show = place === 'panel' ? workbench.showPanel : workbench.openView;
  useCommand(
    command,
    () => show(connectionId, name),
    () => connection.value !== undefined && (when?.(connection.value) ?? true),
    keys,
  );
}
useCommand('refresh', () => void tree.of(connectionId).refreshAll());
</script>

<template>
  <div v-if="connection && desk" class="workbench" :class="connection.environment">
    <div v-if="connection.environment === 'production'" class="band" role="note">
      <span class="sr-only">{{ t('workbench.productionBand', { name: connection.name }) }}</span>
    </div>
    <FileBanner
      v-if="connection.source && !connection.source.dataDir"
      :connection-id="connectionId"
      :source="connection.source"
    />
    <SessionBanner v-else-if="!connection.source && !unreached" :connection="connection" @edit="edit" />
    <ProductionBanner
      v-if="connection.productionAlias && !connection.readOnly"
      :saved-as="connection.productionAlias"
    />
    <PathBar :connection-id="connectionId" />
    <SlotOutlet v-if="connection.source" :of="sourceBars" :props="{ connectionId, source: connection.source }" />
    <div class="panes">
      <Splitter
        v-model="desk.treePx"
        direction="horizontal"
        unit="px"
        :label="t('common.resize')"
        :min="TREE_PX.min"
        :max="TREE_PX.max"
      >
        <template #first>
          <div class="side">
            <ViewList :connection="connection" />
            <TreePane class="tree" :connection="connection" />
            <ToastArea />
          </div>
        </template>
        <template #second>
          <NodeArea v-if="connection.source" :connection-id="connectionId" />
          <Splitter
            v-else
            v-model="desk.panelShare"
            direction="vertical"
            of="second"
            :label="t('common.resize')"
            :min="12"
            :max="80"
            :single="!desk.panelOpen"
          >
            <template #first>
              <UnreachedView v-if="unreached" :connection="connection" @edit="edit" />
              <NodeArea v-else :connection-id="connectionId" />
            </template>
            <template #second><PanelArea :connection-id="connectionId" /></template>
          </Splitter>
        </template>
      </Splitter>
    </div>
    <FileStatus v-if="connection.source" :source="connection.source" />
    <StatusBar v-else :connection="connection" :panel-open="desk.panelOpen" />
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
