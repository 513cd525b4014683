/** Creates a znode and its missing parents. The UI, the console and chroot creation share this code. */

import type { Acl } from '#core/model/acl.ts';
import { CreateMode } from '#core/model/create-mode.ts';
import { isKeeperError } from '#core/model/errors.ts';
import { chooseAclsForRecreatedParents, type ParentAcl } from '#core/model/inherited-acl.ts';
import type { Stat } from '#core/model/stat.ts';
import { readNearestAncestor, type NearestAncestor } from './ancestors.ts';
import type { CreateZnodeRequest, CreateZnodeResult, ZnodeCreationDeps } from './create-once.ts';

export interface NodeAndParentAcls {
  readonly acl: readonly Acl[];
  /** The ACL of the missing parents. */
  readonly parentAcl: readonly Acl[];
}

export interface CreationWithParents {
  readonly znode: Omit<CreateZnodeRequest, 'acl'>;
  readonly ancestor: NearestAncestor;
  readonly acls: NodeAndParentAcls;
  /**
   * Chooses the ACLs again after another client has created one of the missing parents. That parent may have a stricter
   * ACL.
   */
  readonly chooseAcls: (ancestor: NearestAncestor) => NodeAndParentAcls | Promise<NodeAndParentAcls>;
  /** The ACLs that the missing parents had before they were deleted. */
  readonly previousParents?: readonly ParentAcl[] | undefined;
}

/**
 * Creates the missing parents below `ancestor` as persistent znodes without data, and then creates `znode`.
 *
 * @param create Sends one request at most once. Its errors propagate.
 */
export async function createWithParents(
  session: Pick<ZnodeCreationDeps, 'client' | 'signal'>,
  creation: CreationWithParents,
  create: (request: CreateZnodeRequest, parent: Stat | null, isParent: boolean) => Promise<CreateZnodeResult>,
): Promise<CreateZnodeResult> {
  const { znode, ancestor, acls, previousParents = [] } = creation;
  let parentStat = ancestor.stat;
  for (const { path, acl } of chooseAclsForRecreatedParents(ancestor.missing, acls.parentAcl, previousParents)) {
    try {
      parentStat = (await create({ path, data: null, mode: CreateMode.PERSISTENT, acl }, parentStat, true)).stat;
    } catch (error) {
      if (!isKeeperError(error, 'NodeExists')) throw error;
      const nearer = await readNearestAncestor(session.client, ancestor.missing.at(-1) ?? path, session.signal);
      if (nearer.missing.length >= ancestor.missing.length) throw error;
      return createWithParents(
        session,
        { ...creation, ancestor: nearer, acls: await creation.chooseAcls(nearer) },
        create,
      );
    }
  }
  return create({ ...znode, acl: acls.acl }, parentStat, false);
}
