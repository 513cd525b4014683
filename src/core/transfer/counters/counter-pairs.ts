/**
 * Derives the source's and the target's sequence counter of each znode from the pairs that a copy processes. A znode's
 * result is known only after its children, because each copied child advances the target's counter.
 */

import type { Acl } from '../../model/acl.ts';
import { getSequenceCounter } from '../../model/sequence-counters.ts';
import { splitSequenceSuffix } from '../../model/znode-path.ts';
import type { NodeKind } from '../record.ts';
import { getRelativeParent, isInRelativeSubtree } from '../../model/relative-path.ts';
import { isSkippedEntry } from '../source.ts';
import type { ZnodeEntryPair } from '../walk/pairs.ts';

/**
 * Matches a `%010d` suffix (PrepRequestProcessor). The leading zero is required so that Unix timestamps do not match.
 */
const SEQUENCE_NUMBER = /(?<!\d)0\d{9}$/;

/** Returns the sequence number at the end of a path, or null if the znode does not look sequential. */
export const parseSequenceNumber = (path: string): number | null =>
  SEQUENCE_NUMBER.test(path.slice(-11)) ? (splitSequenceSuffix(path)?.sequence ?? null) : null;

export interface CounterPair {
  /** The path relative to the job's root. */
  readonly path: string;
  readonly kind: NodeKind;
  /**
   * The source's counter. If the source has no stat, this is the lowest counter that does not repeat the sequence
   * number of a child.
   */
  source: number;
  readonly isSourceExact: boolean;
  /** The target's counter, or null if the target znode is unreadable. */
  target: number | null;
  /** Whether the job creates the target znode, or has created it. */
  readonly isCreated: boolean;
  /** The source's ACL, if it was read. */
  readonly acl: readonly Acl[] | null;
  /** The number of source children that a copy includes. */
  children: number;
  /** Whether a source child has a sequence number. Ephemeral children count too. */
  hasSequentialChild?: true;
}

export class CounterPairTracker {
  readonly #predictsCreates: boolean;
  readonly #startZxid: bigint | null;
  /** The current znode and its ancestors. */
  readonly #open: CounterPair[] = [];

  /**
   * @param predictsCreates Whether the znodes that are missing in the target are about to be created.
   * @param startZxid The target znodes with a higher czxid count as created by the job.
   */
  constructor(predictsCreates: boolean, startZxid: bigint | null = null) {
    this.#startZxid = startZxid;
    this.#predictsCreates = predictsCreates;
  }

  /** Takes pairs in traversal order, and returns the znodes that are now complete and whose counters may differ. */
  push(pairs: readonly ZnodeEntryPair[]): CounterPair[] {
    const completed: CounterPair[] = [];
    for (const pair of pairs) {
      this.#close(pair.path, completed);
      this.#add(pair);
    }
    return completed;
  }

  /** Returns the remaining znodes. Call it after the last pair. */
  finish(): CounterPair[] {
    const completed: CounterPair[] = [];
    this.#close(null, completed);
    return completed;
  }

  #add({ path, a, b }: ZnodeEntryPair): void {
    const parent = this.#open.at(-1);
    const isChild = parent?.path === getRelativeParent(path);
    const sequence = parseSequenceNumber(path);
    if (isChild && a !== null && sequence !== null) parent.hasSequentialChild = true;
    if (a === null || isSkippedEntry(a) || a.kind === 'ephemeral' || a.write?.action === 'create') return;
    if (isChild) {
      parent.children++;
      if (b === null && this.#predictsCreates && parent.target !== null) parent.target++;
      if (sequence !== null && !parent.isSourceExact) parent.source = Math.max(parent.source, sequence + 1);
    }
    if ((a.implied === true && a.stat !== null) || (a.write?.action === 'update' && b !== null)) return;
    if (b === null ? !this.#predictsCreates : b.kind === 'ephemeral') return;
    const targetStat = b === null ? null : isSkippedEntry(b) ? b.head?.stat : b.stat;
    this.#open.push({
      path,
      kind: a.kind,
      source: a.stat === null ? 0 : getSequenceCounter(a.stat),
      isSourceExact: a.stat !== null,
      target: b === null ? 0 : targetStat == null ? null : getSequenceCounter(targetStat),
      isCreated: b === null || (this.#startZxid !== null && (targetStat?.czxid ?? 0n) > this.#startZxid),
      acl: a.acl,
      children: 0,
    });
  }

  #close(path: string | null, completed: CounterPair[]): void {
    for (let last = this.#open.at(-1); last !== undefined; last = this.#open.at(-1)) {
      if (path !== null && isInRelativeSubtree(path, last.path)) return;
      this.#open.pop();
      const target = last.target ?? last.children;
      // A counter that an earlier run has advanced still counts towards the job's limit.
      const needsSteps = last.isCreated && last.source > last.children;
      if (needsSteps) completed.push(last);
      else if (last.isSourceExact ? last.source !== target : last.source > target) completed.push(last);
    }
  }
}
