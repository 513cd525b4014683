/** The one call that decodes a file. It has no messages, because the desktop app loads it before its window. */

import { getBOMEncoding, TextDecoder } from '@exodus/bytes/encoding-lite.js';

export const createDecoder = (head: Uint8Array, fatal: boolean) =>
  new TextDecoder(getBOMEncoding(head) ?? 'utf-8', { fatal });

/** Returns null for malformed bytes, and for a NUL, which means binary data, UTF-32 or UTF-16 without a mark. */
export function decodeOrNull(decoder: TextDecoder, bytes: Uint8Array, stream: boolean): string | null {
  try {
    const text = decoder.decode(bytes, { stream });
    return text.includes('\0') ? null : text;
  } catch (error) {
    if (error instanceof TypeError) return null;
    throw error;
  }
}

/** Returns null if the file is not text. */
export const tryDecodeTextFile = (bytes: Uint8Array): string | null =>
  decodeOrNull(createDecoder(bytes, true), bytes, false);
