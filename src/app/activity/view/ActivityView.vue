<script setup lang="ts">
/** Lists the jobs and writes made from this computer, for one connection or for all, including closed ones. */
import { MS_PER_DAY } from '#core/base/units.ts';
import { Download, History } from '@lucide/vue';
import { computed, ref, shallowRef, watch } from 'vue';
import { escapeForDisplay, unescapeDisplayText } from '#core/model/display-escape.ts';
import { formatPathsInText, maskZnodeNames } from '#core/values/readable-names.ts';
import {
  ACTIVITY_CATEGORIES,
  affectsSubtree,
  getEntryOrigin,
  involvesProfile,
  isEntryClearable,
  isEntryRunning,
  isInCategory,
  type ActivityCategory,
  type ActivityEntry,
} from '../../jobs/view/activity-entries.ts';
import { useFormat } from '../../shared/view/i18n/use-format.ts';
import { useText } from '../../shared/view/i18n/use-text.ts';
import { useActivityListStore } from './stores/activity-list.ts';
import { useActivityStore } from '../../jobs/view/stores/activity.ts';
import { useConnectionsStore } from '../../connections/view/stores/connections.ts';
import { useToastsStore } from '../../shared/view/stores/toasts.ts';
import Button from '../../shared/view/components/base/Button.vue';
import Checkbox from '../../shared/view/components/base/Checkbox.vue';
import ConfirmDialog from '../../shared/view/components/base/ConfirmDialog.vue';
import EmptyState from '../../shared/view/components/base/EmptyState.vue';
import ErrorNote from '../../shared/view/components/base/ErrorNote.vue';
import SegmentedSwitch from '../../shared/view/components/base/SegmentedSwitch.vue';
import Select from '../../shared/view/components/base/Select.vue';
import { saveLocalFileOrShowError } from '../../shared/view/base/local-files.ts';
import FilterField from '../../shared/view/components/patterns/FilterField.vue';
import ViewPage from '../../shared/view/components/patterns/ViewPage.vue';
import ActivityDetailPane from './ActivityDetailPane.vue';
import ActivityStatusIcon from '../../jobs/view/ActivityStatusIcon.vue';
import ActivityTable, { type ActivityTableRow } from './ActivityTable.vue';
import { useActivityEntryText } from './activity-actions.ts';
import { useOtherProcesses } from './use-other-processes.ts';

const PERIOD_DAYS = { all: Infinity, day: 1, week: 7, month: 30 } as const;
const PERIODS = ['all', 'day', 'week', 'month'] as const;

const { connectionId = undefined } = defineProps<{ connectionId?: string | undefined }>();
const { t, count } = useText();
const { bytes } = useFormat();
const list = useActivityListStore();
const activity = useActivityStore();
const connections = useConnectionsStore();
const toasts = useToastsStore();
useOtherProcesses();

const filter = ref<string>('');
const category = ref<ActivityCategory>('all');
const period = ref<(typeof PERIODS)[number]>('all');
const allConnections = ref<boolean>(false);
const selectedKey = ref<string | null>(null);
/** The open confirmation for "Clear history", with the entries that it has counted, or null. */
const clearing = shallowRef<{ readonly text: string; readonly entries: readonly ActivityEntry[] } | null>(null);

/** The saved connection of this view. An opened file has none, so its view lists all connections. */
const profileId = computed(() => {
  const connection = connections.byId.get(connectionId ?? '');
  return connection?.source === undefined ? connection?.profileId : undefined;
});
const connectionName = computed(() => connections.byId.get(connectionId ?? '')?.name ?? '');
const ensembleTarget = computed(() => connections.byId.get(connectionId ?? '')?.target);
const showsAll = computed(() => allConnections.value || profileId.value === undefined);
const describe = useActivityEntryText(() => profileId.value);
const entries = computed(() =>
  list.entries.filter((entry) => showsAll.value || involvesProfile(entry, profileId.value ?? '', ensembleTarget.value)),
);

function toFilterText({ entry, action, target }: ActivityTableRow): string {
  const origin = t(`activity.origins.${getEntryOrigin(entry)}`);
  return `${action} ${target} ${formatPathsInText(target)} ${origin}`;
}

const rows = computed(() => {
  const sinceMs = Date.now() - PERIOD_DAYS[period.value] * MS_PER_DAY;
  const text = filter.value.trim();
  const path = text.startsWith('/') ? unescapeDisplayText(text) : null;
  return entries.value
    .filter((entry) => isInCategory(entry, category.value) && (entry.atMs >= sinceMs || isEntryRunning(entry)))
    .map((entry) => ({ entry, ...describe(entry) }))
    .filter((row) =>
      path === null
        ? toFilterText(row).toLowerCase().includes(text.toLowerCase())
        : row.target.startsWith(text) || affectsSubtree(row.entry, path),
    );
});
const selectedRow = computed(() => rows.value.find(({ entry }) => entry.key === selectedKey.value));
const runningCount = computed(() => entries.value.filter(isEntryRunning).length);
const interruptedCount = computed(() => entries.value.filter(({ job }) => job?.state === 'interrupted').length);
const summary = computed(() => {
  if (!list.isLoaded) return t('activity.loading');
  if (runningCount.value > 0) return count('jobs.running', runningCount.value);
  return interruptedCount.value > 0 ? count('activity.interrupted', interruptedCount.value) : t('activity.idle');
});

watch(
  () => activity.request,
  (request) => {
    if (request === null || request.connectionId !== (connectionId ?? null)) return;
    activity.request = null;
    filter.value = escapeForDisplay(request.path);
    category.value = 'all';
    period.value = 'all';
    allConnections.value = request.allConnections;
    selectedKey.value = request.entryKey;
  },
  { immediate: true },
);

/** Saves the listed entries as JSON. The file contains paths, but no znode data. */
function exportRows(): void {
  const records = rows.value.map(({ entry, connection, action, target, result }) => ({
    time: new Date(entry.atMs).toISOString(),
    origin: getEntryOrigin(entry),
    connection,
    action,
    target: maskZnodeNames(target),
    result,
  }));
  saveLocalFileOrShowError('zooscope-activity.json', new TextEncoder().encode(JSON.stringify(records, null, 2)));
}

async function confirmClear(): Promise<void> {
  const size = await list.readBytesOnDisk().catch(() => null);
  const clearable = entries.value.filter(isEntryClearable);
  const hidden = clearable.length - rows.value.filter(({ entry }) => isEntryClearable(entry)).length;
  const text = [
    t(showsAll.value ? 'activity.clearAllText' : 'activity.clearText', {
      n: clearable.length,
      name: connectionName.value,
    }),
    ...(hidden > 0 ? [count('activity.clearHidden', hidden)] : []),
    t('activity.clearEffects'),
    ...(size === null ? [] : [t('activity.diskUsage', { size: bytes(size) })]),
  ].join(' ');
  clearing.value = { text, entries: clearable };
}

function clear(): void {
  const confirmed = clearing.value?.entries ?? [];
  clearing.value = null;
  list.clear(confirmed).catch((thrown: unknown) => toasts.showError(t('activity.clearFailed'), thrown));
}
</script>

<template>
  <ViewPage
    class="activity-view"
    :label="t('view.activity.name')"
    :failure="list.failure"
    :failed="t('history.failed')"
    :refresh="list.reload"
  >
    <template #tools>
      <Button :icon="Download" :disabled="rows.length === 0" @click="exportRows">{{ t('jobs.kinds.export') }}</Button>
      <Button :disabled="entries.length === 0" @click="confirmClear">{{ t('activity.clear') }}</Button>
    </template>
    <template #status>
      <strong class="summary">
        <ActivityStatusIcon v-if="runningCount > 0 || !list.isLoaded" status="running" />
        <ActivityStatusIcon v-else-if="interruptedCount > 0" status="warning" />
        {{ summary }}
      </strong>
    </template>
    <ErrorNote v-if="list.problem" class="problem" :failure="list.problem" :title="t('activity.commandsMissing')" />
    <div v-if="entries.length > 0 || allConnections" class="filters">
      <FilterField v-model="filter" class="text-filter" :label="t('activity.filter')" />
      <SegmentedSwitch
        v-model="category"
        :label="t('activity.category')"
        :options="ACTIVITY_CATEGORIES.map((value) => ({ value, label: t(`activity.categories.${value}`) }))"
      />
      <span class="fill" />
      <Checkbox v-if="profileId" v-model="allConnections" :label="t('activity.allConnections')" />
      <Select
        v-model="period"
        hide-label
        size="small"
        :label="t('activity.period')"
        :options="PERIODS.map((value) => ({ value, label: t(`activity.periods.${value}`) }))"
      />
    </div>
    <ActivityTable v-if="rows.length > 0" v-model:selected="selectedKey" :rows="rows" :shows-connections="showsAll" />
    <EmptyState v-else-if="entries.length > 0" compact :title="t('common.noMatch')" />
    <EmptyState
      v-else-if="list.isLoaded && !list.failure && !list.problem"
      class="empty"
      :icon="History"
      :title="t('activity.none')"
      :text="t('history.noneText')"
    >
      <Button v-if="list.entries.length > 0" @click="allConnections = true">{{ t('activity.showAll') }}</Button>
    </EmptyState>
    <ConfirmDialog
      v-if="clearing !== null"
      open
      :title="t('activity.clearTitle')"
      :text="clearing.text"
      :confirm="t('activity.clearConfirm')"
      @update:open="clearing = null"
      @confirm="clear"
    />
    <template #detail>
      <ActivityDetailPane
        v-if="selectedRow"
        :key="selectedRow.entry.key"
        :entry="selectedRow.entry"
        :text="selectedRow"
        @close="selectedKey = null"
      />
    </template>
  </ViewPage>
</template>

<style scoped>
.summary {
  display: flex;
  align-items: center;
  gap: 6px;
  font-weight: var(--weight-strong);
}

.problem {
  margin-bottom: var(--s-3);
}

.filters {
  display: flex;
  flex-wrap: wrap;
  align-items: center;
  gap: var(--s-2) var(--s-3);
  margin-bottom: var(--s-3);
}

.filters > .text-filter {
  flex: 1 1 160px;
  width: 160px;
  max-width: 240px;
}

.fill {
  margin-inline: auto calc(-1 * var(--s-3));
}

.filters ~ .empty,
header ~ .empty {
  height: auto;
  padding-block: var(--s-12);
}

@container group (max-width: 900px) {
  .view.activity-view {
    flex-direction: column;
  }

  .activity-view > aside.detail.activity-detail {
    flex: 0 0 40%;
    max-width: none;
    border-top: 1px solid var(--line);
    border-inline-start: 0;
  }
}
</style>
