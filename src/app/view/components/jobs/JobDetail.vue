<script setup lang="ts">
/** Shows a job's progress, results and skipped znodes, with the buttons that control it. */
import { Copy, Download, FolderOpen, Pause, Play, Square, Trash2, Undo2 } from '@lucide/vue';
import { computed, ref, watch } from 'vue';
import { useFormat } from '../../i18n/use-format.ts';
import { useText } from '../../i18n/use-text.ts';
import { useActivityStore } from '../../stores/activity.ts';
import { useConnectionsStore } from '../../stores/connections.ts';
import { useToastsStore } from '../../stores/toasts.ts';
import {
  canResumeJob,
  isJobActive,
  useJobsStore,
  type JobControlAction,
  type TransferAction,
  type TransferZnodeResult,
  type TransferJob,
} from '../../stores/jobs.ts';
import { useWorkbenchStore } from '../../stores/workbench.ts';
import Button from '../base/Button.vue';
import ErrorNote from '../base/ErrorNote.vue';
import TextField from '../base/TextField.vue';
import { useCopyToClipboard } from '../base/use-copy-to-clipboard.ts';
import CompareView from './CompareView.vue';
import CopyAsCommandButton from '../base/CopyAsCommandButton.vue';
import { jobToConsoleCommand } from '../base/job-command.ts';
import JobItemList from './JobItemList.vue';
import JobConsistencyNotes from './JobConsistencyNotes.vue';
import JobCounts from './JobCounts.vue';
import JobProgress from './JobProgress.vue';
import JobWarnings from './JobWarnings.vue';
import SlotOutlet from '../base/SlotOutlet.vue';
import { jobConflictActionsSlot } from './extensions.ts';
import { saveLocalFileOrShowError } from '../node/local-files.ts';
import { useZnodeJobResultFormatter } from './use-item-description.ts';
import { parseJobRateLimit } from './read-rate.ts';
import { useExportDownload } from './use-export-download.ts';
import {
  resolveJobItemPath,
  hasFailedOnConflict,
  isJobIncomplete,
  getJobKind,
  getJobRootZnode,
  formatJobPaths,
} from './job-display.ts';

const { job } = defineProps<{ job: TransferJob }>();
const { t } = useText();
const copyText = useCopyToClipboard();
const { dateTime, number } = useFormat();
const jobs = useJobsStore();
const connections = useConnectionsStore();
const workbench = useWorkbenchStore();
const activity = useActivityStore();
const toasts = useToastsStore();
const describeItem = useZnodeJobResultFormatter();
const download = useExportDownload();

/** The kinds of job that work on one subtree and have no separate source and target. */
const IN_PLACE_JOB_KINDS = { delete: true, setAcl: true, undo: true } as const;
const MAX_REPORT_ITEMS = 100_000;
const PAGE_SIZE = 1_000;
const filter = ref<TransferAction | null>(null);
const selectedPath = ref<string | null>(null);
const rate = ref<string>(job.nodesPerSecondMax === null ? '' : String(job.nodesPerSecondMax));
const command = computed(() => jobToConsoleCommand(job.work));
const isCompare = computed(() => job.work.kind === 'compare');
const running = computed(() => isJobActive(job));
const hasReport = computed(() => job.counts.leave + job.counts.fail > 0);
/**
 * Selects the labels for the result counts. An export needs different labels from other jobs, because it writes znodes
 * to a file instead of creating them in an ensemble.
 */
const labelSet = computed(() => (job.work.kind === 'export' ? 'exported' : 'done'));
const actions = computed<readonly TransferAction[]>(() => (filter.value === null ? ['leave', 'fail'] : [filter.value]));
const refresh = computed(() => `${job.state} ${job.counts.leave + job.counts.fail}`);

watch(
  () => job.jobId,
  () => {
    filter.value = null;
    selectedPath.value = null;
    rate.value = job.nodesPerSecondMax === null ? '' : String(job.nodesPerSecondMax);
  },
);

async function control(action: JobControlAction): Promise<void> {
  try {
    await jobs.control(job.jobId, action);
  } catch (thrown) {
    toasts.showError(t('jobs.job.controlFailed'), thrown);
  }
}

async function setRate(): Promise<void> {
  try {
    await jobs.setRate(job.jobId, parseJobRateLimit(rate.value));
  } catch (thrown) {
    toasts.showError(t('jobs.job.controlFailed'), thrown);
  }
}

function open(item: TransferZnodeResult): void {
  const root = getJobRootZnode(job);
  if (root === null || connections.byId.get(root.connectionId) === undefined) return;
  workbench.show(root.connectionId);
  workbench.openNode(root.connectionId, resolveJobItemPath(root.path, item.path), true);
}

/** Builds a text report with one line for each skipped or failed znode. */
async function buildReport(): Promise<string> {
  const lines: string[] = [];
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
    const text = await buildReport();
    if (to === 'file')
      saveLocalFileOrShowError(`zooscope-${getJobKind(job)}-report.txt`, new TextEncoder().encode(text));
    else await copyText(text);
  } catch (thrown) {
    toasts.showError(t('jobs.items.loadFailed'), thrown);
  }
}
</script>

<template>
  <section class="detail" :aria-label="t(`jobs.kinds.${getJobKind(job)}`)">
    <header>
      <h2>{{ t(`jobs.kinds.${getJobKind(job)}`) }}</h2>
      <span class="mono truncate paths">{{ formatJobPaths(job) }}</span>
      <span class="state" :class="isJobIncomplete(job) ? null : job.state">{{
        t(`jobs.job.states.${job.state}`)
      }}</span>
      <span v-if="isJobIncomplete(job)" class="state incomplete">{{ t('jobs.job.incomplete') }}</span>
      <span class="fill" />
      <Button
        v-if="job.state === 'running' || job.state === 'waiting'"
        size="small"
        :icon="Pause"
        @click="control('pause')"
        >{{ t('jobs.job.pause') }}</Button
      >
      <Button
        v-if="canResumeJob(job)"
        size="small"
        :variant="hasFailedOnConflict(job) ? 'secondary' : 'primary'"
        :icon="Play"
        @click="control('resume')"
        >{{ t('jobs.job.resume') }}</Button
      >
      <Button v-if="running" size="small" :icon="Square" @click="control('cancel')">{{ t('jobs.job.cancel') }}</Button>
      <Button
        v-if="download.isOffered(job)"
        size="small"
        variant="primary"
        :icon="Download"
        @click="download.start(job)"
        >{{ t('jobs.job.download') }}</Button
      >
      <Button
        v-if="job.operationId !== null"
        size="small"
        :icon="Undo2"
        @click="activity.showHistory('', job.operationId)"
        >{{ t('jobs.job.undo') }}</Button
      >
      <CopyAsCommandButton v-if="command && !running" :command="command" />
      <Button v-if="!running" size="small" variant="ghost" :icon="Trash2" @click="control('forget')">{{
        t('jobs.job.forget')
      }}</Button>
    </header>
    <div class="facts">
      <p class="names">
        <span v-if="job.fromName"
          >{{ t(isCompare ? 'jobs.compare.a' : 'jobs.form.from') }} <strong>{{ job.fromName }}</strong></span
        >
        <span v-if="job.toName"
          >{{ t(isCompare ? 'jobs.compare.b' : job.work.kind in IN_PLACE_JOB_KINDS ? 'jobs.form.on' : 'jobs.form.to') }}
          <strong class="selectable">{{ job.toName }}</strong></span
        >
        <span>{{ t('jobs.job.started') }} {{ dateTime(job.startedAtMs) }}</span>
        <span v-if="running && job.phase !== 'running'">{{ t(`jobs.job.phases.${job.phase}`) }}</span>
      </p>
      <JobProgress :job="job" />
      <form v-if="running" class="rate" @submit.prevent="setRate">
        <TextField
          v-model="rate"
          type="number"
          :label="t('jobs.job.limit')"
          :placeholder="t('jobs.job.noLimit')"
          @change="setRate"
        />
      </form>
      <p v-if="job.state === 'interrupted'" class="muted">{{ t('jobs.job.interruptedText') }}</p>
      <ErrorNote v-if="job.failure" :failure="job.failure">
        <template v-if="hasFailedOnConflict(job)" #default
          ><SlotOutlet :of="jobConflictActionsSlot" :props="{ job }"
        /></template>
      </ErrorNote>
      <JobWarnings :warnings="job.warnings" />
      <JobConsistencyNotes :job="job" />
      <JobCounts v-if="!isCompare || running" v-model:filter="filter" :job="job" :words="labelSet" />
    </div>
    <CompareView v-if="isCompare && !running" class="list" :job="job" @open="open" />
    <template v-else-if="!isCompare">
      <div class="report-head">
        <h3 class="part-title">{{ t('jobs.job.report') }}</h3>
        <span class="fill" />
        <Button
          size="small"
          variant="ghost"
          :icon="FolderOpen"
          :disabled="selectedPath === null"
          @click="selectedPath !== null && open({ path: selectedPath } as TransferZnodeResult)"
        >
          {{ t('common.openNode') }}
        </Button>
        <Button size="small" variant="ghost" :icon="Copy" :disabled="!hasReport" @click="exportReport('clipboard')">{{
          t('jobs.job.copyReport')
        }}</Button>
        <Button size="small" variant="ghost" :icon="Download" :disabled="!hasReport" @click="exportReport('file')">{{
          t('jobs.job.saveReport')
        }}</Button>
      </div>
      <JobItemList
        v-model:chosen="selectedPath"
        class="list"
        :job-id="job.jobId"
        :actions="actions"
        :words="labelSet"
        :refresh="refresh"
        @open="open"
      />
    </template>
  </section>
</template>

<style scoped>
.detail {
  display: flex;
  flex-direction: column;
  min-width: 0;
  min-height: 0;
  height: 100%;
}

header,
.report-head {
  display: flex;
  flex: none;
  align-items: center;
  gap: var(--s-2);
  min-height: 40px;
  padding: 0 var(--s-4);
  border-bottom: 1px solid var(--line);
}

h2 {
  font-size: var(--text-md);
  font-weight: var(--weight-strong);
}

.report-head {
  min-height: 32px;
}

.paths {
  min-width: 0;
  color: var(--text-muted);
}

.state {
  flex: none;
  color: var(--text-muted);
  font-size: var(--text-sm);
}

.state.incomplete,
.state.stopped,
.state.interrupted {
  color: var(--danger);
}

.state.running {
  color: var(--accent);
}

.state.done {
  color: var(--success);
}

.fill {
  flex: 1;
}

.facts {
  display: flex;
  flex: none;
  flex-direction: column;
  gap: var(--s-2);
  padding: var(--s-3) var(--s-4);
  border-bottom: 1px solid var(--line);
}

.names {
  display: flex;
  flex-wrap: wrap;
  gap: 0 var(--s-4);
  color: var(--text-muted);
  font-size: var(--text-sm);
  overflow-wrap: anywhere;
}

.names strong {
  color: var(--text);
  font-weight: var(--weight-medium);
}

.rate :deep(.field) {
  display: grid;
  grid-template-columns: auto 120px;
  align-items: center;
  justify-content: start;
  gap: var(--s-2);
}

.muted {
  color: var(--text-muted);
}

.list {
  flex: 1;
  min-height: 0;
}
</style>
