/** What a report on space says of one subtree. */

import type { Bulk, SpaceReport, Subtree } from '../../../contract/search.ts';
import { parentPath } from '../../../model/zpath.ts';

export type Measure = 'bytes' | 'nodes';
export type Nearness = 'wrong' | 'risky';

/** The children that the report has, the largest first. */
export const childrenIn = ({ subtrees }: SpaceReport, path: string, by: Measure): Subtree[] =>
  subtrees.filter((each) => parentPath(each.path) === path).sort((a, b) => b[by] - a[by]);

/** @param share of a limit */
export const nearness = (share: number): Nearness | null => (share > 0.8 ? 'wrong' : share > 0.5 ? 'risky' : null);

export interface NearLimit extends Bulk {
  readonly what: 'values' | 'lists';
  readonly tone: Nearness;
}

/** Values and lists that take more than half of a reply, the worst first. */
export const nearLimit = (report: SpaceReport, juteMaxBuffer: number): NearLimit[] => (['values', 'lists'] as const)
  .flatMap((what) => report[what].flatMap((bulk) => {
    const tone = nearness(bulk.bytes / juteMaxBuffer);
    return tone === null ? [] : [{ ...bulk, what, tone }];
  }))
  .sort((a, b) => b.bytes - a.bytes);
