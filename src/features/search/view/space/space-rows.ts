/** Derives the rows for one subtree from a size analysis report. */

import type { Bulk, SpaceReport, Subtree } from '../../contract.ts';
import { parentPath } from '../../../../core/model/zpath.ts';

export type Measure = 'bytes' | 'nodes';
export type Nearness = 'wrong' | 'risky';

/** Returns the children of `path` that the report contains, largest first. */
export const childrenIn = ({ subtrees }: SpaceReport, path: string, by: Measure): Subtree[] =>
  subtrees.filter((each) => parentPath(each.path) === path).sort((a, b) => b[by] - a[by]);

/**
 * Breaks a subtree down to show where most of its size is. A part that takes more than half of the total is replaced by
 * its children, unless its size comes from single values or is spread over many children.
 */
export function partsOf(report: SpaceReport, whole: Subtree, by: Measure): Subtree[] {
  const opened = (part: Subtree): Subtree[] => {
    const children = part[by] > whole[by] / 2 ? childrenIn(report, part.path, by) : [];
    const [largest] = children;
    return largest !== undefined && largest.nodes > 1 && largest[by] > part[by] / 5 ? children.flatMap(opened) : [part];
  };
  return childrenIn(report, whole.path, by)
    .flatMap(opened)
    .sort((a, b) => b[by] - a[by]);
}

/**
 * Returns an error at or above the limit, and a warning above half of the limit, as the Health view does.
 *
 * @param share The size as a fraction of the limit.
 */
export const nearness = (share: number): Nearness | null => (share >= 1 ? 'wrong' : share > 0.5 ? 'risky' : null);

export interface NearLimit extends Bulk {
  readonly what: 'values' | 'lists';
  readonly tone: Nearness;
}

/** Returns the values and child lists that use more than half of jute.maxbuffer, largest first. */
export const nearLimit = (report: SpaceReport, juteMaxBuffer: number): NearLimit[] =>
  (['values', 'lists'] as const)
    .flatMap((what) =>
      report[what].flatMap((bulk) => {
        const tone = nearness(bulk.bytes / juteMaxBuffer);
        return tone === null ? [] : [{ ...bulk, what, tone }];
      }),
    )
    .sort((a, b) => b.bytes - a.bytes);
