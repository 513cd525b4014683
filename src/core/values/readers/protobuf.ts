/** Decodes Protocol Buffers without a schema. Fields are shown by number, like `protoc --decode_raw` does. */

import { viewOf } from '../../base/bytes.ts';
import { ByteInput, hasMagic, magicBytes } from '../byte-streams.ts';
import { plainText } from '../charsets/unicode.ts';
import { orNull, wellFormed } from '../value-error.ts';
import { NESTING_MAX, shortFloat, type Datum, type Reader } from './reader.ts';

/** A field in its wire representation. Numeric values are unsigned. */
export type ProtobufField =
  | { readonly number: number; readonly type: 'varint' | 'fixed32' | 'fixed64'; readonly value: bigint }
  | { readonly number: number; readonly type: 'bytes'; readonly value: Uint8Array };

const PBUF = magicBytes('PBUF');
const FIELD_NUMBER_MAX = 2 ** 29 - 1;
/** Real schemas use low field numbers, so a higher number suggests that the bytes are not protobuf. */
const USUAL_FIELD_NUMBER_MAX = 2047;

function readField(input: ByteInput): ProtobufField | null {
  const tag = Number(input.varint());
  const number = Math.floor(tag / 8);
  if (number < 1 || number > FIELD_NUMBER_MAX) return null;
  switch (tag % 8) {
    case 0:
      return { number, type: 'varint', value: input.varint() };
    case 1:
      return { number, type: 'fixed64', value: input.view(8).getBigUint64(0, true) };
    case 2:
      return { number, type: 'bytes', value: input.take(Number(input.varint())) };
    case 5:
      return { number, type: 'fixed32', value: BigInt(input.little(4)) };
    default:
      return null;
  }
}

/**
 * Returns the fields of one message in wire order. Returns null if the bytes are not a valid message, or contain proto2
 * groups.
 */
export function protobufFields(bytes: Uint8Array): ProtobufField[] | null {
  return orNull(() => {
    const fields: ProtobufField[] = [];
    for (const input = new ByteInput(bytes); input.left > 0;) {
      const field = readField(input);
      if (field === null) return null;
      fields.push(field);
    }
    return fields;
  });
}

/**
 * Returns the message that follows the `PBUF` marker, or null if there is no marker. HBase may precede the marker with
 * 0xFF, a length and the writer's name.
 */
export function behindPbuf(bytes: Uint8Array): Uint8Array | null {
  const at = bytes[0] === 0xff && bytes.length > 5 ? 5 + viewOf(bytes).getUint32(1) : 0;
  return hasMagic(bytes, PBUF, at) ? bytes.subarray(at + PBUF.length) : null;
}

/** Returns the fields only if they look like real library output, with low field numbers in ascending order. */
function usualFields(bytes: Uint8Array): ProtobufField[] | null {
  const fields = protobufFields(bytes) ?? [];
  const usual = fields.every(
    ({ number }, at) => number <= USUAL_FIELD_NUMBER_MAX && number >= (fields[at - 1]?.number ?? 0),
  );
  return usual && fields.length > 0 ? fields : null;
}

/** Shows a fixed-width field as both an integer and a float, because the wire format does not say which it is. */
function fixedOf(type: 'fixed32' | 'fixed64', value: bigint): Datum {
  const view = new DataView(new ArrayBuffer(8));
  view.setBigUint64(0, value);
  return new Map<string, Datum>([
    [type, value],
    type === 'fixed64' ? ['double', view.getFloat64(0)] : ['float', shortFloat(view.getFloat32(4))],
  ]);
}

function datumOf(field: ProtobufField, depth: number): Datum {
  if (field.type === 'varint') return BigInt.asIntN(64, field.value);
  if (field.type !== 'bytes') return fixedOf(field.type, field.value);
  const text = plainText(field.value);
  // A leading line feed (0x0A) is also the tag of a length-delimited field 1, so such a value may be a nested message.
  if (text !== null && !text.startsWith('\n')) return text;
  const fields = depth < NESTING_MAX ? usualFields(field.value) : null;
  return fields === null ? (text ?? field.value) : messageOf(fields, depth + 1);
}

function messageOf(fields: readonly ProtobufField[], depth: number): Datum {
  const message = new Map<string, Datum>();
  for (const field of fields) {
    const key = String(field.number);
    const datum = datumOf(field, depth);
    const earlier = message.get(key);
    if (Array.isArray(earlier)) earlier.push(datum);
    else message.set(key, earlier === undefined ? datum : [earlier, datum]);
  }
  return message;
}

/** A repeated field is shown as an array. */
export const protobuf: Reader = {
  label: 'protobuf',
  hasMagic: (bytes) => behindPbuf(bytes) !== null,
  mayBe: (bytes) => (bytes[0] ?? 0) < 0x80 && usualFields(bytes) !== null,
  read(bytes) {
    const fields = protobufFields(behindPbuf(bytes) ?? bytes);
    wellFormed(fields !== null);
    return messageOf(fields, 0);
  },
};
