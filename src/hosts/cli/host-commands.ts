/**
 * Defines the commands that belong to no feature: `open` (the app), `serve` (the app in a browser), `server` (the
 * embedded ZooKeeper server) and `version`.
 */

import { existsSync } from 'node:fs';
import { resolve } from 'node:path';
import { InvalidArgumentError, Option, type Command } from 'commander';
import { UsageError } from '../../core/model/errors.ts';
import { PROFILE_ENVIRONMENTS, type ProfileEnvironment } from '../../app/connections/contract/connections.ts';
import {
  createConnectionCliOptions,
  getServersOption,
  parseConnectionCliOptions,
  type RawConnectionCliOptions,
  type ConnectionAccessArguments,
} from '../../app/connections/cli/access/access-options.ts';
import { readAuthFromEnv } from '../../app/connections/cli/one-ensemble-options.ts';
import type { DigestLogin } from '../../app/connections/service/profiles/credentials.ts';
import {
  parseAuthArguments,
  parseConnectArgument,
  parsePort,
  type AuthArgument,
} from '../../app/shared/cli/arguments.ts';
import { addHelpExamples } from '../../app/shared/cli/help-examples.ts';
import { createOperatingSystemAdapter } from '../../app/shared/cli/host-system.ts';
import {
  HELP_GROUPS,
  type CliCommandRegistration,
  type CommandSyntax,
  type ParsedCommand,
} from '../../app/shared/cli/registration.ts';
import { createTerminationSignal, type EnvironmentVariables } from '../../app/shared/cli/run-context.ts';
import { ENSEMBLE_ADVICE, isEnsembleArgument } from './open-argument.ts';
import { parsePublicUrl, type PublicUrl } from '../web/public-url.ts';
import { toJsonOutputLine } from '../../app/shared/cli/json.ts';

/** The parsed `zooscope open` command. `file` is an export file or data directory, as the user typed it. */
export interface ParsedOpenCommand {
  readonly kind: 'open';
  readonly file?: string;
  readonly connect?: string;
  readonly access?: ConnectionAccessArguments;
  readonly logins?: readonly DigestLogin[];
}

export interface ParsedServeCommand {
  readonly kind: 'serve';
  readonly host: string;
  readonly port: number | null;
  readonly publicUrl?: PublicUrl;
  readonly share?: readonly string[];
  readonly connectionsFromEnv?: boolean;
  readonly connect: string | null;
  readonly environment?: ProfileEnvironment;
  readonly access?: ConnectionAccessArguments;
}

/** The parsed `zooscope server` command. `argv` holds the unparsed arguments after `server`. */
export interface ParsedServerCommand {
  readonly kind: 'server';
  readonly argv: readonly string[];
}

export interface ParsedVersionCommand extends ParsedCommand {
  readonly kind: 'version';
}

interface RawOpenOptions extends RawConnectionCliOptions {
  readonly auth?: readonly string[];
}

interface RawServeOptions extends RawConnectionCliOptions {
  readonly host: string;
  readonly port?: number;
  readonly publicUrl?: PublicUrl;
  readonly share?: readonly string[];
  readonly connectionsFromEnv?: boolean;
  readonly connect?: string;
  readonly environment?: ProfileEnvironment;
}

export const openCommandRegistration: CliCommandRegistration<ParsedOpenCommand> = {
  kind: 'open',
  group: HELP_GROUPS.app,
  order: 100,
  define: addOpenCommand,
  async run({ file, connect = null, access, logins }, { deps, files, env }) {
    const { runOpenCommand } = await import('./open.ts');
    return runOpenCommand({
      ...deps,
      files,
      signal: createTerminationSignal(),
      machine: createOperatingSystemAdapter(),
      env,
      connect,
      ...(access && { access }),
      logins,
      ...resolveFileArgument(file),
    });
  },
};

export const serveCommandRegistration: CliCommandRegistration<ParsedServeCommand> = {
  kind: 'serve',
  group: HELP_GROUPS.app,
  order: 110,
  define: addServeCommand,
  async run(command, { deps, files, env }) {
    const { runServeCommand } = await import('./serve.ts');
    const tokens = (await import('./access-token.ts')).readSuppliedTokens(env, command.share !== undefined);
    return runServeCommand({ ...deps, ...command, files, env, ...tokens, signal: createTerminationSignal() });
  },
};

export const versionCommandRegistration: CliCommandRegistration<ParsedVersionCommand> = {
  kind: 'version',
  group: HELP_GROUPS.app,
  order: 150,
  define(program, onParsed) {
    addHelpExamples(program.command('version'), [['Print the version', 'zooscope version']])
      .description('print the version of Zooscope')
      .option('--json', 'print JSON')
      .action(() => onParsed({ kind: 'version' }));
  },
  run({ json }, { deps, files: { version } }) {
    deps.stdout(json === true ? toJsonOutputLine({ version }) : `${version}\n`);
    return Promise.resolve(0);
  },
};

/** Adds `server` to the help. It declares no options, because the server parses its own arguments. */
export const serverCommandSyntax: CommandSyntax<ParsedServerCommand> = {
  group: HELP_GROUPS.localServers,
  order: 690,
  define(program) {
    program
      .command('server')
      .description('run one embedded ZooKeeper server in the foreground')
      .argument('[file]')
      .usage('[-D name=value]... <zoo.cfg>');
  },
};

function addOpenCommand(
  program: Command,
  onParsed: (command: ParsedOpenCommand) => void,
  _argv: readonly string[],
  env: EnvironmentVariables,
): void {
  const open = program
    .command('open', { isDefault: true })
    .description('open the desktop app, or the browser version if the desktop app cannot start (default command)')
    .argument('[source]', 'a connection string with a port, an export file or a ZooKeeper data directory to browse')
    .option(
      '--auth <digest:user[:password]>',
      'log in as this user; the window asks for a missing password (repeatable; default: the lines of $ZOOSCOPE_AUTH)',
      (text: string, earlier: readonly string[] = []) => [...earlier, text],
    )
    .allowExcessArguments(false)
    .action((target: string | undefined, options: RawOpenOptions) => onParsed(parseOpenCommand(target, options, env)));
  addHelpExamples(open, [
    ['Open the app', 'zooscope open'],
    ['Browse an ensemble ("open" can be omitted)', 'zooscope open zk-1:2181'],
    ['Browse an export file', 'zooscope open app.jsonl.gz'],
  ]);
  for (const option of createConnectionCliOptions(false)) open.addOption(option);
}

function parseOpenCommand(
  target: string | undefined,
  options: RawOpenOptions,
  env: EnvironmentVariables,
): ParsedOpenCommand {
  const connect = target !== undefined && isEnsembleArgument(target) ? parseConnectArgument(target) : undefined;
  if (connect !== undefined) {
    const auth = options.auth === undefined ? readAuthFromEnv(env, 'ZOOSCOPE_AUTH') : parseAuthArguments(options.auth);
    const logins = auth.length === 0 ? {} : { logins: auth.map(toDigestLogin) };
    return { kind: 'open', connect, ...logins, ...parseAccess(connect, options, 'a connection string') };
  }
  if (options.auth !== undefined) throw new InvalidArgumentError('--auth requires a connection string.');
  if (target === undefined) return { kind: 'open', ...parseAccess(connect, options, 'a connection string') };
  if (parseConnectionCliOptions(options, '') !== null)
    throw new InvalidArgumentError(`the connection options cannot be combined with a file. ${ENSEMBLE_ADVICE}.`);
  return { kind: 'open', file: target };
}

function toDigestLogin({ scheme, credentials }: AuthArgument): DigestLogin {
  const [user = '', ...rest] = credentials.split(':');
  if (scheme !== 'digest' || user === '')
    throw new InvalidArgumentError(
      'open accepts only digest:USER or digest:USER:PASSWORD in --auth and ZOOSCOPE_AUTH. Add other credentials in the connection dialog.',
    );
  return rest.length === 0 ? { user } : { user, password: rest.join(':') };
}

/**
 * Resolves the file argument of `open`, so that a missing file is reported in the terminal before any window opens.
 *
 * @throws UsageError FileFailed if the file does not exist.
 */
function resolveFileArgument(argument: string | undefined): { readonly file?: string } {
  if (argument === undefined) return {};
  const file = resolve(argument);
  if (!existsSync(file))
    throw new UsageError('FileFailed', `cannot open ${argument}: no such file or directory. ${ENSEMBLE_ADVICE}`);
  return { file };
}

function addServeCommand(program: Command, onParsed: (command: ParsedServeCommand) => void): void {
  const serve = program
    .command('serve')
    .description('serve the app for use in a browser, and print its URL')
    .option('--host <host>', 'host name or IP address to listen on', parseHostArgument, '127.0.0.1')
    .option('--port <port>', 'port to listen on, or 0 for any free port (default: 7181 if free)', parsePort)
    .option('--public-url <url>', 'URL at which browsers reach the app through a reverse proxy', parsePublicUrlArgument)
    .option('--connect <hosts>', 'connection string of an ensemble to open at startup', parseConnectArgument)
    .option('--connections-from-env', 'add the connections that the CONNECTION_* variables define, for this run only')
    .option(
      '--share <name>',
      'let viewers read this saved connection during this run, with its saved credentials (repeatable)',
      (name: string, earlier: readonly string[] = []) => [...earlier, name],
    )
    .addOption(
      new Option(
        '--environment <name>',
        'environment of the connection that --connect creates (default: production for remote servers). production also opens an existing connection read-only',
      ).choices(PROFILE_ENVIRONMENTS),
    )
    .addHelpText(
      'after',
      '\nEach start prints a new access token. To keep one, set ZOOSCOPE_TOKEN or\nZOOSCOPE_TOKEN_FILE. For a view-only link, also set ZOOSCOPE_VIEWER_TOKEN or\nZOOSCOPE_VIEWER_TOKEN_FILE.\n\nDocumentation: docs/server.md\n',
    )
    .allowExcessArguments(false)
    .action(
      ({ host, port, publicUrl, share, connectionsFromEnv, connect, environment, ...options }: RawServeOptions) => {
        const environmentField = environment === undefined ? {} : { environment };
        onParsed({
          kind: 'serve',
          host,
          port: port ?? null,
          ...(publicUrl && { publicUrl }),
          ...(share && { share }),
          ...(connectionsFromEnv && { connectionsFromEnv }),
          connect: connect ?? null,
          ...environmentField,
          ...parseAccess(connect, options, '--connect'),
        });
      },
    );
  addHelpExamples(serve, [
    ['Serve the app on port 8080 and connect to an ensemble', 'zooscope serve --port 8080 --connect zk-1:2181'],
    ['Serve the app behind a reverse proxy', 'zooscope serve --public-url https://tools.example.com/zooscope'],
  ]);
  for (const option of createConnectionCliOptions(false)) serve.addOption(option);
}

/** @param connectName How the error messages refer to `connect`. */
function parseAccess(
  connect: string | undefined,
  options: RawConnectionCliOptions,
  connectName: string,
): { readonly access?: ConnectionAccessArguments } {
  const access = parseConnectionCliOptions(options, '');
  if (access === null) return {};
  const serversOption = getServersOption(access);
  if (serversOption === null && connect === undefined)
    throw new InvalidArgumentError(
      `the TLS, SASL, Kerberos, SSH, proxy and Kubernetes options require ${connectName}.`,
    );
  if (serversOption !== null && connect !== undefined)
    throw new InvalidArgumentError(`${serversOption} and ${connectName} cannot be combined.`);
  return { access };
}

function parsePublicUrlArgument(text: string): PublicUrl {
  const publicUrl = parsePublicUrl(text);
  if (typeof publicUrl === 'string') throw new InvalidArgumentError(publicUrl);
  return publicUrl;
}

function parseHostArgument(text: string): string {
  const host = text.replace(/^\[(.*)\]$/, '$1');
  if (!/^[A-Za-z0-9_.:%-]+$/.test(host))
    throw new InvalidArgumentError('The value must be a host name or an IP address.');
  return host;
}
