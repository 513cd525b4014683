/** Collects what a preview says about a filter: its resolved dates, sample paths and ineffective exclusions. */

import { getParentPath, listPathsFromRoot } from '../model/znode-path.ts';
import { toFilterCandidate } from './candidate.ts';
import { evaluateFilter, resolveFilterTime, type FilterClock, type FilterEvaluationContext } from './matcher.ts';
import { parseFilter } from './parse-filter.ts';
import { suggestGlobCondition } from './suggestions.ts';
import { listPathExclusions, listWrittenConditions, type WrittenCondition } from './written-filter.ts';

export const MAX_SAMPLE_PATHS = 5;

/** All paths are absolute. */
export interface FilterPreview {
  readonly times: { condition: string; field: 'ctime' | 'mtime'; before: boolean; atMs: number }[];
  readonly selected: string[];
  readonly kept: string[];
  /** The exclusions by name or path that applied to no znode. */
  readonly unusedExclusions: string[];
  /** Samples of selected znodes that have an ancestor to which such an exclusion applies. */
  readonly belowExcluded: string[];
  /** Set if nothing is selected, and a condition has braces that were probably meant as alternatives. */
  readonly suggestedCondition?: string | undefined;
}

const formatCondition = ({ text, isNegated }: WrittenCondition): string => (isNegated ? `not ${text}` : text);

/** Returns the preview of a filter that has not been applied yet, which has only the dates. */
export function createFilterPreview(filter: string, clock: FilterClock): FilterPreview {
  const times = listWrittenConditions(filter).flatMap((each) => {
    const { node, isNegated } = each;
    if (!('moment' in node)) return [];
    const atMs = resolveFilterTime(node.moment, clock);
    return { condition: formatCondition(each), field: node.on, before: node.before !== isNegated, atMs };
  });
  return { times, selected: [], kept: [], unusedExclusions: [], belowExcluded: [] };
}

export class FilterPreviewCollector {
  readonly #root: string;
  readonly #context: FilterEvaluationContext;
  readonly #preview: FilterPreview;
  readonly #exclusions: readonly WrittenCondition[];
  readonly #unused: Set<WrittenCondition>;
  readonly #globCondition: string | null;
  /** The last parent that was found not to be excluded, so that its other children need no check. */
  #checkedParent = '';

  constructor(filter: string, root: string, clock: FilterClock) {
    this.#root = root;
    this.#context = { ...clock, sessionsOf: new Map() };
    this.#preview = createFilterPreview(filter, clock);
    this.#exclusions = listPathExclusions(filter);
    this.#unused = new Set(this.#exclusions);

    const parsed = parseFilter(filter).filter;
    this.#globCondition = parsed && suggestGlobCondition(parsed);
  }

  get preview(): FilterPreview {
    const suggestedCondition = this.#preview.selected.length === 0 ? this.#globCondition : null;
    return {
      ...this.#preview,
      unusedExclusions: [...this.#unused].map(formatCondition),
      ...(suggestedCondition !== null && { suggestedCondition }),
    };
  }

  /** Records a znode, or the root of a subtree that is not read. */
  add(path: string, outcome: 'selected' | 'kept'): void {
    for (const each of this.#unused) if (this.#excludes(each, path)) this.#unused.delete(each);
    if (path === this.#root) return;
    const { [outcome]: samples, belowExcluded } = this.#preview;
    if (samples.length < MAX_SAMPLE_PATHS && !samples.includes(path)) samples.push(path);
    if (outcome === 'kept' || this.#exclusions.length === 0 || belowExcluded.length === MAX_SAMPLE_PATHS) return;
    const parent = getParentPath(path) ?? '/';
    if (parent === this.#checkedParent) return;
    const ancestors = listPathsFromRoot(parent).filter(({ length }) => length > this.#root.length);
    const isExcluded = (ancestor: string): boolean =>
      this.#exclusions.some((each) => each.node.on !== 'below' && this.#excludes(each, ancestor));
    if (ancestors.some(isExcluded)) belowExcluded.push(path);
    else this.#checkedParent = parent;
  }

  /** An exclusion that is too costly to match here may apply. */
  #excludes({ node, isNegated }: WrittenCondition, path: string): boolean {
    return evaluateFilter(node, toFilterCandidate(path, undefined), this.#context) !== !isNegated;
  }
}
