/**
 * Plans a restore from a data directory as an ordinary transfer job: which znodes to copy, from which point in time,
 * and how to treat existing ones.
 */

import { dataDirErrors } from '../contract/errors.ts';
import type { ZooKeeper } from '#core/client/api.ts';
import { znodeExists } from '#core/client/znode-existence.ts';
import type { CommandResult } from '#app/shared/contract/contract.ts';
import type { RestoreRequest } from '../contract.ts';
import { UsageError } from '#core/model/errors.ts';
import { isInSubtree, listPathsFromRoot } from '#core/model/znode-path.ts';
import { formatHexId } from '#core/model/zxid.ts';
import { getCommonAncestorPath } from '../core/log/deletion-bursts.ts';
import { throwIfIncompleteTree } from '../core/point-in-time.ts';
import type { DataDirReadOptions } from '../core/ports.ts';
import { toRestoreSelections, MAX_ZNODES_PER_RESTORE_JOB } from '../core/undo-session.ts';
import { toRelativePath } from '#core/model/relative-path.ts';
import type { OpenedDataDir } from './open-data-dir.ts';

/**
 * Returns the specification of a transfer job that performs the requested restore.
 *
 * @throws UsageError (BadPointInTime, NothingToRestore, TooManyNodes, or BadPath if the znodes are outside the target's
 *   chroot).
 */
export async function planRestoreFromDataDir(
  open: OpenedDataDir,
  request: RestoreRequest,
  target: { readonly connectionId: string; readonly client: ZooKeeper },
  readOptions: DataDirReadOptions,
): Promise<CommandResult<'dataDir.planRestore'>> {
  const at = request.what === 'node' ? request.zxid : request.sessionChanges;
  const { past, touched } = await open.borrowTree(at, readOptions);
  throwIfIncompleteTree(past);
  if (request.what === 'node' && !past.tree.has(request.path))
    throw new UsageError(
      'NothingToRestore',
      dataDirErrors.noZnode({ path: request.path, zxid: formatHexId(request.zxid) }),
    );

  const paths = request.what === 'node' ? new Set([request.path]) : touched;
  const sharedAncestor = [...paths].reduce(getCommonAncestorPath);
  const chroot = target.client.chroot || '/';
  if (!isInSubtree(sharedAncestor, chroot))
    throw new UsageError('BadPath', dataDirErrors.outsideChroot({ path: sharedAncestor, chroot }));

  // A job requires that the parent of its root exists on the target ensemble, but ancestors of the restored znodes may
  // have been deleted. So walk down toward `sharedAncestor`, and use the first missing znode as the root. If none is
  // missing, use `sharedAncestor`.
  let root = chroot;
  for (const path of listPathsFromRoot(sharedAncestor).filter(
    (each) => each.length > chroot.length && past.tree.has(each),
  )) {
    root = path;
    if (
      path === sharedAncestor ||
      !(await znodeExists(target.client, `/${toRelativePath(chroot, path)}`, { signal: readOptions.signal }))
    )
      break;
  }

  const jobSpec = {
    kind: 'write',
    from: { kind: 'file', file: open.dir.files.path, below: toRelativePath('/', root), at },
    connectionId: target.connectionId,
    path: `/${toRelativePath(chroot, root)}`,
    acl: true,
    ephemerals: false,
  } as const;
  if (request.what === 'node')
    return {
      ...jobSpec,
      policy: 'overwrite',
      removeExtra: false,
      only: toRestoreSelections(root, paths, request.below),
    };

  const only = toRestoreSelections(root, paths, false);
  // When only deletions are undone, the rebuilt tree contains just the deleted znodes and their ancestors. Skip znodes
  // that exist again on the ensemble, because they are newer than the deleted ones.
  if (request.sessionChanges.onlyDeletions)
    return {
      ...jobSpec,
      policy: 'skip',
      removeExtra: false,
      only: [
        { path: '', below: true },
        ...only.filter(({ ifMissing }) => ifMissing).slice(0, MAX_ZNODES_PER_RESTORE_JOB - 1),
      ],
    };

  if (only.length > MAX_ZNODES_PER_RESTORE_JOB)
    throw new UsageError('TooManyNodes', dataDirErrors.tooManyZnodes({ limit: MAX_ZNODES_PER_RESTORE_JOB }));
  return { ...jobSpec, policy: 'overwrite', removeExtra: true, only };
}
