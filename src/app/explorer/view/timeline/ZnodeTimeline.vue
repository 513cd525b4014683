<script setup lang="ts">
/** Every known version of a znode, newest first, with the gaps between them. */
import { History as HistoryIcon } from '@lucide/vue';
import { refDebounced } from '@vueuse/core';
import { computed, ref, shallowRef, useTemplateRef, watch } from 'vue';
import type { ChangeRow, TimelineRow } from '#app/history/core/merge-timeline.ts';
import Button from '#app/shared/view/components/base/Button.vue';
import EmptyState from '#app/shared/view/components/base/EmptyState.vue';
import ErrorNote from '#app/shared/view/components/base/ErrorNote.vue';
import LoadingIndicator from '#app/shared/view/components/base/LoadingIndicator.vue';
import NoticeBar from '#app/shared/view/components/base/NoticeBar.vue';
import SlotOutlet from '#app/shared/view/components/base/SlotOutlet.vue';
import VirtualList from '#app/shared/view/components/base/VirtualList.vue';
import type { Column } from '#app/shared/view/components/columns/column.ts';
import TableFrame from '#app/shared/view/components/columns/TableFrame.vue';
import ListWithDiff from '#app/shared/view/components/patterns/ListWithDiff.vue';
import { useText } from '#app/shared/view/i18n/use-text.ts';
import { useToastsStore } from '#app/shared/view/stores/toasts.ts';
import { useCustomFormatsStore } from '#app/values/view/stores/custom-formats.ts';
import RestoreValueDialog, { type RestorableValue } from '#app/watches/view/RestoreValueDialog.vue';
import { useWatchesStore } from '#app/watches/view/stores/watches.ts';
import { getMaskingMode } from '#app/watches/view/use-watch-events.ts';
import { backupViewOpeners, unlockBackupSlot } from '#app/znodes/view/extensions.ts';
import { isInSubtree } from '#core/model/znode-path.ts';
import type { ZnodeTab } from '../znode-tab.ts';
import { describeNote, isChangeRow, listColumns } from './row-text.ts';
import TimelineDetail from './TimelineDetail.vue';
import TimelineRowItem from './TimelineRowItem.vue';
import { useTimeline } from './use-timeline.ts';

const ROW_PX = 28;
/** The room of the headings and of a line below the rows. */
const LIST_FRAME_PX = 64;
const COLUMN_TRAITS = {
  time: { kind: 'whole' },
  version: { kind: 'whole' },
  change: { kind: 'name' },
  // The detail still names the author and the source.
  author: { spare: true },
  source: { spare: true },
} as const;
const SEARCH_NOTICE_DELAY_MS = 300;

const { tab } = defineProps<{ tab: ZnodeTab }>();
const { connectionId, path } = tab;
const { t } = useText();
const watches = useWatchesStore();
const toasts = useToastsStore();
const formats = useCustomFormatsStore();
const list = useTemplateRef<{ offset: number; shift: (by: number) => void }>('list');
const { rows, notes, failure, currentStat, progress, ...state } = useTimeline(tab);

const selectedKey = ref<string | null>(null);
const baseKey = ref<string | null>(null);
const selectedAt = computed(() => {
  const at = rows.value.findIndex(({ key }) => key === selectedKey.value);
  return at >= 0 ? at : rows.value.findIndex(({ kind }) => kind !== 'gap');
});
const selected = computed(() => rows.value[selectedAt.value]);
// A selection that followed the newest version would run a custom format's command for each change by another client.
watch([selected, state.isLoaded], ([row, isLoaded]) => {
  if (row && isLoaded && formats.find(connectionId, path, tab.doc.chosenFormatId)) selectedKey.value = row.key;
});
// The rows can arrive after the request for a comparison. If History lacks the older version, the usual one is shown.
watch(
  [() => tab.comparedVersions, rows],
  ([compared]) => {
    const to = compared && findDataRow(compared.to);
    if (!compared || !to) return;
    selectedKey.value = to.key;
    baseKey.value = findDataRow(compared.from)?.key ?? null;
    if (baseKey.value !== null || state.isLoaded.value) tab.endComparisonRequest();
  },
  { immediate: true },
);
const columns = computed((): Column<never>[] => [
  ...listColumns(rows.value).map((key) => ({ key, label: t(`timeline.columns.${key}`), ...COLUMN_TRAITS[key] })),
  { key: 'restore', label: '', kind: 'buttons' },
]);
const rowAt = (at: number): TimelineRow => rows.value[at] as TimelineRow;
const mode = computed(() => getMaskingMode(connectionId, path));
const restoring = shallowRef<RestorableValue | null>(null);

const isWatched = computed(() =>
  watches
    .of(connectionId)
    .filter(({ ended, kind }) => ended === null && (kind === 'recursive' || kind === 'persistent'))
    .some((watch) => watch.path === path || (watch.kind === 'recursive' && isInSubtree(path, watch.path))),
);
const isMissingSomething = (row: TimelineRow): boolean =>
  row.kind === 'gap' || (isChangeRow(row) && row.kind !== 'delete' && row.data === undefined && row.acl === undefined);
const hasBackup = computed(() => state.hasBackup.value || notes.value.some(({ kind }) => kind === 'locked'));
const showsAdvice = computed(
  () => state.isLoaded.value && !hasBackup.value && selected.value !== undefined && isMissingSomething(selected.value),
);
/** A backup that has been read is searched again after each change, which needs no notice. */
const isFirstSearch = computed(() => state.isSearching.value && !state.hasBackup.value && !state.isLoadingOlder.value);
const isSlowSearch = refDebounced(isFirstSearch, SEARCH_NOTICE_DELAY_MS);
const showsSearch = computed(() => isFirstSearch.value && isSlowSearch.value);
const searchText = computed(() =>
  progress.value
    ? t('timeline.searchProgress', { percent: Math.round(progress.value * 100) })
    : t('timeline.searching'),
);

// New versions must not move the rows that the user has scrolled to.
watch(rows, (next, before) => {
  const at = Math.floor((list.value?.offset ?? 0) / ROW_PX);
  const nextAt = at === 0 ? -1 : next.findIndex(({ key }) => key === before[at]?.key);
  if (nextAt >= 0 && nextAt !== at) list.value?.shift((nextAt - at) * ROW_PX);
});

/** The panel of watch events stays closed, because the new values appear in this tab. */
function startWatch(): void {
  watches
    .add(connectionId, path, 'persistent')
    .catch((error: unknown) => toasts.showError(t('watches.addFailed'), error, connectionId));
}

function findDataRow(zxid: bigint): TimelineRow | undefined {
  return rows.value.find((row) => (row.kind === 'create' || row.kind === 'setData') && row.zxid === zxid);
}

function isCurrent(row: TimelineRow): boolean {
  const stat = currentStat.value;
  const isData = row.kind === 'create' || row.kind === 'setData';
  return isData && row.zxid === stat?.mzxid && row.version === stat.version;
}

const isRaw = (row: TimelineRow): boolean =>
  isChangeRow(row) &&
  row.kind !== 'setAcl' &&
  formats.isRaw(connectionId, path, [row.previous?.data, row.data], tab.doc.chosenFormatId);

function restore(row: TimelineRow | undefined): void {
  const { data, series } = row as ChangeRow;
  const { czxid, aversion, acl, isEphemeral } = series;
  const stat = { czxid: czxid ?? -1n, aversion };
  const shown = acl === undefined ? null : { ...stat, acl: [...acl] };
  if (data !== undefined) restoring.value = { connectionId, path, data, isEphemeral, deleted: { stat, shown } };
}
</script>

<template>
  <div class="timeline">
    <ErrorNote v-if="failure" class="failure" :failure="failure" :title="t('history.failed')" />
    <NoticeBar v-for="(note, at) in notes" :key="at" severity="warning" :text="describeNote(note)">
      <SlotOutlet
        v-if="note.kind === 'locked'"
        :of="unlockBackupSlot"
        :props="{ archive: note.origin.name ?? '', onUnlocked: () => state.reload() }"
      />
      <Button v-else-if="note.kind === 'failed'" size="small" @click="state.reload()">{{ t('common.retry') }}</Button>
    </NoticeBar>
    <ListWithDiff
      class="panes"
      :list-px="rows.length * ROW_PX + LIST_FRAME_PX"
      :diff-share="45"
      :hides-diff="rows.length === 0"
    >
      <template #list>
        <div class="pane-content">
          <TableFrame
            v-if="rows.length > 0"
            v-slot="{ cells }"
            table-id="timeline"
            class="versions grow"
            virtual
            :columns="columns"
          >
            <VirtualList
              v-slot="{ item }"
              ref="list"
              class="list"
              role="list"
              :label="t('timeline.label')"
              :count="rows.length"
              :row-px="ROW_PX"
              :item-of="rowAt"
              :key-of="({ key }) => key"
              :active="selectedAt"
              @activate="selectedKey = rowAt($event).key"
            >
              <TimelineRowItem
                :row="item"
                :cells="cells"
                :mode="mode"
                :is-current="isCurrent(item)"
                :is-base="item.key === baseKey"
                :is-raw="isRaw(item)"
                @restore="restore(item)"
              />
            </VirtualList>
          </TableFrame>
          <LoadingIndicator v-else-if="!state.isLoaded.value && !state.isSearchCancelled.value" />
          <EmptyState
            v-else-if="state.isLoaded.value && !failure && notes.length === 0"
            :icon="HistoryIcon"
            :title="t('timeline.none')"
            :text="t('timeline.noneText')"
          />
          <NoticeBar v-if="state.isSearchCancelled.value" severity="warning" :text="t('timeline.searchCancelled')">
            <Button size="small" @click="state.reload(['logs'])">{{ t('common.retry') }}</Button>
          </NoticeBar>
          <NoticeBar v-else-if="showsSearch" :text="searchText">
            <Button size="small" @click="state.cancelSearch">{{ t('common.cancel') }}</Button>
          </NoticeBar>
          <div v-else-if="state.hasOlder.value" class="older">
            <Button size="small" variant="ghost" :busy="state.isLoadingOlder.value" @click="state.loadOlder">{{
              t('timeline.older')
            }}</Button>
          </div>
        </div>
      </template>
      <template #diff>
        <div class="pane-content">
          <NoticeBar v-if="showsAdvice" :text="t(isWatched ? 'timeline.watchedAdvice' : 'timeline.advice')">
            <Button v-if="!isWatched" size="small" @click="startWatch">{{ t('timeline.watch') }}</Button>
            <Button v-for="(open, at) in backupViewOpeners.items" :key="at" size="small" @click="open(connectionId)">{{
              t('timeline.backUp')
            }}</Button>
          </NoticeBar>
          <TimelineDetail
            v-if="selected && selected.kind !== 'gap'"
            :key="selected.key"
            v-model:base-key="baseKey"
            class="detail"
            :connection-id="connectionId"
            :path="path"
            :row="selected"
            :rows="rows"
            :is-current="isCurrent(selected)"
            @restore="restore(selected)"
            @focusin="selectedKey = selected.key"
          />
        </div>
      </template>
    </ListWithDiff>
    <RestoreValueDialog v-if="restoring" :value="restoring" @close="restoring = null" />
  </div>
</template>

<style scoped>
.timeline {
  display: flex;
  flex-direction: column;
  overflow: auto;
  container: timeline / inline-size;
}

.panes {
  flex: 1 1 0;
  min-height: 200px;
}

.pane-content {
  display: flex;
  flex-direction: column;
  height: 100%;
}

.versions {
  --table-inset: var(--s-6);
}

.list {
  flex: 1;
}

.list :deep(.active) {
  background: var(--bg-selected);
}

.failure {
  margin: var(--s-3);
}

.older {
  padding: var(--s-1) var(--s-3);
}

.detail {
  flex: 1;
  min-height: 0;
}
</style>
