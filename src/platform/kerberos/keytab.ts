/** Whose keys a keytab has (MIT's file format, version 2). The keys themselves are not looked at. */

import { decodeUtf8 } from '../../core/base/text.ts';

const MAGIC = 0x0502;

/** @returns each principal once, in the file's order; null for what is no keytab, or one that is cut off */
export function keytabPrincipals(bytes: Uint8Array): string[] | null {
  const file = new DataView(bytes.buffer, bytes.byteOffset, bytes.length);
  const principals = new Set<string>();
  try {
    if (file.getUint16(0) !== MAGIC) return null;
    for (let at = 2; at + 4 <= bytes.length;) {
      // A negative size is a hole, where an entry was removed.
      const size = file.getInt32(at);
      if (size === 0) break;
      const end = at + 4 + Math.abs(size);
      if (end > bytes.length) return null;
      if (size > 0) principals.add(principalOf(bytes.subarray(at + 4, end)));
      at = end;
    }
  } catch (error) {
    if (error instanceof RangeError) return null;
    throw error;
  }
  return [...principals];
}

/** @throws RangeError */
function principalOf(entry: Uint8Array): string {
  const view = new DataView(entry.buffer, entry.byteOffset, entry.length);
  const parts: string[] = [];
  for (let at = 2; parts.length <= view.getUint16(0);) {
    const end = at + 2 + view.getUint16(at);
    parts.push(decodeUtf8(entry.subarray(at + 2, end)));
    at = end;
  }
  const [realm = '', ...names] = parts;
  return `${names.join('/')}@${realm}`;
}
