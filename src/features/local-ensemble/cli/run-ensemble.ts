/**
 * Runs the servers of `zooscope ensemble` in the foreground, and prints the connect string after the first successful
 * write. The servers stop when this process exits, even if it is killed. No server is started if the directory or a
 * port is in use.
 */

import { realpath } from 'node:fs/promises';
import { join, resolve } from 'node:path';
import { isSystemError } from '#core/base/error-info.ts';
import { UsageError, ZooError } from '#core/model/errors.ts';
import { acquireInstanceLock } from '#platform/files/instance-lock.ts';
import { publishRunningEnsemble } from '#platform/server/running-ensembles.ts';
import { checkMyidFiles, openEnsembleDirectory, type OpenedEnsembleDirectory } from '../node/directory.ts';
import { startProcessGuard, type GuardProcessCommandLine, type ServerProcessGuard } from '../node/guard.ts';
import { formatLocalConnectString } from '../node/layout.ts';
import { findRunningServer } from '#platform/server/process-record.ts';
import { checkEnsemblePortsFree } from '../node/ports.ts';
import type { SeedAccess } from '../node/seed-access.ts';
import type { Seed } from '../node/seed-import.ts';
import { checkServerProperties, listPropertyWarnings } from '../node/server-properties.ts';
import { waitForAbort } from '#core/tasks/cancel.ts';
import { EXIT_USAGE } from '#app/shared/node/exit-codes.ts';
import type { EnsembleCommand } from './command.ts';
import type { ServerLaunchSpec } from '../node/engines.ts';
import { readLocalServerConfig } from '../node/read-config.ts';
import { checkForUnmanagedServers, formatEnsembleStopCommand } from './unmanaged-servers.ts';
import { seedSampleTreeOnServers, waitUntilEnsembleAcceptsWrites } from './clients.ts';
import { runShellCommandWithConnectString } from './exec-command.ts';
import {
  formatUnexpectedServerExit,
  formatEnsembleReadyJson,
  formatEnsembleReadyText,
  formatServerStartFailure,
  formatDirectoryError,
  getDefaultEnsembleName,
} from './launcher-report.ts';
import { importSeeds, markEnsembleAsUsed, planSeeds, prepareSeedAccess } from './seed.ts';
import { startServerProcesses, type LaunchedServerExit, type ServerProcessGroup } from './servers.ts';
import type { ErrorReporter } from '#app/shared/cli/report-error.ts';
import type { EnvironmentVariables } from '#app/shared/cli/run-context.ts';

export interface EnsembleLauncherOptions {
  readonly command: EnsembleCommand;
  /** The parent directory of ensembles that are started without `--dir`. */
  readonly defaultRoot: string;
  /** The data folder, which has a record of the ensemble while it runs. */
  readonly dataDirectory: string;
  /**
   * Locates the server program.
   *
   * @throws UsageError if Java or Apache ZooKeeper is needed but not found.
   */
  readonly findEngine: () => Promise<ServerLaunchSpec>;
  /** The path of the built `zooscope` script. */
  readonly cliEntry: string;
  /** The original environment, with its passwords. */
  readonly env: EnvironmentVariables;
  readonly guard: GuardProcessCommandLine;
  readonly readSample: () => Promise<string>;
  readonly stdout: (line: string) => void;
  readonly stderr: (line: string) => void;
  readonly reportError: ErrorReporter;
  /** Aborting this signal stops the ensemble. */
  readonly signal: AbortSignal;
  /** The time allowed until the first successful write, in milliseconds. */
  readonly startWithinMs?: number;
}

const EXIT_OK = 0;
const EXIT_FAILED = 1;
/** The default time allowed until the first successful write. It is long because loading a large tree takes time. */
const START_TIMEOUT_MS = 120_000;

/**
 * Runs the ensemble until the signal is aborted or all servers have exited.
 *
 * @returns 0 after a clean stop, 1 if the ensemble failed, or 2 if it could not be started.
 */
export async function runEnsembleLauncher(options: EnsembleLauncherOptions): Promise<number> {
  const { command, defaultRoot, stderr } = options;
  let directory = resolveEnsembleDirectory(command, defaultRoot);
  const stop = new AbortController();
  const signal = AbortSignal.any([options.signal, stop.signal]);
  try {
    const engine = await options.findEngine();
    for (const warning of engine.warnings ?? []) stderr(`zooscope: ${warning}\n`);
    const lock = await acquireInstanceLock(directory, () => stop.abort());
    if (lock === null)
      throw new UsageError(
        'AlreadyRunning',
        `${directory} is in use by another "zooscope ensemble" process. Stop that process with --stop, or choose another directory with --dir`,
      );
    try {
      directory = await realpath(directory);
      return await launchInDirectory(directory, engine, { ...options, signal });
    } finally {
      await lock.release();
    }
  } catch (error) {
    if (!(error instanceof UsageError) && !isSystemError(error)) throw error;
    const text = error instanceof UsageError ? error.message : formatDirectoryError(directory, error);
    const code = error instanceof UsageError ? error.code : 'FileFailed';
    options.reportError({ code, message: text.replace(/\s*\n\s*/g, ' ') });
    return code === 'NoQuorum' || code === 'SeedFailed' ? EXIT_FAILED : EXIT_USAGE;
  }
}

/** Returns the absolute path of the ensemble's directory, which may not exist yet. */
export function resolveEnsembleDirectory({ dir, servers, observers }: EnsembleCommand, defaultRoot: string): string {
  return resolve(
    dir ?? join(defaultRoot, getDefaultEnsembleName({ servers: servers ?? 3, observers: observers ?? 0 })),
  );
}

async function launchInDirectory(
  directory: string,
  engine: ServerLaunchSpec,
  options: EnsembleLauncherOptions,
): Promise<number> {
  const { command, stderr } = options;
  const opened = await openEnsembleDirectory({ directory, ...command, readConfig: readLocalServerConfig });
  await checkServerProperties(command.properties, opened);
  for (const warning of listPropertyWarnings(command.properties)) stderr(`zooscope: ${warning}\n`);
  const guard = startProcessGuard(options.guard, directory, () => {
    stderr('zooscope: cannot start the cleanup process. If this command is killed, the servers may keep running\n');
  });
  try {
    // A newly created ensemble cannot have servers from an earlier run.
    if (!opened.fresh && !(await guard.alone)) {
      throw new UsageError(
        'AlreadyRunning',
        `${directory}: the servers from an earlier run are still shutting down. Try again in a few seconds`,
      );
    }
    await checkForServersLeftByApp(opened);
    if (!opened.fresh) await checkMyidFiles(opened.layouts);
    await checkForUnmanagedServers(directory, opened.layouts);
    await checkEnsemblePortsFree(opened.layouts);
    const seeds = await planSeeds(command, directory, opened.fresh, stderr);
    await opened.write();
    const access = await prepareSeedAccess(seeds, opened.layouts, command);
    const running = { directory, servers: opened.layouts };
    const withdraw = await publishRunningEnsemble(options.dataDirectory, running);
    return await new EnsembleLaunch(directory, opened, engine, guard, options).run(seeds, access).finally(withdraw);
  } finally {
    await guard.release();
  }
}

/**
 * Checks for servers that the desktop app left running.
 *
 * @throws UsageError with code AlreadyRunning if there is one.
 */
async function checkForServersLeftByApp({ layouts }: OpenedEnsembleDirectory): Promise<void> {
  for (const { id, configFile } of layouts) {
    const found = await findRunningServer(configFile);
    if (found !== null)
      throw new UsageError(
        'AlreadyRunning',
        `server ${id} is already running (pid ${found.pid}), because the app left it running. Stop it in the app, or terminate that process`,
      );
  }
}

/** Manages the servers of one launch, from their start until the last one has exited. */
class EnsembleLaunch {
  readonly #directory: string;
  readonly #ensemble: OpenedEnsembleDirectory;
  readonly #engine: ServerLaunchSpec;
  readonly #options: EnsembleLauncherOptions;
  readonly #servers: ServerProcessGroup;
  /** Aborted when a server exits before the ensemble is ready, or when the launcher is asked to stop. */
  readonly #startAbort = new AbortController();
  #state: 'starting' | 'works' | 'stopping' = 'starting';
  #firstExit: LaunchedServerExit | null = null;
  #resolveAllExited: () => void = () => undefined;
  readonly #allExited = new Promise<void>((resolve) => {
    this.#resolveAllExited = resolve;
  });

  constructor(
    directory: string,
    opened: OpenedEnsembleDirectory,
    engine: ServerLaunchSpec,
    guard: ServerProcessGuard,
    options: EnsembleLauncherOptions,
  ) {
    this.#directory = directory;
    this.#ensemble = opened;
    this.#engine = engine;
    this.#options = options;
    const listenWithinMs = options.startWithinMs ?? START_TIMEOUT_MS;
    this.#servers = startServerProcesses(opened.layouts, {
      engine,
      guard,
      listenWithinMs,
      onExit: (serverExit) => this.#onServerExit(serverExit),
    });
  }

  async run(seeds: readonly Seed[], access: SeedAccess): Promise<number> {
    const { signal } = this.#options;
    const stop = (): void => this.#startAbort.abort();
    signal.addEventListener('abort', stop, { once: true });
    if (signal.aborted) stop();
    try {
      await this.#start(seeds, access);
      const {
        command: { mode },
        env,
      } = this.#options;
      if (mode?.kind === 'exec')
        return await runShellCommandWithConnectString(mode.line, formatLocalConnectString(this.#ensemble.layouts), env);
      this.#reportReady();
      await Promise.race([waitForAbort(signal), this.#allExited]);
      return signal.aborted ? EXIT_OK : EXIT_FAILED;
    } catch (error) {
      if (this.#firstExit !== null) return this.#reportStartFailure(this.#firstExit);
      if (signal.aborted) return EXIT_OK;
      throw error;
    } finally {
      this.#state = 'stopping';
      signal.removeEventListener('abort', stop);
      await this.#servers.stop();
    }
  }

  async #start(seeds: readonly Seed[], access: SeedAccess): Promise<void> {
    const { command, startWithinMs = START_TIMEOUT_MS } = this.#options;
    const { layouts } = this.#ensemble;
    const { signal } = this.#startAbort;
    await raceWithAbort(
      signal,
      Promise.all([this.#servers.waitUntilListening(), waitUntilEnsembleAcceptsWrites(layouts, startWithinMs, signal)]),
    );
    if (command.sample) await raceWithAbort(signal, this.#seedSampleTree());
    await importSeeds(seeds, formatLocalConnectString(layouts), { ...this.#options, access, signal });
    await access.close();
    signal.throwIfAborted();
    await markEnsembleAsUsed(this.#directory);
    signal.throwIfAborted();
    this.#state = 'works';
  }

  async #seedSampleTree(): Promise<void> {
    const { readSample, stderr } = this.#options;
    try {
      const wasCreated = await seedSampleTreeOnServers(this.#ensemble.layouts, await readSample());
      if (!wasCreated) stderr('zooscope: the sample data is already loaded\n');
    } catch (error) {
      if (!(error instanceof ZooError) || this.#startAbort.signal.aborted) throw error;
      stderr(`zooscope: cannot load the sample data: ${error.message}\n`);
    }
  }

  #reportReady(): void {
    const { command, stdout, stderr } = this.#options;
    const { shape, layouts } = this.#ensemble;
    if (command.json) {
      stdout(formatEnsembleReadyJson(this.#servers, this.#engine.name));
      return;
    }
    const howToStop =
      command.mode?.kind === 'detach' ? `run: ${formatEnsembleStopCommand(this.#directory)}` : 'press Ctrl-C';
    stderr(formatEnsembleReadyText(this.#servers, shape, this.#engine.name, this.#directory, howToStop));
    stdout(`${formatLocalConnectString(layouts)}\n`);
  }

  #onServerExit(serverExit: LaunchedServerExit): void {
    if (this.#state === 'stopping' || this.#options.signal.aborted) return;
    if (this.#state === 'starting') {
      this.#firstExit ??= serverExit;
      this.#startAbort.abort();
      return;
    }
    this.#options.stderr(`zooscope: ${formatUnexpectedServerExit(serverExit, this.#servers, this.#ensemble.shape)}\n`);
    if (this.#servers.countRunning() === 0) this.#resolveAllExited();
  }

  #reportStartFailure(serverExit: LaunchedServerExit): number {
    this.#options.reportError({ message: formatServerStartFailure(serverExit) });
    return serverExit.exit.code === EXIT_USAGE ? EXIT_USAGE : EXIT_FAILED;
  }
}

/**
 * Returns the result of `work`.
 *
 * @throws The signal's reason if the signal is aborted first.
 */
async function raceWithAbort<T>(signal: AbortSignal, work: Promise<T>): Promise<T> {
  // If `work` rejects after the abort, ignore that error instead of leaving the rejection unhandled.
  work.catch(() => undefined);
  await Promise.race([work, waitForAbort(signal)]);
  signal.throwIfAborted();
  return work;
}
