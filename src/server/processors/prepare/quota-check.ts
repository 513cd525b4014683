/**
 * Enforces quotas (ZooKeeperServer.checkQuota). Exceeding a soft limit is logged, and exceeding a hard limit is
 * rejected.
 */

import { ErrorCode } from '../../../core/model/error-code.ts';
import { pathLineage } from '../../../core/model/zpath.ts';
import { limitsPath, parseQuota, statsPath } from '../../../core/model/quota-nodes.ts';
import type { TreeReader } from '../../tree/tree-reader.ts';
import type { PrepareContext } from './prepare-context.ts';
import { refuse } from '../refusal.ts';

/**
 * Checks a write against the nearest quota if enforceQuota is on. A soft limit applies only if no hard limit is set.
 *
 * @param addedBytes The change in data size that the write causes.
 * @param addedNodes The change in the number of znodes that the write causes.
 * @throws KeeperError (QuotaExceeded) if the write would exceed a hard limit.
 */
export function checkQuota(context: PrepareContext, path: string, bytesMore: number, countMore: number): void {
  if (!context.options.enforceQuota) return;
  const top = quotaAbove(context.tree, path);
  if (top === null) return;
  const limits = quotaAt(context.tree, limitsPath(top));
  const stats = quotaAt(context.tree, statsPath(top));
  if (limits === null || stats === null) return;
  const check = (what: 'count' | 'bytes', hardLimit: string, more: number): void => {
    const hard = limits.get(hardLimit) ?? -1;
    const limit = hard > -1 ? hard : (limits.get(what) ?? -1);
    const used = (stats.get(what) ?? -1) + more;
    if (more === 0 || limit < 0 || used <= limit) return;
    context.quotaPassed?.(top, what, used, limit, hard > -1);
    if (hard > -1) refuse(ErrorCode.QuotaExceeded);
  };
  check('count', 'countHardLimit', countMore);
  check('bytes', 'byteHardLimit', bytesMore);
}

/** Returns the path itself or its closest ancestor that has a quota, or null if there is none. */
function quotaAbove(tree: TreeReader, path: string): string | null {
  const lineage = pathLineage(path);
  for (let i = lineage.length - 1; i > 0; i--) {
    const at = lineage[i] as string;
    if (tree.node(limitsPath(at)) !== undefined) return at;
  }
  return null;
}

function quotaAt(tree: TreeReader, path: string): ReadonlyMap<string, number> | null {
  const node = tree.node(path);
  return node === undefined ? null : parseQuota(node.data);
}
