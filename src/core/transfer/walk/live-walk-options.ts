import type { CancelSignal } from '../../base/signal.ts';
import type { Watcher } from '../../client/api.ts';
import type { Stat } from '../../model/stat.ts';
import type { KnownZnodes } from './known-znodes.ts';
import type { KnownWalkRoot } from './name-bound.ts';
import type { AclReadMode, NodeMetadataResult, LargeValueReader } from './node-reader.ts';
import type { NodeRecordOptions } from './slot-record.ts';

/** Selects the znodes that a `LiveSubtreeWalker` reads, and the parts of each. */
export interface LiveWalkOptions extends NodeRecordOptions {
  readonly ephemerals: boolean;
  readonly acl: AclReadMode;
  /**
   * Whether to read znode data. A function decides per znode. If false, only the Stat and ACL are read, and the data is
   * null.
   */
  readonly data: boolean | ((path: string, head: NodeMetadataResult) => boolean);
  /** Set if the walk limits or avoids the reads of large values. */
  readonly largeValues?: LargeValueReader | undefined;
  /**
   * Returns whether a znode or any descendant is needed. If not, it is not read. Null means that all znodes are read.
   */
  readonly within: ((relative: string) => boolean) | null;
  /** Selects the znodes that are reported as excluded instead of being read. */
  readonly isExcluded?: (relative: string) => boolean;
  /** Returns whether a znode's children are needed. `within` can decide only after they have been listed. */
  readonly descends?: ((relative: string, stat: Pick<Stat, 'numChildren'>) => boolean) | undefined;
  /**
   * Returns whether a znode's stat is needed. If not, its record may have only its path and children, and then counts as
   * persistent. Such a walk sends far fewer requests, but may call `within`, `isExcluded` and `descends` in any order.
   */
  readonly needsStat?: ((relative: string) => boolean) | undefined;
  /**
   * Whether the consumer may stop before the end, as at the last hit of a limit. A heavy list is then requested only
   * after it has taken every earlier znode.
   */
  readonly mayStopEarly?: boolean | undefined;
  /** The result of an earlier walk with the same root and `acl`. Small values are then read even if not needed. */
  readonly knownZnodes?: KnownZnodes | undefined;
  /** Saves a walk with `needsStat` its first round trips. */
  readonly knownRoot?: KnownWalkRoot | undefined;
  /** Returns the names to look up instead of listing a wide parent. The missing ones are reported as vanished. */
  readonly candidates?: (relative: string) => readonly string[];
  /** Whether the record of each listed znode has the names of its children. */
  readonly names?: boolean;
  /** The relative paths of the subtrees to walk, instead of the root. */
  readonly subtrees?: readonly string[];
  /** Cancels the walk without waiting for its replies. */
  readonly signal?: CancelSignal;
  /** Whether to include the server's own subtree, such as /zookeeper, although the root is outside it. */
  readonly system?: boolean;
  /** Sets a child watch on every znode, which takes one more request for each. */
  readonly watch?: Watcher | undefined;
}
