/**
 * Creates a lab session for a single run in a temporary directory. All its processes and files are removed afterwards.
 */

import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { Logger } from '#core/base/logger.ts';
import { sendFourLetterCommand } from '#core/client/four-letter.ts';
import { connectZooKeeper } from '#core/client/connect-zookeeper.ts';
import type { LabScriptEnsembleConfig } from '../core/script/ensemble-config.ts';
import { createLabScriptProcessLauncher } from '../node/programs.ts';
import { nodeJsClock } from '#platform/runtime/node-clock.ts';
import { cryptoRandomGenerator } from '#platform/runtime/node-random.ts';
import { createNodeTcpTransport } from '#platform/network/node-transport.ts';
import { updatePropertiesFile } from '#platform/files/text-files.ts';
import { LocalEnsembleRunner } from '../../local-ensemble/service/ensemble-runner.ts';
import { LabSession } from '../service/lab-session.ts';
import type { MonitoringCommandSender } from '#app/shared/service/ports.ts';
import type { AppFilePaths } from '#app/shared/node/app-files.ts';
import { createOrphanedServerGuard } from '../../local-ensemble/node/app-guard.ts';
import { createGuardProcessCommand } from '../../local-ensemble/node/guard-command.ts';
import { createLocalServerManager } from '../../local-ensemble/node/local-servers.ts';
import { readLocalServers } from '../../local-ensemble/node/configured-servers.ts';
import { nodeJsLabHostSystem } from '../node/lab-machine.ts';

export interface TemporaryLabSessionOptions extends LabScriptEnsembleConfig {
  readonly files: AppFilePaths;
  readonly logger: Logger;
  readonly zookeeper: string | null;
  /** The working directory of the programs that the script starts. */
  readonly cwd: string;
  readonly signal: AbortSignal;
}

/**
 * The values that initLimit and maxSessionTimeout have with the usual tickTime of 2 s. They are kept when a script
 * selects a shorter tickTime, because its only purpose is to detect faults faster.
 */
const INIT_LIMIT_MS = 20_000;
const MAX_SESSION_TIMEOUT_MS = 40_000;

async function setTickTime(dir: string, tickMs: number): Promise<void> {
  const lines = `tickTime=${tickMs}\ninitLimit=${Math.max(10, Math.ceil(INIT_LIMIT_MS / tickMs))}\nmaxSessionTimeout=${Math.max(MAX_SESSION_TIMEOUT_MS, 20 * tickMs)}\n`;
  for (const { configFile } of await readLocalServers(dir))
    await updatePropertiesFile(configFile, (text) => text.replace(/^(tickTime|initLimit)=.*\n/gm, '') + lines);
}

/**
 * Starts a temporary ensemble, runs `work` and removes the ensemble.
 *
 * @param work Called after all servers are serving requests.
 * @throws UsageError if the servers do not start.
 * @throws CancelledError if the signal is aborted.
 */
export async function withTemporaryLabSession<T>(
  { files, logger, cwd, signal, engine, zookeeper, ...ensembleConfig }: TemporaryLabSessionOptions,
  work: (labSession: LabSession) => Promise<T>,
): Promise<T> {
  const directory = await mkdtemp(join(tmpdir(), 'zooscope-lab-'));
  const guard = createGuardProcessCommand(files.cliEntry);
  const servers = createLocalServerManager({
    directory,
    command: process.execPath,
    entry: files.serverEntry,
    guard,
    guardDirectory: directory,
  });
  const programs = createOrphanedServerGuard(guard, join(directory, 'programs'), () =>
    logger.log(
      'warn',
      'cannot start the cleanup process. If this command is killed, the programs that it started will keep running',
    ),
  );
  try {
    const { dir } = await servers.create('ensemble', { ...ensembleConfig, clientPort: null });
    await setTickTime(dir, ensembleConfig.tickMs);
    const ports = {
      transport: createNodeTcpTransport({ random: cryptoRandomGenerator }),
      clock: nodeJsClock,
      random: cryptoRandomGenerator,
      logger,
      localServers: servers,
    };
    const askServer: MonitoringCommandSender = (server, command, options) =>
      sendFourLetterCommand(ports.transport, nodeJsClock, server, command, options);
    const deps = { ports, dir, askServer, openClient: connectZooKeeper };
    const runSettings = {
      engine,
      zookeeper,
      stays: false,
      movesPort: true,
      staged: (id: number) => labSession.openServerPorts(id),
    };
    const run = new LocalEnsembleRunner({ ...deps, getStartOptions: () => runSettings, changed: () => undefined });
    const startProgram = createLabScriptProcessLauncher(cwd, {
      add: (pid) => programs.add(pid, false),
      remove: (pid) => programs.remove(pid),
    });
    const labSession: LabSession = new LabSession({
      ...deps,
      run,
      engine: () => engine,
      machine: nodeJsLabHostSystem,
      startProgram,
    });
    try {
      await run.reload();
      await Promise.all(labSession.observer.servers.map(({ id }) => run.startServer(id)));
      await labSession.waitUntilStable(signal);
      return await work(labSession);
    } finally {
      await labSession.close();
    }
  } finally {
    await Promise.all([servers.close(), programs.close()]);
    await rm(directory, { recursive: true, force: true, maxRetries: 5 });
  }
}
