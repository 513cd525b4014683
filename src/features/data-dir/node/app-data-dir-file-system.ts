/** Opens servers' data directories for the app and the CLI, which share the same index cache. */

import { join, resolve } from 'node:path';
import { dataDirErrors } from '../contract/errors.ts';
import { parseJavaProperties } from '../../../server/config/java-properties.ts';
import { UsageError } from '../../../core/model/errors.ts';
import type { DataDirFileSystem } from '../core/ports.ts';
import { createLocalDataDirFileSystem } from './data-dir-file-system.ts';
import { readTextFile } from '../../../platform/files/text-files.ts';

/**
 * Creates the adapter that opens servers' data directories.
 *
 * @param dataDirectory The app's own data directory, in which the log indexes are cached.
 */
export const createDataDirFileSystemWithIndexCache = (dataDirectory: string): DataDirFileSystem =>
  createLocalDataDirFileSystem(join(dataDirectory, 'indexes'), readConfiguredFolders);

async function readConfiguredFolders(zooCfg: string): Promise<readonly string[]> {
  const properties = parseJavaProperties(await readTextFile(zooCfg));
  const folders = ['dataDir', 'dataLogDir']
    .map((key) => properties.get(key)?.trim() ?? '')
    .filter((folder) => folder !== '');
  if (folders.length === 0) throw new UsageError('BadDataDirectory', dataDirErrors.noDataDirSetting({ file: zooCfg }));
  return [...new Set(folders.map((folder) => resolve(folder)))];
}
