/**
 * Collects a job's result for each znode, counts the results, and emits them in batches. If a znode was skipped,
 * failed, or has a `reason`, its result is also saved for the job's log.
 */

import { HAZARD_KINDS, type HazardKind } from '../model/hazards.ts';
import type { JobWarning } from '../model/job-warnings.ts';
import { JOB_NODE_ACTIONS, type TransferZnodeAction, type JobCounts, type JobNodeResult } from './api.ts';
import type { WriteCounts } from './write-ledger.ts';
import { WriteHeapEstimate } from '../model/write-heap.ts';

const BATCH_SIZE = 200;
const MAX_WARNING_PATHS = 3;
/** The user must check each stray file, and each znode with one of these warnings, so they name more paths. */
const KINDS_TO_CHECK: readonly HazardKind[] = [
  'keptAsTyped',
  'quotedAsText',
  'leftoverItem',
  'secretReplaced',
  'valueEmptied',
];
const MAX_PATHS_TO_CHECK = 100;
const MAX_DELETED_PATHS = 10;
/** The maximum number of per-znode results in a job's log. Further results are only counted. */
export const MAX_ZNODE_RESULTS_IN_JOB_LOG = 10_000;

export interface SavedJobResultTotals {
  readonly counts: JobCounts;
  readonly leftOut: Readonly<Record<string, number>>;
  readonly changed: number;
  /** The warnings so far. */
  readonly warnings?: readonly JobWarning[];
}

export class JobResultCollector {
  readonly #onItems: (items: readonly JobNodeResult[]) => void;
  #counts: Record<TransferZnodeAction, number> = zeroCounts();
  #leftOut: Record<string, number> = {};
  #pendingItems: JobNodeResult[] = [];
  #toLog: JobNodeResult[] = [];
  #logged = 0;
  #warnings = new Map<HazardKind, JobWarning>();
  /** The number of znodes that changed while they were being read. */
  changed = 0;
  /** See `JobResult.ignored`. */
  ignored = 0;
  /** In a dry run, the estimated size of the record that the real job would add to the undo history. */
  undoBytes = 0;
  /** The relative paths of the first deleted znodes. */
  readonly firstDeleted: string[] = [];
  readonly serverHeap = new WriteHeapEstimate();

  constructor(onItems: (items: readonly JobNodeResult[]) => void) {
    this.#onItems = onItems;
  }

  get counts(): JobCounts {
    return { ...this.#counts };
  }

  /** The number of znodes skipped by a fixed rule (such as ephemeral or system znodes), for each reason. */
  get leftOut(): Readonly<Record<string, number>> {
    return { ...this.#leftOut };
  }

  /**
   * Counts a znode and queues its result for `onItems`.
   *
   * @param leftOut Whether the znode was skipped by a fixed rule, for example because it is ephemeral.
   */
  add(item: JobNodeResult, leftOut = false): void {
    this.count(item.action, leftOut ? item.reason : null);
    if (item.action === 'remove' && this.firstDeleted.length < MAX_DELETED_PATHS) this.firstDeleted.push(item.path);
    this.list(item);
  }

  /** Queues the result of a znode that is counted separately. */
  list(item: JobNodeResult): void {
    this.#pendingItems.push(item);
    if (this.#pendingItems.length >= BATCH_SIZE) this.flush();
    const isNotable = item.action === 'leave' || item.action === 'fail' || item.reason !== null;
    if (isNotable && this.#logged < MAX_ZNODE_RESULTS_IN_JOB_LOG) {
      this.#logged++;
      this.#toLog.push(item);
    }
  }

  /** Adds a znode to the counts, but does not report an individual result for it. */
  count(action: TransferZnodeAction, leftOut: string | null = null): void {
    this.#counts[action]++;
    if (leftOut !== null) this.#leftOut[leftOut] = (this.#leftOut[leftOut] ?? 0) + 1;
  }

  /**
   * Counts a znode towards a warning.
   *
   * @param path The znode's absolute path.
   */
  warn(kind: HazardKind, path: string): void {
    const { count, paths } = this.#warnings.get(kind) ?? { count: 0, paths: [] };
    const isListed =
      kind === 'strayFile'
        ? paths.length < MAX_PATHS_TO_CHECK && !paths.some((each) => path.startsWith(`${each}/`))
        : count < (KINDS_TO_CHECK.includes(kind) ? MAX_PATHS_TO_CHECK : MAX_WARNING_PATHS);
    this.#warnings.set(kind, { kind, count: count + 1, paths: isListed ? [...paths, path] : paths });
  }

  /** Counts identical znodes that the job has not read itself. */
  addIdentical(nodes: number, warnings: readonly JobWarning[]): void {
    this.#counts.same += nodes;
    for (const warning of warnings)
      this.#warnings.set(warning.kind, addWarning(this.#warnings.get(warning.kind), warning));
  }

  /** Counts the writes of earlier runs. This run has counted the znodes that they created or updated as identical. */
  addEarlierWrites({ create, change, remove }: WriteCounts): void {
    const counts = this.#counts;
    counts.create += create;
    counts.change += change;
    counts.remove += remove;
    counts.same = Math.max(0, counts.same - create - change);
  }

  /** Warns about a whole subtree, which a job may read repeatedly or resume. */
  warnOnce(kind: HazardKind, path: string): void {
    if (this.#warnings.get(kind)?.paths.includes(path) !== true) this.warn(kind, path);
  }

  /** Reverses `warn` for a znode that the warning no longer applies to. */
  retractWarning(kind: HazardKind, path: string): void {
    const { count = 0, paths = [] } = this.#warnings.get(kind) ?? {};
    if (count <= 1) this.#warnings.delete(kind);
    else this.#warnings.set(kind, { kind, count: count - 1, paths: paths.filter((each) => each !== path) });
  }

  get warnings(): JobWarning[] {
    return HAZARD_KINDS.flatMap((kind) => this.#warnings.get(kind) ?? []);
  }

  get emptyCounts(): JobCounts {
    return zeroCounts();
  }

  /** Emits the queued results. */
  flush(): void {
    if (this.#pendingItems.length === 0) return;
    const items = this.#pendingItems;
    this.#pendingItems = [];
    this.#onItems(items);
  }

  /** Returns the results that should be logged and were added since the last call. */
  takeItemsToLog(): JobNodeResult[] {
    const items = this.#toLog;
    this.#toLog = [];
    return items;
  }

  get state(): SavedJobResultTotals {
    return { counts: this.counts, leftOut: this.leftOut, changed: this.changed, warnings: this.warnings };
  }

  /** Restores the state of an interrupted job, and emits its logged results again. */
  restore(state: SavedJobResultTotals, items: readonly JobNodeResult[]): void {
    this.#counts = { ...zeroCounts(), ...state.counts };
    this.#leftOut = { ...state.leftOut };
    this.changed = state.changed;
    this.#warnings = new Map(state.warnings?.map((warning) => [warning.kind, warning]));
    this.#logged = items.length;
    if (items.length > 0) this.#onItems(items);
  }
}

function addWarning(earlier: JobWarning | undefined, { kind, count, paths }: JobWarning): JobWarning {
  if (earlier === undefined) return { kind, count, paths };
  return { kind, count: earlier.count + count, paths: [...earlier.paths, ...paths].slice(0, MAX_WARNING_PATHS) };
}

/** Adds the warnings of later identical znodes to those of earlier ones. */
export function mergeJobWarnings(earlier: readonly JobWarning[], later: readonly JobWarning[]): readonly JobWarning[] {
  if (later.length === 0) return earlier;
  const merged = new Map(earlier.map((warning) => [warning.kind, warning]));
  for (const warning of later) merged.set(warning.kind, addWarning(merged.get(warning.kind), warning));
  return [...merged.values()];
}

function zeroCounts(): Record<TransferZnodeAction, number> {
  return Object.fromEntries(JOB_NODE_ACTIONS.map((action) => [action, 0])) as Record<TransferZnodeAction, number>;
}
