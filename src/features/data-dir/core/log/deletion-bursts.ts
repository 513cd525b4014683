/**
 * Groups the consecutive deletes of a session into bursts, so that a `deleteall` with thousands of transactions appears
 * as one action.
 */

import type { DeletionBurst } from '../../contract.ts';
import { isInSubtree } from '#core/model/znode-path.ts';

/** The longest pause between two deletes of the same burst. */
const MAX_PAUSE_MS = 5_000;
export const MAX_DELETION_BURSTS = 200;

/** Returns the deepest path whose subtree contains both paths. */
export function getCommonAncestorPath(one: string, other: string): string {
  let top = one;
  while (top !== '/' && !isInSubtree(other, top)) top = top.slice(0, Math.max(0, top.lastIndexOf('/'))) || '/';
  return top;
}

export class DeletionBurstCollector {
  readonly #lastBurstBySession = new Map<bigint, DeletionBurst>();
  #bursts: DeletionBurst[] = [];
  #limit = 10 * MAX_DELETION_BURSTS;

  /**
   * Adds deletions, and merges them into the session's previous burst if the pause between them is short. `next` is a
   * single delete, or a complete burst from a log's index. Call this in zxid order.
   */
  add(next: DeletionBurst): void {
    const last = this.#lastBurstBySession.get(next.session);
    if (last !== undefined && next.firstMs - last.lastMs <= MAX_PAUSE_MS) {
      last.path = getCommonAncestorPath(last.path, next.path);
      last.nodes += next.nodes;
      last.lastZxid = next.lastZxid;
      last.lastMs = next.lastMs;
      return;
    }
    const burst = { ...next };
    this.#lastBurstBySession.set(burst.session, burst);
    if (this.#bursts.push(burst) < this.#limit) return;
    this.#bursts = this.getRetainedBursts();
    this.#limit = 2 * this.#bursts.length + MAX_DELETION_BURSTS;
    this.#lastBurstBySession.clear();
    for (const retained of this.#bursts) this.#lastBurstBySession.set(retained.session, retained);
  }

  /** Returns the largest bursts, sorted by size and then newest first. */
  getLargestBursts(isWanted: (burst: DeletionBurst) => boolean = () => true): DeletionBurst[] {
    return this.#bursts
      .filter(isWanted)
      .sort((a, b) => b.nodes - a.nodes || b.lastMs - a.lastMs)
      .slice(0, MAX_DELETION_BURSTS);
  }

  /**
   * Returns the deletion bursts that a log's index must store, oldest first. These are the largest bursts, plus the
   * bursts near the start or the end of the log, which may continue in the previous or next log.
   */
  getRetainedBursts(): DeletionBurst[] {
    const largest = new Set(this.getLargestBursts());
    const beginMs = this.#bursts[0]?.firstMs ?? 0;
    const endMs = this.#bursts.at(-1)?.firstMs ?? 0;
    return this.#bursts.filter(
      (burst) => largest.has(burst) || burst.firstMs - beginMs <= MAX_PAUSE_MS || endMs - burst.lastMs <= MAX_PAUSE_MS,
    );
  }
}
