/**
 * The order of siblings. `natural` splits the number off the end of a name and compares text first, then the number by
 * its value (`n-9` before `n-10`); sequential nodes come behind the others, in the order in which they were made, whatever
 * stands before their number. `codeUnit` compares UTF-16 code units. All are total orders: equal only when the same.
 * Never a collator: it takes seconds where this takes milliseconds.
 */

export interface NameOrder {
  readonly by: 'natural' | 'codeUnit';
  /** `b` before `C`. */
  readonly ignoreCase: boolean;
  readonly descending: boolean;
}

export const NATURAL: NameOrder = { by: 'natural', ignoreCase: false, descending: false };

export const sameOrder = (a: NameOrder, b: NameOrder): boolean => a.by === b.by && a.ignoreCase === b.ignoreCase && a.descending === b.descending;

/** More digits than a double holds exactly are left to the text part. */
const DIGITS_MAX = 15;
/** Of the number that a server puts behind the name of a sequential node. */
const SEQUENCE_DIGITS = 10;

/** Where the number at the end of a name begins; the name's length when it ends with none. */
function numberStart(name: string): number {
  let at = name.length;
  const least = Math.max(0, name.length - DIGITS_MAX);
  while (at > least) {
    const unit = name.charCodeAt(at - 1);
    if (unit < 48 || unit > 57) break;
    at--;
  }
  return at;
}

const valueFrom = (name: string, start: number): number => (start === name.length ? -1 : Number(name.slice(start)));

const byUnit = (a: string, b: string): number => (a < b ? -1 : a > b ? 1 : 0);

/** The number of a sequential node, or -1. */
function sequenceOf(name: string, start: number): number {
  return name.length - start === SEQUENCE_DIGITS ? Number(name.slice(start)) : -1;
}

function naturally(a: string, b: string): number {
  const startA = numberStart(a);
  const startB = numberStart(b);
  const inSequence = sequenceOf(a, startA) - sequenceOf(b, startB);
  if (inSequence !== 0) return inSequence;
  const shorter = Math.min(startA, startB);
  for (let i = 0; i < shorter; i++) {
    const way = a.charCodeAt(i) - b.charCodeAt(i);
    if (way !== 0) return way;
  }
  return startA - startB || valueFrom(a, startA) - valueFrom(b, startB) || byUnit(a, b);
}

/** Negative when `a` stands before `b`. */
export function compareNames(a: string, b: string, { by, ignoreCase, descending }: NameOrder): number {
  if (a === b) return 0;
  const compare = by === 'codeUnit' ? byUnit : naturally;
  const way = (ignoreCase ? compare(a.toLowerCase(), b.toLowerCase()) : compare(a, b)) || byUnit(a, b);
  return descending ? -way : way;
}

/** Sorts into a new array. */
export function sortNames(names: readonly string[], { by, ignoreCase, descending }: NameOrder): string[] {
  const sort = by === 'codeUnit' ? (all: readonly string[]) => [...all].sort() : sortNaturally;
  const sorted = ignoreCase ? sortFolded(names, sort) : sort(names);
  return descending ? sorted.reverse() : sorted;
}

/** Sorts what names are without their capitals; those that are then the same stand by code unit. */
function sortFolded(names: readonly string[], sort: (names: readonly string[]) => string[]): string[] {
  const folded = names.map((name) => name.toLowerCase());
  // Most nodes have no child with a capital.
  if (folded.every((name, i) => name === names[i])) return sort(names);
  const groups = new Map<string, string | string[]>();
  for (const [i, key] of folded.entries()) {
    const name = names[i] as string;
    const group = groups.get(key);
    if (group === undefined) groups.set(key, name);
    else if (typeof group === 'string') groups.set(key, [group, name]);
    else group.push(name);
  }
  const out: string[] = [];
  for (const key of sort([...groups.keys()])) {
    const group = groups.get(key) as string | string[];
    if (typeof group === 'string') out.push(group);
    else for (const name of group.sort()) out.push(name);
  }
  return out;
}

/** Names with the same text, and their numbers. */
interface Family {
  readonly names: string[];
  readonly values: number[];
}

/** With more families than this share of the names, there is nothing to gain from them. */
const FAMILIES_SHARE_MAX = 0.2;
const FEW = 200;

function sortNaturally(names: readonly string[]): string[] {
  const plain: string[] = [];
  const sequential: Family = { names: [], values: [] };
  for (const name of names) {
    const sequence = sequenceOf(name, numberStart(name));
    if (sequence === -1) {
      plain.push(name);
    } else {
      sequential.names.push(name);
      sequential.values.push(sequence);
    }
  }
  const out = sortPlain(plain);
  if (sequential.names.length > 0) pushSorted(sequential, out);
  return out;
}

function sortPlain(names: readonly string[]): string[] {
  const families = new Map<string, Family>();
  const familiesMax = FEW + names.length * FAMILIES_SHARE_MAX;
  for (const name of names) {
    // Sorted by code unit they are nearly in order already, and the second sort has little left to do.
    if (families.size > familiesMax) return [...names].sort().sort(naturally);
    const start = numberStart(name);
    const text = name.slice(0, start);
    let family = families.get(text);
    if (family === undefined) families.set(text, (family = { names: [], values: [] }));
    family.names.push(name);
    family.values.push(valueFrom(name, start));
  }
  const out: string[] = [];
  for (const text of [...families.keys()].sort()) pushSorted(families.get(text) as Family, out);
  return out;
}

/**
 * Number and position packed into one double, so that the engine's own numeric sort does the work; where they do not
 * fit, compared one by one.
 */
function pushSorted({ names, values }: Family, out: string[]): void {
  const { length } = names;
  if (length === 1) {
    out.push(names[0] as string);
    return;
  }
  const order = new Float64Array(length);
  const highest = values.reduce((a, b) => Math.max(a, b), 0);
  if ((highest + 2) * length >= Number.MAX_SAFE_INTEGER) {
    for (let i = 0; i < length; i++) order[i] = i;
    order.sort((a, b) => (values[a] as number) - (values[b] as number));
  } else {
    for (let i = 0; i < length; i++) order[i] = ((values[i] as number) + 1) * length + i;
    order.sort();
    for (let i = 0; i < length; i++) order[i] = (order[i] as number) % length;
  }
  // Names of the same number (`a1`, `a01`; `a-0000000001`, `b-0000000001`) are compared whole.
  for (let from = 0, to = 1; from < length; from = to, to++) {
    const value = values[order[from] as number];
    while (to < length && values[order[to] as number] === value) to++;
    if (to - from === 1) {
      out.push(names[order[from] as number] as string);
      continue;
    }
    for (const name of Array.from(order.subarray(from, to), (i) => names[i] as string).sort(naturally)) out.push(name);
  }
}

/** Where a name stands in names sorted so, or -1. */
export function findName(sorted: readonly string[], name: string, order: NameOrder): number {
  let low = 0;
  let high = sorted.length - 1;
  while (low <= high) {
    const middle = (low + high) >>> 1;
    const way = compareNames(sorted[middle] as string, name, order);
    if (way === 0) return middle;
    if (way < 0) low = middle + 1;
    else high = middle - 1;
  }
  return -1;
}
