/**
 * Child names as a listing brings them: the jute vector that the server sent (int32 count, then int32 length and UTF-8 of
 * each, big-endian). They stay in it, and a name is known by where its bytes begin; it becomes a string when it is asked for.
 */

import { inParts, STEP_ITEMS, type Steps } from '../steps.ts';

/** The bytes are no vector of names. */
export class NamesError extends Error {
  override readonly name = 'NamesError';
}

/** Names in an order; an array is that, too. */
export interface Names extends Iterable<string> {
  readonly length: number;
  at(index: number): string | undefined;
}

/** Some of the names, or all in another order, without a copy. @param indexOf where each stands among all */
export function namesAmong(all: Names, length: number, indexOf: (at: number) => number): Names {
  const at = (index: number): string | undefined => (index >= 0 && index < length ? all.at(indexOf(index)) : undefined);
  return {
    length,
    at,
    *[Symbol.iterator]() {
      for (let index = 0; index < length; index++) yield at(index) as string;
    },
  };
}

const INT_BYTES = 4;
const utf8 = new TextDecoder('utf-8', { ignoreBOM: true });
/** One character for each byte, whatever it is, so that offsets in bytes are offsets in the text. */
const oneByOne = new TextDecoder('latin1');

const intAt = (raw: Uint8Array, at: number): number =>
  ((raw[at] as number) << 24) |
  ((raw[at + 1] as number) << 16) |
  ((raw[at + 2] as number) << 8) |
  (raw[at + 3] as number);

/** Where the name ends that begins there. */
export const nameEnd = (raw: Uint8Array, start: number): number => start + Math.max(0, intAt(raw, start - INT_BYTES));

/**
 * Where each name begins, in the server's order.
 *
 * @throws NamesError when a length points outside, or bytes are left over
 */
export function* nameStarts(raw: Uint8Array): Steps<Int32Array> {
  if (raw.length < INT_BYTES) throw new NamesError(`${raw.length} bytes are too short for a vector`);
  // A vector that is null on the wire has the count -1: no names.
  const count = Math.max(0, intAt(raw, 0));
  if (count >= raw.length / INT_BYTES) throw new NamesError(`${count} names do not fit in ${raw.length} bytes`);
  const starts = new Int32Array(count);
  let end = INT_BYTES;
  yield* inParts(0, count, (from, to) => {
    for (let i = from; i < to; i++) {
      starts[i] = end + INT_BYTES;
      end = nameEnd(raw, end + INT_BYTES);
      if (end > raw.length) throw new NamesError(`name ${i} of ${count} is cut off`);
    }
  });
  if (end !== raw.length) throw new NamesError(`${raw.length - end} bytes after the last name`);
  return starts;
}

/** The vector of some names. */
export function packNames(names: readonly string[]): Uint8Array {
  const encoder = new TextEncoder();
  const raw = new Uint8Array(names.reduce((most, { length }) => most + INT_BYTES + 3 * length, INT_BYTES));
  const view = new DataView(raw.buffer);
  view.setInt32(0, names.length);
  let at = INT_BYTES;
  for (const name of names) {
    const { written } = encoder.encodeInto(name, raw.subarray(at + INT_BYTES));
    view.setInt32(at, written);
    at += INT_BYTES + written;
  }
  return raw.subarray(0, at);
}

export function isAscii(raw: Uint8Array, start: number, end: number): boolean {
  for (let i = start; i < end; i++) if ((raw[i] as number) >= 0x80) return false;
  return true;
}

/** The name that begins there. */
export const nameAt = (raw: Uint8Array, start: number): string => utf8.decode(raw.subarray(start, nameEnd(raw, start)));

export class PackedNames implements Names {
  readonly raw: Uint8Array;
  readonly #starts: Int32Array;
  /** For whoever goes through them all, as a filter does: a part of one text is made ten times as quickly as a name is decoded. */
  #whole: string | null = null;
  #asked = 0;

  constructor(raw: Uint8Array, starts: Int32Array) {
    this.raw = raw;
    this.#starts = starts;
  }

  get length(): number {
    return this.#starts.length;
  }

  at(index: number): string | undefined {
    const start = this.#starts[index];
    if (start === undefined) return undefined;
    if (this.#whole === null && ++this.#asked > 4 * STEP_ITEMS) this.#whole = oneByOne.decode(this.raw);
    const end = nameEnd(this.raw, start);
    return this.#whole !== null && isAscii(this.raw, start, end)
      ? this.#whole.slice(start, end)
      : nameAt(this.raw, start);
  }

  *[Symbol.iterator](): Iterator<string> {
    for (let index = 0; index < this.length; index++) yield this.at(index) as string;
  }
}
