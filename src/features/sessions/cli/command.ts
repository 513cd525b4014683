/** Commands that look at one ensemble and change nothing: `sessions` and `who`. What was asked for, and how it is written. */

import { InvalidArgumentError, Option, type Command } from 'commander';
import { parseId } from '../../../core/model/zxid.ts';
import type { Environment } from '../../../app/cli/access/passwords.ts';
import { readPath } from '../../../app/cli/arguments.ts';
import type { LookText, OneEnsembleOptions } from '../../../app/cli/one-ensemble-options.ts';
import { addQueryCommand } from '../../../app/cli/query-command.ts';

export type LookTask =
  | { readonly verb: 'sessions'; readonly watches: boolean; readonly everything: boolean; readonly further: boolean }
  | {
      readonly verb: 'who';
      readonly of: { readonly path: string } | { readonly session: bigint };
      readonly watches: boolean;
    };

export interface LookCommand {
  readonly kind: 'look';
  readonly task: LookTask;
  readonly at: LookText;
}

export const LOOK_VERBS = ['sessions', 'who'] as const;

interface Options extends OneEnsembleOptions {
  readonly watches?: true;
  readonly everything?: true;
  readonly further?: true;
}

/**
 * Adds them to a program.
 *
 * @param argv a saved connection in it stands for the connect string
 * @param env where credentials may stand
 */
export function addLookCommands(
  program: Command,
  choose: (command: LookCommand) => void,
  argv: readonly string[],
  env: Environment,
): void {
  const chooseTask = (task: LookTask, at: LookText): void => choose({ kind: 'look', task, at });
  const everything = new Option(
    '--everything',
    'ask for all ephemeral nodes although there are very many: the leader feels it',
  );
  const further = new Option(
    '--further',
    'where servers do not tell who owns what: read a few thousand nodes for it, not only well-known paths',
  );
  addQueryCommand<Options, LookTask>(program, chooseTask, argv, env, {
    name: 'sessions',
    description: 'list the clients of all servers: who, from where, since when, what is theirs',
    page: 'sessions.md',
    options: [watchesOption(), everything, further],
    readTask: (_word, options) => ({
      verb: 'sessions',
      watches: options.watches === true,
      everything: options.everything === true,
      further: options.further === true,
    }),
  });
  addQueryCommand<Options, LookTask>(program, chooseTask, argv, env, {
    name: 'who',
    argument: '<path-or-session>',
    description: 'tell whose a node is, or who a session is: machine, server, what else it has',
    page: 'sessions.md',
    options: [watchesOption()],
    readTask: (word, { watches }) => ({ verb: 'who', of: subjectOf(word), watches: watches === true }),
  });
}

const watchesOption = (): Option =>
  new Option('--watches', 'also ask who watches what: with many watches this slows the servers down');

/** @throws InvalidArgumentError if the text is not an integer from 1024 to 2^31 - 1. */
function subjectOf(word: string): { readonly path: string } | { readonly session: bigint } {
  if (word.startsWith('/')) return { path: readPath(word) };
  const session = parseId(word);
  if (session === null)
    throw new InvalidArgumentError(`'${word}' is neither a path (/app/lock) nor a session (0x1000a1f3c5e0003).`);
  return { session };
}
