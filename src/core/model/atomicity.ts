/** Decides whether the writes of a job fit in one transaction. A review and the plan of a command share this rule. */

/** Why the writes cannot be one multi. */
export type AtomicityObstacle = 'move' | 'counters' | 'rate' | 'acl' | 'mode' | 'size';

/**
 * Whether a command's job was one transaction, or else why it was written in steps.
 * - unplanned: it has streamed into an empty target.
 * - resumed: an earlier run has made some of the writes.
 * - incomplete: some writes could not be made, and the user chose to keep going.
 * - quota: it adds to a subtree with a hard quota, which Apache does not enforce within a transaction.
 * - conflicts: other clients kept changing its znodes.
 * - rejected: the server did not apply the transaction.
 */
export type Atomicity =
  'atomic' | AtomicityObstacle | 'unplanned' | 'resumed' | 'incomplete' | 'quota' | 'conflicts' | 'rejected';

export interface MeasuredWrite {
  readonly action: string;
  readonly kind: string;
  readonly review?: { readonly multiBytes: number | null } | undefined;
}

export interface AtomicitySettings {
  readonly isMove: boolean;
  readonly keepCounters: boolean | undefined;
  readonly nodesPerSecondMax: number | null;
  /** The target's jute.maxbuffer. */
  readonly juteMaxBuffer: number;
  /** Whether the job has further writes, which are not listed. */
  readonly hasUnlisted: boolean;
}

/** The transaction must fit too, and it is larger than the request if the server expands or inherits ACLs. */
export const getMaxMultiBytes = (juteMaxBuffer: number): number => juteMaxBuffer / 2;

/** Returns why the writes cannot be made in one multi, or null if they can. */
export function findMultiObstacle(
  writes: readonly MeasuredWrite[],
  { isMove, keepCounters, nodesPerSecondMax, juteMaxBuffer, hasUnlisted }: AtomicitySettings,
): AtomicityObstacle | null {
  if (isMove) return 'move';
  if (keepCounters === true) return 'counters';
  if (nodesPerSecondMax !== null) return 'rate';

  const unfit = writes.find(({ review }) => review?.multiBytes == null);
  if (unfit !== undefined) return unfit.action === 'create' && unfit.kind !== 'persistent' ? 'mode' : 'acl';

  const bytes = writes.reduce((sum, { review }) => sum + (review?.multiBytes ?? 0), 0);
  return hasUnlisted || bytes > getMaxMultiBytes(juteMaxBuffer) ? 'size' : null;
}
