/** Defines and parses the SOURCE of `zooscope backup run`, and the options that only some sources have. */

import { existsSync } from 'node:fs';
import { InvalidArgumentError, Option, type Command } from 'commander';
import { parseConnectionCliOptions } from '#app/connections/cli/access/access-options.ts';
import type { EnvironmentVariables } from '#app/shared/cli/run-context.ts';
import { parsePathArgument, SAVED_CONNECTION_PLACEHOLDER } from '#app/shared/cli/arguments.ts';
import {
  createEnsembleConnectionOptions,
  parseEnsembleConnectionArguments,
  type EnsembleConnectionArguments,
  type RawEnsembleConnectionOptions,
} from '#app/connections/cli/one-ensemble-options.ts';
import { MIN_SNAPSHOT_INTERVAL_MS } from '../core/admin-server.ts';
import { parseBackupSource, type BackupSourceAddress } from '../core/source-address.ts';
import { parsePeriodArgument } from './duration.ts';

export interface RawSourceOptions extends RawEnsembleConnectionOptions {
  readonly logDir?: string;
  readonly sudo?: string;
  readonly container?: string;
  readonly interval?: number;
  readonly subtree?: string;
}

export interface SourceArguments {
  /** Null stands for exports of the saved connection. */
  readonly address: BackupSourceAddress | null;
  readonly connection: EnsembleConnectionArguments;
  readonly logDir: string | null;
  readonly sudoUser: string | null;
  readonly container: string | null;
  readonly intervalMs: number;
  readonly subtree: string | undefined;
}

type SourceKind = BackupSourceAddress['kind'];

const DEFAULT_INTERVAL_MS = 3_600_000;
const SOURCE_NAMES: Readonly<Record<SourceKind, string>> = {
  local: 'a local directory',
  ssh: 'files over SSH',
  kubectl: 'files in a pod',
  admin: 'an AdminServer',
  export: 'exports',
};
/** The sources to which each option applies. An option that would be ignored is rejected instead. */
const OPTION_SOURCES: readonly (readonly [names: string, kinds: readonly SourceKind[]])[] = [
  ['logDir', ['local', 'ssh', 'kubectl']],
  ['sudo', ['ssh', 'kubectl']],
  ['container', ['kubectl']],
  ['interval auth tls ca cert key proxy', ['admin', 'export']],
  ['timeout sasl kerberos keytab principal serverPrincipal krb5Conf appConfig appConfigKey clientConfig', ['export']],
  ['subtree', ['export']],
  ['ssh', ['ssh', 'admin', 'export']],
  ['kubernetes kubeContext kubeNamespace kubeconfig', ['kubectl', 'admin', 'export']],
  ['connection', ['ssh', 'kubectl', 'admin', 'export']],
];

export const SOURCE_HELP_TEXT = `Sources:
  PATH                             a dataDir, its version-2 folder, or a zoo.cfg
  [USER@]HOST:/PATH                the same over SSH; also ssh://[USER@]HOST[:PORT]/PATH
  kubectl://[NAMESPACE/]POD:/PATH  the same through kubectl exec
  http[s]://HOST:PORT              snapshots from the AdminServer of ZooKeeper 3.9, without logs
  HOST:PORT[,...][/CHROOT]         exports, without the changes between them; also --connection NAME`;

/** Adds all options in `RawSourceOptions` except `--log-dir` and `--json`. */
export function addSourceOptions(command: Command): void {
  const options = [
    new Option('--sudo <user>', 'read remote files as this user, with sudo -n'),
    new Option('--container <name>', "read the files in this container (default: the pod's default container)"),
    new Option(
      '--interval <duration>',
      'with --follow, the time between AdminServer snapshots or exports (default: 1h)',
    ).argParser(parsePeriodArgument),
    new Option('--subtree <path>', 'export only this subtree (default: /)').argParser(parsePathArgument),
    ...createEnsembleConnectionOptions().filter(({ long }) => long !== '--at' && long !== '--json'),
  ];
  for (const option of options) command.addOption(option);
}

/**
 * @param text The SOURCE, which may be omitted with `--connection`.
 * @throws InvalidArgumentError if the source is invalid, or an option does not apply to it.
 */
export function parseSourceArguments(
  text: string | undefined,
  rawOptions: RawSourceOptions,
  env: EnvironmentVariables,
): SourceArguments {
  if (text === undefined && (rawOptions.connection ?? rawOptions.appConfig) === undefined)
    throw new InvalidArgumentError("missing required argument 'source'");
  parseConnectionCliOptions(rawOptions, '');
  // An absolute path with --ssh names files on that host.
  const { ssh, ...withoutSsh } = rawOptions;
  const sshHost = typeof ssh === 'string' && text?.startsWith('/') === true ? ssh : null;
  const options: RawSourceOptions = sshHost === null ? rawOptions : withoutSsh;
  const address = text === undefined ? null : parseAddress(sshHost === null ? text : joinSshSource(sshHost, text));
  checkOptions(address, options);
  return {
    address,
    connection: parseEnsembleConnectionArguments(SAVED_CONNECTION_PLACEHOLDER, options, env),
    logDir: options.logDir ?? null,
    sudoUser: options.sudo ?? null,
    container: options.container ?? null,
    intervalMs: options.interval ?? DEFAULT_INTERVAL_MS,
    subtree: options.subtree,
  };
}

const joinSshSource = (host: string, path: string): string => `ssh://${host.replace(/^ssh:\/\//, '')}${path}`;

function parseAddress(text: string): BackupSourceAddress {
  const parsed = parseBackupSource(text, existsSync);
  if (parsed.ok) return parsed.source;
  throw new InvalidArgumentError(`${parsed.problem.text}.`);
}

function checkOptions(address: BackupSourceAddress | null, options: RawSourceOptions): void {
  const kind = address?.kind ?? 'export';
  for (const [names, kinds] of OPTION_SOURCES) {
    for (const name of names.split(' ').filter((each) => each in options)) {
      const flag = `--${name.replace(/[A-Z]/g, '-$&').toLowerCase()}`;
      if (!kinds.includes(kind)) throw new InvalidArgumentError(`${flag} does not apply to ${SOURCE_NAMES[kind]}.`);
      if (options[name as keyof RawSourceOptions] === '') throw new InvalidArgumentError(`${flag} must not be empty.`);
    }
  }
  if (address?.kind === 'export' && options.connection !== undefined)
    throw new InvalidArgumentError('Specify either a connection string or --connection.');
  if (address !== null && options.appConfig !== undefined)
    throw new InvalidArgumentError('Specify either a connection string or --app-config.');
  if (address?.kind !== 'admin') return;
  if (!address.tls && ['tls', 'ca', 'cert'].some((name) => name in options))
    throw new InvalidArgumentError('The TLS options need an https:// URL.');
  if ((options.interval ?? Infinity) < MIN_SNAPSHOT_INTERVAL_MS)
    throw new InvalidArgumentError('--interval must be at least 5m for an AdminServer, to protect the server.');
}
