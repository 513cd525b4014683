/** Chooses the compression of an export from its file name. */

import type { ExportCompression } from './ports.ts';

/** Returns the compression that the file's extension implies, in any letter case. */
export function inferExportCompression(file: string): ExportCompression {
  if (/\.gz$/i.test(file)) return 'gzip';
  return /\.zst$/i.test(file) ? 'zstd' : 'none';
}
