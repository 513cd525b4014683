/** Caches information about an open connection to avoid repeated requests. Any entry can be dropped at any time. */

import type { SessionEnding } from '../../contract/connections.ts';
import type { Acl, Id } from '../../../core/model/acl.ts';
import { RecentMap } from '../util/recent-map.ts';

/** The known identities of a session. */
export interface Identities {
  /** The full ids computed from the session's credentials, such as `digest user:hash`. */
  readonly own: readonly Id[];
  /**
   * The ids that the server reports through whoAmI (3.7 and later), with digest ids lacking their hash. Null if the
   * server cannot report them.
   */
  readonly reported: readonly Id[] | null;
}

export interface LockNote {
  /**
   * The cached state is valid while `czxid` and `aversion` are unchanged, since the znode and its ACL are then the
   * same.
   */
  readonly czxid: bigint;
  readonly aversion: number;
  readonly locked: boolean | null;
}

/** An ACL together with the version of the znode that it was read from. */
export interface AclNote {
  readonly acl: readonly Acl[];
  readonly czxid: bigint;
  readonly aversion: number;
}

export interface CountNote {
  readonly count: number;
  /** The monotonic time at which the count was read. */
  readonly atMs: number;
}

const PATHS_MAX = 20_000;
const VALUES_MAX = 200;
const EPHEMERALS_MAX = 1_000;
const TOLD_MAX = 50;

/** Summarizes ephemeral znodes for the UI as their count and the first paths in sorted order. */
export function briefOf(paths: readonly string[]): SessionEnding['ephemerals'] {
  return { count: paths.length, first: [...paths].sort().slice(0, TOLD_MAX) };
}

export class ConnectionNotes {
  /** Whether each tree row shows a lock because of its ACL, keyed by path. */
  readonly locks = new RecentMap<string, LockNote>(PATHS_MAX);
  /** The last ACL read for each row. It outlives the znode, so that a deleted znode can be recreated with it. */
  readonly acls = new RecentMap<string, AclNote>(PATHS_MAX);
  /** The child count from each tree row's latest stat, keyed by path. */
  readonly counts = new RecentMap<string, CountNote>(PATHS_MAX);
  /** The last data read at watched paths, which the feed shows as the old value. Only short values are cached. */
  readonly values = new RecentMap<string, { readonly data: Uint8Array | null; readonly mzxid: bigint }>(VALUES_MAX);
  identities: Promise<Identities> | null = null;
  /** The ephemeral znodes that this app created. Used with servers that cannot list a session's ephemeral znodes. */
  readonly ephemerals = new RecentMap<string, true>(EPHEMERALS_MAX);

  /** Drops the cached value and the ephemeral record of a deleted znode. */
  deleted(path: string): void {
    this.values.delete(path);
    this.ephemerals.delete(path);
  }

  /** Call this after adding credentials, because they change what the session may read. */
  forgetRights(): void {
    this.locks.clear();
    this.identities = null;
  }

  /** Call this after reconnecting, because the session may now be on a different or upgraded server. */
  forgetServers(): void {
    this.identities = null;
  }

  forgetAll(): void {
    this.forgetRights();
    this.forgetServers();
    this.acls.clear();
    this.counts.clear();
    this.values.clear();
    this.ephemerals.clear();
  }
}
