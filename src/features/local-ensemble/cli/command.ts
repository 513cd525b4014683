/** Defines the command-line syntax of `zooscope ensemble` and the result of parsing it. */

import { InvalidArgumentError, Option, type Command } from 'commander';
import { addHelpExamples } from '#app/shared/cli/help-examples.ts';
import { LOCAL_SERVER_ENGINES, type LocalServerEngineName } from '../contract.ts';
import type { ServerProperties } from '../node/server-properties.ts';
import { createIntegerParser, parsePort } from '#app/shared/cli/arguments.ts';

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
  /** The files and folders that are imported into a new ensemble, in this order. */
  readonly seeds: readonly string[];
  /** These apply to every seed that is an export, or a configuration file. */
  readonly allowsEdited?: true;
  readonly document?: number;
  readonly properties: ServerProperties;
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
  readonly seed?: readonly string[];
  readonly allowEdited?: true;
  readonly document?: number;
  readonly D?: ServerProperties;
  readonly json?: true;
  readonly exec?: string;
  readonly detach?: true;
  readonly stop?: true;
}

const MAX_SERVERS = 9;
const MAX_OBSERVERS = 9;

const HELP_FOOTER = `
The command runs in the foreground, and prints the connection string when the ensemble accepts writes. SIGINT or
SIGTERM stops all servers. If the directory already contains an ensemble, its configuration and data are reused.

Exit codes: 0 stopped on request, 1 the ensemble failed, 2 usage error or invalid configuration. With --exec, the exit
code is that of the command.
Documentation: docs/local-ensembles.md
`;

/** Adds the command to a program. */
export function addEnsembleCommand(program: Command, onParsed: (command: EnsembleCommand) => void): void {
  const command = program
    .command('ensemble')
    .description('run a local ensemble, with one process for each server')
    .addOption(
      new Option(
        '--servers <n>',
        `number of voting members, from 1 (standalone) to ${MAX_SERVERS} (default: 3)`,
      ).argParser(createIntegerParser(1, MAX_SERVERS)),
    )
    .addOption(
      new Option('--observers <n>', `number of observers, up to ${MAX_OBSERVERS} (default: 0)`).argParser(
        createIntegerParser(0, MAX_OBSERVERS),
      ),
    )
    .addOption(
      new Option('--engine <engine>', 'server implementation').choices(LOCAL_SERVER_ENGINES).default('embedded'),
    )
    .option('--dir <folder>', 'directory for the configuration, data and logs (created if missing)')
    .addOption(
      new Option(
        '--client-port <port>',
        'client port of the first server (default: 2181), or 0 to select free ports. Other servers use the next ports',
      ).argParser(parsePort),
    )
    .option(
      '--zookeeper <folder>',
      'Apache ZooKeeper installation directory for --engine apache (default: auto-detect)',
    )
    .option('--sample', 'load sample data')
    .option(
      '--seed <file>',
      'import an export at its own path, or another file or folder at /, into a new ensemble (repeatable)',
      addSeed,
    )
    .option('--allow-edited', 'accept a seed that is an edited export, even if its checksum and counts do not match')
    .option(
      '--document <number>',
      'read only this document of a seed that is a configuration file',
      createIntegerParser(1),
    )
    .option(
      '-D <name=value>',
      'set a system property of the servers, as with zooscope server (repeatable)',
      addProperty,
    )
    .option('--json', 'print the connection string and the servers as one line of JSON')
    .option('--exec <command>', 'run a shell command with ZOOKEEPER_CONNECT set, then stop the ensemble')
    .option('--detach', 'run the ensemble in the background, and return when it is ready')
    .option('--stop', 'stop the ensemble that is running in the directory')
    .addHelpText('after', HELP_FOOTER)
    .allowExcessArguments(false);
  addHelpExamples(command, [
    ['Run three servers on ports 2181 to 2183', 'zooscope ensemble'],
    ['Run tests against a temporary ensemble', 'zooscope ensemble --exec "npm test"'],
    [
      'Start with data, and delete empty containers sooner',
      'zooscope ensemble --seed app.jsonl -Dznode.container.checkIntervalMs=200 --exec "npm test"',
    ],
    ['Start an ensemble in the background', 'zooscope ensemble --detach --dir ./zk'],
    ['Stop the ensemble that is running in ./zk', 'zooscope ensemble --stop --dir ./zk'],
  ]);
  command.action(() => {
    const options = command.opts<RawOptions>();
    const problem = validateOptions(options);
    if (problem !== null) command.error(`error: ${problem}`);
    onParsed(toEnsembleCommand(options));
  });
}

function addSeed(file: string, earlier: readonly string[] = []): readonly string[] {
  if (file === '' || file === '-') throw new InvalidArgumentError('Specify a file or a folder.');
  return [...earlier, file];
}

/** As in Java, a property without `=value` is set to an empty string. */
function addProperty(text: string, earlier: ServerProperties = []): ServerProperties {
  const [name = '', ...value] = text.split('=');
  if (name === '') throw new InvalidArgumentError('Specify name=value.');
  return [...earlier, [name, value.join('=')]];
}

function toEnsembleCommand({
  servers,
  observers,
  engine,
  dir,
  clientPort,
  zookeeper,
  sample,
  seed: seeds = [],
  allowEdited,
  document,
  D: properties = [],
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
    seeds,
    ...(allowEdited && { allowsEdited: true }),
    ...(document !== undefined && { document }),
    properties,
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
  seed,
  allowEdited,
  document,
}: RawOptions): string | null {
  if (seed === undefined && (allowEdited ?? document) !== undefined)
    return '--allow-edited and --document require --seed';
  if ([exec, detach, stop].filter((one) => one !== undefined).length > 1)
    return 'specify only one of --exec, --detach and --stop';
  if (exec?.trim() === '') return '--exec requires a command';
  if (exec !== undefined && json === true)
    return '--json cannot be used with --exec. Read the connection string from ZOOKEEPER_CONNECT instead';
  if (servers === 1 && (observers ?? 0) > 0) return '--observers requires at least two voting members (--servers)';
  if (zookeeper !== undefined && engine !== 'apache') return '--zookeeper requires --engine apache';
  if (dir === '' || zookeeper === '') return `${dir === '' ? '--dir' : '--zookeeper'} requires a directory`;
  return null;
}
