/** Jobs on many nodes, as the app tells them, and what can be asked of them. */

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

/** Whether a job still does something, or waits to. */
export function isRunning({ state }: TransferJob): boolean {
  return state === 'running' || state === 'paused' || state === 'waiting';
}

/** Whether it may be gone on with: a paused one, and one that stopped before its end. */
export function canResume({ state, resumable }: TransferJob): boolean {
  return state === 'paused' || (resumable && !isRunning({ state } as TransferJob));
}

/** @throws ApiError */
const items = (
  jobId: string,
  actions: readonly TransferAction[] | null,
  from: number,
  count: number,
): Promise<{ items: TransferItem[]; total: number; cutAt?: number | undefined }> =>
  backend().call('jobs.items', { jobId, actions: actions === null ? null : [...actions], from, count });

/** Both sides of a node, read now. @throws ApiError */
const difference = (jobId: string, path: string): Promise<{ a: TransferNode | null; b: TransferNode | null }> =>
  backend().call('jobs.difference', { jobId, path });

/** @throws ApiError */
const control = async (jobId: string, action: JobControl): Promise<void> =>
  void (await backend().call('jobs.control', { jobId, action }));

/** @throws ApiError */
const setRate = async (jobId: string, nodesPerSecondMax: number | null): Promise<void> =>
  void (await backend().call('jobs.setRate', { jobId, nodesPerSecondMax }));

/** @throws ApiError */
const suggestFile = async (connectionId: string, path: string): Promise<string> =>
  (await backend().call('files.suggestName', { connectionId, path })).file;

/** @throws ApiError */
const files = (): Promise<ExportFiles> => backend().call('files.list', {});

/** @throws ApiError */
const fileInfo = (file: string): Promise<ExportFileInfo> => backend().call('files.info', { file });

/** `file` is null if the host has no dialog or the user cancels. @throws ApiError */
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

  /** Reads the jobs and keeps them current, also after the view lost its host for a while. @throws ApiError */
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

  /** Resolves when a job has come to an end, or to a stop; with undefined when it was forgotten. */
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

  /** An event may have told a newer state meanwhile. */
  const known = (job: TransferJob): TransferJob => byId.value.get(job.jobId) ?? take(job);

  return { byId, start, ended, known };
}

export const useTransfersStore = defineStore('transfers', () => {
  const { byId, start, ended, known } = createJobRegistry();
  /** Running ones first, then the newest. Previews are part of their dialogs. */
  const list = computed(() =>
    [...byId.value.values()]
      .filter(({ dryRun }) => !dryRun)
      .sort((a, b) => Number(isRunning(b)) - Number(isRunning(a)) || b.startedAtMs - a.startedAtMs),
  );
  const running = computed(() => list.value.filter(isRunning).length);

  /** Starts an export, a comparison, or a preview of anything. @throws ApiError */
  const read = async (
    work: TransferWork,
    dryRun: boolean,
    nodesPerSecondMax: number | null = null,
  ): Promise<TransferJob> => known(await backend().call('jobs.read', { work, dryRun, nodesPerSecondMax }));

  /** Starts a job that writes. @throws ApiError */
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
