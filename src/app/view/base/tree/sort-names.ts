/**
 * Sorts the names of a listing without making strings of them: they are dealt into buckets by their keys (name-keys.ts),
 * and each bucket again, until few are left. Must hold: no step is long, however many there are.
 */

import { inParts, STEP_ITEMS, type Steps } from '../steps.ts';
import { NameKeys, Stage } from './name-keys.ts';
import { compareNames, sameOrder, type NameOrder } from './name-order.ts';
import { nameAt, nameStarts, PackedNames, packNames, type Names } from './names.ts';

/** As many places are written to at once as the processor's cache holds. */
const BUCKETS_MAX = 1_024;
/** So many are sorted more quickly by insertion. */
const FEW = 16;

class SortedNames extends PackedNames {
  readonly order: NameOrder;

  constructor(raw: Uint8Array, starts: Int32Array, order: NameOrder) {
    super(raw, starts);
    this.order = order;
  }
}

/** @param raw a vector of names, which is kept @throws NamesError */
export function* sortVector(raw: Uint8Array, order: NameOrder): Steps<Names> {
  const starts = yield* nameStarts(raw);
  yield* new Sorting(raw, starts, { ...order, descending: false }).run();
  return new SortedNames(raw, order.descending ? starts.reverse() : starts, order);
}

/** The same names in that order; it costs nothing where `sortVector` has put them so. */
export function* sortNames(names: Names, order: NameOrder): Steps<Names> {
  if (!(names instanceof SortedNames)) return yield* sortVector(packNames([...names]), order);
  return sameOrder(names.order, order) ? names : yield* sortVector(names.raw, order);
}

/** Names that stand right among all others, and not yet among themselves. */
interface Pile {
  readonly from: number;
  readonly to: number;
  readonly stage: number;
  /** Whether their keys of this stage are read. */
  readonly keyed: boolean;
}

/** A pile that is being dealt. */
interface Buckets {
  readonly lowest: number;
  /** From a key above the lowest to its bucket. */
  readonly scale: number;
  /** Of each bucket: where its next name goes, and where it ends. */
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

  /** The children of most wide nodes differ by their numbers alone: then one reading is enough. @returns whether they do */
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

  /** Gives the buckets their places by what was counted; each is a pile for later. */
  #layOut({ next, ends }: Buckets, from: number, stage: number): void {
    for (let bucket = 0, at = from; bucket < ends.length; bucket++) {
      const end = at + (ends[bucket] as number);
      this.#add(at, end, stage, true);
      next[bucket] = at;
      ends[bucket] = at = end;
    }
  }

  /** Swaps names into their buckets, in place. @returns whether all are there */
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

  /** Those that differ by capitals or leading zeros alone. */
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
