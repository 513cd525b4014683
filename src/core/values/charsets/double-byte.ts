/**
 * Codecs for GBK, Big5 and Shift_JIS. TextDecoder can decode these encodings, but the runtime cannot encode them. The
 * encoding table is therefore built by decoding every byte code once.
 *
 * Some characters have two byte codes. When an edited value is saved, each character keeps the code that it had in the
 * original data.
 */

import { GrowableByteWriter } from '../byte-streams.ts';
import type { ValueLayerCodec } from '../codec.ts';
import { ValueError, assertWellFormed } from '../value-error.ts';
import { encodeUtf8 } from '../../base/utf8.ts';
import { startsWithBinaryData, decodeTextLeniently, tryDecodeText, decodeUtf8OrThrow } from './unicode.ts';

type Ranges = readonly (readonly [first: number, last: number])[];

interface Charset {
  readonly label: string;
  /** The TextDecoder label of the encoding. */
  readonly decoder: string;
  /** Returns the byte length of a character, given its first two bytes. */
  readonly width: (lead: number, next: number) => number;
  /**
   * The ranges of byte codes that are used to encode characters that the user adds. If a character has two codes, the
   * first one is used.
   */
  readonly written: Ranges;
  /**
   * The ranges of byte codes for punctuation and common characters. They are used to detect the encoding.
   * `usualTrailMin` is the lowest value of the second byte in these codes.
   */
  readonly usual: Ranges;
  readonly usualTrailMin: number;
  /**
   * Matches characters that are frequent in ordinary text and in settings. If a short text is valid in two encodings,
   * these characters decide which encoding is chosen.
   */
  readonly frequent: RegExp;
}

const SAMPLE_CHARACTERS = 500;
const LINE_FEED = 10;

const getCodeWidth = (code: number): number => (code > 0xffff ? 4 : code > 0xff ? 2 : 1);

/** Returns the code of each non-ASCII character, as a big-endian number. */
function listNonAsciiCodes(bytes: Uint8Array, { width }: Charset, maxCount = Infinity): number[] {
  const codes: number[] = [];
  for (let at = 0; at < bytes.length && codes.length < maxCount;) {
    let code = bytes[at++] as number;
    if (code < 0x80) continue;
    for (let left = width(code, bytes[at] ?? 0) - 1; left > 0; left--) code = code * 256 + (bytes[at++] ?? 0);
    codes.push(code);
  }
  return codes;
}

function decodeCodes(codes: readonly number[], { decoder }: Charset): string[] {
  const lines = new GrowableByteWriter();
  for (const code of codes) lines.writeUintBE(code, getCodeWidth(code)).byte(LINE_FEED);
  return decodeTextLeniently(decoder, lines.written()).split('\n');
}

function buildEncodingTable(codes: readonly number[], charset: Charset): Map<string, number> {
  const characters = decodeCodes(codes, charset);
  return new Map(
    codes
      .map((code, at) => [characters[at] ?? '', code] as const)
      .reverse()
      .filter(([char]) => !char.includes('\ufffd')),
  );
}

/**
 * Maps each non-ASCII character in the original bytes to the byte codes that encoded it, with one code for each
 * occurrence, in order.
 */
function listOriginalCodes(outer: Uint8Array, charset: Charset): Map<string, number[]> {
  const codes = listNonAsciiCodes(outer, charset);
  const distinct = [...new Set(codes)];
  const characters = new Map(decodeCodes(distinct, charset).map((char, at) => [distinct[at], char]));
  const originalCodes = new Map<string, number[]>();
  for (const code of codes) {
    const char = characters.get(code) ?? '';
    const list = originalCodes.get(char) ?? [];
    list.push(code);
    originalCodes.set(char, list);
  }
  return originalCodes;
}

/**
 * Returns a function that finds, for a character of the edited text, the byte code that the original value used for it.
 * Call that function for the characters in text order.
 *
 * A character can occur several times with different codes. In the unchanged tail of the text, its occurrences are
 * counted from the end. Elsewhere they are counted from the start.
 */
function matchOriginalCodes(originalCodes: ReadonlyMap<string, readonly number[]>, original: string, edited: string) {
  let suffix = 0;
  while (suffix < edited.length && edited.at(-1 - suffix) === original.at(-1 - suffix)) suffix++;
  const remaining = new Map<string, number>();
  for (const char of edited) if (char >= '\x80') remaining.set(char, (remaining.get(char) ?? 0) + 1);
  const seen = new Map<string, number>();
  return (char: string, offset: number): number | undefined => {
    const codes = originalCodes.get(char);
    if (codes === undefined) return undefined;
    const index = seen.get(char) ?? 0;
    seen.set(char, index + 1);
    const isInSuffix = offset >= edited.length - suffix;
    return codes.at(isInSuffix ? index - (remaining.get(char) ?? 0) : index) ?? codes[0];
  };
}

function createDoubleByteCodec(charset: Charset): ValueLayerCodec {
  let table: Map<string, number> | undefined;
  const allCodes = (): number[] =>
    charset.written
      .flatMap(([first, last]) => Array.from({ length: last - first + 1 }, (_, at) => first + at))
      .filter((code) => (code & 0xff) >= 0x40);

  const standardCode = (char: string): number | undefined =>
    (table ??= buildEncodingTable(allCodes(), charset)).get(char);

  function write(
    inner: Uint8Array,
    originalCodes: ReadonlyMap<string, readonly number[]>,
    original: string,
  ): Uint8Array {
    const out = new GrowableByteWriter();
    const text = decodeUtf8OrThrow(inner);
    const findOriginalCode = matchOriginalCodes(originalCodes, original, text);
    let offset = 0;
    for (const char of text) {
      const code = char < '\x80' ? char.charCodeAt(0) : (findOriginalCode(char, offset) ?? standardCode(char));
      offset += char.length;
      if (code === undefined) throw new ValueError('character', char);
      out.writeUintBE(code, getCodeWidth(code));
    }
    return out.written();
  }

  return {
    label: charset.label,
    kind: 'encoding',
    scoreLikelihood(bytes) {
      const codes = startsWithBinaryData(bytes) ? [] : listNonAsciiCodes(bytes, charset, SAMPLE_CHARACTERS);
      const usual = codes.filter(
        (code) =>
          (code & 0xff) >= charset.usualTrailMin &&
          charset.usual.some(([first, last]) => code >= first && code <= last),
      );
      if (usual.length === 0) return 0;
      return (
        (usual.length + decodeCodes(usual, charset).filter((char) => charset.frequent.test(char)).length / 2) /
        codes.length
      );
    },
    unwrap(outer) {
      const text = tryDecodeText(charset.decoder, outer);
      assertWellFormed(text !== null);
      let originalCodes: Map<string, number[]> | undefined;
      return {
        inner: encodeUtf8(text),
        wrap: (inner) => write(inner, (originalCodes ??= listOriginalCodes(outer, charset)), text),
      };
    },
    wrap: (inner) => write(inner, new Map(), ''),
  };
}

const COMMON_HAN_CHARACTERS =
  '，。：的一是不了在人有我他中大上下到和地出也年生自用要以可方成主名文本日月分行定配置器接北京海台市你好世界新高正常信息理系支付商品';

/**
 * The codec for GBK. It also decodes the four-byte characters of GB18030. When encoding, it writes such a character
 * only if the original value already contained it.
 */
export const gbkCodec = createDoubleByteCodec({
  label: 'GBK',
  decoder: 'gb18030',
  width: (lead, next) => (lead === 0x80 ? 1 : next < 0x40 ? 4 : 2),
  written: [[0x8140, 0xfe4f]],
  usual: [
    [0xa1a1, 0xa1fe],
    [0xa3a1, 0xa3fe],
    [0xb0a1, 0xd7f9],
  ],
  usualTrailMin: 0xa1,
  frequent: new RegExp(`[${COMMON_HAN_CHARACTERS}这个为国时会发开关数据库服务测试连户称订单统设产环境]`),
});

/**
 * The codec for Big5. Characters from the Hong Kong supplement (HKSCS) are preserved if a value already contains them,
 * but cannot be added.
 */
export const big5Codec = createDoubleByteCodec({
  label: 'Big5',
  decoder: 'big5',
  width: () => 2,
  written: [
    [0xa440, 0xc67e],
    [0xc940, 0xf9d5],
    [0xa140, 0xa3bf],
  ],
  usual: [
    [0xa140, 0xa1fe],
    [0xa440, 0xc67e],
  ],
  usualTrailMin: 0x40,
  frequent: new RegExp(`[${COMMON_HAN_CHARACTERS}這個為國時會發開關數資料庫服務測試連戶稱訂單統設產環境]`),
});

/** The codec for Shift_JIS, including the Windows extensions (Java's "windows-31j"). */
export const shiftJisCodec = createDoubleByteCodec({
  label: 'Shift_JIS',
  decoder: 'shift_jis',
  width: (lead) => (lead === 0x80 || (lead >= 0xa0 && lead <= 0xdf) ? 1 : 2),
  written: [
    [0xa1, 0xdf],
    [0x8140, 0x9ffc],
    [0xe040, 0xeaa4],
    [0xfa40, 0xfc4b],
  ],
  usual: [
    [0x8140, 0x81ac],
    [0x824f, 0x8396],
    [0x889f, 0x9872],
  ],
  usualTrailMin: 0x40,
  frequent: /[ぁ-ヶー、。日本東京大設定名前接続番号]/,
});
