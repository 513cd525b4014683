/**
 * Detects UTF-8 text that was wrongly decoded with a Windows code page. For example, code page 936 turns `中文` into
 * `涓枃`.
 */

import { encodeUtf8 } from '../../base/utf8.ts';
import { decodeTextLeniently } from '../../values/charsets/unicode.ts';

const HIGH_BYTES = Uint8Array.from({ length: 128 }, (_, index) => 0x80 + index);

/**
 * For each single-byte code page, the characters that the bytes 0x80 to 0xFF encode. Three tables are written out here:
 * TextDecoder does not support code pages 437 and 850, and some Node releases decode 1252 incorrectly.
 */
const SINGLE_BYTE_CODE_PAGES: Readonly<Record<number, () => string>> = {
  437: () =>
    'ÇüéâäàåçêëèïîìÄÅÉæÆôöòûùÿÖÜ¢£¥₧ƒáíóúñÑªº¿⌐¬½¼¡«»░▒▓│┤╡╢╖╕╣║╗╝╜╛┐└┴┬├─┼╞╟╚╔╩╦╠═╬╧╨╤╥╙╘╒╓╫╪┘┌█▄▌▐▀αßΓπΣσµτΦΘΩδ∞φε∩≡±≥≤⌠⌡÷≈°∙·√ⁿ²■\u00a0',
  850: () =>
    'ÇüéâäàåçêëèïîìÄÅÉæÆôöòûùÿÖÜø£Ø×ƒáíóúñÑªº¿®¬½¼¡«»░▒▓│┤ÁÂÀ©╣║╗╝¢¥┐└┴┬├─┼ãÃ╚╔╩╦╠═╬¤ðÐÊËÈıÍÎÏ┘┌█▄¦Ì▀ÓßÔÒõÕµþÞÚÛÙýÝ¯´\u00ad±‗¾¶§÷¸°¨·¹³²■\u00a0',
  866: () => decodeTextLeniently('ibm866', HIGH_BYTES),
  1251: () => decodeTextLeniently('windows-1251', HIGH_BYTES),
  1252: () =>
    `€\u0081‚ƒ„…†‡ˆ‰Š‹Œ\u008dŽ\u008f\u0090‘’“”•–—˜™š›œ\u009džŸ${String.fromCharCode(...HIGH_BYTES.subarray(32))}`,
};
const DOUBLE_BYTE_CODE_PAGES: Readonly<Record<number, string>> = {
  936: 'gbk',
  932: 'shift_jis',
  949: 'euc-kr',
  950: 'big5',
};

/**
 * To count as garbled by a double-byte code page, a text is encoded with that code page again. At least this fraction
 * of the non-ASCII bytes must then form valid UTF-8. The value is below 1, because the wrong decoding has lost the
 * bytes that were invalid in that code page.
 */
const MIN_RESTORED_SHARE = 0.7;

type ByteTable = ReadonlyMap<string, readonly number[]>;

/**
 * Caches the character-to-bytes table of each code page. The tables are built on first use, because a double-byte table
 * has over 20,000 entries.
 */
const tables = new Map<string, ByteTable>();

function getTable(page: string, build: () => ByteTable): ByteTable {
  const table = tables.get(page) ?? build();
  tables.set(page, table);
  return table;
}

function buildDoubleByteTable(label: string): ByteTable {
  const codes = [...HIGH_BYTES].flatMap((lead) => [
    [lead],
    ...Array.from({ length: 0xff - 0x40 }, (_, index) => [lead, 0x40 + index]),
  ]);
  const characters = decodeTextLeniently(label, Uint8Array.from(codes.flatMap((code) => [...code, 0x0a]))).split('\n');
  return new Map(codes.map((code, index) => [characters[index] ?? '', code]));
}

/**
 * Tries to reverse a wrong decoding: encodes the text with a code page, and decodes the bytes as UTF-8. Returns the
 * non-ASCII characters that were restored. `share` is the fraction of the non-ASCII bytes that formed valid characters.
 */
function restoreUtf8(text: string, table: ByteTable): { readonly characters: string[]; readonly share: number } {
  const INVALID = [0xff];
  const bytes = [...text].flatMap((char) =>
    char < '\x80' ? [char.charCodeAt(0)] : ((char === '\ufffd' ? null : table.get(char)) ?? INVALID),
  );
  const characters = [...decodeTextLeniently('utf-8', Uint8Array.from(bytes))].filter(
    (char) => char >= '\x80' && char !== '\ufffd',
  );
  return { characters, share: encodeUtf8(characters.join('')).length / bytes.filter((byte) => byte >= 0x80).length };
}

/**
 * Detects UTF-8 text that was decoded with a legacy code page by mistake. Returns the number of that code page, or null
 * if the text does not look garbled.
 */
export function detectCodePageOfGarbledText(text: string): number | null {
  for (const [page, listCharacters] of Object.entries(SINGLE_BYTE_CODE_PAGES)) {
    const table = getTable(page, () => new Map([...listCharacters()].map((char, index) => [char, [0x80 + index]])));
    if (restoreUtf8(text, table).share === 1) return Number(page);
  }
  const candidates = Object.entries(DOUBLE_BYTE_CODE_PAGES)
    .map(([page, label]) => ({
      page: Number(page),
      ...restoreUtf8(
        text,
        getTable(page, () => buildDoubleByteTable(label)),
      ),
    }))
    // Require at least three restored characters, or one that takes three or more bytes in UTF-8. Less could be a
    // coincidence, because the bytes of one in five ordinary Chinese characters are also valid UTF-8.
    .filter(({ characters }) => characters.length >= 3 || characters.some((char) => char >= '\u0800'))
    .filter(({ share }) => share >= MIN_RESTORED_SHARE);
  return candidates.sort((a, b) => b.share - a.share)[0]?.page ?? null;
}
