/** Codecs for Latin-1, which Java uses for properties files, and for Windows-1252. */

import { WESTERN_ACCENTED_TEXT_PATTERN, decodeLatin1, fromCodeUnits } from '../../base/latin1.ts';
import type { ValueLayerCodec } from '../codec.ts';
import { ValueError } from '../value-error.ts';
import { encodeUtf8 } from '../../base/utf8.ts';
import { startsWithBinaryData, decodeUtf8OrThrow } from './unicode.ts';

const WINDOWS_80_TO_9F = '€\x81‚ƒ„…†‡ˆ‰Š‹Œ\x8dŽ\x8f\x90‘’“”•–—˜™š›œ\x9džŸ';
/** Detection examines this many bytes around the first non-ASCII byte, because it creates a string for each run. */
const SAMPLE_BYTES = 64 * 1024;

const isUpper = (byte: number): boolean => byte >= 0x80 && byte < 0xa0;

/**
 * Creates the codec for Latin-1 or a variant of it.
 *
 * @param upper The characters for the bytes 0x80 to 0x9F.
 */
function createSingleByteCodec(label: string, upper: string): ValueLayerCodec {
  const toCodeUnit = (byte: number): number => (isUpper(byte) ? upper.charCodeAt(byte - 0x80) : byte);
  const isUnassigned = (byte: number): boolean => isUpper(byte) && toCodeUnit(byte) === byte;
  const decode = (bytes: Uint8Array): string =>
    fromCodeUnits(bytes.some(isUpper) ? new Uint16Array(bytes).map(toCodeUnit) : bytes);
  function wrap(inner: Uint8Array): Uint8Array {
    const text = decodeUtf8OrThrow(inner).replace(/[^\0-\x7f\xa0-\xff]/gu, (char) => {
      if (!upper.includes(char)) throw new ValueError('character', char);
      return String.fromCharCode(0x80 + upper.indexOf(char));
    });
    return new Uint8Array(text.length).map((_, at) => text.charCodeAt(at));
  }
  return {
    label,
    kind: 'encoding',
    scoreLikelihood(bytes) {
      if (startsWithBinaryData(bytes) || bytes.some(isUnassigned)) return 0;
      const start = Math.max(0, bytes.findIndex((byte) => byte >= 0x80) - SAMPLE_BYTES / 2);
      const text = decode(bytes.subarray(start, start + SAMPLE_BYTES));
      const runs = text.match(/[^\0-\x7f]+/g) ?? [];
      const { length } = runs.join('');
      if (length === 0 || length > 0.4 * text.length) return 0;
      return runs.filter((run) => WESTERN_ACCENTED_TEXT_PATTERN.test(run)).join('').length / length;
    },
    unwrap: (outer) => ({ inner: encodeUtf8(decode(outer)), wrap }),
    wrap,
  };
}

/** The codec for ISO 8859-1. */
export const latin1Codec = createSingleByteCodec(
  'Latin-1',
  decodeLatin1(Uint8Array.from({ length: 32 }, (_, at) => 0x80 + at)),
);
/** The codec for Windows-1252, which extends Latin-1 with the euro sign, curly quotes and other characters. */
export const windows1252Codec = createSingleByteCodec('Windows-1252', WINDOWS_80_TO_9F);
