/**
 * Defines the commands that start a long-running process: `open` (the app), `serve` (the app in a browser) and `server`
 * (the embedded ZooKeeper server).
 */

import { existsSync } from 'node:fs';
import { resolve } from 'node:path';
import { InvalidArgumentError, Option, type Command } from 'commander';
import { UsageError } from '../../core/model/errors.ts';
import { PROFILE_ENVIRONMENTS, type ProfileEnvironment } from '../../app/contract/connections.ts';
import {
  createConnectionCliOptions,
  parseConnectionCliOptions,
  type RawConnectionCliOptions,
  type ConnectionAccessArguments,
} from '../../app/cli/access/access-options.ts';
import { parseConnectArgument, parsePort } from '../../app/cli/arguments.ts';
import { createOperatingSystemAdapter } from '../../app/cli/host-system.ts';
import { HELP_GROUPS, type CliCommandRegistration, type CommandSyntax } from '../../app/cli/registration.ts';
import { createTerminationSignal } from '../../app/cli/run-context.ts';

/** The parsed `zooscope open` command. `file` is an export file or data directory, as the user typed it. */
export interface ParsedOpenCommand {
  readonly kind: 'open';
  readonly file?: string;
}

export interface ParsedServeCommand {
  readonly kind: 'serve';
  readonly host: string;
  readonly port: number | null;
  readonly connect: string | null;
  readonly environment?: ProfileEnvironment;
  readonly access?: ConnectionAccessArguments;
}

/** The parsed `zooscope server` command. `argv` holds the unparsed arguments after `server`. */
export interface ParsedServerCommand {
  readonly kind: 'server';
  readonly argv: readonly string[];
}

interface RawServeOptions extends RawConnectionCliOptions {
  readonly host: string;
  readonly port?: number;
  readonly connect?: string;
  readonly environment?: ProfileEnvironment;
}

export const openCommandRegistration: CliCommandRegistration<ParsedOpenCommand> = {
  kind: 'open',
  names: ['open'],
  group: HELP_GROUPS.app,
  order: 100,
  define: addOpenCommand,
  async run({ file }, { deps, files }) {
    const { runOpenCommand } = await import('./open.ts');
    return runOpenCommand({
      ...deps,
      files,
      signal: createTerminationSignal(),
      machine: createOperatingSystemAdapter(),
      ...resolveFileArgument(file),
    });
  },
};

export const serveCommandRegistration: CliCommandRegistration<ParsedServeCommand> = {
  kind: 'serve',
  names: ['serve'],
  group: HELP_GROUPS.app,
  order: 110,
  define: addServeCommand,
  async run(command, { deps, files, env }) {
    const { runServeCommand } = await import('./serve.ts');
    return runServeCommand({ ...deps, ...command, files, env, signal: createTerminationSignal() });
  },
};

/** Adds `server` to the help. It declares no options, because the server parses its own arguments. */
export const serverCommandSyntax: CommandSyntax<ParsedServerCommand> = {
  names: ['server'],
  group: HELP_GROUPS.localServers,
  order: 690,
  define(program) {
    program
      .command('server')
      .description('run one embedded ZooKeeper server in the foreground')
      .usage('[-D name=value]... <zoo.cfg>');
  },
};

function addOpenCommand(program: Command, onParsed: (command: ParsedOpenCommand) => void): void {
  program
    .command('open', { isDefault: true })
    .description('open the app: in its own window where that can be, else in the browser (the default)')
    .argument('[file]', "an export or a server's data directory to look into")
    .allowExcessArguments(false)
    .action((file?: string) => onParsed({ kind: 'open', ...(file === undefined ? {} : { file }) }));
}

/**
 * Resolves the file argument of `open`, so that a missing file is reported in the terminal before any window opens.
 *
 * @throws UsageError FileFailed if the file does not exist.
 */
function resolveFileArgument(argument: string | undefined): { readonly file?: string } {
  if (argument === undefined) return {};
  const file = resolve(argument);
  if (!existsSync(file)) throw new UsageError('FileFailed', `${argument}: there is no such file`);
  return { file };
}

function addServeCommand(program: Command, onParsed: (command: ParsedServeCommand) => void): void {
  const serve = program
    .command('serve')
    .description('serve the app to browsers, and print its address')
    .option('--host <host>', 'name or address to listen on', parseHostArgument, '127.0.0.1')
    .option('--port <port>', 'port to listen on; 0 for any free one', parsePort)
    .option('--connect <hosts>', 'open this ensemble at start: host:port,host:port/chroot', parseConnectArgument)
    .addOption(
      new Option(
        '--environment <which>',
        'what it is marked as when it is new (production, unless it is on this machine)',
      ).choices(PROFILE_ENVIRONMENTS),
    )
    .allowExcessArguments(false)
    .action(({ host, port, connect, environment, ...options }: RawServeOptions) => {
      const environmentField = environment === undefined ? {} : { environment };
      onParsed({
        kind: 'serve',
        host,
        port: port ?? null,
        connect: connect ?? null,
        ...environmentField,
        ...parseServeAccess(serve, connect, options),
      });
    });
  for (const option of createConnectionCliOptions(false)) serve.addOption(option);
}

function parseServeAccess(
  serve: Command,
  connect: string | undefined,
  options: RawConnectionCliOptions,
): { readonly access?: ConnectionAccessArguments } {
  try {
    const access = parseConnectionCliOptions(options, '');
    if (access === null) return {};
    if (access.connection === null && connect === undefined)
      throw new InvalidArgumentError(
        '--tls, --ca, --cert, --key, --sasl and --ssh go with --connect, as do the options for Kerberos and Kubernetes.',
      );
    if (access.connection !== null && connect !== undefined)
      throw new InvalidArgumentError('--connection stands in place of --connect.');
    return { access };
  } catch (error) {
    if (error instanceof InvalidArgumentError) serve.error(`error: ${error.message}`);
    throw error;
  }
}

function parseHostArgument(text: string): string {
  const host = text.replace(/^\[(.*)\]$/, '$1');
  if (!/^[A-Za-z0-9_.:%-]+$/.test(host)) throw new InvalidArgumentError('It must be a host name or an address.');
  return host;
}
