/** Predicts the result of undoing some entries, with the rules that the undo itself uses. Nothing is written. */

import type { CancelSignal } from '#core/base/signal.ts';
import type { ZooKeeper } from '#core/client/api.ts';
import type { ParentAcl } from '#core/model/inherited-acl.ts';
import { getParentPath } from '#core/model/znode-path.ts';
import type { ZnodeBeforeImage } from '#core/transfer/api.ts';
import type { JournalEntry } from './journal-entry.ts';
import { holdsLaterValue } from './later-values.ts';
import type { MissingParentFinder } from './missing-parents.ts';
import { readBeforeImageInBulk } from './read-before-image.ts';
import { identifyCurrentZnode, type RestoredByUndoPredicate } from './restored-znodes.ts';
import type { TemporaryUndoAcls } from './undo-acls.ts';
import type { PlannedUndoEntry } from './undo-plan.ts';
import {
  createUndoSkippedOutcome,
  createUndoSuccessOutcome,
  decideUndo,
  didUndoRestoreZnode,
  INVERSE_UNDO_ACTIONS,
  type CurrentZnodeAtUndoPath,
  type UndoDecisionInput,
  type UndoOutcome,
} from './undo-rules.ts';

export interface UndoPredictionInput extends UndoDecisionInput {
  readonly wasRestored: RestoredByUndoPredicate;
  readonly parents: MissingParentFinder;
  readonly temporaryAcls: TemporaryUndoAcls;
  /** Whether the target of a move stays as it is, because it has a value that its source lacks. */
  readonly hasOnlyCopies: boolean;
  /** The paths whose ACL stays if it protects a later value. See `later-values.ts`. */
  readonly guardedAcls: ReadonlySet<string>;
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
export const holdsOriginal = ({ isCopy }: PlannedUndoEntry, { action, kind }: JournalEntry): boolean =>
  !isCopy && kind !== 'ephemeral' && (action === 'delete' || action === 'setData');

/** Returns the outcome of every entry in the target of a move, or null if those may be undone. */
export function keepCopy({ hasOnlyCopies }: UndoPredictionInput, isOriginalMissing: boolean): UndoOutcome | null {
  if (isOriginalMissing) return createUndoSkippedOutcome('sourceNotRestored');
  return hasOnlyCopies ? createUndoSkippedOutcome('onlyCopy') : null;
}

/** @param bulk The session's `bulk` client. */
export async function predictUndo(
  input: UndoPredictionInput,
  bulk: ZooKeeper,
  loaded: readonly PlannedUndoEntry[],
  signal: CancelSignal,
): Promise<UndoPrediction> {
  const entries = loaded.flatMap((planned) => (planned.image === null ? [] : [{ planned, entry: planned.image }]));
  const deleted = entries.map(({ entry }) => entry).filter(({ action }) => action === 'delete');
  const childByParent = new Map(deleted.map((entry) => [getParentPath(entry.path), entry]));
  for (const { path } of deleted) childByParent.delete(path);

  const [found, outerParents] = await Promise.all([
    bulk.scheduler.map(entries, signal, ({ entry }) => readCurrentZnode(bulk, entry, input, signal)),
    bulk.scheduler.map(
      [...childByParent],
      signal,
      async ([path, child]) => [path, await input.parents.find(bulk, child, signal)] as const,
    ),
  ]);

  /** What each parent lacks. Null means that it stays missing. */
  const lacking = new Map(outerParents);
  const parents = new Map<string, ParentAcl>();
  const deletedPaths = new Set<string>();
  let isOriginalMissing = false;

  const pendingAcls = new Set<string>();
  const laterValues = new Set<string>();
  for (const [at, { entry }] of entries.entries()) {
    const decision = entry.action === 'setData' ? decideUndo(input, entry, found[at] ?? null) : 'write';
    if (typeof decision !== 'string' && decision.reason === 'changed') laterValues.add(entry.path);
  }

  const steps = entries.map(({ planned, entry }, at): UndoStep => {
    const current = applyDeletions(found[at] ?? null, deletedPaths);
    const decision = decideUndo({ ...input, pendingAcls, laterValues }, entry, current);
    if (entry.action === 'setAcl' && decision === 'write') pendingAcls.add(entry.path);

    const action = decision === 'replace' ? 'change' : INVERSE_UNDO_ACTIONS[entry.action];
    let outcome = typeof decision === 'string' ? createUndoSuccessOutcome(action) : decision;

    const missing = outcome.action === 'create' ? lacking.get(getParentPath(entry.path)) : [];
    if (missing === null) outcome = createUndoSkippedOutcome('parentMissing');
    for (const parent of missing ?? []) parents.set(parent.path, parent);

    if (planned.isCopy) outcome = keepCopy(input, isOriginalMissing) ?? outcome;
    if (outcome.action === 'remove') deletedPaths.add(entry.path);

    const needsTemporaryAcl = input.temporaryAcls.find(entry) !== null;
    const step = { planned, entry, current: current?.image ?? null, outcome, needsTemporaryAcl };
    if (holdsOriginal(planned, entry) && isUndoObstacle(step)) isOriginalMissing = true;
    if (entry.action === 'delete' && isUndoObstacle(step) && current === null) lacking.set(entry.path, null);
    return step;
  });
  return { steps, parents: [...parents.values()] };
}

/** Reads the state that the undo of an entry would replace. */
export async function readCurrentZnode(
  client: ZooKeeper,
  entry: JournalEntry,
  { wasRestored, guardedAcls, temporaryAcls }: UndoPredictionInput,
  signal: CancelSignal,
): Promise<CurrentZnodeAtUndoPath | null> {
  const { path, action, stat } = entry;
  const image = await readBeforeImageInBulk(client, path, action === 'create' ? 'delete' : action, signal);
  if (image === null) return null;

  const current = await identifyCurrentZnode(temporaryAcls.predictFinal(entry, image), stat.czxid, wasRestored);
  if (action !== 'setAcl' || !guardedAcls.has(path)) return current;
  return { ...current, hasLaterValue: await holdsLaterValue(client, entry, image, signal) };
}

/** Returns a znode as it will be after the earlier steps of the undo have deleted `deletedPaths`. */
function applyDeletions(
  current: CurrentZnodeAtUndoPath | null,
  deletedPaths: ReadonlySet<string>,
): CurrentZnodeAtUndoPath | null {
  if (current === null || deletedPaths.has(current.image.path)) return null;
  const { path, stat } = current.image;
  const numChildren = stat.numChildren - [...deletedPaths].filter((each) => getParentPath(each) === path).length;
  return { ...current, image: { ...current.image, stat: { ...stat, numChildren } } };
}
