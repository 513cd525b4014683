/** The columns of a review: what differs, what the job will do about it, and when the znode was last modified. */

import { useFormat } from '#app/shared/view/i18n/use-format.ts';
import { useText } from '#app/shared/view/i18n/use-text.ts';
import { isZnodeRow, type CompareRow } from '../compare-rows.ts';
import type { NoteColumn } from '../difference-text.ts';
import type { DifferenceRows } from '../use-difference-rows.ts';
import {
  describeRowDifference,
  describeRowEffect,
  describeSettingDifference,
  findPlannedWrite,
  getReviewKind,
  isFromSnapshot,
} from './review-text.ts';
import type { ReviewListing } from './use-review-preview.ts';
import type { SelectionPlan } from './use-selection-plan.ts';

export function listReviewColumns(
  { work, job, changed }: ReviewListing,
  list: DifferenceRows,
  planning: SelectionPlan,
): NoteColumn[] {
  const { t } = useText();
  const { shortTime, dateTime } = useFormat();
  const kind = getReviewKind(work);
  const since = isFromSnapshot(work) ? 'sinceSnapshot' : 'sinceThen';

  function describeDifference(row: CompareRow): string {
    if (row.kind === 'setting') return describeSettingDifference(row, kind);
    if (row.kind === 'formatting') return t('compare.formatting');
    return describeRowDifference({ ...row.item, differences: row.differences }, kind);
  }

  function describeEffect(row: CompareRow) {
    const planned = findPlannedWrite(row, list, planning.byPath.value);
    return describeRowEffect(row, { list, source: 'a', planned, hasChanged: changed.has(row.path) });
  }

  function formatModified(row: CompareRow): string {
    const modifiedMs = row.item.review?.modifiedMs;
    if (!isZnodeRow(row)) return '';
    return modifiedMs ? shortTime(modifiedMs, job.startedAtMs) : '–';
  }

  return [
    {
      key: 'difference',
      label: t(kind === 'putBack' ? `jobReview.columns.${since}` : 'compare.difference'),
      text: describeDifference,
    },
    {
      key: 'effect',
      label: t(`jobReview.columns.${kind}`),
      text: (row) => describeEffect(row).text,
      getClass: (row) => describeEffect(row).tone,
    },
    {
      key: 'modified',
      label: t('jobReview.columns.modified'),
      kind: 'whole',
      spare: true,
      class: 'numeric',
      text: formatModified,
      title: ({ item: { review } }) => (review?.modifiedMs ? dateTime(review.modifiedMs) : undefined),
    },
  ];
}
