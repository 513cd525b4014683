/** Remembers the latest writes of a connection's sessions, including those of its consoles and jobs. */

import type { AppliedWrite } from '#core/client/api.ts';
import type { Stat } from '#core/model/stat.ts';
import { listPathsFromRoot } from '#core/model/znode-path.ts';

/** A job's transactions are consecutive unless another client writes in between, so they need few ranges. */
const MAX_ZXID_RANGES = 20_000;
const MAX_PATHS = 10_000;

/** Dropping half at a time keeps a job's millions of writes cheap. */
function setBounded<T>(map: Map<string, T>, path: string, value: T): void {
  map.delete(path);
  map.set(path, value);
  if (map.size <= MAX_PATHS) return;
  for (const oldest of map.keys().take(MAX_PATHS / 2)) map.delete(oldest);
}

type AclVersion = Pick<Stat, 'czxid' | 'aversion'>;

/** All paths include the chroot. */
export class OwnWrites {
  /** They are sorted, and searched from the end, because almost every zxid in question is a recent one. */
  #ranges: { readonly first: bigint; last: bigint }[] = [];
  readonly #deletionZxids = new Map<string, bigint>();
  readonly #acls = new Map<string, AclVersion>();

  readonly add = ({ zxid, deletedPaths, acl }: AppliedWrite): void => {
    this.#addZxid(zxid);
    for (const path of deletedPaths) setBounded(this.#deletionZxids, path, zxid);
    if (acl !== undefined) setBounded(this.#acls, acl.path, { czxid: acl.stat.czxid, aversion: acl.stat.aversion });
  };

  hasTransaction(zxid: bigint): boolean {
    const range = this.#ranges.findLast(({ first }) => first <= zxid);
    return range !== undefined && zxid <= range.last;
  }

  /** A deleted ancestor counts too, because only the last paths of a large deletion are remembered. */
  hasDeleted(path: string, czxid: bigint): boolean {
    return listPathsFromRoot(path).some((each) => (this.#deletionZxids.get(each) ?? 0n) > czxid);
  }

  hasSetAcl(path: string, { czxid, aversion }: AclVersion): boolean {
    const written = this.#acls.get(path);
    return written?.czxid === czxid && written.aversion === aversion;
  }

  clear(): void {
    this.#ranges = [];
    this.#deletionZxids.clear();
    this.#acls.clear();
  }

  /** The replies of different sessions can arrive out of order. */
  #addZxid(zxid: bigint): void {
    const at = this.#ranges.findLastIndex(({ first }) => first <= zxid);
    const previous = this.#ranges[at];
    if (previous === undefined || previous.last < zxid - 1n)
      this.#ranges.splice(at + 1, 0, { first: zxid, last: zxid });
    else if (previous.last < zxid) previous.last = zxid;

    if (this.#ranges.length > MAX_ZXID_RANGES) this.#ranges = this.#ranges.slice(MAX_ZXID_RANGES / 2);
  }
}
