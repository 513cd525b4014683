/**
 * Has the job's strategy and rules judge each pair of a source and a target znode, and orders the resulting writes.
 * Parents are created before their children. Deletions, and ACLs that would lock the session out, wait until the
 * znode's subtree is done. Before a znode is changed, its old state and the intent to write are saved to disk.
 */

import { invariant } from '../../base/invariant.ts';
import type { UsageError } from '../../model/errors.ts';
import { getSkipRule } from '../../model/skip-reasons.ts';
import type { ZnodeBeforeImage } from '../api.ts';
import { createWriteIntent, type DeferredNodeAction, type JobWriteIntent } from '../job-log.ts';
import { toAbsolutePath, isInRelativeSubtree } from '../../model/relative-path.ts';
import { isEphemeralKind, type NodeRecord } from '../record.ts';
import { asNodeRecord, isSkippedEntry, type ZnodeRecordOrSkippedEntry } from '../source.ts';
import type { ZnodeEntryPair } from '../walk/pairs.ts';
import { findCounterBlockedByAcl, findDefaultCounterBlockedByAcl, hasTemporaryAcl, inheritsAcl } from './acl-rules.ts';
import { findAclWarnings } from './acl-warnings.ts';
import {
  createBeforeImages,
  createNewZnodeJournalEntry,
  createRetryBeforeImages,
  getZnodeVersionKey,
} from './before-images.ts';
import { createConflictError, type NodeWriteDecision } from './decide.ts';
import {
  toNodeWriteReport,
  createReportOnlyStep,
  ACL_REPAIR_DECISION,
  DEFAULT_SKIPPED_ZNODE_REPORT,
  addReportWarnings,
  excludeFromMulti,
} from './node-reports.ts';
import { blocksWritesToChildren, planNodeUpdate, predictRecordAfterUpdate } from './plan-change.ts';
import type { NodeUpdateOperation } from './plan-change.ts';
import type { ZnodeRereadResult, NodeWriteReport, WritePlanStep, WriteStep } from './plan.ts';
import type { WritePlannerOptions } from './planner-options.ts';
import { DeferredWriteStack, toBlockedRemovalReport, type DeferredWrite } from './deferred-actions.ts';
import { toRecordWithAssumedData, toUnreadableNodeRecord } from './recheck.ts';
import { ANY_VERSION, computeWriteRequestBytes, type NodeWriteOperation } from './perform-write.ts';
import {
  applyRules,
  ignoreZnode,
  isCreate,
  isReported,
  type CreateStep,
  type NewZnodeAcl,
  type PairedZnode,
  type ZnodeStep,
} from './step.ts';
import { createWriteStep } from './write-step.ts';

const CHECKPOINT_INTERVAL_NODES = 500;

/** The number of znodes that are not copied to the target, and the first such relative path. */
export interface UncopiedNodeSummary {
  nodes: number;
  first: string | null;
}

type NodeCreateOperation = Extract<NodeWriteOperation, { kind: 'create' }>;

interface Batch {
  readonly steps: WritePlanStep[];
  readonly images: ZnodeBeforeImage[];
  readonly touches: JobWriteIntent[];
}

export class TransferWritePlanner {
  readonly #options: WritePlannerOptions;
  readonly #stack: DeferredWriteStack;
  #sinceCheckpoint = 0;
  #skipBelow: string | null = null;
  /** The error that ended the job under the conflict policy `stop`, also in a dry run. Null otherwise. */
  stopped: UsageError | null = null;
  /** In a dry run, the source znodes that would be missing or different at the target. */
  readonly missing: UncopiedNodeSummary = { nodes: 0, first: null };

  /** `postponed` (the deferred actions) and `at` (the position) resume a job from its checkpoint. */
  constructor(options: WritePlannerOptions, postponed: readonly DeferredNodeAction[], at: string | null) {
    this.#options = options;
    this.#stack = DeferredWriteStack.restore(postponed, at);
  }

  /** Yields the steps in batches. The data for undo and resume is saved to disk before each batch is yielded. */
  async *steps(pairs: AsyncIterable<readonly ZnodeEntryPair[]>): AsyncGenerator<readonly WritePlanStep[]> {
    let last: ZnodeEntryPair | null = null;
    for await (const batch of pairs) {
      const out: Batch = { steps: [], images: [], touches: [] };
      if (this.#tracksParents) await this.#options.ancestors.prepare(last === null ? batch : [last, ...batch]);
      await this.#options.widening?.prepare(batch, this.#options.ancestors);
      for (const pair of batch) {
        if (last !== null) this.#plan(out, last, pair);
        last = pair;
        if (this.stopped !== null) break;
      }
      if (this.stopped !== null) this.#finishTemporaryAcls(out);
      yield await this.#commit(out);
      if (this.stopped !== null) return;
    }
    const out: Batch = { steps: [], images: [], touches: [] };
    if (last !== null) this.#plan(out, last, null);
    if (this.stopped === null) this.#pop(out, null);
    else this.#finishTemporaryAcls(out);
    yield await this.#commit(out);
  }

  #finishTemporaryAcls(out: Batch): void {
    for (const waiting of this.#stack.takeAll()) {
      // The counter must not be advanced while children are missing.
      if (waiting.second || waiting.note.reason === ACL_REPAIR_DECISION.reason)
        this.#finish(out, { ...waiting, counter: undefined });
    }
  }

  get #tracksParents(): boolean {
    return !this.#options.strategy.childrenFirst;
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

  async #commit({ steps, images, touches }: Batch): Promise<readonly WritePlanStep[]> {
    await this.#save(images, touches);
    return steps;
  }

  async #save(images: readonly ZnodeBeforeImage[], touches: readonly JobWriteIntent[]): Promise<void> {
    const { before, log } = this.#options;
    await Promise.all([images.length > 0 ? before?.save(images) : undefined, log.recordIntents(touches)]);
  }

  #plan(out: Batch, pair: ZnodeEntryPair, next: ZnodeEntryPair | null): void {
    const { path } = pair;
    this.#pop(out, path);
    if (pair.b !== null) this.#stack.visit(path);
    this.#options.ancestors.visit(pair);
    const before = out.steps.length;
    if (this.#skipBelow !== null && isInRelativeSubtree(path, this.#skipBelow)) {
      out.steps.push(createReportOnlyStep(path, { ...DEFAULT_SKIPPED_ZNODE_REPORT, reason: 'below' }, true, true));
      this.#stack.blockAll();
    } else {
      this.#skipBelow = null;
      const hasChildren = next !== null && isInRelativeSubtree(next.path, path);
      const target = this.#assumeOwn(pair);
      const parentAcls = target === null ? this.#options.ancestors.findParent(path) : null;
      this.#decide(out, { path, source: pair.a, target, hasChildren, parentAcls, isOwnChange: false });
    }
    if (this.#options.dryRun) this.#countUncopied(pair, out.steps.slice(before));
    // Never checkpoint inside a skipped subtree, because a resumed job would not skip the rest of that subtree.
    if (++this.#sinceCheckpoint < CHECKPOINT_INTERVAL_NODES || this.stopped !== null || this.#skipBelow !== null)
      return;
    this.#sinceCheckpoint = 0;
    out.steps.push({ kind: 'mark', at: path, postponed: this.#stack.toCheckpointState() });
  }

  #decide(out: Batch, znode: PairedZnode): void {
    const step = this.#repairTemporaryAcl(out, this.#judge(znode));
    if (!isReported(step)) return;

    if (step.stops) this.stopped = createConflictError(toAbsolutePath(this.#options.root, step.path), step.differences);
    if (step.blocks) this.#skipBelow = step.path;
    this.#act(out, step);
  }

  #judge(znode: PairedZnode): ZnodeStep {
    return applyRules(this.#options.strategy.decide(znode), this.#options.rules);
  }

  /**
   * Always replaces a temporary ACL that an interrupted job has left. The conflict policy applies only to the data.
   *
   * @returns The step that remains.
   */
  #repairTemporaryAcl(out: Batch, step: ZnodeStep): ZnodeStep {
    const { acls, session } = this.#options;
    const { path, want, target, hasChildren } = step;
    if (step.action === 'change' || want === null || target === null) return step;

    const now = isSkippedEntry(target) ? toUnreadableNodeRecord(target) : target;
    const carried = want.aclMasked || inheritsAcl(want, acls) ? null : want.acl;
    if (carried === null || !hasTemporaryAcl(now, carried, session)) return step;

    this.#change(out, path, toNodeWriteReport(ACL_REPAIR_DECISION, want), want, now, hasChildren);
    const rest = this.#judge({ ...step, target: isSkippedEntry(target) ? target : { ...now, acl: carried } });
    return rest.action === 'same' ? ignoreZnode(step) : { ...rest, target, want };
  }

  #countUncopied({ path, a }: ZnodeEntryPair, steps: readonly WritePlanStep[]): void {
    if (a === null || isSkippedEntry(a) || isEphemeralKind(a)) return;
    const stays = steps.some(
      (step) => step.kind === 'note' && (step.note.action === 'leave' || step.note.action === 'fail'),
    );
    if (!stays) return;
    this.missing.nodes++;
    this.missing.first ??= path;
  }

  /** Returns the target znode. If this job created it and it is unreadable, the source's data is assumed. */
  #assumeOwn({ path, a, b }: ZnodeEntryPair): ZnodeRecordOrSkippedEntry | null {
    if (a === null || isSkippedEntry(a) || b === null || !isSkippedEntry(b)) return b;
    const assumed = toRecordWithAssumedData(b, a.data);
    return assumed !== null && this.#options.log.isOwnChange(path, assumed, a) ? assumed : b;
  }

  #act(out: Batch, step: ZnodeStep & NodeWriteDecision): void {
    const { path, action, want, source, target } = step;
    const now = asNodeRecord(target);
    const note = toNodeWriteReport(step, want ?? now);
    if (action === 'remove' && target !== null)
      this.#remove(out, path, note, target, asNodeRecord(source)?.write !== undefined);
    else if (isCreate(step)) this.#create(out, note, step);
    else if (action === 'change' && want !== null && now !== null)
      this.#change(out, path, note, want, now, step.hasChildren);
    else {
      invariant(action !== 'create', 'a rule has left a create without an ACL');
      if (action !== 'same') this.#stack.blockAll(note.reason);
      const isLeftOut = action === 'leave' && getSkipRule(note.reason).isByRule === true;
      out.steps.push(createReportOnlyStep(path, note, isLeftOut, false));
    }
  }

  /** @param isFromArchive Whether an archive names the znode. The job then never lists its children. */
  #remove(
    out: Batch,
    relative: string,
    note: NodeWriteReport,
    b: ZnodeRecordOrSkippedEntry,
    isFromArchive: boolean,
  ): void {
    const now = isSkippedEntry(b) ? toUnreadableNodeRecord(b) : b;
    const version = now.stat?.version ?? ANY_VERSION;
    const act: NodeWriteOperation = { kind: 'remove', version };
    const path = toAbsolutePath(this.#options.root, relative);
    if (path === '/') {
      out.steps.push(
        createReportOnlyStep(
          relative,
          { ...note, action: 'leave', reason: 'system', message: 'the root znode cannot be deleted' },
          true,
          false,
        ),
      );
      return;
    }
    if (!this.#options.dryRun) out.images.push(...this.#imagesFor(path, act, now));
    const isLost = isSkippedEntry(b) || (now.aclMasked && note.warnings?.includes('hiddenAcl') !== true);
    const mayMissChildren = isFromArchive || this.#options.isSelection === true;
    this.#stack.push({
      relative,
      act: 'remove',
      version,
      acl: null,
      before: { ...now, data: null },
      second: false,
      blocked: false,
      unvisitedChildren: mayMissChildren && this.#options.dryRun ? now.stat?.numChildren : undefined,
      note: addReportWarnings(note, isLost ? ['notUndoable'] : []),
    });
  }

  #create(out: Batch, note: NodeWriteReport, { path, want: source, newAcl }: CreateStep): void {
    const { acl, temporary, isDefault } = newAcl;
    const want: NodeRecord = isDefault ? { ...source, acl, defaultAcl: true } : source;
    const act: NodeCreateOperation = { kind: 'create', want, acl: temporary ?? acl };
    if (this.#isTooBig(out, path, note, act)) return;

    this.#options.ancestors.set(path, acl);
    if (this.#options.dryRun)
      out.steps.push(createReportOnlyStep(path, temporary ? excludeFromMulti(note) : note, false, false));
    else this.#addCreateSteps(out, path, note, act, newAcl);
  }

  /** Plans the request that creates a znode. A temporary ACL is replaced once the subtree is done. */
  #addCreateSteps(
    out: Batch,
    relative: string,
    note: NodeWriteReport,
    act: NodeCreateOperation,
    { acl, temporary, counter }: NewZnodeAcl,
  ): void {
    const { root, before, tools } = this.#options;
    if (before?.isArchive === true)
      out.images.push(createNewZnodeJournalEntry(tools, toAbsolutePath(root, relative), act.want, null));

    if (temporary !== null) {
      out.touches.push(createWriteIntent(relative, null));
      const setFinalAcl = { relative, act: 'setAcl', version: 0, acl, counter } as const;
      this.#stack.push({ ...setFinalAcl, before: null, note, second: true, blocked: false });
    }

    const role = temporary === null ? {} : { leads: true, finalAcl: { value: acl, aversion: 0 } };
    out.steps.push(createWriteStep(this.#options, relative, act, note, null, { ...role, free: this.#stack.isEmpty }));
  }

  #change(
    out: Batch,
    relative: string,
    planned: NodeWriteReport,
    want: NodeRecord,
    now: NodeRecord,
    hasChildren: boolean,
  ): void {
    const { strategy, session, ancestors, dryRun, root } = this.#options;
    const path = toAbsolutePath(root, relative);
    const acl = planned.differences.includes('acl') ? want.acl : null;
    const whole: NodeUpdateOperation = {
      kind: 'change',
      data: planned.differences.includes('data') ? { value: want.data, version: now.stat?.version ?? 0 } : null,
      acl: acl === null ? null : { value: acl, aversion: now.stat?.aversion ?? 0 },
      previousAcl: now.acl,
    };
    const carriesAcl = acl !== null && !strategy.childrenFirst;

    const note = carriesAcl ? addReportWarnings(planned, findAclWarnings(now.acl, acl, session)) : planned;
    if (this.#isTooBig(out, relative, note, whole)) return;
    if (carriesAcl) ancestors.set(relative, acl, now.acl);

    if (dryRun) {
      const previousDataLength = now.data?.length ?? 0;
      out.steps.push(createReportOnlyStep(relative, { ...note, previousDataLength }, false, false));
      return;
    }

    const blocksChildren = carriesAcl && hasChildren && blocksWritesToChildren(now.acl, acl, session);
    const endsTemporaryAcl = acl !== null && hasTemporaryAcl(now, acl, session);
    const counter =
      findCounterBlockedByAcl(this.#options, want, acl, hasChildren) ??
      (endsTemporaryAcl ? findDefaultCounterBlockedByAcl(this.#options, want, acl, hasChildren) : undefined);
    const postponesAcl = strategy.childrenFirst || blocksChildren || counter !== undefined;
    const { first, postponed } = planNodeUpdate(whole, now.acl, postponesAcl, session);
    const finalAcl = first?.acl != null && postponed !== null ? postponed : undefined;

    out.images.push(...this.#imagesFor(path, whole, now));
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

    if (first === null) return;
    out.steps.push(createWriteStep(this.#options, relative, first, note, now, { leads: postponed !== null, finalAcl }));
  }

  /** Fails a write that the server would not accept, and skips the descendants of a znode that stays missing. */
  #isTooBig(out: Batch, relative: string, note: NodeWriteReport, act: NodeWriteOperation): boolean {
    const { client, root, juteMaxBuffer } = this.#options;
    const bytes = computeWriteRequestBytes(`${client.chroot}${toAbsolutePath(root, relative)}`, act);
    if (bytes <= juteMaxBuffer) return false;
    const message = `the request (${bytes} bytes) exceeds the target's jute.maxbuffer of ${juteMaxBuffer} bytes`;
    out.steps.push(
      createReportOnlyStep(relative, { ...note, action: 'fail', reason: 'tooBig', message }, false, false),
    );
    this.#stack.blockAll();
    if (act.kind === 'create') this.#skipBelow = relative;
    return true;
  }

  /** Plans the deferred actions of znodes whose subtrees are finished. `path` is null when the traversal ends. */
  #pop(out: Batch, path: string | null): void {
    for (const waiting of this.#stack.popCompleted(path)) this.#finish(out, waiting);
  }

  #finish(out: Batch, waiting: DeferredWrite): void {
    const { relative, note, before, second, counter } = waiting;
    if (waiting.act === 'setAcl') {
      if (waiting.acl === null) return;
      const act: NodeWriteOperation = {
        kind: 'change',
        data: null,
        acl: { value: waiting.acl, aversion: waiting.version },
      };
      out.steps.push(createWriteStep(this.#options, relative, act, note, before, { second, counter }));
      return;
    }
    if (waiting.blocked || waiting.hasExcluded) {
      out.steps.push(createReportOnlyStep(relative, toBlockedRemovalReport(waiting), !waiting.blocked, false));
    } else if (this.#options.dryRun) out.steps.push(createReportOnlyStep(relative, note, false, false));
    else {
      // A checkpoint has no ACL, so the user can correct one before resuming. The copy of a move would not get it.
      const aversion = before?.acl || this.#options.isMoveSource ? before?.stat?.aversion : undefined;
      const act: NodeWriteOperation = { kind: 'remove', version: waiting.version, aversion };
      out.steps.push(createWriteStep(this.#options, relative, act, note, before));
    }
  }

  #imagesFor(path: string, act: NodeWriteOperation, now: NodeRecord): ZnodeBeforeImage[] {
    return this.#options.before === null ? [] : createBeforeImages(this.#options.tools, path, act, now);
  }
}
