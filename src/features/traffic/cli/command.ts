/** Defines the command-line syntax of `zooscope top`, and the result of parsing it. */

import { InvalidArgumentError, Option, type Command } from 'commander';
import { hasConnectionOption } from '#app/connections/cli/access/access-options.ts';
import type { EnvironmentVariables } from '#app/shared/cli/run-context.ts';
import {
  createIntegerParser,
  parsePort,
  SAVED_CONNECTION_PLACEHOLDER,
  createDurationParser,
} from '#app/shared/cli/arguments.ts';
import { addHelpExamples, type HelpExample } from '#app/shared/cli/help-examples.ts';
import {
  createEnsembleConnectionOptions,
  parseEnsembleConnectionArguments,
  type EnsembleConnectionArguments,
  type RawEnsembleConnectionOptions,
} from '#app/connections/cli/one-ensemble-options.ts';
import {
  createIdentityOption,
  looksLikeDataDirPath,
  parsePointInTimeArgument,
  type PointInTimeArgument,
} from '#app/shared/cli/server-files/data-dir-arguments.ts';
import { buildTcpdumpCommand } from '../core/tcpdump-command.ts';
import type { TxnRange } from '../core/txn-traffic.ts';
import { parseAdminPorts } from './admin-ports.ts';

export interface CounterInput {
  readonly kind: 'counters';
  readonly ensemble: EnsembleConnectionArguments;
  readonly adminPorts: readonly number[] | undefined;
}

export interface CaptureInput {
  readonly kind: 'capture';
  /** A path, or `-` for standard input. */
  readonly file: string;
  readonly ports: readonly number[] | undefined;
  /** The servers that can name the sessions. */
  readonly counters: CounterInput | null;
}

export interface TxnLogInput {
  readonly kind: 'transactionLog';
  readonly path: string;
  readonly range: TxnRange;
  readonly identityFile: string | undefined;
}

export interface TopCommand {
  readonly kind: 'top';
  readonly input: CounterInput | CaptureInput | TxnLogInput;
  readonly durationMs: number | undefined;
  readonly limit: number | undefined;
  readonly json: boolean;
}

interface RawOptions extends RawEnsembleConnectionOptions {
  readonly duration?: number;
  readonly limit?: number;
  readonly adminPort?: number[];
  readonly pcap?: string;
  readonly port?: number[];
  readonly dataDir?: string;
  readonly since?: PointInTimeArgument;
  readonly until?: PointInTimeArgument;
}

const MIN_DURATION_MS = 100;
const MAX_DURATION_MS = 7 * 86_400_000;
const CAPTURE_FILE_PATTERN = /\.(?:pcap|pcapng|cap)\d*(?:\.gz)?$/i;

/** Returns the pipeline that shows the requests on a server's client ports. */
export const buildCapturePipeline = (ports: readonly number[]): string =>
  `sudo ${buildTcpdumpCommand(ports)} | zooscope top --pcap -`;

const EXAMPLES: readonly HelpExample[] = [
  ['Watch the busiest sessions and subtrees', 'zooscope top zk-1:2181,zk-2:2181,zk-3:2181'],
  ['Measure for five seconds and print JSON', 'zooscope top zk-1:2181 --duration 5s --json'],
  ['Show the requests in a packet capture', 'zooscope top --pcap zk.pcap'],
  ['Show the writes in transaction logs or a backup archive', 'zooscope top --data-dir ./data'],
];

const HELP_FOOTER = `
To see every request, run this command on a server:
  ${buildCapturePipeline([2181])}

This command is read-only. It keeps no znode data or credentials from a capture.
Exit codes: 0 success, 1 no server provides counters, 2 usage error or
unreadable input, 130 interrupted before the end of a file or of --duration.
Documentation: docs/traffic.md
`;

const createTopOptions = (): Option[] => [
  new Option('--duration <duration>', 'measure for this long, such as 5s or 2m, and print the result').argParser(
    createDurationParser(MIN_DURATION_MS, MAX_DURATION_MS),
  ),
  new Option('--limit <count>', 'list this many clients and paths (default: 20, or 100 in JSON)').argParser(
    createIntegerParser(1),
  ),
  new Option('--json', 'print one JSON object (without --duration, servers are measured for 5s)'),
  new Option(
    '--admin-port <ports>',
    'the AdminServer port of all servers, or a port for each (default: 8080, but none on localhost or a shared host)',
  ).argParser(parseAdminPorts),
  new Option('--pcap <file>', 'read a pcap or pcapng capture, or - for a pipe from tcpdump').conflicts('dataDir'),
  new Option('--port <ports>', 'the client ports in the capture (default: any port)').argParser((text) =>
    text.split(',').map(parsePort),
  ),
  new Option('--data-dir <path>', 'show the writes in a data directory, a transaction log or a backup archive'),
  new Option('--since <zxid|time>', "count only writes since this zxid or time, such as '2h ago'").argParser(
    parsePointInTimeArgument,
  ),
  new Option('--until <zxid|time>', 'count only writes up to this zxid or time').argParser(parsePointInTimeArgument),
  createIdentityOption(),
  ...createEnsembleConnectionOptions().filter(({ long }) => long !== '--at' && long !== '--json'),
];

const toTxnRange = ({ since, until }: RawOptions): TxnRange => ({
  ...(since && ('zxid' in since ? { firstZxid: since.zxid } : { sinceMs: since.atMs })),
  ...(until && ('zxid' in until ? { lastZxid: until.zxid } : { untilMs: until.atMs })),
});

/** @throws InvalidArgumentError if the arguments name no source, or do not fit the source. */
function parseInput(argument: string | undefined, options: RawOptions, env: EnvironmentVariables): TopCommand['input'] {
  const { pcap, port, adminPort, since, until, identity } = options;
  if (argument !== undefined && CAPTURE_FILE_PATTERN.test(argument))
    throw new InvalidArgumentError('to read a capture, specify it with --pcap');
  if (port !== undefined && pcap === undefined) throw new InvalidArgumentError('--port requires --pcap');
  const isPath = argument !== undefined && looksLikeDataDirPath(argument);
  const path = options.dataDir ?? (isPath ? argument : undefined);
  if (path !== undefined) {
    if (pcap !== undefined || (options.dataDir !== undefined && argument !== undefined))
      throw new InvalidArgumentError('a data directory cannot be combined with a connection or a capture');
    return { kind: 'transactionLog', path, range: toTxnRange(options), identityFile: identity };
  }
  if ((since ?? until ?? identity) !== undefined)
    throw new InvalidArgumentError('--since, --until and --identity require --data-dir');
  const counters: CounterInput | null =
    argument === undefined
      ? null
      : { kind: 'counters', ensemble: parseEnsembleConnectionArguments(argument, options, env), adminPorts: adminPort };
  if (pcap !== undefined) return { kind: 'capture', file: pcap, ports: port, counters };
  if (counters === null) throw new InvalidArgumentError('specify a connection string, --pcap or --data-dir');
  return counters;
}

export function addTopCommand(
  program: Command,
  onParsed: (command: TopCommand) => void,
  argv: readonly string[],
  env: EnvironmentVariables,
): void {
  const usesSavedConnection = hasConnectionOption(argv);
  const command = addHelpExamples(program.command(usesSavedConnection ? 'top' : 'top [connect]'), EXAMPLES)
    .description('show which clients and paths cause the load')
    .allowExcessArguments(false)
    .addHelpText('after', HELP_FOOTER);
  for (const option of createTopOptions()) command.addOption(option);
  command.action(() => {
    const options = command.opts<RawOptions>();
    const input = parseInput(usesSavedConnection ? SAVED_CONNECTION_PLACEHOLDER : command.args[0], options, env);
    onParsed({ kind: 'top', input, durationMs: options.duration, limit: options.limit, json: options.json === true });
  });
}
