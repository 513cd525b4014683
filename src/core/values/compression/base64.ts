/** A base64 codec (RFC 4648) that preserves the original alphabet, padding, line length and trailing whitespace. */

import { GrowableByteWriter, magicStringToBytes } from '../byte-streams.ts';
import { tryDecodeUtf8 } from '../charsets/unicode.ts';
import type { ValueLayerCodec } from '../codec.ts';
import { assertWellFormed } from '../value-error.ts';

interface Base64Style {
  readonly alphabet: Uint8Array;
  readonly padded: boolean;
  readonly lineLength: number;
  readonly lineBreak: string;
  readonly tail: string;
}

const LETTERS = 'ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789';
const STANDARD = magicStringToBytes(`${LETTERS}+/`);
const URL_SAFE = magicStringToBytes(`${LETTERS}-_`);
const DIGITS = Int8Array.from({ length: 256 }, (_, byte) => Math.max(STANDARD.indexOf(byte), URL_SAFE.indexOf(byte)));
const PAD = 0x3d;
/**
 * Shorter values without padding are not detected as base64, because ordinary words also consist of base64 characters.
 */
const MIN_UNPADDED_LENGTH = 16;
const MIN_PADDED_LENGTH = 8;

function write(bytes: Uint8Array, { alphabet, padded, lineLength, lineBreak, tail }: Base64Style): Uint8Array {
  const out = new GrowableByteWriter();
  const between = magicStringToBytes(lineBreak);
  const digits = Math.ceil((bytes.length * 4) / 3);
  for (let at = 0; at < digits || (padded && at % 4 !== 0); at++) {
    if (at >= lineLength && at % lineLength === 0) out.put(between);
    const bit = 6 * at;
    const pair = ((bytes[bit >> 3] ?? 0) << 8) | (bytes[(bit >> 3) + 1] ?? 0);
    out.byte(at < digits ? (alphabet[(pair >> (10 - (bit & 7))) & 63] as number) : PAD);
  }
  return out.put(magicStringToBytes(tail)).written();
}

/** The codec for base64. New values are encoded like Java's `Base64.getEncoder()`. */
export const base64LayerCodec: ValueLayerCodec = {
  label: 'base64',
  kind: 'packing',
  mayMatch(bytes, isText) {
    if (!isText) return false;
    const other = bytes.findIndex((byte) => DIGITS[byte] === -1);
    if (other === -1) return bytes.length >= MIN_UNPADDED_LENGTH;
    if (bytes[other] === PAD) return bytes.length >= MIN_PADDED_LENGTH && other >= bytes.length - 4;
    return other >= MIN_UNPADDED_LENGTH && (bytes[other] as number) < 0x20;
  },
  unwrap(outer, maxBytes) {
    const whole = tryDecodeUtf8(outer);
    assertWellFormed(whole !== null && whole.length === outer.length);
    const text = whole.trimEnd();
    const letters = text.replace(/\r?\n/g, '');
    const digits = letters.replace(/==?$/, '');
    const isUrlSafe = /[-_]/.test(digits);
    const padded = letters.length % 4 === 0;
    assertWellFormed(
      !(isUrlSafe ? /[^\w-]/ : /[^\w+/]/).test(digits) && digits.length % 4 !== 1 && (padded || digits === letters),
    );
    const out = new GrowableByteWriter(maxBytes);
    for (let at = 0, bits = 0; at < digits.length; at++) {
      bits = (bits << 6) | (DIGITS[digits.charCodeAt(at)] as number);
      if (at % 4 !== 0) out.byte(bits >> (6 - 2 * (at % 4)));
    }
    const line = /\r?\n/.exec(text);
    const style = {
      alphabet: isUrlSafe ? URL_SAFE : STANDARD,
      padded,
      lineLength: line?.index ?? Infinity,
      lineBreak: line?.[0] ?? '',
      tail: whole.slice(text.length),
    };
    return { inner: out.written(), wrap: (inner) => write(inner, style) };
  },
  wrap: (inner) => write(inner, { alphabet: STANDARD, padded: true, lineLength: Infinity, lineBreak: '', tail: '' }),
};
