/** What is remembered about an open connection to save requests. All of it may be forgotten at any time. */

import type { SessionEnding } from '../../contract/connections.ts';
import type { Acl, Id } from '../../../core/model/acl.ts';
import { RecentMap } from '../util/recent-map.ts';

/** Who this session is, as far as that is known. */
export interface Identities {
  /** Complete ids that its credentials stand for: `digest user:hash`. */
  readonly own: readonly Id[];
  /** As the server tells (whoAmI, 3.7): scheme and user, digests without their hash. Null where it cannot tell. */
  readonly reported: readonly Id[] | null;
}

export interface LockNote {
  /** The node and its ACL are the same as long as these are. */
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
  /** Monotonic, ms. */
  readonly atMs: number;
}

const PATHS_MAX = 20_000;
const VALUES_MAX = 200;
const EPHEMERALS_MAX = 1_000;
const TOLD_MAX = 50;

/** Ephemeral nodes for the view: how many, and the first of them. */
export function briefOf(paths: readonly string[]): SessionEnding['ephemerals'] {
  return { count: paths.length, first: [...paths].sort().slice(0, TOLD_MAX) };
}

export class ConnectionNotes {
  /** Whether rows are locked, by path. */
  readonly locks = new RecentMap<string, LockNote>(PATHS_MAX);
  /** The last ACL read for each row. It outlives the znode, so that a deleted znode can be recreated with it. */
  readonly acls = new RecentMap<string, AclNote>(PATHS_MAX);
  /** How many children rows had when their stat was read, by path. */
  readonly counts = new RecentMap<string, CountNote>(PATHS_MAX);
  /** Data last read at watched paths, for the feed's old values; only short ones. */
  readonly values = new RecentMap<string, { readonly data: Uint8Array | null; readonly mzxid: bigint }>(VALUES_MAX);
  identities: Promise<Identities> | null = null;
  /** Ephemeral nodes that were created here, for servers that cannot tell whose they are. */
  readonly ephemerals = new RecentMap<string, true>(EPHEMERALS_MAX);

  /** A node is gone. */
  deleted(path: string): void {
    this.values.delete(path);
    this.ephemerals.delete(path);
  }

  /** New credentials change what may be read. */
  forgetRights(): void {
    this.locks.clear();
    this.identities = null;
  }

  /** Behind a new connection may be another server, or the same one after an upgrade. */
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
