/** `zooscope sh`: what was asked for, and how it is written. */

import { InvalidArgumentError, Option, type Command } from 'commander';
import { namesConnection } from '../../../app/cli/access/access-options.ts';
import type { Environment } from '../../../app/cli/access/passwords.ts';
import { SAVED } from '../../../app/cli/arguments.ts';
import { lookTextOf, sharedOptions, type LookText } from '../../../app/cli/one-ensemble-options.ts';

export interface ShCommand {
  readonly kind: 'sh';
  readonly at: LookText;
  /** Of `-c`. */
  readonly texts: readonly string[];
  /** One command as arguments, as zkCli takes it. */
  readonly words: readonly string[];
  readonly file: string | null;
  readonly readOnly: boolean;
  readonly yes: boolean;
  readonly dryRun: boolean;
  readonly keepGoing: boolean;
  readonly zkcli: boolean;
}

/** zkCli's. */
const DEFAULT_CONNECT = 'localhost:2181';
/** What zkCli and zk_shell call these options; some need none here. */
const OTHER_NAMES: ReadonlyMap<string, readonly string[]> = new Map([
  ['-server', []],
  ['--run-from-stdin', []],
  ['--sync-connect', []],
  ['--run-once', ['-c']],
  ['--readonly', ['--read-only']],
  ['--connect-timeout', ['--timeout']],
  ['--tunnel', ['--ssh']],
]);
/** Commands that zkCli users are likely to try first. Zooscope offers them in `zooscope sh`. */
const OF_THE_CONSOLE = [
  'ls',
  'get',
  'set',
  'create',
  'stat',
  'tree',
  'rm',
  'rmr',
  'deleteall',
  'getAcl',
  'setAcl',
  'srvr',
  'mntr',
  'ruok',
];

const MORE = `
  zooscope sh zk-1:2181                       type commands; "help" lists them
  zooscope sh zk-1:2181 get /a                one command; results on standard output
  zooscope sh zk-1:2181 get -o a.bin /a       save a value to a file
  zooscope sh zk-1:2181 -c "set /a @a.bin"    read a value from a file; @- is standard input
  zooscope sh zk-1:2181 -f script.zk          run a script; without -f, from standard input
  zooscope sh zk-1:2181 --zkcli -f script.zk  a script that was written for zkCli

Exit codes: 0 done, 1 refused or not all done, 2 wrong use, 3 not reached, 130 interrupted. More in docs/console.md.
`;

const options = (): Option[] => [
  new Option('-c, --command <text>', 'run these commands and end; may be given again').argParser(
    (text: string, earlier: readonly string[] = []) => [...earlier, text],
  ),
  new Option('-f, --file <script>', 'run the commands of a file'),
  new Option('--read-only', 'refuse every write'),
  new Option('-y, --yes', 'ask nothing; a script needs it for writes on subtrees'),
  new Option('--dry-run', 'show what each write would do, and send none'),
  new Option('-k, --keep-going', 'go on with the next line after one that failed'),
  new Option('--zkcli', 'split each line into arguments exactly as zkCli does'),
  ...sharedOptions(),
];

/** Points a user who typed a zkCli command as a command of `zooscope` to the console. */
export const suggestConsole = (word: string): string | undefined =>
  OF_THE_CONSOLE.includes(word) ? `the console has it: zooscope sh <connect> ${word}` : undefined;

/** With `--` before a command that is given as arguments, whose flags are its own: `sh HOSTS create -c /a`. */
export function shArguments(argv: readonly string[]): string[] {
  const valued = new Set(options().flatMap(({ required, short, long }) => (required ? [short, long] : [])));
  const words: string[] = [];
  let ownWords = namesConnection(argv) ? 1 : 2;
  for (const [at, word] of argv.entries()) {
    if (valued.has(words.at(-1) ?? '')) words.push(word);
    else if (word === '--') return [...words, ...argv.slice(at)];
    else if (!word.startsWith('-') && ownWords-- === 0) return [...words, '--', ...argv.slice(at)];
    else words.push(...(OTHER_NAMES.get(word) ?? [word]));
  }
  return words;
}

/** Adds it to a program. @param argv a saved connection in it stands for the connect string */
export function addShCommand(
  program: Command,
  choose: (command: ShCommand) => void,
  argv: readonly string[],
  env: Environment,
): void {
  const sh = program
    .command('sh [connect] [command...]')
    .description('a console with the commands of zkCli and zk_shell, for people and for pipes')
    .addHelpText('after', MORE);
  for (const option of options()) sh.addOption(option);
  sh.action(() => {
    const [connect = DEFAULT_CONNECT, ...words] = namesConnection(argv) ? [SAVED, ...sh.args] : sh.args;
    const {
      command: texts = [],
      file = null,
      readOnly = false,
      yes = false,
      dryRun = false,
      keepGoing = false,
    } = sh.opts<Partial<ShCommand> & { command?: string[] }>();
    try {
      if ([texts.length > 0, words.length > 0, file !== null].filter(Boolean).length > 1) {
        throw new InvalidArgumentError(
          'commands come from one of -c, -f and the arguments. Put the whole text of -c in quotes.',
        );
      }
      const at = lookTextOf(connect, sh.opts(), env);
      const zkcli = sh.opts()['zkcli'] === true;
      choose({ kind: 'sh', at, texts, words, file, readOnly, yes, dryRun, keepGoing, zkcli });
    } catch (error) {
      if (error instanceof InvalidArgumentError) sh.error(`error: ${error.message}`);
      throw error;
    }
  });
}
