/** Creates the missing ancestors of a job's target. */

import { znodeExists } from '../../client/znode-existence.ts';
import { listAuthenticatedIdentities } from '../../model/acl-rights.ts';
import { OPEN_ACL } from '../../model/acl.ts';
import { isKeeperError, UsageError } from '../../model/errors.ts';
import { inheritAcl } from '../../model/inherited-acl.ts';
import { getParentPath } from '../../model/znode-path.ts';
import type { LiveSubtreeRef } from '../api.ts';
import type { TransferJobRun } from '../run.ts';
import { NodeReader } from '../walk/node-reader.ts';

/**
 * The new znodes have no data, and inherit the ACL of the nearest existing ancestor, unless the job has `openAcl`. A dry
 * run only reports them.
 *
 * @throws UsageError BadOptions if that ACL is not known in full, or NoNode if the chroot is missing.
 */
export async function createMissingParents(run: TransferJobRun, to: LiveSubtreeRef): Promise<void> {
  const endpoint = run.endpoint(to);
  const ancestors: string[] = [];
  for (let path = getParentPath(to.path); path !== null; path = getParentPath(path)) ancestors.unshift(path);
  const exists = await Promise.all(ancestors.map((path) => endpoint.read((client) => znodeExists(client, path))));
  const firstMissing = exists.indexOf(false);
  if (firstMissing < 0) return;
  const nearest = ancestors[firstMissing - 1];
  if (nearest === undefined) throw new UsageError('NoNode', 'the root znode does not exist (NoNode)');
  const [head, session] = await Promise.all([
    new NodeReader(endpoint, true).readMetadata(nearest),
    endpoint.readIdentities(),
  ]);
  const ancestorAcl = run.options.openAcl === true ? OPEN_ACL : head.absent === null ? head.acl : null;
  const inherited = inheritAcl(ancestorAcl, listAuthenticatedIdentities(session));
  if (inherited.kind !== 'known')
    throw new UsageError(
      'BadOptions',
      `the missing parents would inherit the ACL of ${nearest}, which this session cannot read in full. Add credentials with ADMIN permission on it, or create the parents first`,
    );
  for (const path of ancestors.slice(firstMissing)) {
    if (!run.options.dryRun)
      await endpoint
        .read((client) => client.create(path, new Uint8Array(0), { acl: inherited.acl }))
        .catch((error: unknown) => {
          // This makes the create idempotent, so it may be retried after a lost reply.
          if (!isKeeperError(error, 'NodeExists')) throw error;
        });
    run.createdParents.push(path);
  }
}
