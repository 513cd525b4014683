/**
 * Sorts child names without decoding them to strings. A bucket sort distributes the names by numeric sort keys, and
 * then splits each bucket again until the buckets are small. The work is divided into short steps, so that even a huge
 * list does not block the UI.
 */

import { processIndexRangeInChunks, ITEMS_PER_TIME_SLICE, type TimeSlicedTask } from '../base/time-slicing.ts';
import { NameSortKeyCalculator, NameSortKeyPosition } from './name-keys.ts';
import { compareNames, isSameNameOrder, type NameSortOrder } from './name-order.ts';
import {
  decodePackedName,
  readChildNameOffsets,
  PackedChildNames,
  encodeNamesAsJuteVector,
  type ChildNames,
} from './child-names.ts';

/**
 * The maximum number of buckets in one pass. This limit keeps the write positions of all buckets within the CPU cache.
 */
const MAX_BUCKETS = 1_024;
/** Insertion sort is faster for ranges up to this size. */
const INSERTION_SORT_THRESHOLD = 16;
/** Numbered names are sorted through a table if it needs at most this many slots for each name. */
const MAX_SLOTS_PER_NAME = 4;

class SortedNames extends PackedChildNames {
  readonly order: NameSortOrder;

  constructor(raw: Uint8Array, starts: Int32Array, order: NameSortOrder) {
    super(raw, starts);
    this.order = order;
  }
}

/**
 * Sorts the names in a jute vector.
 *
 * @param raw The vector. The result refers to it without copying.
 * @throws NamesError if the vector is malformed.
 */
export function* sortJuteNameVector(raw: Uint8Array, order: NameSortOrder): TimeSlicedTask<ChildNames> {
  const starts = yield* readChildNameOffsets(raw);
  yield* new NameSorter(raw, starts, { ...order, descending: false }).run();
  return new SortedNames(raw, order.descending ? starts.reverse() : starts, order);
}

/**
 * Returns the names sorted in the given order. If `sortJuteNameVector` has already sorted them in that order, they are
 * returned unchanged.
 */
export function* sortNames(names: ChildNames, order: NameSortOrder): TimeSlicedTask<ChildNames> {
  if (!(names instanceof SortedNames)) return yield* sortJuteNameVector(encodeNamesAsJuteVector([...names]), order);
  return isSameNameOrder(names.order, order) ? names : yield* sortJuteNameVector(names.raw, order);
}

/** A range of names that still has to be sorted. Its position relative to the other ranges is already final. */
interface UnsortedRange {
  readonly from: number;
  readonly to: number;
  readonly stage: number;
  /** Whether the sort keys of these names have already been read for `stage`. */
  readonly keyed: boolean;
}

/** The buckets into which a range is being distributed. */
interface Buckets {
  readonly lowest: number;
  /** The factor that converts `key - lowest` to a bucket index. */
  readonly scale: number;
  /** The next write position of each bucket. `ends` holds the end positions. */
  readonly next: Int32Array;
  readonly ends: Int32Array;
}

class NameSorter {
  readonly #raw: Uint8Array;
  readonly #order: NameSortOrder;
  readonly #reader: NameSortKeyCalculator;
  readonly #starts: Int32Array;
  readonly #keys: Float64Array;
  readonly #pending: UnsortedRange[] = [];

  constructor(raw: Uint8Array, starts: Int32Array, order: NameSortOrder) {
    this.#raw = raw;
    this.#order = order;
    this.#reader = new NameSortKeyCalculator(raw, order);
    this.#starts = starts;
    this.#keys = new Float64Array(starts.length);
  }

  *run(): TimeSlicedTask {
    const hasCommonPrefix = yield* this.#readNumbers();
    if (hasCommonPrefix && (yield* this.#sortDenseNumbers())) return;
    this.#add(
      0,
      this.#starts.length,
      hasCommonPrefix ? NameSortKeyPosition.number : this.#reader.first,
      hasCommonPrefix,
    );
    let done = 0;
    for (let unsorted = this.#pending.pop(); unsorted !== undefined; unsorted = this.#pending.pop()) {
      const { from, to, stage, keyed } = unsorted;
      if (stage === NameSortKeyPosition.none) this.#sortByFullName(unsorted);
      else if (to - from <= INSERTION_SORT_THRESHOLD) this.#insertionSort(unsorted);
      else {
        if (!keyed) yield* processIndexRangeInChunks(from, to, (first, end) => this.#readKeys(first, end, stage));
        yield* this.#distribute(unsorted);
      }
      done += to - from;
      if (done < ITEMS_PER_TIME_SLICE) continue;
      done = 0;
      yield;
    }
  }

  #add(from: number, to: number, stage: number, keyed: boolean): void {
    if (to - from > 1) this.#pending.push({ from, to, stage, keyed });
  }

  /**
   * Uses the trailing number of each name as its sort key. Returns true if all names have the same prefix, so that this
   * key alone decides the order. That is the usual case for a znode with many children.
   */
  *#readNumbers(): TimeSlicedTask<boolean> {
    let hasCommonPrefix = this.#starts.length > 0;
    yield* processIndexRangeInChunks(0, this.#starts.length, (from, to) => {
      hasCommonPrefix &&= this.#reader.readSuffixKeys(this.#starts, this.#keys, from, to);
    });
    return hasCommonPrefix;
  }

  /**
   * Sorts names whose numbers have few gaps, as those of sequential znodes usually do. Each name is written to the slot
   * of its number. Returns false, without changing the order, if there are many gaps or a number occurs twice.
   */
  *#sortDenseNumbers(): TimeSlicedTask<boolean> {
    const starts = this.#starts;
    const keys = this.#keys;

    const range = { lowest: Infinity, highest: -Infinity };
    yield* processIndexRangeInChunks(0, starts.length, (from, to) => extendKeyRange(range, keys, from, to));
    const { lowest, highest } = range;
    if (highest - lowest >= MAX_SLOTS_PER_NAME * starts.length) return false;

    // No name starts at offset 0, so 0 marks an empty slot.
    const slots = new Int32Array(highest - lowest + 1);
    yield* processIndexRangeInChunks(0, starts.length, (from, to) => {
      for (let i = from; i < to; i++) slots[((keys[i] as number) - lowest) | 0] = starts[i] as number;
    });

    let count = 0;
    yield* processIndexRangeInChunks(0, slots.length, (from, to) => {
      let next = count;
      for (let slot = from; slot < to; slot++) if (slots[slot] !== 0) slots[next++] = slots[slot] as number;
      count = next;
    });
    if (count < starts.length) return false;

    starts.set(slots.subarray(0, count));
    return true;
  }

  #readKeys(from: number, to: number, stage: number): void {
    for (let i = from; i < to; i++) this.#keys[i] = this.#reader.readKey(this.#starts[i] as number, stage);
  }

  *#distribute({ from, to, stage }: UnsortedRange): TimeSlicedTask {
    const range = { lowest: Infinity, highest: -Infinity };
    yield* processIndexRangeInChunks(from, to, (first, end) => extendKeyRange(range, this.#keys, first, end));
    const { lowest, highest } = range;
    if (lowest === highest) return this.#add(from, to, this.#reader.nextStage(stage, lowest), false);
    const count = Math.min(MAX_BUCKETS, to - from);
    const buckets = {
      lowest,
      scale: (count - 0.5) / (highest - lowest),
      next: new Int32Array(count),
      ends: new Int32Array(count),
    };
    yield* processIndexRangeInChunks(from, to, (first, end) => this.#count(buckets, first, end));
    this.#layOut(buckets, from, stage);
    while (!this.#moveSome(buckets)) yield;
  }

  #count({ lowest, scale, ends }: Buckets, from: number, to: number): void {
    for (let i = from; i < to; i++) (ends[(((this.#keys[i] as number) - lowest) * scale) | 0] as number)++;
  }

  /** Converts the bucket counts to positions, and queues each bucket for sorting. */
  #layOut({ next, ends }: Buckets, from: number, stage: number): void {
    for (let bucket = 0, at = from; bucket < ends.length; bucket++) {
      const end = at + (ends[bucket] as number);
      this.#add(at, end, stage, true);
      next[bucket] = at;
      ends[bucket] = at = end;
    }
  }

  /** Swaps a limited number of names into their buckets, in place. Returns true when all names are in their buckets. */
  #moveSome({ lowest, scale, next, ends }: Buckets): boolean {
    let remaining = ITEMS_PER_TIME_SLICE;
    for (let bucket = 0; bucket < ends.length; bucket++) {
      for (let at = next[bucket] as number; at < (ends[bucket] as number); at = next[bucket] as number) {
        if (remaining-- === 0) return false;
        this.#swap(at, (next[(((this.#keys[at] as number) - lowest) * scale) | 0] as number)++);
      }
    }
    return true;
  }

  #insertionSort({ from, to, stage, keyed }: UnsortedRange): void {
    const keys = this.#keys;
    if (!keyed) this.#readKeys(from, to, stage);
    for (let i = from + 1; i < to; i++) {
      for (let at = i; at > from && (keys[at - 1] as number) > (keys[at] as number); at--) this.#swap(at - 1, at);
    }
    for (let first = from, end = from; first < to; first = end) {
      while (end < to && keys[end] === keys[first]) end++;
      if (end - first > 1) this.#add(first, end, this.#reader.nextStage(stage, keys[first] as number), false);
    }
  }

  /** Sorts names whose keys are all equal. Such names differ only in case or in leading zeros. */
  #sortByFullName({ from, to }: UnsortedRange): void {
    this.#starts
      .subarray(from, to)
      .sort((a, b) => compareNames(decodePackedName(this.#raw, a), decodePackedName(this.#raw, b), this.#order));
  }

  #swap(a: number, b: number): void {
    const keys = this.#keys;
    const starts = this.#starts;
    const key = keys[a] as number;
    const start = starts[a] as number;
    keys[a] = keys[b] as number;
    starts[a] = starts[b] as number;
    keys[b] = key;
    starts[b] = start;
  }
}

function extendKeyRange(
  range: { lowest: number; highest: number },
  keys: Float64Array,
  from: number,
  to: number,
): void {
  let { lowest, highest } = range;
  for (let i = from; i < to; i++) {
    const key = keys[i] as number;
    if (key < lowest) lowest = key;
    if (key > highest) highest = key;
  }
  Object.assign(range, { lowest, highest });
}
