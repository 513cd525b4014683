<script setup lang="ts">
/** The list of watch events, newest first. Space expands the active row, and Enter opens its znode. */
import { GitCompareArrows, TriangleAlert } from '@lucide/vue';
import { shallowReactive, shallowRef, watch, computed } from 'vue';
import { isEphemeralStat } from '#core/model/stat.ts';
import { useFormat } from '../../shared/view/i18n/use-format.ts';
import { useText } from '../../shared/view/i18n/use-text.ts';
import { isSequencedLogGap, type EventFeedEntry, type EventFeedRow } from './stores/feed.ts';
import { useWorkbenchStore } from '../../workbench/view/stores/workbench.ts';
import type { Column } from '../../shared/view/components/columns/column.ts';
import TableFrame from '../../shared/view/components/columns/TableFrame.vue';
import NewestFirstList from '../../shared/view/components/panels/NewestFirstList.vue';
import { describeComparison, hasValueChange } from './event-text.ts';
import RestoreValueDialog, { type RestorableValue } from './RestoreValueDialog.vue';
import { getRowSeq, isGapRow } from './use-watch-events.ts';
import WatchEventDetail from './WatchEventDetail.vue';
import WatchEventRow from './WatchEventRow.vue';

const COLUMNS = [
  { key: 'time', kind: 'whole' },
  { key: 'event', kind: 'whole' },
  // The change says as much about an event as its path, so they share the room.
  { key: 'path' },
  { key: 'change' },
  // The expanded row still shows the versions.
  { key: 'version', numeric: true, spare: true },
] as const;
/** The height of an expanded diff until it has been measured. */
const INITIAL_DETAIL_PX = 64;

const { connectionId, rows, dense } = defineProps<{
  connectionId: string;
  rows: readonly EventFeedRow[];
  dense?: boolean;
}>();
const { t, count } = useText();
const { time, duration } = useFormat();
const workbench = useWorkbenchStore();

const columns = computed((): Column<never>[] =>
  COLUMNS.map((column) => ({ ...column, label: t(`watches.events.columns.${column.key}`) })),
);
const rowPx = dense ? 26 : 30;
/** The heights of the expanded diffs, by sequence number. */
const detailHeights = shallowReactive(new Map<number, number>());
const restoring = shallowRef<RestorableValue | null>(null);

const isExpanded = (row: EventFeedRow): boolean => detailHeights.size > 0 && detailHeights.has(getRowSeq(row));
const heightOf = (row: EventFeedRow): number =>
  rowPx + (isExpanded(row) ? (detailHeights.get(getRowSeq(row)) ?? 0) : 0);

function toggle(row: EventFeedRow): void {
  if (isSequencedLogGap(row) || !hasValueChange(row)) return;
  if (!detailHeights.delete(row.seq)) detailHeights.set(row.seq, INITIAL_DETAIL_PX);
}

function open(row: EventFeedRow): void {
  if (!isSequencedLogGap(row) && row.path !== null) workbench.openNode(connectionId, row.path);
}

function restore({ path, before = null, beforeStat: stat, afterStat, beforeOutdated }: EventFeedEntry): void {
  const event = { mzxid: afterStat?.mzxid, isOutdated: beforeOutdated === true };
  const deleted = stat && { stat, shown: null };
  restoring.value = {
    connectionId,
    path: path ?? '/',
    data: before,
    isEphemeral: isEphemeralStat(stat),
    deleted,
    event,
  };
}

const isFullyCompared = (row: EventFeedRow): boolean =>
  !isSequencedLogGap(row) && row.comparison?.unknown === 0 && !row.comparison.skipped;

/** An outage that changed nothing takes one row, together with the comparison that says so. */
const shownRows = computed(() => {
  const shown: EventFeedRow[] = [];
  for (const row of rows) {
    const newer = shown.at(-1) as EventFeedEntry | undefined;
    const isUnchanged = newer?.type === 'comparison' && isFullyCompared(newer) && newer.comparison?.changes === 0;
    if (isUnchanged && 'outageMs' in row) shown[shown.length - 1] = { ...row, comparison: newer.comparison };
    else shown.push(row);
  }
  return shown;
});

function describeGap(row: EventFeedRow): string {
  if (isSequencedLogGap(row)) return count('watches.gap.dropped', row.toSeq - row.fromSeq + 1);
  if (row.comparison && row.outageMs === undefined) return describeComparison(row.comparison);
  if (row.outageMs === undefined) return t('watches.gap.newSession', { time: time(row.atMs) });
  return t(`watches.gap.${row.comparison ? 'unchanged' : 'disconnected'}`, {
    time: time(row.atMs),
    duration: duration(row.outageMs),
  });
}

// A gap row can take over the sequence number of a dropped entry, so forget the entries that are no longer listed.
watch(
  () => rows,
  () => {
    if (detailHeights.size === 0) return;
    const listed = new Set(rows.filter((row) => !isGapRow(row)).map(getRowSeq));
    for (const seq of detailHeights.keys()) if (!listed.has(seq)) detailHeights.delete(seq);
  },
);
</script>

<template>
  <div class="events" :class="{ dense }">
    <TableFrame
      v-slot="{ cells }"
      table-id="watchEvents"
      class="table"
      virtual
      :columns="columns"
      :style="{ '--table-row-height': `${rowPx}px` }"
    >
      <NewestFirstList
        v-if="rows.length > 0"
        v-slot="{ item }"
        class="list"
        :items="shownRows"
        :height-of="heightOf"
        :id-of="getRowSeq"
        :is-open="isExpanded"
        :label="t('view.feed.name')"
        @open="open"
        @toggle="toggle"
      >
        <p
          v-if="isSequencedLogGap(item) || item.kind === 'gap'"
          class="gap"
          :class="{ compared: isFullyCompared(item) }"
        >
          <component :is="isFullyCompared(item) ? GitCompareArrows : TriangleAlert" :size="14" aria-hidden="true" />
          <span class="truncate" :title="describeGap(item)">{{ describeGap(item) }}</span>
        </p>
        <template v-else>
          <WatchEventRow
            :entry="item"
            :cells="cells"
            :expanded="isExpanded(item)"
            @toggle="toggle(item)"
            @open="open(item)"
          />
          <WatchEventDetail
            v-if="isExpanded(item)"
            :key="item.seq"
            :entry="item"
            @resize="isExpanded(item) && detailHeights.set(item.seq, $event)"
            @open="open(item)"
            @restore="restore(item)"
          />
        </template>
      </NewestFirstList>
      <slot v-else name="empty" />
    </TableFrame>
    <RestoreValueDialog v-if="restoring" :value="restoring" @close="restoring = null" />
  </div>
</template>

<style scoped>
.events {
  flex: 1;
  min-height: 0;
  container: events / inline-size;
}

.dense {
  --diff-max-height: 120px;
}

.table {
  --table-inset: var(--s-6);

  height: 100%;
}

.table :deep(.table-top) {
  background: var(--bg-sunken);
}

@container events (max-width: 720px) {
  .table {
    --table-inset: var(--s-3);
  }
}

.list {
  flex: 1;
}

.gap {
  display: flex;
  align-items: center;
  gap: var(--s-2);
  height: var(--table-row-height);
  padding: 0 var(--table-inset);
  border-bottom: 1px solid var(--line);
  background: var(--warning-soft);
  font-size: var(--text-sm);
}

.gap svg {
  color: var(--warning);
}

.compared {
  background: var(--bg-sunken);
}

.compared svg {
  color: var(--text-muted);
}
</style>
