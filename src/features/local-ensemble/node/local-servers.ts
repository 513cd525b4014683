/**
 * Runs local servers as separate processes. A server is either Zooscope's embedded server or Apache's. The desktop app
 * and the `zooscope ensemble` command use the same directory layout, so both can open the same ensembles. Only one of
 * them at a time can run the servers of a directory.
 *
 * Before a server is allowed to run, its process ID is recorded on disk. The server is also registered with the guard
 * process, which stops the server if the app dies. A server that should outlive the app is not stopped.
 */

import { existsSync } from 'node:fs';
import { rm } from 'node:fs/promises';
import { basename, dirname, join, resolve } from 'node:path';
import { createFailureReason } from '#app/shared/contract/reasons.ts';
import { getErrorText } from '#core/base/keyed-message.ts';
import { UsageError, ZooError } from '#core/model/errors.ts';
import { localEnsembleErrors } from '../core/messages.ts';
import type { ProcessEnvAndPlatform } from './apache/search.ts';
import { findJava } from './apache/java.ts';
import { findZooKeeperJars } from './apache/zookeeper.ts';
import { openEnsembleDirectory } from './directory.ts';
import { takeControlOfRunningServer } from './adopted-server.ts';
import type { GuardProcessCommandLine } from './guard.ts';
import {
  findRunningServer,
  removeServerProcessRecord,
  writeServerProcessRecord,
} from '#platform/server/process-record.ts';
import {
  ProcessFailedError,
  spawnServerProcess,
  type ServerProcess,
  type SpawnedServerProcess,
} from '#platform/processes/server-process.ts';
import { announceSignal, publishRunningEnsemble } from '#platform/server/running-ensembles.ts';
import { describeServerExit } from '../service/exit-reason.ts';
import type {
  LocalServerExit,
  LocalServerProcess,
  LocalServerManager,
  LocalServerStartOptions,
} from '../service/ports.ts';
import { createOrphanedServerGuard, type OrphanedServerGuard } from './app-guard.ts';
import { createEnsembleDirectoryLocks } from './directory-locks.ts';
import { createApacheLaunchSpec, createDetachedEmbeddedServerSpec, type ServerLaunchSpec } from './engines.ts';
import {
  checkClientPortRangeFree,
  checkPeerPortsFree,
  createLocalServerError,
  readServerConfigAndLog,
  readLocalServer,
  readLocalServers,
  ensureFreeClientPort,
  type ConfiguredLocalServer,
} from './configured-servers.ts';
import { readLocalServerConfig } from './read-config.ts';

export interface LocalServerManagerOptions {
  /** The parent directory, with one subdirectory for each ensemble. */
  readonly directory: string;
  /** The executable that runs JavaScript, normally `process.execPath`. */
  readonly command: string;
  /** The path of the built server script. */
  readonly entry: string;
  /** The environment variables that make the `command` executable behave like plain Node.js if it is Electron. */
  readonly env?: Readonly<Record<string, string>>;
  readonly guard: GuardProcessCommandLine;
  /** The directory for the lock of the guard process. That process stops the local servers if the app is killed. */
  readonly guardDirectory: string;
  /** The app's data folder, which gets a record of each started ensemble. Without it, Sessions cannot find them. */
  readonly dataDirectory?: string;
  /**
   * The environment variables and the platform. They default to `process.env` and `process.platform`, and tests can
   * override them.
   */
  readonly surroundings?: ProcessEnvAndPlatform;
  /**
   * Called if the guard process is lost. That process stops the local servers when the app is killed, so without it
   * they would keep running.
   */
  readonly onGuardLost?: () => void;
}

const ENSEMBLE_ID_PATTERN = /^[A-Za-z0-9]{1,64}$/;
const MAX_REMOVE_RETRIES = 5;
/**
 * How long a server may take to open its client port. Apache's timeout is longer because a JVM starts slowly on a busy
 * machine.
 */
const LISTEN_TIMEOUT_MS = { embedded: 20_000, apache: 60_000 };

/** Creates the manager for the local ensembles below one parent directory. */
export function createLocalServerManager(options: LocalServerManagerOptions): LocalServerManager {
  return new NodeLocalServerManager(options);
}

class NodeLocalServerManager implements LocalServerManager {
  readonly #options: LocalServerManagerOptions;
  readonly #hostEnv: ProcessEnvAndPlatform;
  readonly #locks = createEnsembleDirectoryLocks();
  readonly #guard: OrphanedServerGuard;
  /**
   * Each running server has a file that records its process ID, and the file is deleted when the server exits. This map
   * holds the deletions that are still in progress, keyed by the path of the server's zoo.cfg.
   */
  readonly #pendingRecordRemovals = new Map<string, Promise<void>>();

  constructor(options: LocalServerManagerOptions) {
    this.#options = options;
    this.#hostEnv = options.surroundings ?? { env: process.env, platform: process.platform };
    this.#guard = createOrphanedServerGuard(
      options.guard,
      options.guardDirectory,
      options.onGuardLost ?? (() => undefined),
    );
  }

  async create(
    ensembleId: string,
    { servers, observers, clientPort }: Parameters<LocalServerManager['create']>[1],
  ): Promise<{ dir: string }> {
    if (!ENSEMBLE_ID_PATTERN.test(ensembleId))
      throw new UsageError('BadEnsembleId', localEnsembleErrors.invalidId({ id: ensembleId }));
    if (clientPort !== null) await checkClientPortRangeFree(clientPort, servers + observers);
    const dir = join(this.#options.directory, ensembleId);
    const isNew = !existsSync(dir);
    try {
      const ensemble = await openEnsembleDirectory({
        directory: dir,
        servers,
        observers,
        clientPort: clientPort ?? 0,
        readConfig: readLocalServerConfig,
      });
      await ensemble.write();
    } catch (error) {
      // Remove the partly created directory, because no ensemble in the app would refer to it.
      if (isNew) await rm(dir, { recursive: true, force: true }).catch(() => undefined);
      if (error instanceof ZooError) throw error;
      throw new UsageError('FileFailed', localEnsembleErrors.cannotCreateFiles({ dir, cause: getErrorText(error) }));
    }
    return { dir };
  }

  async read(dir: string): ReturnType<LocalServerManager['read']> {
    return (await readLocalServers(dir)).map(({ id, clientPort, observer }) => ({ id, clientPort, observer }));
  }

  async start(
    dir: string,
    id: number,
    startOptions: LocalServerStartOptions,
    onExit: (exit: LocalServerExit) => void,
  ): Promise<LocalServerProcess> {
    const serverLayout = await readLocalServer(dir, id);
    const release = await this.#locks.acquire(dir);
    try {
      if ((await findRunningServer(serverLayout.configFile)) !== null)
        throw createLocalServerError(
          `server ${id} is already running, because another program started it. Stop that server first`,
          createFailureReason('runsAlready', { id }),
        );
      const engine = await this.#createLaunchSpec(startOptions, id);
      const clientPort = await ensureFreeClientPort(dir, serverLayout, startOptions.movesPort);
      await checkPeerPortsFree(serverLayout);
      await this.#publish(dir);
      const started = await this.#launch({ ...serverLayout, clientPort }, engine, startOptions, (exit) => {
        release();
        onExit(exit);
      });
      await started.waitUntilListening();
      return this.#toProcessHandle(started, clientPort, serverLayout.dataDir);
    } catch (error) {
      release();
      if (error instanceof ProcessFailedError) throw createStartError(id, startOptions, error);
      throw error;
    }
  }

  async find(
    dir: string,
    id: number,
    outlivesApp: boolean,
    onExit: (exit: LocalServerExit) => void,
  ): ReturnType<LocalServerManager['find']> {
    const { configFile, logFile, dataDir } = await readLocalServer(dir, id);
    if ((await findRunningServer(configFile)) === null) return null;
    // When an app instance is killed, its guard process stops its servers. The guard of a previous instance may still
    // be stopping this server. Wait for that guard to finish, and then check again.
    await this.#guard.waitForPreviousGuard();
    const found = await findRunningServer(configFile);
    if (found === null) return null;
    const release = await this.#locks.acquire(dir);
    const server = takeControlOfRunningServer({ configFile, logFile }, found, (exit) => {
      this.#onProcessExit(configFile, found.pid);
      release();
      onExit(exit);
    });
    const handle = { ...this.#toProcessHandle(server, found.clientPort, dataDir), paused: found.paused };
    // If the process could not be verified to be the server, do not register it with the guard process. The guard kills
    // registered processes by ID, and this ID may now belong to another program.
    if (found.unverified === true) return { ...handle, setStays: () => undefined };
    this.#guard.add(found.pid, outlivesApp);
    return handle;
  }

  async files(dir: string, id: number): ReturnType<LocalServerManager['files']> {
    return readServerConfigAndLog(await readLocalServer(dir, id));
  }

  async findApache(zookeeper: string | null): ReturnType<LocalServerManager['findApache']> {
    const jars = findZooKeeperJars(this.#hostEnv, zookeeper);
    const java = await findJava(this.#hostEnv);
    return {
      java: java.found,
      javaSearchFailures: [...java.failures],
      zookeeper: jars.found === null ? null : { folder: jars.found.folder, version: jars.found.version },
      zookeeperSearchFailures: [...jars.failures],
    };
  }

  async remove(dir: string): Promise<void> {
    const resolvedDir = resolve(dir);
    // `dir` comes from a saved file that may have been edited. Before deleting anything, check that it is an ensemble
    // directory that the app manages.
    if (dirname(resolvedDir) !== resolve(this.#options.directory) || !ENSEMBLE_ID_PATTERN.test(basename(resolvedDir)))
      throw createLocalServerError(localEnsembleErrors.foreignDirectory({ dir }));
    if (!existsSync(resolvedDir)) return;
    (await this.#locks.acquire(resolvedDir))();
    await this.#locks.waitForRelease(resolvedDir);
    await Promise.all(this.#pendingRecordRemovals.values());
    try {
      await rm(resolvedDir, { recursive: true, maxRetries: MAX_REMOVE_RETRIES });
    } catch (error) {
      throw createLocalServerError(localEnsembleErrors.cannotDelete({ dir: resolvedDir, cause: getErrorText(error) }));
    }
  }

  close(): Promise<void> {
    return this.#guard.close();
  }

  async #publish(directory: string): Promise<void> {
    const { dataDirectory } = this.#options;
    if (dataDirectory !== undefined)
      await publishRunningEnsemble(dataDirectory, { directory, servers: await readLocalServers(directory) });
  }

  async #createLaunchSpec(
    { engine, zookeeper, staged }: LocalServerStartOptions,
    id: number,
  ): Promise<ServerLaunchSpec> {
    const { command, entry } = this.#options;
    const ports = await staged?.(id);
    if (engine === 'embedded') {
      const options =
        ports === undefined ? [] : ['--events', `tcp:${ports.events}`, '--lab-proxy', String(ports.proxy)];
      return createDetachedEmbeddedServerSpec(this.#hostEnv.platform, command, entry, options);
    }
    // By default, Java does not use the SOCKS proxy for 127.0.0.1. An empty `socksNonProxyHosts` turns off that
    // exception.
    const flags =
      ports === undefined
        ? []
        : ['-DsocksProxyHost=127.0.0.1', `-DsocksProxyPort=${ports.proxy}`, '-DsocksNonProxyHosts='];
    return createApacheLaunchSpec(this.#hostEnv, zookeeper, flags);
  }

  /**
   * Starts a server process. The new process waits before it runs the server. It is allowed to continue after it has
   * been registered with the guard process and its process ID has been recorded on disk.
   */
  async #launch(
    serverLayout: ConfiguredLocalServer,
    engine: ServerLaunchSpec,
    { stays: outlivesApp }: LocalServerStartOptions,
    onExit: (exit: LocalServerExit) => void,
  ): Promise<SpawnedServerProcess> {
    const { configFile, directory, logFile, clientPort } = serverLayout;
    const { env = {} } = this.#options;
    // Use the log level `info` by default. This level adds only a few lines, for example about elections. Those lines
    // help a user to see the effect of injected faults.
    const logging = { ZOOSCOPE_LOG: this.#hostEnv.env['ZOOSCOPE_LOG'] ?? 'info' };
    const command = {
      command: engine.command,
      args: engine.buildArgs(configFile),
      cwd: directory,
      logFile,
      port: clientPort,
      listenWithinMs: LISTEN_TIMEOUT_MS[engine.name],
      ownGroup: true,
      outlives: true,
      env: { ...logging, ...engine.env, ...env },
    };
    const started = spawnServerProcess(command, (exit) => {
      this.#onProcessExit(configFile, started.pid);
      onExit(exit);
    });
    if (started.pid === 0) return started;
    this.#guard.add(started.pid, outlivesApp);
    try {
      await this.#pendingRecordRemovals.get(configFile);
      await writeServerProcessRecord(configFile, started.pid, clientPort);
    } catch (error) {
      await started.kill();
      throw createLocalServerError(localEnsembleErrors.cannotWrite({ dir: directory, cause: getErrorText(error) }));
    }
    if (engine.waitsForLine) started.writeLine('go');
    return started;
  }

  #onProcessExit(configFile: string, pid: number): void {
    this.#guard.remove(pid);
    // Ignore a failure to delete the record of the process. A stale record is harmless, because the app compares a
    // record with the running process before it trusts the record.
    const done = removeServerProcessRecord(configFile, pid)
      .catch(() => undefined)
      .finally(() => this.#pendingRecordRemovals.delete(configFile));
    this.#pendingRecordRemovals.set(configFile, done);
  }

  #toProcessHandle(server: ServerProcess, clientPort: number, dataDir: string): LocalServerProcess {
    const { pid } = server;
    const translateError = async (operation: Promise<void>): Promise<void> => {
      try {
        await operation;
      } catch (error) {
        throw error instanceof ProcessFailedError ? createLocalServerError(getErrorText(error)) : error;
      }
    };
    return {
      pid,
      clientPort,
      stop: () => translateError(server.stop()),
      kill: () => translateError(announceSignal(dataDir).then(() => server.kill())),
      pause: () => translateError(announceSignal(dataDir).then(() => server.pause())),
      resume: () => translateError(server.resume()),
      setStays: (outlivesApp) => this.#guard.setOutlivesApp(pid, outlivesApp),
    };
  }
}

function createStartError(
  id: number,
  { engine }: LocalServerStartOptions,
  { message, exit }: ProcessFailedError,
): UsageError {
  const seconds = LISTEN_TIMEOUT_MS[engine] / 1_000;
  const why =
    exit === null ? createFailureReason('startSilent', { id, seconds }) : describeServerExit(id, exit, false).reason;
  return createLocalServerError(`server ${id} failed to start: ${message}`, why);
}
