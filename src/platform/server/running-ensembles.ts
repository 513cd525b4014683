/**
 * Keeps a record of each started local ensemble in the data folder, so that a process that has only its address can
 * reach the sockets of its servers. A record may be stale, and so proves nothing by itself.
 */

import { createHash } from 'node:crypto';
import { existsSync } from 'node:fs';
import { readdir, readFile, realpath, rm } from 'node:fs/promises';
import { join } from 'node:path';
import {
  encodeSocketMessage,
  SESSION_SOCKET_VERSION,
  type RunningEnsemble,
  type RunningServer,
  type SessionSockets,
} from '../../core/model/session-socket.ts';
import {
  findPrivateTempDirectory,
  isInstanceLockHeld,
  openPrivateTempDirectory,
  sendToLockHolder,
} from '../files/instance-lock.ts';
import { replaceFileAtomically } from '../files/replace-file.ts';
import { readSavedRecording, stampSavedRecording } from './recording-files.ts';

const FOLDER_NAME = 'running-ensembles';
const RECORD_VERSION = 1;
/** A paused server accepts a connection, but never replies. */
const REPLY_TIMEOUT_MS = 2_000;
const ANNOUNCEMENT_TIMEOUT_MS = 500;

/** The servers of an ensemble start concurrently and write the same record, so the writes are made one after another. */
let pendingWrites: Promise<unknown> = Promise.resolve();

/**
 * Writes an ensemble's record, to the user's temporary folder if the data folder is not writable. A failure is ignored,
 * because the ensemble works without its record.
 *
 * @returns A function that removes the record.
 */
export async function publishRunningEnsemble(
  dataDirectory: string,
  { directory, servers }: RunningEnsemble,
): Promise<() => Promise<void>> {
  const name = `${createHash('sha256').update(directory).digest('hex').slice(0, 16)}.json`;
  const members = servers.map(({ id, clientPort, dataDir }) => ({ id, clientPort, dataDir }));
  const write = async (parent: string): Promise<string> => {
    const file = join(parent, FOLDER_NAME, name);
    await replaceFileAtomically(file, `${JSON.stringify({ version: RECORD_VERSION, directory, servers: members })}\n`);
    for (const stale of await readRecords(parent)) if (!existsSync(stale.ensemble.directory)) await remove(stale.file);
    return file;
  };

  const written = pendingWrites
    .then(() => write(dataDirectory))
    .catch(async () => write(await openPrivateTempDirectory()))
    .catch(() => null);
  pendingWrites = written;
  const file = await written;
  return async () => (file === null ? undefined : remove(file));
}

const remove = (file: string): Promise<void> => rm(file, { force: true }).catch(() => undefined);

export function createSessionSockets(dataDirectory: string): SessionSockets {
  return {
    async listEnsembles() {
      const parents = [dataDirectory, await findPrivateTempDirectory()].filter((parent) => parent !== null);
      return (await Promise.all(parents.map(readRecords))).flat().map(({ ensemble }) => ensemble);
    },
    async send({ dataDir }, request) {
      // A server locks the real path of its directory.
      const reply = await realpath(dataDir)
        .then((directory) => sendToLockHolder(directory, request, REPLY_TIMEOUT_MS))
        .catch(() => null);
      return reply === '' ? null : reply;
    },
    isRunning: ({ dataDir }) =>
      realpath(dataDir)
        .then(isInstanceLockHeld)
        .catch(() => false),
    stampSaved: ({ dataDir }) => stampSavedRecording(dataDir),
    readSaved: ({ dataDir }) => readSavedRecording(dataDir),
  };
}

/** Lets a server save its last events before it is killed or paused. One that does not record ignores this. */
export async function announceSignal(dataDir: string): Promise<void> {
  const request = encodeSocketMessage({ version: SESSION_SOCKET_VERSION, call: 'prepareForSignal', params: {} });
  await realpath(dataDir)
    .then((directory) => sendToLockHolder(directory, request, ANNOUNCEMENT_TIMEOUT_MS))
    .catch(() => null);
}

/** Skips the files that are unreadable or have another version. */
async function readRecords(parent: string): Promise<{ file: string; ensemble: RunningEnsemble }[]> {
  const folder = join(parent, FOLDER_NAME);
  const records = [];
  for (const name of await readdir(folder).catch(() => [])) {
    const file = join(folder, name);
    const ensemble = name.endsWith('.json') ? await readRecord(file).catch(() => null) : null;
    if (ensemble !== null) records.push({ file, ensemble });
  }
  return records;
}

async function readRecord(file: string): Promise<RunningEnsemble | null> {
  const { version, directory, servers } = JSON.parse(await readFile(file, 'utf8')) as Record<string, unknown>;
  const isValid = version === RECORD_VERSION && typeof directory === 'string' && Array.isArray(servers);
  return isValid && servers.every(isServer) ? { directory, servers } : null;
}

function isServer(value: unknown): value is RunningServer {
  const { id, clientPort, dataDir } = value as Partial<RunningServer>;
  return typeof id === 'number' && typeof clientPort === 'number' && typeof dataDir === 'string';
}
