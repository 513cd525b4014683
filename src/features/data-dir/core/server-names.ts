/** How Apache's server interprets the names in its version-2 folder (persistence/Util and SnapStream). */

import type { FileContent } from './ports.ts';

export type FileKind = 'snapshot' | 'log';

/** The zxid in a name. The server ignores any further suffix, so it also reads `log.5.bak`. @returns null for other names */
export function parseServerName(name: string, kind: FileKind): bigint | null {
  const [prefix, hex = ''] = name.split('.');
  return prefix === kind && /^0*[0-7]?[0-9a-f]{1,15}$/i.test(hex) ? BigInt(`0x${hex}`) : null;
}

/** The server chooses the decompression by the last suffix alone. */
export function parseCompression(name: string): FileContent['compression'] {
  const suffix = name.split('.').at(-1)?.toLowerCase();
  return suffix === 'gz' || suffix === 'snappy' ? suffix : null;
}
