<script setup lang="ts">
/**
 * The key/value mode of the Children tab. It shows all values below a znode in one table, where the user can filter,
 * edit and compare them. Edits stay pending until the user reviews them, and are then written together.
 */
import { Pencil } from '@lucide/vue';
import { computed, ref, watch } from 'vue';
import { listNeighbours } from '#app/shared/view/base/distinct-name-part.ts';
import NodeName from '#app/shared/view/components/base/NodeName.vue';
import { createStableComputed } from '#app/shared/view/base/stable-computed.ts';
import { useFormat } from '#app/shared/view/i18n/use-format.ts';
import { useText } from '#app/shared/view/i18n/use-text.ts';
import { useAppStore } from '#app/shared/view/stores/app.ts';
import { formatZnodePath } from '#core/values/readable-names.ts';
import { toConfigTableId } from './configuration-state.ts';
import { useConfigurationStore } from './store.ts';
import { useConnectionsStore } from '#app/connections/view/stores/connections.ts';
import Button from '#app/shared/view/components/base/Button.vue';
import EmptyState from '#app/shared/view/components/base/EmptyState.vue';
import { useCommandHandler } from '#app/shared/view/components/base/use-command-handler.ts';
import { useIsOnScreen } from '#app/shared/view/components/base/use-is-on-screen.ts';
import ErrorNote from '#app/shared/view/components/base/ErrorNote.vue';
import LoadingIndicator from '#app/shared/view/components/base/LoadingIndicator.vue';
import { isSecretZnode } from '#app/values/view/hidden-secrets.ts';
import { useNodeSaveAction } from '#app/znodes/view/node-save-action.ts';
import DataTable from '#app/shared/view/components/patterns/DataTable.vue';
import FilterField from '#app/shared/view/components/patterns/FilterField.vue';
import type { TableColumn } from '#app/shared/view/components/patterns/table-rows.ts';
import { useZnodeEditRestrictions } from '#app/znodes/view/use-znode-edit-restrictions.ts';
import ConfigCellEditor from './ConfigCellEditor.vue';
import ConfigCompareBar from './ConfigCompareBar.vue';
import ConfigIncompleteNote from './ConfigIncompleteNote.vue';
import ConfigLoadStatus from './ConfigLoadStatus.vue';
import ConfigValueCell from './ConfigValueCell.vue';
import SaveAllDialog from '#app/explorer/view/dialogs/SaveAllDialog.vue';
import ConfigEntryDetail from './ConfigEntryDetail.vue';
import {
  summarizeConfigValue,
  filterConfigRows,
  buildConfigRows,
  resolveConfigRowPath,
  summarizeConfigEntry,
  type ConfigValueSummary,
  type ConfigTableRow,
} from './config-rows.ts';
import { useConfigSubscription } from './config-subtree.ts';
import { useCellEditing } from './use-cell-editing.ts';

const {
  connectionId,
  path: root,
  refreshed,
} = defineProps<{ connectionId: string; path: string; refreshed: number }>();
const { t, count } = useText();
const { bytes, shortTime } = useFormat();
const app = useAppStore();
const store = useConfigurationStore();
const tableId = toConfigTableId(connectionId, root);
const connections = useConnectionsStore();

const filterText = ref<string>('');
const comparing = ref<boolean>(store.of(tableId).beside !== null);
const onlyDiffering = ref<boolean>(false);
const reviewing = ref<boolean>(false);
/** The names of the rows whose secret values the user has revealed. */
const revealed = ref<ReadonlySet<string>>(new Set());

const state = computed(() => store.of(tableId));
const onScreen = useIsOnScreen();
const isShown = (): boolean => onScreen.value;
store.open(connectionId, root);
const local = useConfigSubscription(() => state.value.here, {
  isShown,
  onValue: (value) => store.markConflicts(tableId, value),
  onFailure: ({ code }) => {
    if (code === 'NoNode') store.markConflicts(tableId, { settings: [], incomplete: [] });
  },
});
watch(
  () => (onScreen.value ? local.value : null),
  (subscription, _before, onCleanup) => {
    if (!subscription) return;
    store.update(tableId, { subscription });
    onCleanup(() => store.of(tableId).subscription === subscription && store.update(tableId, { subscription: null }));
  },
  { immediate: true },
);
const compared = useConfigSubscription(() => state.value.beside, { isShown });
const report = computed(() => local.value?.value.value ?? null);
const failure = computed(() => local.value?.failure.value ?? null);
const edits = computed(() => state.value.edits);
const editedPaths = createStableComputed(() => [...edits.value.keys()]);
const comparedSubtree = computed(() => {
  const other = compared.value?.value.value;
  return state.value.beside && other ? { ...other, root: state.value.beside.path } : null;
});
const comparedName = computed(() => {
  const reading = state.value.beside;
  if (reading === null) return '';
  return reading.connectionId === connectionId
    ? formatZnodePath(reading.path)
    : (connections.byId.get(reading.connectionId)?.name ?? '');
});
const localName = computed(() =>
  state.value.beside?.connectionId === connectionId
    ? formatZnodePath(root)
    : (connections.byId.get(connectionId)?.name ?? ''),
);

const allRows = computed(() =>
  report.value === null && failure.value === null
    ? []
    : buildConfigRows(
        { root, settings: report.value?.settings ?? [], incomplete: report.value?.incomplete ?? [] },
        report.value && comparedSubtree.value,
        editedPaths.value,
      ),
);
/** Checks the absolute paths, because the name that marks a secret can be the table's root or one of its ancestors. */
const isMaskedSecret = ({ name, there }: ConfigTableRow): boolean =>
  !revealed.value.has(name) &&
  (isSecretZnode(connectionId, resolveConfigRowPath(root, name)) ||
    (there !== null && isSecretZnode(state.value.beside?.connectionId ?? connectionId, there.path)));
const getLocalSummary = (row: ConfigTableRow): ConfigValueSummary =>
  summarizeConfigEntry(row.here, edits.value, isMaskedSecret(row));
const getComparedSummary = ({ there, ...row }: ConfigTableRow): ConfigValueSummary =>
  there?.value.kind === 'read'
    ? summarizeConfigValue(there.value.data, isMaskedSecret({ there, ...row }), there.path)
    : { kind: there?.value.kind ?? 'unread' };
const differingRows = computed(() => allRows.value.filter(({ differs }) => differs === true));
const access = useZnodeEditRestrictions(
  () => connectionId,
  () => root,
);
const { selected, cellEdit, select, edit, captureClick } = useCellEditing(
  () => allRows.value,
  () => edits.value,
  (row) => access.value.canEdit && !isMaskedSecret(row),
);
const rows = computed(() => {
  const candidates = onlyDiffering.value && comparedSubtree.value ? differingRows.value : allRows.value;
  const matches = new Set(
    filterConfigRows(candidates, filterText.value, (row) => [getLocalSummary(row), getComparedSummary(row)]),
  );
  // A row stays while the user types in it, even if its value no longer matches the filter.
  return allRows.value.filter((row) => matches.has(row) || row.name === cellEdit.value?.name);
});
const selectedRow = computed(() => allRows.value.find(({ name }) => name === selected.value));

const title = computed(() => {
  const isComplete = [report.value, comparedSubtree.value].every((side) => (side?.incomplete.length ?? 0) === 0);
  if (comparedSubtree.value === null)
    return count(`configuration.title.${isComplete ? 'values' : 'someValues'}`, report.value?.settings.length ?? 0, {
      path: root,
    });
  const isKnown = isComplete && allRows.value.every(({ differs }) => differs !== null);
  return count(`configuration.title.${isKnown ? 'differ' : 'someDiffer'}`, differingRows.value.length, {
    name: comparedName.value,
  });
});

const isEdited = ({ name }: ConfigTableRow): boolean => edits.value.has(resolveConfigRowPath(root, name));
const sizeOf = ({ here }: ConfigTableRow): number => here?.stat?.dataLength ?? 0;
const mtimeMsOf = ({ here }: ConfigTableRow): number => Number(here?.stat?.mtime ?? 0n);
const columns = computed((): TableColumn<ConfigTableRow>[] => [
  { key: 'path', label: t('configuration.column.path'), mono: true },
  {
    key: 'value',
    label: state.value.beside === null ? t('configuration.column.value') : localName.value,
    mono: true,
  },
  ...(state.value.beside === null
    ? [
        {
          key: 'size',
          label: t('configuration.column.size'),
          numeric: true,
          spare: true,
          text: (row: ConfigTableRow) => (sizeOf(row) === 0 ? '' : bytes(sizeOf(row))),
          compare: (a: ConfigTableRow, b: ConfigTableRow) => sizeOf(b) - sizeOf(a),
        },
        {
          key: 'changed',
          label: t('configuration.column.changed'),
          numeric: true,
          spare: true,
          text: (row: ConfigTableRow) => (mtimeMsOf(row) === 0 ? '' : shortTime(mtimeMsOf(row), app.nowMs)),
          compare: (a: ConfigTableRow, b: ConfigTableRow) => mtimeMsOf(b) - mtimeMsOf(a),
        },
      ]
    : [{ key: 'there', label: comparedName.value, mono: true }]),
]);

function reveal(name: string): void {
  revealed.value = new Set(revealed.value).add(name);
}
function endCompare(): void {
  comparing.value = false;
  onlyDiffering.value = false;
  store.compare(tableId, null);
}

function refresh(): void {
  for (const side of [local, compared]) void side.value?.refresh();
}
watch(() => refreshed, refresh);
const hasEdits = (): boolean => edits.value.size > 0;
function review(): void {
  reviewing.value = true;
}
useCommandHandler('save', review, hasEdits);
useNodeSaveAction({ canSave: hasEdits, isSaving: () => false, isWaiting: () => reviewing.value, save: review });
</script>

<template>
  <div class="key-values" @click.capture="captureClick">
    <section class="page" tabindex="0" :aria-label="t('configuration.label')">
      <div class="bar">
        <FilterField v-if="allRows.length > 0" v-model="filterText" :label="t('configuration.filter')" />
        <Button v-if="!comparing" size="small" @click="comparing = true">{{ t('configuration.compare') }}</Button>
        <Button v-if="edits.size > 0" size="small" @click="review">{{
          count('configuration.review', edits.size)
        }}</Button>
      </div>
      <div v-if="local && report" class="bar summary">
        <h3>{{ title }}</h3>
        <ConfigLoadStatus :subscription="local" />
      </div>
      <ConfigIncompleteNote
        v-if="report"
        :reasons="report.incomplete"
        :path="root"
        @raise-limit="store.raiseReadLimit(tableId, 'here')"
      />
      <ErrorNote v-if="failure" :failure="failure" :title="t('configuration.failed', { path: root })">
        <Button size="small" @click="refresh">{{ t('common.retry') }}</Button>
      </ErrorNote>
      <ConfigCompareBar
        v-if="comparing"
        v-model:only-differing="onlyDiffering"
        :connection-id="connectionId"
        :root="root"
        :subscription="compared"
        @end="endCompare"
      />
      <DataTable
        v-if="allRows.length > 0"
        table-id="keyValues"
        :selected="selected"
        :label="title"
        :columns="columns"
        :rows="rows"
        filtered
        :key-of="({ name }) => name"
        @update:selected="select"
        @edit="edit"
      >
        <template #path="{ row }">
          <template v-if="row.name === ''">{{ t('configuration.top') }}</template>
          <NodeName v-else :path="row.name" :neighbours="listNeighbours(rows, rows.indexOf(row), ({ name }) => name)" />
        </template>
        <template #value="{ row }">
          <ConfigCellEditor
            v-if="cellEdit?.name === row.name"
            :table-id="tableId"
            :edit="cellEdit"
            @open-side-editor="selected = row.name"
            @close="cellEdit = null"
          />
          <span v-else-if="row.here === null" class="faint" :class="{ edited: isEdited(row) }">
            <Pencil v-if="isEdited(row)" :size="12" role="img" :aria-label="t('configuration.edited')" />
            {{ t(row.isUnread.here ? 'configuration.line.unread' : 'configuration.notHere') }}
          </span>
          <ConfigValueCell
            v-else
            :summary="getLocalSummary(row)"
            :differs="row.differs === true && !isEdited(row)"
            :class="{ edited: isEdited(row) }"
          >
            <Pencil v-if="isEdited(row)" :size="12" role="img" :aria-label="t('configuration.edited')" />
          </ConfigValueCell>
        </template>
        <template #there="{ row }">
          <span v-if="row.there === null" class="faint">{{
            comparedSubtree ? t(row.isUnread.there ? 'configuration.line.unread' : 'configuration.notHere') : ''
          }}</span>
          <ConfigValueCell
            v-else
            :summary="getComparedSummary(row)"
            :differs="row.differs === true && !isEdited(row)"
          />
        </template>
      </DataTable>
      <EmptyState
        v-else-if="report?.incomplete.length === 0"
        compact
        drawing="empty"
        :title="t('configuration.nothing', { path: root })"
      />
      <LoadingIndicator v-else-if="!failure && !report" />
    </section>
    <ConfigEntryDetail
      v-if="selectedRow"
      :key="selectedRow.name"
      :connection-id="connectionId"
      :root="root"
      :row="selectedRow"
      :hidden="isMaskedSecret(selectedRow)"
      :beside-name="comparedName"
      @reveal="reveal(selectedRow.name)"
      @close="selected = null"
    />
    <SaveAllDialog v-if="reviewing" :connection-id="connectionId" :root="root" @close="reviewing = false" />
  </div>
</template>

<style scoped>
.key-values {
  display: flex;
  min-height: 0;
}

.page {
  flex: 1;
  min-width: 0;
  max-width: calc(var(--content-max) + 2 * var(--s-6));
  padding: var(--s-2) var(--s-6) var(--s-6);
  overflow: auto;
  outline-offset: -2px;
  container: page / inline-size;
}

.bar {
  display: flex;
  flex-wrap: wrap;
  align-items: center;
  gap: var(--s-1) var(--s-2);
  margin-bottom: var(--s-2);
}

.summary {
  column-gap: var(--s-3);
  color: var(--text-muted);
}

h3 {
  color: var(--text);
  font-size: inherit;
  font-weight: var(--weight-strong);
}

@container znode (width < 720px) {
  .key-values {
    flex-direction: column;
  }

  .key-values > aside {
    flex: 1;
    max-width: none;
    border-top: 1px solid var(--line);
    border-inline-start: 0;
  }
}

.faint {
  color: var(--text-faint);
  font-family: var(--font-ui);
}

.edited {
  font-weight: var(--weight-strong);
}

.edited svg {
  flex: none;
  display: inline;
  margin-inline-end: 3px;
  vertical-align: -1px;
}
</style>
