<script setup lang="ts">
/**
 * Shows all settings below a znode in one table, where the user can filter them, edit them and compare them with
 * another ensemble. Edits stay pending until the user reviews them, and are then written together.
 */
import { Pencil } from '@lucide/vue';
import { computed, ref, watch } from 'vue';
import { visible, visibleValue } from '../../../core/model/visible-text.ts';
import { useFormat } from '../../../app/view/i18n/use-format.ts';
import { isSecret } from '../../../core/values/secrets.ts';
import { useText } from '../../../app/view/i18n/use-text.ts';
import { useAppStore } from '../../../app/view/stores/app.ts';
import { useConfigurationStore } from './store.ts';
import { useConnectionsStore } from '../../../app/view/stores/connections.ts';
import Button from '../../../app/view/components/base/Button.vue';
import EmptyState from '../../../app/view/components/base/EmptyState.vue';
import { useCommand } from '../../../app/view/components/base/use-command.ts';
import { useOnScreen } from '../../../app/view/components/base/use-on-screen.ts';
import DataTable from '../../../app/view/components/patterns/DataTable.vue';
import FilterField from '../../../app/view/components/patterns/FilterField.vue';
import type { Column } from '../../../app/view/components/patterns/table-rows.ts';
import ViewPage from '../../../app/view/components/patterns/ViewPage.vue';
import BesideBar from './BesideBar.vue';
import ReadingAbout from './ReadingAbout.vue';
import ReviewDialog from './ReviewDialog.vue';
import SettingDetail from './SettingDetail.vue';
import { lineOf, matching, rowsOf, settingLine, type Line, type SettingRow } from './setting-rows.ts';

const { connectionId } = defineProps<{ connectionId: string }>();
const { t, count } = useText();
const { bytes, shortTime } = useFormat();
const app = useAppStore();
const store = useConfigurationStore();
const connections = useConnectionsStore();

const typed = ref<string>('');
const selected = ref<string | null>(null);
const comparing = ref<boolean>(false);
const onlyDiffering = ref<boolean>(false);
const reviewing = ref<boolean>(false);
/** The names of the rows whose secret values the user has revealed. */
const revealed = ref<ReadonlySet<string>>(new Set());

const own = computed(() => store.of(connectionId));
const root = computed(() => own.value.here?.path ?? null);
const report = computed(() => own.value.here?.report ?? null);
const edits = computed(() => own.value.edits);
const beside = computed(() => {
  const reading = own.value.beside;
  return reading?.report ? { root: reading.path, settings: reading.report.settings } : null;
});
const besideName = computed(() => {
  const reading = own.value.beside;
  if (reading === null) return '';
  return reading.connectionId === connectionId
    ? visible(reading.path)
    : (connections.byId.get(reading.connectionId)?.name ?? '');
});
const hereName = computed(() =>
  own.value.beside?.connectionId === connectionId
    ? visible(root.value ?? '')
    : (connections.byId.get(connectionId)?.name ?? ''),
);

const all = computed(() =>
  report.value === null || root.value === null
    ? []
    : rowsOf({ root: root.value, settings: report.value.settings }, beside.value),
);
const hides = ({ name }: SettingRow): boolean => isSecret(name) && !revealed.value.has(name);
const lineHere = (row: SettingRow): Line => settingLine(row.here, edits.value, hides(row));
const lineThere = ({ there, ...row }: SettingRow): Line =>
  there?.value.kind === 'read'
    ? lineOf(there.value.data, hides({ there, ...row }))
    : { kind: there?.value.kind ?? 'none' };
const differing = computed(() => all.value.filter(({ differs }) => differs === true));
const rows = computed(() =>
  matching(onlyDiffering.value && beside.value ? differing.value : all.value, typed.value, (row) => [
    lineHere(row),
    lineThere(row),
  ]),
);
const shown = computed(() => all.value.find(({ name }) => name === selected.value));

const title = computed(() => {
  if (root.value === null) return t('configuration.title.none');
  const path = visible(root.value);
  if (report.value === null) return own.value.here?.busy === false ? path : t('configuration.title.reading', { path });
  if (beside.value !== null)
    return count('configuration.title.differ', differing.value.length, { name: besideName.value });
  return count('configuration.title.values', all.value.length, { path });
});

const isEdited = ({ here }: SettingRow): boolean => here !== null && edits.value.has(here.path);
const sizeOf = ({ here }: SettingRow): number => here?.stat?.dataLength ?? 0;
const changedMs = ({ here }: SettingRow): number => Number(here?.stat?.mtime ?? 0n);
const columns = computed((): Column<SettingRow>[] => [
  { key: 'path', label: t('configuration.column.path'), width: 'minmax(110px, 2fr)', mono: true },
  {
    key: 'value',
    label: own.value.beside === null ? t('configuration.column.value') : hereName.value,
    width: 'minmax(90px, 3fr)',
    mono: true,
  },
  ...(own.value.beside === null
    ? [
        {
          key: 'size',
          label: t('configuration.column.size'),
          width: '64px',
          numeric: true,
          spare: true,
          text: (row: SettingRow) => (sizeOf(row) === 0 ? '' : bytes(sizeOf(row))),
          compare: (a: SettingRow, b: SettingRow) => sizeOf(b) - sizeOf(a),
        },
        {
          key: 'changed',
          label: t('configuration.column.changed'),
          width: '96px',
          numeric: true,
          spare: true,
          text: (row: SettingRow) => (changedMs(row) === 0 ? '' : shortTime(changedMs(row), app.nowMs)),
          compare: (a: SettingRow, b: SettingRow) => changedMs(b) - changedMs(a),
        },
      ]
    : [{ key: 'there', label: besideName.value, width: 'minmax(90px, 3fr)', mono: true }]),
]);
const said = (line: Line): string =>
  line.kind === 'text' ? visibleValue(line.text) : t(`configuration.line.${line.kind}`);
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

useCommand(
  'save',
  () => (reviewing.value = true),
  () => edits.value.size > 0,
);

const onScreen = useOnScreen();
const isUp = computed(() =>
  ['connected', 'connectedReadOnly'].includes(connections.byId.get(connectionId)?.state ?? ''),
);
watch(
  () => (onScreen.value && isUp.value && root.value === null ? store.firstPlace(connectionId) : null),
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
    :waiting="report === null && own.here?.busy"
    :failure="own.here?.failure"
    :failed="t('configuration.failed', { path: root ?? '' })"
    :refresh="root === null ? undefined : refresh"
  >
    <template #tools>
      <FilterField v-if="all.length > 0" v-model="typed" :label="t('configuration.filter')" />
      <Button v-if="root !== null && !comparing" size="small" @click="comparing = true">{{
        t('configuration.compare')
      }}</Button>
      <Button v-if="edits.size > 0" size="small" variant="primary" @click="reviewing = true">{{
        count('configuration.review', edits.size)
      }}</Button>
    </template>
    <template v-if="own.here" #about>
      <ReadingAbout :reading="own.here" @read="store.read(connectionId, 'here', $event)" />
    </template>

    <BesideBar
      v-if="comparing && root !== null"
      v-model:only-differing="onlyDiffering"
      :connection-id="connectionId"
      :root="root"
      @end="endCompare"
    />
    <DataTable
      v-if="all.length > 0"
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
          ><span class="folder">{{ visible(folderOf(row.name)) }}</span
          >{{ visible(row.name.slice(folderOf(row.name).length)) }}</template
        >
      </template>
      <template #value="{ row }">
        <span v-if="row.here === null" class="faint">{{ t('configuration.notHere') }}</span>
        <span
          v-else
          :class="{
            faint: lineHere(row).kind !== 'text',
            edited: isEdited(row),
            differs: row.differs && !isEdited(row),
          }"
        >
          <Pencil v-if="isEdited(row)" :size="12" role="img" :aria-label="t('configuration.edited')" />
          {{ said(lineHere(row)) }}
        </span>
      </template>
      <template #there="{ row }">
        <span v-if="row.there === null" class="faint">{{ beside ? t('configuration.notHere') : '' }}</span>
        <span v-else :class="{ faint: lineThere(row).kind !== 'text', differs: row.differs && !isEdited(row) }">{{
          said(lineThere(row))
        }}</span>
      </template>
    </DataTable>
    <EmptyState v-else-if="report" compact drawing="empty" :title="t('configuration.nothing', { path: root ?? '' })" />
    <EmptyState v-else-if="root === null" compact drawing="empty" :text="t('configuration.none')">
      <Button
        v-for="path in store.places(connectionId)"
        :key="path"
        size="small"
        @click="store.show(connectionId, path)"
        >{{ visible(path) }}</Button
      >
    </EmptyState>

    <template #detail>
      <SettingDetail
        v-if="shown && root !== null"
        :key="`${root} ${shown.name}`"
        :connection-id="connectionId"
        :root="root"
        :row="shown"
        :hidden="hides(shown)"
        :beside-name="besideName"
        @reveal="reveal(shown.name)"
        @close="selected = null"
      />
    </template>
  </ViewPage>
  <ReviewDialog v-if="reviewing" :connection-id="connectionId" @close="reviewing = false" />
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
