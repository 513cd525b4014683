/**
 * Streams a live subtree in traversal order, with bounded read-ahead. Memory use is limited to the read-ahead window,
 * plus the raw child list of each znode that is being traversed.
 */

import { joinPath } from '../../model/zpath.ts';
import type { Endpoint } from '../endpoint.ts';
import { compareRelative, isAtOrBelow } from '../order.ts';
import { isSystemPath } from '../rules.ts';
import type { LeftReason, RecordSource, SourceEntry } from '../source.ts';
import { leftHead, NodeReader, ReadBatch, type Absent, type Data, type Head, type Listing } from './node-reader.ts';
import { classifyNode, toNodeRecord, type RecordOptions } from './slot-record.ts';
import { findResumeIndex, Marker, Slot, SlotList } from './slots.ts';

export interface WalkOptions extends RecordOptions {
  readonly ephemerals: boolean;
  readonly acl: boolean;
  /**
   * Whether to read data, either for all znodes or decided per znode. If not, only the Stat and ACL are read, and the
   * record's data is null.
   */
  readonly data: boolean | ((path: string, head: Head) => boolean);
  /**
   * Whether a znode or any of its descendants is needed. Other znodes are not read at all. Null means that all are
   * needed.
   */
  readonly within: ((relative: string) => boolean) | null;
}

const AHEAD_NODES = 1_024;
/** The read-ahead limits for data and for child lists. The znode at the front of the stream may exceed them. */
const AHEAD_DATA_BYTES = 8 * 1024 * 1024;
const AHEAD_NAMES_BYTES = 8 * 1024 * 1024;
/** The assumed size of a child's name before the list has been read. */
const NAME_BYTES_GUESS = 40;
/** When the read-ahead exceeds its limit by this factor, the furthest znodes are evicted and read again later. */
const OVER = 2;
const BATCH_NODES = 256;
const BATCH_BYTES = 1024 * 1024;
const RETRIES_MAX = 2;
const FEW_ASKED = 16;
/**
 * Child lists up to this length are batched in a multiRead. Longer lists are requested separately and kept in their
 * wire format.
 */
const FEW_NAMES = 200;

interface Asked {
  readonly slot: Slot;
  readonly part: 'data' | 'names';
}

export class LiveWalk implements RecordSource {
  readonly kinds: boolean;
  readonly acls: boolean;
  readonly #endpoint: Endpoint;
  readonly #root: string;
  readonly #options: WalkOptions;
  readonly #reader: NodeReader;
  readonly #list = new SlotList();
  readonly #batch: ReadBatch<Asked>;
  #chroot = '';
  #after: string | null = null;
  #dataBytes = 0;
  /** The number of requests in flight. */
  #asked = 0;
  #failure: { readonly error: unknown } | null = null;
  #planDue = false;
  #over = false;
  #wake: (() => void) | null = null;

  /**
   * The endpoint must be prepared.
   *
   * @param root The absolute path, without the chroot.
   */
  constructor(endpoint: Endpoint, root: string, options: WalkOptions) {
    this.#endpoint = endpoint;
    this.#root = root;
    this.#options = options;
    this.kinds = options.kinds !== null;
    this.acls = options.acl;
    this.#reader = new NodeReader(endpoint, options.acl);
    this.#batch = new ReadBatch(
      endpoint,
      ({ slot }) => slot.path,
      (asked) => this.#askMany(asked),
    );
  }

  async *read(after: string | null): AsyncGenerator<readonly SourceEntry[]> {
    this.#after = after;
    this.#chroot = (await this.#endpoint.client()).chroot;
    this.#list.insertBehind(this.#slot('', this.#root, null, 0), null);
    try {
      for (;;) {
        this.#plan();
        const batch = this.#take();
        if (batch.length > 0) yield batch;
        if (this.#list.first === null) return;
        if (this.#failure !== null) throw this.#failure.error;
        if (batch.length === 0) await new Promise<void>((resolve) => (this.#wake = resolve));
      }
    } finally {
      this.#over = true;
    }
  }

  /** Removes and returns the completely read znodes at the front of the list. */
  #take(): SourceEntry[] {
    const out: SourceEntry[] = [];
    let bytes = 0;
    for (
      let entry = this.#list.first;
      entry !== null && out.length < BATCH_NODES && bytes < BATCH_BYTES;
      entry = this.#list.first
    ) {
      if (!entry.isSlot) {
        if (entry.nextIndex < entry.names.count) break;
        this.#list.remove(entry);
        continue;
      }
      if (!entry.isWhole) break;
      this.#drop(entry);
      if (entry.silent) continue;
      if (entry.left !== null) {
        out.push(entry.left);
        continue;
      }
      out.push(toNodeRecord(entry, this.#options, this.#chroot));
      bytes += entry.data?.length ?? 0;
    }
    return out;
  }

  #planSoon(): void {
    if (this.#planDue) return;
    this.#planDue = true;
    // Replies arrive in bursts, so one microtask handles them all together.
    void Promise.resolve().then(() => {
      this.#planDue = false;
      this.#plan();
      const { first } = this.#list;
      // Wake the consumer only if it can make progress, because it would scan the whole list again.
      if (this.#failure === null && first?.isSlot === true && !first.isWhole) return;
      this.#wake?.();
      this.#wake = null;
    });
  }

  /** Scans the list from the front and requests what is missing, within the read-ahead limits. */
  #plan(): void {
    if (this.#over || this.#failure !== null) return;
    let nodes = 0;
    let dataBytes = 0;
    let nameBytes = 0;
    for (let entry = this.#list.first; entry !== null && nodes < AHEAD_NODES; entry = entry.next) {
      if (!entry.isSlot) {
        nodes += this.#fill(entry, AHEAD_NODES - nodes);
        continue;
      }
      nodes++;
      if (entry.left !== null) continue;
      if (entry.headPart === 'none' && this.#endpoint.pace.hasRoom) this.#askHead(entry);
      if (entry.head === null) continue;
      const { dataLength, numChildren } = entry.head.stat;
      if (entry.dataPart === 'none' && (nodes === 1 || dataBytes + dataLength <= AHEAD_DATA_BYTES))
        this.#wantData(entry, dataLength);
      dataBytes += dataLength;
      const guess = numChildren * NAME_BYTES_GUESS;
      if (entry.namesPart === 'none' && (nodes === 1 || nameBytes + guess <= AHEAD_NAMES_BYTES))
        this.#askNames(entry, numChildren);
      nameBytes += guess;
    }
    // While many requests are in flight, wait for the batch to fill up instead of sending it.
    if (this.#asked < FEW_ASKED) this.#batch.flush();
    this.#evict();
    // Other users of the session may have filled the request window. No reply will then trigger this walk, so wait for
    // room explicitly.
    if (this.#asked === 0 && !this.#endpoint.pace.hasRoom) void this.#endpoint.pace.room().then(() => this.#planSoon());
  }

  /**
   * Creates slots for the next children of a listed znode.
   *
   * @returns The number of slots created.
   */
  #fill(marker: Marker, most: number): number {
    let made = 0;
    const { names, slot } = marker;
    while (made < most && marker.nextIndex < names.count && this.#endpoint.pace.hasRoom) {
      const index = marker.nextIndex++;
      const name = names.at(index);
      const relative = slot.relative === '' ? name : `${slot.relative}/${name}`;
      if (this.#options.within?.(relative) === false) continue;
      const child = this.#slot(relative, joinPath(slot.path, name), marker, index);
      this.#list.insertBehind(child, marker.prev);
      if (child.left === null) this.#askHead(child);
      made++;
    }
    return made;
  }

  #isSystem(path: string): boolean {
    return isSystemPath({ chroot: this.#chroot, capabilities: this.#endpoint.capabilities }, path);
  }

  #slot(relative: string, path: string, from: Marker | null, index: number): Slot {
    const after = this.#after;
    const silent = after !== null && compareRelative(relative, after) <= 0;
    const slot = new Slot(relative, path, from, index, silent);
    if (from !== null && this.#isSystem(path) && !this.#isSystem(this.#root)) {
      this.#leave(slot, 'system', null);
    }
    return slot;
  }

  #leave(slot: Slot, left: LeftReason, message: string | null): void {
    this.#dataBytes -= slot.dataBytes;
    slot.dataPart = 'none';
    slot.wantsData = false;
    slot.data = null;
    this.#dropBelow(slot);
    const kind =
      slot.head === null ? 'persistent' : classifyNode(this.#options, this.#chroot, slot.path, slot.head.stat).kind;
    slot.left = { path: slot.relative, left, kind, message, ...leftHead(slot.head) };
    this.#planSoon();
  }

  #ask<T>(asked: Promise<T>, got: (answer: T) => void): void {
    this.#asked++;
    asked
      .then((answer) => {
        this.#asked--;
        got(answer);
      })
      .catch((error: unknown) => {
        this.#failure ??= { error };
        this.#planSoon();
      });
  }

  #askHead(slot: Slot): void {
    slot.headPart = 'asked';
    this.#ask(this.#reader.head(slot.path), (head) => this.#gotHead(slot, head));
  }

  #gotHead(slot: Slot, head: Head | Absent): void {
    if (slot.dropped) return;
    if (head.absent !== null) {
      this.#leave(slot, head.absent, head.message);
      return;
    }
    slot.head = head;
    slot.headPart = 'have';
    if (head.stat.ephemeralOwner !== 0n && !this.#options.ephemerals) {
      this.#leave(slot, 'ephemeral', null);
      return;
    }
    const { data } = this.#options;
    if (slot.silent || !(typeof data === 'boolean' ? data : data(slot.path, head))) slot.dataPart = 'have';
    const leads = this.#after !== null && isAtOrBelow(this.#after, slot.relative);
    const needsNames = head.stat.numChildren > 0 && (!slot.silent || leads);
    if (!needsNames && slot.namesPart === 'none') slot.namesPart = 'have';
    this.#planSoon();
  }

  #wantData(slot: Slot, dataLength: number): void {
    slot.dataPart = 'asked';
    slot.wantsData = true;
    this.#dataBytes += dataLength;
    this.#batch.add({ slot, part: 'data' }, dataLength);
  }

  #askMany(asked: readonly Asked[]): void {
    this.#ask(this.#reader.readMany(asked.map(({ slot, part }) => ({ path: slot.path, part }))), (results) => {
      asked.forEach(({ slot, part }, i) => {
        if (part === 'data') this.#gotData(slot, results[i] as Data | Absent);
        else this.#gotNames(slot, results[i] as Listing | Absent);
      });
    });
  }

  #gotData(slot: Slot, result: Data | Absent): void {
    if (slot.dropped || slot.left !== null) return;
    if (result.absent !== null) {
      this.#leave(slot, result.absent, result.message);
      return;
    }
    const head = slot.head as Head;
    const { czxid, mzxid, aversion } = head.stat;
    const same = result.stat.czxid === czxid && result.stat.aversion === aversion;
    if (!same || result.stat.mzxid !== mzxid) slot.changed = true;
    this.#dataBytes += result.stat.dataLength - head.stat.dataLength;
    slot.head = { ...head, stat: result.stat };
    slot.data = result.data;
    slot.dataPart = 'have';
    // The znode was recreated or its ACL changed between the two replies. Read it again, so that data and ACL are
    // consistent.
    if (!same && slot.retries < RETRIES_MAX) this.#again(slot);
    this.#planSoon();
  }

  #again(slot: Slot): void {
    slot.retries++;
    this.#dataBytes -= slot.dataBytes;
    slot.dataPart = 'none';
    slot.wantsData = false;
    slot.data = null;
    slot.head = null;
    this.#askHead(slot);
  }

  #askNames(slot: Slot, numChildren: number): void {
    slot.namesPart = 'asked';
    if (this.#reader.batches && numChildren <= FEW_NAMES) {
      this.#batch.add({ slot, part: 'names' }, numChildren * NAME_BYTES_GUESS);
      return;
    }
    this.#ask(this.#reader.names(slot.path), (names) => this.#gotNames(slot, names));
  }

  #gotNames(slot: Slot, result: Listing | Absent): void {
    if (slot.dropped || slot.left !== null) return;
    if (result.absent !== null) {
      this.#leave(slot, result.absent, result.message);
      return;
    }
    slot.namesPart = 'have';
    const { names, bytes } = result;
    slot.listed = names.count;
    slot.marker = new Marker(slot, names, bytes, findResumeIndex(this.#after, slot, names));
    this.#list.insertBehind(slot.marker, slot);
    this.#planSoon();
  }

  /** Drops the descendants of a skipped znode, because no znode may appear without its parent. */
  #dropBelow(slot: Slot): void {
    const { marker } = slot;
    if (marker === null) return;
    slot.marker = null;
    for (let entry = slot.next; entry !== null;) {
      const { next } = entry;
      if (entry.isSlot) this.#drop(entry);
      else this.#list.remove(entry);
      entry = entry === marker ? null : next;
    }
  }

  #drop(slot: Slot): void {
    this.#dataBytes -= slot.dataBytes;
    this.#list.remove(slot);
  }

  /**
   * Descending into a subtree pushes later siblings out of the read-ahead window. Evicts the furthest znodes, which are
   * read again later.
   */
  #evict(): void {
    const list = this.#list;
    while (list.count > AHEAD_NODES * OVER || (this.#dataBytes > AHEAD_DATA_BYTES * OVER && list.count > 1)) {
      let marker = list.last;
      if (marker === null || marker.isSlot) return;
      // The list ends with the markers of nested parents. The last slot belongs to the innermost of them.
      while (marker.prev !== null && !marker.prev.isSlot && marker.prev.prev !== marker.prev.slot) marker = marker.prev;
      const last = marker.prev;
      if (last === null || last === list.first || (last.isSlot && last.from !== marker)) return;
      if (last.isSlot) {
        this.#drop(last);
        // Rewind to the slot's own index, because filtered names without slots may follow it.
        marker.nextIndex = last.index;
      } else {
        last.slot.namesPart = 'none';
        last.slot.marker = null;
        list.remove(last);
      }
    }
  }
}
