/** Utility functions for byte arrays. */

export const EMPTY_BYTES: Uint8Array = new Uint8Array(0);

/** Copies all parts into one new array. */
export function concatBytes(parts: readonly Uint8Array[]): Uint8Array {
  let length = 0;
  for (const part of parts) length += part.length;
  const out = new Uint8Array(length);
  let at = 0;
  for (const part of parts) {
    out.set(part, at);
    at += part.length;
  }
  return out;
}

/** Joins the parts into one array. Returns a view without copying if the parts are adjacent in the same buffer. */
export function joinBytesAvoidingCopy(parts: readonly Uint8Array[]): Uint8Array {
  const first = parts[0] ?? EMPTY_BYTES;
  if (parts.length <= 1) return first;
  const { buffer, byteOffset } = first;
  let end = byteOffset;
  for (const part of parts) {
    if (part.byteOffset !== end || part.buffer !== buffer) return concatBytes(parts);
    end += part.length;
  }
  return new Uint8Array(buffer, byteOffset, end - byteOffset);
}

export function areBytesEqual(a: Uint8Array, b: Uint8Array): boolean {
  if (a.length !== b.length) return false;
  for (let i = 0; i < a.length; i++) if (a[i] !== b[i]) return false;
  return true;
}

/** Yields the contents of a byte stream without its first `count` bytes. */
export async function* skipLeadingBytes(count: number, chunks: AsyncIterable<Uint8Array>): AsyncGenerator<Uint8Array> {
  let left = count;
  for await (const chunk of chunks) {
    if (left < chunk.length) yield left === 0 ? chunk : chunk.subarray(left);
    left = Math.max(0, left - chunk.length);
  }
}

/** Returns a DataView over the same memory, for reading and writing fixed-width numbers. */
export const toDataView = (bytes: Uint8Array): DataView =>
  new DataView(bytes.buffer, bytes.byteOffset, bytes.byteLength);
