/** Recognises snapshots, transaction logs and archives by their first bytes. */

import { closeSync, openSync, readSync, statSync } from 'node:fs';
import { constants, gunzipSync } from 'node:zlib';

/** Enough for a gzip header with a file name, followed by the first tar header. */
export const HEAD_BYTES = 4_096;

export interface Content {
  readonly kind: 'snapshot' | 'log' | 'other' | 'unreadable' | 'tar' | 'zip';
  readonly compression: 'gz' | 'snappy' | null;
}

type NonArchiveContent = Content & { readonly kind: Exclude<Content['kind'], 'tar' | 'zip'> };

const readText = (head: Uint8Array, from: number, to: number): string =>
  String.fromCharCode(...head.subarray(from, to));
const hasText = (head: Uint8Array, text: string, at = 0): boolean => readText(head, at, at + text.length) === text;

function classifyPlain(head: Uint8Array): Content['kind'] {
  if (hasText(head, 'ZKSN')) return 'snapshot';
  if (hasText(head, 'ZKLG')) return 'log';
  if (hasText(head, 'PK\x03\x04')) return 'zip';
  return hasText(head, 'ustar', 257) ? 'tar' : 'other';
}

/** @param head the first HEAD_BYTES of a file, or all of a shorter one */
export function classifyHead(head: Uint8Array): Content {
  // Snappy stores the first bytes of a block as a literal, shortly after the 20 bytes of its headers.
  if (hasText(head, '\x82SNAPPY\0'))
    return { kind: readText(head, 20, 40).includes('ZKSN') ? 'snapshot' : 'other', compression: 'snappy' };
  if (!hasText(head, '\x1f\x8b')) return { kind: classifyPlain(head), compression: null };
  try {
    return { kind: classifyPlain(gunzipSync(head, { finishFlush: constants.Z_SYNC_FLUSH })), compression: 'gz' };
  } catch {
    return { kind: 'other', compression: 'gz' };
  }
}

/** Synchronous, because the command line needs it while it parses arguments. It never opens a pipe or a device. */
export function classifyFile(path: string): Content {
  try {
    if (!statSync(path).isFile()) return { kind: 'other', compression: null };
    const descriptor = openSync(path, 'r');
    try {
      const head = new Uint8Array(HEAD_BYTES);
      return classifyHead(head.subarray(0, readSync(descriptor, head, 0, HEAD_BYTES, 0)));
    } finally {
      closeSync(descriptor);
    }
  } catch {
    return { kind: 'unreadable', compression: null };
  }
}

/** Whether a file is a snapshot, a transaction log, or an archive that may hold some. */
export const hasServerContent = (path: string): boolean => !['other', 'unreadable'].includes(classifyFile(path).kind);

/** An archive within a data directory is not opened. */
export const toFileContent = ({ kind, compression }: Content): NonArchiveContent => ({
  kind: kind === 'tar' || kind === 'zip' ? 'other' : kind,
  compression,
});
