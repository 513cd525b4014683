/** The options of every command that connects to one ensemble. */

import { existsSync } from 'node:fs';
import { resolve } from 'node:path';
import { InvalidArgumentError, Option } from 'commander';
import { getErrorMessage } from '#core/base/error-info.ts';
import { toSingleLine } from '#core/model/display-escape.ts';
import { readPasswordFileLines } from '../../secrets/node/password-file.ts';
import {
  createConnectionCliOptions,
  parseConnectionCliOptions,
  type RawConnectionCliOptions,
  type ConnectionAccessArguments,
} from './access/access-options.ts';
import type { EnvironmentVariables } from '../../shared/cli/run-context.ts';
import {
  parseAuthArguments,
  parseTimeoutArgument,
  parseSourceArgument,
  type AuthArgument,
} from '../../shared/cli/arguments.ts';
import {
  createPointInTimeOption,
  requireDataDirForOption,
  type PointInTimeArgument,
} from '../../shared/cli/server-files/data-dir-arguments.ts';

/** The parsed CLI arguments that say which ensemble a command uses, and how to connect to it. */
export interface EnsembleConnectionArguments {
  /** A connect string, or the absolute path of a server's files. */
  readonly connect: string;
  /** The point in time at which to read a server's files. If omitted, the latest state is read. */
  readonly moment?: PointInTimeArgument;
  /** The age identity file that decrypts a backup archive. */
  readonly identityFile?: string;
  /** The TLS, SASL and tunnel options, or null for plain TCP. */
  readonly access: ConnectionAccessArguments | null;
  readonly auth: readonly AuthArgument[];
  /** The connection timeout. */
  readonly timeoutMs: number;
  readonly json: boolean;
  readonly canBeReadOnly?: true;
  /** Replaces the limit of the saved connection. */
  readonly juteMaxBuffer?: number | undefined;
}

export interface RawEnsembleConnectionOptions extends RawConnectionCliOptions {
  readonly auth?: readonly string[];
  readonly timeout?: number;
  readonly at?: PointInTimeArgument;
  readonly identity?: string;
  readonly json?: true;
  readonly allowReadOnly?: true;
}

/** How long a command waits for its first session. */
export const DEFAULT_CONNECT_TIMEOUT_MS = 10_000;

/** For commands that read znodes. A saved connection does not imply it, so that no script gets old data unasked. */
export const createAllowReadOnlyOption = (): Option =>
  new Option('--allow-read-only', 'if no server has a quorum, read possibly outdated data from one in read-only mode');

export const createEnsembleConnectionOptions = (): Option[] => [
  // Do not validate the --auth value here. Commander would print an invalid value in its error message, and the value
  // may contain a password. It is validated later.
  new Option(
    '--auth <scheme:credentials>',
    'credentials to add, such as digest:user:password (repeatable; default: the lines of $ZOOSCOPE_AUTH)',
  ).argParser((text: string, earlier: readonly string[] = []) => [...earlier, text]),
  ...createConnectionCliOptions(false),
  createPointInTimeOption(),
  new Option('--timeout <duration>', 'connection timeout (default: 10s)').argParser(parseTimeoutArgument),
  new Option('--json', 'print one JSON object per line'),
];

/**
 * Parses the `<connect>` argument and the connection options of a command.
 *
 * @throws InvalidArgumentError if a value is invalid or the options conflict.
 */
export function parseEnsembleConnectionArguments(
  connect: string,
  options: RawEnsembleConnectionOptions,
  env: EnvironmentVariables,
): EnsembleConnectionArguments {
  // These options apply only to files, so a name that exists cannot mean a host.
  const isPath = (options.at ?? options.identity) !== undefined && existsSync(connect);
  const source = isPath ? resolve(connect) : parseSourceArgument(connect);
  requireDataDirForOption('--at', options.at, source);
  return {
    connect: source,
    ...(options.at && { moment: options.at }),
    ...(options.identity !== undefined && { identityFile: options.identity }),
    access: parseConnectionCliOptions(options, ''),
    auth: options.auth === undefined ? readAuthFromEnv(env, 'ZOOSCOPE_AUTH') : parseAuthArguments(options.auth),
    timeoutMs: options.timeout ?? DEFAULT_CONNECT_TIMEOUT_MS,
    json: options.json === true,
    ...(options.allowReadOnly && { canBeReadOnly: true }),
  };
}

/**
 * Reads credentials, one per line, from the environment variable `name` or from the file that `name_FILE` points to.
 *
 * @throws InvalidArgumentError if the file cannot be read or a line is malformed.
 */
export function readAuthFromEnv(env: EnvironmentVariables, name: string): readonly AuthArgument[] {
  const value = env[name] ?? '';
  const file = value === '' ? env[`${name}_FILE`] : undefined;
  const lines = file === undefined || file === '' ? value.split(/\r?\n/) : readAuthFile(file, `${name}_FILE`);
  const auth = parseAuthArguments(lines.filter((line) => line !== ''));
  // A secret that was not mounted or a variable that was not set would otherwise look like a missing permission.
  if (file !== undefined && auth.length === 0)
    process.stderr.write(
      `zooscope: warning: ${name}_FILE ${file === '' ? 'is empty' : `names the empty file ${toSingleLine(file)}`}, so it adds no credentials. The file needs a line such as digest:USER:PASSWORD\n`,
    );
  return auth;
}

function readAuthFile(file: string, variable: string): readonly string[] {
  try {
    return readPasswordFileLines(file, variable);
  } catch (error) {
    throw new InvalidArgumentError(getErrorMessage(error));
  }
}
