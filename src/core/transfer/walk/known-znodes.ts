/**
 * Lets the second walk of a subtree read small znodes in batches. A size or an ACL takes one request for each znode, so
 * the first walk remembers them, as ranges of consecutive znodes. A batched read returns the current data and stat, and
 * that stat proves whether the ACL is still the same.
 */

import { equalAcls, type Acl } from '../../model/acl.ts';
import { compareInTraversalOrder } from '../../model/relative-path.ts';
import { isLargeValue } from '../../model/saving.ts';
import type { Stat } from '../../model/stat.ts';
import { isSkippedEntry, type ZnodeRecordOrSkippedEntry } from '../source.ts';
import type { NodeMetadataResult } from './node-reader.ts';
import { MAX_SMALL_DATA_BYTES } from './stat-batcher.ts';

/** The znodes after this many ranges stay unknown. */
const MAX_RANGES = 16_384;

/** What the small znodes of one range have in common. */
export interface KnownMetadata {
  readonly acl: readonly Acl[];
  readonly masked: boolean;
  /** The stat of the range's largest znode, which sizes the batches. Every znode of the range has its `aversion`. */
  largest: Stat;
}

/** A range ends where the next one begins. Its metadata is null if its znodes must be read singly. */
interface Range {
  readonly firstPath: string;
  readonly known: KnownMetadata | null;
}

export class KnownZnodes {
  readonly #zxid: bigint;
  readonly #maxDataBytes: number;
  #ranges: Range[] = [];
  #lastPath = '';
  #isClosed = false;

  /**
   * @param zxid A zxid from before the first walk, which has therefore seen every znode that is not newer.
   * @param maxDataBytes A znode with a larger value stays unknown.
   */
  constructor(zxid: bigint, maxDataBytes = MAX_SMALL_DATA_BYTES) {
    this.#zxid = zxid;
    this.#maxDataBytes = maxDataBytes;
  }

  /** Takes the next entry of the first walk. */
  add(entry: ZnodeRecordOrSkippedEntry): void {
    if (this.#isClosed) return;
    this.#lastPath = entry.path;

    const next = toKnownMetadata(entry, this.#maxDataBytes);
    const current = this.#ranges.at(-1)?.known ?? null;
    if (current !== null && next !== null && hasSameAcl(current, next)) {
      if (next.largest.dataLength > current.largest.dataLength) current.largest = next.largest;
    } else if (current !== null || next !== null) {
      this.#ranges.push({ firstPath: entry.path, known: next });
      if (this.#ranges.length === MAX_RANGES) this.close();
    }
  }

  /** Leaves all further znodes unknown. Call it before the first walk omits a znode that the second may read. */
  close(): void {
    this.#isClosed = true;
  }

  /**
   * Returns what the first walk has seen of a znode, or null if the znode needs a request of its own.
   *
   * @param parent The current stat of the znode's parent.
   */
  find(relative: string, parent: Stat): KnownMetadata | null {
    // The parent may have a new child, which can have any size.
    if (parent.pzxid > this.#zxid || compareInTraversalOrder(relative, this.#lastPath) > 0) return null;

    let low = 0;
    let high = this.#ranges.length;
    while (low < high) {
      const middle = (low + high) >>> 1;
      if (compareInTraversalOrder((this.#ranges[middle] as Range).firstPath, relative) <= 0) low = middle + 1;
      else high = middle;
    }
    return this.#ranges[low - 1]?.known ?? null;
  }

  /** Combines a znode's current stat with its known ACL. Returns null if it was recreated or its ACL was set since. */
  confirm({ acl, masked, largest }: KnownMetadata, stat: Stat): NodeMetadataResult | null {
    // If one value has grown, others may have too, and a batch of them could be too much for the server.
    if (isLargeValue(stat.dataLength)) this.#ranges = [];
    return stat.czxid <= this.#zxid && stat.aversion === largest.aversion ? { absent: null, stat, acl, masked } : null;
  }
}

function toKnownMetadata(entry: ZnodeRecordOrSkippedEntry, maxDataBytes: number): KnownMetadata | null {
  if (isSkippedEntry(entry)) return null;
  const { acl, aclMasked, stat } = entry;
  if (acl === null || stat === null || stat.dataLength > maxDataBytes) return null;
  return { acl, masked: aclMasked, largest: stat };
}

const hasSameAcl = (a: KnownMetadata, b: KnownMetadata): boolean =>
  a.largest.aversion === b.largest.aversion && equalAcls(a.acl, b.acl);
