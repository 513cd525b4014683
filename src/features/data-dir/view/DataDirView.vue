<script setup lang="ts">
/**
 * The overview of a data directory. It shows the time range of the logs, the deletions with their sessions, and whether
 * a server can start from these files.
 */
import { computed, ref, watch } from 'vue';
import { formatZnodePath } from '#core/values/readable-names.ts';
import type { DeletionBurst, RestoreRequest } from '../contract.ts';
import type { OfflineSourceMetadata } from '#app/sources/contract/sources.ts';
import { useFormat } from '#app/shared/view/i18n/use-format.ts';
import { useText } from '#app/shared/view/i18n/use-text.ts';
import { useDataDirQuery, useDataDirStore } from './store.ts';
import { useDialogsStore } from '#app/shared/view/stores/dialogs.ts';
import { useToastsStore } from '#app/shared/view/stores/toasts.ts';
import { useTreeStore } from '#app/tree/view/stores/tree.ts';
import Button from '#app/shared/view/components/base/Button.vue';
import ErrorNote from '#app/shared/view/components/base/ErrorNote.vue';
import ConfidenceBadge from '#app/shared/view/components/patterns/ConfidenceBadge.vue';
import DataTable from '#app/shared/view/components/patterns/DataTable.vue';
import DetailSection from '#app/shared/view/components/patterns/DetailSection.vue';
import DetailPane from '#app/shared/view/components/patterns/DetailPane.vue';
import RefreshControl from '#app/shared/view/components/patterns/RefreshControl.vue';
import ViewPage from '#app/shared/view/components/patterns/ViewPage.vue';
import type { TableColumn } from '#app/shared/view/components/patterns/table-rows.ts';
import DataDirCheckReport from './DataDirCheckReport.vue';
import DataDirRestorePanel from './DataDirRestorePanel.vue';
import TxnLogSessionInfo from './TxnLogSessionInfo.vue';
import SkippedDataFileList from './SkippedDataFileList.vue';
import SuspectTxnLogList from './SuspectTxnLogList.vue';
import { createRequestToRestoreDeletedZnodes, createRequestToUndoSessionChanges } from './restore-requests.ts';
import IncompleteNote from '#app/shared/view/components/patterns/IncompleteNote.vue';

const { connectionId, source } = defineProps<{ connectionId: string; source: OfflineSourceMetadata }>();
const { t, count } = useText();
const { number, dateTime, span, bytes } = useFormat();
const dataDirs = useDataDirStore();
const dialogs = useDialogsStore();
const toasts = useToastsStore();
const trees = useTreeStore();
const state = dataDirs.of(connectionId);

/** The largest directory that is checked automatically. A larger one is checked only when the user requests it. */
const MAX_AUTO_CHECK_BYTES = 1e9;
const MAX_DELETIONS_SHOWN = 6;

const isCheckEnabled = ref<boolean>(source.bytes <= MAX_AUTO_CHECK_BYTES);
const health = useDataDirQuery('dataDir.inspect', () =>
  isCheckEnabled.value && !state.summary.busy ? { connectionId } : null,
);
const spans = computed(() => state.summary.value?.spans ?? []);
const incomplete = computed(() => state.summary.value?.incomplete ?? []);
const deletions = computed(() => state.summary.value?.deletions ?? []);
const showsAll = ref<boolean>(false);
const selected = ref<string | null>(null);
const selectedDeletion = computed(() => deletions.value.find(({ firstZxid }) => String(firstZxid) === selected.value));
/** The total number of changes made by the session that deleted the selected group of znodes. */
const sessionChangeCount = ref<number>(0);
watch(selected, () => (sessionChangeCount.value = 0));
/**
 * Whether to offer to undo all changes of the session that made a deletion. Such an undo overwrites and deletes znodes.
 * It is therefore not offered if any log may come from another server or ensemble.
 */
const canOfferSessionUndo = ({ session, nodes }: DeletionBurst): boolean =>
  source.dataDir?.suspectLogs.length === 0 && session !== 0n && sessionChangeCount.value > nodes;
const getRestoreOptions = (deletion: DeletionBurst): { label: string; request: RestoreRequest }[] => [
  { label: count('dataDir.restore.all', deletion.nodes), request: createRequestToRestoreDeletedZnodes(deletion) },
  ...(canOfferSessionUndo(deletion)
    ? [{ label: t('dataDir.restore.session'), request: createRequestToUndoSessionChanges(deletion.session) }]
    : []),
];
const verdict = computed(() => {
  if (health.value === null) return 'title';
  if (health.value.confidence === 'unknown') return 'unknown';
  if (!health.value.starts) return 'fails';
  return source.dataDir?.isArchive === true ? 'archiveStarts' : 'starts';
});
/**
 * Whether the page title says that a server cannot start from these files. The title says so only if the failure is
 * confirmed, because it has no room for a badge that shows uncertainty.
 */
const isFailureInTitle = computed(() => verdict.value === 'fails' && health.value?.confidence === 'confirmed');
const title = computed(() => {
  if (isFailureInTitle.value) return t('dataDir.health.fails');
  const first = spans.value[0];
  const last = spans.value.at(-1);
  if (first === undefined || last === undefined) return count('file.nodes', source.nodes);
  return count(
    'dataDir.title',
    spans.value.reduce((sum, each) => sum + each.count, 0),
    { span: span(last.lastMs - first.firstMs) },
  );
});
const columns = computed<TableColumn<DeletionBurst>[]>(() => [
  {
    key: 'path',
    label: t('dataDir.columns.below'),
    mono: true,
    path: ({ path }) => path,
  },
  {
    key: 'nodes',
    label: t('dataDir.columns.nodes'),
    numeric: true,
    text: ({ nodes }) => number(nodes),
    compare: (a, b) => b.nodes - a.nodes,
  },
  {
    key: 'when',
    kind: 'whole',
    label: t('dataDir.columns.when'),
    text: ({ firstMs }) => dateTime(firstMs),
    compare: (a, b) => b.firstMs - a.firstMs,
    largestFirst: true,
  },
  { key: 'who', label: t('dataDir.who.title'), spare: true },
  { key: 'act', kind: 'whole', label: t('dataDir.columns.action'), spare: true },
]);

const starting = ref<boolean>(false);
async function startLocal(): Promise<void> {
  starting.value = true;
  await dataDirs
    .startLocalServer(connectionId)
    .catch((thrown: unknown) => toasts.showError(t('dataDir.notStarted'), thrown));
  starting.value = false;
}

async function showTreeBeforeDeletion({ firstZxid, path }: DeletionBurst): Promise<void> {
  await dataDirs.seek(connectionId, { to: 'zxid', zxid: firstZxid - 1n });
  await trees.of(connectionId).refreshAll();
  await trees.goTo(connectionId, path);
}
</script>

<template>
  <ViewPage :label="t('view.overview.name')" :title="title">
    <template #tools>
      <Button @click="dialogs.open({ kind: 'transfer', what: 'compare', connectionId, path: '/' })">{{
        t('file.compare')
      }}</Button>
      <Button :busy="starting" :title="t('dataDir.startLocalText')" @click="startLocal">{{
        t('dataDir.startLocal')
      }}</Button>
      <RefreshControl @refresh="dialogs.open({ kind: 'openFile', file: source.file })" />
    </template>
    <template #about>
      <span v-if="spans[0]">{{
        t('dataDir.covers', { from: dateTime(spans[0].firstMs), to: dateTime(spans.at(-1)?.lastMs ?? 0) })
      }}</span>
      <span v-if="spans.length > 1 || (spans[0] && incomplete.length === 0)">{{
        spans.length > 1 ? count('dataDir.holes', spans.length - 1) : t('dataDir.noHole')
      }}</span>
      <span>{{ count('dataDir.snapshots', source.dataDir?.snapshots ?? 0) }}</span>
      <span>{{ count('dataDir.logs', source.dataDir?.logs ?? 0) }}</span>
    </template>
    <SuspectTxnLogList :source="source" />
    <SkippedDataFileList :connection-id="connectionId" />
    <h3 class="part-title">{{ t('dataDir.deletions.title') }}</h3>
    <IncompleteNote :reasons="incomplete" />
    <ErrorNote v-if="state.summary.failure" :failure="state.summary.failure" :title="t('dataDir.failed')" />
    <p v-else-if="deletions.length === 0" class="line">
      {{
        state.summary.busy
          ? t('dataDir.indexing', { part: Math.floor(100 * state.part) })
          : t(incomplete.length === 0 ? 'dataDir.deletions.none' : 'dataDir.deletions.noneRead')
      }}
    </p>
    <template v-else>
      <DataTable
        v-model:selected="selected"
        table-id="deletions"
        :label="t('dataDir.deletions.title')"
        :columns="columns"
        :rows="showsAll ? deletions : deletions.slice(0, MAX_DELETIONS_SHOWN)"
        :key-of="(deletion) => String(deletion.firstZxid)"
      >
        <template #who="{ row }"><TxnLogSessionInfo :connection-id="connectionId" :session="row.session" /></template>
        <template #act
          ><span class="link">{{ t('dataDir.restore.open') }}</span></template
        >
      </DataTable>
      <p class="line">
        <button
          v-if="!showsAll && deletions.length > MAX_DELETIONS_SHOWN"
          type="button"
          class="link"
          @click="showsAll = true"
        >
          {{ count('common.moreRows', deletions.length - MAX_DELETIONS_SHOWN) }}
        </button>
        <button type="button" class="link" @click="dataDirs.showChanges(connectionId, { kinds: ['delete'] })">
          {{ t('dataDir.deletions.search') }}
        </button>
      </p>
    </template>
    <h3 class="part-title next">
      {{ t(`dataDir.health.${isFailureInTitle ? 'title' : verdict}`)
      }}<ConfidenceBadge v-if="health.value" :confidence="health.value.confidence" />
    </h3>
    <Button v-if="!isCheckEnabled" size="small" @click="isCheckEnabled = true">{{
      t('dataDir.health.check', { size: bytes(source.bytes) })
    }}</Button>
    <ErrorNote v-else-if="health.failure" :failure="health.failure" :title="t('dataDir.failed')" />
    <DataDirCheckReport
      v-else-if="health.value"
      :connection-id="connectionId"
      :inspection="health.value"
      :path="source.file"
    />
    <p v-else class="line">
      {{ t('dataDir.health.checking', { part: Math.floor(100 * state.part) })
      }}<button type="button" class="link" @click="isCheckEnabled = false">{{ t('common.cancel') }}</button>
    </p>
    <template #detail>
      <DetailPane
        v-if="selectedDeletion"
        :key="String(selectedDeletion.firstZxid)"
        :title="
          count('dataDir.deletions.one', selectedDeletion.nodes, {
            span: span(selectedDeletion.lastMs - selectedDeletion.firstMs),
          })
        "
        :address="formatZnodePath(selectedDeletion.path)"
        @close="selected = null"
      >
        <DetailSection :title="dateTime(selectedDeletion.firstMs)">
          <p>
            <button type="button" class="link" @click="showTreeBeforeDeletion(selectedDeletion)">
              {{ t('dataDir.treeBefore') }}
            </button>
          </p>
          <p>
            <button
              type="button"
              class="link"
              @click="dataDirs.showChanges(connectionId, { ...selectedDeletion, kinds: ['delete'] })"
            >
              {{ t('dataDir.deletions.list') }}
            </button>
          </p>
        </DetailSection>
        <DataDirRestorePanel
          :connection-id="connectionId"
          :text="
            t(canOfferSessionUndo(selectedDeletion) ? 'dataDir.restore.didMoreText' : 'dataDir.restore.deletionText')
          "
          :offers="getRestoreOptions(selectedDeletion)"
        />
        <TxnLogSessionInfo
          whole
          :connection-id="connectionId"
          :session="selectedDeletion.session"
          @counted="sessionChangeCount = $event"
        />
      </DetailPane>
    </template>
  </ViewPage>
</template>

<style scoped>
h3 {
  margin-bottom: var(--s-2);
}

.next {
  margin-top: var(--s-6);
}

.line {
  display: flex;
  gap: var(--s-4);
  margin-top: var(--s-2);
  color: var(--text-muted);
}
</style>
