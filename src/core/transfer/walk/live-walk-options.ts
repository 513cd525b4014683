import type { Watcher } from '../../client/api.ts';
import type { NodeMetadataResult } from './node-reader.ts';
import type { NodeRecordOptions } from './slot-record.ts';

/** Selects the znodes that a `LiveSubtreeWalker` reads, and the parts of each. */
export interface LiveWalkOptions extends NodeRecordOptions {
  readonly ephemerals: boolean;
  readonly acl: boolean;
  /**
   * Whether to read znode data. A function decides per znode. If false, only the Stat and ACL are read, and the data is
   * null.
   */
  readonly data: boolean | ((path: string, head: NodeMetadataResult) => boolean);
  /**
   * Returns whether a znode or any descendant is needed. If not, it is not read. Null means that all znodes are read.
   */
  readonly within: ((relative: string) => boolean) | null;
  /** Selects the znodes that are reported as excluded instead of being read. */
  readonly isExcluded?: (relative: string) => boolean;
  /**
   * Returns whether a znode's Stat, ACL or data is needed. If not, the walk may only list the znode, which takes far
   * fewer requests. Its record then has no Stat and the kind `persistent`. If this function is set, the record of each
   * znode with children has their names.
   */
  readonly stat?: ((path: string) => boolean) | undefined;
  /** Whether to include the server's own subtree, such as /zookeeper, although the root is outside it. */
  readonly system?: boolean;
  /** Sets a child watch on every znode, which takes one more request for each. */
  readonly watch?: Watcher | undefined;
}
