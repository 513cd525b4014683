/** Keeps the entries of one walk in memory, so that every pass of a job reads the same state. */

import { compareInTraversalOrder, isInRelativeSubtree } from '../../model/relative-path.ts';
import { asNodeRecord, isSkippedEntry, type ZnodeRecordOrSkippedEntry } from '../source.ts';
import type { ZnodePatch } from './change-tracker.ts';

type Batch = readonly ZnodeRecordOrSkippedEntry[];

/** The estimated memory of an entry, without its path and its data. */
const ENTRY_BYTES = 700;

export class HeldWalk {
  #batches: Batch[] = [];
  estimatedBytes = 0;

  add(batch: Batch): void {
    this.#batches.push(batch);
    for (const entry of batch)
      this.estimatedBytes += ENTRY_BYTES + entry.path.length + (asNodeRecord(entry)?.data?.length ?? 0);
  }

  /** Replaces the outdated entries with their newer states. */
  patch(patches: ReadonlyMap<string, ZnodePatch>): void {
    const remaining = [...patches.values()].filter((patch) => patch !== null).sort((a, b) => compareEntries(b, a));
    let deleted: string | null = null;
    const isCurrent = (entry: ZnodeRecordOrSkippedEntry): boolean => {
      const patch = patches.get(entry.path);
      // An excluded znode has no patch, although it is gone with its parent.
      if (patch === undefined) return deleted === null || !isInRelativeSubtree(entry.path, deleted);
      if (patch !== null) return false;

      if (deleted === null || !isInRelativeSubtree(entry.path, deleted)) deleted = entry.path;
      // The patch of an ephemeral znode is null even if it still exists. Without its entry, the target's would be extra.
      return deleted === entry.path && isSkippedEntry(entry) && entry.left === 'ephemeral';
    };

    const patched = this.#batches.map((batch) => {
      const last = batch.at(-1);
      const firstDue = remaining.findLastIndex((patch) => last === undefined || compareEntries(patch, last) > 0) + 1;
      return [...batch.filter(isCurrent), ...remaining.splice(firstDue)].sort(compareEntries);
    });
    this.#batches = [...patched, remaining.reverse()];
  }

  /** See `NodeRecordSource.read`. */
  async *read(after: string | null, within?: (path: string) => boolean): AsyncGenerator<Batch> {
    const isWanted = ({ path }: ZnodeRecordOrSkippedEntry): boolean =>
      (after === null || compareInTraversalOrder(path, after) > 0) && within?.(path) !== false;
    yield* this.#batches.map((batch) => batch.filter(isWanted)).filter((batch) => batch.length > 0);
  }
}

const compareEntries = (a: { readonly path: string }, b: { readonly path: string }): number =>
  compareInTraversalOrder(a.path, b.path);
