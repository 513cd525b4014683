/** Merges two znode streams into pairs with equal paths, in traversal order. */

import type { Acl } from '../../model/acl.ts';
import { compareInTraversalOrder } from '../../model/relative-path.ts';
import type { ZnodeFindings } from '../findings.ts';
import { isSkippedEntry, type ZnodeRecordOrSkippedEntry } from '../source.ts';

/**
 * The znodes that two trees, `a` and `b`, have at the same path. A field is null if that tree has no znode at the path.
 */
export interface ZnodeEntryPair {
  readonly path: string;
  readonly a: ZnodeRecordOrSkippedEntry | null;
  readonly b: ZnodeRecordOrSkippedEntry | null;
  /** Replaces both entries if a later pass writes the znode. Its new children already inherit this ACL. */
  readonly plannedAcl?: readonly Acl[];
  readonly findings?: ZnodeFindings;
}

export type ZnodePairStream = AsyncIterable<readonly ZnodeEntryPair[]>;
export type ZnodeEntryStream = AsyncIterable<readonly ZnodeRecordOrSkippedEntry[]>;

/** Reads a stream of batches one entry at a time. Only loading the next batch is asynchronous. */
class Cursor {
  readonly #batches: AsyncIterator<readonly ZnodeRecordOrSkippedEntry[]>;
  #batch: readonly ZnodeRecordOrSkippedEntry[] = [];
  #index = 0;

  constructor(entries: ZnodeEntryStream) {
    this.#batches = entries[Symbol.asyncIterator]();
  }

  /** The current entry, or null if the current batch is exhausted. */
  get current(): ZnodeRecordOrSkippedEntry | null {
    return this.#batch[this.#index] ?? null;
  }

  advance(): void {
    this.#index++;
  }

  /** Loads the next batch if necessary. Returns false at the end of the stream. */
  async fill(): Promise<boolean> {
    while (this.#index >= this.#batch.length) {
      const next = await this.#batches.next();
      if (next.done === true) return false;
      this.#batch = next.value;
      this.#index = 0;
    }
    return true;
  }

  async end(): Promise<void> {
    await this.#batches.return?.();
  }
}

/**
 * Merges two streams of znodes into pairs that have the same path. Closing the resulting stream closes both input
 * streams.
 */
export async function* pairZnodeEntriesByPath(
  entriesA: ZnodeEntryStream,
  entriesB: ZnodeEntryStream,
): AsyncGenerator<readonly ZnodeEntryPair[]> {
  const a = new Cursor(entriesA);
  const b = new Cursor(entriesB);
  try {
    for (;;) {
      // Fetch the next batches of both streams concurrently, so that one stream does not wait for the other.
      const [moreA, moreB] = await Promise.all([a.fill(), b.fill()]);
      if (!moreA && !moreB) return;
      const batch: ZnodeEntryPair[] = [];
      while (
        (a.current !== null || !moreA) &&
        (b.current !== null || !moreB) &&
        (a.current !== null || b.current !== null)
      ) {
        batch.push(takeNext(a, b));
      }
      yield batch;
    }
  } finally {
    await Promise.all([a.end(), b.end()]);
  }
}

function takeNext(a: Cursor, b: Cursor): ZnodeEntryPair {
  const left = a.current;
  const right = b.current;
  const order = left === null ? 1 : right === null ? -1 : compareInTraversalOrder(left.path, right.path);
  if (order <= 0) a.advance();
  if (order >= 0) b.advance();
  return {
    path: (order <= 0 ? left?.path : right?.path) ?? '',
    a: order <= 0 ? left : null,
    b: order >= 0 ? right : null,
  };
}

/**
 * Converts the entries of one tree to pairs in which the other member is null. The result is the same as a comparison
 * with an empty tree.
 */
export async function* toOneSidedEntryPairs(
  entries: ZnodeEntryStream,
  side: 'a' | 'b',
): AsyncGenerator<readonly ZnodeEntryPair[]> {
  for await (const batch of entries) {
    yield batch.map((entry) =>
      side === 'a' ? { path: entry.path, a: entry, b: null } : { path: entry.path, a: null, b: entry },
    );
  }
}

/** Returns the length in bytes of the znode data in `entry`, or 0 if the entry has no data. */
export function getZnodeEntryDataSize(entry: ZnodeRecordOrSkippedEntry | null): number {
  return entry === null || isSkippedEntry(entry) ? 0 : (entry.data?.length ?? 0);
}
