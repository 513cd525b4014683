/** Reads an operation for the plan of its undo. It keeps a few numbers for each entry, and the entries that fit. */

import { NumberList } from '../core/number-list.ts';
import { hashText, SortedHashes } from '../core/text-hashes.ts';
import { estimateEntryBytes, type IndexedEntry, type JournalEntry } from './journal-entry.ts';
import type { RunLineDeps } from './journal-runs.ts';
import type { MoveCopies } from './move-route.ts';
import { OperationSummary } from './operation-summary.ts';
import { NO_REPEATS, resolveRepeats, type Repeats } from './repeated-entries.ts';
import { findGroup } from './undo-order.ts';

/** The group of an entry that is damaged, or that a later one replaces. */
export const NO_GROUP = -1;

export type EntryBatches = AsyncIterable<readonly IndexedEntry[]> | Iterable<readonly IndexedEntry[]>;

export interface ScanOptions extends Pick<RunLineDeps, 'hashData'> {
  readonly copies: MoveCopies | null;
  /** The indexes of the entries to undo, or null for all. */
  readonly selected: ReadonlySet<number> | null;
  /** The limit for the entries in memory. */
  readonly maxBytes: number;
}

interface CachedGroup {
  bytes: number;
  readonly images: Map<number, JournalEntry>;
}

export class OperationScan {
  readonly summary = new OperationSummary();
  /** The group of each entry, and its estimated size in memory, by its index. */
  readonly groups = new NumberList(Int32Array);
  readonly sizes = new NumberList(Int32Array);
  /** The number of entries that can be read. */
  valid = 0;
  /** The paths whose data and ACL the operation has both set. */
  dataAndAclPaths = NO_REPEATS.dataAndAclPaths;
  readonly #options: ScanOptions;
  /** A group is null once it has been dropped. */
  readonly #cache = new Map<number, CachedGroup | null>();
  #cachedBytes = 0;
  /** Null unless all entries fit. */
  #all: IndexedEntry[] | null = [];

  private constructor(options: ScanOptions) {
    this.#options = options;
  }

  /** @param read It is called again only if the operation does not fit, and has several entries for one znode. */
  static async run(read: () => EntryBatches, options: ScanOptions): Promise<OperationScan> {
    let scan = new OperationScan(options);
    const repeatedHashes = await scan.#addAll(read(), NO_REPEATS);
    if (repeatedHashes.size === 0) return scan;

    const all = scan.#all;
    const readAgain = all === null ? read : () => [all];
    const repeats = await resolveRepeats(readAgain(), repeatedHashes, options.hashData);
    if (repeats.superseded.size + repeats.replacedPaths.size > 0) {
      scan = new OperationScan(options);
      await scan.#addAll(readAgain(), repeats);
    }
    scan.dataAndAclPaths = repeats.dataAndAclPaths;
    return scan;
  }

  /** Returns the entries of a group by their indexes, unless they did not fit. */
  findImages(group: number): ReadonlyMap<number, JournalEntry> | undefined {
    return this.#cache.get(group)?.images;
  }

  /** Returns the hashes of the paths that have several entries. */
  async #addAll(batches: EntryBatches, repeats: Repeats): Promise<Set<number>> {
    const pathHashes = new NumberList(Float64Array);
    for await (const batch of batches)
      for (const entry of batch) {
        this.#add(entry, repeats);
        if (entry.image !== null) pathHashes.push(hashText(entry.image.path));
      }
    this.valid = pathHashes.values.length;
    return new SortedHashes(pathHashes.values).listRepeated();
  }

  #add(entry: IndexedEntry, { superseded, replacedPaths }: Repeats): void {
    const { index, image } = entry;
    const { copies, selected } = this.#options;
    // The user can still restore an older value of a znode by selecting only its entry.
    const isSkipped = superseded.has(index) && !(selected?.size === 1 && selected.has(index));
    const group = image === null || isSkipped ? NO_GROUP : findGroup(image, replacedPaths, copies);
    const bytes = image === null ? 0 : estimateEntryBytes(image);
    this.groups.push(group);
    this.sizes.push(bytes);
    this.#all?.push(entry);
    if (image === null) return;

    if (group !== NO_GROUP) this.summary.add(index, image, selected?.has(index) ?? true);
    this.#addToCache(group, index, image, bytes);
  }

  #addToCache(group: number, index: number, image: JournalEntry, bytes: number): void {
    if (!this.#cache.has(group)) this.#cache.set(group, { bytes: 0, images: new Map() });
    const cached = this.#cache.get(group);
    if (cached == null) return;

    cached.images.set(index, image);
    cached.bytes += bytes;
    this.#cachedBytes += bytes;
    while (this.#cachedBytes > this.#options.maxBytes) this.#dropLargestGroup();
  }

  /** The upper levels of a tree are small, so only its widest ones need another pass over the file. */
  #dropLargestGroup(): void {
    let largest = { group: NO_GROUP, bytes: 0 };
    for (const [group, cached] of this.#cache)
      if (cached !== null && cached.bytes > largest.bytes) largest = { group, bytes: cached.bytes };
    this.#cache.set(largest.group, null);
    this.#cachedBytes -= largest.bytes;
    this.#all = null;
  }
}
