/** Chooses the two sides of the diff below the rows of a comparison. */

import type { TransferZnodeDetails, TransferZnodeResult } from '../../jobs/contract/jobs.ts';
import { useText } from '../../shared/view/i18n/use-text.ts';
import type { CompareRow } from './compare-rows.ts';
import { choosePathForMasks, listValueOrigins, type ComparisonSide } from './compare-sides.ts';
import { canCheckDifference, type ComparisonSideKey } from './difference-selection.ts';
import { toRevealedSetting } from './difference-text.ts';
import { isSelectable } from './review/review-selection.ts';
import { planZnodeCopy } from './row-selection.ts';

type Sides = readonly [ComparisonSide, ComparisonSide];
type Znode = TransferZnodeDetails | null;

interface CopyOfRow {
  readonly to: ComparisonSideKey;
  /** The checked rows of the znode, if it has any. */
  readonly leaves: readonly CompareRow[] | undefined;
  readonly planned: TransferZnodeResult | undefined;
}

/** Returns the props of a diff that shows both sides as they are. */
export function describeComparedDiff(row: CompareRow, sides: Sides) {
  const compared = {
    order: [sides[0].key, sides[1].key] as const,
    origins: listValueOrigins(sides, row.path),
    path: choosePathForMasks(sides, row.path),
    showsCounters: row.item.differences.includes('counter'),
  };
  const labels = { labelA: sides[0].name, labelB: sides[1].name };
  return { path: row.path, ...labels, compared, setting: toRevealedSetting(row, sides) };
}

/** Returns the props of a diff from the target's present state to its result. */
export function describeCopyDiff(row: CompareRow, sides: Sides, { to, leaves, planned }: CopyOfRow) {
  const { t } = useText();
  const directed: Sides = sides[0].key === to ? sides : [sides[1], sides[0]];
  const diff = { ...describeComparedDiff(row, directed), labelA: t('compare.nowIn', { name: directed[0].name }) };

  // Only a plan knows the ACL of a new znode, so until then the right side is the source.
  const isUnplanned = planned === undefined && row.item.action !== 'change';
  if (!canCheckDifference(row.item) || isUnplanned || (planned && !isSelectable(planned))) return diff;

  const copy = leaves && planZnodeCopy(leaves);
  const copiesAcl = (leaves?.[0] ?? row).item.differences.includes('acl') && copy?.keepsAcl !== true;
  function predict(source: Znode, target: Znode): Znode {
    if (source === null) return null;

    const { acl, aclMasked } = copiesAcl ? source : (target ?? source);
    const plannedAcl = target === null && planned?.review?.acl && { acl: planned.review.acl, aclMasked: false };
    return { ...(target ?? source), data: source.data, stat: null, acl, aclMasked, ...plannedAcl };
  }

  const unselectedLabel = row.item.settings?.length ? 'jobReview.ifAllSelected' : 'jobReview.ifSelected';
  return {
    ...diff,
    labelB: t(leaves ? 'jobReview.after.copy' : unselectedLabel),
    compared: { ...diff.compared, copied: copy?.settings && { to, ids: copy.settings } },
    predict,
  };
}
