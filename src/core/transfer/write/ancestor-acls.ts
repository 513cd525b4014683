/** Tracks the ACL of each new znode's parent. The znode inherits that ACL, or its own ACL is compared with it. */

import { maskDigestHashes, widensAccess } from '../../model/acl-comparison.ts';
import { hasMaskedDigest, Perms, type Acl, type Id } from '../../model/acl.ts';
import { inheritAcl, intersectAcls } from '../../model/inherited-acl.ts';
import { getPublicPermsLimit } from '../../model/public-access.ts';
import { getRelativeParent, isInRelativeSubtree, toAbsolutePath } from '../../model/relative-path.ts';
import { getParentPath } from '../../model/znode-path.ts';
import { asNodeRecord } from '../source.ts';
import type { NodeReader } from '../walk/node-reader.ts';
import type { ZnodeEntryPair } from '../walk/pairs.ts';
import type { NodeWriteRefusal } from './acl-rules.ts';

/** The ACL may be masked. It is null if the session may not read it. */
type ParentAcl = readonly Acl[] | null;

/** The ACL of a new znode's parent in the target, once the job has written that parent. */
export interface ParentAcls {
  readonly acl: ParentAcl;
  /** The ACL that the job replaces. It stays if the user clears that row of a review. */
  readonly former?: ParentAcl | undefined;
}

interface Ancestor extends ParentAcls {
  readonly path: string;
}

const UNKNOWN_PARENT_ACL: NodeWriteRefusal = {
  reason: 'parentAclUnknown',
  message:
    "the znode would inherit its parent's ACL, which this session cannot read in full. State its ACL with --acl, add credentials with ADMIN permission on the parent, or create the znode first",
};

const DISJOINT_ACLS: NodeWriteRefusal = {
  reason: 'parentAclDisjoint',
  message:
    "cannot create this ancestor of the selected znodes. Its ACL in the source and its parent's ACL in the target have no permissions in common. Add this ancestor to the selection",
};

/** Whether `acl` may grant access that the parent does not. Digest users are compared by name. */
export function isWiderThanParent({ acl: planned, former = planned }: ParentAcls, acl: readonly Acl[]): boolean {
  return [...new Set([planned, former])].some(
    (parent) =>
      parent === null || (widensAccess(parent, acl) && widensAccess(maskDigestHashes(parent), maskDigestHashes(acl))),
  );
}

/** Returns the permissions that the parent denies to everyone, if it is protected, and otherwise 0. */
export const getProtectedPerms = ({ acl }: ParentAcls): number => Perms.ALL & ~getPublicPermsLimit(acl);

/** Returns the parent as it was before the job, which does not depend on whether a review selects its row. */
export const getFormerParent = ({ acl, former = acl }: ParentAcls): ParentAcls => ({ acl: former });

/**
 * Returns the ACL that a new znode inherits from its parent.
 *
 * @param limit The ACL that the znode has in the source. The result grants only access that both this ACL and the
 *   parent's ACL grant.
 */
export function inheritParentAcl(
  { acl: parent }: ParentAcls,
  limit: ParentAcl,
  identities: readonly Id[],
  mayBeMasked: boolean,
): { readonly acl: readonly Acl[] } | NodeWriteRefusal {
  const inherited = inheritAcl(parent, identities);
  const ceiling = inherited.kind === 'known' ? inherited.acl : parent;
  if (ceiling === null) return UNKNOWN_PARENT_ACL;

  let acl = ceiling;
  if (limit !== null) acl = widensAccess(ceiling, limit) ? intersectAcls(ceiling, limit) : limit;
  if (acl.length === 0) return hasMaskedDigest(ceiling) ? UNKNOWN_PARENT_ACL : DISJOINT_ACLS;
  return hasMaskedDigest(acl) && !mayBeMasked ? UNKNOWN_PARENT_ACL : { acl };
}

/** Follows a depth-first walk. All paths are relative to the target's root. */
export class AncestorAclTracker {
  readonly #reader: NodeReader;
  readonly #root: string;
  readonly #stack: Ancestor[] = [];
  /** The ACLs of the parents that the walk does not provide. The key of the root's parent is null. */
  readonly #loaded = new Map<string | null, ParentAcl>();

  /** @param reader A reader that is configured to read ACLs. */
  constructor(reader: NodeReader, root: string) {
    this.#reader = reader;
    this.#root = root;
  }

  /** Reads the parent ACLs that the next pairs need. Throws the same errors as `NodeReader.readMetadata`. */
  async prepare(pairs: readonly ZnodeEntryPair[]): Promise<void> {
    const known = new Set<string | null>([...this.#stack, ...pairs.filter(revealsAcl)].map(({ path }) => path));
    const missing = pairs.filter(({ a, b }) => b === null && asNodeRecord(a) !== null);
    const parents = new Set(missing.map(({ path }) => getRelativeParent(path)));
    for (const parent of this.#loaded.keys()) if (!parents.has(parent)) this.#loaded.delete(parent);
    const unread = [...parents].filter((parent) => !known.has(parent) && !this.#loaded.has(parent));
    await Promise.all(
      unread.map(async (parent) => {
        const path = parent === null ? getParentPath(this.#root) : toAbsolutePath(this.#root, parent);
        this.#loaded.set(parent, await this.#readNearestAcl(path));
      }),
    );
  }

  /** Advances the walk to a znode. */
  visit(pair: ZnodeEntryPair): void {
    while (!isInRelativeSubtree(pair.path, this.#stack.at(-1)?.path ?? pair.path)) this.#stack.pop();
    if (revealsAcl(pair)) this.set(pair.path, pair.plannedAcl ?? asNodeRecord(pair.b)?.acl ?? null);
  }

  /** Records the ACL that the job sets on the current znode. The write may not have reached the server yet. */
  set(path: string, acl: ParentAcl, former?: ParentAcl): void {
    this.#stack.push({ path, acl, former });
  }

  findParent(path: string): ParentAcls {
    const parent = getRelativeParent(path);
    return this.#stack.findLast((each) => each.path === parent) ?? { acl: this.#loaded.get(parent) ?? null };
  }

  async #readNearestAcl(path: string | null): Promise<ParentAcl> {
    if (path === null) return null;
    const head = await this.#reader.readMetadata(path);
    if (head.absent === 'vanished') return this.#readNearestAcl(getParentPath(path));
    return head.absent === null ? head.acl : null;
  }
}

/** A missing znode needs no request either, because it gets children only if the job creates it. */
const revealsAcl = ({ b }: ZnodeEntryPair): boolean => b === null || asNodeRecord(b)?.acl != null;
