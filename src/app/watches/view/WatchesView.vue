<script setup lang="ts">
/** The Watches view: the user's watches on one connection, and their events. */
import { Download, Ellipsis, Eraser, Eye, PanelBottom, Pause, Play, Plus, RotateCcw } from '@lucide/vue';
import { computed, ref } from 'vue';
import { formatZnodePath } from '#core/values/readable-names.ts';
import { useFormat } from '../../shared/view/i18n/use-format.ts';
import { useText } from '../../shared/view/i18n/use-text.ts';
import { useConnectionsStore } from '../../connections/view/stores/connections.ts';
import { useWatchesStore } from './stores/watches.ts';
import { useWorkbenchStore } from '../../workbench/view/stores/workbench.ts';
import Banner from '../../shared/view/components/base/Banner.vue';
import Button from '../../shared/view/components/base/Button.vue';
import DropdownMenu from '../../shared/view/components/base/DropdownMenu.vue';
import EmptyState from '../../shared/view/components/base/EmptyState.vue';
import IconButton from '../../shared/view/components/base/IconButton.vue';
import { createStableComputed } from '../../shared/view/base/stable-computed.ts';
import { useRequest } from '../../shared/view/base/use-request.ts';
import ViewPage from '../../shared/view/components/patterns/ViewPage.vue';
import AddWatchDialog from './AddWatchDialog.vue';
import { usePacedWatches } from './use-paced-watches.ts';
import { resumeWatches } from './use-start-watch.ts';
import { useWatchEvents, isFeedDocked } from './use-watch-events.ts';
import WatchEventFilters from './WatchEventFilters.vue';
import WatchEventList from './WatchEventList.vue';
import WatchEventsFooter from './WatchEventsFooter.vue';
import WatchTable from './WatchTable.vue';
import { runWhileOnScreen } from '../../shared/view/components/base/use-is-on-screen.ts';
import WatchNotificationsButton from './WatchNotificationsButton.vue';

const MAX_NAMED_RESUMABLE_PATHS = 3;

const { connectionId } = defineProps<{ connectionId: string }>();
const { t, count } = useText();
const { time } = useFormat();
const connections = useConnectionsStore();
const store = useWatchesStore();
const workbench = useWorkbenchStore();
const list = useWatchEvents(connectionId);
const { state, rows } = list;
const loading = useRequest();
const resuming = useRequest();

const isAdding = ref<boolean>(false);
const watches = usePacedWatches(() => connectionId);
const isLoaded = computed(() => store.byConnection.has(connectionId));
const activeCount = computed(() => watches.value.filter(({ ended }) => ended === null).length);
const isConnected = computed(() => connections.liveSessions.has(connectionId));
const isInterrupted = computed(() => !isConnected.value && store.getActive(connectionId).length > 0);
const summary = computed(() => {
  if (isInterrupted.value) return t('watches.interrupted');
  return activeCount.value === 0 ? t('watches.none') : count('watches.active', activeCount.value);
});
const eventTotal = computed(() =>
  count(
    'watches.eventsSince',
    watches.value.reduce((sum, { events }) => sum + events, 0),
    { time: time(Math.min(Date.now(), ...watches.value.map(({ setAtMs }) => setAtMs))) },
  ),
);
const resumablePaths = createStableComputed(() =>
  store.getResumable(connectionId).map(({ path }) => formatZnodePath(path)),
);
const isEmpty = computed(() => rows.value.length === 0);
const isFiltered = computed(() => state.value.text !== '' || state.value.type !== 'all');

const load = (): Promise<boolean> => loading.attempt(() => store.track(connectionId));

function dock(): void {
  workbench.showPanel(connectionId, 'feed');
  workbench.closeTab(connectionId, 'watches');
}

const secondaryActions = computed(() => [
  { id: 'clear', icon: Eraser, label: t('watches.events.clear'), disabled: isEmpty.value, run: list.clear },
  { id: 'export', icon: Download, label: t('watches.events.export'), disabled: isEmpty.value, run: list.exportCsv },
  { id: 'dock', icon: PanelBottom, label: t('watches.events.dock'), disabled: false, run: dock },
]);

// The events move here from the panel, and back again when the user leaves.
let wasDocked = false;
runWhileOnScreen(
  () => {
    wasDocked = isFeedDocked(connectionId);
    if (wasDocked) workbench.hidePanel(connectionId);
  },
  () => {
    if (wasDocked && !workbench.getWorkspace(connectionId)?.panelOpen) workbench.showPanel(connectionId, 'feed');
  },
);
void load();
</script>

<template>
  <ViewPage
    class="watches-view"
    :label="t('view.watches.name')"
    :failure="loading.failure.value"
    :failed="t('watches.listFailed')"
    :refresh="load"
  >
    <template #tools>
      <WatchNotificationsButton />
      <Button variant="primary" :icon="Plus" :disabled="!isConnected" @click="isAdding = true">{{
        t('watches.add.open')
      }}</Button>
    </template>
    <template v-if="isLoaded" #status>
      <strong class="summary" role="status">
        <span class="dot" :class="{ active: activeCount > 0, interrupted: isInterrupted }" />{{ summary }}
      </strong>
    </template>
    <template v-if="watches.length > 0" #about
      ><span>{{ eventTotal }}</span></template
    >
    <Banner v-if="resumablePaths.length > 0" class="resume" severity="info" :icon="RotateCcw">
      {{ count('watches.resume.offer', resumablePaths.length) }}
      <span class="mono"
        >{{ resumablePaths.slice(0, MAX_NAMED_RESUMABLE_PATHS).join(', ')
        }}{{ resumablePaths.length > MAX_NAMED_RESUMABLE_PATHS ? ', …' : '' }}</span
      >
      <template #actions>
        <Button
          size="small"
          :busy="resuming.busy.value"
          :disabled="!isConnected"
          @click="resuming.attempt(() => resumeWatches(connectionId))"
          >{{ t('watches.resume.action') }}</Button
        >
        <Button size="small" variant="ghost" @click="store.dismissResumable(connectionId)">{{
          t('common.dismiss')
        }}</Button>
      </template>
    </Banner>
    <WatchTable v-if="watches.length > 0" class="watch-table" :connection-id="connectionId" :watches="watches" />
    <div v-if="!isFeedDocked(connectionId)" class="toolbar">
      <h3 :title="t('watches.events.about')">{{ t('view.feed.name') }}</h3>
      <WatchEventFilters :list="list" />
      <div class="actions">
        <Button :icon="state.pausedLog ? Play : Pause" @click="list.togglePause">{{
          t(state.pausedLog ? 'watches.events.resume' : 'watches.events.pause')
        }}</Button>
        <Button
          v-for="{ id, icon, label, disabled, run } in secondaryActions"
          :key="id"
          class="secondary-action"
          :icon="icon"
          :disabled="disabled"
          @click="run"
          >{{ label }}</Button
        >
        <DropdownMenu align="end" :items="secondaryActions">
          <IconButton class="more-actions" :icon="Ellipsis" :label="t('common.more')" />
        </DropdownMenu>
      </div>
    </div>
    <div v-if="!isFeedDocked(connectionId)" class="event-area">
      <WatchEventList :connection-id="connectionId" :rows="rows">
        <template #empty>
          <EmptyState v-if="isFiltered" compact :title="t('common.noMatch')" />
          <EmptyState v-else-if="activeCount > 0" :icon="Eye" :title="t('watches.events.empty')" />
          <EmptyState v-else :icon="Eye" :title="t('watches.emptyHint')" />
        </template>
      </WatchEventList>
      <WatchEventsFooter :list="list" />
    </div>
    <AddWatchDialog v-if="isAdding" :connection-id="connectionId" @close="isAdding = false" />
  </ViewPage>
</template>

<style scoped>
/* The event list fills the rest of the page, and scrolls by itself. */
.watches-view > :deep(.page) {
  --content-max: none;

  display: flex;
  flex-direction: column;
  padding-bottom: 0;
}

.summary {
  display: flex;
  align-items: center;
  gap: 6px;
  font-weight: var(--weight-strong);
}

.dot {
  flex: none;
  width: 8px;
  height: 8px;
  border-radius: 50%;
  background: var(--text-faint);
}

.dot.active {
  background: var(--success);
}

.dot.interrupted {
  background: var(--warning);
}

.watches-view .resume {
  margin-bottom: var(--s-4);
  border: 1px solid var(--line);
  border-radius: var(--radius-l);
  overflow-wrap: anywhere;
}

.watch-table {
  margin-bottom: var(--s-4);
}

.toolbar {
  display: flex;
  flex-wrap: wrap;
  align-items: center;
  gap: var(--s-2) var(--s-3);
  margin-bottom: var(--s-2);
}

h3 {
  font-size: var(--text-md);
  font-weight: var(--weight-strong);
}

.actions {
  display: flex;
  flex-wrap: wrap;
  gap: var(--s-2);
}

.actions :deep(.more-actions) {
  display: none;
}

@container group (max-width: 720px) {
  .toolbar > :deep(.filters) {
    order: 1;
    width: 100%;
  }

  .actions {
    margin-inline-start: auto;
  }

  .actions :deep(.secondary-action) {
    display: none;
  }

  .actions :deep(.more-actions) {
    display: inline-flex;
  }
}

.event-area {
  display: flex;
  flex: 1 0 200px;
  flex-direction: column;
  min-height: 0;
  margin: 0 calc(-1 * var(--s-6));
  border-top: 1px solid var(--line);
}
</style>
