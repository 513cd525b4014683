/** Decides when a job that removes extras deletes so much that its source is probably the wrong one. */

/** Both numbers count znodes or files below the target's root. */
export interface DeletionShare {
  readonly deleted: number;
  /** What the target contains before the job. */
  readonly total: number;
}

export const isMostOfTarget = ({ deleted, total }: DeletionShare): boolean => deleted * 2 > total;
