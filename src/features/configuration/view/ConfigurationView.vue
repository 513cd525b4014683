<script setup lang="ts">
/**
 * Shows all settings below a znode in one table, where the user can filter them, edit them and compare them with
 * another ensemble. Edits stay pending until the user reviews them, and are then written together.
 */
import { Pencil } from '@lucide/vue';
import { computed, ref, watch } from 'vue';
import { escapeForDisplay, escapeValueForDisplay } from '../../../core/model/display-escape.ts';
import { useFormat } from '../../../app/view/i18n/use-format.ts';
import { isSecretName } from '../../../core/values/secrets.ts';
import { useText } from '../../../app/view/i18n/use-text.ts';
import { useAppStore } from '../../../app/view/stores/app.ts';
import { useConfigurationStore } from './store.ts';
import { useConnectionsStore } from '../../../app/view/stores/connections.ts';
import Button from '../../../app/view/components/base/Button.vue';
import EmptyState from '../../../app/view/components/base/EmptyState.vue';
import { useCommandHandler } from '../../../app/view/components/base/use-command.ts';
import { useIsOnScreen } from '../../../app/view/components/base/use-is-on-screen.ts';
import DataTable from '../../../app/view/components/patterns/DataTable.vue';
import FilterField from '../../../app/view/components/patterns/FilterField.vue';
import type { TableColumn } from '../../../app/view/components/patterns/table-rows.ts';
import ViewPage from '../../../app/view/components/patterns/ViewPage.vue';
import ConfigCompareBar from './ConfigCompareBar.vue';
import ConfigLoadStatus from './ConfigLoadStatus.vue';
import ConfigReviewDialog from './ConfigReviewDialog.vue';
import ConfigEntryDetail from './ConfigEntryDetail.vue';
import {
  summarizeConfigValue,
  filterConfigRows,
  buildConfigRows,
  summarizeConfigEntry,
  type ConfigValueSummary,
  type ConfigTableRow,
} from './config-rows.ts';

const { connectionId } = defineProps<{ connectionId: string }>();
const { t, count } = useText();
const { bytes, shortTime } = useFormat();
const app = useAppStore();
const store = useConfigurationStore();
const connections = useConnectionsStore();

const filterText = ref<string>('');
const selected = ref<string | null>(null);
const comparing = ref<boolean>(false);
const onlyDiffering = ref<boolean>(false);
const reviewing = ref<boolean>(false);
/** The names of the rows whose secret values the user has revealed. */
const revealed = ref<ReadonlySet<string>>(new Set());

const state = computed(() => store.of(connectionId));
const root = computed(() => state.value.here?.path ?? null);
const report = computed(() => state.value.here?.report ?? null);
const edits = computed(() => state.value.edits);
const comparedSubtree = computed(() => {
  const reading = state.value.beside;
  return reading?.report ? { root: reading.path, settings: reading.report.settings } : null;
});
const comparedName = computed(() => {
  const reading = state.value.beside;
  if (reading === null) return '';
  return reading.connectionId === connectionId
    ? escapeForDisplay(reading.path)
    : (connections.byId.get(reading.connectionId)?.name ?? '');
});
const localName = computed(() =>
  state.value.beside?.connectionId === connectionId
    ? escapeForDisplay(root.value ?? '')
    : (connections.byId.get(connectionId)?.name ?? ''),
);

const allRows = computed(() =>
  report.value === null || root.value === null
    ? []
    : buildConfigRows({ root: root.value, settings: report.value.settings }, comparedSubtree.value),
);
const isMaskedSecret = ({ name }: ConfigTableRow): boolean => isSecretName(name) && !revealed.value.has(name);
const getLocalSummary = (row: ConfigTableRow): ConfigValueSummary =>
  summarizeConfigEntry(row.here, edits.value, isMaskedSecret(row));
const getComparedSummary = ({ there, ...row }: ConfigTableRow): ConfigValueSummary =>
  there?.value.kind === 'read'
    ? summarizeConfigValue(there.value.data, isMaskedSecret({ there, ...row }))
    : { kind: there?.value.kind ?? 'none' };
const differingRows = computed(() => allRows.value.filter(({ differs }) => differs === true));
const rows = computed(() =>
  filterConfigRows(
    onlyDiffering.value && comparedSubtree.value ? differingRows.value : allRows.value,
    filterText.value,
    (row) => [getLocalSummary(row), getComparedSummary(row)],
  ),
);
const selectedRow = computed(() => allRows.value.find(({ name }) => name === selected.value));

const title = computed(() => {
  if (root.value === null) return t('configuration.title.none');
  const path = escapeForDisplay(root.value);
  if (report.value === null)
    return state.value.here?.busy === false ? path : t('configuration.title.reading', { path });
  if (comparedSubtree.value !== null)
    return count('configuration.title.differ', differingRows.value.length, { name: comparedName.value });
  return count('configuration.title.values', allRows.value.length, { path });
});

const isEdited = ({ here }: ConfigTableRow): boolean => here !== null && edits.value.has(here.path);
const sizeOf = ({ here }: ConfigTableRow): number => here?.stat?.dataLength ?? 0;
const mtimeMsOf = ({ here }: ConfigTableRow): number => Number(here?.stat?.mtime ?? 0n);
const columns = computed((): TableColumn<ConfigTableRow>[] => [
  { key: 'path', label: t('configuration.column.path'), width: 'minmax(110px, 2fr)', mono: true },
  {
    key: 'value',
    label: state.value.beside === null ? t('configuration.column.value') : localName.value,
    width: 'minmax(90px, 3fr)',
    mono: true,
  },
  ...(state.value.beside === null
    ? [
        {
          key: 'size',
          label: t('configuration.column.size'),
          width: '64px',
          numeric: true,
          spare: true,
          text: (row: ConfigTableRow) => (sizeOf(row) === 0 ? '' : bytes(sizeOf(row))),
          compare: (a: ConfigTableRow, b: ConfigTableRow) => sizeOf(b) - sizeOf(a),
        },
        {
          key: 'changed',
          label: t('configuration.column.changed'),
          width: '96px',
          numeric: true,
          spare: true,
          text: (row: ConfigTableRow) => (mtimeMsOf(row) === 0 ? '' : shortTime(mtimeMsOf(row), app.nowMs)),
          compare: (a: ConfigTableRow, b: ConfigTableRow) => mtimeMsOf(b) - mtimeMsOf(a),
        },
      ]
    : [{ key: 'there', label: comparedName.value, width: 'minmax(90px, 3fr)', mono: true }]),
]);
const formatSummary = (line: ConfigValueSummary): string =>
  line.kind === 'text' ? escapeValueForDisplay(line.text) : t(`configuration.line.${line.kind}`);
const folderOf = (name: string): string => name.slice(0, name.lastIndexOf('/') + 1);

function reveal(name: string): void {
  revealed.value = new Set(revealed.value).add(name);
}
function endCompare(): void {
  comparing.value = false;
  onlyDiffering.value = false;
  store.compare(connectionId, null);
}

function refresh(): void {
  void store.read(connectionId, 'here');
  void store.read(connectionId, 'beside');
}

useCommandHandler(
  'save',
  () => (reviewing.value = true),
  () => edits.value.size > 0,
);

const onScreen = useIsOnScreen();
const isConnected = computed(() =>
  ['connected', 'connectedReadOnly'].includes(connections.byId.get(connectionId)?.state ?? ''),
);
watch(
  () => (onScreen.value && isConnected.value && root.value === null ? store.getInitialRoot(connectionId) : null),
  (path) => {
    if (path !== null) store.show(connectionId, path);
  },
  { immediate: true },
);
</script>

<template>
  <ViewPage
    :label="t('configuration.view.configuration.name')"
    :title="title"
    :waiting="report === null && state.here?.busy"
    :failure="state.here?.failure"
    :failed="t('configuration.failed', { path: root ?? '' })"
    :refresh="root === null ? undefined : refresh"
  >
    <template #tools>
      <FilterField v-if="allRows.length > 0" v-model="filterText" :label="t('configuration.filter')" />
      <Button v-if="root !== null && !comparing" size="small" @click="comparing = true">{{
        t('configuration.compare')
      }}</Button>
      <Button v-if="edits.size > 0" size="small" variant="primary" @click="reviewing = true">{{
        count('configuration.review', edits.size)
      }}</Button>
    </template>
    <template v-if="state.here" #about>
      <ConfigLoadStatus :reading="state.here" @read="store.read(connectionId, 'here', $event)" />
    </template>

    <ConfigCompareBar
      v-if="comparing && root !== null"
      v-model:only-differing="onlyDiffering"
      :connection-id="connectionId"
      :root="root"
      @end="endCompare"
    />
    <DataTable
      v-if="allRows.length > 0"
      v-model:selected="selected"
      :label="title"
      :columns="columns"
      :rows="rows"
      filtered
      :key-of="({ name }) => name"
    >
      <template #path="{ row }">
        <template v-if="row.name === ''">{{ t('configuration.top') }}</template>
        <template v-else
          ><span class="folder">{{ escapeForDisplay(folderOf(row.name)) }}</span
          >{{ escapeForDisplay(row.name.slice(folderOf(row.name).length)) }}</template
        >
      </template>
      <template #value="{ row }">
        <span v-if="row.here === null" class="faint">{{ t('configuration.notHere') }}</span>
        <span
          v-else
          :class="{
            faint: getLocalSummary(row).kind !== 'text',
            edited: isEdited(row),
            differs: row.differs && !isEdited(row),
          }"
        >
          <Pencil v-if="isEdited(row)" :size="12" role="img" :aria-label="t('configuration.edited')" />
          {{ formatSummary(getLocalSummary(row)) }}
        </span>
      </template>
      <template #there="{ row }">
        <span v-if="row.there === null" class="faint">{{ comparedSubtree ? t('configuration.notHere') : '' }}</span>
        <span
          v-else
          :class="{ faint: getComparedSummary(row).kind !== 'text', differs: row.differs && !isEdited(row) }"
          >{{ formatSummary(getComparedSummary(row)) }}</span
        >
      </template>
    </DataTable>
    <EmptyState v-else-if="report" compact drawing="empty" :title="t('configuration.nothing', { path: root ?? '' })" />
    <EmptyState v-else-if="root === null" compact drawing="empty" :text="t('configuration.none')">
      <Button
        v-for="path in store.getConfigRoots(connectionId)"
        :key="path"
        size="small"
        @click="store.show(connectionId, path)"
        >{{ escapeForDisplay(path) }}</Button
      >
    </EmptyState>

    <template #detail>
      <ConfigEntryDetail
        v-if="selectedRow && root !== null"
        :key="`${root} ${selectedRow.name}`"
        :connection-id="connectionId"
        :root="root"
        :row="selectedRow"
        :hidden="isMaskedSecret(selectedRow)"
        :beside-name="comparedName"
        @reveal="reveal(selectedRow.name)"
        @close="selected = null"
      />
    </template>
  </ViewPage>
  <ConfigReviewDialog v-if="reviewing" :connection-id="connectionId" @close="reviewing = false" />
</template>

<style scoped>
.folder {
  color: var(--text-muted);
}

.faint {
  color: var(--text-faint);
  font-family: var(--font-ui);
}

.edited {
  font-weight: var(--weight-strong);
}

.edited svg {
  display: inline;
  margin-inline-end: 3px;
  vertical-align: -1px;
}

.differs {
  padding: 1px 3px;
  margin-inline-start: -3px;
  border-radius: var(--radius-s);
  background: var(--accent-soft);
}
</style>
