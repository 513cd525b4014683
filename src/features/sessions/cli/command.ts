/**
 * Defines the command-line syntax of the read-only commands `zooscope sessions` and `zooscope who`, and the result of
 * parsing it.
 */

import { InvalidArgumentError, Option, type Command } from 'commander';
import { parseHexId } from '../../../core/model/zxid.ts';
import type { EnvironmentVariables } from '../../../app/cli/access/passwords.ts';
import { parsePathArgument } from '../../../app/cli/arguments.ts';
import type {
  EnsembleConnectionArguments,
  RawEnsembleConnectionOptions,
} from '../../../app/cli/one-ensemble-options.ts';
import { addReadOnlySubcommand } from '../../../app/cli/query-command.ts';

export type SessionsOrWhoArguments =
  | { readonly verb: 'sessions'; readonly watches: boolean; readonly everything: boolean; readonly further: boolean }
  | {
      readonly verb: 'who';
      readonly of: { readonly path: string } | { readonly session: bigint };
      readonly watches: boolean;
    };

export interface SessionsCommand {
  readonly kind: 'look';
  readonly task: SessionsOrWhoArguments;
  readonly at: EnsembleConnectionArguments;
}

export const SESSIONS_COMMAND_NAMES = ['sessions', 'who'] as const;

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
  const everything = new Option(
    '--all-ephemerals',
    'ask for all ephemeral nodes although there are very many: the leader feels it',
  );
  const further = new Option(
    '--deep',
    'where servers do not tell who owns what: read a few thousand nodes for it, not only well-known paths',
  );
  addReadOnlySubcommand<RawOptions, SessionsOrWhoArguments>(program, chooseTask, argv, env, {
    name: 'sessions',
    description: 'list the clients of all servers: who, from where, since when, what is theirs',
    page: 'sessions.md',
    options: [createWatchesOption(), everything, further],
    readTask: (_argument, options) => ({
      verb: 'sessions',
      watches: options.watches === true,
      everything: options.allEphemerals === true,
      further: options.deep === true,
    }),
  });
  addReadOnlySubcommand<RawOptions, SessionsOrWhoArguments>(program, chooseTask, argv, env, {
    name: 'who',
    argument: '<path-or-session>',
    description: 'tell whose a node is, or who a session is: machine, server, what else it has',
    page: 'sessions.md',
    options: [createWatchesOption()],
    readTask: (argument, { watches }) => ({ verb: 'who', of: parsePathOrSession(argument), watches: watches === true }),
  });
}

const createWatchesOption = (): Option =>
  new Option('--watches', 'also ask who watches what: with many watches this slows the servers down');

/**
 * Parses the argument of `zooscope who`.
 *
 * @throws InvalidArgumentError if it is neither a znode path nor a hexadecimal session id.
 */
function parsePathOrSession(argument: string): { readonly path: string } | { readonly session: bigint } {
  if (argument.startsWith('/')) return { path: parsePathArgument(argument) };
  const session = parseHexId(argument);
  if (session === null)
    throw new InvalidArgumentError(`'${argument}' is neither a path (/app/lock) nor a session (0x1000a1f3c5e0003).`);
  return { session };
}
