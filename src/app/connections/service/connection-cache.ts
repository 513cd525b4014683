/** Caches information about an open connection to avoid repeated requests. Any entry can be dropped at any time. */

import type { SessionIdentities } from '#core/model/acl-rights.ts';
import type { SessionCloseImpact } from '../contract/connections.ts';
import type { Acl, Id } from '#core/model/acl.ts';
import { LruMap } from '../../shared/service/util/lru-map.ts';

/** The known identities of a session. */
export interface CachedSessionIdentities extends Pick<SessionIdentities, 'rivals'> {
  /** The full ids computed from the session's credentials, such as `digest user:hash`. */
  readonly own: readonly Id[];
  /**
   * The session's ids as the server reports them through whoAmI (3.7 and later). A digest id has only the user name,
   * without the hash. Null if the server cannot report the ids.
   */
  readonly reported: readonly Id[] | null;
}

export interface CachedAccessDeniedCheck {
  /**
   * The `czxid` and `aversion` that the znode had when its permissions were checked. The cached result is valid as long
   * as both are unchanged.
   */
  readonly czxid: bigint;
  readonly aversion: number;
  readonly locked: boolean | null;
}

/** An ACL together with the version of the znode that it was read from. */
export interface CachedAcl {
  readonly acl: readonly Acl[];
  readonly czxid: bigint;
  readonly aversion: number;
}

export interface CachedChildCount {
  readonly count: number;
  /** The monotonic time at which the count was read. */
  readonly atMs: number;
}

export const MAX_CACHED_PATHS = 20_000;
const MAX_EPHEMERALS = 1_000;
const MAX_LISTED_EPHEMERALS = 50;

/** Summarizes ephemeral znodes for the UI as their count and the first paths in sorted order. */
export function summarizeEphemeralPaths(paths: readonly string[]): SessionCloseImpact['ephemerals'] {
  return { count: paths.length, first: [...paths].sort().slice(0, MAX_LISTED_EPHEMERALS) };
}

export class ConnectionCache {
  /**
   * For each path, whether the znode's ACL denies access to this session. The tree shows a lock icon for a znode that
   * the session cannot access.
   */
  readonly locks = new LruMap<string, CachedAccessDeniedCheck>(MAX_CACHED_PATHS);
  /**
   * The last ACL read for each path. An entry stays after its znode is deleted, so that the znode can be recreated with
   * the same ACL.
   */
  readonly acls = new LruMap<string, CachedAcl>(MAX_CACHED_PATHS);
  /** The child count from each tree row's latest stat, keyed by path. */
  readonly counts = new LruMap<string, CachedChildCount>(MAX_CACHED_PATHS);
  /** The size of each znode's latest child list. A stat does not give the length of the names. */
  readonly listSizes = new LruMap<string, { readonly count: number; readonly bytes: number }>(MAX_CACHED_PATHS);
  identities: Promise<CachedSessionIdentities> | null = null;
  /** The ephemeral znodes that this app created. Used with servers that cannot list a session's ephemeral znodes. */
  readonly ephemerals = new LruMap<string, true>(MAX_EPHEMERALS);

  /** Removes a deleted znode from the list of ephemeral znodes that this app created. */
  onNodeDeleted(path: string): void {
    this.ephemerals.delete(path);
  }

  /** Drops the cached identities and permissions. Call this after adding credentials. */
  invalidatePermissions(): void {
    this.locks.clear();
    this.identities = null;
  }

  /**
   * Drops the cached identities. Call this after reconnecting, because the session may now be on a different or
   * upgraded server.
   */
  invalidateServerInfo(): void {
    this.identities = null;
  }

  /** Keeps `listSizes`, so that the next session can list the same children within the budget. */
  clear(): void {
    this.invalidatePermissions();
    this.invalidateServerInfo();
    this.acls.clear();
    this.counts.clear();
    this.ephemerals.clear();
  }
}
