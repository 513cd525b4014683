/** Contains the UTF-8 helpers and the UTF-16 codecs. Text in any other encoding is converted to UTF-8. */

import { toDataView } from '../../base/bytes.ts';
import { decodeUtf8Strict, encodeUtf8 } from '../../base/utf8.ts';
import type { ValueLayerCodec } from '../codec.ts';
import { ValueError, assertWellFormed } from '../value-error.ts';

// The pure layers are compiled without the types of Node and the DOM. The built-in TextDecoder already has the tables
// for East Asian encodings, so the bundles do not need to include them.
declare const TextDecoder: new (
  label: string,
  options: { fatal: boolean; ignoreBOM: boolean },
) => { decode(bytes: Uint8Array): string };

const BOM = '\ufeff';

/** Decodes text in a WHATWG encoding, and replaces malformed sequences with U+FFFD. */
export const decodeTextLeniently = (label: string, bytes: Uint8Array): string =>
  new TextDecoder(label, { fatal: false, ignoreBOM: true }).decode(bytes);

/**
 * Decodes text in a WHATWG encoding, or returns null if any sequence is malformed. A byte order mark stays in the text.
 */
export function tryDecodeText(label: string, bytes: Uint8Array): string | null {
  try {
    return new TextDecoder(label, { fatal: true, ignoreBOM: true }).decode(bytes);
  } catch {
    return null;
  }
}

/**
 * Whether the text contains a control character that suggests binary data: DEL, or any C0 character except tab, line
 * feed, form feed, carriage return and escape.
 */
export const hasControlCharacters = (text: string): boolean =>
  /[\u0000-\u0008\u000b\u000e-\u001a\u001c-\u001f\u007f]/.test(text);

const IS_CONTROL = Array.from({ length: 256 }, (_, byte) => hasControlCharacters(String.fromCharCode(byte)));
const HEAD_BYTES = 256;

/** Whether the first bytes contain a control character. This quick check avoids decoding most binary values. */
export function startsWithBinaryData(bytes: Uint8Array): boolean {
  for (let at = 0; at < bytes.length && at < HEAD_BYTES; at++)
    if (IS_CONTROL[bytes[at] as number] === true) return true;
  return false;
}

/** Decodes UTF-8 text. Returns null if the bytes are invalid or contain control characters. */
export function tryDecodePlainText(bytes: Uint8Array): string | null {
  const text = startsWithBinaryData(bytes) ? null : decodeUtf8Strict(bytes);
  return text === null || hasControlCharacters(text) ? null : text;
}

/**
 * Decodes the UTF-8 content that is about to be converted to another encoding.
 *
 * @throws ValueError if the content is not valid UTF-8.
 */
export function decodeUtf8OrThrow(inner: Uint8Array): string {
  const text = decodeUtf8Strict(inner);
  if (text === null) throw new ValueError('notText');
  return text;
}

function createUtf16Codec(label: string, littleEndian: boolean): ValueLayerCodec {
  const createEncoder =
    (bom: string) =>
    (inner: Uint8Array): Uint8Array => {
      const text = bom + decodeUtf8OrThrow(inner);
      const view = new DataView(new ArrayBuffer(2 * text.length));
      for (let at = 0; at < text.length; at++) view.setUint16(2 * at, text.charCodeAt(at), littleEndian);
      return new Uint8Array(view.buffer);
    };
  return {
    label,
    kind: 'encoding',
    // A value looks like UTF-16 if it starts with a byte order mark, or if at least half of its characters are ASCII.
    // Values of up to four bytes are excluded, because they are more likely to be numbers.
    scoreLikelihood(bytes) {
      if (bytes.length % 2 !== 0 || bytes.length <= 4) return 0;
      const view = toDataView(bytes.subarray(0, HEAD_BYTES));
      if (view.getUint16(0, littleEndian) === BOM.charCodeAt(0)) return 2;
      let ascii = 0;
      for (let at = 0; at < view.byteLength; at += 2) if (view.getUint16(at, littleEndian) < 0x7f) ascii++;
      return ascii > 2 && 4 * ascii >= view.byteLength ? 1 : 0;
    },
    unwrap(outer) {
      const text = tryDecodeText(label, outer);
      assertWellFormed(text !== null);
      const bom = text.startsWith(BOM) ? BOM : '';
      return { inner: encodeUtf8(text.slice(bom.length)), wrap: createEncoder(bom) };
    },
    wrap: createEncoder(BOM),
  };
}

/** The codec for big-endian UTF-16. New values get a byte order mark, as with Java's "UTF-16". */
export const utf16beCodec = createUtf16Codec('UTF-16BE', false);
/** The codec for little-endian UTF-16, which Windows uses. */
export const utf16leCodec = createUtf16Codec('UTF-16LE', true);
