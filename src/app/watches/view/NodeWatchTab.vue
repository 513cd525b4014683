<script setup lang="ts">
/** The Watchers tab of a znode: the user's watches that cover it, the other clients that watch it, and its events. */
import { Plus } from '@lucide/vue';
import { computed, ref } from 'vue';
import { isInSubtree } from '#core/model/znode-path.ts';
import { useText } from '../../shared/view/i18n/use-text.ts';
import { isSequencedLogGap, useEventFeedStore } from './stores/feed.ts';
import { useToastsStore } from '../../shared/view/stores/toasts.ts';
import { useWatchesStore } from './stores/watches.ts';
import Button from '../../shared/view/components/base/Button.vue';
import AddWatchDialog from './AddWatchDialog.vue';
import { isGapRow, isFeedDocked } from './use-watch-events.ts';
import WatchEventList from './WatchEventList.vue';
import WatchTable from './WatchTable.vue';
import { znodeWatchTabSlot } from '../../znodes/view/extensions.ts';

const { connectionId, path } = defineProps<{ connectionId: string; path: string }>();
const { t } = useText();
const store = useWatchesStore();
const feed = useEventFeedStore();
const toasts = useToastsStore();

const isAdding = ref<boolean>(false);
const watches = computed(() =>
  store
    .of(connectionId)
    .filter((watch) => watch.path === path || (watch.kind === 'recursive' && isInSubtree(path, watch.path))),
);
const rows = computed(() => {
  const hasRecursiveWatch = watches.value.some(({ kind }) => kind === 'recursive');
  const matches = feed.log(connectionId).rows.filter((row) => {
    if (isSequencedLogGap(row) || row.path === null) return isGapRow(row);
    return row.path === path || (hasRecursiveWatch && isInSubtree(row.path, path));
  });
  return matches.every(isGapRow) ? [] : matches.reverse();
});

Promise.all([store.track(connectionId), feed.track(connectionId)]).catch((thrown: unknown) =>
  toasts.showError(t('watches.listFailed'), thrown, connectionId),
);
</script>

<template>
  <div class="watch-tab">
    <section>
      <div class="heading">
        <h3 class="part-title">{{ t('watches.yours') }}</h3>
        <Button size="small" :icon="Plus" @click="isAdding = true">{{ t('watches.add.open') }}</Button>
      </div>
      <WatchTable v-if="watches.length > 0" :connection-id="connectionId" :watches="watches" />
      <p v-else class="muted">{{ t('watches.notWatched') }}</p>
    </section>
    <component
      :is="component"
      v-for="{ key, component } in znodeWatchTabSlot.select({ connectionId, path })"
      :key="`${key} ${path}`"
      :connection-id="connectionId"
      :path="path"
    />
    <section v-if="!isFeedDocked(connectionId)" class="recent">
      <h3 class="part-title">{{ t('view.feed.name') }}</h3>
      <WatchEventList v-if="rows.length > 0" dense class="list" :connection-id="connectionId" :rows="rows" />
      <p v-else class="muted">{{ t('watches.events.none') }}</p>
    </section>
    <AddWatchDialog v-if="isAdding" :connection-id="connectionId" :initial-path="path" @close="isAdding = false" />
  </div>
</template>

<style scoped>
.watch-tab {
  display: flex;
  flex-direction: column;
  gap: var(--s-4);
  height: 100%;
  min-height: 0;
  padding: var(--s-3) var(--s-6) var(--s-4);
  overflow: auto;
}

.heading {
  display: flex;
  align-items: center;
  justify-content: space-between;
  margin-bottom: var(--s-2);
}

.recent {
  display: flex;
  flex: 1 0 180px;
  flex-direction: column;
  gap: var(--s-2);
  min-height: 0;
}

.list {
  border: 1px solid var(--line);
  border-radius: var(--radius-l);
}
</style>
