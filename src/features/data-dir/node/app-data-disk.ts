/** Servers' files as the app and the command line open them: both use the same indexes. */

import { join, resolve } from 'node:path';
import { parseProperties } from '../../../server/config/properties.ts';
import { UsageError } from '../../../core/model/errors.ts';
import type { DataDisk } from '../core/ports.ts';
import { nodeDataDisk } from './data-disk.ts';
import { readTextFile } from '../../../platform/files/text-files.ts';

/** @param dataDirectory the app's own */
export const appDataDisk = (dataDirectory: string): DataDisk => nodeDataDisk(join(dataDirectory, 'indexes'), foldersOf);

async function foldersOf(zooCfg: string): Promise<readonly string[]> {
  const keys = parseProperties(await readTextFile(zooCfg));
  const folders = ['dataDir', 'dataLogDir'].map((key) => keys.get(key)?.trim() ?? '').filter((folder) => folder !== '');
  if (folders.length === 0) throw new UsageError('BadDataDirectory', `${zooCfg} names no dataDir`);
  return [...new Set(folders.map((folder) => resolve(folder)))];
}
