<script setup lang="ts">
/** The tab of a job. It shows the job's progress, results and skipped znodes, with the buttons that control it. */
import { Copy, Download, FolderOpen, Pause, Play, Square, Trash2, Undo2 } from '@lucide/vue';
import { computed, ref, watch } from 'vue';
import { useFormat } from '../../shared/view/i18n/use-format.ts';
import { useText } from '../../shared/view/i18n/use-text.ts';
import { findOperationToUndo, findRestToUndo } from '../../jobs/view/activity-entries.ts';
import { useActivityListStore } from './stores/activity-list.ts';
import { useActivityStore } from '../../jobs/view/stores/activity.ts';
import { useConnectionsStore } from '../../connections/view/stores/connections.ts';
import { useToastsStore } from '../../shared/view/stores/toasts.ts';
import {
  canResumeJob,
  isJobActive,
  useJobsStore,
  type JobControlAction,
  type TransferAction,
  type TransferZnodeResult,
  type TransferJob,
} from '../../jobs/view/stores/jobs.ts';
import { useWorkbenchStore } from '../../workbench/view/stores/workbench.ts';
import Button from '../../shared/view/components/base/Button.vue';
import ErrorNote from '../../shared/view/components/base/ErrorNote.vue';
import { useCopyToClipboard } from '../../shared/view/components/base/use-copy-to-clipboard.ts';
import { getJobStatus } from '../../jobs/view/activity-text.ts';
import ActivityStatusIcon from '../../jobs/view/ActivityStatusIcon.vue';
import { getUndoVerb, useUndoPreview } from './activity-actions.ts';
import ViewPage from '../../shared/view/components/patterns/ViewPage.vue';
import JobRateField from '../../jobs/view/JobRateField.vue';
import JobRoute from '../../jobs/view/JobRoute.vue';
import CopyAsCommandButton from '../../shared/view/components/base/CopyAsCommandButton.vue';
import { jobToConsoleCommand } from '../../shared/view/components/base/job-command.ts';
import JobItemList from '../../jobs/view/JobItemList.vue';
import JobConsistencyNotes from '../../jobs/view/JobConsistencyNotes.vue';
import JobCounterNotes from '../../jobs/view/JobCounterNotes.vue';
import JobFilter from '../../jobs/view/JobFilter.vue';
import JobCounts from '../../jobs/view/JobCounts.vue';
import JobLocalFiles from '../../jobs/view/JobLocalFiles.vue';
import ConfirmFileDeletionButton from '../../jobs/view/ConfirmFileDeletionButton.vue';
import JobProgress from '../../jobs/view/JobProgress.vue';
import NoticeBar from '../../shared/view/components/base/NoticeBar.vue';
import JobWarnings from '../../jobs/view/JobWarnings.vue';
import ReviewConflictsButton from '../../compare/view/review/ReviewConflictsButton.vue';
import { saveLocalFileOrShowError } from '../../shared/view/base/local-files.ts';
import { useZnodeJobResultFormatter } from '../../jobs/view/use-znode-job-result-formatter.ts';
import { useExportDownload } from '../../jobs/view/use-export-download.ts';
import {
  resolveJobItemPath,
  hasFailedOnConflict,
  isJobIncomplete,
  getJobKind,
  getJobRootZnode,
} from '../../jobs/view/job-display.ts';
import { maskZnodeNames } from '#core/values/readable-names.ts';
import { useRequest } from '../../shared/view/base/use-request.ts';

const { job } = defineProps<{ job: TransferJob }>();
const { t, translateBackend } = useText();
const copyText = useCopyToClipboard();
const { dateTime, number } = useFormat();
const jobs = useJobsStore();
const connections = useConnectionsStore();
const workbench = useWorkbenchStore();
const activity = useActivityStore();
const list = useActivityListStore();
const previewUndo = useUndoPreview();
const toasts = useToastsStore();
const describeItem = useZnodeJobResultFormatter();
const download = useExportDownload();

const MAX_REPORT_ITEMS = 100_000;
const PAGE_SIZE = 1_000;
const filter = ref<TransferAction | null>(null);
const selectedPath = ref<string | null>(null);
const command = computed(() => jobToConsoleCommand(job.work));
const entry = computed(() => list.entries.find(({ key }) => key === job.jobId));
const undoable = computed(() => entry.value && findOperationToUndo(entry.value));
const running = computed(() => isJobActive(job));
/** The operation that this undo has only partly reverted. */
const unfinished = computed(() => entry.value && findRestToUndo(entry.value, list.entries));
/** A resumed job checks its unknown writes again. */
const notes = computed(() => (job.denials ?? []).concat(job.endedAtMs === null ? [] : (job.unknownWrites ?? [])));
const hasReport = computed(() => job.counts.leave + job.counts.fail > 0);
/**
 * Selects the labels for the result counts. An export needs different labels from other jobs, because it writes znodes
 * to a file instead of creating them in an ensemble.
 */
const labelSet = computed(() => (job.work.kind === 'export' ? 'exported' : 'done'));
const actions = computed<readonly TransferAction[]>(() => (filter.value === null ? ['leave', 'fail'] : [filter.value]));
const refresh = computed(() => `${job.state} ${job.counts.leave + job.counts.fail}`);

/** Whether a reviewed job has skipped a znode that had changed. A saved plan would only be refused again. */
const { result: canReviewSkipped, load: loadSkipped } = useRequest<boolean>();
async function hasSkippedChange({ jobId, work, state, counts }: TransferJob): Promise<boolean> {
  const isReviewed = work.kind === 'write' && work.reviewed === true && work.plan === undefined;
  if (!isReviewed || state !== 'done' || counts.leave === 0) return false;

  const { items } = await jobs.items(jobId, ['leave'], 0, PAGE_SIZE);
  return items.some(({ reason }) => reason === 'changed');
}
watch([() => job.jobId, () => job.state], () => loadSkipped(() => hasSkippedChange(job)), { immediate: true });

/** Why the job could not be resumed. */
const { failure: resumeFailure, attempt } = useRequest();
// The user confirms the address in the message, so the message must not outlive a change of the connections.
watch(
  [() => connections.list.map(({ connectionId }) => connectionId), () => job.jobId],
  ([now, id], [before, previousId]) => {
    if (id !== previousId || before.some((each) => !now.includes(each))) resumeFailure.value = null;
  },
);

async function control(action: JobControlAction, confirmTarget?: true): Promise<void> {
  resumeFailure.value = null;
  const send = (): Promise<void> => jobs.control(job.jobId, action, confirmTarget);
  if (action === 'resume') await attempt(send);
  else await send().catch((thrown: unknown) => toasts.showError(t('jobs.job.controlFailed'), thrown));
}

function open(item: TransferZnodeResult): void {
  const root = getJobRootZnode(job);
  const profileId = job.profiles?.[root?.connectionId ?? ''];
  const connectionId = connections.list.find((each) => each.profileId === profileId)?.connectionId;
  if (root === null || connectionId === undefined) return;
  workbench.show(connectionId);
  workbench.openNode(connectionId, resolveJobItemPath(root.path, item.path), true);
}

/** Builds a text report with one line for each skipped or failed znode. */
async function buildReport(): Promise<string> {
  const lines = [job.failure?.denial?.text ?? [], notes.value].flat().map((each) => translateBackend(each));
  for (let from = 0; from < MAX_REPORT_ITEMS; from += PAGE_SIZE) {
    const { items, total } = await jobs.items(job.jobId, ['leave', 'fail'], from, PAGE_SIZE);
    for (const item of items)
      lines.push(
        [t(`jobs.${labelSet.value}.${item.action}`), item.path, describeItem(item), item.message ?? ''].join('\t'),
      );
    if (from + PAGE_SIZE < total) continue;
    return lines.join('\n');
  }
  return [...lines, t('jobs.job.reportCut', { n: number(MAX_REPORT_ITEMS) })].join('\n');
}

async function exportReport(to: 'clipboard' | 'file'): Promise<void> {
  try {
    const text = maskZnodeNames(await buildReport());
    if (to === 'file')
      saveLocalFileOrShowError(`zooscope-${getJobKind(job)}-report.txt`, new TextEncoder().encode(text));
    else await copyText(text);
  } catch (thrown) {
    toasts.showError(t('jobs.items.loadFailed'), thrown);
  }
}
</script>

<template>
  <ViewPage :label="t(`jobs.kinds.${getJobKind(job)}`)">
    <template #tools>
      <Button v-if="job.state === 'running' || job.state === 'waiting'" :icon="Pause" @click="control('pause')">{{
        t('jobs.job.pause')
      }}</Button>
      <Button
        v-if="canResumeJob(job)"
        :variant="hasFailedOnConflict(job) ? 'secondary' : 'primary'"
        :icon="Play"
        @click="control('resume')"
        >{{ t('jobs.job.resume') }}</Button
      >
      <Button v-if="running" :icon="Square" @click="control('cancel')">{{ t('jobs.job.cancel') }}</Button>
      <Button v-if="download.isOffered(job)" variant="primary" :icon="Download" @click="download.start(job)">{{
        t('jobs.job.download')
      }}</Button>
      <Button v-if="unfinished" variant="primary" :icon="Play" @click="previewUndo(unfinished)">{{
        t(`history.${getUndoVerb(unfinished)}Resume`)
      }}</Button>
      <Button v-if="undoable" :icon="Undo2" @click="previewUndo(undoable)">{{
        t(`history.${getUndoVerb(undoable)}Asks`)
      }}</Button>
      <CopyAsCommandButton v-if="command && !running" :command="command" />
      <Button v-if="!running" variant="ghost" :icon="Trash2" @click="control('forget')">{{
        t('jobs.job.forget')
      }}</Button>
    </template>
    <template #status>
      <strong class="state"
        ><ActivityStatusIcon :status="getJobStatus(job)" /><span>{{ t(`jobs.job.states.${job.state}`) }}</span></strong
      >
    </template>
    <template #about>
      <span v-if="isJobIncomplete(job)" class="text-danger">{{ t('jobs.job.incomplete') }}</span>
      <span v-if="running && job.phase !== 'running'">{{ t(`jobs.job.phases.${job.phase}`) }}</span>
      <span>{{ t('jobs.job.started') }} {{ dateTime(job.startedAtMs) }}</span>
      <button type="button" class="link" @click="activity.showHistory('', job.jobId, true)">
        {{ t('jobs.job.showInActivity') }}
      </button>
    </template>
    <div class="details">
      <JobRoute :job="job" />
      <JobFilter
        v-if="job.work.kind === 'deleteMatches'"
        :filter="job.work.filter"
        :keep-newest="job.work.keepNewest"
      />
      <JobProgress :job="job" />
      <JobRateField v-if="running" :job="job" />
      <p v-if="job.state === 'interrupted'" class="muted">{{ t('jobs.job.interruptedText') }}</p>
      <ErrorNote v-if="resumeFailure" :failure="resumeFailure" :title="t('jobs.job.resumeFailed')">
        <template v-if="resumeFailure.code === 'TargetUnconfirmed' && !running" #default>
          <Button size="small" variant="danger" @click="control('resume', true)">{{
            t('jobs.job.confirmTarget')
          }}</Button>
        </template>
      </ErrorNote>
      <ErrorNote v-else-if="job.failure" :failure="job.failure">
        <template v-if="hasFailedOnConflict(job)" #default><ReviewConflictsButton :job="job" /></template>
        <template v-else-if="job.failure.code === 'FolderHasExtraFiles' && job.localFiles" #default
          ><ConfirmFileDeletionButton :job="job"
        /></template>
      </ErrorNote>
      <JobLocalFiles v-if="job.localFiles" :changes="job.localFiles" />
      <JobWarnings :warnings="job.warnings" :denials="notes" />
      <NoticeBar v-if="canReviewSkipped" :text="t('jobReview.busy.skipped')">
        <ReviewConflictsButton :job="job" />
      </NoticeBar>
      <JobCounterNotes :job="job" />
      <JobConsistencyNotes :job="job" />
      <JobCounts v-if="job.localFiles?.isApplied !== false" v-model:filter="filter" :job="job" :words="labelSet" />
    </div>
    <template v-if="hasReport">
      <div class="report-head">
        <h3 class="part-title grow">{{ t('jobs.job.report') }}</h3>
        <Button
          size="small"
          variant="ghost"
          :icon="FolderOpen"
          :disabled="selectedPath === null"
          @click="selectedPath !== null && open({ path: selectedPath } as TransferZnodeResult)"
        >
          {{ t('common.openNode') }}
        </Button>
        <Button size="small" variant="ghost" :icon="Copy" @click="exportReport('clipboard')">{{
          t('jobs.job.copyReport')
        }}</Button>
        <Button size="small" variant="ghost" :icon="Download" @click="exportReport('file')">{{
          t('jobs.job.saveReport')
        }}</Button>
      </div>
      <JobItemList
        v-model:selected-path="selectedPath"
        class="list"
        :job-id="job.jobId"
        :actions="actions"
        :words="labelSet"
        :refresh="refresh"
        @open="open"
      />
    </template>
    <p v-else-if="job.state === 'done'" class="muted">{{ t('jobs.items.noTrouble') }}</p>
  </ViewPage>
</template>

<style scoped>
.state {
  display: flex;
  align-items: center;
  gap: 6px;
  font-weight: var(--weight-strong);
}

.details {
  display: flex;
  flex-direction: column;
  gap: var(--s-3);
  margin-bottom: var(--s-4);
  padding: var(--s-4);
  border: 1px solid var(--line);
  border-radius: var(--radius-l);
}

.report-head {
  display: flex;
  flex-wrap: wrap;
  align-items: center;
  gap: var(--s-2);
  margin-bottom: var(--s-1);
}

.list {
  height: max(200px, 100% - 300px);
  overflow: hidden;
  border: 1px solid var(--line);
  border-radius: var(--radius-l);
}
</style>
