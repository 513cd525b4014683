/**
 * Computes numeric sort keys from the bytes of a znode name. The first key is the sequence number of a sequential
 * znode. The next keys hold the text, six bytes each, and the last key is the trailing number.
 *
 * If the keys of two names differ, they must give the same order as `compareNames`.
 */

import { MAX_SUFFIX_DIGITS, SEQUENCE_DIGITS } from '#core/model/natural-order.ts';
import type { NameSortOrder } from './name-order.ts';
import { INT_BYTES, isAscii, decodePackedName, getChildNameEndOffset } from './child-names.ts';

/**
 * A znode name has several sort keys, and a stage says which one is meant. A stage of 0 or more means the text that
 * starts at that byte offset in the name. `sequence` means the sequence number, `number` means the trailing number, and
 * `none` means that no key is left.
 */
export const NameSortKeyPosition = { sequence: -1, number: -2, none: -3 } as const;

/**
 * The number of bytes of a znode name that one numeric sort key holds. A 64-bit float can store six bytes without
 * losing precision.
 */
const TEXT_BYTES = 6;
const ZERO = 0x30;

/**
 * The sort rank of each UTF-8 byte. Rank 0 is reserved for the end of the text. Names must sort in UTF-16 order, so the
 * lead bytes 0xEE and 0xEF rank after the lead bytes of four-byte characters.
 */
const RANKS = Uint8Array.from({ length: 256 }, (_, byte) =>
  byte === 0xee || byte === 0xef ? byte + 8 : Math.min(byte + 1, 0xff),
);
const FOLDED_RANKS = RANKS.map((rank, byte) => (byte >= 0x41 && byte <= 0x5a ? rank + 0x20 : rank));
const encoder = new TextEncoder();

export class NameSortKeyCalculator {
  readonly first: number;
  readonly #raw: Uint8Array;
  readonly #digitsMax: number;
  readonly #ranks: Uint8Array;

  constructor(raw: Uint8Array, { by, ignoreCase }: NameSortOrder) {
    this.first = by === 'natural' ? NameSortKeyPosition.sequence : 0;
    this.#raw = raw;
    this.#digitsMax = by === 'natural' ? MAX_SUFFIX_DIGITS : 0;
    this.#ranks = ignoreCase ? FOLDED_RANKS : RANKS;
  }

  /**
   * A name has several sort keys, and a stage identifies one of them. For names that all have `key` at `stage`, returns
   * the stage of the key to compare next.
   */
  nextStage(stage: number, key: number): number {
    if (stage === NameSortKeyPosition.sequence) return 0;
    if (stage === NameSortKeyPosition.number) return NameSortKeyPosition.none;
    return key % 256 === 0 ? NameSortKeyPosition.number : stage + TEXT_BYTES;
  }

  /**
   * Returns one of the sort keys of a znode name. `stage` selects which key.
   *
   * @param start The offset of the name in the Jute-encoded list of names.
   */
  readKey(start: number, stage: number): number {
    const raw = this.#raw;
    const end = getChildNameEndOffset(raw, start);
    const textEnd = this.#textEnd(start, end);
    if (stage < 0)
      return textEnd === end || (stage === NameSortKeyPosition.sequence && end - textEnd !== SEQUENCE_DIGITS)
        ? -1
        : parseDigits(raw, textEnd, end);
    if (this.#ranks === RANKS || isAscii(raw, start, textEnd)) return this.#text(raw, start + stage, textEnd);
    const folded = encoder.encode(decodePackedName(raw, start).toLowerCase());
    return this.#text(folded, stage, folded.length - (end - textEnd));
  }

  /**
   * Reads the trailing numbers of the names from `from` up to `to` into `keys`. This is the fast path for names that
   * share a prefix and end in a number, such as the entries of a queue.
   *
   * @param starts The offsets of all names, still in the server's order.
   * @returns False if a name does not have the same form as the first name in `starts`.
   */
  readSuffixKeys(starts: Int32Array, keys: Float64Array, from: number, to: number): boolean {
    const raw = this.#raw;
    const model = starts[0] as number;
    const modelEnd = getChildNameEndOffset(raw, model);
    const textEnd = this.#textEnd(model, modelEnd);
    const isSequential = modelEnd - textEnd === SEQUENCE_DIGITS;
    const maxDigits = this.#digitsMax;
    // The text can end in a digit only if the number has the maximum length.
    const minDigits = textEnd > model && ((raw[textEnd - 1] as number) ^ ZERO) < 10 ? Math.max(1, maxDigits) : 1;
    for (let i = from; i < to; i++) {
      let at = starts[i] as number;
      const end = i + 1 < starts.length ? (starts[i + 1] as number) - INT_BYTES : raw.length;
      const digits = end - at - (textEnd - model);
      if (digits < minDigits || digits > maxDigits || (digits === SEQUENCE_DIGITS) !== isSequential) return false;
      for (let inModel = model; inModel < textEnd; inModel++) if (raw[at++] !== raw[inModel]) return false;
      let key = 0;
      for (; at < end; at++) {
        const digit = (raw[at] as number) ^ ZERO;
        if (digit > 9) return false;
        key = key * 10 + digit;
      }
      keys[i] = key;
    }
    return true;
  }

  #textEnd(start: number, end: number): number {
    const least = Math.max(start, end - this.#digitsMax);
    let at = end;
    while (at > least && ((this.#raw[at - 1] as number) ^ ZERO) < 10) at--;
    return at;
  }

  #text(bytes: Uint8Array, from: number, end: number): number {
    let key = 0;
    for (let at = from; at < from + TEXT_BYTES; at++)
      key = key * 256 + (at < end ? (this.#ranks[bytes[at] as number] as number) : 0);
    return key;
  }
}

function parseDigits(raw: Uint8Array, from: number, to: number): number {
  let value = 0;
  for (let at = from; at < to; at++) value = value * 10 + (raw[at] as number) - ZERO;
  return value;
}
