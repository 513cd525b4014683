/** The state that a filtered deletion saves in each checkpoint. zxids are in hex. */

import type { HazardKind } from '../../model/hazards.ts';
import type { NodeKind } from '../record.ts';

/** The position of a child among its siblings: its czxid in hex, and its relative path. */
export type ChildPosition = readonly [czxid: string, path: string];

/** The oldest child that is kept by czxid. If all matches are numbered, the lowest one kept by number follows. */
export type OldestKeptChild = readonly [czxid: string, path: string, lowestNumbered?: ChildPosition];

/** A match that the job has decided to delete, with the stat that it must have by then. */
export interface PlannedDeletion {
  /** The path relative to the job's root. */
  readonly path: string;
  readonly czxid: string;
  readonly version: number;
  readonly aversion: number;
  /** The cversion after the job has deleted all children. */
  readonly cversion: number;
  readonly dataLength: number;
  readonly kind: NodeKind;
  readonly warnings?: HazardKind[];
  /** Set for a match that is deleted with all its descendants. */
  readonly isSubtree?: true;
}

/** Why a match is not deleted, although all its descendants might be. */
export type MatchSkipReason = 'newest' | 'changed' | 'ephemeral' | 'inUse' | 'aclHidden';

/** The first znode that keeps a match from being deleted whole. `path` is relative to the job's root. */
export interface SubtreeObstacle {
  readonly reason: 'ephemeral' | 'unreadable' | 'aclHidden' | 'inUse' | 'changed' | 'excluded' | 'age' | 'denied';
  readonly path: string;
}

/** The current znode of the traversal, or one of its ancestors. */
export interface OpenZnodeState {
  readonly path: string;
  readonly numChildren: number;
  /** The deletion that follows when the subtree is complete, or null if the znode is not a match. */
  readonly deletion: PlannedDeletion | null;
  skipReason: MatchSkipReason | null;
  obstacle?: SubtreeObstacle;
  /** Whether the znode is in the subtree of one of the newest matches. */
  readonly isKept: boolean;
  /** The number of children that the job has decided to delete. */
  deletedChildren: number;
  /** Whether the znode may have issued sequence numbers. */
  hasIssuedSequence: boolean;
  isArchived: boolean;
  /** Null if no child is kept, because the whole subtree is deleted. Absent until the first child matches. */
  oldestKeptChild?: OldestKeptChild | null;
}

export interface DeletionCheckpoint {
  /** The time from which relative times in the filter are measured. */
  readonly atMs: number;
  readonly zoneMinutes: number;
  readonly open: readonly OpenZnodeState[];
  /** The deletions that start after this checkpoint is on disk. A resumed job completes them first. */
  readonly pending: readonly PlannedDeletion[];
  /** Whether the traversal has ended. */
  readonly isScanned: boolean;
}
