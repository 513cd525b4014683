/**
 * Determines the ACL for a new znode that has no ACL in the source, and for a parent znode that the job creates
 * automatically.
 */

import { widensAccess } from '../../model/acl-comparison.ts';
import { hasMaskedDigest, type Acl, type Id } from '../../model/acl.ts';
import { inheritAcl, intersectAcls } from '../../model/inherited-acl.ts';
import { isInSubtree, getParentPath } from '../../model/znode-path.ts';
import type { NodeRecord } from '../record.ts';
import type { NodeReader } from '../walk/node-reader.ts';
import type { NodeWriteRefusal } from './acl-rules.ts';

interface Ancestor {
  readonly path: string;
  /**
   * The ancestor's ACL, or null if the session may not read it. The server may have hidden the password hashes of its
   * `digest` entries.
   */
  readonly acl: readonly Acl[] | null;
}

const UNKNOWN_PARENT_ACL: NodeWriteRefusal = {
  reason: 'parentAclUnknown',
  message:
    "the znode would inherit its parent's ACL, which this session cannot read in full. Add credentials with ADMIN permission on the parent",
};

const DISJOINT_ACLS: NodeWriteRefusal = {
  reason: 'parentAclDisjoint',
  message:
    "cannot create this ancestor of the selected znodes. Its ACL in the source and its parent's ACL in the target have no permissions in common. Add this ancestor to the selection",
};

/** During a depth-first tree walk, tracks the ACLs of the current znode's ancestors. All paths are absolute. */
export class AncestorAclTracker {
  readonly #reader: NodeReader;
  readonly #identities: readonly Id[];
  readonly #stack: Ancestor[] = [];

  /** @param reader A reader that is configured to read ACLs. */
  constructor(reader: NodeReader, identities: readonly Id[]) {
    this.#reader = reader;
    this.#identities = identities;
  }

  /** Records the ACL that the job sets on a znode. The write may not have reached the server yet. */
  set(path: string, acl: readonly Acl[]): void {
    this.#popTo(path);
    this.#stack.push({ path, acl });
  }

  hasParentOf(path: string): boolean {
    this.#popTo(path);
    return this.#stack.at(-1)?.path === getParentPath(path);
  }

  /** Reads the ACL of the nearest existing ancestor. Throws the same errors as `NodeReader.readMetadata`. */
  async loadParentOf(path: string): Promise<void> {
    const parent = getParentPath(path) ?? path;
    let acl: readonly Acl[] | null = null;
    for (let at: string | null = parent; at !== null; at = getParentPath(at)) {
      const head = await this.#reader.readMetadata(at);
      if (head.absent === 'vanished') continue;
      acl = head.absent === null ? head.acl : null;
      break;
    }
    this.#popTo(path);
    this.#stack.push({ path: parent, acl });
  }

  /**
   * Returns the ACL that a new znode inherits from its parent. Call `hasParentOf` or `loadParentOf` for the znode
   * first.
   *
   * @param limit The ACL that the znode has in the source. The result grants only access that both this ACL and the
   *   parent's ACL grant.
   */
  inherit(limit: NodeRecord['acl']): { readonly acl: readonly Acl[] } | NodeWriteRefusal {
    const parent = this.#stack.at(-1)?.acl ?? null;
    const inherited = inheritAcl(parent, this.#identities);
    const ceiling = inherited.kind === 'known' ? inherited.acl : parent;
    if (ceiling === null) return UNKNOWN_PARENT_ACL;
    let acl = ceiling;
    if (limit !== null) acl = widensAccess(ceiling, limit) ? intersectAcls(ceiling, limit) : limit;
    if (acl.length === 0) return hasMaskedDigest(ceiling) ? UNKNOWN_PARENT_ACL : DISJOINT_ACLS;
    return hasMaskedDigest(acl) ? UNKNOWN_PARENT_ACL : { acl };
  }

  #popTo(path: string): void {
    for (let top = this.#stack.at(-1); top !== undefined && !isInSubtree(path, top.path); top = this.#stack.at(-1)) {
      this.#stack.pop();
    }
  }
}
