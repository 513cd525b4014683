/**
 * Implements `zooscope ensemble --seed`. Each file is written by `zooscope import` in a child process, so a seed has the
 * formats, checks and messages of that command.
 */

import { existsSync } from 'node:fs';
import { rm, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import type { EnvironmentVariables } from '#app/shared/cli/run-context.ts';
import type { ConfigFormat } from '#core/model/config-formats.ts';
import { UsageError } from '#core/model/errors.ts';
import { inferConfigFormat, validateExportFile } from '#core/transfer/format/open.ts';
import { getRunAsNodeEnv } from '#platform/processes/run-as-node.ts';
import { runUserCommand } from '#platform/processes/user-command.ts';
import { createFileExportInput } from '#platform/transfer/export-input.ts';
import { nodeJsTransferPlatformUtils } from '#platform/transfer/tools.ts';
import type { ServerProperties } from '../node/server-properties.ts';
import { findRequiredSaslLogin, pickLoginVariables } from './logins.ts';

/** This file exists until an ensemble has been ready once, so that a failed first start does not lose its seed. */
const PENDING_MARKER = '.seed-pending';
/** A later seed overrides an earlier one. A new ensemble has nothing to save for an undo, and nothing to resume. */
const IMPORT_FLAGS = [
  '--parents',
  '--accept-plain-text',
  '--policy',
  'overwrite',
  '--no-archive',
  '--restart',
  '--yes',
  '--quiet',
  '--timeout',
  '15s',
];

export interface Seed {
  readonly file: string;
  /** The znode at which the file is imported. */
  readonly path: string;
  /** Null unless the file is a configuration file. */
  readonly format: ConfigFormat | null;
}

export interface SeedImportOptions {
  /** The path of the built `zooscope` script. */
  readonly cliEntry: string;
  readonly properties: ServerProperties;
  /** The original environment, with its passwords. */
  readonly env: EnvironmentVariables;
  readonly stderr: (line: string) => void;
  readonly signal: AbortSignal;
}

async function readSeed(file: string): Promise<Seed> {
  const input = createFileExportInput(file);
  const format = await inferConfigFormat(input, true);
  const { metadata } = await validateExportFile(
    format === null ? input : { ...input, config: { format } },
    nodeJsTransferPlatformUtils,
    () => undefined,
  );
  return { file, path: metadata.root ?? '/', format };
}

/**
 * Returns the seeds that the ensemble needs. They are validated before any server starts.
 *
 * @throws UsageError if a file cannot be read or imported.
 */
export async function planSeeds(
  files: readonly string[],
  directory: string,
  isNewEnsemble: boolean,
  stderr: (line: string) => void,
): Promise<Seed[]> {
  if (files.length === 0) return [];
  const marker = join(directory, PENDING_MARKER);
  if (!isNewEnsemble && !existsSync(marker)) {
    stderr(`zooscope: skipping --seed, because ${directory} already contains an ensemble\n`);
    return [];
  }

  const seeds: Seed[] = [];
  for (const file of files) {
    const seed = await readSeed(file).catch((error: unknown) => {
      throw error instanceof UsageError ? new UsageError(error.code, `--seed ${file}: ${error.message}`) : error;
    });
    seeds.push(seed);
  }
  await writeFile(marker, '');
  return seeds;
}

/** From now on the ensemble may hold the user's own data, which no seed may overwrite. */
export const markEnsembleAsUsed = (directory: string): Promise<void> =>
  rm(join(directory, PENDING_MARKER), { force: true });

/** Returns the options and the environment variables with which an import logs in. */
async function prepareLogin({ properties, env }: SeedImportOptions) {
  const variables = pickLoginVariables(env);
  const sasl = await findRequiredSaslLogin(properties);
  if (sasl === null) return { flags: [], variables };
  return { flags: ['--sasl', sasl.user], variables: { ...variables, ZOOSCOPE_SASL_PASSWORD: sasl.password } };
}

/**
 * Imports the seeds in order. It returns early if the signal is aborted.
 *
 * @throws UsageError SeedFailed if an import is incomplete.
 */
export async function importSeeds(
  seeds: readonly Seed[],
  connectString: string,
  options: SeedImportOptions,
): Promise<void> {
  if (seeds.length === 0) return;
  const { cliEntry, stderr, signal } = options;
  const login = await prepareLogin(options);
  const env = { ...login.variables, ...getRunAsNodeEnv() };

  for (const { file, path, format } of seeds) {
    const flags = format === null ? IMPORT_FLAGS : [...IMPORT_FLAGS, '--format', format];
    const outcome = await runUserCommand(
      [process.execPath, cliEntry, 'import', ...flags, ...login.flags, '--', file, connectString, path],
      { output: (line) => stderr(`${line}\n`), env, signal },
    );
    if (outcome.kind === 'stopped') return;
    if (outcome.kind !== 'exited' || outcome.code !== 0)
      throw new UsageError(
        'SeedFailed',
        `--seed ${file}: the import failed, so the ensemble was stopped. If the file needs other options, run "zooscope import" yourself`,
      );
  }
}
