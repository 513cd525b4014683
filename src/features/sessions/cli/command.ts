/**
 * Defines the command-line syntax of the commands `zooscope sessions` and `zooscope who`, and the result of
 * parsing it.
 */

import { InvalidArgumentError, Option, type Command } from 'commander';
import { parseHexId } from '#core/model/zxid.ts';
import type { EnvironmentVariables } from '#app/shared/cli/run-context.ts';
import { parsePathArgument } from '#app/shared/cli/arguments.ts';
import type {
  EnsembleConnectionArguments,
  RawEnsembleConnectionOptions,
} from '#app/connections/cli/one-ensemble-options.ts';
import { addReadOnlySubcommand } from '#app/connections/cli/query-command.ts';
import { formatClientAddress } from '#app/ensemble/service/queries/parse-cons.ts';

export type SessionOrOwner = { readonly path: string } | { readonly session: bigint };

/** `address` is a client's `IP:PORT`, in the form in which `sessions` and `top` print it. */
type WhoTarget = SessionOrOwner | { readonly address: string };

export type SessionsOrWhoArguments =
  | { readonly verb: 'sessions'; readonly watches: boolean; readonly forceDump: boolean; readonly deepScan: boolean }
  | {
      readonly verb: 'who';
      readonly of: WhoTarget;
      readonly watches: boolean;
    };

/** The tasks that only a local ensemble supports. Each verb is the name of its option. */
export type LocalSessionsTask =
  | { readonly verb: 'follow'; readonly session: bigint | null }
  | { readonly verb: 'failover' }
  | { readonly verb: 'expire' | 'disconnect'; readonly of: SessionOrOwner };

export interface SessionsCommand {
  readonly kind: 'look';
  readonly task: SessionsOrWhoArguments | LocalSessionsTask;
  readonly at: EnsembleConnectionArguments;
}

interface RawOptions extends RawEnsembleConnectionOptions {
  readonly watches?: true;
  readonly allEphemerals?: true;
  readonly deep?: true;
  readonly follow?: true;
  readonly failover?: true;
  readonly session?: bigint;
  readonly expire?: SessionOrOwner;
  readonly disconnect?: SessionOrOwner;
}

/**
 * Registers the `sessions` and `who` commands with the commander program.
 *
 * @param argv The command-line arguments. If they name a saved connection, no connect string is expected.
 * @param env The environment variables, which may hold credentials.
 */
export function addSessionsCommands(
  program: Command,
  onParsed: (command: SessionsCommand) => void,
  argv: readonly string[],
  env: EnvironmentVariables,
): void {
  const chooseTask = (task: SessionsCommand['task'], at: EnsembleConnectionArguments): void =>
    onParsed({ kind: 'look', task, at });
  const forceDump = new Option(
    '--all-ephemerals',
    'list the owners of ephemeral znodes even if the ensemble has more than 20,000 such znodes (adds load to the leader)',
  );
  const deepScan = new Option(
    '--deep',
    'if the servers do not list their ephemeral znodes, scan the whole tree to find them, even if it has more than 50,000 znodes',
  );
  addReadOnlySubcommand<RawOptions, SessionsCommand['task']>(program, chooseTask, argv, env, {
    name: 'sessions',
    examples: [
      ['List the sessions of an ensemble', 'zooscope sessions zk-1:2181,zk-2:2181,zk-3:2181'],
      [
        "Print the requests and watch events of a local ensemble's clients",
        'zooscope sessions 127.0.0.1:2181 --follow',
      ],
      ['Show what the latest failover did to each client', 'zooscope sessions 127.0.0.1:2181 --failover'],
      [
        'Expire the session that owns an ephemeral znode',
        'zooscope sessions 127.0.0.1:2181 --expire /shop/members/cart',
      ],
      ['Close the connection of a session', 'zooscope sessions 127.0.0.1:2181 --disconnect 0x1000a1f3c5e0003'],
    ],
    description: 'list the client sessions on all servers, or follow, expire or disconnect those of a local ensemble',
    effects: 'Without --expire and --disconnect, this command is read-only.',
    page: 'sessions.md',
    options: [createWatchesOption(), forceDump, deepScan, ...createLocalOptions()],
    readTask: (_argument, options) => readSessionsTask(options),
  });
  addReadOnlySubcommand<RawOptions, SessionsOrWhoArguments>(program, chooseTask, argv, env, {
    name: 'who',
    examples: [
      ['Show the client that owns a lock znode', 'zooscope who zk-1:2181 /locks/invoices/lock-0000000412'],
      ['Show the details of a session', 'zooscope who zk-1:2181 0x1000a1f3c5e0003'],
      ['Show the session of a client address', 'zooscope who zk-1:2181 10.0.5.17:40112'],
    ],
    argument: '<path-or-session>',
    description: 'show the owner of an ephemeral znode, or the details of a session by its ID or client address',
    page: 'sessions.md',
    options: [createWatchesOption()],
    readTask: (argument, { watches }) => ({ verb: 'who', of: parseWhoTarget(argument), watches: watches === true }),
  });
}

function readSessionsTask(options: RawOptions): SessionsCommand['task'] {
  const { follow, session = null, expire, disconnect } = options;
  if (follow === true) return { verb: 'follow', session };
  if (session !== null)
    throw new InvalidArgumentError('--session requires --follow. To show one session, use "zooscope who"');
  if (options.failover === true) return { verb: 'failover' };
  if (expire !== undefined) return { verb: 'expire', of: expire };
  if (disconnect !== undefined) return { verb: 'disconnect', of: disconnect };
  return {
    verb: 'sessions',
    watches: options.watches === true,
    forceDump: options.allEphemerals === true,
    deepScan: options.deep === true,
  };
}

function createLocalOptions(): Option[] {
  const listOptions = ['watches', 'allEphemerals', 'deep'];
  return [
    new Option(
      '--follow',
      "print what a local ensemble's clients have done, and keep printing: requests, watch events, connects and ends",
    ).conflicts([...listOptions, 'expire', 'disconnect']),
    new Option('--session <id>', 'with --follow, print only this session, and exit when it has ended').argParser(
      (text) => parseSessionId(text, 'Expected a session ID, such as 0x1000a1f3c5e0003.'),
    ),
    new Option(
      '--failover',
      "wait until each client of a local ensemble's latest failover has reconnected or ended, and print what it has lost",
    ).conflicts([...listOptions, 'follow', 'expire', 'disconnect']),
    new Option(
      '--expire <id-or-path>',
      'expire a session of a local ensemble, or the owner of an ephemeral znode, and wait until its ephemeral znodes are gone',
    )
      .argParser(parseSessionOrOwner)
      .conflicts([...listOptions, 'disconnect']),
    new Option(
      '--disconnect <id-or-path>',
      'like --expire, but only close the connection, so that the session survives',
    )
      .argParser(parseSessionOrOwner)
      .conflicts(listOptions),
  ];
}

/** Clients return their session ID as a number, such as 189967326807785476. No hexadecimal ID has so many digits. */
const DECIMAL_SESSION_ID = /^-?\d{17,19}$/;

function parseSessionId(text: string, expectation: string): bigint {
  const session = DECIMAL_SESSION_ID.test(text) ? BigInt.asIntN(64, BigInt(text)) : parseHexId(text);
  if (session === null) throw new InvalidArgumentError(expectation);
  return session;
}

function parseSessionOrOwner(text: string): SessionOrOwner {
  if (text.startsWith('/')) return { path: parsePathArgument(text) };
  const expectation = 'Expected a session ID, such as 0x1000a1f3c5e0003, or the path of an ephemeral znode.';
  return { session: parseSessionId(text, expectation) };
}

const createWatchesOption = (): Option =>
  new Option('--watches', 'also list watches (can slow down servers that have many watches)');

/**
 * Parses the argument of `zooscope who`.
 *
 * @throws InvalidArgumentError if it is not a znode path, a session ID or a client address.
 */
function parseWhoTarget(argument: string): WhoTarget {
  if (argument.startsWith('/')) return { path: parsePathArgument(argument) };
  const [, host, port] = /^(\d{1,3}(?:\.\d{1,3}){3}|\[[^\]]+\]):(\d{1,5})$/.exec(argument) ?? [];
  if (host !== undefined) return { address: formatClientAddress(host, Number(port)) };
  const expectation = `'${argument}' is not a znode path (such as /app/lock), a client address (such as 10.0.5.17:40112) or a session ID (such as 0x1000a1f3c5e0003)`;
  return { session: parseSessionId(argument, expectation) };
}
