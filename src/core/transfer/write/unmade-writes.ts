/**
 * A job saves znodes ahead of its writes. This tells the undo record which of those writes were not made, because the
 * server refused them, or the job skipped them or ended early.
 */

import { toAbsolutePath } from '../../model/relative-path.ts';
import { getParentPath } from '../../model/znode-path.ts';
import type { UndoBeforeImageStore, ZnodeBeforeImage } from '../before-image-store.ts';
import type { JobCheckpoint } from '../job-log.ts';
import type { WritePipelineHooks } from './pipeline.ts';

export class UnmadeWriteTracker {
  /** The planner saves through this store. */
  readonly store: UndoBeforeImageStore;
  readonly #before: UndoBeforeImageStore;
  readonly #root: string;
  readonly #unmade = new Map<string, ZnodeBeforeImage['action']>();
  readonly #refusedAcls = new Set<string>();
  /** The unmade deletions whose znode has lost a child to this job. */
  readonly #emptiedParents = new Set<string>();
  #checkpointPath: string | null = null;

  constructor(before: UndoBeforeImageStore, root: string, from: JobCheckpoint | null) {
    this.#before = before;
    this.#root = root;
    this.#noteCheckpoint(from?.at ?? null);
    this.store = {
      ...(before.isArchive && { isArchive: true }),
      save: (images) => {
        for (const { path, action } of images)
          if (action === 'delete' || action === 'setData') this.#unmade.set(path, action);
        return before.save(images);
      },
    };
  }

  observe(hooks: WritePipelineHooks): WritePipelineHooks {
    return {
      ...hooks,
      onFinalOutcome: (step, outcome, maybeApplied) => {
        hooks.onFinalOutcome(step, outcome, maybeApplied);
        if (maybeApplied || outcome.kind === 'done' || outcome.kind === 'ends') this.#noteWrite(step.path);
        // If only the final ACL is refused, the undo must still replace the temporary one.
        else if (outcome.kind === 'refused' && step.act.kind === 'change' && step.act.acl !== null && !step.second)
          this.#refusedAcls.add(step.path);
      },
      onCheckpoint: (step) => {
        hooks.onCheckpoint(step);
        this.#noteCheckpoint(step.at);
      },
    };
  }

  /**
   * Call this when no write is in flight. A job that ends early keeps the parents that it was emptying. A resumed run
   * writes those of its checkpoint without saving them again, and the undo needs the others for their children.
   */
  discardUnmade(isComplete: boolean): void {
    if (!isComplete) {
      for (const path of this.#emptiedParents) this.#keepWithAncestors(path);
      this.#keepWithAncestors(this.#checkpointPath);
    }
    for (const [path, action] of this.#unmade) this.#before.discard?.(path, action);
    for (const path of this.#refusedAcls) this.#before.discard?.(path, 'setAcl');
  }

  #noteWrite(path: string): void {
    const parent = this.#unmade.get(path) === 'delete' ? getParentPath(path) : null;
    this.#unmade.delete(path);
    this.#emptiedParents.delete(path);
    if (parent !== null && this.#unmade.has(parent)) this.#emptiedParents.add(parent);
  }

  #noteCheckpoint(at: string | null): void {
    this.#checkpointPath = at === null ? null : toAbsolutePath(this.#root, at);
  }

  #keepWithAncestors(deepest: string | null): void {
    for (let path = deepest; path !== null; path = getParentPath(path)) {
      if (this.#unmade.get(path) === 'delete') this.#unmade.delete(path);
      this.#refusedAcls.delete(path);
    }
  }
}
