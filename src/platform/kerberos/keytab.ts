/** Lists the principals in a keytab (MIT file format, version 2). The keys themselves are not read. */

import { decodeUtf8 } from '../../core/base/utf8.ts';

const MAGIC = 0x0502;

/** Returns the distinct principals in file order, or null if the file is not a keytab or is truncated. */
export function listKeytabPrincipals(bytes: Uint8Array): string[] | null {
  const file = new DataView(bytes.buffer, bytes.byteOffset, bytes.length);
  const principals = new Set<string>();
  try {
    if (file.getUint16(0) !== MAGIC) return null;
    for (let offset = 2; offset + 4 <= bytes.length;) {
      // A negative size marks a hole left by a removed entry.
      const size = file.getInt32(offset);
      if (size === 0) break;
      const end = offset + 4 + Math.abs(size);
      if (end > bytes.length) return null;
      if (size > 0) principals.add(readEntryPrincipal(bytes.subarray(offset + 4, end)));
      offset = end;
    }
  } catch (error) {
    if (error instanceof RangeError) return null;
    throw error;
  }
  return [...principals];
}

/**
 * Reads the principal of one keytab entry.
 *
 * @throws RangeError if the entry is truncated.
 */
function readEntryPrincipal(entry: Uint8Array): string {
  const view = new DataView(entry.buffer, entry.byteOffset, entry.length);
  const parts: string[] = [];
  for (let offset = 2; parts.length <= view.getUint16(0);) {
    const end = offset + 2 + view.getUint16(offset);
    parts.push(decodeUtf8(entry.subarray(offset + 2, end)));
    offset = end;
  }
  const [realm = '', ...names] = parts;
  return `${names.join('/')}@${realm}`;
}
