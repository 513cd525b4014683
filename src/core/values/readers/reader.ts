/** What a reader has to bring for its row in readers.ts, and how its result is written. */

import { toHex } from '../../base/bytes.ts';
import { ValueError } from '../value-error.ts';

/** JSON's values, with 64-bit numbers, bytes, and members in their order. */
export type Datum = null | boolean | number | bigint | string | Uint8Array | Datum[] | Map<string, Datum>;

export interface Reader {
  /** The same in every language. */
  readonly label: string;
  /** Whether the bytes say that they are of this format. */
  readonly hasMagic?: (bytes: Uint8Array) => boolean;
  /** Whether it is worth a try. With neither, it is only chosen by hand. */
  readonly mayBe?: (bytes: Uint8Array) => boolean;
  /** @throws ValueError unless all the bytes are of this format */
  readonly read: (bytes: Uint8Array) => Datum;
}

/** How deep readers follow what is nested. */
export const NESTING_MAX = 100;
/** A Java stream may refer to one long string many times. */
const TEXT_UNITS_MAX = 16 * 1024 * 1024;

/** A 32-bit float with no more digits than it has: 0.1, not 0.10000000149011612. */
export const shortFloat = (value: number): number =>
  [6, 7, 8, 9].map((digits) => Number(value.toPrecision(digits))).find((short) => Math.fround(short) === value) ??
  value;

function scalarJson(datum: Exclude<Datum, Datum[] | Map<string, Datum>>): string {
  if (datum instanceof Uint8Array) return `"0x${toHex(datum)}"`;
  if (typeof datum === 'number' && !Number.isFinite(datum)) return `"${datum}"`;
  return typeof datum === 'string' ? JSON.stringify(datum) : String(datum);
}

/** JSON with two spaces of indent; bytes as `"0x…"`. @throws ValueError when it gets too long */
export function jsonOf(root: Datum): string {
  let text = '';
  function write(datum: Datum, margin: string): void {
    if (text.length > TEXT_UNITS_MAX) throw new ValueError('tooLarge');
    if (!(datum instanceof Map) && !Array.isArray(datum)) {
      text += scalarJson(datum);
      return;
    }
    const inner = `${margin}  `;
    let comma = '';
    text += datum instanceof Map ? '{' : '[';
    for (const [key, member] of datum.entries()) {
      text += comma + inner + (typeof key === 'string' ? `${JSON.stringify(key)}: ` : '');
      write(member, inner);
      comma = ',';
    }
    text += (comma === '' ? '' : margin) + (datum instanceof Map ? '}' : ']');
  }
  write(root, '\n');
  return text;
}

/** Keys and values in turn: as an object where the keys are different names or numbers, else as a list of pairs. */
export function mapOf(items: readonly Datum[]): Datum {
  const pairs = Array.from({ length: items.length >> 1 }, (_, at) => items.slice(2 * at, 2 * at + 2) as [Datum, Datum]);
  const members = new Map(
    pairs.flatMap(([key, value]) => (typeof key === 'object' ? [] : [[String(key), value] as const])),
  );
  return members.size === pairs.length ? members : pairs;
}
