/** Commands that look at one ensemble and change nothing: `sessions`, `who` and `locks`. What was asked for, and how it is written. */

import { InvalidArgumentError, Option, type Command } from 'commander';
import { parseId } from '../../../core/model/zxid.ts';
import {
  accessOptions,
  namesConnection,
  readAccess,
  type AccessOptions,
  type AccessText,
} from '../../../app/cli/access/access-options.ts';
import { atOption, namesFiles, needsFiles, type TypedMoment } from '../../../app/cli/server-files/words.ts';
import { readAuths, readAuthVariable, readPath, readRate, readSeconds, readSource } from '../../../app/cli/arguments.ts';
import type { Environment } from '../../transfer/cli/commands.ts';
import { SAVED, type AuthText } from '../../transfer/cli/typed-command.ts';

/** The ensemble of such a command, and how it is reached. */
export interface LookText {
  /** Or the absolute path of a server's files. */
  readonly connect: string;
  /** Of such files; left out: the newest. */
  readonly moment?: TypedMoment;
  /** Null: by plain TCP. */
  readonly access: AccessText | null;
  readonly auth: readonly AuthText[];
  /** For the connection, ms. */
  readonly timeoutMs: number;
  readonly json: boolean;
}

export type LookTask =
  | { readonly verb: 'sessions'; readonly watches: boolean; readonly everything: boolean; readonly further: boolean }
  | {
      readonly verb: 'who';
      readonly of: { readonly path: string } | { readonly session: bigint };
      readonly watches: boolean;
    }
  /** `path`: null for the well-known ones; `rate`: nodes a second at most. */
  | { readonly verb: 'locks'; readonly path: string | null; readonly rate: number | null };

export interface LookCommand {
  readonly kind: 'look';
  readonly task: LookTask;
  readonly at: LookText;
}

export const LOOK_VERBS = ['sessions', 'who', 'locks'] as const;

const TIMEOUT_MS = 10_000;
const MORE = '\nNothing is changed. Exit codes: 0 told, 1 not known, 2 wrong use, 130 interrupted. More in docs/';

interface Options extends AccessOptions {
  readonly auth?: readonly string[];
  readonly timeout?: number;
  readonly at?: TypedMoment;
  readonly json?: true;
  readonly watches?: true;
  readonly everything?: true;
  readonly further?: true;
  readonly rate?: number;
}

/**
 * Adds them to a program.
 *
 * @param argv a saved connection in it stands for the connect string
 * @param env where credentials may stand
 */
export function addLookCommands(
  program: Command,
  argv: readonly string[],
  env: Environment,
  choose: (command: LookCommand) => void,
): void {
  const context = { program, saved: namesConnection(argv), env, choose };
  const everything = new Option(
    '--everything',
    'ask for all ephemeral nodes although there are very many: the leader feels it',
  );
  const further = new Option(
    '--further',
    'where servers do not tell who owns what: read a few thousand nodes for it, not only well-known paths',
  );
  addLookCommand(
    context,
    'sessions',
    ['connect'],
    'list the clients of all servers: who, from where, since when, what is theirs',
    [watchesOption(), everything, further],
    (_word, options) => ({
      verb: 'sessions',
      watches: options.watches === true,
      everything: options.everything === true,
      further: options.further === true,
    }),
  );
  addLookCommand(
    context,
    'who',
    ['connect', 'path-or-session'],
    'tell whose a node is, or who a session is: machine, server, what else it has',
    [watchesOption()],
    (word, { watches }) => ({ verb: 'who', of: subjectOf(word), watches: watches === true }),
  );
  const rate = new Option('--rate <nodes>', 'with a path: nodes a second at most').argParser(readRate);
  addLookCommand(
    context,
    'locks',
    ['connect', 'path?'],
    'tell who holds each lock, election, queue and service, and who waits; with a path, everything below it',
    [rate],
    (word, options) => ({ verb: 'locks', path: word === '' ? null : readPath(word), rate: options.rate ?? null }),
  );
}

interface CommandContext {
  readonly program: Command;
  /** Whether a saved connection replaces the `<connect>` argument. */
  readonly saved: boolean;
  readonly env: Environment;
  readonly choose: (command: LookCommand) => void;
}

/** @param words the names of the positional arguments; a trailing `?` marks an optional one */
function addLookCommand(
  { program, saved, env, choose }: CommandContext,
  verb: string,
  words: readonly string[],
  what: string,
  own: readonly Option[],
  task: (word: string, options: Options) => LookTask,
): void {
  const usage = (saved ? words.slice(1) : words)
    .map((word) => (word.endsWith('?') ? `[${word.slice(0, -1)}]` : `<${word}>`))
    .join(' ');
  const command = program
    .command(`${verb} ${usage}`.trim())
    .description(what)
    .allowExcessArguments(false)
    .addHelpText('after', `${MORE}${verb === 'locks' ? 'locks' : 'sessions'}.md.\n`);
  for (const option of [...own, ...sharedOptions()])
    if (verb === 'locks' || option.long !== '--at') command.addOption(option);
  command.action((...given: unknown[]) => {
    // A word that may be left out is there all the same, and undefined.
    const typed = given.slice(0, -2).map((word) => (typeof word === 'string' ? word : ''));
    const options = command.opts<Options>();
    const [connect = '', word = ''] = saved ? [SAVED, ...typed] : typed;
    try {
      if (verb !== 'locks' && namesFiles(connect))
        throw new InvalidArgumentError(`${verb} asks running servers; of files, zooscope log tells who did what.`);
      choose({ kind: 'look', task: task(word, options), at: lookTextOf(connect, options, env) });
    } catch (error) {
      if (error instanceof InvalidArgumentError) command.error(`error: ${error.message}`);
      throw error;
    }
  });
}

const watchesOption = (): Option =>
  new Option('--watches', 'also ask who watches what: with many watches this slows the servers down');

export const sharedOptions = (): Option[] => [
  // Read later: what commander says of a wrong word repeats it, and this may be a password.
  new Option(
    '--auth <scheme:credentials>',
    'such as digest:user:password; may be given again; or ZOOSCOPE_AUTH, one a line',
  ).argParser((text: string, earlier: readonly string[] = []) => [...earlier, text]),
  ...accessOptions(false),
  atOption(),
  new Option('--timeout <seconds>', 'how long to wait for a connection (10)').argParser(readSeconds),
  new Option('--json', 'print JSON, one object a line'),
];

/** @throws InvalidArgumentError */
export function lookTextOf(connect: string, options: Options, env: Environment): LookText {
  const source = readSource(connect);
  needsFiles('--at', options.at, source);
  return {
    connect: source,
    ...(options.at && { moment: options.at }),
    access: readAccess(options, ''),
    auth: options.auth === undefined ? readAuthVariable(env, 'ZOOSCOPE_AUTH') : readAuths(options.auth),
    timeoutMs: options.timeout ?? TIMEOUT_MS,
    json: options.json === true,
  };
}

/** @throws InvalidArgumentError */
function subjectOf(word: string): { readonly path: string } | { readonly session: bigint } {
  if (word.startsWith('/')) return { path: readPath(word) };
  const session = parseId(word);
  if (session === null)
    throw new InvalidArgumentError(`'${word}' is neither a path (/app/lock) nor a session (0x1000a1f3c5e0003).`);
  return { session };
}
