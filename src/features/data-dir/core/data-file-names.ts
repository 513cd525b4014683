/** Interprets the file names in a version-2 directory as Apache's server does (persistence/Util and SnapStream). */

import type { DataDirFileFormat } from './ports.ts';

export type DataFileKind = 'snapshot' | 'log';

/**
 * Returns the zxid in the name of a snapshot or a transaction log, or null for any other name. Like Apache's server, it
 * ignores suffixes after the zxid, so `log.5.bak` counts as a log.
 */
export function parseZxidFromFileName(name: string, kind: DataFileKind): bigint | null {
  const [prefix, hex = ''] = name.split('.');
  return prefix === kind && /^0*[0-7]?[0-9a-f]{1,15}$/i.test(hex) ? BigInt(`0x${hex}`) : null;
}

/** Returns the compression that a file name indicates. As in Apache's server, only the last suffix counts. */
export function parseCompressionSuffix(name: string): DataDirFileFormat['compression'] {
  const suffix = name.split('.').at(-1)?.toLowerCase();
  return suffix === 'gz' || suffix === 'snappy' ? suffix : null;
}
