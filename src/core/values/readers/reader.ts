/** Defines the interface for decoders of binary formats, and a function that formats a decoded value as JSON. */

import { ValueError } from '../value-error.ts';

/** A JSON value, extended with 64-bit integers, byte arrays and ordered maps. */
export type DecodedBinaryValue =
  null | boolean | number | bigint | string | Uint8Array | DecodedBinaryValue[] | Map<string, DecodedBinaryValue>;

export interface BinaryFormatReader {
  /** The display name, which is not translated. */
  readonly label: string;
  /** Whether the bytes carry this format's magic number. */
  readonly hasMagic?: (bytes: Uint8Array) => boolean;
  /**
   * Whether the bytes might be in this format. If a reader defines neither `mayBe` nor `hasMagic`, it is never selected
   * automatically, and the user must select it.
   */
  readonly mayBe?: (bytes: Uint8Array) => boolean;
  /** @throws ValueError unless the whole input is valid in this format. */
  readonly read: (bytes: Uint8Array) => DecodedBinaryValue;
}

/** The maximum nesting depth that readers decode. */
export const MAX_DECODE_DEPTH = 100;
/**
 * The maximum length of the JSON output. A limit on the input is not enough, because a small serialized Java object can
 * refer to the same long string many times.
 */
const MAX_JSON_LENGTH = 16 * 1024 * 1024;

/** Returns the shortest decimal that represents a 32-bit float, such as 0.1 instead of 0.10000000149011612. */
export const toShortestFloat32 = (value: number): number =>
  [6, 7, 8, 9].map((digits) => Number(value.toPrecision(digits))).find((short) => Math.fround(short) === value) ??
  value;

function formatScalar(
  datum: Exclude<DecodedBinaryValue, DecodedBinaryValue[] | Map<string, DecodedBinaryValue>>,
): string {
  if (datum instanceof Uint8Array) return `"0x${datum.toHex()}"`;
  if (typeof datum === 'number' && !Number.isFinite(datum)) return `"${datum}"`;
  return typeof datum === 'string' ? JSON.stringify(datum) : String(datum);
}

/**
 * Formats a decoded value as JSON with an indent of two spaces. Byte arrays are written as `"0x…"`.
 *
 * @throws ValueError if the output is too long.
 */
export function formatDecodedValueAsJson(root: DecodedBinaryValue): string {
  let text = '';
  function write(datum: DecodedBinaryValue, margin: string): void {
    if (text.length > MAX_JSON_LENGTH) throw new ValueError('tooLarge');
    if (!(datum instanceof Map) && !Array.isArray(datum)) {
      text += formatScalar(datum);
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

/**
 * Converts alternating keys and values to a map. If the keys are not distinct scalars, returns a list of pairs instead.
 */
export function pairUpKeysAndValues(items: readonly DecodedBinaryValue[]): DecodedBinaryValue {
  const pairs = Array.from(
    { length: items.length >> 1 },
    (_, at) => items.slice(2 * at, 2 * at + 2) as [DecodedBinaryValue, DecodedBinaryValue],
  );
  const members = new Map(
    pairs.flatMap(([key, value]) => (typeof key === 'object' ? [] : [[String(key), value] as const])),
  );
  return members.size === pairs.length ? members : pairs;
}
