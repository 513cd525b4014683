/** A base64 codec (RFC 4648) that preserves the original alphabet, padding, line length and trailing whitespace. */

import { ByteOutput, magicBytes } from '../byte-streams.ts';
import { strictUtf8 } from '../charsets/unicode.ts';
import type { Codec } from '../codec.ts';
import { wellFormed } from '../value-error.ts';

interface Manner {
  readonly alphabet: Uint8Array;
  readonly padded: boolean;
  readonly lineLength: number;
  readonly lineBreak: string;
  readonly tail: string;
}

const LETTERS = 'ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789';
const STANDARD = magicBytes(`${LETTERS}+/`);
const FOR_URLS = magicBytes(`${LETTERS}-_`);
const DIGITS = Int8Array.from({ length: 256 }, (_, byte) => Math.max(STANDARD.indexOf(byte), FOR_URLS.indexOf(byte)));
const PAD = 0x3d;
/** Shorter values are not detected as base64, because ordinary words also consist of base64 characters. */
const UNPADDED_LINE_MIN = 16;
const PADDED_MIN = 8;

function write(bytes: Uint8Array, { alphabet, padded, lineLength, lineBreak, tail }: Manner): Uint8Array {
  const out = new ByteOutput();
  const between = magicBytes(lineBreak);
  const digits = Math.ceil((bytes.length * 4) / 3);
  for (let at = 0; at < digits || (padded && at % 4 !== 0); at++) {
    if (at >= lineLength && at % lineLength === 0) out.put(between);
    const bit = 6 * at;
    const pair = ((bytes[bit >> 3] ?? 0) << 8) | (bytes[(bit >> 3) + 1] ?? 0);
    out.byte(at < digits ? (alphabet[(pair >> (10 - (bit & 7))) & 63] as number) : PAD);
  }
  return out.put(magicBytes(tail)).written();
}

/** New values are encoded like Java's `Base64.getEncoder()`. */
export const base64: Codec = {
  label: 'base64',
  kind: 'packing',
  mayBe(bytes, isText) {
    if (!isText) return false;
    const other = bytes.findIndex((byte) => DIGITS[byte] === -1);
    if (other === -1) return bytes.length >= UNPADDED_LINE_MIN;
    if (bytes[other] === PAD) return bytes.length >= PADDED_MIN && other >= bytes.length - 4;
    return other >= UNPADDED_LINE_MIN && (bytes[other] as number) < 0x20;
  },
  unwrap(outer, bytesMax) {
    const whole = strictUtf8(outer);
    wellFormed(whole !== null && whole.length === outer.length);
    const text = whole.trimEnd();
    const letters = text.replace(/\r?\n/g, '');
    const digits = letters.replace(/==?$/, '');
    const forUrls = /[-_]/.test(digits);
    const padded = letters.length % 4 === 0;
    wellFormed(
      !(forUrls ? /[^\w-]/ : /[^\w+/]/).test(digits) && digits.length % 4 !== 1 && (padded || digits === letters),
    );
    const out = new ByteOutput(bytesMax);
    for (let at = 0, bits = 0; at < digits.length; at++) {
      bits = (bits << 6) | (DIGITS[digits.charCodeAt(at)] as number);
      if (at % 4 !== 0) out.byte(bits >> (6 - 2 * (at % 4)));
    }
    const line = /\r?\n/.exec(text);
    const manner = {
      alphabet: forUrls ? FOR_URLS : STANDARD,
      padded,
      lineLength: line?.index ?? Infinity,
      lineBreak: line?.[0] ?? '',
      tail: whole.slice(text.length),
    };
    return { inner: out.written(), wrap: (inner) => write(inner, manner) };
  },
  wrap: (inner) => write(inner, { alphabet: STANDARD, padded: true, lineLength: Infinity, lineBreak: '', tail: '' }),
};
