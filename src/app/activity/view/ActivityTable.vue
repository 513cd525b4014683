<script setup lang="ts">
/** The entries of Activity, grouped by day, each with its main action. */
import { Undo2 } from '@lucide/vue';
import { computed } from 'vue';
import { formatPathsInText } from '#core/values/readable-names.ts';
import {
  findOperationToUndo,
  findRestToUndo,
  getEntryOrigin,
  isEntryRunning,
  type ActivityEntry,
} from '../../jobs/view/activity-entries.ts';
import { useFormat } from '../../shared/view/i18n/use-format.ts';
import { useText } from '../../shared/view/i18n/use-text.ts';
import { useActivityStore } from '../../jobs/view/stores/activity.ts';
import { useAppStore } from '../../shared/view/stores/app.ts';
import { canResumeJob } from '../../jobs/view/stores/jobs.ts';
import Button from '../../shared/view/components/base/Button.vue';
import NodeName from '../../shared/view/components/base/NodeName.vue';
import DataTable from '../../shared/view/components/patterns/DataTable.vue';
import type { TableColumn } from '../../shared/view/components/patterns/table-rows.ts';
import ActivityKindIcon from './ActivityKindIcon.vue';
import ActivityStatusIcon from '../../jobs/view/ActivityStatusIcon.vue';
import type { ActivityEntryText } from '../../jobs/view/activity-text.ts';
import { getUndoVerb, useUndoPreview } from './activity-actions.ts';
import { useActivityListStore } from './stores/activity-list.ts';

export interface ActivityTableRow extends ActivityEntryText {
  readonly entry: ActivityEntry;
}

const { showsConnections } = defineProps<{ rows: readonly ActivityTableRow[]; showsConnections: boolean }>();
const selected = defineModel<string | null>('selected', { required: true });
const { t } = useText();
const { date, dateTime, shortTime } = useFormat();
const app = useAppStore();
const activity = useActivityStore();
const list = useActivityListStore();
const previewUndo = useUndoPreview();

const columns = computed<TableColumn<ActivityTableRow>[]>(() => [
  { key: 'time', kind: 'whole', label: t('activity.columns.time') },
  { key: 'action', kind: 'name', label: t('activity.columns.action') },
  ...(showsConnections ? [{ key: 'connection', spare: true, label: t('activity.columns.connection') }] : []),
  { key: 'target', kind: 'name', label: t('activity.columns.target'), mono: true },
  { key: 'result', spare: true, importance: 1, label: t('activity.columns.result'), class: 'result' },
  { key: 'buttons', kind: 'buttons', label: t('activity.columns.buttons') },
]);

const recentDays = computed(() => {
  const day = new Date(Math.max(app.nowMs, Date.now()));
  const today = date(day.getTime());
  return new Map([
    [today, t('activity.today')],
    [date(day.setDate(day.getDate() - 1)), t('activity.yesterday')],
  ]);
});

function getGroup({ entry }: ActivityTableRow): string {
  const day = date(entry.atMs);
  return isEntryRunning(entry) ? t('activity.categories.running') : (recentDays.value.get(day) ?? day);
}

/** A job that can be resumed offers Open instead of Undo, because its tab has both choices. */
const getUndoable = (entry: ActivityEntry): ReturnType<typeof findOperationToUndo> =>
  entry.job !== null && canResumeJob(entry.job) ? undefined : findOperationToUndo(entry);

const getRest = (entry: ActivityEntry): ReturnType<typeof findRestToUndo> => findRestToUndo(entry, list.entries);

function undo(entry: ActivityEntry): void {
  const operation = getRest(entry) ?? getUndoable(entry);
  if (operation !== undefined) previewUndo(operation);
}
</script>

<template>
  <DataTable
    v-model:selected="selected"
    table-id="activity"
    class="activity-table"
    filtered
    :label="t('activity.table')"
    :columns="columns"
    :rows="rows"
    :key-of="(row) => row.entry.key"
    :group-of="getGroup"
  >
    <template #time="{ row }">
      <span class="time numeric" :title="dateTime(row.entry.atMs)"
        >{{ shortTime(row.entry.atMs, row.entry.atMs) }}
        <span class="sr-only">{{ row.action }} {{ formatPathsInText(row.target) }}</span></span
      >
    </template>
    <template #action="{ row }">
      <span class="line action" :title="row.action"
        ><ActivityStatusIcon class="status" :status="row.status" /><ActivityKindIcon :kind="row.kind" /><span
          class="truncate"
          >{{ row.action }}</span
        ><span v-if="getEntryOrigin(row.entry) !== 'window'" class="origin truncate">{{
          t(`activity.origins.${getEntryOrigin(row.entry)}`)
        }}</span></span
      >
    </template>
    <template #connection="{ row }"
      ><span :title="row.connection">{{ row.connection }}</span></template
    >
    <template #target="{ row }"
      ><NodeName v-if="row.path" :path="row.path" /><span v-else :title="formatPathsInText(row.target)">{{
        formatPathsInText(row.target)
      }}</span></template
    >
    <template #result="{ row }">
      <span class="line" :class="{ undone: row.status === 'undone' }" :title="row.result">
        <ActivityStatusIcon :status="row.status" /><span class="truncate">{{ row.result }}</span>
        <span v-if="row.progress !== null" class="progress decoration"
          ><span :style="{ width: `${row.progress * 100}%` }"
        /></span>
      </span>
    </template>
    <template #buttons="{ row }">
      <Button v-if="getRest(row.entry)" class="row-button" size="small" @click.stop="undo(row.entry)">{{
        t('activity.retry')
      }}</Button>
      <Button
        v-else-if="getUndoable(row.entry)"
        class="row-button"
        size="small"
        :icon="getUndoVerb(getUndoable(row.entry)) === 'redo' ? undefined : Undo2"
        @click.stop="undo(row.entry)"
        >{{ t(`history.${getUndoVerb(getUndoable(row.entry))}Asks`) }}</Button
      >
      <Button v-else-if="row.entry.job" class="row-button" size="small" @click.stop="activity.showJob(row.entry.key)">{{
        t('activity.open')
      }}</Button>
    </template>
  </DataTable>
</template>

<style scoped>
.activity-table {
  --table-row-height: 36px;

  font-size: var(--text-sm);
}

.activity-table :deep(.within) {
  --table-indent: 0px;
}

/* A narrow table omits the result, but still shows whether the entry failed. */
.activity-table :deep(.table-row:not(:has(.result.omitted)) .status) {
  display: none;
}

.time {
  position: relative;
}

.time,
.undone {
  color: var(--text-muted);
}

.line {
  display: flex;
  align-items: center;
  gap: var(--s-2);
}

.action {
  font-weight: var(--weight-medium);
}

/* The origin takes only the room that the action leaves. */
.origin {
  flex: 1 1 0;
  color: var(--text-muted);
  font-weight: normal;
}

.progress {
  flex: 1 1 0;
  min-width: 24px;
  max-width: 110px;
  height: 6px;
  overflow: hidden;
  border-radius: var(--radius-s);
  background: var(--line);
}

.progress > span {
  display: block;
  height: 100%;
  background: var(--accent);
}

.row-button {
  width: 100%;
}
</style>
