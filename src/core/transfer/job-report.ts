/**
 * Counts the result of each znode in a job, and emits the results in batches. Results that were skipped, failed or have
 * a reason are also saved for the job's log.
 */

import { WARNING_KINDS, type JobWarning, type WarningKind } from '../model/job-warnings.ts';
import { ITEM_ACTIONS, type ItemAction, type JobCounts, type JobItem } from './api.ts';

const TOLD_AT_ONCE = 200;
const MAX_WARNING_PATHS = 3;
/** The maximum number of per-znode results in a job's log. Further results are only counted. */
export const LOGGED_ITEMS_MAX = 10_000;

export interface ReportState {
  readonly counts: JobCounts;
  readonly leftOut: Readonly<Record<string, number>>;
  readonly changed: number;
  /** Absent in logs from earlier releases. */
  readonly warnings?: readonly JobWarning[];
}

export class Report {
  readonly #onItems: (items: readonly JobItem[]) => void;
  #counts: Record<ItemAction, number> = zeroCounts();
  #leftOut: Record<string, number> = {};
  #told: JobItem[] = [];
  #toLog: JobItem[] = [];
  #logged = 0;
  #warnings = new Map<WarningKind, JobWarning>();
  /** The number of znodes that changed while they were being read. */
  changed = 0;

  constructor(onItems: (items: readonly JobItem[]) => void) {
    this.#onItems = onItems;
  }

  get counts(): JobCounts {
    return { ...this.#counts };
  }

  /** The number of znodes skipped by rule, for each reason. */
  get leftOut(): Readonly<Record<string, number>> {
    return { ...this.#leftOut };
  }

  /**
   * Counts a znode and queues its result for `onItems`.
   *
   * @param leftOut Whether a general rule skipped the znode, as opposed to its own state.
   */
  add(item: JobItem, leftOut = false): void {
    this.count(item.action, leftOut ? item.reason : null);
    this.#told.push(item);
    if (this.#told.length >= TOLD_AT_ONCE) this.flush();
    const matters = item.action === 'leave' || item.action === 'fail' || item.reason !== null;
    if (matters && this.#logged < LOGGED_ITEMS_MAX) {
      this.#logged++;
      this.#toLog.push(item);
    }
  }

  /** Counts a znode without emitting a result. */
  count(action: ItemAction, leftOut: string | null = null): void {
    this.#counts[action]++;
    if (leftOut !== null) this.#leftOut[leftOut] = (this.#leftOut[leftOut] ?? 0) + 1;
  }

  /**
   * Counts a znode towards a warning.
   *
   * @param path The znode's absolute path.
   */
  warn(kind: WarningKind, path: string): void {
    const { count, paths } = this.#warnings.get(kind) ?? { count: 0, paths: [] };
    this.#warnings.set(kind, { kind, count: count + 1, paths: count < MAX_WARNING_PATHS ? [...paths, path] : paths });
  }

  get warnings(): JobWarning[] {
    return WARNING_KINDS.flatMap((kind) => this.#warnings.get(kind) ?? []);
  }

  get none(): JobCounts {
    return zeroCounts();
  }

  /** Emits the queued results. */
  flush(): void {
    if (this.#told.length === 0) return;
    const items = this.#told;
    this.#told = [];
    this.#onItems(items);
  }

  /** Returns the results that should be logged and were added since the last call. */
  takeLogged(): JobItem[] {
    const items = this.#toLog;
    this.#toLog = [];
    return items;
  }

  get state(): ReportState {
    return { counts: this.counts, leftOut: this.leftOut, changed: this.changed, warnings: this.warnings };
  }

  /** Restores the state of an interrupted job, and emits its logged results again. */
  restore(state: ReportState, items: readonly JobItem[]): void {
    this.#counts = { ...zeroCounts(), ...state.counts };
    this.#leftOut = { ...state.leftOut };
    this.changed = state.changed;
    this.#warnings = new Map(state.warnings?.map((warning) => [warning.kind, warning]));
    this.#logged = items.length;
    if (items.length > 0) this.#onItems(items);
  }
}

function zeroCounts(): Record<ItemAction, number> {
  return Object.fromEntries(ITEM_ACTIONS.map((action) => [action, 0])) as Record<ItemAction, number>;
}
