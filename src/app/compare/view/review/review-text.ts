/** Describes a review and its rows in the UI's language. */

import { limitsUndo, needsExplicitSelection } from '#core/model/hazards.ts';
import { type ReviewableJobSpec, type TransferJob, getTransferJobKind } from '#app/jobs/contract/jobs.ts';
import { useZnodeJobResultFormatter } from '#app/jobs/view/use-znode-job-result-formatter.ts';
import { useText } from '#app/shared/view/i18n/use-text.ts';
import { isZnodeRow, type CompareRow } from '../compare-rows.ts';
import type { ComparisonSide } from '../compare-sides.ts';
import type { DifferenceRows } from '../use-difference-rows.ts';
import { isSelectable, type ReviewRow } from './review-selection.ts';

export type ReviewKind = 'putBack' | 'import' | 'copy' | 'move';

export const getReviewKind = (work: ReviewableJobSpec): ReviewKind => getTransferJobKind(work) as ReviewKind;

export const isFromSnapshot = ({ from }: ReviewableJobSpec): boolean =>
  from.kind === 'file' && from.snapshot !== undefined;

export const formatReviewTitle = (work: ReviewableJobSpec, formatPath: (path: string) => string): string =>
  `${useText().t(`jobReview.titles.${getReviewKind(work)}`)} ${formatPath(work.path)}`;

/** Returns the target and the source. As in the job's results, `a` is the source. */
export function describeReviewSides(work: ReviewableJobSpec): [ComparisonSide, ComparisonSide] {
  const { t } = useText();
  const target = { kind: 'live', connectionId: work.connectionId, path: work.path } as const;
  const sourceName = t(isFromSnapshot(work) ? 'jobReview.inSnapshot' : 'jobReview.inSource');
  return [
    { key: 'b', source: target, name: t('jobReview.now'), badgeId: undefined, isLabel: true },
    { key: 'a', source: work.from, name: sourceName, badgeId: undefined, isLabel: true },
  ];
}

export const isUndoable = (job: TransferJob, selectedRows: readonly ReviewRow[]): boolean =>
  job.warnings?.some(({ kind }) => kind === 'undoLimit') !== true &&
  selectedRows.every(({ warnings = [] }) => !warnings.some(limitsUndo));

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

interface SettingCounts {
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
function describeZnodeEffect(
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
  const choice = row.review?.aclChoice;
  const aclNote = choice === 'parent' || choice === 'stated' ? t(`jobReview.newAcl.notes.${choice}`) : '';
  const allNotes = [aclNote, notes].filter(Boolean).join(t('common.list'));
  return allNotes === '' ? text : t('jobReview.effects.withNotes', { text, notes: allNotes });
}

/** A setting's row in the review of a restore, an import, a copy or a move. */
export function describeSettingDifference({ setting }: CompareRow, kind: ReviewKind): string {
  const { t } = useText();
  const group = kind === 'putBack' ? 'since' : 'differences';
  if (setting?.b === null) return t(`jobReview.${group}.missing`);
  if (setting?.a === null) return t(`jobReview.${group}.extra`);
  return t(setting?.secretDiffers ? 'compare.secretDiffers' : 'compare.different');
}

/** Returns the write of a row's znode. A shown row lacks a folded ACL, which the selection may include. */
export const findPlannedWrite = (
  { path, item }: CompareRow,
  list: DifferenceRows,
  planned: ReadonlyMap<string, ReviewRow>,
): ReviewRow => planned.get(path) ?? list.selected.value.get(path)?.[0]?.item ?? item;

export interface EffectContext {
  readonly list: DifferenceRows;
  /** The key of the source in the rows' settings. */
  readonly source: 'a' | 'b';
  /** The planned write of the row's znode. */
  readonly planned: ReviewRow;
  readonly hasChanged: boolean;
}

interface RowEffect {
  readonly text: string;
  readonly tone: '' | 'muted' | 'text-warning' | 'text-danger';
}

function describePartEffect(row: CompareRow, { list, source }: EffectContext): RowEffect {
  const { t } = useText();
  const isMarked = list.marked.value.has(row.id);
  if (row.isDetail) return { text: '', tone: '' };
  if (!list.checked.value.has(row.id))
    return isMarked
      ? { text: t('jobReview.effects.keepMarked'), tone: 'text-warning' }
      : { text: t('jobReview.effects.keep'), tone: 'muted' };

  if (isMarked) return { text: t('jobReview.effects.changeMarked'), tone: 'text-warning' };
  if (row.setting?.[source] === null) return { text: t('jobReview.effects.removeSetting'), tone: 'text-warning' };
  return { text: t(`jobReview.effects.${row.kind === 'other' ? 'acl' : 'copyPart'}`), tone: '' };
}

/** The checkbox of a znode with parts leaves out those that are marked. */
const omitMarkWarning = (row: ReviewRow): ReviewRow => ({
  ...row,
  warnings: row.warnings?.filter((kind) => kind !== 'changesMarked') ?? [],
});

/** Says what applying the selection does to a row. */
export function describeRowEffect(row: CompareRow, context: EffectContext): RowEffect {
  if (!isZnodeRow(row)) return describePartEffect(row, context);

  const { list, source, hasChanged } = context;
  const leaves = list.selected.value.get(row.path);
  const hasChoices = row.parts.some(({ isDetail }) => !isDetail);
  const planned = leaves === undefined && hasChoices ? omitMarkWarning(context.planned) : context.planned;
  const settings = leaves?.some(({ kind }) => kind === 'formatting')
    ? []
    : (leaves ?? []).flatMap((each) => each.setting ?? []);
  const counts = { copied: settings.length, removed: settings.filter((setting) => setting[source] === null).length };
  const text = describeZnodeEffect(planned, leaves !== undefined, hasChanged, counts);

  if (planned.action === 'fail' || (planned.action === 'remove' && leaves)) return { text, tone: 'text-danger' };
  if (leaves) return { text, tone: planned.warnings?.length || counts.removed > 0 ? 'text-warning' : '' };
  const isRisky = isSelectable(planned) && (hasChanged || needsExplicitSelection(planned.warnings));
  return { text, tone: isRisky ? 'text-warning' : 'muted' };
}

/** Names the right side of a row's diff. For a row that cannot be written, that is the source. */
export function formatSourceSideLabel(work: ReviewableJobSpec, row: ReviewRow, isSelected: boolean): string {
  const { t } = useText();
  if (isSelected) return t(`jobReview.after.${getReviewKind(work)}`);

  // A tick on the znode alone leaves its marked settings out.
  const hasSettings = (row.review?.values?.settings?.length ?? 0) > 0;
  if (isSelectable(row)) return t(hasSettings ? 'jobReview.ifAllSelected' : 'jobReview.ifSelected');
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
