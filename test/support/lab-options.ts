/** Default options for creating a local ensemble in tests, and the launcher of its server processes. */

import { join } from 'node:path';
import type { LabOptions } from '../../src/features/local-ensemble/contract.ts';
import { appFiles } from '../../src/app/node/app-files.ts';
import { guardOf } from '../../src/features/local-ensemble/node/guard-command.ts';
import { localServers } from '../../src/features/local-ensemble/node/local-servers.ts';
import type { LocalServers } from '../../src/features/local-ensemble/service/ports.ts';
import { embeddedEntry } from './embedded.ts';

/**
 * By default, describes one standalone embedded server on any port, which has no sample tree and stops with the app.
 */
export function labOptions(options: Partial<LabOptions> = {}): LabOptions {
  return {
    name: null,
    servers: 1,
    observers: 0,
    clientPort: null,
    engine: 'embedded',
    zookeeper: null,
    stays: false,
    sampleTree: false,
    ...options,
  };
}

/**
 * Returns a launcher of local servers that runs the built app. Requires a build.
 *
 * @param directory The directory that holds all files of the servers.
 */
export function builtLocalServers(directory: string): LocalServers {
  const files = appFiles(import.meta.dirname);
  const guard = guardOf(files.cliEntry);
  return localServers({
    directory: join(directory, 'servers'),
    command: process.execPath,
    entry: embeddedEntry(),
    guard,
    guardDirectory: directory,
  });
}
