/** The command line: words in, one command out, or what to print and the exit code. */

import { Command, CommanderError, InvalidArgumentError, Option } from 'commander';
import { ENVIRONMENTS, type ProfileEnvironment } from '../../app/contract/connections.ts';
import { EXIT_USAGE } from '../../app/node/exit-codes.ts';
import { addConnectionsCommand, type ConnectionsCommand } from '../../app/cli/connections/command.ts';
import { addDataDirCommands, DATA_DIR_VERBS, type DataDirCommand } from '../../features/data-dir/cli/command.ts';
import { addDemoCommand, type DemoCommand } from '../../features/local-ensemble/cli/demo/command.ts';
import { addEnsembleCommand, type EnsembleCommand } from '../../features/local-ensemble/cli/command.ts';
import { accessOptions, readAccess, type AccessOptions, type AccessText } from '../../app/cli/access/access-options.ts';
import { groupCommands, mistakeText, unknownCommand } from '../../app/cli/guidance.ts';
import { addLensCommand, type LensCommand } from '../../features/lenses/cli/command.ts';
import { addLabCommand, type LabCommand } from '../../features/lab/cli/command.ts';
import { addLookCommands, LOOK_VERBS, type LookCommand } from '../../features/sessions/cli/command.ts';
import { maskUsageError } from '../../app/cli/mask-arguments.ts';
import { addMonitoringCommands, MONITORING_VERBS, type MonitoringCommand } from '../../features/health/cli/command.ts';
import { addSearchCommands, SEARCH_VERBS, type SearchCommand } from '../../features/search/cli/command.ts';
import { addShCommand, shArguments, type ShCommand } from '../../features/console/cli/command.ts';
import { readConnect } from '../../app/cli/arguments.ts';
import type { TransferCommand } from '../../features/transfer/cli/typed-command.ts';
import { addTransferCommands, TRANSFER_VERBS, type Environment } from '../../features/transfer/cli/commands.ts';

export type CliCommand =
  /** `file`: an export to look into; as it was typed. */
  | { readonly kind: 'open'; readonly file?: string }
  | {
      readonly kind: 'serve';
      readonly host: string;
      readonly port: number | null;
      readonly connect: string | null;
      readonly environment?: ProfileEnvironment;
      readonly access?: AccessText;
    }
  /** Everything behind the word `server`, as it was given. */
  | { readonly kind: 'server'; readonly argv: readonly string[] }
  | ConnectionsCommand
  | EnsembleCommand
  | DemoCommand
  | LabCommand
  | ShCommand
  | TransferCommand
  | LookCommand
  | MonitoringCommand
  | SearchCommand
  | LensCommand
  | DataDirCommand
  /** Nothing to run: help, the version, or a mistake. */
  | { readonly kind: 'end'; readonly exitCode: number; readonly out: string; readonly err: string };

const COMMANDS = [
  'open',
  'serve',
  'server',
  'ensemble',
  'demo',
  'lab',
  'sh',
  'connections',
  ...TRANSFER_VERBS,
  ...LOOK_VERBS,
  ...SEARCH_VERBS,
  'lens',
  ...MONITORING_VERBS,
  ...DATA_DIR_VERBS,
];

interface ServeOptions extends AccessOptions {
  readonly host: string;
  readonly port?: number;
  readonly connect?: string;
  readonly environment?: ProfileEnvironment;
}

/**
 * Reads a command line.
 *
 * @param argv without the program
 * @param env where credentials may stand
 */
export function readCommandLine(argv: readonly string[], version: string, env: Environment = {}): CliCommand {
  if (argv[0] === 'help') return readCommandLine([...argv.slice(1), '--help'], version, env);
  // -Dname=value is Java's way, which no option parser knows; the server reads its own words.
  if (argv[0] === 'server') return { kind: 'server', argv: argv.slice(1) };
  const [word = 'open'] = argv;
  if (!word.startsWith('-') && !COMMANDS.includes(word)) {
    return { kind: 'end', exitCode: EXIT_USAGE, out: '', err: maskUsageError(unknownCommand(word, COMMANDS), argv) };
  }
  const printed = { out: '', err: '' };
  let command: CliCommand = { kind: 'open' };
  const program = createProgram(version, argv, env, (chosen) => {
    command = chosen;
  });
  for (const each of [program, ...program.commands.flatMap((verb) => [verb, ...verb.commands])]) {
    each.exitOverride().configureOutput({
      writeOut: (text) => {
        printed.out += text;
      },
      writeErr: (text) => {
        printed.err += text;
      },
      outputError: (text, write) => write(mistakeText(each, maskUsageError(text, argv))),
    });
  }
  try {
    program.parse(word === 'sh' ? shArguments(argv) : argv, { from: 'user' });
  } catch (error) {
    if (!(error instanceof CommanderError)) throw error;
    return { kind: 'end', exitCode: error.exitCode === 0 ? 0 : EXIT_USAGE, ...printed };
  }
  return command;
}

function createProgram(
  version: string,
  argv: readonly string[],
  env: Environment,
  choose: (command: CliCommand) => void,
): Command {
  const program = new Command('zooscope')
    .description('An admin client for Apache ZooKeeper, with an embedded ZooKeeper server.')
    .version(version, '-V, --version', 'print the version')
    .helpOption('-h, --help', 'print this help')
    .helpCommand(false)
    .allowExcessArguments(false);

  program
    .command('open', { isDefault: true })
    .description('open the app: in its own window where that can be, else in the browser (the default)')
    .argument('[file]', "an export or a server's data directory to look into")
    .allowExcessArguments(false)
    .action((file?: string) => choose({ kind: 'open', ...(file === undefined ? {} : { file }) }));

  addServeCommand(program, choose);
  addShCommand(program, argv, env, choose);

  addConnectionsCommand(program, choose);

  addTransferCommands(program, argv, env, choose);

  addLookCommands(program, argv, env, choose);

  addSearchCommands(program, argv, env, choose);
  addMonitoringCommands(program, argv, env, choose);
  addLensCommand(program, argv, env, choose);

  addDataDirCommands(program, choose);
  addEnsembleCommand(program, readPort, choose);

  addDemoCommand(program, choose);
  addLabCommand(program, choose);

  program
    .command('server')
    .description('run one embedded ZooKeeper server in the foreground')
    .usage('[-D name=value]... <zoo.cfg>');
  groupCommands(program);
  return program;
}

function addServeCommand(program: Command, choose: (command: CliCommand) => void): void {
  const serve = program
    .command('serve')
    .description('serve the app to browsers, and print its address')
    .option('--host <host>', 'name or address to listen on', readHost, '127.0.0.1')
    .option('--port <port>', 'port to listen on; 0 for any free one', readPort)
    .option('--connect <hosts>', 'open this ensemble at start: host:port,host:port/chroot', readConnect)
    .addOption(
      new Option(
        '--environment <which>',
        'what it is marked as when it is new (production, unless it is on this machine)',
      ).choices(ENVIRONMENTS),
    )
    .allowExcessArguments(false)
    .action(({ host, port, connect, environment, ...options }: ServeOptions) => {
      const marked = environment === undefined ? {} : { environment };
      choose({
        kind: 'serve',
        host,
        port: port ?? null,
        connect: connect ?? null,
        ...marked,
        ...accessOfServe(serve, connect, options),
      });
    });
  for (const option of accessOptions(false)) serve.addOption(option);
}

function accessOfServe(
  serve: Command,
  connect: string | undefined,
  options: AccessOptions,
): { readonly access?: AccessText } {
  try {
    const access = readAccess(options, '');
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

function readPort(text: string): number {
  const port = Number(text);
  if (!/^\d{1,5}$/.test(text) || port > 65_535) throw new InvalidArgumentError('It must be a number from 0 to 65535.');
  return port;
}

function readHost(text: string): string {
  const host = text.replace(/^\[(.*)\]$/, '$1');
  if (!/^[A-Za-z0-9_.:%-]+$/.test(host)) throw new InvalidArgumentError('It must be a host name or an address.');
  return host;
}
