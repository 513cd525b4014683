import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { registerNodeFeature } from '../../../app/node/features.ts';
import { createLocalEnsembleFeature } from '../service/register.ts';
import { guardOf } from './guard-command.ts';
import { localServers } from './local-servers.ts';
import { startSampleClients } from './sample-clients.ts';

registerNodeFeature(({ files, dataDirectory, logger, serverEnv }) => {
  // With that variable Node reads all its certificates before anything else, and these processes call nobody who has one.
  const localEnv = { ...serverEnv, NODE_EXTRA_CA_CERTS: '' };
  return createLocalEnsembleFeature({
    localServers: localServers({
      directory: join(dataDirectory, 'servers'),
      command: process.execPath,
      entry: files.serverEntry,
      env: localEnv,
      guard: guardOf(files.cliEntry, localEnv),
      guardDirectory: dataDirectory,
      onGuardLost: () =>
        logger.log(
          'warn',
          'the process that ends the local servers when this one is killed could not be started: then they would go on',
        ),
    }),
    startSampleClients: (connectString) => startSampleClients(files.cliEntry, localEnv, connectString),
    readResource: (name) => readFile(join(files.resources, name), 'utf8'),
  });
});
