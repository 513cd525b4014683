/**
 * The store for subtree jobs, such as export, import and copy. It mirrors the host's list of jobs, and starts and
 * controls them.
 */

import { defineStore } from 'pinia';
import { computed, shallowRef, watch } from 'vue';
import type { Params, Result } from '../../contract/contract.ts';
import type {
  ExportFileInfo,
  TransferAction,
  TransferItem,
  TransferJob,
  TransferNode,
  TransferWork,
} from '../../contract/jobs.ts';
import { downloadFile, uploadFile } from '../api/host-files.ts';
import { backend, onReconnect } from './backend.ts';
import { deleteEntry, setEntry } from './map-ref.ts';

export type {
  TransferAction,
  TransferItem,
  TransferJob,
  TransferNode,
  TransferSide,
  TransferWork,
} from '../../contract/jobs.ts';
export { kindOfWork, nodesWritten, type JobKind } from '../../contract/jobs.ts';
export type ExportFiles = Result<'files.list'>;
export type JobControl = Params<'jobs.control'>['action'];

/** Returns whether a job is running, paused, or waiting for the ensemble. */
export function isRunning({ state }: TransferJob): boolean {
  return state === 'running' || state === 'paused' || state === 'waiting';
}

/** Returns whether a job can be resumed, because it is paused or it stopped early in a resumable state. */
export function canResume({ state, resumable }: TransferJob): boolean {
  return state === 'paused' || (resumable && !isRunning({ state } as TransferJob));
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
): Promise<{ items: TransferItem[]; total: number; cutAt?: number | undefined }> =>
  backend().call('jobs.items', { jobId, actions: actions === null ? null : [...actions], from, count });

/**
 * Reads the current state of a znode on both sides of a job.
 *
 * @throws ApiError if the call fails.
 */
const difference = (jobId: string, path: string): Promise<{ a: TransferNode | null; b: TransferNode | null }> =>
  backend().call('jobs.difference', { jobId, path });

/**
 * Applies an action, such as pause or cancel, to a job.
 *
 * @throws ApiError if the call fails.
 */
const control = async (jobId: string, action: JobControl): Promise<void> =>
  void (await backend().call('jobs.control', { jobId, action }));

/**
 * Sets a job's rate limit, or removes the limit with null.
 *
 * @throws ApiError if the call fails.
 */
const setRate = async (jobId: string, nodesPerSecondMax: number | null): Promise<void> =>
  void (await backend().call('jobs.setRate', { jobId, nodesPerSecondMax }));

/**
 * Suggests a file name for exporting a subtree.
 *
 * @throws ApiError if the call fails.
 */
const suggestFile = async (connectionId: string, path: string): Promise<string> =>
  (await backend().call('files.suggestName', { connectionId, path })).file;

/**
 * Lists the files in the export folder.
 *
 * @throws ApiError if the call fails.
 */
const files = (): Promise<ExportFiles> => backend().call('files.list', {});

/**
 * Returns the metadata of an export file.
 *
 * @throws ApiError if the file cannot be read.
 */
const fileInfo = (file: string): Promise<ExportFileInfo> => backend().call('files.info', { file });

/**
 * Shows the host's file dialog. `file` is null if the host has no dialog or the user cancels.
 *
 * @throws ApiError if the call fails.
 */
const chooseFile = (
  mode: 'open' | 'folder' | 'save',
  suggested: string | null,
): Promise<{ readonly file: string | null; readonly replace?: boolean | undefined }> =>
  backend().call('files.choose', { mode, suggested });

/** Mirrors the backend's list of jobs. */
function createJobRegistry() {
  const byId = shallowRef<ReadonlyMap<string, TransferJob>>(new Map());

  function take(job: TransferJob): TransferJob {
    setEntry(byId, job.jobId, job);
    return job;
  }

  function drop(jobId: string): void {
    deleteEntry(byId, jobId);
  }

  /**
   * Loads the jobs and keeps them up to date, reloading after the link to the host reopens.
   *
   * @throws ApiError if the first load fails.
   */
  async function start(): Promise<void> {
    const api = backend();
    api.on('jobs.changed', take);
    api.on('jobs.forgotten', ({ jobId }) => drop(jobId));
    onReconnect(() => void reload().catch(() => undefined));
    await reload();
  }

  async function reload(): Promise<void> {
    byId.value = new Map((await backend().call('jobs.list', {})).map((job) => [job.jobId, job]));
  }

  /** Resolves with the job once it has finished or stopped, or with undefined if the job was removed. */
  function ended(jobId: string): Promise<TransferJob | undefined> {
    return new Promise((resolve) => {
      const found = (job: TransferJob | undefined): boolean => {
        if (job !== undefined && isRunning(job)) return false;
        resolve(job);
        return true;
      };
      if (found(byId.value.get(jobId))) return;
      const stop = watch(
        () => byId.value.get(jobId),
        (job) => found(job) && stop(),
      );
    });
  }

  /**
   * Returns the stored state of a job if there is one, because an event may have delivered a newer state than the
   * call's reply.
   */
  const known = (job: TransferJob): TransferJob => byId.value.get(job.jobId) ?? take(job);

  return { byId, start, ended, known };
}

export const useTransfersStore = defineStore('transfers', () => {
  const { byId, start, ended, known } = createJobRegistry();
  /**
   * The jobs to display, active ones first and then newest first. Dry runs are omitted, because their dialogs show
   * them.
   */
  const list = computed(() =>
    [...byId.value.values()]
      .filter(({ dryRun }) => !dryRun)
      .sort((a, b) => Number(isRunning(b)) - Number(isRunning(a)) || b.startedAtMs - a.startedAtMs),
  );
  const running = computed(() => list.value.filter(isRunning).length);

  /**
   * Starts a job that does not write: an export, a comparison, or a dry run of any job.
   *
   * @throws ApiError if the job cannot be started.
   */
  const read = async (
    work: TransferWork,
    dryRun: boolean,
    nodesPerSecondMax: number | null = null,
  ): Promise<TransferJob> => known(await backend().call('jobs.read', { work, dryRun, nodesPerSecondMax }));

  /**
   * Starts a job that writes to an ensemble.
   *
   * @throws ApiError if the job cannot be started.
   */
  async function write(
    work: Exclude<TransferWork, { kind: 'export' | 'compare' }>,
    previewId: string | null,
    nodesPerSecondMax: number | null,
  ): Promise<TransferJob> {
    const { connectionId } = work;
    return known(await backend().call('jobs.write', { connectionId, work, previewId, nodesPerSecondMax }));
  }

  return {
    byId,
    list,
    running,
    start,
    read,
    write,
    ended,
    items,
    difference,
    control,
    setRate,
    suggestFile,
    files,
    fileInfo,
    chooseFile,
    upload: uploadFile,
    download: downloadFile,
  };
});
