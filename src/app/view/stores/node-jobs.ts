/** Work on nodes that is not an edit of one: creating, and deleting a subtree by its preview. */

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

/** A preview of more nodes than this is cut, and nothing is offered for deletion. */
export const DELETE_NODES_MAX = 100_000;

/** How far running jobs are, by the id that their caller chose. */
export const useNodeJobsStore = defineStore('nodeJobs', () => {
  const progress = shallowRef<ReadonlyMap<string, JobProgress>>(new Map());
  const running = new Set<string>();
  let count = 0;

  backend().on('node.progress', ({ jobId, done, total }) => {
    if (running.has(jobId)) setEntry(progress, jobId, { done, total });
  });

  /** An id for a job, told to the caller before the job begins so that its progress can be shown. */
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

  /** @throws ApiError */
  const create = (node: NewNode): Promise<CreatedNode> => backend().call('node.create', node);

  /** A node's Stat, or null when it is not there or cannot be had: for a hint beside a form, where a failure is no news. */
  async function statOf(connectionId: string, path: string): Promise<Stat | null> {
    try {
      return (await backend().call('node.stat', { connectionId, path }))?.stat ?? null;
    } catch {
      return null;
    }
  }

  /** Plans a deletion. @throws ApiError */
  function preview(request: DeleteRequest, jobId: string, signal: AbortSignal): Promise<DeletePreview> {
    const params = { ...request, limit: DELETE_NODES_MAX, jobId };
    return run(jobId, () => backend().call('node.deletePreview', params, { signal }));
  }

  /** Deletes what a preview showed. When cancelled it resolves with what was done until then, where the app can tell. @throws ApiError */
  function remove(
    connectionId: string,
    path: string,
    token: string,
    jobId: string,
    signal: AbortSignal,
  ): Promise<DeletionReport> {
    return run(jobId, () => backend().call('node.delete', { connectionId, path, token, jobId }, { signal }));
  }

  /** What goes along with a node that is renamed. @throws ApiError */
  const renamePreview = (connectionId: string, path: string, signal: AbortSignal): Promise<RenamePreview> =>
    backend().call('node.renamePreview', { connectionId, path }, { signal });

  /** @param to the whole new path @throws ApiError */
  const rename = async (connectionId: string, path: string, to: string): Promise<void> =>
    void (await backend().call('node.rename', { connectionId, path, to }));

  return { progress, newJobId, create, statOf, preview, remove, renamePreview, rename };
});
