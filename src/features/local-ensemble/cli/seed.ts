/** Implements `zooscope ensemble --seed`. */

import { existsSync } from 'node:fs';
import { rm, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import type { EnvironmentVariables } from '#app/shared/cli/run-context.ts';
import { escapeForDisplay } from '#core/model/display-escape.ts';
import { UsageError } from '#core/model/errors.ts';
import type { LocalServerLayout } from '../node/layout.ts';
import { NO_SEED_ACCESS, openSeedAccess, type SeedAccess } from '../node/seed-access.ts';
import { importSeed, readSeed, type Seed } from '../node/seed-import.ts';
import { findJuteMaxBuffer } from '../node/server-properties.ts';
import type { EnsembleCommand } from './command.ts';
import { findRequiredSaslLogin, pickLoginVariables } from './logins.ts';

/** This file exists until an ensemble has been ready once, so that a failed first start does not lose its seed. */
const PENDING_MARKER = '.seed-pending';
const MAX_NAMED_FILES = 20;

export interface SeedOptions {
  /** The path of the built `zooscope` script. */
  readonly cliEntry: string;
  readonly command: EnsembleCommand;
  readonly access: SeedAccess;
  /** The original environment, with its passwords. */
  readonly env: EnvironmentVariables;
  readonly stderr: (line: string) => void;
  readonly signal: AbortSignal;
}

/**
 * Returns the seeds that the ensemble needs. They are validated before any server starts.
 *
 * @throws UsageError if a file cannot be read or imported.
 */
export async function planSeeds(
  { seeds: files, allowsEdited, document }: EnsembleCommand,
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
    const seed = await readSeed({ file, allowsEdited: allowsEdited === true, document: document ?? null }).catch(
      (error: unknown) => {
        throw error instanceof UsageError ? new UsageError(error.code, `--seed ${file}: ${error.message}`) : error;
      },
    );
    seeds.push(seed);
  }
  await writeFile(marker, '');
  return seeds;
}

/** The user's own settings of the digest scheme stay in force, so the import then gets no superuser. */
export async function prepareSeedAccess(
  seeds: readonly Seed[],
  layouts: readonly LocalServerLayout[],
  { properties }: EnsembleCommand,
): Promise<SeedAccess> {
  if (seeds.every(({ saslPath }) => saslPath === null)) return NO_SEED_ACCESS;
  const configuresDigest = properties.some(([name]) => name.includes('DigestAuthenticationProvider'));
  const configFiles = layouts.map(({ configFile }) => configFile);
  return openSeedAccess(configFiles, !configuresDigest);
}

/** From now on the ensemble may hold the user's own data, which no seed may overwrite. */
export const markEnsembleAsUsed = (directory: string): Promise<void> =>
  rm(join(directory, PENDING_MARKER), { force: true });

/** Returns the options and the environment variables with which an import logs in. */
async function prepareLogin({ command: { properties }, env, access }: SeedOptions) {
  const variables = pickLoginVariables(env);
  if (access.auth !== null) variables['ZOOSCOPE_AUTH'] = `${variables['ZOOSCOPE_AUTH'] ?? ''}\n${access.auth}`.trim();
  const sasl = await findRequiredSaslLogin(properties);
  if (sasl === null) return { flags: [], variables };
  return { flags: ['--sasl', sasl.user], variables: { ...variables, ZOOSCOPE_SASL_PASSWORD: sasl.password } };
}

/**
 * Imports the seeds in order. It returns early if the signal is aborted.
 *
 * @throws UsageError SeedFailed if an import is incomplete.
 */
export async function importSeeds(seeds: readonly Seed[], connectString: string, options: SeedOptions): Promise<void> {
  if (seeds.length === 0) return;
  const { cliEntry, command, stderr, signal } = options;
  const login = await prepareLogin(options);
  const limit = findJuteMaxBuffer(command.properties, command.engine);
  const flags = [...login.flags, ...(limit === null ? [] : ['--jute-maxbuffer', String(limit)])];
  const output = (line: string): void => stderr(`${line}\n`);

  for (const seed of seeds) {
    await importSeed(seed, connectString, { cliEntry, flags, env: login.variables, output, signal });
    if (signal.aborted) return;
    for (const note of listNotes(seed)) stderr(`zooscope: --seed ${seed.file}: ${note}\n`);
  }
}

function listNotes({ ignored, saslPath }: Seed): string[] {
  const notes = ignored.slice(0, MAX_NAMED_FILES).map((path) => `skipped the ignored file ${escapeForDisplay(path)}`);
  if (ignored.length > MAX_NAMED_FILES) notes.push(`skipped ${ignored.length - MAX_NAMED_FILES} more ignored files`);
  if (saslPath === null) return notes;
  return [
    ...notes,
    `some znodes have sasl ACLs, such as ${escapeForDisplay(saslPath)}. To read and change them without a login, start the ensemble with -Dzookeeper.skipACL=yes. To log in as their user, define it in a JAAS file, and use -Djava.security.auth.login.config=FILE`,
  ];
}
