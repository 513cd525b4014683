/** Groups the znodes of a subtree by their ACL. Memory use depends on the number of groups, not of znodes. */

import {
  MAX_ACL_SCAN_GROUPS,
  MAX_ACL_SCAN_NODES,
  MAX_ACL_SCAN_PATHS,
  MAX_PATHS_PER_ACL_GROUP,
  type AclScanResult,
  type PathSample,
} from '../contract/acl-editor.ts';
import { toCanonicalAclKey } from '#core/model/acl-change.ts';
import { ErrorCode } from '#core/model/error-code.ts';
import { KeeperError } from '#core/model/errors.ts';
import { findExcludedAncestors } from '#core/model/path-exclusions.ts';
import { toAbsolutePath } from '#core/model/relative-path.ts';
import { isSkippedEntry, type ZnodeRecordOrSkippedEntry } from '#core/transfer/source.ts';

export interface AclScanLimits {
  readonly nodes: number;
  readonly groups: number;
}

export interface AclScanOptions {
  readonly limits?: AclScanLimits;
  readonly excludePaths?: readonly string[] | undefined;
}

const DEFAULT_LIMITS: AclScanLimits = { nodes: MAX_ACL_SCAN_NODES, groups: MAX_ACL_SCAN_GROUPS };

/**
 * Groups the znodes of a subtree by ACL, for the preview of an ACL change. It uses the same rules as the `setAcl` job,
 * so that the preview and the job skip the same znodes.
 *
 * @param batches The entries of the subtree at `root`, with their ACLs.
 * @throws KeeperError NoNode if the root does not exist.
 */
export async function groupZnodesByAcl(
  root: string,
  batches: AsyncIterable<readonly ZnodeRecordOrSkippedEntry[]>,
  onProgress: (scanned: number) => void,
  { limits = DEFAULT_LIMITS, excludePaths }: AclScanOptions = {},
): Promise<AclScanResult> {
  const groups = new Map<string, AclScanResult['groups'][number]>();
  const masked: PathSample = { count: 0, paths: [] };
  const unreadable: PathSample = { count: 0, paths: [] };
  const exclusions = new Set(excludePaths);
  const countByExclusion = new Map<string, number>();
  let excludedCount = 0;
  let scanned = 0;
  let pathCount = 0;

  const toResult = (exceeded: AclScanResult['exceeded']): AclScanResult => {
    const subtrees = [...exclusions].map((path) => ({ path, count: countByExclusion.get(path) ?? 0 }));
    const excluded = { count: excludedCount, subtrees };
    return { scanned, groups: [...groups.values()], masked, unreadable, excluded, exceeded };
  };

  /**
   * Returns the group for a znode's ACL, and creates the group if needed. Returns null if that would exceed the maximum
   * number of groups.
   */
  function findGroup(entry: ZnodeRecordOrSkippedEntry): PathSample | null {
    if (isSkippedEntry(entry)) return unreadable;
    if (entry.acl === null || entry.aclMasked) return masked;
    const key = toCanonicalAclKey(entry.acl);
    if (!groups.has(key) && groups.size < limits.groups) groups.set(key, { acl: [...entry.acl], count: 0, paths: [] });
    return groups.get(key) ?? null;
  }

  for await (const batch of batches) {
    for (const entry of batch) {
      if (isSkippedEntry(entry) && entry.left !== 'unreadable') {
        if (entry.path === '') throw new KeeperError(ErrorCode.NoNode, root);
        continue;
      }
      if (scanned === limits.nodes) return toResult('nodes');
      const path = toAbsolutePath(root, entry.path);
      const matches = findExcludedAncestors(exclusions, path);
      if (matches.length > 0) {
        for (const match of matches) countByExclusion.set(match, (countByExclusion.get(match) ?? 0) + 1);
        excludedCount++;
        scanned++;
        continue;
      }
      const group = findGroup(entry);
      if (group === null) return toResult('groups');
      scanned++;
      group.count++;
      if (group.count === 1 || (group.count <= MAX_PATHS_PER_ACL_GROUP && pathCount < MAX_ACL_SCAN_PATHS)) {
        group.paths.push(path);
        pathCount++;
      }
    }
    onProgress(scanned);
  }
  return toResult(null);
}
