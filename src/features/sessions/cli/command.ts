/**
 * Defines the command-line syntax of the read-only commands `zooscope sessions` and `zooscope who`, and the result of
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

/** `address` is a client's `IP:PORT`, in the form in which `sessions` and `top` print it. */
type WhoTarget = { readonly path: string } | { readonly session: bigint } | { readonly address: string };

export type SessionsOrWhoArguments =
  | { readonly verb: 'sessions'; readonly watches: boolean; readonly forceDump: boolean; readonly deepScan: boolean }
  | {
      readonly verb: 'who';
      readonly of: WhoTarget;
      readonly watches: boolean;
    };

export interface SessionsCommand {
  readonly kind: 'look';
  readonly task: SessionsOrWhoArguments;
  readonly at: EnsembleConnectionArguments;
}

interface RawOptions extends RawEnsembleConnectionOptions {
  readonly watches?: true;
  readonly allEphemerals?: true;
  readonly deep?: true;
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
  const chooseTask = (task: SessionsOrWhoArguments, at: EnsembleConnectionArguments): void =>
    onParsed({ kind: 'look', task, at });
  const forceDump = new Option(
    '--all-ephemerals',
    'list the owners of ephemeral znodes even if the ensemble has more than 20,000 such znodes (adds load to the leader)',
  );
  const deepScan = new Option(
    '--deep',
    'if the servers do not list their ephemeral znodes, scan the whole tree to find them, even if it has more than 50,000 znodes',
  );
  addReadOnlySubcommand<RawOptions, SessionsOrWhoArguments>(program, chooseTask, argv, env, {
    name: 'sessions',
    examples: [['List the sessions of an ensemble', 'zooscope sessions zk-1:2181,zk-2:2181,zk-3:2181']],
    description: 'list the client sessions on all servers',
    page: 'sessions.md',
    options: [createWatchesOption(), forceDump, deepScan],
    readTask: (_argument, options) => ({
      verb: 'sessions',
      watches: options.watches === true,
      forceDump: options.allEphemerals === true,
      deepScan: options.deep === true,
    }),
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

const createWatchesOption = (): Option =>
  new Option('--watches', 'also list watches (can slow down servers that have many watches)');

/**
 * Parses the argument of `zooscope who`.
 *
 * @throws InvalidArgumentError if it is not a znode path, a hexadecimal session ID or a client address.
 */
function parseWhoTarget(argument: string): WhoTarget {
  if (argument.startsWith('/')) return { path: parsePathArgument(argument) };
  const [, host, port] = /^(\d{1,3}(?:\.\d{1,3}){3}|\[[^\]]+\]):(\d{1,5})$/.exec(argument) ?? [];
  if (host !== undefined) return { address: formatClientAddress(host, Number(port)) };
  const session = parseHexId(argument);
  if (session === null)
    throw new InvalidArgumentError(
      `'${argument}' is not a znode path (such as /app/lock), a client address (such as 10.0.5.17:40112) or a session ID (such as 0x1000a1f3c5e0003)`,
    );
  return { session };
}
