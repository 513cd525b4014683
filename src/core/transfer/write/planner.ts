/**
 * Turns znode pairs into ordered write steps. Parents are created before their children. Removals, and ACLs that would
 * lock the session out, wait until the subtree is complete, so only ancestors of the current znode are ever deferred. A
 * znode is changed only after its before-image and write intent are durable.
 */

import type { ZooKeeper } from '../../client/api.ts';
import type { SessionIdentities } from '../../model/acl-rights.ts';
import { OPEN_ACL } from '../../model/acl.ts';
import type { UsageError } from '../../model/errors.ts';
import type { BeforeImage, BeforeSink } from '../api.ts';
import { touchOf, type JobLog, type Postponed, type Touch } from '../job-log.ts';
import { absolutePath, isAtOrBelow } from '../order.ts';
import type { TransferTools } from '../ports.ts';
import { isEphemeralKind, type NodeRecord } from '../record.ts';
import { isLeft, type SourceEntry } from '../source.ts';
import type { Pair } from '../walk/pairs.ts';
import { grantFor, hasTemporaryAcl, sessionRights } from './acl-rules.ts';
import { findAclWarnings } from './acl-warnings.ts';
import type { AncestorAcls } from './ancestor-acls.ts';
import { imagesFor, retryImagesFor, stateKey, unreadableImage } from './before.ts';
import { existsError, type Decision } from './decide.ts';
import { isRule, MASKED_CREATE, noteOf, noteStep, REPAIR, SILENT, withWarnings } from './notes.ts';
import { planChange, predictRecord, type ChangeAct } from './plan-change.ts';
import type { Look, Note, Step, WriteStep } from './plan.ts';
import { PostStack, type Waiting } from './post-stack.ts';
import { assumeData, lookAgain, unreadRecord } from './redo.ts';
import { replan, type Replanned } from './replan.ts';
import { ANY_VERSION, requestBytes, type Act } from './step.ts';
import type { Strategy } from './strategy.ts';

const MARK_EVERY = 500;

export interface PlannerOptions {
  /** The absolute path of the target, without the chroot. */
  readonly root: string;
  readonly client: Pick<ZooKeeper, 'chroot'>;
  readonly strategy: Strategy;
  /** Whether znodes are created with the source's ACLs. */
  readonly acls: boolean;
  /** See JobOptions.openAcl. */
  readonly openAcl: boolean;
  readonly session: SessionIdentities;
  readonly ancestors: AncestorAcls;
  readonly requestBytesMax: number;
  readonly dryRun: boolean;
  readonly before: BeforeSink | null;
  readonly tools: TransferTools;
  readonly log: JobLog;
  readonly look: LookAt;
}

/** Reads the current state of a target znode. Its data is read only if `withData` is true. */
export type LookAt = (path: string, relative: string, withData: boolean) => Promise<SourceEntry | null>;

/** The number of znodes that do not reach the target, and the relative path of the first one. */
export interface Missing {
  nodes: number;
  first: string | null;
}

type StepRole = Partial<Pick<WriteStep, 'leads' | 'second' | 'free' | 'finalAcl'>>;

interface Batch {
  readonly steps: Step[];
  readonly images: BeforeImage[];
  readonly touches: Touch[];
}

export class Planner {
  readonly #options: PlannerOptions;
  readonly #stack: PostStack;
  #unmarked = 0;
  #skipBelow: string | null = null;
  /** Set when the policy `stop` ends the job. A dry run stops at the same znode. */
  stopped: UsageError | null = null;
  /** In a dry run, the source znodes that would be missing or different at the target. */
  readonly missing: Missing = { nodes: 0, first: null };

  /** `postponed` and `at` come from the checkpoint of an interrupted job. */
  constructor(options: PlannerOptions, postponed: readonly Postponed[], at: string | null) {
    this.#options = options;
    this.#stack = PostStack.restore(postponed, at);
  }

  /** Yields the steps in batches. A batch's before-images and write intents are durable before it is yielded. */
  async *steps(pairs: AsyncIterable<readonly Pair[]>): AsyncGenerator<readonly Step[]> {
    let held: Pair | null = null;
    for await (const batch of pairs) {
      const out: Batch = { steps: [], images: [], touches: [] };
      for (const pair of batch) {
        if (held !== null && this.#lacksParentAcl(held)) await this.#loadParentAcl(held);
        if (held !== null) this.#plan(out, held, pair);
        held = pair;
        if (this.stopped !== null) break;
      }
      if (this.stopped !== null) this.#finishTemporaryAcls(out);
      yield await this.#ready(out);
      if (this.stopped !== null) return;
    }
    const out: Batch = { steps: [], images: [], touches: [] };
    if (held !== null && this.#lacksParentAcl(held)) await this.#loadParentAcl(held);
    if (held !== null) this.#plan(out, held, null);
    if (this.stopped === null) this.#pop(out, null);
    else this.#finishTemporaryAcls(out);
    yield await this.#ready(out);
  }

  #finishTemporaryAcls(out: Batch): void {
    for (const waiting of this.#stack.takeAll()) {
      if (waiting.second || waiting.note.reason === REPAIR.reason) this.#finish(out, waiting);
    }
  }

  #inheritsAcl(want: NodeRecord): boolean {
    return !this.#options.acls || want.implied === true || want.defaultAcl === true;
  }

  #lacksParentAcl({ path, a, b }: Pair): boolean {
    if (a === null || isLeft(a) || b !== null || !this.#inheritsAcl(a) || this.#options.openAcl) return false;
    if (this.#skipBelow !== null && isAtOrBelow(path, this.#skipBelow)) return false;
    const { ancestors, root, strategy } = this.#options;
    return !strategy.childrenFirst && !ancestors.hasParentOf(absolutePath(root, path));
  }

  #loadParentAcl({ path }: Pair): Promise<void> {
    return this.#options.ancestors.loadParentOf(absolutePath(this.#options.root, path));
  }

  /** Saves the before-images and write intents for retries that differ from the planned writes. */
  async touching(looks: readonly { readonly step: WriteStep; readonly look: Look }[]): Promise<void> {
    const images: BeforeImage[] = [];
    const touches: Touch[] = [];
    for (const { step, look } of looks) {
      if (look.act === null || look.now === null || step.imaged === stateKey(look.now)) continue;
      images.push(...retryImagesFor(this.#options.tools, step, look.act, look.now));
      step.imaged = stateKey(look.now);
      touches.push(touchOf(step.relative, look.now));
    }
    await this.#keep(images, touches);
  }

  async #ready({ steps, images, touches }: Batch): Promise<readonly Step[]> {
    await this.#keep(images, touches);
    return steps;
  }

  async #keep(images: readonly BeforeImage[], touches: readonly Touch[]): Promise<void> {
    const { before, log } = this.#options;
    await Promise.all([images.length > 0 ? before?.keep(images) : undefined, log.touch(touches)]);
  }

  #plan(out: Batch, pair: Pair, next: Pair | null): void {
    const { path, a } = pair;
    this.#pop(out, path);
    const before = out.steps.length;
    if (this.#skipBelow !== null && isAtOrBelow(path, this.#skipBelow)) {
      out.steps.push(noteStep(path, { ...SILENT, reason: 'below' }, true, true));
      this.#stack.block();
    } else {
      this.#skipBelow = null;
      const hasChildren = next !== null && next.a !== null && isAtOrBelow(next.path, path);
      this.#decide(out, { path, a, b: this.#ownUnread(pair) }, hasChildren);
    }
    if (this.#options.dryRun) this.#foresee(pair, out.steps.slice(before));
    // Never checkpoint inside a skipped subtree: a resumed job would not know that it is skipped.
    if (++this.#unmarked < MARK_EVERY || this.stopped !== null || this.#skipBelow !== null) return;
    this.#unmarked = 0;
    out.steps.push({ kind: 'mark', at: path, postponed: this.#stack.state() });
  }

  #decide(out: Batch, { path, a, b }: Pair, hasChildren: boolean): void {
    const { strategy, root, acls, session } = this.#options;
    let choice = strategy.choose(path, a, b, false);
    if (choice === null) return;
    const { want } = choice;
    const now = b !== null && isLeft(b) ? unreadRecord(b) : b;
    const carried = acls && want !== null && !want.aclMasked && !this.#inheritsAcl(want) ? want.acl : null;
    const mayRepair = choice.decision.action !== 'change' && want !== null && now !== null && carried !== null;
    if (mayRepair && hasTemporaryAcl(now, carried, session)) {
      // An interrupted job left this ACL, so it is replaced under every policy. The policy still decides on the data.
      this.#change(out, path, noteOf(REPAIR, want), want, now, hasChildren);
      choice = strategy.choose(path, a, b !== null && isLeft(b) ? b : { ...now, acl: carried }, false);
      if (choice === null || choice.decision.action === 'same') return;
    }
    const { decision } = choice;
    if (decision.stops) this.stopped = existsError(absolutePath(root, path), decision.differences);
    if (decision.blocks) this.#skipBelow = path;
    this.#act(out, path, decision, want, b, hasChildren);
  }

  #foresee({ path, a }: Pair, steps: readonly Step[]): void {
    if (a === null || isLeft(a) || isEphemeralKind(a)) return;
    const stays = steps.some(
      (step) => step.kind === 'note' && (step.note.action === 'leave' || step.note.action === 'fail'),
    );
    if (!stays && !(this.#options.acls && a.aclMasked)) return;
    this.missing.nodes++;
    this.missing.first ??= path;
  }

  /** Recognizes a znode that the job created before an interruption, but cannot read until its final ACL is set. */
  #ownUnread({ path, a, b }: Pair): SourceEntry | null {
    if (a === null || isLeft(a) || b === null || !isLeft(b)) return b;
    const assumed = assumeData(b, a.data);
    return assumed !== null && this.#options.log.isOurs(path, assumed, a) ? assumed : b;
  }

  #act(
    out: Batch,
    relative: string,
    decision: Decision,
    want: NodeRecord | null,
    b: SourceEntry | null,
    hasChildren: boolean,
  ): void {
    const now = b === null || isLeft(b) ? null : b;
    const note = noteOf(decision, want ?? now);
    const { action } = decision;
    if (action === 'remove' && b !== null) this.#remove(out, relative, note, b);
    else if (action === 'create' && want !== null) this.#create(out, relative, note, want, hasChildren);
    else if (action === 'change' && want !== null && now !== null)
      this.#change(out, relative, note, want, now, hasChildren);
    else {
      if (action !== 'same') this.#stack.block();
      out.steps.push(noteStep(relative, note, decision.action === 'leave' && isRule(note), false));
    }
  }

  #remove(out: Batch, relative: string, note: Note, b: SourceEntry): void {
    const now = isLeft(b) ? unreadRecord(b) : b;
    const version = now.stat?.version ?? ANY_VERSION;
    const act: Act = { kind: 'remove', version };
    const path = absolutePath(this.#options.root, relative);
    if (path === '/') {
      out.steps.push(
        noteStep(relative, { ...note, action: 'leave', reason: 'system', message: 'the root stays' }, true, false),
      );
      return;
    }
    if (!this.#options.dryRun && this.#options.before !== null) {
      out.images.push(...(isLeft(b) ? [unreadableImage(path, now)] : this.#imagesFor(path, act, now)));
    }
    this.#stack.push({
      relative,
      act: 'remove',
      version,
      acl: null,
      former: { ...now, data: null },
      second: false,
      blocked: false,
      note: withWarnings(note, isLeft(b) || now.aclMasked ? ['notUndoable'] : []),
    });
  }

  #create(out: Batch, relative: string, planned: Note, source: NodeRecord, hasChildren: boolean): void {
    const { acls, openAcl, ancestors, session, dryRun, root } = this.#options;
    const inherits = this.#inheritsAcl(source);
    const limit = acls && source.defaultAcl !== true ? source.acl : null;
    const wanted = openAcl ? { acl: OPEN_ACL } : inherits ? ancestors.inherit(limit) : source;
    const grant = 'reason' in wanted ? wanted : grantFor({ aclMasked: false, ...wanted }, hasChildren, session);
    if ('reason' in grant) {
      this.#refuse(out, relative, { ...planned, action: 'fail', ...grant });
      return;
    }
    const acl = grant.final ?? grant.acl;
    // If another client creates the znode first, an inherited or substitute ACL must not replace that client's ACL.
    const want: NodeRecord = inherits || grant.masked ? { ...source, acl, defaultAcl: true } : source;
    const act: Act = { kind: 'create', want, acl: grant.acl };
    const warnings = findAclWarnings(null, acl, session);
    const note = withWarnings(grant.masked ? { ...planned, ...MASKED_CREATE } : planned, warnings);
    if (this.#isTooBig(out, relative, note, act)) return;
    if (hasChildren) ancestors.set(absolutePath(root, relative), acl);
    if (dryRun) {
      out.steps.push(noteStep(relative, note, false, false));
      return;
    }
    if (grant.final !== null) {
      out.touches.push(touchOf(relative, null));
      this.#stack.push({ relative, act: 'setAcl', version: 0, acl, former: null, note, second: true, blocked: false });
    }
    const role = grant.final === null ? {} : { leads: true, finalAcl: { value: acl, aversion: 0 } };
    out.steps.push(this.#write(relative, act, note, null, { ...role, free: !hasChildren && this.#stack.isEmpty }));
  }

  #change(out: Batch, relative: string, planned: Note, want: NodeRecord, now: NodeRecord, hasChildren: boolean): void {
    const { strategy, session, ancestors, dryRun, root } = this.#options;
    const path = absolutePath(root, relative);
    const acl = planned.differences.includes('acl') ? want.acl : null;
    const whole: ChangeAct = {
      kind: 'change',
      data: planned.differences.includes('data') ? { value: want.data, version: now.stat?.version ?? 0 } : null,
      acl: acl === null ? null : { value: acl, aversion: now.stat?.aversion ?? 0 },
    };
    const carriesAcl = acl !== null && !strategy.childrenFirst;
    const note = carriesAcl ? withWarnings(planned, findAclWarnings(now.acl, acl, session)) : planned;
    if (this.#isTooBig(out, relative, note, whole)) return;
    if (carriesAcl) ancestors.set(path, acl);
    if (dryRun) {
      out.steps.push(noteStep(relative, note, false, false));
      return;
    }
    const blocksChildren = carriesAcl && hasChildren && sessionRights(acl, session).create !== true;
    const { first, postponed } = planChange(whole, now.acl, strategy.childrenFirst || blocksChildren, session);
    const finalAcl = first?.acl != null && postponed !== null ? postponed : undefined;
    out.images.push(...this.#imagesFor(path, whole, now));
    out.touches.push({ ...touchOf(relative, now), ...(finalAcl !== undefined && { interim: true }) });
    if (postponed !== null) {
      this.#stack.push({
        relative,
        act: 'setAcl',
        version: postponed.aversion,
        acl: postponed.value,
        former: predictRecord(now, first),
        note,
        second: first !== null,
        blocked: false,
      });
    }
    if (first === null) return;
    out.steps.push(this.#write(relative, first, note, now, { leads: postponed !== null, finalAcl }));
  }

  #isTooBig(out: Batch, relative: string, note: Note, act: Act): boolean {
    const { client, root, requestBytesMax } = this.#options;
    const bytes = requestBytes(`${client.chroot}${absolutePath(root, relative)}`, act);
    if (bytes <= requestBytesMax) return false;
    const message = `the request has ${bytes} bytes; the target takes at most ${requestBytesMax} (jute.maxbuffer)`;
    this.#refuse(out, relative, { ...note, action: 'fail', reason: 'tooBig', message });
    return true;
  }

  /** Reports a failed znode. If the znode does not exist, its descendants are skipped too. */
  #refuse(out: Batch, relative: string, note: Note): void {
    this.#stack.block();
    if (!note.exists) this.#skipBelow = relative;
    out.steps.push(noteStep(relative, note, false, false));
  }

  /** Plans the deferred actions of the znodes that the walk has left. `path` is null at the end of the walk. */
  #pop(out: Batch, path: string | null): void {
    for (const waiting of this.#stack.leave(path)) this.#finish(out, waiting);
  }

  #finish(out: Batch, waiting: Waiting): void {
    const { relative, note, former } = waiting;
    if (waiting.act === 'setAcl') {
      if (waiting.acl === null) return;
      const act: Act = { kind: 'change', data: null, acl: { value: waiting.acl, aversion: waiting.version } };
      out.steps.push(this.#write(relative, act, note, former, { second: waiting.second }));
      return;
    }
    if (waiting.blocked) {
      this.#stack.block();
      const left = { ...note, action: 'leave' as const, reason: 'hasChildren', message: 'something below it is left' };
      out.steps.push(noteStep(relative, left, false, false));
    } else if (this.#options.dryRun) out.steps.push(noteStep(relative, note, false, false));
    else out.steps.push(this.#write(relative, { kind: 'remove', version: waiting.version }, note, former));
  }

  #imagesFor(path: string, act: Act, now: NodeRecord): BeforeImage[] {
    return this.#options.before === null ? [] : imagesFor(this.#options.tools, path, act, now);
  }

  #write(relative: string, act: Act, note: Note, former: NodeRecord | null, role: StepRole = {}): WriteStep {
    const path = absolutePath(this.#options.root, relative);
    // A recheck does not compare the old data, so drop it to save memory.
    const seen = former === null ? null : { ...former, data: null };
    const bytes =
      act.kind === 'create' ? (act.want.data?.length ?? 0) : act.kind === 'change' ? (act.data?.value?.length ?? 0) : 0;
    const step: WriteStep = {
      kind: 'write',
      relative,
      path,
      act,
      note,
      bytes,
      czxid: former?.stat?.czxid ?? null,
      leads: false,
      free: false,
      second: false,
      imaged: former === null ? null : stateKey(former),
      ...role,
      look: async (lost) => {
        const { act: tried } = step;
        const now = await this.#options.look(path, relative, tried.kind !== 'change' || tried.data !== null);
        const decideAnew = (there: SourceEntry | null, ours: boolean): Replanned =>
          replan(this.#options.strategy, step, there, ours);
        return lookAgain({ act: step.act, note: step.note, former: seen, decideAnew }, lost, now);
      },
    };
    return step;
  }
}
