/**
 * Creates or reads the directory of a local ensemble. Files that hold data are never overwritten, and a directory that
 * does not contain an ensemble is left unchanged.
 */

import { existsSync } from 'node:fs';
import { readdir, rm, writeFile } from 'node:fs/promises';
import { isAbsolute, join, resolve } from 'node:path';
import { joinMessages, prefixMessage, type MessageText } from '#core/base/keyed-message.ts';
import { UsageError } from '#core/model/errors.ts';
import { makeDirectoryRecursive } from '#platform/files/make-directory.ts';
import { replaceFileAtomically } from '#platform/files/replace-file.ts';
import { readPropertiesFile, readTextFile, updatePropertiesFile } from '#platform/files/text-files.ts';
import { localEnsembleErrors } from '../core/messages.ts';
import {
  parseServerDirectoryId,
  getLocalServerPaths,
  escapePathForJavaProperties,
  formatEnsembleSize,
  formatLocalZooCfg,
  replaceMemberClientPort,
  type EnsembleSize,
  type QuorumAndElectionPorts,
  type LocalServerLayout,
} from './layout.ts';
import { findFreePorts, findConsecutiveFreePorts } from './ports.ts';

/** The settings read from a zoo.cfg and its dynamic configuration file. */
export interface ParsedZooCfg {
  readonly dataDir: string;
  /** Null if `clientPort` is not set. The server's own `server.N` line may then specify the port. */
  readonly clientPort: number | null;
  /** The members by server id. Empty for a standalone server. */
  readonly members: ReadonlyMap<number, EnsembleMemberConfig>;
}

export interface EnsembleMemberConfig extends QuorumAndElectionPorts {
  readonly observer: boolean;
  readonly clientPort: number | null;
}

export interface OpenEnsembleDirectoryOptions {
  /** The absolute path of the ensemble's directory. */
  readonly directory: string;
  /**
   * The number of voting servers. If this is null, an existing directory keeps its number, and a new directory gets the
   * default. Null has the same meaning for `observers`.
   */
  readonly servers: number | null;
  readonly observers: number | null;
  /**
   * The client port of the first server. 0 selects free ports. Null means the port in the existing configuration, or
   * the default.
   */
  readonly clientPort: number | null;
  /**
   * Reads a zoo.cfg.
   *
   * @throws UsageError if the file is invalid.
   */
  readonly readConfig: (file: string) => Promise<ParsedZooCfg>;
}

export interface OpenedEnsembleDirectory {
  readonly shape: EnsembleSize;
  /** The servers, sorted by id. */
  readonly layouts: readonly LocalServerLayout[];
  /** True if the directory did not contain an ensemble before. */
  readonly fresh: boolean;
  /**
   * Writes the files that are missing or need to change.
   *
   * @throws The file system's error if a write fails.
   */
  write(): Promise<void>;
}

const DEFAULT_SIZE: EnsembleSize = { servers: 3, observers: 0 };
const DEFAULT_CLIENT_PORT = 2181;
const CLIENT_PORT_LINE = /^[ \t\f]*clientPort[ \t\f]*[=: \t\f].*$/m;
/** Matches the file names that are ignored when deciding whether a directory has unrelated content. */
const IGNORED_NAME_PATTERN = /^\.|^(instance\.sock|launcher\.log|lost\+found)$/;
/** The entries that a server's directory can have before the server has ever run. */
const FILES_BEFORE_FIRST_START = /^(zoo\.cfg|data|server\.log(\.\d+)?)$/;

/**
 * Opens an ensemble directory, and creates the directory if it is missing. Nothing else is written until `write` is
 * called.
 *
 * @throws UsageError with code EnsembleDirectory if the content is not a matching ensemble.
 * @throws The file system's error if a file cannot be read or written.
 */
export async function openEnsembleDirectory(options: OpenEnsembleDirectoryOptions): Promise<OpenedEnsembleDirectory> {
  const { directory } = options;
  await makeDirectoryRecursive(directory, 0o700);
  const names = (await readdir(directory)).filter((name) => !IGNORED_NAME_PATTERN.test(name));
  const others = names.filter((name) => parseServerDirectoryId(name) === null);
  const ids = names
    .map(parseServerDirectoryId)
    .filter((id) => id !== null)
    .sort((a, b) => a - b);
  if (ids.length === 0) {
    if (others.length > 0)
      throw createDirectoryError(
        joinMessages('sentence', [
          localEnsembleErrors.notAnEnsemble({ dir: directory, names: others.slice(0, 3).join(', ') }),
          ...formatSingleServerHint(directory, others),
        ]),
      );
    return planNewEnsemble(options);
  }
  if (await wasCreationInterrupted(directory, ids)) return planNewEnsemble(options, ids);
  return openExistingEnsemble(options, ids);
}

/** Returns a hint to use `zooscope server` if the directory holds the configuration or the data of a single server. */
function formatSingleServerHint(directory: string, names: readonly string[]): MessageText[] {
  const file = [...names, join('conf', 'zoo.cfg')].find(
    (name) => name.endsWith('.cfg') && existsSync(join(directory, name)),
  );
  const path = join(directory, file ?? '');
  if (file !== undefined)
    return [localEnsembleErrors.runConfigHint({ file: /[\s&()]/.test(path) ? `"${path}"` : path })];
  return names.includes('version-2')
    ? [localEnsembleErrors.serveDataHint({ dir: escapePathForJavaProperties(directory) })]
    : [];
}

function createDirectoryError(message: MessageText): UsageError {
  return new UsageError('EnsembleDirectory', message);
}

/**
 * Returns whether the creation of the ensemble was interrupted. That is the case if a server's zoo.cfg is missing and
 * no server has written any data.
 */
async function wasCreationInterrupted(directory: string, ids: readonly number[]): Promise<boolean> {
  let isComplete = true;
  for (const id of ids) {
    const { directory: own, dataDir } = getLocalServerPaths(directory, id);
    const names = await readdir(own);
    isComplete &&= names.includes('zoo.cfg');
    const inData = names.includes('data') ? await readdir(dataDir) : [];
    if (
      names.some((name) => !FILES_BEFORE_FIRST_START.test(name) && !name.startsWith('zoo.cfg.new-')) ||
      inData.some((name) => name !== 'myid')
    )
      return false;
  }
  return !isComplete || !ids.includes(1);
}

/**
 * @param leftovers The ids of the servers whose directories remain from an interrupted attempt to create the ensemble.
 *   These directories are deleted.
 */
async function planNewEnsemble(
  { directory, servers, observers, clientPort }: OpenEnsembleDirectoryOptions,
  leftovers: readonly number[] = [],
): Promise<OpenedEnsembleDirectory> {
  const size = { servers: servers ?? DEFAULT_SIZE.servers, observers: observers ?? DEFAULT_SIZE.observers };
  const count = size.servers + size.observers;
  const first = await resolveFirstClientPort(clientPort ?? DEFAULT_CLIENT_PORT, count);
  const clientPorts = new Set(Array.from({ length: count }, (_, index) => first + index));
  const peerPorts = count === 1 ? [] : await findFreePorts(2 * count, clientPorts);
  const serverLayouts = [...clientPorts].map((port, index): LocalServerLayout => {
    const [quorumPort, electionPort] = peerPorts.slice(2 * index);
    const peers = quorumPort === undefined || electionPort === undefined ? null : { quorumPort, electionPort };
    return {
      id: index + 1,
      observer: index >= size.servers,
      ...getLocalServerPaths(directory, index + 1),
      clientPort: port,
      peers,
    };
  });
  const write = async (): Promise<void> => {
    for (const id of leftovers) await rm(getLocalServerPaths(directory, id).directory, { recursive: true });
    await writeServerFiles(serverLayouts);
  };
  return { shape: size, layouts: serverLayouts, fresh: true, write };
}

async function writeServerFiles(serverLayouts: readonly LocalServerLayout[]): Promise<void> {
  // Write the first server's zoo.cfg last. If that file is missing later, the creation of the ensemble did not finish.
  for (const server of [...serverLayouts].reverse()) {
    await makeDirectoryRecursive(server.dataDir, 0o700);
    if (server.peers !== null) await writeFile(join(server.dataDir, 'myid'), `${server.id}\n`);
    await replaceFileAtomically(server.configFile, formatLocalZooCfg(server, serverLayouts));
  }
}

async function resolveFirstClientPort(
  requested: number,
  count: number,
  peerPorts: readonly number[] = [],
): Promise<number> {
  if (requested === 0) return findConsecutiveFreePorts(count, new Set(peerPorts));
  if (requested + count - 1 > 65_535)
    throw new UsageError(
      'BadOptions',
      localEnsembleErrors.portsTooHigh({ first: requested, last: requested + count - 1 }),
    );
  return requested;
}

async function openExistingEnsemble(
  options: OpenEnsembleDirectoryOptions,
  ids: readonly number[],
): Promise<OpenedEnsembleDirectory> {
  const { directory, servers, observers, clientPort } = options;
  const serverLayouts: LocalServerLayout[] = [];
  for (const id of ids) serverLayouts.push(await readServerLayout(options, id, ids));

  const size = {
    servers: serverLayouts.filter(({ observer }) => !observer).length,
    observers: serverLayouts.filter(({ observer }) => observer).length,
  };
  const requested = { servers: servers ?? size.servers, observers: observers ?? size.observers };
  if (requested.servers !== size.servers || requested.observers !== size.observers) {
    throw createDirectoryError(
      `${directory} contains an ensemble of ${formatEnsembleSize(size)}, but you requested ${formatEnsembleSize(requested)}. Choose another directory`,
    );
  }
  if (clientPort === null)
    return { shape: size, layouts: serverLayouts, fresh: false, write: () => syncMemberClientPorts(serverLayouts) };

  // The servers are stopped, so their quorum and election ports appear to be free.
  const peerPorts = serverLayouts.flatMap(({ peers }) =>
    peers === null ? [] : [peers.quorumPort, peers.electionPort],
  );
  const first = await resolveFirstClientPort(clientPort, serverLayouts.length, peerPorts);
  const moved = serverLayouts.map((server, index) => ({ ...server, clientPort: first + index }));
  const changed = moved.filter((server, index) => server.clientPort !== serverLayouts[index]?.clientPort);
  for (const { configFile, id } of changed) {
    if (await hasClientPortLine(configFile)) continue;
    throw createDirectoryError(
      `${configFile}: cannot change the client port, because it is set in the server.${id} line of every member. Omit --client-port`,
    );
  }

  const write = async (): Promise<void> => {
    for (const server of changed) await writeClientPort(server);
    await syncMemberClientPorts(moved);
  };
  return { shape: size, layouts: moved, fresh: false, write };
}

async function readServerLayout(
  { directory, readConfig }: OpenEnsembleDirectoryOptions,
  id: number,
  ids: readonly number[],
): Promise<LocalServerLayout> {
  const paths = getLocalServerPaths(directory, id);
  const { dataDir, clientPort, members } = await readConfig(paths.configFile);
  const createConfigError = (problem: MessageText): UsageError =>
    createDirectoryError(prefixMessage(paths.configFile, problem));
  // Reject a relative dataDir, because its meaning would depend on the server's working directory.
  if (!isAbsolute(dataDir) || resolve(dataDir) !== paths.dataDir) {
    throw createConfigError(localEnsembleErrors.wrongDataDir({ actual: dataDir, expected: paths.dataDir }));
  }
  const memberIds = [...members.keys()].sort((a, b) => a - b);
  const isStandalone = ids.length === 1 && memberIds.length === 0;
  if (!isStandalone && memberIds.join() !== ids.join()) {
    // When `reconfig` removes a server from the ensemble, that server's directory remains. List such directories in the
    // error message.
    const removedServers = ids.filter((one) => !members.has(one)).map((one) => `server-${one}`);
    const advice =
      memberIds.length > 0 && memberIds.every((one) => ids.includes(one))
        ? [localEnsembleErrors.removedMembersHint({ names: removedServers.join(', ') })]
        : [];
    const mismatch = localEnsembleErrors.memberMismatch({
      configured: memberIds.join(', ') || 'none',
      dir: directory,
      found: ids.join(', '),
    });
    throw createConfigError(joinMessages('sentence', [mismatch, ...advice]));
  }
  const own = members.get(id);
  const port = clientPort ?? own?.clientPort ?? 0;
  if (port === 0) throw createConfigError(localEnsembleErrors.settingMissing({ key: 'clientPort' }));
  return { id, ...paths, clientPort: port, observer: own?.observer ?? false, peers: own ?? null };
}

/**
 * Checks that the myid file of each server holds the expected id. If two servers had the same id, each would keep
 * replacing the other in the ensemble.
 *
 * @throws UsageError with code EnsembleDirectory for the first myid file that is wrong or missing.
 */
export async function checkMyidFiles(serverLayouts: readonly LocalServerLayout[]): Promise<void> {
  for (const { id, dataDir, peers } of serverLayouts) {
    if (peers === null) continue;
    const file = join(dataDir, 'myid');
    const text = await readTextFile(file).catch((error: unknown) => {
      if (error instanceof Error && 'code' in error && error.code === 'ENOENT')
        throw createDirectoryError(`${file} does not exist. Create it with the server ID ${id} as its content`);
      throw error;
    });
    const found = text.trim();
    if (!/^\d+$/.test(found) || Number(found) !== id)
      throw createDirectoryError(
        `${file} contains ${JSON.stringify(found)}, but must contain the server ID ${id}. Correct the file`,
      );
  }
}

/** Whether zoo.cfg itself sets the client port. With `reconfig`, a server moves it to its dynamic configuration. */
export const hasClientPortLine = async (configFile: string): Promise<boolean> =>
  CLIENT_PORT_LINE.test(await readPropertiesFile(configFile));

type ServerPortConfig = Pick<LocalServerLayout, 'id' | 'configFile' | 'clientPort'>;

export const writeClientPort = ({ configFile, clientPort }: ServerPortConfig): Promise<void> =>
  updatePropertiesFile(configFile, (text) => text.replace(CLIENT_PORT_LINE, `clientPort=${clientPort}`));

/** Copies each server's `clientPort` to its `server.N` line in every zoo.cfg. A server does not start if they differ. */
export async function syncMemberClientPorts(servers: readonly ServerPortConfig[]): Promise<void> {
  for (const { configFile } of servers)
    await updatePropertiesFile(configFile, (text) =>
      servers.reduce((changed, { id, clientPort }) => replaceMemberClientPort(changed, id, clientPort), text),
    );
}
