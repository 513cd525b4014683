/**
 * Turns steps into ordered requests. Parents are created before their children. Deletions, and ACLs that would lock the
 * session out, wait until the znode's subtree is done. Before a znode is changed, its old state and the intent to write
 * are saved to disk.
 */

import type { UsageError } from '../../model/errors.ts';
import { toAbsolutePath } from '../../model/relative-path.ts';
import type { ZnodeBeforeImage } from '../api.ts';
import { createWriteIntent, type JobCheckpoint, type JobWriteIntent } from '../job-log.ts';
import type { NodeRecord } from '../record.ts';
import { isSkippedEntry } from '../source.ts';
import type { LedgerWrite } from '../write-ledger.ts';
import { findCounterBlockedByAcl, findDefaultCounterBlockedByAcl, hasTemporaryAcl } from './acl-rules.ts';
import {
  createBeforeImages,
  createNewZnodeJournalEntry,
  createRetryBeforeImages,
  getZnodeVersionKey,
} from './before-images.ts';
import {
  explainKeptParent,
  restoreDeferredWrites,
  toCheckpointState,
  type DeferredStack,
  type DeferredWrite,
} from './deferred-actions.ts';
import { ACL_REPAIR_DECISION, createReportOnlyStep, toNodeWriteReport, toUnwrittenResult } from './node-reports.ts';
import { ANY_VERSION, type NodeWriteOperation } from './perform-write.ts';
import {
  blocksWritesToChildren,
  planNodeUpdate,
  predictRecordAfterUpdate,
  toCreateOperation,
  toUpdateOperation,
} from './plan-change.ts';
import type { StepBatch } from './plan-steps.ts';
import type { WritePlanStep, WriteStep, ZnodeRereadResult } from './plan.ts';
import type { WritePlannerOptions } from './planner-options.ts';
import { toUnreadableNodeRecord } from './recheck.ts';
import {
  isCreate,
  isRemoval,
  isReported,
  isUpdate,
  type CreateStep,
  type RemovalStep,
  type UpdateStep,
  type ZnodeStep,
} from './step.ts';
import { createWriteStep } from './write-step.ts';

const CHECKPOINT_INTERVAL_NODES = 500;

interface Batch {
  readonly steps: WritePlanStep[];
  readonly images: ZnodeBeforeImage[];
  readonly touches: JobWriteIntent[];
}

const listCountedWrites = (steps: readonly WritePlanStep[]): LedgerWrite[] =>
  steps.flatMap((step) => (step.kind === 'write' && !step.second ? [[step.act.kind, step.relative] as const] : []));

export class TransferWritePlanner {
  readonly #options: WritePlannerOptions;
  readonly #stack: DeferredStack<DeferredWrite>;
  #sinceCheckpoint = 0;
  /** The error that ended the job under the conflict policy `stop`. Null otherwise. */
  stopped: UsageError | null = null;

  constructor(options: WritePlannerOptions, checkpoint: JobCheckpoint | null) {
    this.#options = options;
    this.#stack = restoreDeferredWrites(checkpoint?.postponed ?? [], checkpoint?.at ?? null);
  }

  /** Yields the requests in batches. The data for undo and resume is saved to disk before each batch is yielded. */
  async *order(batches: AsyncIterable<StepBatch>): AsyncGenerator<readonly WritePlanStep[]> {
    for await (const { steps, isLast, conflict } of batches) {
      const out: Batch = { steps: [], images: [], touches: [] };
      this.stopped = conflict;
      for (const step of steps) this.#add(out, step);

      if (conflict !== null) this.#finishTemporaryAcls(out);
      else if (isLast) for (const waiting of this.#stack.takeAll()) this.#finish(out, waiting);

      this.#options.log.recordPlannedWrites(listCountedWrites(out.steps));
      await this.#save(out.images, out.touches);
      yield out.steps;
    }
  }

  /** Saves new before-images and write intents for znodes that changed before their write is retried. */
  async saveRetryImages(
    checks: readonly { readonly step: WriteStep; readonly look: ZnodeRereadResult }[],
  ): Promise<void> {
    const images: ZnodeBeforeImage[] = [];
    const touches: JobWriteIntent[] = [];
    for (const { step, look } of checks) {
      if (look.act === null || look.now === null || step.imaged === getZnodeVersionKey(look.now)) continue;
      images.push(...createRetryBeforeImages(this.#options.tools, step, look.act, look.now));
      step.imaged = getZnodeVersionKey(look.now);
      touches.push(createWriteIntent(step.relative, look.now));
    }
    await this.#save(images, touches);
  }

  async #save(images: readonly ZnodeBeforeImage[], touches: readonly JobWriteIntent[]): Promise<void> {
    const { before, log } = this.#options;
    await Promise.all([images.length > 0 ? before?.save(images) : undefined, log.recordIntents(touches)]);
  }

  #add(out: Batch, step: ZnodeStep): void {
    for (const waiting of this.#stack.advanceTo(step)) this.#finish(out, waiting);

    if (isCreate(step)) this.#create(out, step);
    else if (isUpdate(step)) this.#update(out, step);
    else if (isRemoval(step)) this.#remove(out, step);
    else if (isReported(step)) out.steps.push(toUnwrittenResult(step));

    if (step.reason !== ACL_REPAIR_DECISION.reason) this.#addCheckpoint(out, step);
  }

  /** A checkpoint is never inside a skipped subtree, because a resumed job would not skip the rest of that subtree. */
  #addCheckpoint(out: Batch, { path, blocks, stops }: ZnodeStep): void {
    if (++this.#sinceCheckpoint < CHECKPOINT_INTERVAL_NODES || blocks || stops) return;

    this.#sinceCheckpoint = 0;
    out.steps.push({ kind: 'mark', at: path, postponed: toCheckpointState(this.#stack) });
  }

  /** A temporary ACL is replaced once the subtree is done. */
  #create(out: Batch, step: CreateStep): void {
    const { root, before, tools } = this.#options;
    const { path: relative, findings } = step;
    const { acl, temporary, counter } = step.newAcl;
    const act = toCreateOperation(step);
    const note = toNodeWriteReport(step);
    if (before?.isArchive === true)
      out.images.push(createNewZnodeJournalEntry(tools, toAbsolutePath(root, relative), act.want, null));

    if (temporary !== null) {
      out.touches.push(createWriteIntent(relative, null));
      const setFinalAcl = { relative, act: 'setAcl', version: 0, acl, counter } as const;
      this.#stack.push({ ...setFinalAcl, before: null, note, second: true, blocked: false });
    }

    const order = temporary === null ? {} : { leads: true, finalAcl: { value: acl, aversion: 0 } };
    const role = { ...order, findings, free: this.#stack.isEmpty };
    out.steps.push(createWriteStep(this.#options, relative, act, note, null, role));
  }

  #update(out: Batch, step: UpdateStep): void {
    const { path: relative, target: now, findings } = step;
    const whole = toUpdateOperation(step);
    const note = toNodeWriteReport(step);
    const counter = this.#findBlockedCounter(step, whole.acl?.value ?? null);
    const postponesAcl = counter !== undefined || this.#mustWaitForChildren(step, whole.acl?.value ?? null);
    const { first, postponed } = planNodeUpdate(whole, now.acl, postponesAcl, this.#options.session);
    const finalAcl = first?.acl != null && postponed !== null ? postponed : undefined;

    out.images.push(...this.#imagesFor(relative, whole, now));
    out.touches.push({ ...createWriteIntent(relative, now), ...(finalAcl !== undefined && { interim: true }) });
    if (postponed !== null) {
      this.#stack.push({
        relative,
        act: 'setAcl',
        version: postponed.aversion,
        acl: postponed.value,
        before: predictRecordAfterUpdate(now, first),
        note,
        second: first !== null,
        counter,
        blocked: false,
      });
    }

    const role = { leads: postponed !== null, finalAcl, findings };
    if (first !== null) out.steps.push(createWriteStep(this.#options, relative, first, note, now, role));
  }

  #mustWaitForChildren({ target, hasChildren }: UpdateStep, acl: NodeRecord['acl']): boolean {
    const { strategy, session } = this.#options;
    return strategy.childrenFirst || (acl !== null && hasChildren && blocksWritesToChildren(target.acl, acl, session));
  }

  /** Returns the sequence counter that the znode must reach before it gets the ACL. */
  #findBlockedCounter({ want, target, hasChildren }: UpdateStep, acl: NodeRecord['acl']): number | undefined {
    const options = this.#options;
    const endsTemporaryAcl = acl !== null && hasTemporaryAcl(target, acl, options.session);
    return (
      findCounterBlockedByAcl(options, want, acl, hasChildren) ??
      (endsTemporaryAcl ? findDefaultCounterBlockedByAcl(options, want, acl, hasChildren) : undefined)
    );
  }

  #remove(out: Batch, step: RemovalStep): void {
    const { path: relative, target } = step;
    const now = isSkippedEntry(target) ? toUnreadableNodeRecord(target) : target;
    const version = now.stat?.version ?? ANY_VERSION;

    out.images.push(...this.#imagesFor(relative, { kind: 'remove', version }, now));
    this.#stack.push({
      relative,
      act: 'remove',
      version,
      acl: null,
      before: { ...now, data: null },
      note: toNodeWriteReport(step),
      second: false,
      blocked: false,
    });
  }

  #finishTemporaryAcls(out: Batch): void {
    for (const waiting of this.#stack.takeAll()) {
      // The counter must not be advanced while children are missing.
      if (waiting.second || waiting.note.reason === ACL_REPAIR_DECISION.reason)
        this.#finish(out, { ...waiting, counter: undefined });
    }
  }

  /** Plans the deferred write of a znode whose subtree is finished. */
  #finish(out: Batch, waiting: DeferredWrite): void {
    const { relative, note, before, second, counter } = waiting;
    if (waiting.act === 'setAcl') {
      if (waiting.acl === null) return;

      const act = { kind: 'change', data: null, acl: { value: waiting.acl, aversion: waiting.version } } as const;
      out.steps.push(createWriteStep(this.#options, relative, act, note, before, { second, counter }));
      return;
    }

    const kept = explainKeptParent(waiting);
    if (kept !== null) {
      out.steps.push(createReportOnlyStep(relative, { ...note, action: 'leave', ...kept }, !waiting.blocked, false));
      return;
    }

    // A checkpoint has no ACL, so the user can correct one before resuming. The copy of a move would not get it.
    const aversion = before?.acl || this.#options.isMoveSource ? before?.stat?.aversion : undefined;
    const act: NodeWriteOperation = { kind: 'remove', version: waiting.version, aversion };
    out.steps.push(createWriteStep(this.#options, relative, act, note, before));
  }

  #imagesFor(relative: string, act: NodeWriteOperation, now: NodeRecord): ZnodeBeforeImage[] {
    const { before, tools, root } = this.#options;
    return before === null ? [] : createBeforeImages(tools, toAbsolutePath(root, relative), act, now);
  }
}
