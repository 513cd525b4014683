/** Compares what the history says about an action with what the servers' trees and the action's route have shown. */

import { describeOutcome, getChangeState, isIncompleteChange, type HistoryChange } from '#app/history/core/changes.ts';
import { isInSubtree } from '#core/model/znode-path.ts';
import type { Change } from './ledger.ts';
import type { Disturbance, RunOutcome } from './site.ts';

export interface ListedEntry {
  readonly sides: HistoryChange;
  readonly paths: ReadonlySet<string>;
  /** An undo also records the znodes that a killed one may have recreated without a record. */
  readonly adoptedPaths: ReadonlySet<string>;
}

/** Returns the first difference for the only run of a change, which was neither killed nor overtaken. */
export function findEntryMismatch(
  { touchedPaths, deleted }: Change,
  { sides, paths, adoptedPaths }: ListedEntry,
  { succeeded, exitCode }: RunOutcome,
  disturbance: Disturbance | undefined,
): string | undefined {
  const unlisted = [...touchedPaths].filter((path) => !paths.has(path));
  if (unlisted.length > 0) return `the entry lacks ${unlisted.join(', ')}`;

  // A cancelled job keeps the parents that it was emptying.
  const isOpenParent = (path: string): boolean =>
    disturbance?.end === 'cancel' && [...deleted.keys()].some((each) => isInSubtree(each, path));
  const untouched = [...paths].filter(
    (path) => !touchedPaths.has(path) && !adoptedPaths.has(path) && !isOpenParent(path),
  );
  if (untouched.length > 0) return `the entry lists ${untouched.join(', ')} without a write`;

  const looksComplete = getChangeState(sides) !== 'unfinished' && !isIncompleteChange(sides);
  if (succeeded && !looksComplete) return 'the entry of a success looks incomplete';
  if (exitCode === 1 && disturbance?.denies !== undefined && looksComplete)
    return 'the entry of a failure looks complete';

  if (sides[0].archive === undefined) return undefined;
  const outcome = describeOutcome(sides);
  if (outcome?.exitCode !== exitCode) return `the entry has the exit code ${outcome?.exitCode}`;
  const isCounted = disturbance?.end !== undefined || outcome?.counts?.remove === deleted.size;
  return isCounted ? undefined : `the entry counts ${outcome?.counts?.remove} deletions instead of ${deleted.size}`;
}
