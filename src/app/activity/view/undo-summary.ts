/** Says what an undo will do, from its preview. */

import type { JobEffects } from '#core/model/typed-name.ts';
import { formatPathsInText } from '#core/values/readable-names.ts';
import {
  hasExposedValues,
  hasSkippedEntries,
  isAtomicOperation,
  isSkippedItem,
} from '../../history/contract/history.ts';
import { useText } from '../../shared/view/i18n/use-text.ts';
import { formatUndoSummary } from '../../history/view/operation-text.ts';
import type { HistoryOperation, UndoPreview } from '../../history/view/stores/history.ts';
import { getUndoVerb } from './activity-actions.ts';

/** The reasons for skipping a znode that the user can override. */
export const CONFLICT_REASONS: readonly (string | null)[] = ['changed', 'exists', 'unconfirmed', 'vanished'];

const MAX_NAMED_PARENTS = 3;

const isComplete = ({ items, total }: UndoPreview): boolean => items.length === total;

/** Returns the number of changes to revert, without those that the preview found to be skipped or unnecessary. */
export const countUndoChanges = ({ items, total }: UndoPreview): number =>
  total - items.filter((item) => isSkippedItem(item) || item.action === 'same').length;

export function describeUndoEffects(preview: UndoPreview): JobEffects {
  const { items } = preview;
  return {
    writes: countUndoChanges(preview),
    // An entry that the preview has not checked may be a deletion.
    deletes: !isComplete(preview) || items.some(({ action }) => action === 'remove'),
    changesAcl: items.some(({ changesAcl }) => changesAcl),
  };
}

/** Whether every znode is in its old state already, so that the undo only marks the change as undone. */
export const isAlreadyReverted = (preview: UndoPreview): boolean =>
  countUndoChanges(preview) === 0 && !hasSkippedEntries(preview);

/** Returns whether the choice for znodes that were changed later can make a difference. */
export const mayHaveConflicts = (preview: UndoPreview): boolean =>
  !isComplete(preview) || preview.items.some(({ reason }) => CONFLICT_REASONS.includes(reason));

/** Returns what the user would accept with `UNDO_ACL_HAZARDS`, if anything. */
export function findAclConsent(
  preview: UndoPreview,
): 'acceptAcl' | 'acceptSubstituteAcl' | 'acceptBothAcls' | undefined {
  if (preview.hiddenAcls === undefined) return hasExposedValues(preview) ? 'acceptAcl' : undefined;
  // The consent also covers the private values among the znodes that the preview has not checked.
  return hasExposedValues(preview) || !isComplete(preview) ? 'acceptBothAcls' : 'acceptSubstituteAcl';
}

/** Returns the ACLs that would replace hidden ones, and who would lose access. */
export function describeSubstitutes(substitutes: UndoPreview['substitutes'] = []): string[] {
  const { translateBackend } = useText();
  return substitutes.map((substitute) => formatPathsInText(translateBackend(substitute)));
}

/** Returns what the undo will do. */
export function describeUndo(operation: HistoryOperation, preview: UndoPreview): string[] {
  return [...describeChanges(operation, preview), ...describeOnlyCopy(preview)];
}

function describeOnlyCopy({ onlyCopy }: UndoPreview): string[] {
  if (onlyCopy === undefined) return [];

  const { t } = useText();
  const path = formatPathsInText(onlyCopy.path);
  const cause =
    onlyCopy.originalPath === null
      ? t('history.outcome.onlyCopyOfUnknown', { path })
      : t('history.outcome.onlyCopy', { path, original: formatPathsInText(onlyCopy.originalPath) });
  return [cause, t('history.outcome.onlyCopyAdvice')];
}

/** A znode has two items if its data and its ACL were written. It needs no change only if neither of them does. */
function countZnodes({ items }: UndoPreview, action: string): number {
  const paths = new Set(items.filter((item) => item.action === action).map(({ path }) => path));
  if (action === 'same') for (const item of items) if (item.action !== 'same') paths.delete(item.path);
  return paths.size;
}

function describeChanges(operation: HistoryOperation, preview: UndoPreview): string[] {
  const { t, count } = useText();
  if (isAlreadyReverted(preview)) return [t('history.outcome.unnecessary')];
  if (countUndoChanges(preview) === 0) return [t('history.outcome.nothing')];
  return isComplete(preview)
    ? (['remove', 'create', 'change', 'same'] as const)
        .filter((action) => countZnodes(preview, action) > 0)
        .map((action) => count(`history.outcome.${action}`, countZnodes(preview, action)))
    : [formatUndoSummary(operation, countUndoChanges(preview), getUndoVerb(operation))];
}

/** Servers do not report containers and TTLs, so this caveat applies to every recreated znode. It is only a tooltip. */
export function describeRecreation(operation: HistoryOperation, preview: UndoPreview): string | undefined {
  const mayHaveDeleted = ['delete', 'transfer', 'undo'].includes(operation.kind) && operation.job !== 'setAcl';
  const mayRecreate =
    preview.items.some(({ action }) => action === 'create') || (!isComplete(preview) && mayHaveDeleted);
  return mayRecreate ? useText().t('history.outcome.recreated') : undefined;
}

function describeDenials({ denials }: UndoPreview): string[] {
  if (denials === undefined) return [];
  const { t, translateBackend } = useText();
  return [t('history.outcome.denied'), ...denials.map((denial) => formatPathsInText(translateBackend(denial)))];
}

/** Returns the effects that the user would not expect of an undo, and accepts by confirming it. */
export function listUndoWarnings(operation: HistoryOperation, preview: UndoPreview): string[] {
  const { t, count } = useText();
  if (countUndoChanges(preview) === 0) return describeDenials(preview);
  const { parents = [] } = preview;
  const unnamed = parents.length - MAX_NAMED_PARENTS;
  return [
    ...describeDenials(preview),
    ...(isAtomicOperation(operation) && hasSkippedEntries(preview) ? [t('history.outcome.partial')] : []),
    ...(preview.unequalTables === undefined
      ? []
      : [t('history.outcome.unequalTables', { paths: preview.unequalTables })]),
    ...(preview.isStepwise ? [t('history.outcome.stepwise')] : []),
    ...parents
      .slice(0, MAX_NAMED_PARENTS)
      .map(({ path, acl }) => t('history.outcome.parent', { path: formatPathsInText(path), acl })),
    ...(unnamed > 0 ? [count('history.outcome.moreParents', unnamed)] : []),
  ];
}
