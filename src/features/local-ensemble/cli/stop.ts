/** `zooscope ensemble --stop`: ends the launcher of a directory, and with it every server; then those started by hand. */

import { existsSync } from 'node:fs';
import { realpath } from 'node:fs/promises';
import { UsageError } from '../../../core/model/errors.ts';
import { askHolderToStop } from '../../../platform/files/instance-lock.ts';
import { openEnsembleDirectory } from '../node/directory.ts';
import type { ServerPlace } from '../node/layout.ts';
import { findRunning } from '../node/running-record.ts';
import { EXIT_USAGE } from '../../../app/node/exit-codes.ts';
import { readConfigFacts } from '../node/read-config.ts';
import { serversThatRun } from './by-hand.ts';

const EXIT_OK = 0;
const EXIT_FAILED = 1;

/**
 * Waits until the servers have ended.
 *
 * @returns 0 also when nothing ran, as it is called to make sure of that; 1 when something does not end on request; 2
 *   when there is no such directory
 */
export async function stopEnsemble(directory: string, stderr: (line: string) => void): Promise<number> {
  const tell = (line: string): void => stderr(`zooscope: ${line}\n`);
  if (!existsSync(directory)) {
    tell(`there is no ensemble in ${directory}: name its directory with --dir`);
    return EXIT_USAGE;
  }
  const launcher = await askHolderToStop(directory);
  if (launcher === 'deaf') {
    tell(`${directory} is held by a launcher that does not end on request: end its process`);
    return EXIT_FAILED;
  }
  let ended = launcher === 'stopped' ? 1 : 0;
  const places = await placesIn(directory);
  for (const { id, configFile, dataDir } of places) {
    if ((await findRunning(configFile)) !== null) {
      tell(`server ${id} is run by the app: stop it there`);
      return EXIT_FAILED;
    }
    if (existsSync(dataDir) && (await askHolderToStop(dataDir)) === 'stopped') ended++;
  }
  const left = await serversThatRun(places);
  for (const { id, clientPort } of left)
    tell(
      `server ${id} on port ${clientPort} was started by another program and does not end on request: end its process`,
    );
  if (left.length > 0) return EXIT_FAILED;
  if (ended === 0) tell(`nothing runs in ${directory}`);
  return EXIT_OK;
}

/** None where there is no ensemble, or one that cannot be read: then nothing of it runs by these files. */
async function placesIn(directory: string): Promise<readonly ServerPlace[]> {
  try {
    const opened = await openEnsembleDirectory({
      directory: await realpath(directory),
      servers: null,
      observers: null,
      clientPort: null,
      readConfig: readConfigFacts,
    });
    return opened.fresh ? [] : opened.places;
  } catch (error) {
    if (error instanceof UsageError) return [];
    throw error;
  }
}
