<script setup lang="ts">
/** The changes of a subtree if there is no earlier state: what the live stats of the subtree reveal. */
import { computed, onBeforeUnmount, ref, shallowRef } from 'vue';
import { formatChangeTime, formatLoggedAuthors } from '#app/compare/view/changes/change-text.ts';
import { openHistory } from '#app/compare/view/changes/open-history.ts';
import { useConnectionsStore } from '#app/connections/view/stores/connections.ts';
import { isViewer } from '#app/shared/view/base/viewer.ts';
import EmptyState from '#app/shared/view/components/base/EmptyState.vue';
import ErrorNote from '#app/shared/view/components/base/ErrorNote.vue';
import NoticeBar from '#app/shared/view/components/base/NoticeBar.vue';
import Spinner from '#app/shared/view/components/base/Spinner.vue';
import type { VirtualTableColumn } from '#app/shared/view/components/patterns/table-rows.ts';
import VirtualTable from '#app/shared/view/components/patterns/VirtualTable.vue';
import { useFormat } from '#app/shared/view/i18n/use-format.ts';
import { useText } from '#app/shared/view/i18n/use-text.ts';
import { useTreeStore } from '#app/tree/view/stores/tree.ts';
import type { LiveChange } from '../contract.ts';
import { scanLiveChanges, type LiveAnswer, type LiveChangeRow } from './live-changes.ts';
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
const answer = shallowRef<LiveAnswer | null>(null);
const rows = computed(() => answer.value?.rows ?? null);
const active = ref<number>(-1);
void scanLiveChanges(walk, { path, sinceMs }, (found) => (answer.value = found));
onBeforeUnmount(() => walk.stop());

function describeStat({ change, stat, mayHaveLostChildren }: LiveChange): string[] {
  const created = t(stat.ephemeralOwner === 0n ? 'changesSince.kinds.create' : 'changesSince.live.ephemeral');
  // The time is that of the last write, which need not be the creation.
  const isModified = change === 'created' ? stat.version > 0 : change === 'modified';
  return [
    ...(change === 'created' ? [created] : []),
    ...(isModified ? [t('changesSince.kinds.setData')] : []),
    ...(mayHaveLostChildren ? [t('changesSince.live.lostChildren')] : []),
  ];
}

function describe({ live, deleted, isAclSet }: LiveChangeRow): string {
  if (deleted) return t(deleted.isEphemeral ? 'changesSince.facts.deletedEphemeral' : 'changesSince.kinds.delete');
  return [...(live ? describeStat(live) : []), ...(isAclSet ? [t('changesSince.kinds.setAcl')] : [])].join(' · ');
}

function describeTime({ atMs, deleted }: LiveChangeRow): string {
  if (atMs !== null) return formatChangeTime(atMs);
  return deleted ? t('changesSince.after', { time: formatChangeTime(deleted.seenMs) }) : t('common.unknown');
}

function describeAuthor({ author, logged }: LiveChangeRow): string {
  if (author === 'own') return t('changesSince.own');
  return [author && t(`changesSince.${author}`), formatLoggedAuthors(logged)].filter(Boolean).join('; ');
}

const columns = computed((): VirtualTableColumn<LiveChangeRow>[] => {
  const author = {
    key: 'author',
    label: t('changesSince.columns.author'),
    text: describeAuthor,
  };
  return [
    { key: 'path', label: t('changesSince.columns.path'), path: (row) => row.path },
    { key: 'change', label: t('changesSince.columns.change'), text: describe },
    {
      key: 'time',
      kind: 'whole',
      label: t('changesSince.columns.time'),
      text: describeTime,
    },
    ...(rows.value?.some((row) => describeAuthor(row) !== '') ? [author] : []),
  ];
});
const emptyTitle = computed(() => {
  if (answer.value?.isRootMissing) return t('changesSince.live.missing');
  const isComplete = state.counts.unreadable === 0 && state.counts.unlistedPath === undefined;
  return t(isComplete ? 'changesSince.live.none' : 'changesSince.live.inconclusive');
});

function open(row: LiveChangeRow | undefined): void {
  if (row === undefined) return;
  if (isViewer()) void tree.goTo(connectionId, row.path);
  else openHistory(connectionId, row.path, 'versions');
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
    <EmptyState v-if="rows.length === 0" compact drawing="empty" :title="emptyTitle" />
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
