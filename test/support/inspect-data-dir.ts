/** Opens and inspects a data directory without the command line. */

import { existsSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { DataDirInspection } from '../../src/features/data-dir/contract.ts';
import { createDataDirFileSystemWithIndexCache } from '../../src/features/data-dir/node/app-data-dir-file-system.ts';
import { DataDir } from '../../src/features/data-dir/core/data-dir.ts';

export const NEVER_CANCELLED_OPTIONS = { signal: new AbortController().signal };

/**
 * Opens a data directory for reading.
 *
 * @param home The folder in which indexes are stored.
 */
export async function openTestDataDir(home: string, path: string): Promise<DataDir> {
  return DataDir.open(
    await createDataDirFileSystemWithIndexCache(home).open(path, NEVER_CANCELLED_OPTIONS.signal),
    NEVER_CANCELLED_OPTIONS.signal,
  );
}

/**
 * Writes a zoo.cfg into a data directory, and returns the path of the file. If a subfolder `logs` exists, it becomes
 * the dataLogDir.
 */
export function writeZooCfg(dataDir: string, ...extraLines: readonly string[]): string {
  const logs = join(dataDir, 'logs');
  const lines = [`dataDir=${dataDir}`, ...(existsSync(logs) ? [`dataLogDir=${logs}`] : []), ...extraLines];
  const file = join(dataDir, 'zoo.cfg');
  writeFileSync(file, lines.join('\n').replaceAll('\\', '/'));
  return file;
}

/**
 * Formats an inspection as one line: whether a server starts, the confidence, the problems, and after `>` the remedies.
 * An example is `fails confirmed gap > resync`.
 */
export function summarizeDataDirInspection({ starts, confidence, problems, remedies }: DataDirInspection): string {
  const words = [starts ? 'starts' : 'fails', confidence, ...problems.map(({ reason }) => reason)];
  return [...words, ...(remedies.length === 0 ? [] : ['>', ...remedies])].join(' ');
}
