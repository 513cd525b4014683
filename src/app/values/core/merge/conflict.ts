/** The inputs of a three-way merge, and the reasons for which it fails. */

export type Sides<T> = readonly [base: T, mine: T, theirs: T];

export const mapSides = <T, U>([base, mine, theirs]: Sides<T>, map: (side: T) => U): Sides<U> => [
  map(base),
  map(mine),
  map(theirs),
];

export const isEverySide = <T, U extends T>(sides: Sides<T>, test: (side: T) => side is U): sides is Sides<U> =>
  sides.every(test);

/** Each is the key of a message under `edits.mergeConflict`. */
export type ConflictReason =
  | 'bothChanged'
  | 'bothAdded'
  | 'changedAndRemoved'
  | 'severalPairs'
  | 'scalarList'
  | 'sameListPosition'
  | 'moved'
  | 'sameLines'
  | 'adjacentLines'
  | 'otherMeaning'
  | 'syntax'
  | 'tooLarge'
  | 'unfinished'
  | 'notText'
  | 'encoding';

export interface MergeConflict {
  readonly reason: ConflictReason;
  /** The keys, list indexes and XML element names that lead to the field. */
  readonly path?: readonly (string | number)[];
  /** The line in the base, starting at 1. */
  readonly line?: number;
}

/** Ends a merge from any depth. */
export class MergeConflictError extends Error {
  readonly conflict: MergeConflict;

  constructor(conflict: MergeConflict) {
    super(`The edits conflict: ${conflict.reason}`);
    this.conflict = conflict;
  }
}

export function catchConflict<Result>(merge: () => Result): Result | MergeConflictError {
  try {
    return merge();
  } catch (error) {
    if (error instanceof MergeConflictError) return error;
    throw error;
  }
}
