/** Defines the metadata of a znode as clients see it (Stat in zookeeper.jute). */

import { classifyEphemeralOwner } from './create-mode.ts';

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
   * The id of the session that owns an ephemeral znode. It is 0 for all other znodes, except that ClickHouse Keeper
   * reports the smallest 64-bit integer for a container. Use `getOwnerSession` instead of comparing it with 0.
   */
  readonly ephemeralOwner: bigint;
  readonly dataLength: number;
  readonly numChildren: number;
  /** The zxid of the transaction that last added or removed a child. */
  readonly pzxid: bigint;
}

type OwnedStat = Pick<Stat, 'ephemeralOwner'>;

/** Returns the session that owns an ephemeral znode, or null for any other znode. */
export function getOwnerSession({ ephemeralOwner }: OwnedStat): bigint | null {
  return classifyEphemeralOwner(ephemeralOwner, false) === 'session' ? ephemeralOwner : null;
}

/** Returns false if there is no stat. */
export const isEphemeralStat = (stat: OwnedStat | null | undefined): boolean =>
  stat != null && getOwnerSession(stat) !== null;

/**
 * Returns the kind of a znode on a live server. Container and TTL znodes count as persistent, because ZooKeeper does not
 * reveal them (DataNode.copyStat), and only some Keepers let Zooscope create a container.
 */
export const getKindFromStat = (stat: OwnedStat): 'persistent' | 'ephemeral' =>
  isEphemeralStat(stat) ? 'ephemeral' : 'persistent';
