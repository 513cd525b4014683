<script setup lang="ts">
/**
 * The event feed of one connection, newest first: watch events, this app's writes, session events, and gaps in which
 * events may have been missed.
 */
import { ChevronDown, ChevronRight, Eraser, Pause, Play, Radio } from '@lucide/vue';
import { computed, ref, shallowRef } from 'vue';
import { useText } from '../../i18n/use-text.ts';
import { useConnectionsStore } from '../../stores/connections.ts';
import { isSequencedLogGap, useEventFeedStore, type EventFeedRow } from '../../stores/feed.ts';
import { useToastsStore } from '../../stores/toasts.ts';
import { useWorkbenchStore } from '../../stores/workbench.ts';
import Badge from '../base/Badge.vue';
import EmptyState from '../base/EmptyState.vue';
import IconButton from '../base/IconButton.vue';
import Select from '../base/Select.vue';
import FilterField from '../patterns/FilterField.vue';
import { feedEntryHasValues } from './feed-text.ts';
import FeedEntryRow from './FeedEntryRow.vue';
import FeedValueDiff from './FeedValueDiff.vue';
import DroppedEntriesRow from './DroppedEntriesRow.vue';
import NewestFirstList from './NewestFirstList.vue';
import PanelFrame from './PanelFrame.vue';

const { connectionId } = defineProps<{ connectionId: string }>();
const { t, count } = useText();
const feed = useEventFeedStore();
const workbench = useWorkbenchStore();
const connections = useConnectionsStore();
const toasts = useToastsStore();

const ROW_HEIGHT_PX = 24;
const VALUES_HEIGHT_PX = 132;
const KINDS = ['all', 'yours', 'watch', 'session', 'write'] as const;

const kind = ref<(typeof KINDS)[number]>('all');
const pathFilter = ref<string>('');
const expanded = shallowRef<ReadonlySet<number>>(new Set());
/** The rows at the time when the feed was paused, or null while it is not paused. */
const pausedRows = shallowRef<readonly EventFeedRow[] | null>(null);

const name = computed(() => connections.byId.get(connectionId)?.name ?? '');
const liveRows = computed(() => feed.log(connectionId).rows);
const getLastSeq = (row: EventFeedRow): number => (isSequencedLogGap(row) ? row.toSeq : row.seq);
const unseenCount = computed(() => {
  if (pausedRows.value === null) return 0;
  const seen = pausedRows.value.at(-1);
  const newest = liveRows.value.at(-1);
  return newest === undefined ? 0 : getLastSeq(newest) - (seen === undefined ? 0 : getLastSeq(seen));
});
const options = computed(() => KINDS.map((value) => ({ value, label: t(`panels.feedPanel.kinds.${value}`) })));

/**
 * Returns whether a row passes the filters. A row that stands for dropped or missed events always passes, because those
 * events are unknown and might have matched.
 */
function matchesFilters(row: EventFeedRow): boolean {
  if (isSequencedLogGap(row) || row.kind === 'gap') return true;
  if (kind.value === 'yours' ? row.watchId === null : kind.value !== 'all' && row.kind !== kind.value) return false;
  return pathFilter.value === '' || (row.path?.includes(pathFilter.value) ?? false);
}
const rows = computed(() => {
  const from = feed.clearedSeq(connectionId);
  return (pausedRows.value ?? liveRows.value)
    .filter((row) => getLastSeq(row) > from && matchesFilters(row))
    .toReversed();
});

const isOpen = (row: EventFeedRow): boolean => !isSequencedLogGap(row) && expanded.value.has(row.seq);

function heightOf(row: EventFeedRow): number {
  return isOpen(row) ? ROW_HEIGHT_PX + VALUES_HEIGHT_PX : ROW_HEIGHT_PX;
}

function toggle(row: EventFeedRow): void {
  if (isSequencedLogGap(row) || !feedEntryHasValues(row)) return;
  const next = new Set(expanded.value);
  if (!next.delete(row.seq)) next.add(row.seq);
  expanded.value = next;
}

function open(row: EventFeedRow): void {
  if (!isSequencedLogGap(row) && row.path !== null) workbench.openNode(connectionId, row.path);
}

function togglePause(): void {
  pausedRows.value = pausedRows.value === null ? liveRows.value : null;
}

feed.track(connectionId).catch((thrown: unknown) => toasts.showError(t('panels.historyFailed'), thrown, connectionId));
</script>

<template>
  <PanelFrame class="feed-panel" :label="t('panels.feedPanel.label', { name })">
    <template #toolbar-start>
      <FilterField v-model="pathFilter" :label="t('panels.filterPath')" />
      <Select
        v-model="kind"
        class="kind"
        hide-label
        size="small"
        :label="t('panels.feedPanel.kind')"
        :options="options"
      />
    </template>
    <template #toolbar-end>
      <Badge v-if="pausedRows" tone="warning"
        >{{ t('panels.feedPanel.paused') }} · {{ count('panels.newer', unseenCount) }}</Badge
      >
      <IconButton
        :icon="pausedRows ? Play : Pause"
        :label="pausedRows ? t('panels.resume') : t('panels.pause')"
        :pressed="pausedRows !== null"
        @click="togglePause"
      />
      <IconButton
        :icon="Eraser"
        :label="t('panels.clear')"
        :disabled="rows.length === 0"
        @click="feed.clear(connectionId)"
      />
    </template>
    <NewestFirstList
      v-if="rows.length > 0"
      v-slot="{ item }"
      class="list"
      :items="rows"
      :height-of="heightOf"
      :id-of="getLastSeq"
      :is-open="isOpen"
      :label="t('panels.feedPanel.label', { name })"
      @open="open"
      @toggle="toggle"
    >
      <DroppedEntriesRow v-if="isSequencedLogGap(item)" :from-seq="item.fromSeq" :to-seq="item.toSeq" />
      <template v-else>
        <FeedEntryRow :entry="item">
          <IconButton
            v-if="feedEntryHasValues(item)"
            size="small"
            :icon="expanded.has(item.seq) ? ChevronDown : ChevronRight"
            :label="expanded.has(item.seq) ? t('panels.feedPanel.collapse') : t('panels.feedPanel.expand')"
            :aria-expanded="expanded.has(item.seq)"
            @click="toggle(item)"
          />
        </FeedEntryRow>
        <FeedValueDiff v-if="expanded.has(item.seq)" :entry="item" />
      </template>
    </NewestFirstList>
    <EmptyState
      v-else-if="liveRows.length > 0 && (kind !== 'all' || pathFilter !== '')"
      compact
      :title="t('common.noMatch')"
    />
    <EmptyState
      v-else
      compact
      :icon="Radio"
      :title="t('panels.feedPanel.emptyTitle')"
      :text="t('panels.feedPanel.emptyText')"
    />
  </PanelFrame>
</template>

<style scoped>
.feed-panel > :deep(.toolbar) {
  gap: var(--s-1);
  padding: 0 var(--s-2);
}

.kind {
  width: 148px;
}

.list {
  flex: 1;
}
</style>
