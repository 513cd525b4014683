/** The launcher in this process: its files, its surroundings, its text routines. */

import { mkdtemp, readFile, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { installNodeText } from '../../../platform/runtime/node-text.ts';
import type { AppFiles } from '../../../app/node/app-files.ts';
import { apacheEngine, embeddedEngine } from '../node/engines.ts';
import { guardOf } from '../node/guard-command.ts';
import { detach, detachedOutput } from './detach.ts';
import { directoryOf, runEnsemble, type RunEnsembleOptions } from './run-ensemble.ts';
import { stopEnsemble } from './stop.ts';

export interface FromHereOptions extends Pick<RunEnsembleOptions, 'command' | 'stdout' | 'stderr' | 'signal'> {
  readonly files: AppFiles;
  readonly dataDirectory: string;
}

/** Runs it to its end. @returns the exit code */
export async function ensembleFromHere(options: FromHereOptions): Promise<number> {
  const { command, dataDirectory, stderr, signal } = options;
  installNodeText();
  const usualDirectory = join(dataDirectory, 'ensembles');
  const directory = directoryOf(command, usualDirectory);
  if (command.mode?.kind === 'stop') return stopEnsemble(directory, stderr);
  if (command.mode?.kind === 'exec' && command.dir === null) return inPassing(options);
  const output = detachedOutput(directory);
  if (command.mode?.kind === 'detach' && output === null) return detach(options, signal);
  return run({ ...options, ...output }, usualDirectory);
}

/** For one command: a tree that nobody else has, on ports that nobody else has, and nothing of it is left. */
async function inPassing(options: FromHereOptions): Promise<number> {
  const directory = await mkdtemp(join(tmpdir(), 'zooscope-ensemble-'));
  try {
    const command = { ...options.command, dir: directory, clientPort: options.command.clientPort ?? 0 };
    return await run({ ...options, command }, directory);
  } finally {
    await rm(directory, { recursive: true, force: true, maxRetries: 5 });
  }
}

function run(options: FromHereOptions, usualDirectory: string): Promise<number> {
  const { command, files } = options;
  const { env, platform, execPath } = process;
  return runEnsemble({
    ...options,
    usualDirectory,
    findEngine: () =>
      command.engine === 'apache'
        ? apacheEngine({ env, platform }, command.zookeeper)
        : Promise.resolve(embeddedEngine(execPath, files.serverEntry)),
    guard: guardOf(files.cliEntry),
    readSample: () => readFile(join(files.resources, 'sample-tree.json'), 'utf8'),
  });
}
