/** Opens servers' data directories for the app and the CLI, which share the same index cache. */

import { existsSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { dataDirErrors } from '../contract/errors.ts';
import { parseJavaProperties } from '#server/config/java-properties.ts';
import { UsageError } from '#core/model/errors.ts';
import type { DataDirFileSystem } from '../core/ports.ts';
import { createLocalDataDirFileSystem, type ZooCfgReader } from './data-dir-file-system.ts';
import { readPropertiesFile } from '#platform/files/text-files.ts';

/**
 * Creates the adapter that opens servers' data directories.
 *
 * @param dataDirectory The app's own data directory, in which the log indexes are cached.
 */
export const createDataDirFileSystemWithIndexCache = (dataDirectory: string): DataDirFileSystem =>
  createLocalDataDirFileSystem(join(dataDirectory, 'indexes'), readZooCfg);

async function readZooCfg(zooCfg: string): ReturnType<ZooCfgReader> {
  const properties = parseJavaProperties(await readPropertiesFile(zooCfg));
  const folders = ['dataDir', 'dataLogDir']
    .map((key) => properties.get(key)?.trim() ?? '')
    .filter((folder) => folder !== '');
  if (folders.length === 0) throw new UsageError('BadDataDirectory', dataDirErrors.noDataDirSetting({ file: zooCfg }));
  const myid = resolve(properties.get('dataDir')?.trim() ?? '', 'myid');
  const isMyidMissing = properties.has('dataDir') && !existsSync(myid) && (await isEnsembleMember(properties));
  return {
    configured: [...new Set(folders.map((folder) => resolve(folder)))],
    missingMyid: isMyidMissing ? myid : undefined,
  };
}

/** Follows QuorumPeerConfig.isDistributed. A dynamic configuration file that cannot be read counts as empty. */
async function isEnsembleMember(properties: ReadonlyMap<string, string>): Promise<boolean> {
  const dynamicFile = properties.get('dynamicConfigFile')?.trim();
  const dynamic = dynamicFile === undefined ? '' : await readPropertiesFile(dynamicFile).catch(() => '');
  const voters = [...new Map([...properties, ...parseJavaProperties(dynamic)])].filter(
    ([key, value]) => key.startsWith('server.') && !/:observer\s*(?:;|$)/i.test(value),
  );
  return voters.length > (properties.get('standaloneEnabled')?.trim().toLowerCase() === 'false' ? 0 : 1);
}
