/** Recognises snapshots, transaction logs and archives by their first bytes. */

import { closeSync, openSync, readSync, statSync } from 'node:fs';
import { constants, gunzipSync } from 'node:zlib';

/**
 * The number of bytes read to detect a file's type. It is enough for a gzip header with a file name, followed by the
 * first tar header.
 */
export const FILE_TYPE_PROBE_BYTES = 4_096;

export interface DetectedFileType {
  readonly kind: 'snapshot' | 'log' | 'other' | 'unreadable' | 'tar' | 'zip';
  readonly compression: 'gz' | 'snappy' | null;
}

type NonArchiveContent = DetectedFileType & { readonly kind: Exclude<DetectedFileType['kind'], 'tar' | 'zip'> };

const readText = (head: Uint8Array, from: number, to: number): string =>
  String.fromCharCode(...head.subarray(from, to));
const hasText = (head: Uint8Array, text: string, at = 0): boolean => readText(head, at, at + text.length) === text;

function classifyUncompressed(head: Uint8Array): DetectedFileType['kind'] {
  if (hasText(head, 'ZKSN')) return 'snapshot';
  if (hasText(head, 'ZKLG')) return 'log';
  if (hasText(head, 'PK\x03\x04')) return 'zip';
  return hasText(head, 'ustar', 257) ? 'tar' : 'other';
}

/**
 * Detects the type and the compression of a file from its first bytes.
 *
 * @param head The first `FILE_TYPE_PROBE_BYTES` bytes of the file, or the whole file if it is shorter.
 */
export function detectFileTypeFromBytes(head: Uint8Array): DetectedFileType {
  // A Snappy stream starts with 20 bytes of headers, followed by the first bytes of the content in uncompressed form.
  // The snapshot's magic number can therefore be found without decompressing.
  if (hasText(head, '\x82SNAPPY\0'))
    return { kind: readText(head, 20, 40).includes('ZKSN') ? 'snapshot' : 'other', compression: 'snappy' };
  if (!hasText(head, '\x1f\x8b')) return { kind: classifyUncompressed(head), compression: null };
  try {
    return { kind: classifyUncompressed(gunzipSync(head, { finishFlush: constants.Z_SYNC_FLUSH })), compression: 'gz' };
  } catch {
    return { kind: 'other', compression: 'gz' };
  }
}

/**
 * Detects the type of a file from its first bytes. The function is synchronous because the CLI calls it while parsing
 * arguments. It never opens a pipe or a device.
 */
export function detectFileType(path: string): DetectedFileType {
  try {
    if (!statSync(path).isFile()) return { kind: 'other', compression: null };
    const descriptor = openSync(path, 'r');
    try {
      const head = new Uint8Array(FILE_TYPE_PROBE_BYTES);
      return detectFileTypeFromBytes(head.subarray(0, readSync(descriptor, head, 0, FILE_TYPE_PROBE_BYTES, 0)));
    } finally {
      closeSync(descriptor);
    }
  } catch {
    return { kind: 'unreadable', compression: null };
  }
}

/** Returns whether a file is a snapshot, a transaction log, or an archive that may contain them. */
export const isSnapshotLogOrArchiveFile = (path: string): boolean =>
  !['other', 'unreadable'].includes(detectFileType(path).kind);

/**
 * Replaces the archive types `tar` and `zip` with `other`, because an archive inside a data directory is not opened.
 */
export const treatArchiveAsOtherFileType = ({ kind, compression }: DetectedFileType): NonArchiveContent => ({
  kind: kind === 'tar' || kind === 'zip' ? 'other' : kind,
  compression,
});
