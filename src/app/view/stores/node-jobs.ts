/** Znode operations other than editing: create, rename, and delete a subtree after a preview. */

import { defineStore } from 'pinia';
import { shallowRef } from 'vue';
import type { Params, Result } from '../../contract/contract.ts';
import type { DeletePreview, RenamePreview } from '../../contract/nodes.ts';
import type { Stat } from '../../../core/model/stat.ts';
import { backend } from './backend.ts';
import { deleteEntry, setEntry } from './map-ref.ts';

export { NODE_KINDS } from '../../contract/nodes.ts';
export type NewNode = Params<'node.create'>;
export type CreatedNode = Result<'node.create'>;
export type DeletionReport = Result<'node.delete'>;
export type DeleteRequest = Omit<Params<'node.deletePreview'>, 'limit' | 'jobId'>;
export type NodeKind = NewNode['kind'];

export interface JobProgress {
  readonly done: number;
  readonly total: number | null;
}

/** A delete preview stops at this many znodes, and a truncated preview cannot be confirmed. */
export const DELETE_NODES_MAX = 100_000;

/**
 * The store for creating, renaming and deleting znodes. It tracks the progress of each operation by a job ID that the
 * caller supplies.
 */
export const useNodeJobsStore = defineStore('nodeJobs', () => {
  const progress = shallowRef<ReadonlyMap<string, JobProgress>>(new Map());
  const running = new Set<string>();
  let count = 0;

  backend().on('node.progress', ({ jobId, done, total }) => {
    if (running.has(jobId)) setEntry(progress, jobId, { done, total });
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
      deleteEntry(progress, jobId);
    }
  }

  /** @throws ApiError if the znode cannot be created. */
  const create = (node: NewNode): Promise<CreatedNode> => backend().call('node.create', node);

  /**
   * Returns a znode's stat, or null if the znode does not exist or the call fails. Errors are ignored because the stat
   * only feeds a hint in a form.
   */
  async function statOf(connectionId: string, path: string): Promise<Stat | null> {
    try {
      return (await backend().call('node.stat', { connectionId, path }))?.stat ?? null;
    } catch {
      return null;
    }
  }

  /**
   * Lists what a deletion would remove.
   *
   * @throws ApiError if the call fails.
   */
  function preview(request: DeleteRequest, jobId: string, signal: AbortSignal): Promise<DeletePreview> {
    const params = { ...request, limit: DELETE_NODES_MAX, jobId };
    return run(jobId, () => backend().call('node.deletePreview', params, { signal }));
  }

  /**
   * Deletes the znodes of a preview. If it is cancelled, it resolves with a report of the work done so far, provided
   * that the host has one.
   *
   * @throws ApiError if the call fails.
   */
  function remove(
    connectionId: string,
    path: string,
    token: string,
    jobId: string,
    signal: AbortSignal,
  ): Promise<DeletionReport> {
    return run(jobId, () => backend().call('node.delete', { connectionId, path, token, jobId }, { signal }));
  }

  /**
   * Lists what renaming a znode would move along with it.
   *
   * @throws ApiError if the call fails.
   */
  const renamePreview = (connectionId: string, path: string, signal: AbortSignal): Promise<RenamePreview> =>
    backend().call('node.renamePreview', { connectionId, path }, { signal });

  /**
   * Renames a znode.
   *
   * @param to The full new path.
   * @throws ApiError if the call fails.
   */
  const rename = async (connectionId: string, path: string, to: string): Promise<void> =>
    void (await backend().call('node.rename', { connectionId, path, to }));

  return { progress, newJobId, create, statOf, preview, remove, renamePreview, rename };
});
