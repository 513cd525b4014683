/** Predicts the result of undoing some entries, with the rules that the undo itself uses. Nothing is written. */

import type { KeyedMessage } from '#core/base/keyed-message.ts';
import type { CancelSignal } from '#core/base/signal.ts';
import type { ZooKeeper } from '#core/client/api.ts';
import type { SessionIdentities } from '#core/model/acl-rights.ts';
import type { ParentAcl } from '#core/model/inherited-acl.ts';
import { getParentPath } from '#core/model/znode-path.ts';
import type { ZnodeBeforeImage } from '#core/transfer/api.ts';
import type { JournalEntry } from './journal-entry.ts';
import { holdsLaterValue } from './later-values.ts';
import type { MissingParentFinder } from './missing-parents.ts';
import { readBeforeImageInBulk, type BatchedValueReader } from './read-before-image.ts';
import { identifyCurrentZnode, type RecreationFinder } from './restored-znodes.ts';
import { noteSubstituteAcl, withSubstituteAcl } from './substitute-acls.ts';
import type { TemporaryUndoAcls } from './undo-acls.ts';
import type { PlannedUndoEntry } from './undo-plan.ts';
import {
  createUndoSkippedOutcome,
  createUndoSuccessOutcome,
  decideUndo,
  didUndoRestoreZnode,
  INVERSE_UNDO_ACTIONS,
  keepsCreatedZnodes,
  type CurrentZnodeAtUndoPath,
  type UndoDecision,
  type UndoDecisionInput,
  type UndoOutcome,
} from './undo-rules.ts';

export interface UndoPredictionInput extends UndoDecisionInput {
  /** Set if a znode whose ACL was hidden may be recreated for this session. */
  readonly substituteLogin: SessionIdentities | null;
  /** Shows those substitutes and whom they lock out, whether or not the user has accepted them. */
  readonly substitutes: readonly KeyedMessage[];
  readonly findRecreations: RecreationFinder;
  /** Whether the undo recreates a child of this znode. */
  readonly isParent: (path: string) => boolean;
  readonly parents: MissingParentFinder;
  readonly temporaryAcls: TemporaryUndoAcls;
  /** Whether the target of a move stays as it is, because it has a value that its source lacks. */
  readonly hasOnlyCopies: boolean;
  /** Whether the ACL of a znode stays if it protects a later value. See `later-values.ts`. */
  readonly isAclGuarded: (path: string) => boolean;
}

export interface UndoStep {
  readonly planned: PlannedUndoEntry;
  readonly entry: JournalEntry;
  /** The znode as it is after the earlier steps. */
  readonly current: ZnodeBeforeImage | null;
  readonly outcome: UndoOutcome;
  /** Whether the znode gets its own ACL only after its children. */
  readonly needsTemporaryAcl: boolean;
}

export interface UndoPrediction {
  readonly steps: readonly UndoStep[];
  /** The missing parents to create first, topmost first. */
  readonly parents: readonly ParentAcl[];
}

export const isUndoWrite = ({ outcome }: UndoStep): boolean =>
  didUndoRestoreZnode(outcome) && outcome.action !== 'same';

/** Nothing can restore an ephemeral znode, so it does not hold back the rest. */
export const isUndoObstacle = ({ outcome }: UndoStep): boolean =>
  !didUndoRestoreZnode(outcome) && outcome.reason !== 'ephemeral';

/** Whether the entry has a value that must be restored before the copies of a move are removed. */
export const holdsOriginal = ({ isCopy, image: { action, kind } }: PlannedUndoEntry): boolean =>
  !isCopy && kind !== 'ephemeral' && (action === 'delete' || action === 'setData');

/** What has become of the entries so far. */
interface EarlierOutcomes {
  isOriginalMissing: boolean;
  /** See `keepsCreatedZnodes`. */
  hasFailedWrites: boolean;
}

/** Returns the outcome of an entry whose znode must stay because of other ones, and otherwise null. */
export function keepZnode(
  { hasOnlyCopies }: UndoPredictionInput,
  { isCopy, stage }: PlannedUndoEntry,
  { isOriginalMissing, hasFailedWrites }: EarlierOutcomes,
): UndoOutcome | null {
  if (isCopy && isOriginalMissing) return createUndoSkippedOutcome('sourceNotRestored');
  if (isCopy && hasOnlyCopies) return createUndoSkippedOutcome('onlyCopy');
  return stage === 'removeCreated' && hasFailedWrites ? createUndoSkippedOutcome('writesFailed') : null;
}

/** Predicts consecutive batches of one undo. Each `bulk` is the session's `bulk` client. */
export class UndoPredictor {
  readonly #input: UndoPredictionInput;
  readonly #pendingAcls = new Set<string>();
  readonly #laterValues = new Set<string>();
  readonly #earlier: EarlierOutcomes = { isOriginalMissing: false, hasFailedWrites: false };
  /** What each parent lacks. Null means that it stays missing. */
  readonly #lacking = new Map<string | null, readonly ParentAcl[] | null>();
  readonly #namedParents = new Set<string>();
  /** The parents that do not exist, so that their children need not be read. */
  readonly #absent = new Set<string | null>();
  /** The znodes that the undo removes in order to recreate their predecessors, or recreates for an earlier entry. */
  readonly #replaced = new Set<string>();
  readonly #recreated = new Set<string>();
  readonly #removedChildren = new Map<string | null, number>();
  readonly #isAllOrNothing: boolean;

  /** @param isAllOrNothing If so, no znode stays because of another one, which would hide its own reason. */
  constructor(input: UndoPredictionInput, isAllOrNothing = false) {
    this.#isAllOrNothing = isAllOrNothing;
    this.#input = { ...input, pendingAcls: this.#pendingAcls, laterValues: this.#laterValues };
  }

  /** Notes the values that another client has replaced, for the ACLs of an earlier batch. */
  async findLaterValues(bulk: ZooKeeper, entries: readonly JournalEntry[], signal: CancelSignal): Promise<void> {
    await bulk.scheduler.map(entries, signal, async (entry) =>
      this.#noteLaterValue(entry, await readCurrentZnode(bulk, entry, this.#input, signal)),
    );
  }

  /** It may be repeated after a failed request. */
  async predict(bulk: ZooKeeper, batch: readonly PlannedUndoEntry[], signal: CancelSignal): Promise<UndoPrediction> {
    const entries = batch.map(({ image }) => image);
    const deleted = entries.filter(({ action }) => action === 'delete');
    const [found] = await Promise.all([
      bulk.scheduler.map(batch, signal, async ({ image }) =>
        this.#absent.has(getParentPath(image.path)) ? null : readCurrentZnode(bulk, image, this.#input, signal),
      ),
      this.#findOuterParents(bulk, deleted, signal),
    ]);
    const vanished = entries.filter(
      (entry, at) => found[at] === null && decideUndo(this.#input, entry, null) === 'recreate',
    );
    await this.#findOuterParents(bulk, vanished, signal);
    for (const [at, { image }] of batch.entries()) this.#noteLaterValue(image, found[at] ?? null);

    const parents: ParentAcl[] = [];
    const steps = batch.map((planned, at) => this.#predictStep(planned, found[at] ?? null, parents));
    return { steps, parents };
  }

  async #findOuterParents(bulk: ZooKeeper, recreated: readonly JournalEntry[], signal: CancelSignal): Promise<void> {
    const childByParent = new Map(recreated.map((entry) => [getParentPath(entry.path), entry]));
    for (const { path } of recreated) childByParent.delete(path);

    const unknown = [...childByParent].filter(([path]) => !this.#lacking.has(path));
    await bulk.scheduler.map(unknown, signal, async ([path, child]) => {
      this.#lacking.set(path, await this.#input.parents.find(bulk, child, signal));
    });
  }

  #noteLaterValue(entry: JournalEntry, current: CurrentZnodeAtUndoPath | null): void {
    const decision = entry.action === 'setData' ? decideUndo(this.#input, entry, current) : 'write';
    if (typeof decision !== 'string' && decision.reason === 'changed') this.#laterValues.add(entry.path);
  }

  /** @param parents Receives the missing parents that no earlier step has needed. */
  #predictStep(planned: PlannedUndoEntry, found: CurrentZnodeAtUndoPath | null, parents: ParentAcl[]): UndoStep {
    const input = this.#input;
    const entry = withSubstituteAcl(input.substituteLogin, planned.image);
    const current = this.#applyRemovals(found);
    let outcome = noteSubstituteAcl(this.#toOutcome(entry, decideUndo(input, entry, current)), planned.image);

    const missing = outcome.action === 'create' ? this.#lacking.get(getParentPath(entry.path)) : [];
    if (missing === null) outcome = createUndoSkippedOutcome('parentMissing');
    for (const parent of missing ?? []) {
      if (!this.#namedParents.has(parent.path)) parents.push(parent);
      this.#namedParents.add(parent.path);
    }

    outcome = keepZnode(input, planned, this.#earlier) ?? outcome;
    if (outcome.action === 'remove') outcome = { ...outcome, dataLength: current?.image.stat.dataLength ?? 0 };

    const final = input.temporaryAcls.noteRepair(entry, outcome);
    const needsTemporaryAcl = input.temporaryAcls.find(entry) !== null || final !== outcome;
    const step = { planned, entry, current: current?.image ?? null, outcome: final, needsTemporaryAcl };
    this.#noteStep(step, found === null);
    return step;
  }

  #toOutcome({ action, path }: JournalEntry, decision: UndoDecision): UndoOutcome {
    if (typeof decision !== 'string') return decision;
    if (decision === 'recreate') {
      const isFirst = !this.#recreated.has(path);
      this.#recreated.add(path);
      this.#lacking.set(path, []);
      return createUndoSuccessOutcome(isFirst ? 'create' : 'same');
    }
    if (action === 'setAcl' && decision === 'write') this.#pendingAcls.add(path);
    return createUndoSuccessOutcome(
      decision === 'replace' || decision === 'replaceData' ? 'change' : INVERSE_UNDO_ACTIONS[action],
    );
  }

  #noteStep(step: UndoStep, isAbsent: boolean): void {
    const { planned, entry, current, outcome } = step;
    const { path } = entry;
    if (outcome.action === 'remove') {
      const parent = getParentPath(path);
      this.#removedChildren.set(parent, (this.#removedChildren.get(parent) ?? 0) + 1);
      this.#removedChildren.delete(path);
      if (planned.stage === 'removeReplacement') this.#replaced.add(path);
    }

    if (holdsOriginal(planned) && isUndoObstacle(step)) this.#earlier.isOriginalMissing = true;
    if (!this.#isAllOrNothing && keepsCreatedZnodes(entry, outcome)) this.#earlier.hasFailedWrites = true;

    if (entry.action !== 'delete' || !this.#input.isParent(path)) return;
    this.#lacking.set(path, isUndoObstacle(step) && current === null ? null : []);
    if (isAbsent) this.#absent.add(path);
  }

  /** Returns a znode as it will be after the removals of the earlier steps. */
  #applyRemovals(current: CurrentZnodeAtUndoPath | null): CurrentZnodeAtUndoPath | null {
    if (current === null || this.#replaced.has(current.image.path)) return null;
    const { path, stat } = current.image;
    const numChildren = stat.numChildren - (this.#removedChildren.get(path) ?? 0);
    return { ...current, image: { ...current.image, stat: { ...stat, numChildren } } };
  }
}

/** Reads the state that the undo of an entry would replace. */
export async function readCurrentZnode(
  client: ZooKeeper,
  entry: JournalEntry,
  { findRecreations, isAclGuarded, temporaryAcls }: UndoPredictionInput,
  signal: CancelSignal,
  readInBatch?: BatchedValueReader,
): Promise<CurrentZnodeAtUndoPath | null> {
  const { path, action, isAncestor } = entry;
  // Only the existence of a saved ancestor matters.
  const replacedBy = isAncestor && action === 'delete' ? 'setAcl' : action;
  const inverse = action === 'create' ? 'delete' : replacedBy;
  const image = await readBeforeImageInBulk(client, path, inverse, signal, readInBatch);
  if (image === null) return null;

  const current = await identifyCurrentZnode(temporaryAcls.predictFinal(entry, image), entry, findRecreations);
  if (action !== 'setAcl' || !isAclGuarded(path)) return current;
  return { ...current, hasLaterValue: await holdsLaterValue(client, entry, image, signal) };
}
