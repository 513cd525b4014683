/**
 * Groups the consecutive deletes of a session into runs, so that a `deleteall` with thousands of transactions appears
 * as one action.
 */

import type { DeletionRun } from '../../contract.ts';
import { isWithin } from '../../../../core/model/zpath.ts';

/** A longer pause between two deletes starts a new run. */
const PAUSE_MS = 5_000;
export const DELETION_RUNS_MAX = 200;

/** Returns the deepest path whose subtree contains both paths. */
export function commonAncestor(one: string, other: string): string {
  let top = one;
  while (top !== '/' && !isWithin(other, top)) top = top.slice(0, Math.max(0, top.lastIndexOf('/'))) || '/';
  return top;
}

export class DeletionRuns {
  readonly #lastOf = new Map<bigint, DeletionRun>();
  #runs: DeletionRun[] = [];
  #limit = 10 * DELETION_RUNS_MAX;

  /** Adds a single delete, or a run from another log. Calls must be in zxid order. */
  add(next: DeletionRun): void {
    const last = this.#lastOf.get(next.session);
    if (last !== undefined && next.firstMs - last.lastMs <= PAUSE_MS) {
      last.path = commonAncestor(last.path, next.path);
      last.nodes += next.nodes;
      last.lastZxid = next.lastZxid;
      last.lastMs = next.lastMs;
      return;
    }
    const run = { ...next };
    this.#lastOf.set(run.session, run);
    if (this.#runs.push(run) < this.#limit) return;
    this.#runs = this.kept();
    this.#limit = 2 * this.#runs.length + DELETION_RUNS_MAX;
    this.#lastOf.clear();
    for (const kept of this.#runs) this.#lastOf.set(kept.session, kept);
  }

  /** Returns the largest runs, sorted by size and then newest first. */
  largest(): DeletionRun[] {
    return this.#runs.toSorted((a, b) => b.nodes - a.nodes || b.lastMs - a.lastMs).slice(0, DELETION_RUNS_MAX);
  }

  /** Returns the largest runs and the runs that may continue in an adjacent log, oldest first. */
  kept(): DeletionRun[] {
    const largest = new Set(this.largest());
    const beginMs = this.#runs[0]?.firstMs ?? 0;
    const endMs = this.#runs.at(-1)?.firstMs ?? 0;
    return this.#runs.filter(
      (run) => largest.has(run) || run.firstMs - beginMs <= PAUSE_MS || endMs - run.lastMs <= PAUSE_MS,
    );
  }
}
