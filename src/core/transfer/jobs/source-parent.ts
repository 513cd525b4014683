/** Reads the ACL of a source znode's parent, which may lie outside the subtree that a job copies. */

import { getRelativeParent, toAbsolutePath } from '../../model/relative-path.ts';
import { getParentPath } from '../../model/znode-path.ts';
import type { SubtreeRef } from '../api.ts';
import type { OpenedSubtree } from '../read-subtree.ts';
import type { TransferJobRun } from '../run.ts';
import { NodeReader } from '../walk/node-reader.ts';
import { isPrivateAcl } from '../write/acl-rules.ts';

/**
 * Returns false if the parent is unknown, as for the root of an export.
 *
 * @param path The znode's path, relative to `from`.
 */
export async function hasPrivateParent(
  run: TransferJobRun,
  from: SubtreeRef,
  { file }: OpenedSubtree,
  path: string,
): Promise<boolean> {
  if (from.kind === 'live') {
    const parent = getParentPath(toAbsolutePath(from.path, path));
    if (parent === null) return false;

    const head = await new NodeReader(run.endpoint(from), true).readMetadata(parent);
    return head.absent === null ? isPrivateAcl(head.acl) : head.absent === 'unreadable';
  }

  const parent = getRelativeParent([from.below, path].filter(Boolean).join('/'));
  if (parent === null || file === undefined) return false;

  for await (const batch of file.records()) {
    const record = batch.find((each) => each.path === parent);
    if (record !== undefined) return isPrivateAcl(record.acl);
  }
  return false;
}
