/** Znode operations other than editing: create, rename, and delete a subtree after a preview. */

import { defineStore } from 'pinia';
import { shallowRef } from 'vue';
import type { CommandParams, CommandResult } from '#app/shared/contract/contract.ts';
import type { DeletePreview, RenamePreview } from '#app/znodes/contract/nodes.ts';
import type { Stat } from '#core/model/stat.ts';
import { getBackend } from '#app/shared/view/stores/backend.ts';
import { callWrite } from '#app/shared/view/stores/write-guards.ts';
import { deleteFromMapRef, setInMapRef } from '#app/shared/view/stores/map-ref.ts';

export { NODE_CREATE_MODES } from '#app/znodes/contract/nodes.ts';
export type CreateZnodeCallParams = CommandParams<'node.create'>;
export type CreateZnodeCallResult = CommandResult<'node.create'>;
export type ZnodeDeletionReport = CommandResult<'node.delete'>;
export type ZnodeDeletionRequest = Omit<CommandParams<'node.deletePreview'>, 'limit' | 'jobId'>;
export type ZnodeCreateMode = CreateZnodeCallParams['kind'];

export interface ZnodeOperationProgress {
  readonly done: number;
  readonly total: number | null;
}

/** The maximum number of znodes in a delete preview. A preview that is truncated at this limit cannot be confirmed. */
export const MAX_DELETE_PREVIEW_NODES = 100_000;

/**
 * Creates a znode.
 *
 * @throws ApiError if the znode cannot be created.
 */
const create = (node: CreateZnodeCallParams): Promise<CreateZnodeCallResult> =>
  callWrite('node.create', node, { znodes: [node.path] });

/**
 * Returns a znode's stat, or null if the znode does not exist or the call fails. Errors are ignored because the stat
 * only feeds a hint in a form.
 */
async function tryReadStat(connectionId: string, path: string): Promise<Stat | null> {
  try {
    return (await getBackend().call('node.stat', { connectionId, path }))?.stat ?? null;
  } catch {
    return null;
  }
}

/**
 * Returns a preview of a rename, which lists the descendants that would move with the znode.
 *
 * @throws ApiError if the call fails.
 */
const renamePreview = (connectionId: string, path: string, signal: AbortSignal): Promise<RenamePreview> =>
  getBackend().call('node.renamePreview', { connectionId, path }, { signal });

/**
 * Renames a znode.
 *
 * @param to The full new path.
 * @param preview Limits the ephemeral descendants that the rename may delete, and the counters that it may reset.
 * @throws ApiError if the call fails.
 */
const rename = async (
  connectionId: string,
  path: string,
  to: string,
  { ephemerals, resetCounters }: RenamePreview,
): Promise<void> =>
  void (await callWrite(
    'node.rename',
    {
      connectionId,
      path,
      to,
      ephemerals,
      resetCounters: resetCounters?.count ?? 0,
    },
    { subtrees: [path, to] },
  ));

/**
 * The store for creating, renaming and deleting znodes. It tracks the progress of each operation by a job ID that the
 * caller supplies.
 */
export const useZnodeOperationsStore = defineStore('nodeJobs', () => {
  const progress = shallowRef<ReadonlyMap<string, ZnodeOperationProgress>>(new Map());
  const running = new Set<string>();
  let count = 0;

  getBackend().on('node.progress', ({ jobId, done, total }) => {
    if (running.has(jobId)) setInMapRef(progress, jobId, { done, total });
  });

  /** Returns a new job ID. The caller needs the ID before the job starts, in order to show its progress. */
  function newJobId(): string {
    return `job-${Date.now().toString(36)}-${++count}`;
  }

  async function run<T>(jobId: string, work: () => Promise<T>): Promise<T> {
    running.add(jobId);
    try {
      return await work();
    } finally {
      running.delete(jobId);
      deleteFromMapRef(progress, jobId);
    }
  }

  /**
   * Lists what a deletion would remove.
   *
   * @throws ApiError if the call fails.
   */
  function previewDelete(request: ZnodeDeletionRequest, jobId: string, signal: AbortSignal): Promise<DeletePreview> {
    const params = { ...request, limit: MAX_DELETE_PREVIEW_NODES, jobId };
    return run(jobId, () => getBackend().call('node.deletePreview', params, { signal }));
  }

  /**
   * Deletes the znodes that a preview listed. `token` identifies that preview. If the call is cancelled and the backend
   * can report what it has deleted so far, the promise resolves with that report.
   *
   * @throws ApiError if the call fails.
   */
  function remove(
    connectionId: string,
    path: string,
    token: string,
    jobId: string,
    signal: AbortSignal,
  ): Promise<ZnodeDeletionReport> {
    return run(jobId, () =>
      callWrite('node.delete', { connectionId, path, token, jobId }, { subtrees: [path] }, { signal }),
    );
  }

  return { progress, newJobId, create, tryReadStat, previewDelete, remove, renamePreview, rename };
});
