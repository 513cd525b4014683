/** Opens and inspects a data directory without the command line. */

import { existsSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Inspection } from '../../src/features/data-dir/contract.ts';
import { appDataDisk } from '../../src/features/data-dir/node/app-data-disk.ts';
import { DataDir } from '../../src/features/data-dir/core/data-dir.ts';

export const watch = { signal: new AbortController().signal };

/** @param home The folder in which indexes are stored. */
export async function openDataDir(home: string, path: string): Promise<DataDir> {
  return DataDir.open(await appDataDisk(home).open(path, watch.signal), watch.signal);
}

/**
 * Writes a zoo.cfg into a data directory, and returns the path of the file. If a subfolder `logs` exists, it becomes
 * the dataLogDir.
 */
export function writeZooCfg(dataDir: string, ...more: readonly string[]): string {
  const logs = join(dataDir, 'logs');
  const lines = [`dataDir=${dataDir}`, ...(existsSync(logs) ? [`dataLogDir=${logs}`] : []), ...more];
  const file = join(dataDir, 'zoo.cfg');
  writeFileSync(file, lines.join('\n').replaceAll('\\', '/'));
  return file;
}

/** Formats the result of an inspection in the form of DataDirCase.expected. */
export function summariseVerdict({ starts, confidence, problems, remedies }: Inspection): string {
  const words = [starts ? 'starts' : 'fails', confidence, ...problems.map(({ reason }) => reason)];
  return [...words, ...(remedies.length === 0 ? [] : ['>', ...remedies])].join(' ');
}
