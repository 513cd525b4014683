/** A base64 codec (RFC 4648) that preserves the original alphabet, padding, line length and trailing whitespace. */

import { decodeLatin1 } from '../../base/latin1.ts';
import { GrowableByteWriter, magicStringToBytes } from '../byte-streams.ts';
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
const LINE_FEED = 0x0a;
const CARRIAGE_RETURN = 0x0d;
const WHITESPACE = magicStringToBytes(' \t\n\v\f\r');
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
    const end = outer.findLastIndex((byte) => !WHITESPACE.includes(byte)) + 1;
    const out = new GrowableByteWriter(maxBytes);

    let digits = 0;
    let pads = 0;
    for (let at = 0, bits = 0; at < end; at++) {
      const byte = outer[at] as number;
      if (byte === LINE_FEED || (byte === CARRIAGE_RETURN && outer[at + 1] === LINE_FEED)) continue;
      if (byte === PAD) {
        pads++;
        continue;
      }
      assertWellFormed(pads === 0 && DIGITS[byte] !== -1);
      bits = (bits << 6) | (DIGITS[byte] as number);
      if (digits % 4 !== 0) out.byte(bits >> (6 - 2 * (digits % 4)));
      digits++;
    }

    const usesSymbolsOf = (alphabet: Uint8Array): boolean => alphabet.subarray(-2).some((byte) => outer.includes(byte));
    const isUrlSafe = usesSymbolsOf(URL_SAFE);
    const padded = (digits + pads) % 4 === 0;
    assertWellFormed(!(isUrlSafe && usesSymbolsOf(STANDARD)) && digits % 4 !== 1 && pads <= (padded ? 2 : 0));

    const lineFeed = outer.subarray(0, end).indexOf(LINE_FEED);
    const lineBreak = outer[lineFeed - 1] === CARRIAGE_RETURN ? '\r\n' : '\n';
    const style = {
      alphabet: isUrlSafe ? URL_SAFE : STANDARD,
      padded,
      lineLength: lineFeed < 0 ? Infinity : lineFeed + 1 - lineBreak.length,
      lineBreak,
      tail: decodeLatin1(outer.subarray(end)),
    };
    return { inner: out.written(), wrap: (inner) => write(inner, style) };
  },
  wrap: (inner) => write(inner, { alphabet: STANDARD, padded: true, lineLength: Infinity, lineBreak: '', tail: '' }),
};
