<script setup lang="ts">
/**
 * The event feed of one connection, newest first: watch events, this app's writes, session events, and gaps in which
 * events may have been missed.
 */
import { ChevronDown, ChevronRight, Eraser, Pause, Play, Radio } from '@lucide/vue';
import { computed, ref, shallowRef } from 'vue';
import { useText } from '../../i18n/use-text.ts';
import { useConnectionsStore } from '../../stores/connections.ts';
import { isMissing, useFeedStore, type FeedRow } from '../../stores/feed.ts';
import { useToastsStore } from '../../stores/toasts.ts';
import { useWorkbenchStore } from '../../stores/workbench.ts';
import Badge from '../base/Badge.vue';
import EmptyState from '../base/EmptyState.vue';
import IconButton from '../base/IconButton.vue';
import Select from '../base/Select.vue';
import FilterField from '../patterns/FilterField.vue';
import { hasValues } from './feed-text.ts';
import FeedLine from './FeedLine.vue';
import FeedValues from './FeedValues.vue';
import MissingLine from './MissingLine.vue';
import NewestList from './NewestList.vue';
import PanelFrame from './PanelFrame.vue';

const { connectionId } = defineProps<{ connectionId: string }>();
const { t, count } = useText();
const feed = useFeedStore();
const workbench = useWorkbenchStore();
const connections = useConnectionsStore();
const toasts = useToastsStore();

const LINE_PX = 24;
const VALUES_PX = 132;
const KINDS = ['all', 'yours', 'watch', 'session', 'write'] as const;

const kind = ref<(typeof KINDS)[number]>('all');
const pathFilter = ref<string>('');
const expanded = shallowRef<ReadonlySet<number>>(new Set());
/** The rows at the time when the feed was paused, or null while it is not paused. */
const frozen = shallowRef<readonly FeedRow[] | null>(null);

const name = computed(() => connections.byId.get(connectionId)?.name ?? '');
const live = computed(() => feed.log(connectionId).rows);
const lastOf = (row: FeedRow): number => (isMissing(row) ? row.toSeq : row.seq);
const behind = computed(() => {
  if (frozen.value === null) return 0;
  const seen = frozen.value.at(-1);
  const newest = live.value.at(-1);
  return newest === undefined ? 0 : lastOf(newest) - (seen === undefined ? 0 : lastOf(seen));
});
const options = computed(() => KINDS.map((value) => ({ value, label: t(`panels.feedPanel.kinds.${value}`) })));

/** Dropped entries and gaps match every filter, because their content is unknown. */
function passes(row: FeedRow): boolean {
  if (isMissing(row) || row.kind === 'gap') return true;
  if (kind.value === 'yours' ? row.watchId === null : kind.value !== 'all' && row.kind !== kind.value) return false;
  return pathFilter.value === '' || (row.path?.includes(pathFilter.value) ?? false);
}
const rows = computed(() => {
  const from = feed.clearedSeq(connectionId);
  return (frozen.value ?? live.value).filter((row) => lastOf(row) > from && passes(row)).toReversed();
});

const isOpen = (row: FeedRow): boolean => !isMissing(row) && expanded.value.has(row.seq);

function heightOf(row: FeedRow): number {
  return isOpen(row) ? LINE_PX + VALUES_PX : LINE_PX;
}

function toggle(row: FeedRow): void {
  if (isMissing(row) || !hasValues(row)) return;
  const next = new Set(expanded.value);
  if (!next.delete(row.seq)) next.add(row.seq);
  expanded.value = next;
}

function open(row: FeedRow): void {
  if (!isMissing(row) && row.path !== null) workbench.openNode(connectionId, row.path);
}

function pause(): void {
  frozen.value = frozen.value === null ? live.value : null;
}

feed.track(connectionId).catch((thrown: unknown) => toasts.fail(t('panels.historyFailed'), thrown, connectionId));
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
      <Badge v-if="frozen" tone="warning"
        >{{ t('panels.feedPanel.paused') }} · {{ count('panels.newer', behind) }}</Badge
      >
      <IconButton
        :icon="frozen ? Play : Pause"
        :label="frozen ? t('panels.resume') : t('panels.pause')"
        :pressed="frozen !== null"
        @click="pause"
      />
      <IconButton
        :icon="Eraser"
        :label="t('panels.clear')"
        :disabled="rows.length === 0"
        @click="feed.clear(connectionId)"
      />
    </template>
    <NewestList
      v-if="rows.length > 0"
      v-slot="{ item }"
      class="list"
      :items="rows"
      :height-of="heightOf"
      :id-of="lastOf"
      :is-open="isOpen"
      :label="t('panels.feedPanel.label', { name })"
      @open="open"
      @toggle="toggle"
    >
      <MissingLine v-if="isMissing(item)" :from-seq="item.fromSeq" :to-seq="item.toSeq" />
      <template v-else>
        <FeedLine :entry="item">
          <IconButton
            v-if="hasValues(item)"
            size="small"
            :icon="expanded.has(item.seq) ? ChevronDown : ChevronRight"
            :label="expanded.has(item.seq) ? t('panels.feedPanel.collapse') : t('panels.feedPanel.expand')"
            :aria-expanded="expanded.has(item.seq)"
            @click="toggle(item)"
          />
        </FeedLine>
        <FeedValues v-if="expanded.has(item.seq)" :entry="item" />
      </template>
    </NewestList>
    <EmptyState
      v-else-if="live.length > 0 && (kind !== 'all' || pathFilter !== '')"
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
