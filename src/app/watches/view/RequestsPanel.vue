<script setup lang="ts">
/** Lists the requests sent on one connection, newest first, with the time, size and result of each. */
import { ScrollText } from '@lucide/vue';
import { computed, ref } from 'vue';
import { READ_PURPOSES } from '#core/model/read-cost.ts';
import { formatZnodePath } from '#core/values/readable-names.ts';
import { useFormat } from '../../shared/view/i18n/use-format.ts';
import { useText } from '../../shared/view/i18n/use-text.ts';
import { useConnectionsStore } from '../../connections/view/stores/connections.ts';
import { isSequencedLogGap } from './stores/feed.ts';
import { computeRequestTotals, useRequestsStore, type RequestLogRow } from './stores/requests.ts';
import { useToastsStore } from '../../shared/view/stores/toasts.ts';
import { useWorkbenchStore } from '../../workbench/view/stores/workbench.ts';
import Checkbox from '../../shared/view/components/base/Checkbox.vue';
import EmptyState from '../../shared/view/components/base/EmptyState.vue';
import FilterField from '../../shared/view/components/patterns/FilterField.vue';
import type { Column } from '../../shared/view/components/columns/column.ts';
import TableFrame from '../../shared/view/components/columns/TableFrame.vue';
import DroppedEntriesRow from '../../shared/view/components/panels/DroppedEntriesRow.vue';
import NewestFirstList from '../../shared/view/components/panels/NewestFirstList.vue';
import PanelFrame from '../../shared/view/components/panels/PanelFrame.vue';
import RequestLine from './RequestLogRow.vue';

const { connectionId } = defineProps<{ connectionId: string }>();
const { t, count } = useText();
const { bytes, duration } = useFormat();
const requests = useRequestsStore();
const connections = useConnectionsStore();
const workbench = useWorkbenchStore();
const toasts = useToastsStore();

const ROW_HEIGHT_PX = 22;
const COLUMNS = [
  { key: 'time', kind: 'whole' },
  { key: 'operation', kind: 'whole', mono: true },
  { key: 'path', kind: 'name' },
  { key: 'purpose', kind: 'whole', spare: true, importance: 1, class: 'muted' },
  { key: 'result', kind: 'whole' },
  { key: 'latency', numeric: true, spare: true, importance: 2 },
  { key: 'out', numeric: true, spare: true, class: 'muted' },
  { key: 'in', numeric: true, spare: true, class: 'muted' },
  { key: 'server', kind: 'whole', spare: true, mono: true, class: 'muted' },
] as const;

const filter = ref<string>('');
const failedOnly = ref<boolean>(false);
const columns = computed((): Column<never>[] =>
  COLUMNS.map((column) => ({ ...column, label: t(`panels.requestsPanel.columns.${column.key}`) })),
);
const state = computed(() => connections.byId.get(connectionId));
const allRows = computed(() => requests.log(connectionId).rows);
const rows = computed(() => {
  const query = filter.value.trim().toLowerCase();
  return allRows.value.filter((row) => matchesFilters(row, query)).toReversed();
});
const totals = computed(() => computeRequestTotals(rows.value));
const traffic = computed(() =>
  (state.value?.traffic ?? []).toSorted((a, b) => READ_PURPOSES.indexOf(a.purpose) - READ_PURPOSES.indexOf(b.purpose)),
);

function matchesFilters(row: RequestLogRow, query: string): boolean {
  if (isSequencedLogGap(row)) return query === '' && !failedOnly.value;
  if (failedOnly.value && row.result === 'Ok') return false;
  if (query === '') return true;
  const path = row.path ?? '';
  const purpose = row.purpose && t(`panels.requestsPanel.purposes.${row.purpose}`);
  return [row.operation, path, formatZnodePath(path), purpose, row.result].join('\n').toLowerCase().includes(query);
}

const idOf = (row: RequestLogRow): number => (isSequencedLogGap(row) ? row.toSeq : row.seq);
const heightOf = (row: RequestLogRow): number => (isSequencedLogGap(row) ? ROW_HEIGHT_PX + 2 : ROW_HEIGHT_PX);

function open(row: RequestLogRow): void {
  if (!isSequencedLogGap(row) && row.path !== null) workbench.openNode(connectionId, row.path);
}

requests
  .track(connectionId)
  .catch((thrown: unknown) => toasts.showError(t('panels.historyFailed'), thrown, connectionId));
</script>

<template>
  <PanelFrame class="requests-panel" :label="t('panels.requestsPanel.label', { name: state?.name ?? '' })">
    <template #toolbar-start>
      <FilterField v-model="filter" :label="t('panels.requestsPanel.filter')" />
      <Checkbox v-model="failedOnly" :label="t('panels.requestsPanel.failedOnly')" />
    </template>
    <template #toolbar-end>
      <span v-if="state" class="all numeric">
        {{ count('panels.requestsPanel.all', state.totals.requests) }},
        {{ t('panels.requestsPanel.bytes', { out: bytes(state.totals.bytesOut), in: bytes(state.totals.bytesIn) }) }}
      </span>
    </template>
    <div
      v-if="traffic.length > 0"
      class="traffic hstack numeric"
      tabindex="0"
      role="group"
      :aria-label="t('panels.requestsPanel.traffic')"
    >
      <span
        v-for="{ purpose, bytesOut, bytesIn } in traffic"
        :key="purpose"
        :title="t('panels.requestsPanel.bytes', { out: bytes(bytesOut), in: bytes(bytesIn) })"
      >
        <span class="muted">{{ t(`panels.requestsPanel.purposes.${purpose}`) }}</span> {{ bytes(bytesOut + bytesIn) }}
      </span>
    </div>
    <TableFrame v-slot="{ cells }" table-id="requests" class="requests" virtual :columns="columns">
      <NewestFirstList
        v-if="rows.length > 0"
        v-slot="{ item }"
        class="list"
        :items="rows"
        :height-of="heightOf"
        :id-of="idOf"
        :label="t('panels.requestsPanel.label', { name: state?.name ?? '' })"
        @open="open"
      >
        <DroppedEntriesRow v-if="isSequencedLogGap(item)" :from-seq="item.fromSeq" :to-seq="item.toSeq" />
        <RequestLine v-else :entry="item" :cells="cells" />
      </NewestFirstList>
      <EmptyState v-else-if="allRows.length > 0" compact class="list" :title="t('common.noMatch')" />
      <EmptyState
        v-else
        compact
        class="list"
        :icon="ScrollText"
        :title="t('panels.requestsPanel.emptyTitle')"
        :text="t('panels.requestsPanel.emptyText')"
      />
    </TableFrame>
    <footer v-if="totals.requests > 0" class="totals view-footer numeric">
      <span>{{ count('panels.requestsPanel.totals', totals.requests) }}</span>
      <span v-if="totals.failed > 0" class="text-danger">{{
        count('panels.requestsPanel.failed', totals.failed)
      }}</span>
      <span>{{ t('panels.requestsPanel.bytes', { out: bytes(totals.bytesOut), in: bytes(totals.bytesIn) }) }}</span>
      <span v-if="totals.averageMs !== null">{{
        t('panels.requestsPanel.average', { time: duration(totals.averageMs) })
      }}</span>
      <span v-if="totals.slowestMs !== null">{{
        t('panels.requestsPanel.slowest', { time: duration(totals.slowestMs) })
      }}</span>
    </footer>
  </PanelFrame>
</template>

<style scoped>
.requests-panel > :deep(.toolbar) {
  gap: var(--s-3);
  padding: 0 var(--s-3) 0 var(--s-2);
  font-size: var(--text-sm);
  white-space: nowrap;
}

.all {
  overflow: hidden;
  color: var(--text-faint);
  font-size: var(--text-xs);
  text-overflow: ellipsis;
}

.traffic {
  flex: none;
  gap: 0 var(--s-4);
  padding: 0 var(--s-3);
  border-bottom: 1px solid var(--line);
  overflow-x: auto;
  outline-offset: -2px;
  font-size: var(--text-xs);
  line-height: 22px;
  white-space: nowrap;
}

.requests {
  --table-inset: var(--s-3);
  --table-row-height: var(--row);
  --table-head-height: var(--row);

  flex: 1;
  min-height: 0;
}

.list {
  flex: 1;
}
</style>
