/** Turns pairs of a source and a target znode into steps. It writes nothing, so a dry run and a job get the same steps. */

import { toAbsolutePath, isInRelativeSubtree } from '../../model/relative-path.ts';
import type { UsageError } from '../../model/errors.ts';
import { NO_FINDINGS } from '../findings.ts';
import { isSkippedEntry, type ZnodeRecordOrSkippedEntry } from '../source.ts';
import type { ZnodeEntryPair, ZnodePairStream } from '../walk/pairs.ts';
import { hasTemporaryAcl, inheritsAcl } from './acl-rules.ts';
import { findAclWarnings } from './acl-warnings.ts';
import { createConflictError } from './decide.ts';
import { ACL_REPAIR_DECISION } from './node-reports.ts';
import { computeWriteRequestBytes, type NodeWriteOperation } from './perform-write.ts';
import { toCreateOperation, toUpdateOperation } from './plan-change.ts';
import type { StepPlannerOptions } from './planner-options.ts';
import { toRecordWithAssumedData, toUnreadableNodeRecord } from './recheck.ts';
import {
  addWarnings,
  applyRules,
  ignoreZnode,
  isCreate,
  isRemoval,
  isUpdate,
  refuseWrite,
  skipZnode,
  toStep,
  type CreateStep,
  type PairedZnode,
  type RemovalStep,
  type UpdateStep,
  type ZnodeStep,
} from './step.ts';

export interface StepBatch {
  /** Each pair has a step, in traversal order. The repair of a temporary ACL is another step before it. */
  readonly steps: readonly ZnodeStep[];
  readonly isLast: boolean;
  /** Set if the last step ends the job under the conflict policy `stop`. */
  readonly conflict: UsageError | null;
}

export async function* planSteps(pairs: ZnodePairStream, options: StepPlannerOptions): AsyncGenerator<StepBatch> {
  const { strategy, ancestors, widening } = options;
  const planner = new StepPlanner(options);
  // Only the next pair shows whether a znode has children.
  let last: ZnodeEntryPair | null = null;

  for await (const batch of pairs) {
    if (!strategy.childrenFirst) await ancestors.prepare(last === null ? batch : [last, ...batch]);
    await widening?.prepare(batch, ancestors);

    for (const pair of batch) {
      if (last !== null) planner.add(last, isInRelativeSubtree(pair.path, last.path));
      if (planner.hasConflict) return yield planner.takeBatch(true);
      last = pair;
    }
    yield planner.takeBatch(false);
  }

  if (last !== null) planner.add(last, false);
  yield planner.takeBatch(true);
}

class StepPlanner {
  readonly #options: StepPlannerOptions;
  readonly #steps: ZnodeStep[] = [];
  #skippedSubtree: string | null = null;
  #conflict: UsageError | null = null;

  constructor(options: StepPlannerOptions) {
    this.#options = options;
  }

  get hasConflict(): boolean {
    return this.#conflict !== null;
  }

  takeBatch(isLast: boolean): StepBatch {
    return { steps: this.#steps.splice(0), isLast, conflict: this.#conflict };
  }

  add(pair: ZnodeEntryPair, hasChildren: boolean): void {
    const { ancestors, root } = this.#options;
    const { path, a: source, findings = NO_FINDINGS } = pair;
    ancestors.visit(pair);

    const target = this.#assumeOwn(pair);
    const parentAcls = target === null ? ancestors.findParent(path) : null;
    const znode = { path, source, target, findings, hasChildren, parentAcls, isOwnChange: false };
    if (this.#skippedSubtree !== null && isInRelativeSubtree(path, this.#skippedSubtree))
      return void this.#steps.push(skipZnode(znode, 'below', null, true));

    const step = this.#complete(this.#repairTemporaryAcl(this.#judge(znode)));
    this.#steps.push(step);
    this.#skippedSubtree = step.blocks ? path : null;
    if (step.stops) this.#conflict = createConflictError(toAbsolutePath(root, path), step.differences);
  }

  /** Returns the target znode. If this job created it and it is unreadable, the source's data is assumed. */
  #assumeOwn({ path, a, b }: ZnodeEntryPair): ZnodeRecordOrSkippedEntry | null {
    if (a === null || isSkippedEntry(a) || b === null || !isSkippedEntry(b)) return b;
    const assumed = toRecordWithAssumedData(b, a.data);
    return assumed !== null && this.#options.log.isOwnChange(path, assumed, a) ? assumed : b;
  }

  #judge(znode: PairedZnode): ZnodeStep {
    return applyRules(this.#options.strategy.decide(znode), this.#options.rules);
  }

  /**
   * Always replaces a temporary ACL that an interrupted job has left. The conflict policy applies only to the data.
   *
   * @returns The step that remains.
   */
  #repairTemporaryAcl(step: ZnodeStep): ZnodeStep {
    const { acls, session } = this.#options;
    const { want, target } = step;
    if (step.action === 'change' || want === null || target === null) return step;

    const now = isSkippedEntry(target) ? toUnreadableNodeRecord(target) : target;
    const carried = want.aclMasked || inheritsAcl(want, acls) ? null : want.acl;
    if (carried === null || !hasTemporaryAcl(now, carried, session)) return step;

    this.#steps.push(this.#complete(toStep({ ...step, target: now }, ACL_REPAIR_DECISION, want)));
    const rest = this.#judge({ ...step, target: isSkippedEntry(target) ? target : { ...now, acl: carried } });
    return rest.action === 'same' ? ignoreZnode(step) : { ...rest, target, want };
  }

  /** Makes the checks that every job needs, and notes the ACL that the znode's children will find. */
  #complete(step: ZnodeStep): ZnodeStep {
    if (isCreate(step)) return this.#completeCreate(step);
    if (isUpdate(step)) return this.#completeUpdate(step);
    return isRemoval(step) ? this.#completeRemoval(step) : step;
  }

  #completeCreate(step: CreateStep): ZnodeStep {
    const refused = this.#refuseIfTooBig(step, toCreateOperation(step));
    if (refused === null) this.#options.ancestors.set(step.path, step.newAcl.acl);
    return refused ?? step;
  }

  #completeUpdate(step: UpdateStep): ZnodeStep {
    const { strategy, session, ancestors } = this.#options;
    const operation = toUpdateOperation(step);
    const acl = strategy.childrenFirst ? undefined : operation.acl?.value;
    const warned = acl ? addWarnings(step, ...findAclWarnings(step.target.acl, acl, session)) : step;

    const refused = this.#refuseIfTooBig(warned, operation);
    if (refused === null && acl) ancestors.set(step.path, acl, step.target.acl);
    return refused ?? warned;
  }

  #completeRemoval(step: RemovalStep): ZnodeStep {
    const { path, target, warnings } = step;
    if (toAbsolutePath(this.#options.root, path) === '/')
      return refuseWrite(step, 'leave', { reason: 'system', message: 'the root znode cannot be deleted' });

    const isLost = isSkippedEntry(target) || (target.aclMasked && warnings?.includes('hiddenAcl') !== true);
    return isLost ? addWarnings(step, 'notUndoable') : step;
  }

  #refuseIfTooBig(step: ZnodeStep, operation: NodeWriteOperation): ZnodeStep | null {
    const { client, root, juteMaxBuffer } = this.#options;
    const bytes = computeWriteRequestBytes(`${client.chroot}${toAbsolutePath(root, step.path)}`, operation);
    if (bytes <= juteMaxBuffer) return null;

    const message = `the request (${bytes} bytes) exceeds the target's jute.maxbuffer of ${juteMaxBuffer} bytes`;
    return refuseWrite(step, 'fail', { reason: 'tooBig', message });
  }
}
