/**
 * Finds out whether the program on a loopback port is a server that runs on the data of a local ensemble. Once such a
 * server has stopped, anything may listen on its port, including a port forward to production.
 */

import { readdir, realpath } from 'node:fs/promises';
import { isAbsolute, join } from 'node:path';
import { sendFourLetterCommand } from '../../core/client/four-letter.ts';
import type { ServerAddress, Transport } from '../../core/client/transport.ts';
import { isInstanceLockHeld } from '../files/instance-lock.ts';
import { processExists } from '../processes/process-info.ts';
import { nodeJsClock } from '../runtime/node-clock.ts';
import { findRunningServer, readServerProcessRecord } from './process-record.ts';

/** `unknown` is a server that does not report its data directory, because it has no quorum or forbids `conf`. */
export type LocalPortOwner = 'ensemble' | 'other' | 'unknown';

const CONF_TIMEOUT_MS = 2_000;
const UNINFORMATIVE_REPLY = /not currently serving requests|not in the whitelist/;

/** Every poll of an ensemble opens several connections, so the folder that last owned a port is checked first. */
const lastFolders = new Map<string, string>();

/** @param directory The directory of the ensemble. */
export async function identifyLocalPortOwner(
  directory: string,
  server: ServerAddress,
  transport: Transport,
): Promise<LocalPortOwner> {
  const key = `${server.port} ${directory}`;
  const last = lastFolders.get(key);
  const isStillRecorded = last !== undefined && (await findRecordedFolder([last], server.port)) !== null;
  if (isStillRecorded && (await isEmbeddedServerRunning(last))) return 'ensemble';
  lastFolders.delete(key);

  const folders = await listServerFolders(directory);
  const recorded = await findRecordedFolder(folders, server.port);
  if (recorded !== null && (await isEmbeddedServerRunning(recorded))) {
    lastFolders.set(key, recorded);
    return 'ensemble';
  }

  const options = { timeoutMs: CONF_TIMEOUT_MS };
  const reply = await sendFourLetterCommand(transport, nodeJsClock, server, 'conf', options).catch(() => null);
  if (reply !== null && (await namesDataDirectory(reply, folders))) return 'ensemble';

  // This comes last, because only Linux can verify a process without starting another.
  const running = recorded === null ? null : await findRunningServer(join(recorded, 'zoo.cfg'));
  if (running !== null && running.unverified !== true) return 'ensemble';

  return reply === null || UNINFORMATIVE_REPLY.test(reply) ? 'unknown' : 'other';
}

/** With the flat layout, the ensemble's directory is the folder of its only server. */
async function listServerFolders(directory: string): Promise<string[]> {
  const names = await readdir(directory).catch(() => []);
  return [directory, ...names.filter((name) => name.startsWith('server-')).map((name) => join(directory, name))];
}

/** Returns the folder of the server that the app has started on this port, if its process ID is still in use. */
async function findRecordedFolder(folders: readonly string[], port: number): Promise<string | null> {
  for (const folder of folders) {
    const record = await readServerProcessRecord(join(folder, 'zoo.cfg'));
    if (record?.clientPort === port && processExists(record.pid)) return folder;
  }
  return null;
}

/** An embedded server locks the real path of its data directory, also while it is paused or has no quorum. */
const isEmbeddedServerRunning = (folder: string): Promise<boolean> =>
  realpath(join(folder, 'data'))
    .then(isInstanceLockHeld)
    .catch(() => false);

async function namesDataDirectory(confReply: string, folders: readonly string[]): Promise<boolean> {
  const reported = /^dataDir=(.+)$/m.exec(confReply)?.[1];
  if (reported === undefined || !isAbsolute(reported)) return false;

  const paths = [reported, ...folders.map((folder) => join(folder, 'data', 'version-2'))];
  const [actual = null, ...own] = await Promise.all(paths.map((path) => realpath(path).catch(() => null)));
  return actual !== null && own.includes(actual);
}
