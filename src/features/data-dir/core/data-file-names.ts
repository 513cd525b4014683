/** Interprets the file names in a version-2 directory as Apache's server does (persistence/Util and SnapStream). */

import type { DataFileFormat } from './ports.ts';

export type DataFileKind = 'snapshot' | 'log';

/**
 * Returns the zxid in a snapshot or log name, or null for any other name. The server ignores further suffixes, so it
 * also reads `log.5.bak`.
 */
export function parseZxidFromFileName(name: string, kind: DataFileKind): bigint | null {
  const [prefix, hex = ''] = name.split('.');
  return prefix === kind && /^0*[0-7]?[0-9a-f]{1,15}$/i.test(hex) ? BigInt(`0x${hex}`) : null;
}

/** Returns the compression that a file name indicates. Like the server, it uses only the last suffix. */
export function parseCompressionSuffix(name: string): DataFileFormat['compression'] {
  const suffix = name.split('.').at(-1)?.toLowerCase();
  return suffix === 'gz' || suffix === 'snappy' ? suffix : null;
}
