/**
 * The store for jobs that process a subtree, such as export, import and copy. It keeps a copy of the backend's job
 * list, and has the actions that start and control jobs.
 */

import { defineStore } from 'pinia';
import { computed, shallowRef, watch } from 'vue';
import type { CopiedSettings } from '../../contract/review.ts';
import type { CommandParams, CommandResult } from '#app/shared/contract/contract.ts';
import type {
  JobConsent,
  JobItemOrder,
  TransferAction,
  TransferZnodeResult,
  TransferJob,
  TransferZnodeDetails,
  TransferJobSpec,
} from '../../contract/jobs.ts';
import type { ReviewSelection } from '../../contract/review.ts';
import { downloadFile, uploadFile } from '#app/shared/view/api/host-files.ts';
import { ApiError } from '#app/shared/view/api/api-client.ts';
import { getBackend, onHostReconnect } from '#app/shared/view/stores/backend.ts';
import { callWrite } from '#app/shared/view/stores/write-guards.ts';
import { deleteFromMapRef, setInMapRef } from '#app/shared/view/stores/map-ref.ts';
import type { ConfigFormat } from '#core/model/config-formats.ts';
import type { ExportFileSummary, LivePlace } from '../../contract/export-files.ts';

export type {
  TransferAction,
  TransferZnodeResult,
  TransferJob,
  TransferZnodeDetails,
  TransferSourceOrTarget,
  TransferJobSpec,
} from '../../contract/jobs.ts';
export { getTransferJobKind, countWrittenNodes, type TransferJobKind } from '../../contract/jobs.ts';
export type ExportFileList = CommandResult<'files.list'>;
export type JobControlAction = CommandParams<'jobs.control'>['action'];

/** Returns whether a job is running, paused, or waiting for the ensemble. */
export function isJobActive({ state }: TransferJob): boolean {
  return state === 'running' || state === 'paused' || state === 'waiting';
}

/**
 * Returns whether a job can be resumed. This is true for a paused job, and for a job that stopped early and is marked
 * as resumable.
 */
export function canResumeJob({ state, resumable }: TransferJob): boolean {
  return state === 'paused' || (resumable && !isJobActive({ state } as TransferJob));
}

/**
 * Returns a page of a job's per-znode results.
 *
 * @throws ApiError if the call fails.
 */
const items = (
  jobId: string,
  actions: readonly TransferAction[] | null,
  from: number,
  count: number,
  order: JobItemOrder = 'natural',
): Promise<{ items: TransferZnodeResult[]; total: number; cutAt?: number | undefined }> =>
  getBackend().call('jobs.items', { jobId, actions: actions === null ? null : [...actions], from, count, order });

/** Lists the settings that a review has deferred. @throws ApiError if the call fails. */
const listSettings = (jobId: string, paths: string[]) => getBackend().call('jobs.settings', { jobId, paths });

/**
 * Reads the current state of a znode in both trees of a job, such as the source and the target of a copy.
 *
 * @throws ApiError if the call fails.
 */
const difference = (
  jobId: string,
  path: string,
  copied?: CopiedSettings,
): Promise<{ a: TransferZnodeDetails | null; b: TransferZnodeDetails | null }> =>
  getBackend().call('jobs.difference', { jobId, path, ...(copied && { copied }) });

/**
 * Applies an action, such as pause or cancel, to a job.
 *
 * @throws ApiError if the call fails.
 */
const control = async (jobId: string, action: JobControlAction, confirmTarget?: true): Promise<void> =>
  void (await getBackend().call('jobs.control', { jobId, action, ...(confirmTarget && { confirmTarget }) }));

/**
 * Removes a job that was refused because of its options.
 *
 * @throws ApiError with the job's failure.
 */
async function throwIfRefused({ jobId, failure }: TransferJob): Promise<void> {
  if (failure?.code !== 'BadOptions') return;
  await control(jobId, 'forget');
  throw new ApiError(failure);
}

/**
 * Sets a job's rate limit, or removes the limit with null.
 *
 * @throws ApiError if the call fails.
 */
const setRate = async (jobId: string, nodesPerSecondMax: number | null): Promise<void> =>
  void (await getBackend().call('jobs.setRate', { jobId, nodesPerSecondMax }));

/**
 * Suggests a file name for exporting a subtree.
 *
 * @throws ApiError if the call fails.
 */
const suggestFile = async (connectionId: string, path: string, redact: boolean): Promise<string> =>
  (await getBackend().call('files.suggestName', { connectionId, path, redact })).file;

/** Returns the plan file of a review's selected rows. */
const formatPlan = async (
  work: Extract<TransferJobSpec, { kind: 'write' }>,
  rows: ReviewSelection['rows'],
): Promise<string> => (await getBackend().call('jobs.formatPlan', { work, rows })).text;

const openPlan = (name: string, text: string) => getBackend().call('jobs.openPlan', { name, text });

/**
 * Lists the files in the export folder.
 *
 * @throws ApiError if the call fails.
 */
const files = (): Promise<ExportFileList> => getBackend().call('files.list', {});

/**
 * Returns the metadata of an export file.
 *
 * @throws ApiError if the file cannot be read.
 */
const fileInfo = (
  file: string,
  configFormat?: ConfigFormat | 'infer',
  place?: LivePlace,
  signal?: AbortSignal,
): Promise<ExportFileSummary> =>
  getBackend().call(
    'files.info',
    { file, ...(configFormat && { configFormat }), ...(place && { place }) },
    signal && { signal },
  );

/**
 * Shows the host's file dialog. `file` is null if the host has no dialog or the user cancels.
 *
 * @throws ApiError if the call fails.
 */
const chooseFile = (
  mode: 'open' | 'folder' | 'save',
  suggested: string | null,
): Promise<{ readonly file: string | null; readonly replace?: boolean | undefined }> =>
  getBackend().call('files.choose', { mode, suggested });

/** Creates a reactive copy of the backend's job list, and keeps the copy up to date. */
function createJobRegistry() {
  const byId = shallowRef<ReadonlyMap<string, TransferJob>>(new Map());

  function upsert(job: TransferJob): TransferJob {
    setInMapRef(byId, job.jobId, job);
    return job;
  }

  function drop(jobId: string): void {
    deleteFromMapRef(byId, jobId);
  }

  /**
   * Loads the jobs and keeps them up to date. They are loaded again whenever the UI reconnects to the backend.
   *
   * @throws ApiError if the first load fails.
   */
  async function start(): Promise<void> {
    const api = getBackend();
    api.on('jobs.changed', upsert);
    api.on('jobs.forgotten', ({ jobId }) => drop(jobId));
    onHostReconnect(() => void reload().catch(() => undefined));
    await reload();
  }

  async function reload(): Promise<void> {
    byId.value = new Map((await getBackend().call('jobs.list', {})).map((job) => [job.jobId, job]));
  }

  /**
   * Resolves with the job once it has finished or stopped, or with undefined if the job was removed.
   *
   * @param keepsWaiting Lets the caller end the wait in further states.
   */
  function waitForEnd(jobId: string, keepsWaiting = isJobActive): Promise<TransferJob | undefined> {
    return new Promise((resolve) => {
      const hasEnded = (): boolean => {
        const job = byId.value.get(jobId);
        return job === undefined || !keepsWaiting(job);
      };
      const finish = (): void => resolve(byId.value.get(jobId));
      if (hasEnded()) finish();
      else watch(hasEnded, finish, { once: true });
    });
  }

  /**
   * Takes a job from an API reply, and returns its latest known state. If the store already has the job, the stored
   * state is returned, because an event may have delivered a newer state than the reply.
   */
  const getLatestState = (job: TransferJob): TransferJob => byId.value.get(job.jobId) ?? upsert(job);

  return { byId, start, waitForEnd, getLatestState };
}

export const useJobsStore = defineStore('jobs', () => {
  const { byId, start, waitForEnd, getLatestState } = createJobRegistry();
  /**
   * The jobs to display, active ones first and then newest first. Dry runs are omitted, because their dialogs show
   * them.
   */
  const list = computed(() =>
    [...byId.value.values()]
      .filter(({ dryRun }) => !dryRun)
      .sort((a, b) => Number(isJobActive(b)) - Number(isJobActive(a)) || b.startedAtMs - a.startedAtMs),
  );
  const running = computed(() => list.value.filter(isJobActive).length);

  /**
   * Starts a job that does not write: an export, a comparison, or a dry run of any job.
   *
   * @throws ApiError if the job cannot be started.
   */
  const startReadJob = async (
    work: TransferJobSpec,
    dryRun: boolean,
    nodesPerSecondMax: number | null = null,
  ): Promise<TransferJob> => getLatestState(await getBackend().call('jobs.read', { work, dryRun, nodesPerSecondMax }));

  /**
   * Starts a job that writes to an ensemble.
   *
   * @throws ApiError if the job cannot be started.
   */
  async function startWriteJob(
    work: Exclude<TransferJobSpec, { kind: 'export' | 'compare' }>,
    previewId: string | null,
    nodesPerSecondMax: number | null,
    consent: JobConsent = {},
  ): Promise<TransferJob> {
    const isLocalMove = work.kind === 'move' && work.from.connectionId === work.connectionId;
    const subtrees = isLocalMove ? [work.path, work.from.path] : [work.path];
    const params = { connectionId: work.connectionId, work, previewId, nodesPerSecondMax };
    return getLatestState(await callWrite('jobs.write', { ...params, ...consent }, { subtrees }));
  }

  return {
    byId,
    list,
    running,
    start,
    startReadJob,
    startWriteJob,
    waitForEnd,
    getLatestState,
    items,
    listSettings,
    difference,
    control,
    throwIfRefused,
    setRate,
    suggestFile,
    files,
    fileInfo,
    formatPlan,
    openPlan,
    chooseFile,
    upload: uploadFile,
    download: downloadFile,
  };
});
