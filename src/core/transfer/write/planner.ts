/**
 * Turns pairs of source and target znodes into ordered write steps. Parents are created before their children.
 * Deletions, and ACLs that would lock the session out, wait until the znode's subtree is done. Before a znode is
 * changed, its old state and the intent to write are saved to disk.
 */

import { expandAuthSchemeAclEntries } from '../../model/acl-change.ts';
import { OPEN_ACL } from '../../model/acl.ts';
import type { UsageError } from '../../model/errors.ts';
import { getPublicPerms } from '../../model/public-access.ts';
import { getSkipRule } from '../../model/skip-reasons.ts';
import type { ZnodeBeforeImage } from '../api.ts';
import { createWriteIntent, type DeferredNodeAction, type JobWriteIntent } from '../job-log.ts';
import { toAbsolutePath, isInRelativeSubtree } from '../../model/relative-path.ts';
import { isEphemeralKind, type NodeRecord } from '../record.ts';
import { asNodeRecord, isSkippedEntry, type ZnodeRecordOrSkippedEntry } from '../source.ts';
import type { ZnodeEntryPair } from '../walk/pairs.ts';
import {
  chooseInitialAcl,
  findCounterBlockedByAcl,
  findDefaultCounterBlockedByAcl,
  hasTemporaryAcl,
  type InitialAclPlan,
  type NodeWriteRefusal,
} from './acl-rules.ts';
import { findAclWarnings } from './acl-warnings.ts';
import {
  createBeforeImages,
  createNewZnodeJournalEntry,
  createRetryBeforeImages,
  getZnodeVersionKey,
} from './before-images.ts';
import { createConflictError, type NodeWriteDecision } from './decide.ts';
import {
  SUBSTITUTE_ACL_REPORT,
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

  #inheritsAcl(want: NodeRecord): boolean {
    return !this.#options.acls || want.implied === true || want.defaultAcl === true;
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
    const { path, a } = pair;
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
      this.#decide(out, { path, a, b: this.#assumeOwn(pair) }, hasChildren);
    }
    if (this.#options.dryRun) this.#countUncopied(pair, out.steps.slice(before));
    // Never checkpoint inside a skipped subtree, because a resumed job would not skip the rest of that subtree.
    if (++this.#sinceCheckpoint < CHECKPOINT_INTERVAL_NODES || this.stopped !== null || this.#skipBelow !== null)
      return;
    this.#sinceCheckpoint = 0;
    out.steps.push({ kind: 'mark', at: path, postponed: this.#stack.toCheckpointState() });
  }

  #decide(out: Batch, { path, a, b }: ZnodeEntryPair, hasChildren: boolean): void {
    const { strategy, root, acls, session } = this.#options;
    let choice = strategy.choose(path, a, b, false);
    if (choice === null) return;

    const { want } = choice;
    const now = b !== null && isSkippedEntry(b) ? toUnreadableNodeRecord(b) : b;
    const carried = acls && want !== null && !want.aclMasked && !this.#inheritsAcl(want) ? want.acl : null;
    const mayRepair = choice.decision.action !== 'change' && want !== null && now !== null && carried !== null;
    if (mayRepair && hasTemporaryAcl(now, carried, session)) {
      // An interrupted job left this temporary ACL, so always replace it. The conflict policy applies only to the data.
      this.#change(out, path, toNodeWriteReport(ACL_REPAIR_DECISION, want), want, now, hasChildren);
      choice = strategy.choose(path, a, b !== null && isSkippedEntry(b) ? b : { ...now, acl: carried }, false);
      if (choice === null || choice.decision.action === 'same') return;
    }

    const { decision } = choice;
    if (decision.stops) this.stopped = createConflictError(toAbsolutePath(root, path), decision.differences);
    if (decision.blocks) this.#skipBelow = path;
    this.#act(out, { path, a, b }, decision, want, hasChildren);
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

  #act(
    out: Batch,
    { path: relative, a, b }: ZnodeEntryPair,
    decision: NodeWriteDecision,
    want: NodeRecord | null,
    hasChildren: boolean,
  ): void {
    const now = asNodeRecord(b);
    const note = toNodeWriteReport(decision, want ?? now);
    const { action } = decision;
    if (action === 'remove' && b !== null) this.#remove(out, relative, note, b, asNodeRecord(a)?.write !== undefined);
    else if (action === 'create' && want !== null) this.#create(out, relative, note, want, hasChildren);
    else if (action === 'change' && want !== null && now !== null)
      this.#change(out, relative, note, want, now, hasChildren);
    else {
      if (action !== 'same') this.#stack.blockAll(note.reason);
      const isLeftOut = action === 'leave' && getSkipRule(note.reason).isByRule === true;
      out.steps.push(createReportOnlyStep(relative, note, isLeftOut, false));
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

  #create(out: Batch, relative: string, planned: NodeWriteReport, source: NodeRecord, hasChildren: boolean): void {
    const { ancestors, session, dryRun, strategy, widening, isForOtherLogin } = this.#options;
    widening?.checkCreate(relative, source, ancestors);

    const wanted = this.#chooseFinalAcl(relative, source);
    if ('reason' in wanted) return this.#fail(out, relative, { ...planned, action: 'fail', ...wanted });

    const counter =
      findCounterBlockedByAcl(this.#options, source, wanted.acl, hasChildren) ??
      findDefaultCounterBlockedByAcl(this.#options, source, wanted.acl, hasChildren);
    const grant =
      isForOtherLogin && wanted.acl !== null
        ? { acl: wanted.acl, final: null, masked: false }
        : chooseInitialAcl(wanted, hasChildren, session, counter !== undefined);
    if ('reason' in grant) return this.#fail(out, relative, { ...planned, action: 'fail', ...grant });

    const acl = grant.final ?? grant.acl;
    // Mark an inherited or substitute ACL as a default. If another client creates the znode first, its ACL then stays.
    const want: NodeRecord = this.#inheritsAcl(source) || grant.masked ? { ...source, acl, defaultAcl: true } : source;
    const act: NodeCreateOperation = { kind: 'create', want, acl: grant.acl };

    const report = this.#addAclWarnings(relative, planned, source, grant);
    const note = strategy.reviewCreate?.(relative, report, want, acl, source) ?? report;
    if (note.action !== 'create') return this.#fail(out, relative, note);
    if (this.#isTooBig(out, relative, note, act)) return;

    ancestors.set(relative, acl);
    if (dryRun)
      out.steps.push(createReportOnlyStep(relative, grant.final ? excludeFromMulti(note) : note, false, false));
    else this.#addCreateSteps(out, relative, note, act, grant.final, counter);
  }

  /** Returns the ACL that a new znode should end up with: the open or stated ACL, an inherited one, or that of the source. */
  #chooseFinalAcl(relative: string, source: NodeRecord): Pick<NodeRecord, 'acl' | 'aclMasked'> | NodeWriteRefusal {
    const { acls, openAcl, newAcl, ancestors } = this.#options;
    if (openAcl || newAcl) return { acl: newAcl ?? OPEN_ACL, aclMasked: false };
    if (!this.#inheritsAcl(source)) return source;

    const limit = acls && source.defaultAcl !== true ? source.acl : null;
    const inherited = ancestors.inherit(relative, limit, this.#options.isForOtherLogin);
    return 'reason' in inherited ? inherited : { aclMasked: false, ...inherited };
  }

  /** Adds the warnings about the ACL of a new znode to its report. */
  #addAclWarnings(
    relative: string,
    planned: NodeWriteReport,
    source: NodeRecord,
    grant: InitialAclPlan,
  ): NodeWriteReport {
    const { openAcl, newAcl, ancestors, session } = this.#options;
    const acl = grant.final ?? grant.acl;
    const warnings = this.#options.isForOtherLogin ? [] : findAclWarnings(null, acl, session);

    // A substitute ACL has its own warning, so it counts only if the ACL of the source is wider too.
    const compared = grant.masked && source.acl !== null ? [acl, source.acl] : [acl];
    const isWiderThanParent = openAcl
      ? ancestors.getProtectedPerms(relative) !== 0
      : compared.every((each) => ancestors.isWiderThanParent(relative, expandAuthSchemeAclEntries(each, session)));
    if (isWiderThanParent) warnings.push('widerThanParent');
    if (newAcl && (getPublicPerms(newAcl) & ancestors.getProtectedPerms(relative)) !== 0) warnings.push('opensParent');

    return addReportWarnings(grant.masked ? { ...planned, ...SUBSTITUTE_ACL_REPORT } : planned, warnings);
  }

  /**
   * Plans the request that creates a znode.
   *
   * @param finalAcl Null if the znode is created with its final ACL. Otherwise it is set once the subtree is done.
   * @param counter The sequence counter that must be reached before `finalAcl` is set.
   */
  #addCreateSteps(
    out: Batch,
    relative: string,
    note: NodeWriteReport,
    act: NodeCreateOperation,
    finalAcl: InitialAclPlan['final'],
    counter: number | undefined,
  ): void {
    const { root, before, tools } = this.#options;
    if (before?.isArchive === true)
      out.images.push(createNewZnodeJournalEntry(tools, toAbsolutePath(root, relative), act.want, null));

    if (finalAcl !== null) {
      out.touches.push(createWriteIntent(relative, null));
      const setFinalAcl = { relative, act: 'setAcl', version: 0, acl: finalAcl, counter } as const;
      this.#stack.push({ ...setFinalAcl, before: null, note, second: true, blocked: false });
    }

    const role = finalAcl === null ? {} : { leads: true, finalAcl: { value: finalAcl, aversion: 0 } };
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

  #isTooBig(out: Batch, relative: string, note: NodeWriteReport, act: NodeWriteOperation): boolean {
    const { client, root, juteMaxBuffer } = this.#options;
    const bytes = computeWriteRequestBytes(`${client.chroot}${toAbsolutePath(root, relative)}`, act);
    if (bytes <= juteMaxBuffer) return false;
    const message = `the request (${bytes} bytes) exceeds the target's jute.maxbuffer of ${juteMaxBuffer} bytes`;
    this.#fail(out, relative, { ...note, action: 'fail', reason: 'tooBig', message });
    return true;
  }

  /** Reports a znode that is not written. If the znode does not exist, its descendants are skipped too. */
  #fail(out: Batch, relative: string, note: NodeWriteReport): void {
    this.#stack.blockAll();
    if (!note.exists) this.#skipBelow = relative;
    out.steps.push(createReportOnlyStep(relative, note, note.reason === 'aclNotStated', false));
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
