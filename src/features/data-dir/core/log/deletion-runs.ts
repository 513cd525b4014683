/**
 * Groups the consecutive deletes of a session into bursts, so that a `deleteall` with thousands of transactions appears
 * as one action.
 */

import type { DeletionBurst } from '../../contract.ts';
import { isInSubtree } from '../../../../core/model/znode-path.ts';

/** The longest pause between two deletes of the same burst. */
const MAX_PAUSE_MS = 5_000;
export const MAX_DELETION_RUNS = 200;

/** Returns the deepest path whose subtree contains both paths. */
export function getCommonAncestorPath(one: string, other: string): string {
  let top = one;
  while (top !== '/' && !isInSubtree(other, top)) top = top.slice(0, Math.max(0, top.lastIndexOf('/'))) || '/';
  return top;
}

export class DeletionRunCollector {
  readonly #lastRunBySession = new Map<bigint, DeletionBurst>();
  #runs: DeletionBurst[] = [];
  #limit = 10 * MAX_DELETION_RUNS;

  /** Adds a single delete, or a whole burst from a log's index. Calls must be in zxid order. */
  add(next: DeletionBurst): void {
    const last = this.#lastRunBySession.get(next.session);
    if (last !== undefined && next.firstMs - last.lastMs <= MAX_PAUSE_MS) {
      last.path = getCommonAncestorPath(last.path, next.path);
      last.nodes += next.nodes;
      last.lastZxid = next.lastZxid;
      last.lastMs = next.lastMs;
      return;
    }
    const run = { ...next };
    this.#lastRunBySession.set(run.session, run);
    if (this.#runs.push(run) < this.#limit) return;
    this.#runs = this.getRetainedRuns();
    this.#limit = 2 * this.#runs.length + MAX_DELETION_RUNS;
    this.#lastRunBySession.clear();
    for (const retained of this.#runs) this.#lastRunBySession.set(retained.session, retained);
  }

  /** Returns the largest bursts, sorted by size and then newest first. */
  getLargestRuns(): DeletionBurst[] {
    return this.#runs.toSorted((a, b) => b.nodes - a.nodes || b.lastMs - a.lastMs).slice(0, MAX_DELETION_RUNS);
  }

  /** Returns the largest bursts, and the bursts that may continue in an adjacent log. The oldest comes first. */
  getRetainedRuns(): DeletionBurst[] {
    const largest = new Set(this.getLargestRuns());
    const beginMs = this.#runs[0]?.firstMs ?? 0;
    const endMs = this.#runs.at(-1)?.firstMs ?? 0;
    return this.#runs.filter(
      (run) => largest.has(run) || run.firstMs - beginMs <= MAX_PAUSE_MS || endMs - run.lastMs <= MAX_PAUSE_MS,
    );
  }
}
