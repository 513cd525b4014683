/** Reads the ACL of a source znode's parent, which may lie outside the subtree that a job copies. */

import { Perms } from '../../model/acl.ts';
import { getPublicPermsLimit } from '../../model/public-access.ts';
import { getRelativeParent, toAbsolutePath } from '../../model/relative-path.ts';
import { getParentPath } from '../../model/znode-path.ts';
import type { LiveSubtreeRef, SubtreeRef } from '../api.ts';
import type { OpenedSubtree } from '../read-subtree.ts';
import type { TransferJobRun } from '../run.ts';
import { NodeReader } from '../walk/node-reader.ts';
import { findOwnExportZxid } from '../write/later-changes.ts';

/**
 * Returns the parent's `getPublicPermsLimit`. An unknown parent, such as that of an export's root, protects nothing.
 * Only if the export returns to where it was taken, its root was as writable there before.
 *
 * @param path The znode's path, relative to `from`.
 */
export async function readSourceParentLimit(
  run: TransferJobRun,
  { from, to }: { readonly from: SubtreeRef; readonly to: LiveSubtreeRef },
  opened: OpenedSubtree,
  path: string,
): Promise<number> {
  if (from.kind === 'live') {
    const parent = getParentPath(toAbsolutePath(from.path, path));
    if (parent === null) return Perms.ALL;

    const head = await new NodeReader(run.endpoint(from), true).readMetadata(parent);
    if (head.absent === null) return head.acl === null ? Perms.ALL : getPublicPermsLimit(head.acl);
    return head.absent === 'unreadable' ? getPublicPermsLimit(null) : Perms.ALL;
  }

  const parent = getRelativeParent([from.below, path].filter(Boolean).join('/'));
  if (parent === null) return (await findOwnExportZxid(run, opened, '', to)) === null ? Perms.ALL : Perms.READ;

  for await (const batch of opened.file?.records() ?? []) {
    const record = batch.find((each) => each.path === parent);
    if (record !== undefined) return record.acl === null ? Perms.ALL : getPublicPermsLimit(record.acl);
  }
  return Perms.ALL;
}
