/** Derives the command that applies a plan from the one that has saved it. */

import { quoteFileArgument } from '#app/shared/cli/shell-quoting.ts';
import { HAZARDS } from '#core/model/hazards.ts';
import type { JobResult } from '#core/transfer/api.ts';
import type { TransferCommand } from './parsed-command.ts';

const SUPPLIED_BY_PLAN = ['--policy', '--remove-extra', '--trim-lists', '--exclude', '--ignore-field'];
const OF_SAVING_RUN = ['--save-plan', '--dry-run', '--patch', '--keep-going', '--restart'];
const NOT_FOR_APPLYING = new Set([...SUPPLIED_BY_PLAN, ...OF_SAVING_RUN, '--auth', '--auth-from', '--auth-to']);
const ACL_WITH_SECRET = /digest:|auth:[^:]/;

/** Returns the arguments of a command that saves a plan, without the options that applying it does not need. */
function listArgumentsForApplying({ options, argv }: NonNullable<TransferCommand['invocation']>): string[] {
  const kept: string[] = [];
  const rest = [...argv];
  for (let word; (word = rest.shift()) !== undefined;) {
    const name = word.replace(/=.*/s, '');
    const option = options.find(({ long }) => long === name);
    const attached = option !== undefined && word !== name ? [name, word.slice(name.length + 1)] : undefined;
    const words = attached ?? [word, ...rest.splice(0, option?.required ? 1 : 0)];
    if (!NOT_FOR_APPLYING.has(name)) kept.push(...words);
  }
  return kept;
}

/** Logs are read by more people than a login is, so an `--acl` with a hash or a password is not printed. */
export function describeApplyingCommand({ invocation }: TransferCommand, file: string, result: JobResult): string {
  const [verb = '', ...words] = invocation === undefined ? [] : listArgumentsForApplying(invocation);
  const isSecretAcl = (word: string, at: number): boolean => words[at - 1] === '--acl' && ACL_WITH_SECRET.test(word);
  const quote = (word: string): string => (/^[\w.:,/@-]+$/.test(word) ? word : quoteFileArgument(word));
  const given = words.map((word, at) => (isSecretAcl(word, at) ? 'ACL' : quote(word)));

  const accepting = new Set(result.hazards?.flatMap(({ kind }) => HAZARDS[kind].option ?? []));
  const acceptingWords = [...accepting].flatMap((option) => (option === '--subpath' ? [option, '/'] : option));
  const added = [...acceptingWords, '--plan', quote(file)];
  const end = given.includes('--') ? given.indexOf('--') : given.length;
  const purpose = accepting.size > 0 ? 'Fix the problems and save it again. To accept them instead' : 'To apply it';
  const intro = `${purpose}, run${words.some(isSecretAcl) ? ' this with your value in place of ACL' : ''}`;
  return `${intro}:\n  zooscope ${[verb, ...given.toSpliced(end, 0, ...added)].join(' ')}`;
}
