<script setup lang="ts">
/** Shows the watch controls of one znode, its recent events, and the other clients that watch it. */
import { computed } from 'vue';
import { isInSubtree } from '../../../../core/model/znode-path.ts';
import { useText } from '../../i18n/use-text.ts';
import { isSequencedLogGap, useEventFeedStore, type EventFeedEntry } from '../../stores/feed.ts';
import { useToastsStore } from '../../stores/toasts.ts';
import { useWatchesStore } from '../../stores/watches.ts';
import EmptyState from '../base/EmptyState.vue';
import FeedEntryRow from '../panels/FeedEntryRow.vue';
import { znodeWatchTabSlot } from './extensions.ts';
import NoticeBar from './NoticeBar.vue';
import WatchControls from './WatchControls.vue';

const { connectionId, path } = defineProps<{ connectionId: string; path: string }>();
const { t } = useText();
const watches = useWatchesStore();
const feed = useEventFeedStore();
const toasts = useToastsStore();

const MAX_EVENTS = 100;

const coveringWatch = computed(() =>
  watches
    .of(connectionId)
    .find((watch) => watch.kind === 'recursive' && watch.path !== path && isInSubtree(path, watch.path)),
);
const hasRecursiveWatch = computed(() =>
  watches.of(connectionId).some((watch) => watch.kind === 'recursive' && watch.path === path),
);
const events = computed(() => {
  const matches: EventFeedEntry[] = [];
  for (const row of feed.log(connectionId).rows.toReversed()) {
    if (isSequencedLogGap(row) || row.path === null) continue;
    if (row.path === path || (hasRecursiveWatch.value && isInSubtree(row.path, path))) matches.push(row);
    if (matches.length === MAX_EVENTS) break;
  }
  return matches;
});

feed.track(connectionId).catch((thrown: unknown) => toasts.showError(t('panels.historyFailed'), thrown, connectionId));
</script>

<template>
  <div class="watch-tab">
    <NoticeBar v-if="coveringWatch" :text="t('node.watch.covers', { path: coveringWatch.path })" />
    <div class="body">
      <h3 class="part-title">{{ t('node.watch.heading') }}</h3>
      <WatchControls :connection-id="connectionId" :path="path" />
      <component
        :is="component"
        v-for="{ key, component } in znodeWatchTabSlot.select({ connectionId, path })"
        :key="`${key} ${path}`"
        class="watchers"
        :connection-id="connectionId"
        :path="path"
      />
      <h3 class="part-title">{{ t('node.watch.recent') }}</h3>
      <ul v-if="events.length > 0" class="events" :aria-label="t('node.watch.recent')">
        <li v-for="event in events" :key="event.seq">
          <FeedEntryRow :entry="event" :show-path="event.path !== path" />
        </li>
      </ul>
      <EmptyState v-else compact :title="t('node.watch.noEvents')" :text="t('node.watch.noEventsText')" />
    </div>
  </div>
</template>

<style scoped>
.watch-tab {
  display: flex;
  flex-direction: column;
  height: 100%;
  min-height: 0;
}

.body {
  /* Limits the width, so that each button stays near its text in a wide window. */
  max-width: 880px;
  flex: 1;
  min-height: 0;
  padding: var(--s-3) var(--s-4) var(--s-4);
  overflow: auto;
}

h3 {
  display: flex;
  align-items: center;
  gap: 6px;
  margin: var(--s-4) 0 var(--s-1);
}

h3:first-child {
  margin-top: 0;
}

.watchers {
  margin-top: var(--s-4);
}

.events li {
  border-bottom: 1px solid var(--line);
}
</style>
