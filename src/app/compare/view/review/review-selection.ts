/** Pure functions that decide which rows of a review are selected, and whether they can be applied atomically. */

import { findMultiObstacle, type AtomicityObstacle } from '#core/model/atomicity.ts';
import { listShownHazards, needsExplicitSelection, type HazardKind } from '#core/model/hazards.ts';
import { getRelativeParent } from '#core/model/relative-path.ts';
import { coversOverwrite } from '#core/model/token-comparison.ts';
import { dropIncomplete } from '../difference-selection.ts';
import type { ReviewableJobSpec, TransferZnodeDetails, TransferZnodeResult } from '#app/jobs/contract/jobs.ts';
import { MAX_REVIEW_ROWS, type ReviewSelection } from '#app/jobs/contract/review.ts';
import { listReviewWarnings, type WarnedPreview } from './review-warnings.ts';

export type ReviewRow = TransferZnodeResult;

/** The differences that a preview found, in tree order. */
export interface ReviewList {
  readonly rows: readonly ReviewRow[];
  /** The number of missing znodes that did not fit in the list. They are created without being selected. */
  readonly unlistedCreates: number;
}

export const isSelectable = ({ action, review }: ReviewRow): boolean =>
  review?.token != null && action !== 'leave' && action !== 'fail';

/** Returns the znode as the job leaves it if the row is selected. The result has no stat, which no job copies. */
export function predictZnode(
  { action, differences, review }: ReviewRow,
  source: TransferZnodeDetails | null,
  target: TransferZnodeDetails | null,
): TransferZnodeDetails | null {
  const base = action === 'create' ? source : target;
  if (action === 'remove' || base === null) return null;
  const { data } = differences.includes('data') ? (source ?? base) : base;
  return { ...base, data, stat: null, ...(review?.acl && { acl: review.acl, aclMasked: false }) };
}

/**
 * Omits the ephemeral znodes, which no job writes or deletes. A service registry has thousands of them, and they would
 * bury the differences. Those that prevent a deletion are shown, and so are all of those that a move leaves behind.
 */
export function listShownRows(rows: readonly ReviewRow[], kind: ReviewableJobSpec['kind']): readonly ReviewRow[] {
  if (kind === 'move') return rows;
  const undeletable = new Set<string | null>(
    rows.filter(({ reason }) => reason === 'hasChildren').map(({ path }) => path),
  );
  return rows.filter(
    ({ path, action, reason }) =>
      action !== 'leave' || reason !== 'ephemeral' || undeletable.has(getRelativeParent(path)),
  );
}

/**
 * Returns a test for the rows that only the user may select. A new znode may be more open than its parent if the job
 * creates that parent with the source's ACL, because both are then as they were in the source.
 */
function createRiskTest(rows: readonly ReviewRow[]): (row: ReviewRow) => boolean {
  const recreated = new Set<string | null>(
    rows.filter(({ action, review }) => action === 'create' && review?.hasDefaultAcl !== true).map(({ path }) => path),
  );
  return ({ path, warnings = [] }) =>
    needsExplicitSelection(
      recreated.has(getRelativeParent(path)) ? warnings.filter((kind) => kind !== 'widerThanParent') : warnings,
    );
}

export interface EarlierReview {
  readonly rows: readonly ReviewRow[];
  readonly selected: ReadonlySet<string>;
  /** The rows that were ever cleared. They stay so, even if other options alter or hide them in between. */
  readonly cleared?: ReadonlySet<string>;
  /** Whether the same job was previewed again, so that a new or altered row is the work of another client. */
  readonly isRefresh: boolean;
  /** The rows that keep their state although they have changed. */
  readonly kept?: ReadonlySet<string>;
}

/** Returns the rows that start selected. A row that the user has already seen keeps its state. */
export function preselectRows(
  rows: readonly ReviewRow[],
  earlier: EarlierReview | null = null,
  includesDeletions = false,
): Set<string> {
  const tokens = new Map(earlier?.rows.map(({ path, review }) => [path, review?.token]));
  const isRisky = createRiskTest(rows);
  const isSafeDefault = (row: ReviewRow): boolean =>
    isSelectable(row) &&
    (row.action !== 'remove' || includesDeletions || row.warnings?.includes('leftoverItem') === true) &&
    !isRisky(row);
  const starts = (row: ReviewRow): boolean =>
    earlier !== null && isSelectable(row) && (tokens.get(row.path) === row.review?.token || earlier.kept?.has(row.path))
      ? earlier.selected.has(row.path)
      : earlier?.isRefresh !== true && earlier?.cleared?.has(row.path) !== true && isSafeDefault(row);
  return dropIncomplete(rows, new Set(rows.filter(starts).map(({ path }) => path)));
}

/** Returns the rows that are new, or whose write is not that of the earlier list. */
export function findChangedRows(rows: readonly ReviewRow[], earlier: readonly ReviewRow[]): Set<string> {
  const tokens = new Map(earlier.map(({ path, review }) => [path, review?.token]));
  return new Set(rows.filter(({ path, review }) => tokens.get(path) !== review?.token).map(({ path }) => path));
}

/** Returns the updates whose only change is other data in the target, so that they can be written anyway. */
export function findBusyRows(rows: readonly ReviewRow[], earlier: readonly ReviewRow[]): Set<string> {
  const shown = new Map(earlier.map(({ path, review }) => [path, review]));
  const isBusy = ({ path, review }: ReviewRow): boolean =>
    shown.get(path)?.token !== review?.token &&
    coversOverwrite(shown.get(path)?.overwriteToken, review?.overwriteToken);
  return new Set(rows.filter(isBusy).map(({ path }) => path));
}

export interface ReviewSettings {
  readonly work: ReviewableJobSpec;
  readonly nodesPerSecondMax: number | null;
  /** The target's jute.maxbuffer. */
  readonly juteMaxBuffer: number;
  /** Whether every update replaces the data that it finds. On a busy target, the next attempt would meet other rows. */
  readonly writesAnyway?: boolean;
}

/** Returns why the selected rows cannot be written in one multi, or null if they can. */
export function findAtomicityObstacle(
  { rows, unlistedCreates }: ReviewList,
  { work, nodesPerSecondMax, juteMaxBuffer }: ReviewSettings,
): AtomicityObstacle | null {
  const job = { isMove: work.kind === 'move', keepCounters: work.keepCounters, hasUnlisted: unlistedCreates > 0 };
  return findMultiObstacle(rows, { ...job, nodesPerSecondMax, juteMaxBuffer });
}

/** Returns the job that applies the selected rows. It accepts the hazards that the review displays for them. */
export function planReviewedJob(
  preview: ReviewList & WarnedPreview,
  selected: ReadonlySet<string>,
  settings: ReviewSettings,
): { readonly work: ReviewableJobSpec; readonly selection: ReviewSelection; readonly accepts: HazardKind[] } {
  const { rows, unlistedCreates } = preview;
  const chosen = rows.filter(({ path }) => selected.has(path));
  // Without deletions, the job need not scan the whole target.
  const removeExtra = chosen.some(({ action }) => action === 'remove');

  const writes = rows.filter((row) => isSelectable(row) && (removeExtra || row.action !== 'remove'));
  const selectsAll = rows.length < MAX_REVIEW_ROWS && writes.every(({ path }) => selected.has(path));
  const unselected = writes.filter(({ path, action }) => action !== 'remove' && !selected.has(path)).length;
  const getToken = ({ review }: ReviewRow): string =>
    (settings.writesAnyway ? review?.overwriteToken : undefined) ?? review?.token ?? '';
  const work = { ...settings.work, selectsAll, ...(unselected > 0 && { unselected }) };
  return {
    work: work.kind === 'write' ? { ...work, removeExtra } : work,
    selection: {
      rows: chosen.map((row) => ({ path: row.path, token: getToken(row) })),
      createsAfter: unlistedCreates > 0 ? (rows.at(-1)?.path ?? null) : null,
      atomic: findAtomicityObstacle({ rows: chosen, unlistedCreates }, settings) === null,
    },
    accepts: listShownHazards(listReviewWarnings(preview, work.path, chosen).map(({ kind }) => kind)),
  };
}
