/** Interprets the file names in a version-2 directory as Apache's server does (persistence/Util and SnapStream). */

import type { FileContent } from './ports.ts';

export type FileKind = 'snapshot' | 'log';

/**
 * Returns the zxid in a snapshot or log name, or null for any other name. The server ignores further suffixes, so it
 * also reads `log.5.bak`.
 */
export function parseServerName(name: string, kind: FileKind): bigint | null {
  const [prefix, hex = ''] = name.split('.');
  return prefix === kind && /^0*[0-7]?[0-9a-f]{1,15}$/i.test(hex) ? BigInt(`0x${hex}`) : null;
}

/** The server chooses the decompression by the last suffix alone. */
export function parseCompression(name: string): FileContent['compression'] {
  const suffix = name.split('.').at(-1)?.toLowerCase();
  return suffix === 'gz' || suffix === 'snappy' ? suffix : null;
}
