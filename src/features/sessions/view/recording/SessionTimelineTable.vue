<script setup lang="ts">
/** The rows of a session's timeline, oldest first. It follows new rows until the user scrolls up. */
import { Eye, TriangleAlert, Zap } from '@lucide/vue';
import { computed, nextTick, shallowRef, useTemplateRef, watch } from 'vue';
import { formatHexId } from '#core/model/zxid.ts';
import { formatZnodePath } from '#core/values/readable-names.ts';
import Badge from '#app/shared/view/components/base/Badge.vue';
import EmptyState from '#app/shared/view/components/base/EmptyState.vue';
import NodeName from '#app/shared/view/components/base/NodeName.vue';
import type { VirtualTableColumn } from '#app/shared/view/components/patterns/table-rows.ts';
import VirtualTable from '#app/shared/view/components/patterns/VirtualTable.vue';
import { useFormat } from '#app/shared/view/i18n/use-format.ts';
import { useText } from '#app/shared/view/i18n/use-text.ts';
import type { TimelineRow } from './timeline-rows.ts';
import { describeRow, formatEventTime } from './timeline-text.ts';

/** The rows around the one that a timeline opens at stay in view. */
const CONTEXT_ROWS = 3;

const { rows, opensAtMs } = defineProps<{
  rows: readonly TimelineRow[];
  emptyText: string;
  opensAtMs: number | null;
}>();
const isFollowing = defineModel<boolean>('isFollowing', { required: true });
const emit = defineEmits<{ open: [path: string] }>();
const { t } = useText();
const { duration } = useFormat();
const table = useTemplateRef<{ shift: (rowCount: number) => void; reveal: (at: number) => void }>('table');

const activeRow = shallowRef<TimelineRow | undefined>();
const active = computed(() => (activeRow.value === undefined ? -1 : rows.indexOf(activeRow.value)));
let pendingAtMs = opensAtMs;
let firstShown = 0;
/** Whether the list is about to scroll by itself, so that its position says nothing about the user's intent. */
let isAdjusting = false;

/** A column that is empty in the rows of an event's parts. */
const fromEvent =
  (format: (event: TimelineRow['event']) => string) =>
  ({ event, part }: TimelineRow): string =>
    part === 'event' ? format(event) : '';

const columns = computed((): VirtualTableColumn<TimelineRow>[] => [
  {
    key: 'time',
    label: t('sessions.recording.columns.time'),
    kind: 'whole',
    class: 'numeric muted',
    text: fromEvent(({ atMs }) => formatEventTime(atMs)),
  },
  { key: 'name', label: t('sessions.recording.columns.event'), kind: 'whole' },
  {
    key: 'path',
    label: t('common.path'),
    kind: 'name',
    text: (row) => describeRow(row).message ?? formatZnodePath(describeRow(row).path ?? ''),
    isLast: (row) => describeRow(row).message !== undefined,
  },
  {
    key: 'result',
    label: t('sessions.recording.columns.result'),
    kind: 'whole',
    text: (row) => describeRow(row).result ?? '',
  },
  { key: 'detail', label: t('sessions.recording.columns.detail') },
  {
    key: 'duration',
    label: t('sessions.recording.columns.duration'),
    numeric: true,
    spare: true,
    class: 'muted',
    text: fromEvent((event) => (event.kind === 'request' ? duration(event.durationMs) : '')),
  },
  {
    key: 'server',
    label: t('sessions.column.server'),
    numeric: true,
    spare: true,
    class: 'muted',
    text: fromEvent(({ server }) => String(server)),
  },
  {
    key: 'zxid',
    label: t('sessions.recording.columns.zxid'),
    kind: 'whole',
    mono: true,
    spare: true,
    class: 'muted',
    text: fromEvent((event) => ('zxid' in event && event.zxid !== null ? formatHexId(event.zxid) : '')),
  },
]);

const getAttributes = (row: TimelineRow) => ({
  'data-style': describeRow(row).style,
  'aria-selected': row === activeRow.value,
});

function onShown(first: number, last: number): void {
  const hasScrolledUp = first < firstShown;
  firstShown = first;
  if (isAdjusting) return;
  if (last >= rows.length - 1) isFollowing.value = true;
  else if (hasScrolledUp) isFollowing.value = false;
  // Otherwise the pane has become lower.
  else if (isFollowing.value) void showNewest();
}

async function adjustScrolling(scroll: () => void): Promise<void> {
  isAdjusting = true;
  await nextTick();
  scroll();
  await nextTick();
  isAdjusting = false;
}

const showNewest = (): Promise<void> => adjustScrolling(() => table.value?.reveal(Math.max(0, rows.length - 1)));

/** Selects the first event from the requested time on, once it has been read. Returns whether it has. */
function showRequestedRow(): boolean {
  const fromMs = pendingAtMs;
  const at = fromMs === null ? -1 : rows.findIndex(({ event }) => event.atMs >= Math.floor(fromMs));
  if (at < 0) return false;

  pendingAtMs = null;
  activeRow.value = rows[at];
  isFollowing.value = false;
  void adjustScrolling(() => {
    table.value?.reveal(Math.min(rows.length - 1, at + CONTEXT_ROWS));
    table.value?.reveal(Math.max(0, at - CONTEXT_ROWS));
  });
  return true;
}

watch(isFollowing, (follows) => follows && showNewest());
watch(
  () => rows,
  (next, before) => {
    if (showRequestedRow()) return;
    // The rows on screen stay in place when older ones are dropped or filtered out.
    const anchor = isFollowing.value ? undefined : before[firstShown];
    const anchorAt = anchor === undefined ? -1 : next.indexOf(anchor);
    if (anchorAt < 0) void showNewest();
    else if (anchorAt !== firstShown) table.value?.shift(anchorAt - firstShown);
  },
);

function open(row: TimelineRow | undefined): void {
  const path = row && describeRow(row).path;
  if (path !== undefined) emit('open', path);
}
</script>

<template>
  <VirtualTable
    ref="table"
    class="timeline-table"
    table-id="sessionTimeline"
    dense
    :label="t('sessions.recording.timeline')"
    :columns="columns"
    :rows="rows"
    :active="active"
    :attributes="getAttributes"
    :hides-rows="rows.length === 0"
    @update:active="activeRow = rows[$event]"
    @shown="onShown"
    @dblclick="open"
    @keydown.enter="open(activeRow)"
  >
    <template #notice><EmptyState v-if="rows.length === 0" compact :text="emptyText" /></template>
    <template #name="{ row }">
      <span class="name" :class="{ part: row.part !== 'event' }">
        <TriangleAlert v-if="describeRow(row).style === 'failed'" :size="12" aria-hidden="true" />
        <Zap v-else-if="describeRow(row).style === 'fired'" :size="12" aria-hidden="true" />
        {{ describeRow(row).name }}
      </span>
    </template>
    <template #path="{ row }">
      <NodeName v-if="describeRow(row).path" :path="describeRow(row).path ?? ''" />
      <template v-else>{{ describeRow(row).message }}</template>
    </template>
    <template #detail="{ row }">
      <Badge v-if="describeRow(row).watch" variant="accent" :icon="Eye">{{ describeRow(row).watch }}</Badge>
      <span v-else class="muted">{{ describeRow(row).detail }}</span>
    </template>
  </VirtualTable>
</template>

<style scoped>
.timeline-table {
  font-size: var(--text-sm);
}

.name {
  display: inline-flex;
  gap: var(--s-1);
  align-items: center;
}

.part {
  padding-inline-start: var(--s-4);
}

.timeline-table :deep([data-style='failed']) {
  color: var(--danger);
}

.timeline-table :deep([data-style='failed']:not([aria-selected='true'])) {
  background: var(--danger-soft);
}

.timeline-table :deep([data-style='fired']) {
  color: var(--accent);
}

.timeline-table :deep([data-style='connection']:not([aria-selected='true'])) {
  background: var(--bg-sunken);
}

.timeline-table :deep([data-style='connection']) .name {
  font-weight: var(--weight-strong);
}

.timeline-table :deep([data-style='gap']) {
  background: var(--warning-soft);
  color: var(--warning);
}
</style>
