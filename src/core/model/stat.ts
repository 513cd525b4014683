/** Defines the metadata of a znode as clients see it (Stat in zookeeper.jute). */

export interface Stat {
  /** The zxid of the transaction that created the znode. */
  readonly czxid: bigint;
  /** The zxid of the transaction that last set the znode's data. */
  readonly mzxid: bigint;
  /** The creation time, as Unix time in milliseconds. */
  readonly ctime: bigint;
  /** The time of the last data change, as Unix time in milliseconds. */
  readonly mtime: bigint;
  /** The number of changes to the data. */
  readonly version: number;
  /** The number of changes to the list of children. */
  readonly cversion: number;
  /** The number of changes to the ACL. */
  readonly aversion: number;
  /**
   * The id of the session that owns an ephemeral znode. It is 0 for all other znodes, including TTL and container
   * znodes.
   */
  readonly ephemeralOwner: bigint;
  readonly dataLength: number;
  readonly numChildren: number;
  /** The zxid of the transaction that last added or removed a child. */
  readonly pzxid: bigint;
}
