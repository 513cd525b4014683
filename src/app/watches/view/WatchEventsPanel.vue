<script setup lang="ts">
/** The Watch events list in the bottom panel. */
import { Download, Eraser, ListFilter, Maximize2, Pause, Play, TriangleAlert } from '@lucide/vue';
import { useElementSize } from '@vueuse/core';
import { computed, onBeforeMount, ref, useTemplateRef } from 'vue';
import { joinText } from '../../shared/view/i18n/join-text.ts';
import { useText } from '../../shared/view/i18n/use-text.ts';
import { useWatchesStore } from './stores/watches.ts';
import { useWorkbenchStore } from '../../workbench/view/stores/workbench.ts';
import EmptyState from '../../shared/view/components/base/EmptyState.vue';
import IconButton from '../../shared/view/components/base/IconButton.vue';
import { useIsOnScreen } from '../../shared/view/components/base/use-is-on-screen.ts';
import PanelActions from '../../workbench/view/PanelActions.vue';
import { useWatchEvents } from './use-watch-events.ts';
import { describeUnreportedChanges } from './watch-warnings.ts';
import WatchEventFilters from './WatchEventFilters.vue';
import WatchEventList from './WatchEventList.vue';
import WatchEventsFooter from './WatchEventsFooter.vue';
import WatchNotificationsButton from './WatchNotificationsButton.vue';

const { connectionId } = defineProps<{ connectionId: string }>();
const { t, count } = useText();
const watches = useWatchesStore();
const workbench = useWorkbenchStore();
const list = useWatchEvents(connectionId);
const { state, rows } = list;
const isOnScreen = useIsOnScreen();

const isFiltered = computed(() => state.value.text !== '' || state.value.type !== 'all');
const showsFilters = ref(false);
onBeforeMount(() => (showsFilters.value = isFiltered.value));
const emptyTitle = computed(() => {
  if (isFiltered.value) return t('common.noMatch');
  return t(watches.getActive(connectionId).length === 0 ? 'watches.emptyHint' : 'watches.events.empty');
});

/** The panel has room for one warning, so it describes the newest watch that has one. */
const unreported = computed(() => {
  const warnings = new Set(watches.of(connectionId).map(describeUnreportedChanges).toReversed());
  const [newest = '', ...others] = [...warnings].filter((warning) => warning !== '');
  return others.length === 0 ? newest : joinText(newest, count('watches.warnings.more', others.length));
});

/** In a low panel, the warning would push out events, so it becomes a button. */
const MIN_HEIGHT_FOR_WARNING_PX = 150;
const { height } = useElementSize(useTemplateRef<HTMLElement>('panel'));
const foldsWarning = computed(() => rows.value.length > 1 && height.value < MIN_HEIGHT_FOR_WARNING_PX);

/** Hiding the filters also resets them, so that no invisible filter hides events. */
function toggleFilters(): void {
  showsFilters.value = !(showsFilters.value || isFiltered.value);
  if (!showsFilters.value) list.update({ text: '', type: 'all' });
}

function undock(): void {
  workbench.hidePanel(connectionId);
  workbench.openView(connectionId, 'watches');
}
</script>

<template>
  <div ref="panel" class="watch-events-panel">
    <PanelActions v-if="isOnScreen">
      <IconButton
        v-if="unreported && foldsWarning"
        class="text-warning"
        size="small"
        :icon="TriangleAlert"
        :label="unreported"
        @click="undock"
      />
      <WatchNotificationsButton size="small" />
      <IconButton
        size="small"
        :icon="state.pausedLog ? Play : Pause"
        :label="t(state.pausedLog ? 'watches.events.resume' : 'watches.events.pause')"
        @click="list.togglePause"
      />
      <IconButton
        size="small"
        :icon="ListFilter"
        :label="t('watches.events.showFilters')"
        :pressed="showsFilters || isFiltered"
        @click="toggleFilters"
      />
      <IconButton
        size="small"
        :icon="Eraser"
        :label="t('watches.events.clear')"
        :disabled="rows.length === 0"
        @click="list.clear"
      />
      <IconButton
        size="small"
        :icon="Download"
        :label="t('watches.events.export')"
        :disabled="rows.length === 0"
        @click="list.exportCsv"
      />
      <IconButton size="small" :icon="Maximize2" :label="t('watches.events.undock')" @click="undock" />
    </PanelActions>
    <div v-if="showsFilters || isFiltered" class="toolbar"><WatchEventFilters :list="list" /></div>
    <WatchEventList dense :connection-id="connectionId" :rows="rows">
      <template #empty><EmptyState compact :title="emptyTitle" /></template>
    </WatchEventList>
    <WatchEventsFooter :list="list" :unreported="foldsWarning ? '' : unreported" />
  </div>
</template>

<style scoped>
.watch-events-panel {
  display: flex;
  flex-direction: column;
  height: 100%;
  min-height: 0;
  background: var(--bg-sheet);
}

.toolbar {
  padding: var(--s-1) var(--s-6);
  border-bottom: 1px solid var(--line);
}
</style>
