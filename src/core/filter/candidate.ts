/** Converts what was read of a znode into the input of a filter. */

import { decodeUtf8 } from '../base/utf8.ts';
import { MAX_BULK_DECODED_VALUE_BYTES } from '../values/decode-value.ts';
import { decodeValueAsText } from '../values/value-text.ts';
import { getKindFromStat, type Stat } from '../model/stat.ts';
import type { FilterCandidateNode } from './matcher.ts';
import { unescapeValue } from './unescape.ts';

/**
 * Decodes a value into searchable text. Bytes in an unknown format are read as UTF-8 as far as possible. `unopened` is
 * true if compressed data is corrupt or too large.
 */
export function extractFilterTexts(
  data: Uint8Array | null,
): Pick<FilterCandidateNode, 'text' | 'storedText' | 'unescapedText' | 'binary'> & { readonly unopened: boolean } {
  if (data === null) return { text: '', unopened: false };
  const { opened, text, reader } = decodeValueAsText(data, { bytesMax: MAX_BULK_DECODED_VALUE_BYTES });
  // An integer is detected by a guess, so its bytes must remain searchable as text too.
  const scalar = opened.layers.find(({ name }) => name === 'int' || name === 'long');
  const stored = opened.layers[0]?.name === 'base64' ? data : reader === null ? scalar?.outer : opened.bytes;
  const decoded = (text ?? decodeUtf8(opened.bytes)).replace(/^\ufeff/, '');
  return {
    text: decoded,
    storedText: stored && decodeUtf8(stored),
    unescapedText: unescapeValue(decoded)?.text,
    ...(text === null && { binary: 'unknown' }),
    ...(reader !== null && { binary: 'decoded' }),
    unopened: opened.stopped !== null,
  };
}

/** Describes a znode whose data has not been read. `head` is undefined if even its stat is unknown. */
export function toFilterCandidate(
  path: string,
  head: { readonly stat: Stat; readonly acl: FilterCandidateNode['acl'] } | undefined,
): FilterCandidateNode {
  if (head === undefined) return { path, kind: null, stat: null, acl: null, text: null };
  return {
    path,
    kind: getKindFromStat(head.stat),
    stat: head.stat,
    acl: head.acl,
    text: null,
  };
}
