/** Lists the warnings that a review displays for its selection. Applying the review accepts these, and no others. */

import { HAZARD_KINDS, type HazardKind } from '#core/model/hazards.ts';
import { isUncomparedKind, type JobWarning } from '#core/model/job-warnings.ts';
import { toAbsolutePath } from '#core/model/relative-path.ts';
import type { TransferJob, TransferZnodeResult } from '#app/jobs/contract/jobs.ts';

const MAX_WARNING_PATHS = 3;
const WHOLE_JOB_WARNINGS: readonly HazardKind[] = [
  'unmatchedExclusion',
  'keptAsTyped',
  'leftoverItem',
  'flatKeys',
  'tableVersionReset',
  'lacksUnreadable',
  'placeholders',
];
/** The status line reports what could not be compared, and the notes on the selection name the marked settings. */
const WRITE_WARNINGS = HAZARD_KINDS.filter((kind) => !isUncomparedKind(kind) && kind !== 'changesMarked');

export interface WarnedPreview {
  readonly job: Pick<TransferJob, 'warnings' | 'hazards'>;
  /** Whether the rows are only the first of the job's. */
  readonly isCut: boolean;
}

/** @param root The absolute path of the target. */
export function listReviewWarnings(
  { job, isCut }: WarnedPreview,
  root: string,
  selectedRows: readonly TransferZnodeResult[],
): JobWarning[] {
  const warnings = WRITE_WARNINGS.flatMap((kind): JobWarning | [] => {
    const isOfKind = (each: JobWarning): boolean => each.kind === kind;
    const hazard = job.hazards?.find(isOfKind);
    if (hazard !== undefined) return hazard;

    const ofJob = job.warnings?.find(isOfKind);
    if (WHOLE_JOB_WARNINGS.includes(kind)) return ofJob ?? [];
    if (isCut && ofJob !== undefined) return ofJob;

    const rows = selectedRows.filter((row) => row.warnings?.includes(kind));
    const paths = rows.slice(0, MAX_WARNING_PATHS).map(({ path }) => toAbsolutePath(root, path));
    return rows.length === 0 ? [] : { kind, count: rows.length, paths };
  });

  // An overwritten table has both kinds, which tell the same.
  const overwrittenTables = warnings.find(({ kind }) => kind === 'unequalTableVersions')?.count;
  return warnings.filter(({ kind, count }) => kind !== 'tableVersionReset' || count !== overwrittenTables);
}
