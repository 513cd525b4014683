/**
 * Reads the configuration of each server in the directory of a local ensemble, and checks whether the servers' ports
 * are free. Each server has its own subdirectory. The exception is a directory with the flat layout,
 * which directly contains the files of a single server.
 */

import { existsSync } from 'node:fs';
import { stat } from 'node:fs/promises';
import { join } from 'node:path';
import { prefixMessage, getErrorText, type MessageText } from '#core/base/keyed-message.ts';
import type { LocalServerConfigAndLog } from '../contract.ts';
import { createFailureReason } from '#app/shared/contract/reasons.ts';
import { UsageError, type TranslatableMessage } from '#core/model/errors.ts';
import { localEnsembleErrors } from '../core/messages.ts';
import { hasClientPortLine, openEnsembleDirectory, syncMemberClientPorts, writeClientPort } from './directory.ts';
import type { QuorumAndElectionPorts } from './layout.ts';
import { isPortFree, describePortProblem } from './ports.ts';
import { findFreeLoopbackPort, readLogTail } from '#platform/processes/server-process.ts';
import { readPropertiesFile } from '#platform/files/text-files.ts';
import { readLocalServerConfig } from './read-config.ts';

const PORT_LINE = /^\s*clientPort\s*[=:]\s*(\d+)\s*$/m;
const MAX_LOG_BYTES = 128 * 1024;

export interface ConfiguredLocalServer {
  readonly id: number;
  readonly observer: boolean;
  readonly directory: string;
  readonly configFile: string;
  readonly dataDir: string;
  readonly logFile: string;
  readonly clientPort: number;
  /** The quorum and election ports, or null for a standalone server. */
  readonly peers: QuorumAndElectionPorts | null;
}

/** Creates a UsageError with code LocalServerFailed, the general error for problems with local servers. */
export function createLocalServerError(message: MessageText, reason: TranslatableMessage | null = null): UsageError {
  return new UsageError('LocalServerFailed', message, reason);
}

/**
 * Creates a UsageError with code PortTaken. The general code LocalServerFailed is not used, because the server's log
 * contains nothing about a port that is in use.
 */
function createPortTakenError(message: MessageText, reason: TranslatableMessage): UsageError {
  return new UsageError('PortTaken', message, reason);
}

/**
 * Returns all servers of an ensemble directory, sorted by id.
 *
 * @throws UsageError with code LocalServerFailed if the files cannot be read.
 */
export async function readLocalServers(dir: string): Promise<readonly ConfiguredLocalServer[]> {
  try {
    const legacyConfigFile = join(dir, 'zoo.cfg');
    if (existsSync(legacyConfigFile)) {
      const clientPort = parseClientPort(await readPropertiesFile(legacyConfigFile), legacyConfigFile);
      return [
        {
          id: 1,
          observer: false,
          directory: dir,
          configFile: legacyConfigFile,
          dataDir: join(dir, 'data'),
          logFile: join(dir, 'server.log'),
          clientPort,
          peers: null,
        },
      ];
    }
    // `openEnsembleDirectory` would create a missing directory, but here a missing directory is an error.
    if (!existsSync(dir)) throw createLocalServerError(localEnsembleErrors.directoryMissing());
    const { layouts, fresh } = await openEnsembleDirectory({
      directory: dir,
      servers: null,
      observers: null,
      clientPort: null,
      readConfig: readLocalServerConfig,
    });
    if (fresh) throw createLocalServerError(localEnsembleErrors.directoryEmpty());
    return layouts;
  } catch (error) {
    throw createLocalServerError(localEnsembleErrors.cannotReadEnsemble({ dir, cause: getErrorText(error) }));
  }
}

/**
 * Returns one server of an ensemble directory.
 *
 * @throws UsageError with code LocalServerFailed if there is no server with this id.
 */
export async function readLocalServer(dir: string, id: number): Promise<ConfiguredLocalServer> {
  const server = (await readLocalServers(dir)).find((each) => each.id === id);
  if (server === undefined) throw createLocalServerError(localEnsembleErrors.serverNotInDirectory({ dir, id }));
  return server;
}

function parseClientPort(text: string, file: string): number {
  const match = PORT_LINE.exec(text);
  if (match === null)
    throw createLocalServerError(prefixMessage(file, localEnsembleErrors.settingMissing({ key: 'clientPort' })));
  return Number(match[1]);
}

/** Servers start concurrently, and each may change every zoo.cfg, so these changes are made one after another. */
let portUpdates: Promise<unknown> = Promise.resolve();

/**
 * Returns the client port on which the server should start. If another program uses the configured port, a free port is
 * written to the configuration of all members.
 *
 * @param canChangePort Whether a different port may be selected.
 * @throws UsageError with code PortTaken if the port is in use and may not be changed.
 */
export function ensureFreeClientPort(
  dir: string,
  server: ConfiguredLocalServer,
  canChangePort: boolean,
): Promise<number> {
  const update = portUpdates.then(async () => {
    const port = await selectClientPort(server, canChangePort);
    if (server.peers !== null) await syncMemberClientPorts(await readLocalServers(dir));
    return port;
  });
  portUpdates = update.catch(() => undefined);
  return update;
}

async function selectClientPort(
  { id, configFile, clientPort }: ConfiguredLocalServer,
  canChangePort: boolean,
): Promise<number> {
  if (await isPortFree(clientPort)) return clientPort;
  if (!canChangePort || !(await hasClientPortLine(configFile))) {
    const reason = createFailureReason('portClient', { port: clientPort, id, file: configFile });
    throw createPortTakenError(
      `client port ${clientPort} of server ${id} is in use by another program. Stop that program, or change clientPort in ${configFile}`,
      reason,
    );
  }
  const port = await findFreeLoopbackPort(0);
  await writeClientPort({ id, configFile, clientPort: port });
  return port;
}

/**
 * Checks that the quorum and election ports are free. They cannot be changed for one server alone, because the other
 * servers have them in their configuration.
 *
 * @throws UsageError with code PortTaken if a port is in use.
 */
export async function checkPeerPortsFree({ id, configFile, peers }: ConfiguredLocalServer): Promise<void> {
  if (peers === null) return;
  for (const [portKind, port] of [
    ['quorum', peers.quorumPort],
    ['election', peers.electionPort],
  ] as const) {
    if (await isPortFree(port)) continue;
    const reason = createFailureReason(portKind === 'quorum' ? 'portQuorum' : 'portElection', {
      port,
      id,
      file: configFile,
    });
    throw createPortTakenError(
      `${portKind} port ${port} of server ${id} is in use by another program. Stop that program, or change the port in the server.${id} line of every zoo.cfg, such as ${configFile}`,
      reason,
    );
  }
}

/**
 * Checks the client ports that the user requested, before any file is created.
 *
 * @throws UsageError with code PortTaken for the first port that is unavailable.
 */
export async function checkClientPortRangeFree(first: number, count: number): Promise<void> {
  for (let port = first; port < first + count; port++) {
    const last = first + count - 1;
    if (port > 65_535)
      throw createPortTakenError(
        localEnsembleErrors.portsTooHigh({ first, last }),
        createFailureReason('portsTooHigh', { first, last }),
      );
    const problem = await describePortProblem(port);
    if (problem === null) continue;
    throw problem === 'in use'
      ? createPortTakenError(
          `port ${port} is in use by another program. Choose another client port`,
          createFailureReason('portChosen', { port }),
        )
      : createPortTakenError(
          `port ${port} is ${problem}. Choose another client port`,
          createFailureReason('portForbidden', { port }),
        );
  }
}

/**
 * Reads a server's configuration and the end of its log for display.
 *
 * @throws UsageError with code LocalServerFailed if the files cannot be read.
 */
export async function readServerConfigAndLog({
  configFile,
  logFile,
}: ConfiguredLocalServer): Promise<LocalServerConfigAndLog> {
  try {
    const config = await readPropertiesFile(configFile);
    const dynamic = /^\s*dynamicConfigFile\s*[=:]\s*(\S.*)$/m.exec(config)?.[1]?.trim();
    const members = dynamic === undefined ? '' : `\n# ${dynamic}\n${await readPropertiesFile(dynamic)}`;
    const bytes = await stat(logFile).then(
      ({ size }) => size,
      () => 0,
    );
    return {
      configFile,
      config: `${config}${members}`,
      logFile,
      log: readLogTail(logFile, MAX_LOG_BYTES),
      cut: bytes > MAX_LOG_BYTES,
    };
  } catch (error) {
    throw createLocalServerError(localEnsembleErrors.cannotReadServer({ cause: getErrorText(error) }));
  }
}
