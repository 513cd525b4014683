/**
 * Sorts child names without decoding them to strings. A bucket sort distributes the names by their numeric sort keys,
 * and repeats on each bucket until the buckets are small. Every step stays short, however many names there are.
 */

import { inParts, STEP_ITEMS, type Steps } from '../steps.ts';
import { NameKeys, Stage } from './name-keys.ts';
import { compareNames, sameOrder, type NameOrder } from './name-order.ts';
import { nameAt, nameStarts, PackedNames, packNames, type Names } from './names.ts';

/** The limit keeps the write positions of all buckets within the CPU cache. */
const BUCKETS_MAX = 1_024;
/** Insertion sort is faster for ranges up to this size. */
const FEW = 16;

class SortedNames extends PackedNames {
  readonly order: NameOrder;

  constructor(raw: Uint8Array, starts: Int32Array, order: NameOrder) {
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
export function* sortVector(raw: Uint8Array, order: NameOrder): Steps<Names> {
  const starts = yield* nameStarts(raw);
  yield* new Sorting(raw, starts, { ...order, descending: false }).run();
  return new SortedNames(raw, order.descending ? starts.reverse() : starts, order);
}

/** Returns the names in the given order. This costs nothing if `sortNameVector` already produced that order. */
export function* sortNames(names: Names, order: NameOrder): Steps<Names> {
  if (!(names instanceof SortedNames)) return yield* sortVector(packNames([...names]), order);
  return sameOrder(names.order, order) ? names : yield* sortVector(names.raw, order);
}

/** A range of names that is in the right position as a whole, but is not yet sorted internally. */
interface Pile {
  readonly from: number;
  readonly to: number;
  readonly stage: number;
  /** Whether the keys for this stage have already been read. */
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

class Sorting {
  readonly #raw: Uint8Array;
  readonly #order: NameOrder;
  readonly #reader: NameKeys;
  readonly #starts: Int32Array;
  readonly #keys: Float64Array;
  readonly #piles: Pile[] = [];

  constructor(raw: Uint8Array, starts: Int32Array, order: NameOrder) {
    this.#raw = raw;
    this.#order = order;
    this.#reader = new NameKeys(raw, order);
    this.#starts = starts;
    this.#keys = new Float64Array(starts.length);
  }

  *run(): Steps {
    const alike = yield* this.#readNumbers();
    this.#add(0, this.#starts.length, alike ? Stage.number : this.#reader.first, alike);
    let done = 0;
    for (let pile = this.#piles.pop(); pile !== undefined; pile = this.#piles.pop()) {
      const { from, to, stage, keyed } = pile;
      if (stage === Stage.none) this.#compareWhole(pile);
      else if (to - from <= FEW) this.#insert(pile);
      else {
        if (!keyed) yield* inParts(from, to, (first, end) => this.#readKeys(first, end, stage));
        yield* this.#deal(pile);
      }
      done += to - from;
      if (done < STEP_ITEMS) continue;
      done = 0;
      yield;
    }
  }

  #add(from: number, to: number, stage: number, keyed: boolean): void {
    if (to - from > 1) this.#piles.push({ from, to, stage, keyed });
  }

  /**
   * Reads the trailing numbers as keys, and returns whether the names differ only in that number. This is true for most
   * znodes with many children, and then no other keys need to be read.
   */
  *#readNumbers(): Steps<boolean> {
    const numberOf = this.#reader.numbersLike(this.#starts[0] ?? 0);
    let alike = true;
    yield* inParts(0, this.#starts.length, (from, to) => {
      for (let i = from; alike && i < to; i++)
        alike = !Number.isNaN((this.#keys[i] = numberOf(this.#starts[i] as number)));
    });
    return alike;
  }

  #readKeys(from: number, to: number, stage: number): void {
    for (let i = from; i < to; i++) this.#keys[i] = this.#reader.of(this.#starts[i] as number, stage);
  }

  *#deal({ from, to, stage }: Pile): Steps {
    const range = { lowest: Infinity, highest: -Infinity };
    yield* inParts(from, to, (first, end) => widen(range, this.#keys, first, end));
    const { lowest, highest } = range;
    if (lowest === highest) return this.#add(from, to, this.#reader.after(stage, lowest), false);
    const count = Math.min(BUCKETS_MAX, to - from);
    const buckets = {
      lowest,
      scale: (count - 0.5) / (highest - lowest),
      next: new Int32Array(count),
      ends: new Int32Array(count),
    };
    yield* inParts(from, to, (first, end) => this.#count(buckets, first, end));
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
    let left = STEP_ITEMS;
    for (let bucket = 0; bucket < ends.length; bucket++) {
      for (let at = next[bucket] as number; at < (ends[bucket] as number); at = next[bucket] as number) {
        if (left-- === 0) return false;
        this.#swap(at, (next[(((this.#keys[at] as number) - lowest) * scale) | 0] as number)++);
      }
    }
    return true;
  }

  #insert({ from, to, stage, keyed }: Pile): void {
    const keys = this.#keys;
    if (!keyed) this.#readKeys(from, to, stage);
    for (let i = from + 1; i < to; i++) {
      for (let at = i; at > from && (keys[at - 1] as number) > (keys[at] as number); at--) this.#swap(at - 1, at);
    }
    for (let first = from, end = from; first < to; first = end) {
      while (end < to && keys[end] === keys[first]) end++;
      if (end - first > 1) this.#add(first, end, this.#reader.after(stage, keys[first] as number), false);
    }
  }

  /** Sorts names whose keys are all equal. Such names differ only in case or in leading zeros. */
  #compareWhole({ from, to }: Pile): void {
    this.#starts
      .subarray(from, to)
      .sort((a, b) => compareNames(nameAt(this.#raw, a), nameAt(this.#raw, b), this.#order));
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

function widen(range: { lowest: number; highest: number }, keys: Float64Array, from: number, to: number): void {
  for (let i = from; i < to; i++) {
    const key = keys[i] as number;
    if (key < range.lowest) range.lowest = key;
    if (key > range.highest) range.highest = key;
  }
}
