/**
 * Pure functions that update the plan of a large selection after a tick. The znodes that the tick affects are planned
 * as they were selected before it and after it, and the difference between these two small plans is applied to the
 * kept one. A merged plan is only shown. The job starts from a whole plan, which must pass `isAsShown`.
 */

import { HAZARD_KINDS, type HazardKind } from '#core/model/hazards.ts';
import { compareInTraversalOrder, getRelativeParent, toAbsolutePath } from '#core/model/relative-path.ts';
import { splitLowerCounters } from '#core/model/sequence-counters.ts';
import { WriteHeapEstimate } from '#core/model/write-heap.ts';
import { TransferAction, type ReviewableJobSpec, type TransferJob } from '#app/jobs/contract/jobs.ts';
import type { ReviewRow } from './review-selection.ts';

/** Up to this size, a whole plan takes about as long as a small one, and it saves the second plan before the job. */
const SMALL_SELECTION = { znodes: 100, bytes: 1024 * 1024 };
const MAX_WARNING_PATHS = 3;
/** The names by which a job finds ClickHouse's versions and counters, as in `orders/replicas/ch1/metadata_version`. */
const CLICKHOUSE_NAME = /(^|\/)(metadata|metadata_version|counter|max_log_ptr)$/;
/** Matches a sequential name, such as `job-0000000007`. */
const NUMBERED_NAME = /\d{10}$/;

type WriteJobSpec = Extract<ReviewableJobSpec, { kind: 'write' }>;

/** The dry run of the znodes in `work.only`. */
export interface SelectionPreview {
  readonly work: WriteJobSpec;
  readonly job: TransferJob;
  readonly rows: readonly ReviewRow[];
}

/** One value for the selection before a change, and one for the selection after it. */
interface BeforeAndAfter<Value> {
  readonly before: Value;
  readonly after: Value;
}

export const toKey = (value: unknown): string =>
  JSON.stringify(value, (_key, field: unknown) => (typeof field === 'bigint' ? String(field) : field));

const isEqual = (a: unknown, b: unknown): boolean => toKey(a) === toKey(b);
/** Whether a plan defers the settings of a row depends on its other rows. The token stands for them. */
const toComparedRow = ({ review, ...row }: ReviewRow) => ({ ...row, ...review, values: review?.values?.marked });
const indexSelection = (work: WriteJobSpec) => new Map(work.only?.map((znode) => [znode.path, znode]));

function listAncestors(path: string): string[] {
  const parent = getRelativeParent(path);
  return parent === null ? [] : [parent, ...listAncestors(parent)];
}

/** `removeExtra` follows the selected deletions. It matters only for a file, whose notes on lists depend on it. */
const pickOptions = ({ only: _only, removeExtra, ...options }: WriteJobSpec) =>
  options.from.kind === 'file' ? { ...options, removeExtra } : options;

function listChangedPaths(before: WriteJobSpec, after: WriteJobSpec): string[] {
  const old = indexSelection(before);
  const next = indexSelection(after);
  const paths = new Set([...old.keys(), ...next.keys()]);
  return [...paths].filter((path) => JSON.stringify(old.get(path)) !== JSON.stringify(next.get(path)));
}

/**
 * Returns the siblings that a parent's sequence counter is judged by. Those are its numbered children. Of the others,
 * it only matters whether there is one.
 */
function listCounterSiblings({ rows }: SelectionPreview, parents: ReadonlySet<string | null>, changed: Set<string>) {
  const siblings = rows
    .filter(({ path, action }) => action !== 'remove' && !changed.has(path) && parents.has(getRelativeParent(path)))
    .map(({ path }) => path);
  const oneForEachParent = new Map(siblings.map((path) => [getRelativeParent(path), path]));
  return [...oneForEachParent.values(), ...siblings.filter((path) => NUMBERED_NAME.test(path))];
}

/**
 * Returns the two small jobs that show what a change of the selection does, or null if only a whole plan can. A write
 * depends on the selected ancestors of its znode for its ACL and its permission, and on the selected descendants.
 */
export function findAffectedJobs(kept: SelectionPreview, work: WriteJobSpec): BeforeAndAfter<WriteJobSpec> | null {
  // A job with mappings ignores `only`.
  if (work.only === null || work.mappings !== undefined) return null;
  if (kept.job.state !== 'done' || !isEqual(pickOptions(kept.work), pickOptions(work))) return null;

  const changed = new Set(listChangedPaths(kept.work, work));
  if (changed.values().some((path) => CLICKHOUSE_NAME.test(path))) return null;

  const selected = indexSelection(work);
  const parents = [...changed].map(getRelativeParent).filter((path) => path !== null && selected.has(path));
  const related = new Set([...changed, ...listCounterSiblings(kept, new Set(parents), changed)]);
  for (const path of changed) for (const ancestor of listAncestors(path)) related.add(ancestor);

  const isAffected = ({ path }: { readonly path: string }): boolean =>
    related.has(path) || listAncestors(path).some((ancestor) => changed.has(ancestor));
  const narrow = (whole: WriteJobSpec) => ({ ...whole, only: whole.only?.filter(isAffected) ?? [] });
  return { before: narrow(kept.work), after: narrow(work) };
}

/** Whether the two small jobs save enough to be worth a merge. */
export function isWorthMerging({ rows }: SelectionPreview, { before, after }: BeforeAndAfter<WriteJobSpec>): boolean {
  const bytes = rows.reduce((sum, { dataLength }) => sum + dataLength, 0);
  const isSmall = rows.length <= SMALL_SELECTION.znodes && bytes <= SMALL_SELECTION.bytes;
  const planned = (before.only?.length ?? 0) + (after.only?.length ?? 0);
  return !isSmall && planned <= rows.length / 2;
}

/** Returns the warnings that cannot be derived from the rows. That of leftover list items names more paths. */
function listJobWarnings({ job, rows }: SelectionPreview) {
  const ofRows = new Set<HazardKind>(rows.flatMap(({ warnings = [] }) => warnings));
  return (job.warnings ?? []).filter(({ kind }) => kind === 'leftoverItem' || !ofRows.has(kind));
}

/** Returns the counters that the user is warned about, and those that the job advances. */
function pickCounterNotes(job: TransferJob | undefined) {
  if (job?.counters === undefined) return null;

  const { usage, advanced, steps, versions = 0 } = job.counters;
  const { lost } = splitLowerCounters(job.counters);
  return lost.count + advanced + versions === 0 ? null : { lost, usage, advanced, steps, versions };
}

/** Higher and unknown counters are mentioned only beside other notes on counters. */
function pickCounterDetails(job: TransferJob | undefined, { work, job: { counters } }: SelectionPreview) {
  const isShown =
    work.keepCounters === true || Boolean(counters?.behind.count || counters?.advanced || counters?.versions);
  const { ahead, unknown = 0 } = job?.counters ?? {};
  return isShown ? [ahead?.examples ?? [], ahead?.count ?? 0, unknown] : null;
}

/** Whether a small plan is complete, and says nothing new about the job as a whole. */
function isSelfContained(plan: SelectionPreview, kept: SelectionPreview): boolean {
  const { job, rows, work } = plan;
  const selected = indexSelection(work);
  // Other znodes share the row of an ancestor that cannot be read.
  if (job.state !== 'done' || job.denials?.length || rows.some(({ path }) => !selected.has(path))) return false;

  const paths = new Set(selected.keys().map((path) => toAbsolutePath(work.path, path)));
  const known = new Set(listJobWarnings(kept).map(toKey));
  return listJobWarnings(plan).every((each) => known.has(toKey(each)) && !each.paths.some((path) => paths.has(path)));
}

/** Whether the change has no effect beyond the rows of the small plans. */
function isLocalChange(kept: SelectionPreview, { before, after }: BeforeAndAfter<SelectionPreview | null>): boolean {
  const plans = [before, after].filter((plan) => plan !== null);
  if (!plans.every((plan) => isSelfContained(plan, kept))) return false;

  if ([kept, ...plans].some(({ job }) => job.hazards?.length)) return false;

  // A file may have no ACLs. A private value is then recognised by its content, in any two znodes.
  const warnsOfExposure = [kept, ...plans].some(({ job }) => job.warnings?.some(({ kind }) => kind === 'exposesValue'));
  if (kept.work.from.kind === 'file' && warnsOfExposure) return false;

  // Each new child advances its parent's counter, and the small plans lack most siblings.
  const hasCounterNotes = plans.some(({ job }) => pickCounterNotes(job) !== null);
  if (hasCounterNotes && before?.job.counts.create !== after?.job.counts.create) return false;

  const describeCounters = (job?: TransferJob) => [pickCounterNotes(job), pickCounterDetails(job, kept)];
  return isEqual(describeCounters(before?.job), describeCounters(after?.job));
}

function mergeWarnings(kept: SelectionPreview, rows: readonly ReviewRow[]) {
  const ofJob = listJobWarnings(kept);
  const warned = rows.filter(({ warnings }) => warnings !== undefined);

  return HAZARD_KINDS.flatMap((kind) => {
    const ofKind = warned.filter(({ warnings }) => warnings?.includes(kind));
    const paths = ofKind.slice(0, MAX_WARNING_PATHS).map(({ path }) => toAbsolutePath(kept.work.path, path));
    const ofRows = ofKind.length === 0 ? [] : { kind, count: ofKind.length, paths };
    return ofJob.find((each) => each.kind === kind) ?? ofRows;
  });
}

/**
 * Returns the plan of `work`, or null if only a whole plan can give it. Its job keeps the ID and the request of the
 * last whole plan.
 *
 * @param plans The plans of the jobs from `findAffectedJobs`. A job without znodes has none.
 */
export function mergePlans(
  kept: SelectionPreview,
  work: WriteJobSpec,
  plans: BeforeAndAfter<SelectionPreview | null>,
): SelectionPreview | null {
  const { before, after } = plans;
  const replaced = new Set(before?.work.only?.map(({ path }) => path));
  const replacedRows = kept.rows.filter(({ path }) => replaced.has(path));
  // Otherwise another client has changed one of these znodes, or it depends on one that was not planned.
  if (!isEqual(replacedRows.map(toComparedRow), before?.rows.map(toComparedRow) ?? []) || !isLocalChange(kept, plans))
    return null;

  const rows = [...kept.rows.filter(({ path }) => !replaced.has(path)), ...(after?.rows ?? [])];
  rows.sort((a, b) => compareInTraversalOrder(a.path, b.path));

  const total = (read: (job: TransferJob) => number): number =>
    read(kept.job) - (before ? read(before.job) : 0) + (after ? read(after.job) : 0);
  const counts = { ...kept.job.counts };
  for (const action of TransferAction.options) counts[action] = total((job) => job.counts[action]);

  const job = {
    ...kept.job,
    counts,
    nodes: total(({ nodes }) => nodes),
    undoBytes: total(({ undoBytes = 0 }) => undoBytes),
    serverHeapBytes: new WriteHeapEstimate(rows).peakBytes,
    warnings: mergeWarnings(kept, rows),
  };
  return { work, job, rows };
}

/** Whether a whole plan has the writes of the merged plan that the user has seen, and no other warning. */
export function isAsShown(whole: SelectionPreview, shown: SelectionPreview): boolean {
  const summarize = ({ rows, job }: SelectionPreview) => ({
    rows: rows.map(toComparedRow),
    state: job.state,
    warnings: (job.warnings ?? []).map(({ kind, count }) => [kind, count]),
    hazards: job.hazards ?? [],
    denials: job.denials ?? [],
    undoBytes: job.undoBytes,
    counters: pickCounterNotes(job),
  });
  return isEqual(summarize(whole), summarize(shown));
}
