/** Recognises what commonly happens to a file on its way to the user, so that an error can name the cause. */

import type { KeyedMessage } from '../base/keyed-message.ts';
import { decodeLatin1 } from '../base/latin1.ts';
import { fileMessages } from '../messages/files.ts';
import { decodeTextFileLeniently, readByteOrderMark } from './text-file.ts';

/** `reencoded` means that binary data was treated as text, which loses information. */
export type FileConversion = 'gzip' | 'base64' | 'reencoded';

/**
 * Matches ASCII text in UTF-16 without a mark, such as `{\0"\0z\0o\0`. Only logs and exports need this, because other
 * NULs are valid in them: crashes leave runs of NULs, and zkui's format does not escape znode data.
 */
export const UNMARKED_UTF16_START = /^\0?(?:[^\0]\0){4}/;

const EXAMINED_BYTES = 4096;
const HEADER_BYTES = 100;
/** Matches lines of base64. A Kubernetes secret has one long line, and the `base64` command wraps its output. */
const BASE64_PATTERN = /^(?=.*[A-Z])(?=.*[a-z])[A-Za-z\d+/]{40}[A-Za-z\d+/\r\n]*={0,2}$/;
/** The start of a gzip, zip, tar, PKCS#12, JKS or keytab file, in which any non-ASCII byte may have been replaced. */
const BINARY_START_PATTERN =
  /^(?:\x1f[^\0->@-\x7f]|PK\x03\x04|[^]{257}ustar|0[^\0->@-\x7f][^]{1,6}\x01\x03|[^\0->@-\x7f]{2,4}\0\0\0\x02|\x05\x02\0\0)/;
const UTF8_REPLACEMENT_CHARACTER = '\xef\xbf\xbd';

/**
 * Returns the conversion that a file has undergone, or null if none is evident.
 *
 * @param bytes The file, or its first kilobytes.
 */
export function detectFileConversion(bytes: Uint8Array): FileConversion | null {
  const head = bytes.subarray(0, EXAMINED_BYTES);
  const raw = decodeLatin1(head);
  if (raw.startsWith('\x1f\x8b')) return 'gzip';
  const text = decodeTextFileLeniently(head);
  if (BASE64_PATTERN.test(text.trim())) return 'base64';
  // Windows PowerShell writes UTF-16 with a byte order mark. PowerShell 6 to 7.3 write UTF-8.
  if (readByteOrderMark(head) === 'utf-16le') return BINARY_START_PATTERN.test(text) ? 'reencoded' : null;
  const replaced = raw.replaceAll(UTF8_REPLACEMENT_CHARACTER, '?');
  // An intact archive can contain replacement characters, either in a text file or by coincidence.
  const isDamaged = raw.slice(0, HEADER_BYTES).includes(UTF8_REPLACEMENT_CHARACTER);
  return isDamaged && BINARY_START_PATTERN.test(replaced) ? 'reencoded' : null;
}

/** Returns the cause and the remedy for a file that could not be read, or null if no conversion is evident. */
export function explainFileConversion(bytes: Uint8Array): KeyedMessage | null {
  const conversion = detectFileConversion(bytes);
  return conversion === null ? null : fileMessages[conversion]();
}
