/** Creates the missing ancestors of a job's target, and deletes them when the job's archive is restored. */

import { znodeExists } from '../../client/znode-existence.ts';
import { listAuthenticatedIdentities } from '../../model/acl-rights.ts';
import { OPEN_ACL } from '../../model/acl.ts';
import { isKeeperError, UsageError } from '../../model/errors.ts';
import { inheritAcl } from '../../model/inherited-acl.ts';
import { getPublicPerms, getPublicPermsLimit } from '../../model/public-access.ts';
import { getParentPath } from '../../model/znode-path.ts';
import type { LiveSubtreeRef } from '../api.ts';
import { ChangeArchive } from '../archive/change-archive.ts';
import type { TransferJobRun } from '../run.ts';
import { NodeReader } from '../walk/node-reader.ts';
import { INHERIT_ACL_HINT, leavesAclToAdmin } from './new-acls.ts';

/** Returns the missing ancestors of a job's target, topmost first. */
export async function listMissingParents(run: TransferJobRun, to: LiveSubtreeRef): Promise<string[]> {
  const ancestors: string[] = [];
  for (let path = getParentPath(to.path); path !== null; path = getParentPath(path)) ancestors.unshift(path);

  const endpoint = run.endpoint(to);
  const exists = await Promise.all(ancestors.map((path) => endpoint.read((client) => znodeExists(client, path))));
  return exists.includes(false) ? ancestors.slice(exists.indexOf(false)) : [];
}

/**
 * The new znodes have no data, and inherit the ACL of the nearest existing ancestor, unless the job has `openAcl`. If
 * that ACL is hidden, they get the job's `newAcl`. A dry run only reports them.
 *
 * @throws UsageError BadOptions if that ACL is not known in full, or NoNode if the chroot is missing.
 * @throws HazardRefusal if `openAcl` or `newAcl` needs consent.
 */
export async function createMissingParents(run: TransferJobRun, to: LiveSubtreeRef): Promise<void> {
  const endpoint = run.endpoint(to);
  const missing = await listMissingParents(run, to);
  const [topmost] = missing;
  if (topmost === undefined) return;

  const nearest = getParentPath(topmost);
  if (nearest === null) throw new UsageError('NoNode', 'the root znode does not exist (NoNode)');
  if (leavesAclToAdmin(run.options)) return void run.createdParents.push(...missing);

  const [head, session] = await Promise.all([
    new NodeReader(endpoint, true).readMetadata(nearest),
    endpoint.readIdentities(),
  ]);
  const nearestAcl = head.absent === null ? head.acl : null;
  const inherited = inheritAcl(nearestAcl, listAuthenticatedIdentities(session));
  const knownAcl = inherited.kind === 'known' ? inherited.acl : run.options.newAcl;
  const acl = run.options.openAcl === true ? OPEN_ACL : knownAcl;
  const hint = run.options.plannedLogin === 'other' ? `. ${INHERIT_ACL_HINT}` : '';
  if (acl === undefined)
    throw new UsageError(
      'BadOptions',
      `the missing parents would inherit the ACL of ${nearest}, which this session cannot read in full. State their ACL with --acl, add credentials with ADMIN permission on it, or create the parents first${hint}`,
    );

  // A script may have no plan. A plan and a dry run find the same hazard at the job's root.
  const opensAncestor = (getPublicPerms(acl) & ~getPublicPermsLimit(nearestAcl)) !== 0;
  if (opensAncestor && !run.options.dryRun) run.hazards.raise('opensParent', topmost);

  for (const path of missing) {
    if (!run.options.dryRun) {
      const created = await endpoint
        .read((client) => client.create(path, new Uint8Array(0), { acl }))
        .catch((error: unknown) => {
          // This makes the create idempotent, so it may be retried after a lost reply.
          if (!isKeeperError(error, 'NodeExists')) throw error;
        });
      if (created && run.deps.before instanceof ChangeArchive) await run.deps.before.saveParent(created.stat);
    }
    run.createdParents.push(path);
  }
}

/** Deletes the ancestors with these czxids, unless they have been given data, another ACL or other children. */
export async function deleteCreatedParents(
  run: TransferJobRun,
  to: LiveSubtreeRef,
  czxids: readonly string[],
): Promise<void> {
  const { counts } = run.report;
  if (czxids.length === 0 || counts.leave + counts.fail > 0) return;
  const endpoint = run.endpoint(to);
  const reader = new NodeReader(endpoint, false);
  // In a dry run, the child that the job would have deleted still exists.
  let children = run.options.dryRun && counts.remove > 0 ? 1 : 0;
  for (let parent = getParentPath(to.path); parent !== null; parent = getParentPath(parent)) {
    const path = parent;
    const head = await reader.readMetadata(path);
    if (head.absent !== null) return;
    const { czxid, version, aversion, numChildren } = head.stat;
    if (version + aversion > 0 || numChildren > children || !czxids.includes(`${czxid}`)) return;

    if (run.options.dryRun) children = 1;
    else
      try {
        await endpoint.read((client) => client.delete(path, 0));
      } catch (error) {
        if (isKeeperError(error, 'NotEmpty', 'BadVersion', 'NoAuth')) return;
        // This can follow a lost reply.
        if (!isKeeperError(error, 'NoNode')) throw error;
      }
    run.deletedParents.push(path);
  }
}
