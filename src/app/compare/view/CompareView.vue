<script setup lang="ts">
/** The Compare tab. It compares two subtrees, and copies checked differences in either direction. */
import { ArrowLeftRight, GitCompare, RefreshCw, SlidersHorizontal } from '@lucide/vue';
import { computed, ref } from 'vue';
import { countUncompared } from '#core/model/job-warnings.ts';
import type { ComparisonSideKey } from './difference-selection.ts';
import { useText } from '../../shared/view/i18n/use-text.ts';
import { countWrittenNodes, useJobsStore, type JobControlAction } from '../../jobs/view/stores/jobs.ts';
import { useToastsStore } from '../../shared/view/stores/toasts.ts';
import { getJobStatus } from '../../jobs/view/activity-text.ts';
import ActivityStatusIcon from '../../jobs/view/ActivityStatusIcon.vue';
import Button from '../../shared/view/components/base/Button.vue';
import DropdownMenu from '../../shared/view/components/base/DropdownMenu.vue';
import EmptyState from '../../shared/view/components/base/EmptyState.vue';
import ErrorNote from '../../shared/view/components/base/ErrorNote.vue';
import IconButton from '../../shared/view/components/base/IconButton.vue';
import { joinMenuGroups } from '../../shared/view/components/base/menu-item.ts';
import { useCopyToClipboard } from '../../shared/view/components/base/use-copy-to-clipboard.ts';
import { useConnectionsStore } from '../../connections/view/stores/connections.ts';
import JobConsistencyNotes from '../../jobs/view/JobConsistencyNotes.vue';
import JobCounterNotes from '../../jobs/view/JobCounterNotes.vue';
import JobProgress from '../../jobs/view/JobProgress.vue';
import JobRateField from '../../jobs/view/JobRateField.vue';
import JobWarnings from '../../jobs/view/JobWarnings.vue';
import { saveLocalFileOrShowError } from '../../shared/view/base/local-files.ts';
import ViewPage from '../../shared/view/components/patterns/ViewPage.vue';
import { formatCompareCommand, formatCopyCommand } from './compare-command.ts';
import { resolveSidePath, type CompareJobSpec } from './compare-sides.ts';
import CompareResult from './CompareResult.vue';
import CompareSideField from './CompareSideField.vue';
import { describeDifference } from './difference-text.ts';
import { useComparison } from './use-comparison.ts';
import { useDifferences } from './use-differences.ts';
import { maskZnodeNames } from '#core/values/readable-names.ts';

/** A refresh shows its progress only after this time, so that a quick one does not move the rows. */
const SLOW_REFRESH_MS = 1_000;

const { connectionId = undefined, subject = undefined } = defineProps<{
  connectionId?: string | undefined;
  subject?: string | undefined;
}>();
const { t, count } = useText();
const jobs = useJobsStore();
const connections = useConnectionsStore();
const toasts = useToastsStore();
const copyText = useCopyToClipboard();
const { job, spec, sides, draft, resultKey, isRunning, isEdited, isOutdated, canRun, failure, run } = useComparison(
  connectionId,
  subject,
);
const differences = useDifferences(
  () => (isRunning.value ? null : (job.value?.jobId ?? null)),
  () => resultKey.value,
  () => sides.value ?? [],
);

/** Swapping changes only the display order, so it needs no new scan. */
const isSwapped = ref<boolean>(false);
const left = computed<ComparisonSideKey>(() => (isSwapped.value ? 'b' : 'a'));
const right = computed<ComparisonSideKey>(() => (isSwapped.value ? 'a' : 'b'));
const orderedSides = computed(
  () => sides.value && (isSwapped.value ? ([sides.value[1], sides.value[0]] as const) : sides.value),
);
const showsResult = computed(() => !isRunning.value || differences.loaded.value !== null);
const commandContext = computed(() => ({
  expected: differences.loaded.value === null ? [] : differences.expected.keys.value,
  getName: (id: string) => connections.byId.get(id)?.name,
  isWindows: navigator.platform.startsWith('Win'),
}));
const command = computed(() => spec.value && formatCompareCommand(spec.value, commandContext.value));
const writeCommand = computed(() => {
  const target = differences.target.value;
  return spec.value && target && formatCopyCommand(spec.value, target, commandContext.value);
});
const unproven = computed(() => countUncompared(job.value?.warnings));
const uncompared = computed(() => {
  const { unreadable = 0, notExported = 0 } = job.value?.leftOut ?? {};
  return unproven.value + unreadable + notExported + differences.counts.value.uncompared;
});
const summary = computed(() => {
  if (job.value === undefined) return t('compare.notRun');
  if (job.value.state !== 'done') return t(`jobs.job.states.${job.value.state}`);

  const isListed = differences.loaded.value?.jobId === job.value.jobId;
  if (!isListed && differences.failure.value === null) return t('jobs.job.states.running');

  const { extra, expected, acls } = isListed ? differences.counts.value : { extra: 0, expected: 0, acls: 0 };
  const { create = 0, remove = 0 } = isListed ? differences.counts.value.expectedZnodes : {};
  const listed = countWrittenNodes(job.value) + extra - create - remove;
  if (listed === 0 && acls > 0) return count('compare.acls.count', acls);
  return count(expected > 0 ? 'compare.expected.others' : 'compare.differences', listed);
});

function edit(changes: Partial<CompareJobSpec>): void {
  draft.value = { ...draft.value, ...changes };
}

function control(action: JobControlAction): void {
  jobs
    .control(job.value?.jobId ?? '', action)
    .catch((thrown: unknown) => toasts.showError(t('jobs.job.controlFailed'), thrown));
}

/** Saves the listed differences as JSON. The file contains paths and masked keys, but no values. */
function exportDifferences(): void {
  const compared = orderedSides.value ?? [];
  const znodes = differences.list.listRows(true).filter(({ kind }) => kind === 'znode');
  const report = {
    sides: compared.map((side) => ({ name: side.name, path: maskZnodeNames(resolveSidePath(side, '')) })),
    complete:
      job.value?.state === 'done' &&
      differences.filter.value === 'all' &&
      differences.list.pathFilter.value.trim() === '' &&
      !differences.isCut.value &&
      znodes.length === differences.list.znodes.value.filter(({ item }) => item.action !== 'same').length,
    uncompared: uncompared.value,
    differences: znodes.map(({ item, parts }) => ({
      path: maskZnodeNames(item.path),
      difference: describeDifference(item, compared),
      ...(parts.length > 0 && { settings: parts.flatMap(({ setting }) => setting?.key ?? []) }),
    })),
  };
  saveLocalFileOrShowError('zooscope-comparison.json', new TextEncoder().encode(JSON.stringify(report, null, 2)));
}

function listOptions() {
  const toggles = (['acl', 'ephemerals', 'counters'] as const).map((id) => {
    const checked = draft.value[id] === true;
    return { id, label: t(`compare.options.${id}`), checked, run: () => edit({ [id]: !checked }) };
  });
  const copyCommand = () => void copyText(command.value ?? '', t('common.copied'));
  const copyWriteCommand = () => void copyText(writeCommand.value ?? '', t('common.copied'));
  const hasRows = job.value !== undefined && !isRunning.value && differences.list.listRows(true).length > 0;

  return joinMenuGroups([
    toggles,
    [
      { id: 'command', label: t('common.copyAsCommand'), disabled: !command.value, run: copyCommand },
      {
        id: 'writeCommand',
        label: t('compare.copyWriteCommand'),
        disabled: !writeCommand.value,
        run: copyWriteCommand,
      },
      { id: 'export', label: t('compare.export'), disabled: !hasRows, run: exportDifferences },
    ],
  ]);
}
</script>

<template>
  <ViewPage
    class="compare-view"
    :label="t('view.compare.name')"
    :failure="failure"
    :failed="t('jobs.form.failed')"
    :refresh="run"
  >
    <template #tools>
      <div class="sides">
        <CompareSideField
          :key="left"
          position="left"
          :model-value="draft[left]"
          :other="draft[right]"
          @update:model-value="edit({ [left]: $event })"
          @submit="run"
        />
        <IconButton :icon="ArrowLeftRight" :label="t('compare.swap')" @click="isSwapped = !isSwapped" />
        <CompareSideField
          :key="right"
          position="right"
          :model-value="draft[right]"
          :other="draft[left]"
          @update:model-value="edit({ [right]: $event })"
          @submit="run"
        />
      </div>
      <DropdownMenu :items="listOptions" align="end">
        <IconButton :icon="SlidersHorizontal" :label="t('jobReview.options.label')" />
      </DropdownMenu>
      <template v-if="isRunning">
        <Button v-if="job?.state === 'paused'" @click="control('resume')">{{ t('jobs.job.resume') }}</Button>
        <Button v-else @click="control('pause')">{{ t('jobs.job.pause') }}</Button>
        <Button @click="control('cancel')">{{ t('jobs.job.cancel') }}</Button>
      </template>
      <Button v-else-if="isEdited" variant="primary" :icon="GitCompare" :disabled="!canRun" @click="run">{{
        t('jobs.form.start.compare')
      }}</Button>
      <IconButton v-else :icon="RefreshCw" :label="t('compare.refresh')" :disabled="!canRun" @click="run" />
    </template>
    <template #status>
      <strong class="summary">
        <GitCompare v-if="!job || job.state === 'done'" :size="14" aria-hidden="true" />
        <ActivityStatusIcon v-else :status="getJobStatus(job)" />
        <span>{{ summary }}</span>
      </strong>
    </template>
    <template v-if="job && !isRunning" #about>
      <span v-if="countWrittenNodes(job) > 0">{{ count('compare.differentCount', countWrittenNodes(job)) }}</span>
      <span>{{ count('compare.identicalCount', job.counts.same - unproven) }}</span>
      <span v-if="differences.counts.value.expected > 0">{{
        count('compare.expected.count', differences.counts.value.expected)
      }}</span>
      <span v-if="uncompared > 0" class="text-warning">{{ count('compare.uncompared', uncompared) }}</span>
      <span v-if="isEdited" class="text-warning">{{ t('compare.edited') }}</span>
      <span v-else-if="isOutdated" class="text-warning">{{ t('compare.outdated') }}</span>
      <span v-else-if="job.state !== 'done'" class="text-warning">{{ t('compare.partial') }}</span>
    </template>
    <ErrorNote v-if="job?.failure" class="block" :failure="job.failure" />
    <JobConsistencyNotes v-if="job && !isRunning && job.changed > 0" class="block" :job="job" />
    <JobWarnings v-if="job && !isRunning" class="block" :warnings="job.warnings" />
    <JobCounterNotes v-if="job && !isRunning" class="block" :job="job" />
    <div v-if="job && isRunning && (!showsResult || job.elapsedMs > SLOW_REFRESH_MS)" class="block stack">
      <JobProgress :job="job" />
      <JobRateField :job="job" />
    </div>
    <CompareResult
      v-if="job && spec && orderedSides && showsResult"
      :job="job"
      :spec="spec"
      :sides="orderedSides"
      :differences="differences"
      :is-edited="isEdited"
      :refresh="run"
    />
    <EmptyState v-else-if="!job" class="empty" :icon="GitCompare" :title="t('compare.start')" />
  </ViewPage>
</template>

<style scoped>
.compare-view > :deep(.page) {
  display: flex;
  flex-direction: column;
  padding-bottom: 0;
}

.compare-view > :deep(.page > *) {
  flex: none;
}

.compare-view > :deep(.page > .fills) {
  flex: 1;
  max-width: none;
}

.compare-view > :deep(.page > header) {
  max-width: none;
  margin: -6px 0 2px;
}

.summary {
  display: flex;
  align-items: center;
  gap: 6px;
  font-weight: var(--weight-strong);
}

.summary > svg {
  color: var(--accent);
}

.sides {
  display: grid;
  flex: 1 1 400px;
  grid-template-columns: minmax(0, 1fr) auto minmax(0, 1fr);
  align-items: center;
  gap: var(--s-1);
}

@container page (max-width: 360px) {
  .sides {
    grid-template-columns: minmax(0, 1fr) auto;
  }
}

.block {
  margin-bottom: var(--s-3);
}

.compare-view > :deep(.page > .empty) {
  height: 240px;
}
</style>
