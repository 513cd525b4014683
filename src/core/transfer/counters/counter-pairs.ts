/**
 * Derives the source's and the target's sequence counter of each znode from the pairs that a copy processes. A znode's
 * result is known only after its children, because each copied child advances the target's counter.
 */

import type { Acl } from '../../model/acl.ts';
import { getSequenceCounter } from '../../model/sequence-counters.ts';
import type { NodeKind, NodeRecord } from '../record.ts';
import { getRelativeParent, isInRelativeSubtree } from '../../model/relative-path.ts';
import { isSkippedEntry, type ZnodeRecordOrSkippedEntry } from '../source.ts';
import type { ZnodeEntryPair } from '../walk/pairs.ts';
import { findDatabaseCounterPath } from './application-numbers.ts';
import { addChildName, endsInTenDigits, NO_CHILDREN, parseSequenceNumber, type ChildNames } from './counter-usage.ts';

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
  /** The number of children that the source's stat reports. */
  readonly numChildren: number;
  /** The number of source children that a copy includes. */
  children: number;
  childNames: ChildNames;
  /** Whether the target already has one of the source's numbered children. */
  hasCopiedEntry: boolean;
  isDatabaseCounter?: true;
}

/** A copy leaves out ephemeral znodes, and an undo deletes the znodes that the archived job has created. */
const isCopied = (entry: ZnodeRecordOrSkippedEntry): entry is NodeRecord =>
  !isSkippedEntry(entry) && entry.kind !== 'ephemeral' && entry.write?.action !== 'create';

export class CounterPairTracker {
  readonly #predictsCreates: boolean;
  readonly #startZxid: bigint | null;
  readonly #open: CounterPair[] = [];
  /** The complete znodes named `counter`, until a later sibling identifies them or their parent is complete. */
  readonly #held: CounterPair[] = [];

  /**
   * @param predictsCreates Whether the znodes that are missing in the target are about to be created.
   * @param startZxid The target znodes with a higher czxid count as created by the job.
   */
  constructor(predictsCreates: boolean, startZxid: bigint | null = null) {
    this.#startZxid = startZxid;
    this.#predictsCreates = predictsCreates;
  }

  /** The current znode and its ancestors, whose children have not all been seen. */
  get open(): readonly CounterPair[] {
    return this.#open;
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

  #add({ path, a: source, b: target }: ZnodeEntryPair): void {
    if (source === null) return;

    const held = this.#held.at(-1);
    if (held !== undefined && held.path === findDatabaseCounterPath(path)) held.isDatabaseCounter = true;

    const parent = this.#findParent(path);
    if (parent !== null) parent.childNames = addChildName(parent, path, !isCopied(source));

    if (!isCopied(source)) return;
    if (parent !== null) this.#countChild(parent, path, target === null);
    if (this.#hasCounterToCompare(source, target)) this.#open.push(this.#createPair(path, source, target));
  }

  #findParent(path: string): CounterPair | null {
    const last = this.#open.at(-1);
    return last?.path === getRelativeParent(path) ? last : null;
  }

  #countChild(parent: CounterPair, path: string, isMissingInTarget: boolean): void {
    parent.children++;
    parent.hasCopiedEntry ||= !isMissingInTarget && endsInTenDigits(path);
    if (isMissingInTarget && this.#predictsCreates && parent.target !== null) parent.target++;

    const sequence = parent.isSourceExact ? null : parseSequenceNumber(path);
    if (sequence !== null) parent.source = Math.max(parent.source, sequence + 1);
  }

  #hasCounterToCompare(source: NodeRecord, target: ZnodeRecordOrSkippedEntry | null): boolean {
    // An archive has such a znode only as the ancestor of a changed one.
    if (source.implied === true && source.stat !== null) return false;
    if (target === null) return this.#predictsCreates;

    const revertsUpdate = source.write?.action === 'update';
    return !revertsUpdate && target.kind !== 'ephemeral';
  }

  #createPair(path: string, source: NodeRecord, target: ZnodeRecordOrSkippedEntry | null): CounterPair {
    return {
      path,
      kind: source.kind,
      source: source.stat === null ? 0 : getSequenceCounter(source.stat),
      isSourceExact: source.stat !== null,
      acl: source.acl,
      numChildren: source.stat?.numChildren ?? 0,
      children: 0,
      childNames: NO_CHILDREN,
      hasCopiedEntry: false,
      ...this.#describeTarget(target),
    };
  }

  #describeTarget(target: ZnodeRecordOrSkippedEntry | null): Pick<CounterPair, 'target' | 'isCreated'> {
    if (target === null) return { target: 0, isCreated: true };

    const stat = isSkippedEntry(target) ? target.head?.stat : target.stat;
    if (stat == null) return { target: null, isCreated: false };

    const isCreated = this.#startZxid !== null && stat.czxid > this.#startZxid;
    return { target: getSequenceCounter(stat), isCreated };
  }

  #close(path: string | null, completed: CounterPair[]): void {
    for (let last = this.#open.at(-1); last !== undefined; last = this.#open.at(-1)) {
      if (path !== null && isInRelativeSubtree(path, last.path)) break;
      this.#open.pop();
      this.#releaseHeld(path, completed);
      if (mayDiffer(last)) (isNamedCounter(last) ? this.#held : completed).push(last);
    }
    this.#releaseHeld(path, completed);
  }

  #releaseHeld(path: string | null, completed: CounterPair[]): void {
    for (let last = this.#held.at(-1); last !== undefined; last = this.#held.at(-1)) {
      if (path !== null && isBesideOrBelow(path, last)) return;
      completed.push(last);
      this.#held.pop();
    }
  }
}

const isNamedCounter = ({ path }: CounterPair): boolean => path === 'counter' || path.endsWith('/counter');

const isBesideOrBelow = (path: string, pair: CounterPair): boolean =>
  isInRelativeSubtree(path, getRelativeParent(pair.path) ?? '');

function mayDiffer({ source, target, children, isCreated, isSourceExact }: CounterPair): boolean {
  // A counter that an earlier run has advanced still counts towards the job's limit.
  if (isCreated && source > children) return true;

  const assumedTarget = target ?? children;
  return isSourceExact ? source !== assumedTarget : source > assumedTarget;
}
