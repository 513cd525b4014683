/**
 * Keeps the ACLs of a source from opening a target. A job widens access if an existing znode gets an ACL that grants
 * more, or if a new znode gives everyone a permission that its parent protects in the target but not in the source.
 */

import { expandAuthSchemeAclEntries } from '../../model/acl-change.ts';
import { widensAccess } from '../../model/acl-comparison.ts';
import type { SessionIdentities } from '../../model/acl-rights.ts';
import { Perms } from '../../model/acl.ts';
import { getPublicPerms, getPublicPermsLimit } from '../../model/public-access.ts';
import { getRelativeParent, isInRelativeSubtree } from '../../model/relative-path.ts';
import type { RaiseHazardFn } from '../hazard-gate.ts';
import type { NodeRecord } from '../record.ts';
import { asNodeRecord } from '../source.ts';
import type { ZnodeEntryPair } from '../walk/pairs.ts';
import { getStatedAcl } from './acl-rules.ts';
import { getProtectedPerms, type AncestorAclTracker, type ParentAcls } from './ancestor-acls.ts';
import type { WriteRule, ZnodeStep } from './step.ts';

type ReadParentLimitFn = (path: string) => Promise<number>;

interface WideningGuardOptions {
  readonly raise: RaiseHazardFn;
  readonly session: SessionIdentities;
  /** Reads the `getPublicPermsLimit` of a znode's parent in the source. It is null if new znodes need no check. */
  readonly readSourceParentLimit: ReadParentLimitFn | null;
  /** Whether a review decides about the new znodes, so that `rule` leaves them alone. */
  readonly areCreatesDecided: boolean;
}

/** Follows a depth-first walk. All paths are relative to the target's root. */
export class WideningGuard {
  readonly #options: WideningGuardOptions;
  readonly #sourceAncestors: { readonly path: string; readonly limit: number }[] = [];
  /** The parents that the walk does not provide: that of the root, and those before a checkpoint. */
  readonly #loadedParents = new Map<string | null, Promise<number>>();
  /** For each missing znode, the public permissions that its parent in the source does not protect. */
  readonly #candidates = new WeakMap<NodeRecord, number>();

  constructor(options: WideningGuardOptions) {
    this.#options = options;
  }

  readonly rule: WriteRule = (step) => {
    if (this.#widensAccess(step)) this.#options.raise('widensAccess', step.path);
    if (this.#opensParent(step)) this.#options.raise('opensParent', step.path);
    return step;
  };

  #widensAccess({ action, differences, target, want }: ZnodeStep): boolean {
    const current = asNodeRecord(target)?.acl;
    if (action !== 'change' || !differences.includes('acl') || !current || !want?.acl) return false;
    return widensAccess(current, expandAuthSchemeAclEntries(want.acl, this.#options.session));
  }

  #opensParent({ action, want, parentAcls, newAcl }: ZnodeStep): boolean {
    if (action !== 'create' || want === null || parentAcls === null) return false;
    return !this.#options.areCreatesDecided && newAcl?.choice !== 'parent' && this.wouldOpen(want, parentAcls);
  }

  /** Whether the ACL of a missing znode's source would open this parent. */
  wouldOpen(source: NodeRecord, parent: ParentAcls): boolean {
    return ((this.#candidates.get(source) ?? 0) & getProtectedPerms(parent)) !== 0;
  }

  /** Takes a parent that the job has read but not selected. A lookup would cost a request, or a scan of the file. */
  readonly noteSourceParent = ({ path, acl }: NodeRecord): void => {
    this.#loadedParents.set(path, Promise.resolve(acl === null ? Perms.ALL : getPublicPermsLimit(acl)));
  };

  /** Finds the source's parents of the next pairs. Call it after `ancestors.prepare`. */
  async prepare(pairs: readonly ZnodeEntryPair[], ancestors: AncestorAclTracker): Promise<void> {
    const { readSourceParentLimit: readLimit } = this.#options;
    if (readLimit === null) return;

    const stack = this.#sourceAncestors;
    const lookups: Promise<void>[] = [];

    for (const { path, a, b, plannedAcl, findings } of pairs) {
      while (!isInRelativeSubtree(path, stack.at(-1)?.path ?? path)) stack.pop();
      const parent = stack.at(-1);
      const source = asNodeRecord(a);
      const ownAcl = plannedAcl ?? findings?.sourceAcl ?? source?.acl ?? null;
      stack.push({ path, limit: ownAcl === null ? Perms.ALL : getPublicPermsLimit(ownAcl) });

      const acl = source?.aclMasked ? source.acl : getStatedAcl(source);
      if (b !== null || source === null || acl === null) continue;

      const perms = getPublicPerms(acl);
      if (parent?.path === getRelativeParent(path)) this.#candidates.set(source, perms & parent.limit);
      else if ((perms & getProtectedPerms(ancestors.findParent(path))) !== 0)
        lookups.push(this.#lookUpParent(readLimit, path, source, perms));
    }
    await Promise.all(lookups);
  }

  async #lookUpParent(readLimit: ReadParentLimitFn, path: string, source: NodeRecord, perms: number): Promise<void> {
    const parent = getRelativeParent(path);
    const limit = this.#loadedParents.get(parent) ?? readLimit(path);
    this.#loadedParents.set(parent, limit);
    this.#candidates.set(source, perms & (await limit));
  }
}
