/** What a report on space says of one subtree. */

import type { Bulk, SpaceReport, Subtree } from '../../contract.ts';
import { parentPath } from '../../../../core/model/zpath.ts';

export type Measure = 'bytes' | 'nodes';
export type Nearness = 'wrong' | 'risky';

/** The children that the report has, the largest first. */
export const childrenIn = ({ subtrees }: SpaceReport, path: string, by: Measure): Subtree[] =>
  subtrees.filter((each) => parentPath(each.path) === path).sort((a, b) => b[by] - a[by]);

/**
 * The parts of a subtree, down to where its bulk is: one that takes more than half gives way to its own parts, unless
 * what fills it is single values or is spread over many children.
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

/** Red only for what fails already: what comes near is a warning, as in Health. @param share of a limit */
export const nearness = (share: number): Nearness | null => (share >= 1 ? 'wrong' : share > 0.5 ? 'risky' : null);

export interface NearLimit extends Bulk {
  readonly what: 'values' | 'lists';
  readonly tone: Nearness;
}

/** Values and lists that take more than half of a reply, the worst first. */
export const nearLimit = (report: SpaceReport, juteMaxBuffer: number): NearLimit[] =>
  (['values', 'lists'] as const)
    .flatMap((what) =>
      report[what].flatMap((bulk) => {
        const tone = nearness(bulk.bytes / juteMaxBuffer);
        return tone === null ? [] : [{ ...bulk, what, tone }];
      }),
    )
    .sort((a, b) => b.bytes - a.bytes);
