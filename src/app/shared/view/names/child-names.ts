/**
 * Child names, kept in the jute vector that the server sent: a big-endian int32 count, then an int32 length and the
 * UTF-8 bytes of each name. A name is identified by its byte offset, and is decoded to a string only on demand.
 */

import { processIndexRangeInChunks, ITEMS_PER_TIME_SLICE, type TimeSlicedTask } from '../base/time-slicing.ts';

/** Thrown when the bytes are not a valid jute vector of names. */
export class NamesError extends Error {
  override readonly name = 'NamesError';
}

/** An ordered list of names. A string array satisfies this interface. */
export interface ChildNames extends Iterable<string> {
  readonly length: number;
  at(index: number): string | undefined;
}

/**
 * Returns a subset or a reordering of the names without copying them.
 *
 * @param indexOf Maps an index in the result to an index in `all`.
 */
export function createChildNamesView(all: ChildNames, length: number, indexOf: (at: number) => number): ChildNames {
  const at = (index: number): string | undefined => (index >= 0 && index < length ? all.at(indexOf(index)) : undefined);
  return {
    length,
    at,
    *[Symbol.iterator]() {
      for (let index = 0; index < length; index++) yield at(index) as string;
    },
  };
}

export const INT_BYTES = 4;
const utf8 = new TextDecoder('utf-8', { ignoreBOM: true });
/** Decodes every byte to exactly one character, so that byte offsets equal string offsets. */
const latin1 = new TextDecoder('latin1');

const intAt = (raw: Uint8Array, at: number): number =>
  ((raw[at] as number) << 24) |
  ((raw[at + 1] as number) << 16) |
  ((raw[at + 2] as number) << 8) |
  (raw[at + 3] as number);

/** Returns the end offset of the name that starts at `start`. */
export const getChildNameEndOffset = (raw: Uint8Array, start: number): number =>
  start + Math.max(0, intAt(raw, start - INT_BYTES));

/**
 * Returns the start offset of each name, in the server's order.
 *
 * @throws NamesError if a length exceeds the vector, or if there are trailing bytes.
 */
export function* readChildNameOffsets(raw: Uint8Array): TimeSlicedTask<Int32Array> {
  if (raw.length < INT_BYTES)
    throw new NamesError(`invalid child list: ${raw.length} bytes are too few for the name count`);
  // A null vector has the count -1 on the wire, and is treated as empty.
  const count = Math.max(0, intAt(raw, 0));
  if (count >= raw.length / INT_BYTES)
    throw new NamesError(`invalid child list: ${count} names do not fit in ${raw.length} bytes`);
  const starts = new Int32Array(count);
  let end = INT_BYTES;
  yield* processIndexRangeInChunks(0, count, (from, to) => {
    const { length } = raw;
    let at = end;
    for (let i = from; i < to; i++) {
      const nameBytes = intAt(raw, at);
      starts[i] = at += INT_BYTES;
      if (nameBytes > 0) at += nameBytes;
      if (at > length) throw new NamesError(`invalid child list: name ${i} of ${count} is truncated`);
    }
    end = at;
  });
  if (end !== raw.length)
    throw new NamesError(`invalid child list: ${raw.length - end} unexpected bytes after the last name`);
  return starts;
}

/** Encodes names as a jute vector. */
export function encodeNamesAsJuteVector(names: readonly string[]): Uint8Array {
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

/** Decodes the name that starts at `start`. */
export const decodePackedName = (raw: Uint8Array, start: number): string =>
  utf8.decode(raw.subarray(start, getChildNameEndOffset(raw, start)));

export class PackedChildNames implements ChildNames {
  readonly raw: Uint8Array;
  readonly #starts: Int32Array;
  /**
   * The whole jute vector, decoded as one Latin-1 string. This is null until many names have been read, for example by
   * a filter. Slicing a name from this string is ten times faster than decoding the name from the bytes.
   */
  #latin1Text: string | null = null;
  #readCount = 0;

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
    if (this.#latin1Text === null && ++this.#readCount > 4 * ITEMS_PER_TIME_SLICE)
      this.#latin1Text = latin1.decode(this.raw);
    const end = getChildNameEndOffset(this.raw, start);
    return this.#latin1Text !== null && isAscii(this.raw, start, end)
      ? this.#latin1Text.slice(start, end)
      : decodePackedName(this.raw, start);
  }

  *[Symbol.iterator](): Iterator<string> {
    for (let index = 0; index < this.length; index++) yield this.at(index) as string;
  }
}
