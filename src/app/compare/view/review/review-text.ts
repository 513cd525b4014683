/** Describes a review and its rows in the UI's language. */

import { needsExplicitSelection } from '#core/model/hazards.ts';
import { type ReviewableJobSpec, getTransferJobKind } from '#app/jobs/contract/jobs.ts';
import { useZnodeJobResultFormatter } from '#app/jobs/view/use-znode-job-result-formatter.ts';
import { useText } from '#app/shared/view/i18n/use-text.ts';
import { isSelectable, type ReviewRow } from './review-selection.ts';

export type ReviewKind = 'putBack' | 'import' | 'copy' | 'move';

export const getReviewKind = (work: ReviewableJobSpec): ReviewKind => getTransferJobKind(work) as ReviewKind;

export const isFromSnapshot = ({ from }: ReviewableJobSpec): boolean =>
  from.kind === 'file' && from.snapshot !== undefined;

export const formatReviewTitle = (work: ReviewableJobSpec, formatPath: (path: string) => string): string =>
  `${useText().t(`jobReview.titles.${getReviewKind(work)}`)} ${formatPath(work.path)}`;

function getChangedPart({ differences }: ReviewRow): 'data' | 'acl' | 'both' | null {
  if (differences.includes('data')) return differences.includes('acl') ? 'both' : 'data';
  return differences.includes('acl') ? 'acl' : null;
}

export const isUncomparedRow = ({ reason }: ReviewRow): boolean => reason === 'unreadable' || reason === 'notExported';

export function describeRowDifference(row: ReviewRow, kind: ReviewKind): string {
  const isDeletion = row.action === 'remove' || row.reason === 'hasChildren';
  const changed = row.warnings?.includes('aclNotCopied') ? 'both' : getChangedPart(row);
  const difference = row.action === 'create' ? 'missing' : isDeletion ? 'extra' : changed;
  if (difference === null) return isUncomparedRow(row) ? useText().t('compare.skipped') : '–';
  return useText().t(`jobReview.${kind === 'putBack' ? 'since' : 'differences'}.${difference}`);
}

export interface SettingCounts {
  readonly copied: number;
  /** How many of the copied settings the target loses. */
  readonly removed: number;
}

function describeSettingsEffect(effect: 'data' | 'both', { copied, removed }: SettingCounts): string {
  const { count } = useText();
  if (removed === 0) return count(`jobReview.settingEffects.${effect}`, copied);
  if (removed === copied) return count(`jobReview.settingRemovals.${effect}`, removed);
  return count(`jobReview.settingRemovalsAndChanges.${effect}`, removed, { changed: copied - removed });
}

/** @param settings Its counts are zero if the value is copied whole. */
export function describeRowEffect(
  row: ReviewRow,
  isSelected: boolean,
  hasChanged: boolean,
  settings: SettingCounts,
): string {
  const { t } = useText();
  const describe = useZnodeJobResultFormatter();
  if (!isSelectable(row)) return t('jobReview.effects.skip', { reason: describe(row) });
  const notes = describe({ ...row, differences: [] });
  if (!isSelected) {
    if (hasChanged) return t('jobReview.effects.changed');
    if (row.action === 'remove') return t('jobReview.effects.keepExtra');
    if (needsExplicitSelection(row.warnings)) return t('jobReview.effects.risk', { notes });
    return t(`jobReview.effects.${row.action === 'change' ? 'keep' : 'omit'}`);
  }
  const effect = row.action === 'create' || row.action === 'remove' ? row.action : (getChangedPart(row) ?? 'data');
  const text =
    settings.copied > 0 && (effect === 'data' || effect === 'both')
      ? describeSettingsEffect(effect, settings)
      : t(`jobReview.effects.${effect}`);
  return notes === '' ? text : t('jobReview.effects.withNotes', { text, notes });
}

/** Names the right side of a row's diff. For a row that cannot be written, that is the source. */
export function formatSourceSideLabel(work: ReviewableJobSpec, row: ReviewRow, isSelected: boolean): string {
  const { t } = useText();
  if (isSelected) return t(`jobReview.after.${getReviewKind(work)}`);
  if (isSelectable(row)) return t('jobReview.ifSelected');
  return t(isFromSnapshot(work) ? 'jobReview.inSnapshot' : 'jobReview.inSource');
}

/** The label of the button that applies the selection. It counts deletions separately. */
export function formatApplyLabel(
  kind: ReviewKind,
  { writes, deletions, counters }: Record<'writes' | 'deletions' | 'counters', number>,
): string {
  const { count } = useText();
  if (writes === 0 && deletions > 0) return count('jobReview.apply.delete', deletions);
  if (writes === 0 && counters > 0) return count('jobReview.apply.counters', counters);
  const label = count(`jobReview.apply.${kind}`, writes);
  return deletions === 0 ? label : count('jobReview.apply.andDelete', deletions, { label });
}
