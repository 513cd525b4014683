/**
 * Implements `zooscope ensemble --stop`. It first stops the `zooscope ensemble` process that uses the directory,
 * together with its servers. It then stops any servers that were started manually.
 */

import { existsSync } from 'node:fs';
import { realpath } from 'node:fs/promises';
import { UsageError } from '#core/model/errors.ts';
import { askLockHolderToStop } from '#platform/files/instance-lock.ts';
import { openEnsembleDirectory } from '../node/directory.ts';
import type { LocalServerLayout } from '../node/layout.ts';
import { findRunningServer } from '#platform/server/process-record.ts';
import { EXIT_USAGE } from '#app/shared/node/exit-codes.ts';
import { readLocalServerConfig } from '../node/read-config.ts';
import { findRunningServers } from './unmanaged-servers.ts';
import type { EnsembleLauncherOptions } from './run-ensemble.ts';

const EXIT_OK = 0;
const EXIT_FAILED = 1;

/**
 * Stops the ensemble and waits until its servers have released their directories.
 *
 * @returns 0 if no server is running afterwards, even if none was running before. 1 if a process did not stop. 2 if the
 *   directory does not exist.
 */
export async function stopLocalEnsemble(
  directory: string,
  { stderr, reportError }: Pick<EnsembleLauncherOptions, 'stderr' | 'reportError'>,
): Promise<number> {
  if (!existsSync(directory)) {
    reportError({ message: `no ensemble found in ${directory}. Specify the ensemble's directory with --dir` });
    return EXIT_USAGE;
  }
  const launcher = await askLockHolderToStop(directory);
  if (launcher === 'deaf') {
    reportError({
      message: `the "zooscope ensemble" process that uses ${directory} did not respond to the stop request. Terminate it manually`,
    });
    return EXIT_FAILED;
  }
  let stoppedCount = launcher === 'stopped' ? 1 : 0;
  const servers = await readServers(directory);
  for (const { id, configFile, dataDir } of servers) {
    if ((await findRunningServer(configFile)) !== null) {
      reportError({ message: `server ${id} is managed by the app. Stop it in the app` });
      return EXIT_FAILED;
    }
    if (existsSync(dataDir) && (await askLockHolderToStop(dataDir)) === 'stopped') stoppedCount++;
  }
  const stillRunning = await findRunningServers(servers);
  for (const { id, clientPort } of stillRunning)
    reportError({
      message: `server ${id} on port ${clientPort} was started by another program and cannot be stopped by this command. Terminate its process manually`,
    });
  if (stillRunning.length > 0) return EXIT_FAILED;
  if (stoppedCount === 0) stderr(`zooscope: no servers are running in ${directory}\n`);
  return EXIT_OK;
}

/**
 * Returns the servers that are configured in the directory. Returns an empty list if the directory contains no valid
 * ensemble, because no server can be running there.
 */
async function readServers(directory: string): Promise<readonly LocalServerLayout[]> {
  try {
    const opened = await openEnsembleDirectory({
      directory: await realpath(directory),
      servers: null,
      observers: null,
      clientPort: null,
      readConfig: readLocalServerConfig,
    });
    return opened.fresh ? [] : opened.layouts;
  } catch (error) {
    if (error instanceof UsageError) return [];
    throw error;
  }
}
