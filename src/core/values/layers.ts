/**
 * Registers the layers (compression formats, base64 and character encodings) that can be removed from a value and
 * applied again. To add a layer, implement a codec and list it here.
 */

import { big5, gbk, shiftJis } from './charsets/double-byte.ts';
import { latin1, windows1252 } from './charsets/single-byte.ts';
import { utf16be, utf16le } from './charsets/unicode.ts';
import type { Codec } from './codec.ts';
import { base64 } from './packings/base64.ts';
import { deflate, deflateRaw, gzip } from './packings/deflate.ts';
import { lz4, lz4Java, lz4Raw, lz4Sized } from './packings/lz4.ts';
import { snappy, snappyFramed, snappyJava } from './packings/snappy.ts';
import { zstd } from './packings/zstd/frame.ts';
import { ValueError } from './value-error.ts';

/** If two layers match equally well, the one listed first wins. */
export const LAYERS = {
  gzip,
  deflate,
  'deflate-raw': deflateRaw,
  zstd,
  lz4,
  'lz4-java': lz4Java,
  'lz4-sized': lz4Sized,
  'lz4-raw': lz4Raw,
  snappy,
  'snappy-java': snappyJava,
  'snappy-framed': snappyFramed,
  base64,
  'utf-16be': utf16be,
  'utf-16le': utf16le,
  'latin-1': latin1,
  'windows-1252': windows1252,
  gbk,
  big5,
  'shift-jis': shiftJis,
} as const satisfies Readonly<Record<string, Codec>>;

export type LayerName = keyof typeof LAYERS;
export const LAYER_NAMES = Object.keys(LAYERS) as readonly LayerName[];

const bare = (name: string): string => name.toLowerCase().replace(/[-_]/g, '');
const SPELLINGS = new Map<string, LayerName>([
  ...LAYER_NAMES.map((name) => [bare(name), name] as const),
  ['gz', 'gzip'],
  ['zlib', 'deflate'],
  ['utf16', 'utf-16be'],
  ['iso88591', 'latin-1'],
  ['cp1252', 'windows-1252'],
  ['gb2312', 'gbk'],
  ['sjis', 'shift-jis'],
]);

/**
 * Parses a list of layer names, outermost first, such as `base64,gzip` or `gzip > Shift_JIS`. UTF-8 is not a layer and
 * is ignored.
 *
 * @throws ValueError if a name is unknown.
 */
export function parseLayerNames(text: string): LayerName[] {
  return text
    .split(/[\s,+>›]+/)
    .filter((word) => word !== '' && bare(word) !== 'utf8')
    .map((word) => {
      const name = SPELLINGS.get(bare(word));
      if (name === undefined) throw new ValueError('unknownLayer', LAYER_NAMES.join(', '), word);
      return name;
    });
}
