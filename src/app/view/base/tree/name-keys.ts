/**
 * Computes a series of numeric sort keys from the bytes of a name: the sequence number of a sequential znode, then the
 * text six bytes at a time, then the trailing number. Names whose keys differ must sort in the same order as with
 * `compareNames`.
 */

import { MAX_SUFFIX_DIGITS, SEQUENCE_DIGITS, type NameOrder } from './name-order.ts';
import { isAscii, decodePackedName, getPackedNameEnd } from './child-names.ts';

/**
 * Identifies one of a name's sort keys. A stage of 0 or more is a byte offset into the name. The negative stages listed
 * here mean the sequence number, the trailing number, and no further key.
 */
export const NameSortKeyStage = { sequence: -1, number: -2, none: -3 } as const;

/** The number of name bytes in one sort key. A double holds six bytes exactly. */
const TEXT_BYTES = 6;
const ZERO = 0x30;

/**
 * The sort rank of each UTF-8 byte. Rank 0 is reserved for the end of the text. In UTF-16 order, characters that start
 * with 0xEE or 0xEF come after four-byte characters.
 */
const RANKS = Uint8Array.from({ length: 256 }, (_, byte) =>
  byte === 0xee || byte === 0xef ? byte + 8 : Math.min(byte + 1, 0xff),
);
const FOLDED_RANKS = RANKS.map((rank, byte) => (byte >= 0x41 && byte <= 0x5a ? rank + 0x20 : rank));
const encoder = new TextEncoder();

export class NameSortKeys {
  readonly first: number;
  readonly #raw: Uint8Array;
  readonly #digitsMax: number;
  readonly #ranks: Uint8Array;

  constructor(raw: Uint8Array, { by, ignoreCase }: NameOrder) {
    this.first = by === 'natural' ? NameSortKeyStage.sequence : 0;
    this.#raw = raw;
    this.#digitsMax = by === 'natural' ? MAX_SUFFIX_DIGITS : 0;
    this.#ranks = ignoreCase ? FOLDED_RANKS : RANKS;
  }

  /** Returns the stage to compare next for names that have the same key at `stage`. */
  nextStage(stage: number, key: number): number {
    if (stage === NameSortKeyStage.sequence) return 0;
    if (stage === NameSortKeyStage.number) return NameSortKeyStage.none;
    return key % 256 === 0 ? NameSortKeyStage.number : stage + TEXT_BYTES;
  }

  /**
   * Returns the sort key of a name at a stage.
   *
   * @param start The offset of the name in the jute vector.
   */
  readKey(start: number, stage: number): number {
    const raw = this.#raw;
    const end = getPackedNameEnd(raw, start);
    const textEnd = this.#textEnd(start, end);
    if (stage < 0)
      return textEnd === end || (stage === NameSortKeyStage.sequence && end - textEnd !== SEQUENCE_DIGITS)
        ? -1
        : parseDigits(raw, textEnd, end);
    if (this.#ranks === RANKS || isAscii(raw, start, textEnd)) return this.#text(raw, start + stage, textEnd);
    const folded = encoder.encode(decodePackedName(raw, start).toLowerCase());
    return this.#text(folded, stage, folded.length - (end - textEnd));
  }

  /**
   * Returns a function that reads the trailing number of names that differ from `model` only in that number, as in a
   * queue. The function returns NaN for any other name.
   */
  createSuffixKeyReader(model: number): (start: number) => number {
    const raw = this.#raw;
    const textBytes = this.#textEnd(model, getPackedNameEnd(raw, model)) - model;
    const isSequential = getPackedNameEnd(raw, model) - model - textBytes === SEQUENCE_DIGITS;
    return (start) => {
      const end = getPackedNameEnd(raw, start);
      const textEnd = start + textBytes;
      if (
        textEnd === end ||
        this.#textEnd(start, end) !== textEnd ||
        (end - textEnd === SEQUENCE_DIGITS) !== isSequential
      )
        return NaN;
      for (let at = 0; at < textBytes; at++) if (raw[start + at] !== raw[model + at]) return NaN;
      return parseDigits(raw, textEnd, end);
    };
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
