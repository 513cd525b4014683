/**
 * Decodes Base64 that is exactly what `Uint8Array.prototype.toBase64` writes (RFC 4648): the standard alphabet, with
 * padding, and without whitespace or stray bits in the last digit.
 *
 * @returns Null for any other text.
 */
export function parseCanonicalBase64(text: string): Uint8Array | null {
  try {
    const bytes = Uint8Array.fromBase64(text, { lastChunkHandling: 'strict' });
    // Even the strict decoder skips whitespace.
    return text.length === 4 * Math.ceil(bytes.length / 3) ? bytes : null;
  } catch {
    return null;
  }
}
