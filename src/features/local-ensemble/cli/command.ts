/** Defines the command-line syntax of `zooscope ensemble` and the result of parsing it. */

import { InvalidArgumentError, Option, type Command } from 'commander';
import { LOCAL_SERVER_ENGINES, type LocalServerEngineName } from '../contract.ts';
import { parsePort } from '../../../app/cli/arguments.ts';

export interface EnsembleCommand {
  readonly kind: 'ensemble';
  /**
   * The number of voting servers. Null means the number that the directory already has, or three for a new directory.
   */
  readonly servers: number | null;
  /** The number of observers. Null means the number that the directory already has, or none for a new directory. */
  readonly observers: number | null;
  readonly engine: LocalServerEngineName;
  /** The ensemble's directory, as the user typed it. Null means a default directory inside the app's data directory. */
  readonly dir: string | null;
  /**
   * The client port of the first server. 0 selects free ports. Null means the port in the existing configuration, or
   * 2181.
   */
  readonly clientPort: number | null;
  /** The directory of an Apache ZooKeeper installation. If null, the usual locations are searched. */
  readonly zookeeper: string | null;
  readonly sample: boolean;
  readonly json: boolean;
  /** If undefined, the ensemble runs in the foreground until the process receives a signal. */
  readonly mode?: EnsembleRunMode;
}

export type EnsembleRunMode =
  /** Runs a shell command against the ensemble, and stops the ensemble when the command exits. */
  | { readonly kind: 'exec'; readonly line: string }
  /** Continues in the background once the ensemble is ready. */
  | { readonly kind: 'detach' }
  /** Stops an ensemble that another process is running. */
  | { readonly kind: 'stop' };

interface RawOptions {
  readonly servers?: number;
  readonly observers?: number;
  readonly engine: LocalServerEngineName;
  readonly dir?: string;
  readonly clientPort?: number;
  readonly zookeeper?: string;
  readonly sample?: true;
  readonly json?: true;
  readonly exec?: string;
  readonly detach?: true;
  readonly stop?: true;
}

const MAX_SERVERS = 9;
const MAX_OBSERVERS = 9;

const HELP_FOOTER = `
Runs in the foreground and prints the connect string when a write has succeeded; SIGINT and SIGTERM stop every server.
With --exec "npm test" it lives as long as that command, which finds the connect string in ZOOKEEPER_CONNECT.
Started again on the same directory it goes on with what is there. docs/local-ensembles.md has the rest.
`;

/** Adds the command to a program. */
export function addEnsembleCommand(program: Command, onParsed: (command: EnsembleCommand) => void): void {
  const command = program
    .command('ensemble')
    .description('run an ensemble of servers on this machine, each a process of its own')
    .addOption(
      new Option('--servers <n>', `servers that vote, 1 to ${MAX_SERVERS} (3); 1 stands alone`).argParser((text) =>
        parseCountArgument(text, 1, MAX_SERVERS),
      ),
    )
    .addOption(
      new Option('--observers <n>', `servers that do not, up to ${MAX_OBSERVERS} (0)`).argParser((text) =>
        parseCountArgument(text, 0, MAX_OBSERVERS),
      ),
    )
    .addOption(new Option('--engine <engine>', 'whose servers').choices(LOCAL_SERVER_ENGINES).default('embedded'))
    .option('--dir <folder>', 'where their files are; made if it is not there')
    .addOption(
      new Option(
        '--client-port <port>',
        'of the first server; the others count up (2181); 0 for any free ones',
      ).argParser(parsePort),
    )
    .option('--zookeeper <folder>', 'Apache ZooKeeper, with --engine apache; else it is looked for')
    .option('--sample', 'plant the sample tree')
    .option('--json', 'print one line of JSON in place of the connect string')
    .option('--exec <command>', 'run this with ZOOKEEPER_CONNECT set, stop everything, end with its exit code')
    .option('--detach', 'go on in the background once it works; --stop ends it')
    .option('--stop', 'stop the one that runs in this directory')
    .addHelpText('after', HELP_FOOTER)
    .allowExcessArguments(false);
  command.action(() => {
    const options = command.opts<RawOptions>();
    const problem = validateOptions(options);
    if (problem !== null) command.error(`error: ${problem}`);
    onParsed(toEnsembleCommand(options));
  });
}

function toEnsembleCommand({
  servers,
  observers,
  engine,
  dir,
  clientPort,
  zookeeper,
  sample,
  json,
  ...options
}: RawOptions): EnsembleCommand {
  const mode = toRunMode(options);
  return {
    kind: 'ensemble',
    servers: servers ?? null,
    observers: observers ?? null,
    engine,
    dir: dir ?? null,
    clientPort: clientPort ?? null,
    zookeeper: zookeeper ?? null,
    sample: sample === true,
    json: json === true,
    ...(mode === null ? {} : { mode }),
  };
}

function toRunMode({ exec, detach, stop }: Pick<RawOptions, 'exec' | 'detach' | 'stop'>): EnsembleRunMode | null {
  if (exec !== undefined) return { kind: 'exec', line: exec };
  if (detach === true) return { kind: 'detach' };
  return stop === true ? { kind: 'stop' } : null;
}

function validateOptions({
  servers,
  observers,
  engine,
  dir,
  zookeeper,
  json,
  exec,
  detach,
  stop,
}: RawOptions): string | null {
  if ([exec, detach, stop].filter((one) => one !== undefined).length > 1)
    return 'only one of --exec, --detach and --stop can be meant';
  if (exec?.trim() === '') return '--exec needs a command';
  if (exec !== undefined && json === true)
    return "--json does not go with --exec: standard output is the command's own, and ZOOKEEPER_CONNECT has the servers";
  if (servers === 1 && (observers ?? 0) > 0) return '--observers need at least two servers to observe';
  if (zookeeper !== undefined && engine !== 'apache') return '--zookeeper goes with --engine apache';
  if (dir === '' || zookeeper === '') return `${dir === '' ? '--dir' : '--zookeeper'} needs a folder`;
  return null;
}

function parseCountArgument(text: string, min: number, max: number): number {
  const count = Number(text);
  if (!/^\d{1,3}$/.test(text) || count < min || count > max)
    throw new InvalidArgumentError(`It must be a number from ${min} to ${max}.`);
  return count;
}
