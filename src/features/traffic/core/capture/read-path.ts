/** Decodes the paths in frames. Most paths repeat, so their strings are cached. */

import { decodeUtf8 } from '#core/base/utf8.ts';
import { getView } from './integers.ts';

const SLASH = 0x2f;
const SLOT_BITS = 14;
/** A slot holds the length of a path, its number of uses, and then its bytes. */
const SLOT_WORDS = 40;
const SLOT_HEADER_WORDS = 2;
const MAX_CACHED_BYTES = (SLOT_WORDS - SLOT_HEADER_WORDS) * 4;
/** Interning costs as much as several lookups, so it is reserved for the paths that keep recurring. */
const USES_BEFORE_INTERNING = 8;

const slots = new Int32Array(SLOT_WORDS << SLOT_BITS);
const paths = new Array<string | null>(1 << SLOT_BITS).fill(null);

function decodePath(bytes: Uint8Array, start: number, end: number): string | null {
  for (let at = start; at < end; at++) if ((bytes[at] as number) < 0x20) return null;
  return decodeUtf8(bytes, start, end);
}

/** V8 keeps one copy of each property name, and a map compares two such strings without reading them. */
function intern(text: string): string {
  const holder = Object.create(null) as Record<string, true>;
  holder[text] = true;
  return Object.keys(holder)[0] as string;
}

/** Returns the path in a byte range, or null if the bytes cannot be a path. */
export function readPath(bytes: Uint8Array, start: number, end: number): string | null {
  if (bytes[start] !== SLASH) return null;
  const length = end - start;
  if (length < 4 || length > MAX_CACHED_BYTES) return decodePath(bytes, start, end);

  // The bytes are read four at a time. The last word may overlap the one before it.
  const view = getView(bytes);
  let hash = length;
  for (let at = start; at < end; at += 4) {
    hash = Math.imul(hash ^ view.getInt32(Math.min(at, end - 4), true), 0x9e3779b1);
    hash ^= hash >>> 15;
  }
  const slot = Math.imul(hash, 0x9e3779b1) >>> (32 - SLOT_BITS);

  const base = slot * SLOT_WORDS;
  let isCached = slots[base] === length;
  for (let at = start, index = base + SLOT_HEADER_WORDS; at < end; at += 4, index++) {
    const word = view.getInt32(Math.min(at, end - 4), true);
    if (slots[index] === word) continue;
    slots[index] = word;
    isCached = false;
  }

  if (!isCached) {
    slots[base] = length;
    slots[base + 1] = 0;
    return (paths[slot] = decodePath(bytes, start, end));
  }
  const path = paths[slot] as string | null;
  return ++(slots[base + 1] as number) === USES_BEFORE_INTERNING && path !== null ? (paths[slot] = intern(path)) : path;
}
