<script setup lang="ts">
/**
 * Searches the transaction logs of a data directory by path, time, session and operation type. The newest changes come
 * first.
 */
import { computed, reactive, ref, shallowRef, watch } from 'vue';
import { formatZnodePath } from '#core/values/readable-names.ts';
import type { TxnSearchFilter, LoggedTransaction, RestoreRequest } from '../contract.ts';
import { unescapeDisplayText } from '#core/model/display-escape.ts';
import { describeInvalidPath } from '#core/model/znode-path.ts';
import { formatHexId, parseHexId } from '#core/model/zxid.ts';
import { joinText } from '#app/shared/view/i18n/join-text.ts';
import { useFormat } from '#app/shared/view/i18n/use-format.ts';
import { useText } from '#app/shared/view/i18n/use-text.ts';
import { TXN_CHANGE_KINDS, useDataDirQuery, useDataDirStore } from './store.ts';
import { useTreeStore } from '#app/tree/view/stores/tree.ts';
import Button from '#app/shared/view/components/base/Button.vue';
import EmptyState from '#app/shared/view/components/base/EmptyState.vue';
import ErrorNote from '#app/shared/view/components/base/ErrorNote.vue';
import Select from '#app/shared/view/components/base/Select.vue';
import TextField from '#app/shared/view/components/base/TextField.vue';
import { chosenTabs } from '#app/explorer/view/node-tabs.ts';
import NodeDiff from '#app/jobs/view/NodeDiff.vue';
import DataTable from '#app/shared/view/components/patterns/DataTable.vue';
import DetailSection from '#app/shared/view/components/patterns/DetailSection.vue';
import DetailPane from '#app/shared/view/components/patterns/DetailPane.vue';
import ListWithDiff from '#app/shared/view/components/patterns/ListWithDiff.vue';
import ViewPage from '#app/shared/view/components/patterns/ViewPage.vue';
import type { TableColumn } from '#app/shared/view/components/patterns/table-rows.ts';
import DataDirRestorePanel from './DataDirRestorePanel.vue';
import TxnLogSessionInfo from './TxnLogSessionInfo.vue';
import { canUndoTransaction, createRequestToUndoSessionChanges } from './restore-requests.ts';
import { parsePointInTime } from './parse-point-in-time.ts';
import IncompleteNote from '#app/shared/view/components/patterns/IncompleteNote.vue';

const { connectionId } = defineProps<{ connectionId: string }>();
const { t, count } = useText();
const { dateTime } = useFormat();
const dataDirs = useDataDirStore();
const trees = useTreeStore();
const state = dataDirs.of(connectionId);

const form = reactive({ path: '', session: '', since: '', until: '', kind: 'all' });
const query = shallowRef<TxnSearchFilter>({});
const problems = shallowRef<Partial<Record<keyof typeof form, string>>>({});
const olderThan = ref<bigint | null>(null);
const selected = ref<string | null>(null);
const searchResult = useDataDirQuery('dataDir.changes', () => ({
  connectionId,
  query: { ...query.value, ...(olderThan.value !== null && { lastZxid: olderThan.value - 1n }) },
}));
const incomplete = computed(() => state.summary.value?.incomplete ?? []);
const rows = computed(() => searchResult.value?.changes ?? []);
const selectedChange = computed(() => rows.value.find(({ zxid }) => String(zxid) === selected.value));
/**
 * The path that the selected transaction changed. It is null if the transaction does not have exactly one operation.
 */
const changedPath = computed(() =>
  selectedChange.value?.partsTotal === 1 ? (selectedChange.value.parts[0]?.path ?? null) : null,
);
const diff = useDataDirQuery('dataDir.difference', () =>
  selectedChange.value === undefined || changedPath.value === null
    ? null
    : { connectionId, path: changedPath.value, zxid: selectedChange.value.zxid },
);
const undoText = computed(() =>
  joinText(
    t('dataDir.restore.sessionText'),
    query.value.path === undefined ? '' : t('dataDir.restore.within', { path: query.value.path }),
  ),
);
const kindOptions = computed(() =>
  (['all', ...TXN_CHANGE_KINDS] as const).map((value) => ({ value, label: t(`dataDir.kinds.${value}`) })),
);

function search(): void {
  const path =
    unescapeDisplayText(form.path.trim())
      .replace(/(.)\/$/, '$1')
      .replace(/^[^/]/, '/$&') || undefined;
  const session = form.session.trim() === '' ? undefined : parseHexId(form.session.trim().toLowerCase());
  const [since, until] = [form.since, form.until].map((text) =>
    text.trim() === '' ? undefined : parsePointInTime(text),
  );
  problems.value = {
    ...(path !== undefined && describeInvalidPath(path) !== null && { path: t('dataDir.changes.badPath') }),
    ...(session === null && { session: t('dataDir.changes.badSession') }),
    ...(since === null && { since: t('dataDir.time.forms') }),
    ...(until === null && { until: t('dataDir.time.forms') }),
  };
  if (Object.keys(problems.value).length > 0) return;
  olderThan.value = null;
  query.value = {
    path,
    session: session ?? undefined,
    kinds: TXN_CHANGE_KINDS.filter((kind) => form.kind === 'all' || form.kind === kind),
    ...(since && (since.to === 'zxid' ? { firstZxid: since.zxid } : { sinceMs: since.atMs })),
    ...(until && (until.to === 'zxid' ? { lastZxid: until.zxid } : { untilMs: until.atMs })),
  };
}
watch(() => form.kind, search);
watch(
  () => state.sought,
  ({ path = '', session, firstZxid, lastZxid, kinds: [kind = 'all'] = [] }) => {
    const formatOptionalId = (value?: bigint): string => (value === undefined ? '' : formatHexId(value));
    Object.assign(form, {
      path,
      kind,
      session: formatOptionalId(session),
      since: formatOptionalId(firstZxid),
      until: formatOptionalId(lastZxid),
    });
    search();
  },
  { immediate: true },
);

const formatChangeKind = ({ multi, parts: [first], partsTotal }: LoggedTransaction): string =>
  multi && partsTotal > 1 ? count('dataDir.changes.multi', partsTotal) : t(`dataDir.kinds.${first?.kind ?? 'error'}`);
const columns = computed<TableColumn<LoggedTransaction>[]>(() => [
  { key: 'when', kind: 'whole', label: t('dataDir.columns.when'), text: ({ atMs }) => dateTime(atMs) },
  { key: 'kind', kind: 'whole', label: t('dataDir.columns.kind'), text: formatChangeKind },
  {
    key: 'path',
    kind: 'name',
    label: t('dataDir.columns.path'),
    mono: true,
    path: ({ parts }) => parts[0]?.path ?? '',
  },
  { key: 'who', label: t('dataDir.who.title'), spare: true },
  { key: 'zxid', kind: 'whole', label: 'zxid', mono: true, spare: true, text: ({ zxid }) => formatHexId(zxid) },
]);
const title = computed(() =>
  searchResult.busy
    ? t('dataDir.searching')
    : count(searchResult.value?.more === true ? 'dataDir.changes.more' : 'dataDir.changes.found', rows.value.length),
);

const getRestoreOptions = ({
  session,
  zxid,
  parts,
}: LoggedTransaction): { label: string; request: RestoreRequest }[] => [
  ...(canUndoTransaction({ parts })
    ? [
        {
          label: t('dataDir.restore.change'),
          request: createRequestToUndoSessionChanges(session, query.value.path, zxid, zxid),
        },
        {
          label: t('dataDir.restore.sessionSince'),
          request: createRequestToUndoSessionChanges(session, query.value.path, zxid),
        },
      ]
    : []),
  { label: t('dataDir.restore.session'), request: createRequestToUndoSessionChanges(session, query.value.path) },
];

function openNodeHistory(path: string): void {
  chosenTabs.set(connectionId, 'life');
  void trees.goTo(connectionId, path);
}
</script>

<template>
  <div class="transactions">
    <ListWithDiff :hides-diff="changedPath === null">
      <template #list>
        <ViewPage :label="t('dataDir.view.changes.name')" :title="title" :waiting="searchResult.busy">
          <template #about>
            <span>{{ t('dataDir.changes.about') }}</span>
            <button v-if="olderThan !== null" type="button" class="link" @click="olderThan = null">
              {{ t('dataDir.newest') }}
            </button>
            <button
              v-if="searchResult.value?.more"
              type="button"
              class="link"
              @click="olderThan = rows.at(-1)?.zxid ?? null"
            >
              {{ t('dataDir.older') }}
            </button>
          </template>
          <form @submit.prevent="search">
            <TextField v-model="form.path" mono :label="t('dataDir.columns.below')" :problem="problems.path" />
            <TextField
              v-model="form.since"
              :label="t('dataDir.changes.since')"
              :placeholder="t('dataDir.changes.sinceExample')"
              :problem="problems.since"
            />
            <TextField v-model="form.until" :label="t('dataDir.changes.until')" :problem="problems.until" />
            <TextField v-model="form.session" mono :label="t('dataDir.who.session')" :problem="problems.session" />
            <Select v-model="form.kind" :label="t('dataDir.columns.kind')" :options="kindOptions" />
            <Button type="submit" variant="primary" class="go">{{ t('dataDir.changes.search') }}</Button>
          </form>
          <IncompleteNote :reasons="incomplete" />
          <ErrorNote v-if="searchResult.failure" :failure="searchResult.failure" :title="t('dataDir.failed')" />
          <DataTable
            v-else-if="rows.length > 0"
            v-model:selected="selected"
            table-id="transactions"
            :label="t('dataDir.view.changes.name')"
            :columns="columns"
            :rows="rows"
            :key-of="(row) => String(row.zxid)"
          >
            <template #who="{ row }"
              ><TxnLogSessionInfo :connection-id="connectionId" :session="row.session"
            /></template>
          </DataTable>
          <EmptyState
            v-else-if="!searchResult.busy"
            compact
            drawing="empty"
            :title="t(incomplete.length === 0 ? 'dataDir.changes.none' : 'dataDir.changes.noneRead')"
          />
        </ViewPage>
      </template>
      <template #diff>
        <div v-if="changedPath && diff.value && !diff.busy" class="difference">
          <NodeDiff
            :path="changedPath"
            :a="diff.value.before"
            :b="diff.value.after"
            :origins="Array(2).fill({ connectionId, path: changedPath })"
            :label-a="t('dataDir.nodeHistory.before')"
            :label-b="t('dataDir.nodeHistory.after')"
          />
        </div>
      </template>
    </ListWithDiff>
    <DetailPane
      v-if="selectedChange"
      :key="String(selectedChange.zxid)"
      :title="formatChangeKind(selectedChange)"
      :address="formatHexId(selectedChange.zxid)"
      @close="selected = null"
    >
      <DetailSection :title="dateTime(selectedChange.atMs)">
        <div class="parts">
          <p v-for="({ path, kind }, at) in selectedChange.parts" :key="at">
            {{ t(`dataDir.kinds.${kind}`) }}
            <button v-if="path" type="button" class="link mono" @click="openNodeHistory(path)">
              {{ formatZnodePath(path) }}
            </button>
          </p>
        </div>
        <p v-if="selectedChange.partsTotal > selectedChange.parts.length">
          {{ count('common.andMore', selectedChange.partsTotal - selectedChange.parts.length) }}
        </p>
        <p>
          <button
            type="button"
            class="link"
            @click="dataDirs.seek(connectionId, { to: 'zxid', zxid: selectedChange.zxid - 1n })"
          >
            {{ t('dataDir.treeBefore') }}
          </button>
        </p>
      </DetailSection>
      <DataDirRestorePanel
        v-if="selectedChange.parts[0]?.kind !== 'error'"
        :connection-id="connectionId"
        :text="undoText"
        :offers="getRestoreOptions(selectedChange)"
      />
      <TxnLogSessionInfo whole :connection-id="connectionId" :session="selectedChange.session" />
    </DetailPane>
  </div>
</template>

<style scoped>
/* The detail pane has the whole height, so that the diff never hides its buttons. */
.transactions {
  display: flex;
  height: 100%;
}

.transactions > .list-with-diff {
  flex: 1;
}

@container group (max-width: 720px) {
  .transactions {
    flex-direction: column;
  }
}

form {
  display: flex;
  flex-wrap: wrap;
  align-items: start;
  gap: var(--s-2);
  margin-bottom: var(--s-4);
}

form > :not(.go) {
  flex: 1 1 150px;
  min-width: 0;
}

.difference {
  display: grid;
  grid-template: minmax(0, 1fr) / minmax(0, 1fr);
  height: 100%;
  padding: var(--s-2) var(--s-4);
}

.parts {
  max-height: 130px;
  margin-bottom: var(--s-2);
  overflow: auto;
  white-space: nowrap;
}

.go {
  margin-top: 21px;
}
</style>
