<script setup lang="ts">
/** The answer of "Changes since" if there is no earlier state: what the live stats of the subtree reveal. */
import { computed, onBeforeUnmount, ref, shallowRef } from 'vue';
import { formatChangeTime } from '#app/compare/view/changes/change-text.ts';
import { useConnectionsStore } from '#app/connections/view/stores/connections.ts';
import EmptyState from '#app/shared/view/components/base/EmptyState.vue';
import ErrorNote from '#app/shared/view/components/base/ErrorNote.vue';
import NoticeBar from '#app/shared/view/components/base/NoticeBar.vue';
import Spinner from '#app/shared/view/components/base/Spinner.vue';
import type { VirtualTableColumn } from '#app/shared/view/components/patterns/table-rows.ts';
import VirtualTable from '#app/shared/view/components/patterns/VirtualTable.vue';
import { useFormat } from '#app/shared/view/i18n/use-format.ts';
import { useText } from '#app/shared/view/i18n/use-text.ts';
import { useTreeStore } from '#app/tree/view/stores/tree.ts';
import { scanLiveChanges, type LiveChangeRow } from './live-changes.ts';
import { ScanController } from './scan-controller.ts';
import ScanControls from './ScanControls.vue';
import SkippedNodeNotes from './SkippedNodeNotes.vue';

const { connectionId, path, sinceMs } = defineProps<{ connectionId: string; path: string; sinceMs: number }>();
const { t, count } = useText();
const { number } = useFormat();
const tree = useTreeStore();

const isProduction = useConnectionsStore().byId.get(connectionId)?.environment === 'production';
const walk = new ScanController(connectionId, isProduction ? 'gentle' : 'quick');
const { state } = walk;
const rows = shallowRef<readonly LiveChangeRow[] | null>(null);
const active = ref<number>(-1);
void scanLiveChanges(walk, path, sinceMs).then((found) => (rows.value = found));
onBeforeUnmount(() => walk.stop());

function describe({ change, stat, mayHaveLostChildren }: LiveChangeRow): string {
  const created = t(stat.ephemeralOwner === 0n ? 'changesSince.kinds.create' : 'changesSince.live.ephemeral');
  // The time is that of the last write, which need not be the creation.
  const isModified = change === 'created' ? stat.version > 0 : change === 'modified';
  return [
    ...(change === 'created' ? [created] : []),
    ...(isModified ? [t('changesSince.kinds.setData')] : []),
    ...(mayHaveLostChildren ? [t('changesSince.live.lostChildren')] : []),
  ].join(' · ');
}

const columns = computed((): VirtualTableColumn<LiveChangeRow>[] => {
  const author = {
    key: 'author',
    label: t('changesSince.columns.author'),
    text: (row: LiveChangeRow) => (row.author === null ? '' : t(`changesSince.${row.author}`)),
  };
  return [
    { key: 'path', label: t('changesSince.columns.path'), path: (row) => row.path },
    { key: 'change', label: t('changesSince.columns.change'), text: describe },
    {
      key: 'time',
      kind: 'whole',
      label: t('changesSince.columns.time'),
      text: ({ change, stat }) => (change === null ? t('common.unknown') : formatChangeTime(Number(stat.mtime))),
    },
    ...(rows.value?.some((row) => row.author !== null) ? [author] : []),
  ];
});
const isComplete = computed(() => state.counts.unreadable === 0 && state.counts.unlistedPath === undefined);

function open(row: LiveChangeRow | undefined): void {
  if (row !== undefined) void tree.goTo(connectionId, row.path);
}
</script>

<template>
  <ErrorNote v-if="state.failure" :failure="state.failure" :title="t('changesSince.failed')" />
  <EmptyState v-else-if="state.phase === 'stopped'" compact :title="t('changesSince.live.stopped')" />
  <div v-else-if="!rows" class="hstack wrap">
    <Spinner />
    <span class="numeric" role="status">{{ count('changesSince.live.progress', state.counts.nodes) }}</span>
    <ScanControls :walk="walk" />
  </div>
  <template v-else>
    <NoticeBar
      v-if="state.counts.found > rows.length"
      class="note"
      severity="warning"
      :text="count('changesSince.live.truncated', state.counts.found, { shown: number(rows.length) })"
    />
    <SkippedNodeNotes :connection-id="connectionId" :counts="state.counts" />
    <EmptyState
      v-if="rows.length === 0"
      compact
      drawing="empty"
      :title="t(isComplete ? 'changesSince.live.none' : 'changesSince.live.inconclusive')"
    />
    <VirtualTable
      v-else
      v-model:active="active"
      table-id="liveChanges"
      class="fills"
      :label="t('changesSince.live.label')"
      :columns="columns"
      :rows="rows"
      @click="open"
      @keydown.enter="open(rows[active])"
    />
  </template>
</template>
