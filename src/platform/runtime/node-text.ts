/**
 * Node's native UTF-8 encoder and decoder, which are used for long text. They give the same results as the portable
 * implementations.
 */

import { setNativeUtf8Codec, type Utf8Codec } from '../../core/base/utf8.ts';

/** Keep a byte order mark as an ordinary character, as Java does. */
const decoder = new TextDecoder('utf-8', { ignoreBOM: true });
const encoder = new TextEncoder();

export const nodeUtf8Codec: Utf8Codec = {
  decode: (bytes, start, end) => decoder.decode(bytes.subarray(start, end)),
  encode: (text) => encoder.encode(text),
};

/** Makes all layers use Node's native UTF-8 codec. Each entry point calls this once at start-up. */
export function installNodeUtf8Codec(): void {
  setNativeUtf8Codec(nodeUtf8Codec);
}
