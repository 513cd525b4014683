/** Protocol Buffers without a schema: fields by their numbers, as `protoc --decode_raw` shows them. */

import { viewOf } from '../../base/bytes.ts';
import { ByteInput, hasMagic, magicBytes } from '../byte-streams.ts';
import { plainText } from '../charsets/unicode.ts';
import { orNull, wellFormed } from '../value-error.ts';
import { NESTING_MAX, shortFloat, type Datum, type Reader } from './reader.ts';

/** A field as the wire has it. Numbers are unsigned. */
export type ProtobufField =
  | { readonly number: number; readonly type: 'varint' | 'fixed32' | 'fixed64'; readonly value: bigint }
  | { readonly number: number; readonly type: 'bytes'; readonly value: Uint8Array };

const PBUF = magicBytes('PBUF');
const FIELD_NUMBER_MAX = 2 ** 29 - 1;
/** Schemas count from 1; chance does not. */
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

/** The fields of one message in their order; null when the bytes are none, or have proto2's groups. */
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

/** The message behind `PBUF`, before which HBase puts FF, a length and the writer's name; null without that mark. */
export function behindPbuf(bytes: Uint8Array): Uint8Array | null {
  const at = bytes[0] === 0xff && bytes.length > 5 ? 5 + viewOf(bytes).getUint32(1) : 0;
  return hasMagic(bytes, PBUF, at) ? bytes.subarray(at + PBUF.length) : null;
}

/** The fields where they are as libraries write them: low numbers, in order. */
function usualFields(bytes: Uint8Array): ProtobufField[] | null {
  const fields = protobufFields(bytes) ?? [];
  const usual = fields.every(
    ({ number }, at) => number <= USUAL_FIELD_NUMBER_MAX && number >= (fields[at - 1]?.number ?? 0),
  );
  return usual && fields.length > 0 ? fields : null;
}

/** The wire does not say which of the two it is. */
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
  // A line feed is also the tag of a first field that is a string.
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

/** A field that is repeated is a list. */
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
