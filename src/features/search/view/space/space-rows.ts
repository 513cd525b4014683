/** Derives the rows for one subtree from a size analysis report. */

import type { Severity } from '#core/model/severity.ts';
import type { ZnodeDataOrChildListSize, SpaceUsageReport, SubtreeSize } from '../../contract.ts';
import { getParentPath } from '#core/model/znode-path.ts';

export type SubtreeSizeMetric = 'bytes' | 'nodes';

/** Returns the children of `path` that the report contains, largest first. */
export const getChildSubtreesBySize = (
  { subtrees }: SpaceUsageReport,
  path: string,
  metric: SubtreeSizeMetric,
): SubtreeSize[] => subtrees.filter((each) => getParentPath(each.path) === path).sort((a, b) => b[metric] - a[metric]);

/**
 * Returns the subtrees that account for most of the size of `root`, largest first.
 *
 * The list starts with the children of `root`. A subtree that holds more than half of the total size is then split into
 * its children, recursively. A subtree is not split if its largest child is a leaf, or if that child holds at most a
 * fifth of the subtree's size.
 */
export function findLargestSubtrees(
  report: SpaceUsageReport,
  root: SubtreeSize,
  metric: SubtreeSizeMetric,
): SubtreeSize[] {
  const expand = (part: SubtreeSize): SubtreeSize[] => {
    const children = part[metric] > root[metric] / 2 ? getChildSubtreesBySize(report, part.path, metric) : [];
    const [largest] = children;
    return largest !== undefined && largest.nodes > 1 && largest[metric] > part[metric] / 5
      ? children.flatMap(expand)
      : [part];
  };
  return getChildSubtreesBySize(report, root.path, metric)
    .flatMap(expand)
    .sort((a, b) => b[metric] - a[metric]);
}

/**
 * Returns the severity of a size: an error at or above the limit, and a warning above half of it. The Health view uses
 * the same thresholds.
 *
 * @param share The size as a fraction of the limit.
 */
export const getSizeLimitSeverity = (share: number): Severity | null =>
  share >= 1 ? 'error' : share > 0.5 ? 'warning' : null;

export interface NodeNearSizeLimit extends ZnodeDataOrChildListSize {
  readonly what: 'values' | 'lists';
  readonly severity: Severity;
}

/** Returns the values and child lists that use more than half of jute.maxbuffer, largest first. */
export const findNodesNearSizeLimit = (report: SpaceUsageReport, juteMaxBuffer: number): NodeNearSizeLimit[] =>
  (['values', 'lists'] as const)
    .flatMap((what) =>
      report[what].flatMap((replySize) => {
        const severity = getSizeLimitSeverity(replySize.bytes / juteMaxBuffer);
        return severity === null || replySize.isUnlisted ? [] : [{ ...replySize, what, severity }];
      }),
    )
    .sort((a, b) => b.bytes - a.bytes);
