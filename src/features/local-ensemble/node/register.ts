import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import type { BackendFeatureFactory } from '#app/backend/node/features.ts';
import { createLocalEnsembleFeature } from '../service/register.ts';
import { createSeedLoader } from './app-seeds.ts';
import { createGuardProcessCommand } from './guard-command.ts';
import { createLocalServerManager } from './local-servers.ts';
import { startSampleClients } from './sample-clients.ts';

export const createBackend: BackendFeatureFactory = ({ files, dataDirectory, logger, serverEnv }) => {
  // If NODE_EXTRA_CA_CERTS is set, Node loads all CA certificates at startup. These child processes do not need them.
  const localEnv = { ...serverEnv, NODE_EXTRA_CA_CERTS: '' };
  return createLocalEnsembleFeature({
    localServers: createLocalServerManager({
      directory: join(dataDirectory, 'servers'),
      command: process.execPath,
      entry: files.serverEntry,
      env: localEnv,
      guard: createGuardProcessCommand(files.cliEntry, localEnv),
      guardDirectory: dataDirectory,
      dataDirectory,
      onGuardLost: () =>
        logger.log(
          'warn',
          'cannot start the cleanup process. If Zooscope is killed, the local servers may keep running',
        ),
    }),
    prepareSeed: createSeedLoader(files.cliEntry),
    startSampleClients: (connectString, dir) => startSampleClients(connectString, dir, logger),
    readResource: (name) => readFile(join(files.resources, name), 'utf8'),
  });
};
