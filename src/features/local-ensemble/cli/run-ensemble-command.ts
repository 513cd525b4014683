/**
 * The entry point of `zooscope ensemble`. It selects the run mode (foreground, `--exec`, `--detach` or `--stop`) and
 * passes this process's files and environment to the code that runs the servers.
 */

import { mkdtemp, readFile, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { AppFilePaths } from '#app/shared/node/app-files.ts';
import { createApacheLaunchSpec, createEmbeddedLaunchSpec } from '../node/engines.ts';
import { createGuardProcessCommand } from '../node/guard-command.ts';
import { formatPropertyArguments } from '../node/server-properties.ts';
import { spawnDetachedLauncher, createDetachedLauncherOutput } from './detach.ts';
import { pickLoginVariables } from './logins.ts';
import { resolveEnsembleDirectory, runEnsembleLauncher, type EnsembleLauncherOptions } from './run-ensemble.ts';
import { stopLocalEnsemble } from './stop.ts';

export interface RunEnsembleCommandOptions extends Pick<
  EnsembleLauncherOptions,
  'command' | 'env' | 'stdout' | 'stderr' | 'reportError' | 'signal'
> {
  readonly files: AppFilePaths;
  readonly dataDirectory: string;
}

/** Runs `zooscope ensemble` and returns the exit code. */
export async function runEnsembleCommand(options: RunEnsembleCommandOptions): Promise<number> {
  const { command, dataDirectory, signal } = options;
  const defaultRoot = join(dataDirectory, 'ensembles');
  const directory = resolveEnsembleDirectory(command, defaultRoot);
  if (command.mode?.kind === 'stop') return stopLocalEnsemble(directory, options);
  if (command.mode?.kind === 'exec' && command.dir === null) return runInTemporaryDirectory(options);
  const output = createDetachedLauncherOutput(directory);
  if (command.mode?.kind === 'detach' && output === null) {
    const logins = command.seeds.length > 0 ? pickLoginVariables(options.env) : {};
    return spawnDetachedLauncher(options, logins, signal);
  }
  return launch({ ...options, ...output }, defaultRoot);
}

/**
 * Runs a temporary ensemble for a single `--exec` command. The ensemble gets a new directory and, by default, free
 * ports. The directory is deleted afterwards.
 */
async function runInTemporaryDirectory(options: RunEnsembleCommandOptions): Promise<number> {
  const directory = await mkdtemp(join(tmpdir(), 'zooscope-ensemble-'));
  try {
    const command = { ...options.command, dir: directory, clientPort: options.command.clientPort ?? 0 };
    return await launch({ ...options, command }, directory);
  } finally {
    await rm(directory, { recursive: true, force: true, maxRetries: 5 });
  }
}

function launch(options: RunEnsembleCommandOptions, defaultRoot: string): Promise<number> {
  const { command, files } = options;
  const { env, platform, execPath } = process;
  const properties = formatPropertyArguments(command.properties);
  return runEnsembleLauncher({
    ...options,
    defaultRoot,
    findEngine: () =>
      command.engine === 'apache'
        ? createApacheLaunchSpec({ env, platform }, command.zookeeper, properties)
        : Promise.resolve(createEmbeddedLaunchSpec(execPath, files.serverEntry, properties)),
    cliEntry: files.cliEntry,
    guard: createGuardProcessCommand(files.cliEntry),
    readSample: () => readFile(join(files.resources, 'sample-tree.json'), 'utf8'),
  });
}
