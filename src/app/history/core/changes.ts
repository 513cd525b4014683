/** Groups the operations of the history into changes. The window, the console and `zooscope undo` all list these. */

import { findCommonAncestor, isInSubtree } from '#core/model/znode-path.ts';
import { isSameTarget, type EnsembleTarget } from '../../connections/contract/target.ts';
import { getUndoId, type ConnectOptions, type HistoryOperation, type MoveEnd } from '../contract/history.ts';

/**
 * The operations of one change, in the order in which they are undone. A move between two ensembles, and every move of a
 * command, has one for each side. The first gives the change its ID.
 */
export type HistoryChange = readonly [HistoryOperation, ...HistoryOperation[]];

/** @param operations Newest first, like the result. */
export function groupChanges(
  operations: readonly HistoryOperation[],
  getKey = ({ jobId, operationId }: HistoryOperation): string => jobId ?? operationId,
): Map<string, HistoryChange> {
  const changes = new Map<string, [HistoryOperation, ...HistoryOperation[]]>();
  for (const operation of operations) {
    const sides = changes.get(getKey(operation));
    if (sides === undefined) changes.set(getKey(operation), [operation]);
    else sides.push(operation);
  }
  // The source of a move is restored before the copies are deleted, so that the data always exists somewhere.
  for (const sides of changes.values()) sides.sort((a, b) => Number(isMoveSource(b)) - Number(isMoveSource(a)));
  return changes;
}

/** The two sides of a command's move may be on one ensemble, and still have different credentials. */
export const isSameEnd = (a: MoveEnd, b: MoveEnd): boolean =>
  a.profileId === b.profileId && a.jobSide?.name === b.jobSide?.name;

const isMoveSource = (operation: HistoryOperation): boolean =>
  operation.route?.ends !== undefined && isSameEnd(operation.route.ends.from, operation);

/** @param undoId The ID of any of its sides. */
export const findChange = (operations: readonly HistoryOperation[], undoId: string): HistoryChange | undefined =>
  [...groupChanges(operations).values()].find((sides) => sides.some((side) => getUndoId(side) === undoId));

/** Returns the root of the subtree that contains every znode of an operation. */
export const findCommonRootOfOperation = ({ path, renamedTo }: HistoryOperation): string =>
  renamedTo === undefined ? path : findCommonAncestor([path, renamedTo]);

/** Returns the root of a subtree that also contains `path`. */
export function extendRoot(root: string | undefined, path: string): string {
  if (root === undefined) return path;
  return isInSubtree(path, root) ? root : findCommonAncestor([root, path]);
}

export const listPendingSides = (sides: readonly HistoryOperation[]): HistoryOperation[] =>
  sides.filter(({ state }) => state !== 'undone');

/** Returns the sides for which an undo is offered. */
export const listUndoableSides = (sides: readonly HistoryOperation[]): HistoryOperation[] =>
  listPendingSides(sides).filter(({ outcome }) => outcome?.hasWrittenNothing !== true);

/** Returns the state of a change, in the words of the commands' output. */
export function getChangeState(sides: readonly HistoryOperation[]): 'done' | 'unfinished' | 'partly' | 'undone' {
  const states = new Set(sides.map(({ state }) => state));
  if (states.has('undone') || states.has('partly')) return listPendingSides(sides).length === 0 ? 'undone' : 'partly';
  return states.has('kept') ? 'unfinished' : 'done';
}

/** Whether the change has reached its end, but has failed for some znodes or skipped them unexpectedly. */
export const isIncompleteChange = (sides: readonly HistoryOperation[]): boolean =>
  sides.some(({ outcome }) => outcome?.isIncomplete === true);

/** Returns the state for a list that people read. */
export function formatChangeState(sides: readonly HistoryOperation[]): string {
  const state = getChangeState(sides);
  return state === 'done' && isIncompleteChange(sides) ? 'incomplete' : state;
}

/** Returns the fields that say in a JSON list how the change has ended, if that is known. */
export function describeOutcome(sides: readonly HistoryOperation[]) {
  const outcome = sides.findLast((side) => side.outcome !== undefined)?.outcome;
  return outcome && { exitCode: outcome.exitCode, counts: outcome.counts, isIncomplete: outcome.isIncomplete };
}

/** An open connection of the window, or the session of a command, which has `connectOptions`. */
export interface HistoryConnection {
  readonly profileId: string;
  readonly target?: EnsembleTarget | undefined;
  readonly connectOptions?: ConnectOptions | undefined;
}

/**
 * Whether a connection lists an operation and may undo it. Two saved connections keep their entries apart, because
 * their rights may differ. A command often has only an address, so it matches by the target. Whether the ensemble at
 * that target is still the same is checked before each undo.
 */
export function isOnConnection(
  operation: MoveEnd & Pick<HistoryOperation, 'origin'>,
  connection: HistoryConnection,
): boolean {
  const { profileId, target, origin, connectOptions } = operation;
  // The job of a command has an empty ID unless it used a saved connection.
  if (profileId !== '' && profileId === connection.profileId) return true;

  const involvesCommand = (origin ?? connectOptions ?? connection.connectOptions) !== undefined;
  if (!involvesCommand || target === undefined || connection.target === undefined) return false;
  return isSameTarget(target, connection.target);
}

/** Merges two lists that are newest first. Each keeps its own order, even if the clock was set back. */
export function mergeByTime(
  first: readonly HistoryOperation[],
  second: readonly HistoryOperation[],
): HistoryOperation[] {
  const merged: HistoryOperation[] = [];
  let taken = 0;
  for (const operation of first) {
    for (let next = second[taken]; next !== undefined && next.atMs > operation.atMs; next = second[++taken])
      merged.push(next);
    merged.push(operation);
  }
  return merged.concat(second.slice(taken));
}
